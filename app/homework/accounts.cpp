#include "app/homework/accounts.h"

#include <algorithm>
#include <utility>

#include "app/homework/assignment/student_names.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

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
    return is_number(account.id) ? std::optional(account) : std::nullopt;
}

// Returns whether this is one of the translations of Moodle's string "hiddenuser" that we know.
bool means_participant(std::string_view name) {
    constexpr std::array<std::string_view, 6> kWords{"Participant", "Participante", "Teilnehmer/in",
                                                     "Deelnemer",   "参与人",       "參與者"};
    return std::ranges::count(kWords, moodle_name_key(name), moodle_name_key) > 0;
}

// In anonymous marking, Moodle gives every student the same name: its translation of "Participant". This removes it.
Resumable<> remove_anonymous_names(std::vector<HandInRow>& rows) {
    std::set<std::string> names;
    std::set<std::string> ids;
    bool is_name_typed = false;
    for (const HandInRow& row : rows) {
        if (row.account.platform != "moodle" || row.account.name.empty()) continue;
        names.insert(row.account.name);
        ids.insert(row.account.id);
        if (row.has_hand_in() && names_agree(row.hand_in.student, row.account.name)) is_name_typed = true;
        co_await kRowEffort;
    }
    const bool have_same_name = names.size() == 1 && ids.size() > 1 && !is_name_typed;
    for (HandInRow& row : rows) {
        if (row.account.platform != "moodle") continue;
        if (have_same_name || means_participant(row.account.name)) row.account.name.clear();
        row.is_anonymous = row.account.name.empty();
        co_await kRowEffort;
    }
}

bool is_late_in_canvas(std::string_view name) {
    const std::vector<std::string_view> parts = file::split_at(name, '_');
    return parts.size() > 1 && file::is_same_name(parts[1], "late");
}

// Canvas names a file name[_LATE]_USER_ATTACHMENT_FILE or name[_LATE]_USER_text.html. USER and ATTACHMENT are numbers.
std::optional<Account> canvas_account(std::string_view name) {
    std::vector<std::string_view> parts = file::split_at(name, '_');
    if (is_late_in_canvas(name)) parts.erase(parts.begin() + 1);
    if (parts.size() < 3 || !is_number(parts[1]) || parts[0] != normalized_student(parts[0])) return std::nullopt;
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

bool is_canvas_download(std::string_view folder) {
    return folder.ends_with("submissions.zip/");
}

// Gradescope exports to "assignment_ID_export/submission_ID". A teacher's own folder may have the second name alone.
bool is_gradescope_folder(std::string_view parent, std::string_view name) {
    constexpr std::string_view kPrefix = "submission_";
    return parent.ends_with("_export/") && name.starts_with(kPrefix) && is_number(name.substr(kPrefix.size()));
}

// Returns the names in a path, the outermost first. An entry of an archive may have thousands, but a platform's name
// is never that deep.
std::vector<std::string_view> outer_parts_of(std::string_view path) {
    constexpr std::size_t kMaxParts = 48;
    std::vector<std::string_view> parts = file::split_at(path, '/');
    parts.resize(std::min(parts.size(), kMaxParts));
    return parts;
}

// Returns the accounts that Moodle's names or Gradescope's metadata give to a path. The outermost part of the path
// decides, because a student chooses the inner ones.
std::vector<Account> certain_accounts(std::string_view path, const Submitters& submitters) {
    std::size_t end = 0;
    for (const std::string_view part : outer_parts_of(path)) {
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
    std::string_view file_name;

    std::string folder_key() const { return account.platform + std::string(folder); }
};

// Returns the guesses for all parts of the row's path, the outermost first.
std::vector<Guess> guesses_for(const HandInRow& row) {
    std::vector<Guess> guesses;
    std::size_t begin = 0;
    for (const std::string_view part : outer_parts_of(row.file)) {
        const bool is_file = part.find('.') != std::string_view::npos || (!row.is_folder && row.file.ends_with(part));
        for (const auto& account : {canvas_account(part), chaoxing_account(part)}) {
            if (account && is_file) guesses.push_back({*account, std::string_view(row.file).substr(0, begin), part});
        }
        begin += part.size() + 1;
    }
    return guesses;
}

// People also name files like that: "hw_3_2026_final.txt", "20261226-class.zip". So a platform's pattern is trusted
// only in a folder where something confirms it, and no id has two names. Returns the Guess::folder_key() of those
// folders.
Resumable<std::set<std::string>> trusted_folders(std::span<const HandInRow> rows, const std::set<std::string>& listed) {
    std::set<std::string> confirmed;
    std::set<std::string> refuted;
    std::map<std::string, std::string> names_seen; // by folder and id
    for (const HandInRow& row : rows) {
        const auto matches_typed_name = [&](const std::string& text) {
            return row.has_hand_in() && !text.empty() && names_agree(row.hand_in.student, text);
        };
        for (const Guess& guess : guesses_for(row)) {
            const Account& account = guess.account;
            const std::string key = guess.folder_key();
            const bool is_from_canvas = account.platform == "canvas" && is_canvas_download(guess.folder);
            if (matches_typed_name(account.name) || matches_typed_name(account.number) ||
                listed.contains(account.key()) || is_from_canvas)
                confirmed.insert(key);
            const auto earlier = names_seen.emplace(key + account.id, account.name).first;
            if (earlier->second != account.name) refuted.insert(key);
        }
        co_await kRowEffort;
    }
    std::erase_if(confirmed, [&](const std::string& key) { return refuted.contains(key); });
    co_return confirmed;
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
    const std::string subject = subject_of_header(header.substr(0, kMaxHeaderBytes));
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

// --- Groups ---

// Limits the copies that repeating a group's rows for each of its members makes.
class GroupCopies {
  public:
    // Returns whether each member gets a copy. The first row past the limit is changed into one that says so.
    bool admit(HandInRow& row, std::size_t members) {
        constexpr std::size_t kMaxBytes = std::size_t{2} << 20U;
        constexpr std::size_t kBytesPerRow = 1024;
        // The table shows at most one of a student's files and folders without answers.
        if (row.status == HandInStatus::NoAnswers)
            return !std::exchange(row.is_folder ? has_folder_ : has_other_file_, true);
        if (bytes_ > kMaxBytes) return false;
        bytes_ += members * (kBytesPerRow + row.path.size() + write_hand_in(row.hand_in).size());
        if (bytes_ > kMaxBytes) row = {.file = row.file, .path = row.path, .status = HandInStatus::TooLarge};
        return true;
    }

  private:
    std::size_t bytes_ = 0;
    bool has_folder_ = false;
    bool has_other_file_ = false;
};

} // namespace

std::string_view submission_path(std::string_view path) {
    std::size_t begin = 0;
    for (const std::string_view part : outer_parts_of(path)) {
        const bool is_from_canvas = is_canvas_download(path.substr(0, begin)) && canvas_account(part);
        if (moodle_account(part) || is_from_canvas || is_gradescope_folder(path.substr(0, begin), part))
            return path.substr(0, begin + part.size());
        begin += part.size() + 1;
    }
    return {};
}

std::string moodle_name_key(std::string_view name) {
    std::string key = folded_name(name);
    std::erase_if(key, [](char c) { return std::string_view(R"(_&<>"`|':\/)").find(c) != std::string_view::npos; });
    return key;
}

bool is_moodle_upload(std::string_view entry_name) {
    return submission_path(entry_name).find("_assignsubmission_file") != std::string_view::npos;
}

std::vector<ColumnKind> column_kinds(const Sheet::Record& header) {
    std::vector<ColumnKind> kinds(std::min(header.cells.size(), kMaxHeaderColumns));
    std::ranges::transform(std::span(header.cells).first(kinds.size()), kinds.begin(), column_kind);
    while (!kinds.empty() && kinds.back() == ColumnKind::Other)
        kinds.pop_back();
    return kinds;
}

Account account_in_record(std::span<const ColumnKind> columns, const Sheet::Record& record) {
    using enum ColumnKind;
    Account account{"form"};
    for (std::size_t column = 0; column < std::min(columns.size(), record.cells.size()); ++column) {
        const ColumnKind kind = columns[column];
        if (kind == Other) continue;
        const std::string cell = file::normalize_text(record[column]);
        if (cell.empty() || cell.size() > kMaxNameBytes || cell.find(kUndecodedByte) != std::string::npos) continue;
        // Microsoft Forms writes "anonymous" for an unknown address.
        if (kind == Email && account.email.empty() && cell.find('@') != std::string::npos)
            account.email = file::normalize_name(cell);
        if (kind == Number && account.number.empty() && cell.find_first_of(kDigits) != std::string::npos)
            account.number = cell;
        if ((kind == Name || kind == PartOfName) && account.name.empty()) {
            account.name = cell;
        } else if (kind == PartOfName && account.name.size() <= kMaxNameBytes) {
            account.name += ' ' + cell;
        }
    }
    account.id = account.email.empty() ? account.number : account.email;
    return account;
}

Resumable<> assign_accounts(std::vector<HandInRow>& rows, const Submitters& submitters,
                            const std::set<std::string>& listed) {
    const std::set<std::string> trusted = co_await trusted_folders(rows, listed);
    std::vector<HandInRow> assigned;
    assigned.reserve(rows.size());
    std::map<std::string, GroupCopies> copies; // by the ids of the members
    for (HandInRow& row : rows) {
        co_await kRowEffort;
        std::vector<Account> accounts = certain_accounts(row.path, submitters);
        for (const Guess& guess : guesses_for(row)) {
            if (!accounts.empty() || !trusted.contains(guess.folder_key())) continue;
            accounts.push_back(guess.account);
            if (guess.account.platform == "canvas" && is_late_in_canvas(guess.file_name)) row.platform_status = "LATE";
        }
        if (accounts.empty()) {
            accounts.push_back(row.account);
        } else {
            // A table that one student has uploaded is not a form, so its lines and its encoding mean nothing.
            row.line = 0;
            row.legacy_table = 0;
        }
        if (accounts.size() > 1 && !copies[raft::join(accounts, "\n", &Account::id)].admit(row, accounts.size()))
            continue;
        row.is_group = accounts.size() > 1;
        for (Account& account : std::span(accounts).first(accounts.size() - 1)) {
            row.account = std::move(account);
            assigned.push_back(row);
        }
        row.account = std::move(accounts.back());
        assigned.push_back(std::move(row));
    }
    rows.swap(assigned);
    co_await dispose_of(assigned);
    co_await remove_anonymous_names(rows);
}

} // namespace app
