#include "app/homework/accounts.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "raft/file/text/typed_text.h"
#include "raft/practice/student_names.h"

namespace app {
namespace {

using practice::folded_name;

constexpr std::string_view kDigits = "0123456789";

bool is_number(std::string_view text) {
    return !text.empty() && text.find_first_not_of(kDigits) == std::string_view::npos;
}

// --- Names of files and folders ---

// Moodle names a file or folder NAME_ID_assignsubmission_…, with the ID from the grading worksheet.
std::optional<Account> moodle_account(std::string_view name) {
    const std::size_t end = name.find("_assignsubmission_");
    const std::size_t begin = name.substr(0, end).rfind('_');
    if (end == std::string_view::npos || begin == std::string_view::npos) return std::nullopt;
    Account account{.platform = "moodle",
                    .id = std::string(name.substr(begin + 1, end - begin - 1)),
                    .name = std::string(name.substr(0, begin))};
    for (const char* anonymous : {"Participant", "Participante", "Teilnehmerin", "参与者"}) {
        if (account.name == anonymous) account.name.clear();
    }
    return is_number(account.id) ? std::optional(account) : std::nullopt;
}

// Canvas names a file name[_LATE]_USER_ATTACHMENT_FILE or name[_LATE]_USER_text.html. USER and ATTACHMENT are numbers.
std::optional<Account> canvas_account(std::string_view name) {
    std::vector<std::string_view> parts = file::split_at(name, '_');
    if (parts.size() > 1 && file::is_same_name(parts[1], "late")) parts.erase(parts.begin() + 1);
    if (parts.size() < 3 || !is_number(parts[1]) || parts[0] != practice::normalized_student(parts[0]))
        return std::nullopt;
    const bool is_text_or_link = parts.size() == 3 && (parts[2] == "text.html" || parts[2] == "link.html");
    const bool is_attachment = parts.size() > 3 && is_number(parts[2]);
    if (!is_text_or_link && !is_attachment) return std::nullopt;
    return Account{.platform = "canvas", .id = std::string(parts[1]), .name = std::string(parts[0])};
}

// Chaoxing packs each student's work as NUMBER-NAME.zip.
std::optional<Account> chaoxing_account(std::string_view name) {
    constexpr std::size_t kMinDigits = 6;
    constexpr std::string_view kExtension = ".zip";
    const std::size_t dash = name.find_first_not_of(kDigits);
    if (!name.ends_with(kExtension) || dash < kMinDigits || name[dash] != '-') return std::nullopt;
    name.remove_suffix(kExtension.size());
    const std::string number(name.substr(0, dash));
    return Account{.platform = "chaoxing", .id = number, .name = std::string(name.substr(dash + 1)), .number = number};
}

// Returns the accounts that Moodle's names or Gradescope's metadata give to a path. The outermost part of the path
// decides, because a student chooses the inner ones.
std::vector<Account> certain_accounts(std::string_view path, const Submitters& submitters) {
    std::size_t end = 0;
    for (const std::string_view part : file::split_at(path, '/')) {
        if (const auto account = moodle_account(part)) return {*account};
        if (const auto found = submitters.find(path.substr(0, end + part.size())); found != submitters.end())
            return found->second;
        end += part.size() + 1;
    }
    return {};
}

// An account that a file's name suggests, although the name may match the platform's pattern by chance.
struct Guess {
    Account account;
    std::string_view folder; // that contains the file

    std::string folder_key() const { return account.platform + std::string(folder); }
};

// Returns the guesses for all parts of the row's path, the outermost first.
std::vector<Guess> guesses_for(const MarkRow& row) {
    std::vector<Guess> guesses;
    std::size_t begin = 0;
    for (const std::string_view part : file::split_at(row.file, '/')) {
        const bool is_file = part.find('.') != std::string_view::npos || (!row.is_folder && row.file.ends_with(part));
        for (const auto& account : {canvas_account(part), chaoxing_account(part)}) {
            if (account && is_file) guesses.push_back({*account, std::string_view(row.file).substr(0, begin)});
        }
        begin += part.size() + 1;
    }
    return guesses;
}

// People also name files like that: "hw_3_2026_final.txt", "20261226-class.zip". So a platform's pattern is trusted
// only in a folder where something confirms it, and no id has two names. Returns the Guess::folder_key() of those
// folders.
std::set<std::string> trusted_folders(std::span<const MarkRow> rows, const std::set<std::string>& listed) {
    std::set<std::string> confirmed;
    std::set<std::string> refuted;
    std::map<std::string, std::string> names_seen; // by folder and id
    for (const MarkRow& row : rows) {
        const auto matches_typed_name = [&](const std::string& text) {
            return row.has_hand_in() && !text.empty() && practice::names_agree(row.hand_in.student, text);
        };
        for (const Guess& guess : guesses_for(row)) {
            const Account& account = guess.account;
            const std::string key = guess.folder_key();
            const bool is_canvas_download = account.platform == "canvas" && guess.folder.ends_with("submissions.zip/");
            if (matches_typed_name(account.name) || matches_typed_name(account.number) ||
                listed.contains(account.key()) || is_canvas_download)
                confirmed.insert(key);
            const auto earlier = names_seen.emplace(key + account.id, account.name).first;
            if (earlier->second != account.name) refuted.insert(key);
        }
    }
    std::erase_if(confirmed, [&](const std::string& key) { return refuted.contains(key); });
    return confirmed;
}

// --- Forms ---

// Reduces the question of a form to its subject: "2. Your email address (required)" becomes "email".
std::string subject_of_header(std::string_view header) {
    std::string title = folded_name(header);
    title.resize(std::min(title.size(), title.find('(')));
    std::erase_if(title, [](char c) { return std::string_view("0123456789.:?*-_").find(c) != std::string_view::npos; });
    for (const std::string_view filler : {"please", "enter", "whatis", "your", "full", "university", "address",
                                          "adresse", "、", "请输入", "请填写", "您的", "你的", "是", "地址"}) {
        if (const std::size_t at = title.find(filler); at != std::string::npos) title.erase(at, filler.size());
    }
    return title;
}

// The whole subject must match, or "Partner's email" and "Team name" would name the author.
ColumnKind column_kind(std::string_view header) {
    const std::string subject = subject_of_header(header);
    const auto is_one_of = [&](std::string_view words) {
        return std::ranges::count(file::split_at(words, ' '), subject) > 0;
    };
    if (is_one_of("email studentemail username sisloginid decourriel direccióndecorreo 邮箱 电子邮箱 电子邮件"))
        return ColumnKind::Email;
    if (is_one_of("studentid studentnumber studentidnumber studentno idnumber sisuserid sisid matrikelnummer 学号"))
        return ColumnKind::Number;
    if (is_one_of("firstname lastname surname givenname familyname vorname nachname")) return ColumnKind::PartOfName;
    if (is_one_of("name student studentname vollständigername nomcomplet nombrecompleto 姓名 全名"))
        return ColumnKind::Name;
    return ColumnKind::Other;
}

// --- Gradescope ---

// Removes the quotes from a value. Double quotes work as in JSON; within single quotes, '' stands for one.
std::string yaml_scalar(std::string_view text) {
    std::string value = file::normalize_text(text);
    const auto parsed = nlohmann::json::parse(value, nullptr, false);
    if (parsed.is_string()) return parsed.get<std::string>();
    if (value.size() < 2 || !value.starts_with('\'')) return value;
    value = value.substr(1, value.size() - 2);
    for (std::size_t at = value.find("''"); at != std::string::npos; at = value.find("''", at + 1))
        value.erase(at, 1);
    return value;
}

void set_field(Account& account, std::string_view key, const std::string& value) {
    if (key == "name") account.name = value;
    if (key == "sid") account.number = value;
    if (key == "email") account.email = value;
}

// Ruby writes the file with a fixed indentation. Earlier submissions, which list submitters too, are indented deeper.
//
//   submission_123:
//     :submitters:
//     - :name: Ada Lovelace
//       :sid: '1815'
Submitters read_export_metadata(std::string_view yaml) {
    Submitters submitters;
    std::string folder;
    bool is_in_list = false;
    for (const std::string_view line : file::split_at(yaml, '\n')) {
        const std::vector<std::string_view> parts = file::split_at(line, ':');
        if (parts.size() < 2) continue;
        if (!line.starts_with(' ')) folder = parts[0];
        const std::string_view indentation = parts[0];
        const std::string_view key = parts[1];
        if (indentation == "  ") is_in_list = key == "submitters";
        if (!is_in_list || parts.size() < 3) continue;
        if (indentation == "  - ") submitters[folder].emplace_back();
        const std::string_view value = line.substr(indentation.size() + key.size() + 2); // after both colons
        if (submitters.contains(folder)) set_field(submitters[folder].back(), key, yaml_scalar(value));
    }
    return submitters;
}

// An autograder gets a single submission, in a folder named "submission".
Submitters read_autograder_metadata(const nlohmann::json& metadata) {
    Submitters submitters;
    if (!metadata.contains("users")) return submitters;
    for (const auto& user : metadata["users"]) {
        Account& account = submitters["submission"].emplace_back();
        for (const auto& [key, value] : user.items()) {
            if (value.is_string()) set_field(account, key, value.get<std::string>());
        }
    }
    return submitters;
}

} // namespace

Submitters read_gradescope_metadata(std::string_view text) {
    const auto parsed = nlohmann::json::parse(text, nullptr, false);
    Submitters submitters = parsed.is_object() ? read_autograder_metadata(parsed) : read_export_metadata(text);
    for (auto& [folder, accounts] : submitters) {
        for (Account& account : accounts) {
            account.platform = "gradescope";
            account.id = account.number.empty() ? account.email : account.number;
            if (account.id.empty()) account.id = folder + ' ' + account.name;
        }
    }
    return submitters;
}

std::vector<ColumnKind> column_kinds(const Sheet::Record& header) {
    std::vector<ColumnKind> kinds(header.cells.size());
    std::ranges::transform(header.cells, kinds.begin(), column_kind);
    while (!kinds.empty() && kinds.back() == ColumnKind::Other)
        kinds.pop_back();
    return kinds;
}

Account account_in_record(std::span<const ColumnKind> columns, const Sheet::Record& record) {
    using enum ColumnKind;
    Account account{"form"};
    for (std::size_t column = 0; column < std::min(columns.size(), record.cells.size()); ++column) {
        const std::string cell = file::normalize_text(record[column]);
        if (cell.empty() || cell.size() > practice::kMaxNameBytes) continue;
        const ColumnKind kind = columns[column];
        // Microsoft Forms writes "anonymous" for an unknown address.
        if (kind == Email && account.email.empty() && cell.find('@') != std::string::npos)
            account.email = file::normalize_name(cell);
        if (kind == Number && account.number.empty() && cell.find_first_of(kDigits) != std::string::npos)
            account.number = cell;
        if ((kind == Name || kind == PartOfName) && account.name.empty()) {
            account.name = cell;
        } else if (kind == PartOfName) {
            account.name += ' ' + cell;
        }
    }
    account.id = account.email.empty() ? account.number : account.email;
    return account;
}

void assign_accounts(std::vector<MarkRow>& rows, const Submitters& submitters, const std::set<std::string>& listed) {
    const std::set<std::string> trusted = trusted_folders(rows, listed);
    std::vector<MarkRow> assigned;
    for (MarkRow& row : rows) {
        std::vector<Account> accounts = certain_accounts(row.path, submitters);
        for (const Guess& guess : guesses_for(row)) {
            if (accounts.empty() && trusted.contains(guess.folder_key())) accounts.push_back(guess.account);
        }
        if (accounts.empty()) {
            accounts.push_back(row.account);
        } else {
            row.line = 0; // a table that one student has uploaded is not a form, so its lines mean nothing
        }
        row.is_group = accounts.size() > 1;
        for (Account& account : accounts) {
            row.account = std::move(account);
            assigned.push_back(row);
        }
    }
    rows = std::move(assigned);
}

} // namespace app
