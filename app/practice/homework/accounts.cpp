#include "app/practice/homework/accounts.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "raft/file/text/typed_text.h"
#include "raft/practice/student_names.h"

namespace app {
namespace {

using practice::detail::folded_name;

constexpr std::string_view kDigits = "0123456789";

bool is_number(std::string_view text) {
    return !text.empty() && text.find_first_not_of(kDigits) == std::string_view::npos;
}

// --- Names of files and folders ---

// NAME_ID_assignsubmission_…, where ID is that of the grading worksheet.
std::optional<Account> moodle_account(std::string_view name) {
    const std::size_t end = name.find("_assignsubmission_");
    const std::size_t begin = name.substr(0, end).rfind('_');
    if (end == std::string_view::npos || begin == std::string_view::npos) return std::nullopt;
    Account account{"moodle", std::string(name.substr(begin + 1, end - begin - 1)), std::string(name.substr(0, begin))};
    for (const char* anonymous : {"Participant", "Participante", "Teilnehmerin", "参与者"}) {
        if (account.name == anonymous) account.name.clear();
    }
    return is_number(account.id) ? std::optional(account) : std::nullopt;
}

// name[_LATE]_USER_ATTACHMENT_FILE, or name[_LATE]_USER_text.html.
std::optional<Account> canvas_account(std::string_view name) {
    std::vector<std::string_view> parts = file::split_at(name, '_');
    if (parts.size() > 1 && file::is_same_name(parts[1], "late")) parts.erase(parts.begin() + 1);
    if (parts.size() < 3 || !is_number(parts[1]) || parts[0] != practice::normalized_student(parts[0]))
        return std::nullopt;
    const bool fits = parts.size() == 3 ? parts[2] == "text.html" || parts[2] == "link.html" : is_number(parts[2]);
    return fits ? std::optional(Account{"canvas", std::string(parts[1]), std::string(parts[0])}) : std::nullopt;
}

// NUMBER-NAME.zip, as Chaoxing packs each student's work.
std::optional<Account> chaoxing_account(std::string_view name) {
    constexpr std::size_t kMinDigits = 6;
    constexpr std::string_view kExtension = ".zip";
    const std::size_t dash = name.find_first_not_of(kDigits);
    if (!name.ends_with(kExtension) || dash < kMinDigits || name[dash] != '-') return std::nullopt;
    name.remove_suffix(kExtension.size());
    const std::string number(name.substr(0, dash));
    return Account{"chaoxing", number, std::string(name.substr(dash + 1)), number};
}

// The outermost part of the path decides, because a student chooses the inner ones.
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

std::vector<Account> guessed_accounts(const MarkRow& row) {
    std::vector<Account> accounts;
    for (const std::string_view part : file::split_at(row.file, '/')) {
        const bool is_file = part.find('.') != std::string_view::npos || (!row.is_folder && row.file.ends_with(part));
        for (const auto& account : {canvas_account(part), chaoxing_account(part)}) {
            if (account && is_file) accounts.push_back(*account);
        }
    }
    return accounts;
}

// People also name files like that: "hw_3_2026_final.txt", "20261226-class.zip". A guess is dropped if its id or name
// turns out to be common to several students.
class Guesses {
  public:
    void add(const Account& account, const std::string& typed) {
        names_by_id_[account.id].insert(account.name);
        if (typed.empty()) return;
        typed_by_id_[account.id].insert(folded_name(typed));
        if (practice::detail::has_other_name({.account = account, .hand_in = {.student = typed}}))
            strangers_by_name_[account.name].insert(folded_name(typed));
    }

    bool is_plausible(const Account& account) {
        constexpr std::size_t kMaxTypedNames = 2; // a student may also hand in a friend's file
        return names_by_id_[account.id].size() == 1 && typed_by_id_[account.id].size() <= kMaxTypedNames &&
               strangers_by_name_[account.name].size() <= kMaxTypedNames;
    }

  private:
    std::map<std::string, std::set<std::string>> names_by_id_, typed_by_id_, strangers_by_name_;
};

// --- Gradescope ---

std::string yaml_scalar(std::string_view text) {
    std::string value = file::normalize_text(text);
    const auto json = nlohmann::json::parse(value, nullptr, false);
    if (json.is_string()) return json.get<std::string>();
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
Submitters read_export_metadata(std::string_view yaml) {
    Submitters submitters;
    std::string folder;
    bool is_in_list = false;
    for (const std::string_view line : file::split_at(yaml, '\n')) {
        const std::vector<std::string_view> parts = file::split_at(line, ':');
        if (parts.size() < 2) continue;
        if (!line.starts_with(' ')) folder = parts[0];
        if (parts[0] == "  ") is_in_list = parts[1] == "submitters";
        if (!is_in_list || parts.size() < 3) continue;
        if (parts[0] == "  - ") submitters[folder].emplace_back();
        if (submitters.contains(folder))
            set_field(submitters[folder].back(), parts[1],
                      yaml_scalar(line.substr(parts[0].size() + parts[1].size() + 2)));
    }
    return submitters;
}

} // namespace

Submitters read_gradescope_metadata(std::string_view text) {
    const auto json = nlohmann::json::parse(text, nullptr, false);
    Submitters submitters = json.is_object() ? Submitters() : read_export_metadata(text);
    for (const auto& user : json.contains("users") ? json["users"] : nlohmann::json()) {
        Account& account = submitters["submission"].emplace_back();
        for (const auto& [key, value] : user.items()) {
            if (value.is_string()) set_field(account, key, value.get<std::string>());
        }
    }
    for (auto& [folder, accounts] : submitters) {
        for (Account& account : accounts) {
            account.platform = "gradescope";
            account.id = !account.number.empty() ? account.number : !account.email.empty() ? account.email : folder;
        }
    }
    return submitters;
}

Account account_in_record(const Sheet::Record& header, const Sheet::Record& record) {
    Account account{"form"};
    for (std::size_t column = 0; column < record.cells.size(); ++column) {
        const std::string cell = file::normalize_text(record[column]);
        if (cell.empty() || cell.size() > practice::kMaxNameBytes) continue;
        const std::string title = folded_name(header[column]);
        const auto says = [&](std::initializer_list<std::string_view> words) {
            return std::ranges::any_of(words,
                                       [&](std::string_view word) { return title.find(word) != std::string::npos; });
        };
        if (cell.find('@') != std::string::npos && cell.find(' ') == std::string::npos) {
            if (account.email.empty()) account.email = file::normalize_name(cell);
        } else if (says({"studentid", "studentn", "idnumber", "sisuserid", "matri", "学号"}) &&
                   !says({"studentname"})) {
            if (cell.find_first_of(kDigits) != std::string::npos) account.number = cell;
        } else if (says({"firstname", "lastname", "surname", "givenname", "familyname", "vorname", "nachname",
                         "prénom"})) {
            account.name += (account.name.empty() ? "" : " ") + cell;
        } else if (title == "student" || title.starts_with("nom") ||
                   (says({"name", "姓名", "全名"}) && !says({"user", "file"}))) {
            if (account.name.empty()) account.name = cell;
        }
    }
    account.id = account.email.empty() ? account.number : account.email;
    return account;
}

void assign_accounts(std::vector<MarkRow>& rows, const Submitters& submitters) {
    Guesses guesses;
    for (const MarkRow& row : rows) {
        for (const Account& account : guessed_accounts(row))
            guesses.add(account, row.hand_in.student);
    }
    for (MarkRow& row : std::exchange(rows, {})) {
        std::vector<Account> accounts = certain_accounts(row.path, submitters);
        for (const Account& account : guessed_accounts(row)) {
            if (accounts.empty() && guesses.is_plausible(account)) accounts.push_back(account);
        }
        // A table that one student has uploaded is not a form.
        accounts.empty() ? accounts.push_back(row.account) : void(row.line = 0);
        row.is_group = accounts.size() > 1;
        for (Account& account : accounts)
            rows.emplace_back(row).account = std::move(account);
    }
}

} // namespace app
