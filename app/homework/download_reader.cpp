#include "app/homework/download_reader.h"

#include <algorithm>
#include <functional>
#include <memory>

#include "app/homework/download_item.h"
#include "app/homework/gradescope.h"
#include "app/homework/hand_in_search.h"
#include "app/system/file_system.h"
#include "app/system/office_xml.h"
#include "app/system/zip.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

constexpr int kMaxNesting = 16; // docs/homework.md states it
constexpr std::size_t kFileSignatureBytes = 8;

// macOS adds the folder __MACOSX to the archives that it packs, and Office a lock file beside an open document.
bool is_hidden_path(std::string_view path) {
    return std::ranges::any_of(file::split_at(path, '/'), [](std::string_view name) {
        return (name.starts_with('.') && name != "." && name != "..") || name == "__MACOSX" || name.starts_with("~$");
    });
}

// Returns nullptr unless the archive is a file of OpenDocument or Word.
const ZipReader::Entry* document_body(const ZipReader& archive) {
    if (archive.find("mimetype") != nullptr) return archive.find("content.xml");
    const ZipReader::Entry* body = archive.find("word/document.xml");
    return body != nullptr ? body : archive.find("word/document2.xml"); // Word for the web
}

ReadingCost cost_of_archive(const ZipReader& archive, std::string_view path) {
    ReadingCost cost{.files = archive.entries().size()};
    for (const ZipReader::Entry& entry : archive.entries()) {
        if (entry.size <= kMaxFileSize) cost.unpacked_bytes += entry.size;
        cost.text_bytes += path.size() + entry.name.size();
    }
    return cost;
}

std::size_t max_sheet_size(const ReadingBudget& budget) {
    return static_cast<std::size_t>(budget.available().table_bytes);
}

// Collects the rows of one download. A function that takes a non-const Item may give it a smaller budget of its own,
// which then also covers all that the item contains.
class DownloadReader {
  public:
    using Item = DownloadItem;

    explicit DownloadReader(const LegacyEncoding* encoding = nullptr) : encoding_(encoding) {}

    Item top_item(std::string file, std::string path) const {
        return {.file = std::move(file), .path = std::move(path), .budget = download_budget_};
    }
    void leave_out(std::span<const std::string> paths);
    Resumable<> read_paths(std::span<const std::string> paths);
    Resumable<> read_contents(Item& item, std::string bytes);
    Resumable<> read_text(const Item& item, std::string_view text);

    Download& download() { return download_; }
    std::size_t opened_count() const { return opened_count_; } // of files and folders

  private:
    enum class SheetUse { None, HandIns, Gradebook };

    // One student's record in a form or a gradebook.
    struct Response {
        const Sheet::Record* record = nullptr;
        Account account;
        std::size_t line = 0; // as in HandInRow
        bool may_hide_author = false;
        bool is_too_large = false;
    };

    void report(const Item& item, HandInStatus status) { download_.rows.push_back(item.row(status)); }
    void note_folder(const Item& item);
    void make_room(std::uint64_t count);
    void use_student_budget(Item& item);
    void use_file_budget(Item& item) const;
    void refuse(const Item& item);
    bool charge(const Item& item, const ReadingCost& cost);
    bool charge_sheet(const Item& item, const Sheet& sheet);
    Resumable<> read_from_disk(Item& item);
    Resumable<> read_folder(const Item& item);
    Resumable<std::optional<std::string>> unpack(const Item& item, ZipReader& archive, const ZipReader::Entry& entry);
    Resumable<> read_archive(Item& item, ZipStream& stream);
    Resumable<> read_document(const Item& item, ZipReader& archive, const ZipReader::Entry& body);
    Resumable<> read_entries(const Item& item, ZipReader& archive);
    Resumable<> read_workbook(const Item& item, ZipReader& archive);
    Resumable<bool> read_csv_file(const Item& item, std::string& bytes);
    Resumable<bool> read_csv_sheet(const Item& item, const Sheet& sheet, std::string& bytes);
    Resumable<bool> read_metadata(const Item& item, const std::string& bytes);
    Resumable<> read_responses(const Item& item, std::span<Response> responses);
    Resumable<> read_online_texts(const Item& item, const Sheet& sheet, const Gradebook& book);
    Resumable<> read_form(const Item& item, const Sheet& sheet);
    Resumable<SheetUse> read_sheet(const Item& item, const Sheet& sheet);
    Resumable<bool> read_table(const Item& item, const Sheet& sheet, std::string* csv);

    std::vector<os::FileStatus> left_out_;
    const LegacyEncoding* encoding_;
    std::shared_ptr<ReadingBudget> download_budget_ = std::make_shared<ReadingBudget>(kDownloadReadingLimits);
    std::map<std::string, std::shared_ptr<ReadingBudget>> student_budgets_; // by submission_path()
    std::set<std::shared_ptr<ReadingBudget>> exceeded_budgets_;
    std::size_t opened_count_ = 0;
    Download download_;
};

void DownloadReader::leave_out(std::span<const std::string> paths) {
    for (const std::string& path : paths) {
        if (const auto status = os::status_of(path)) left_out_.push_back(*status);
    }
}

Resumable<> DownloadReader::read_paths(std::span<const std::string> paths) {
    for (const std::string& text : paths) {
        std::filesystem::path path(text);
        if (!path.has_filename()) path = path.parent_path();
        std::string with_slashes = path.string(); // generic_string() would spoil the start of a network path
        std::ranges::replace(with_slashes, static_cast<char>(std::filesystem::path::preferred_separator), '/');
        Item item = top_item(path.filename().string(), with_slashes);
        co_await read_from_disk(item);
    }
}

// A folder gets a row, because its name may be the only sign that a student has submitted something.
void DownloadReader::note_folder(const Item& item) {
    HandInRow row = item.row();
    row.is_folder = true;
    download_.rows.push_back(std::move(row));
}

// Growing moves all rows in one step, so it is best done before they arrive.
void DownloadReader::make_room(std::uint64_t count) {
    std::vector<HandInRow>& rows = download_.rows;
    const std::size_t needed = rows.size() + static_cast<std::size_t>(count);
    if (needed > rows.capacity()) rows.reserve(2 * needed);
}

// --- Budgets ---

// The files of a submission share a budget, or a student could multiply it by uploading many.
void DownloadReader::use_student_budget(Item& item) {
    if (item.is_of_one_student) return;
    const std::string submission(submission_path(item.path));
    if (submission.empty()) return;
    std::shared_ptr<ReadingBudget>& budget = student_budgets_[submission];
    if (!budget) budget = std::make_shared<ReadingBudget>(kStudentReadingLimits, item.budget);
    item.budget = budget;
    item.is_of_one_student = true;
}

// Gives the item a budget of its own, unless it is part of a file or submission that has one.
void DownloadReader::use_file_budget(Item& item) const {
    if (item.budget == download_budget_)
        item.budget = std::make_shared<ReadingBudget>(kFileReadingLimits, download_budget_);
}

// Reports that the item exceeds its budget. One row says that for all files of a student.
void DownloadReader::refuse(const Item& item) {
    const bool is_reported = item.is_of_one_student && !exceeded_budgets_.insert(item.budget).second;
    if (!is_reported) report(item, HandInStatus::TooLarge);
}

// Takes the cost from the item's budget, or else refuses the item and returns false.
bool DownloadReader::charge(const Item& item, const ReadingCost& cost) {
    ReadingCost with_paths = cost;
    with_paths.text_bytes += cost.rows * item.path.size(); // each row has a copy
    const bool is_covered = item.budget->take(with_paths);
    if (!is_covered) refuse(item);
    return is_covered;
}

// Like charge(), but a sheet that is refused uses up the budget too, because it has already been expanded.
bool DownloadReader::charge_sheet(const Item& item, const Sheet& sheet) {
    item.budget->take({.table_bytes = std::min(sheet.size, max_sheet_size(*item.budget))});
    if (sheet.is_cut_off) refuse(item);
    return !sheet.is_cut_off;
}

// --- Folders ---

Resumable<> DownloadReader::read_from_disk(Item& item) {
    using Kind = os::FileStatus::Kind;
    co_await kRowEffort;
    ++opened_count_;
    use_student_budget(item);
    const os::FileStatus status = os::status_of(item.path).value_or(os::FileStatus{});
    if (std::ranges::any_of(left_out_, [&](const os::FileStatus& own) { return own.is_same_file(status); })) co_return;
    if (status.kind == Kind::Directory) {
        co_return co_await read_folder(item);
    }
    // Reading a pipe may never end, so only one that the teacher has named is read.
    if (status.kind == Kind::Other && item.depth > 0) co_return report(item, HandInStatus::Unreadable);
    ZipStream stream{.file = os::File::open_for_reading(item.path)};
    if (!stream.file.is_open()) co_return report(item, HandInStatus::Unreadable);
    std::string bytes;
    if (status.kind == Kind::Regular) {
        bytes.resize(kFileSignatureBytes);
        bytes.resize(stream.file.read(bytes).value_or(0));
        if (has_zip_signature(bytes)) {
            co_return co_await read_archive(item, stream);
        }
        if (status.size > kMaxFileSize) co_return report(item, HandInStatus::TooLarge);
        bytes.reserve(static_cast<std::size_t>(status.size));
    }
    for (std::string part(kStepEffort.amount, '\0');;) {
        const std::optional<std::size_t> count = stream.file.read(part);
        if (!count) co_return report(item, HandInStatus::Unreadable);
        if (*count == 0) break;
        bytes.append(part, 0, *count);
        if (bytes.size() > kMaxFileSize) co_return report(item, HandInStatus::TooLarge); // a pipe has no size
        co_await Effort{*count};
    }
    co_await read_contents(item, std::move(bytes));
}

Resumable<> DownloadReader::read_folder(const Item& item) {
    std::optional<std::vector<std::string>> names = os::list_folder(item.path);
    if (!names) co_return report(item, HandInStatus::Unreadable);
    if (item.depth >= kMaxNesting) co_return refuse(item);
    if (!charge(item, {.files = names->size()})) co_return;
    std::set<std::string> sorted;
    for (std::string& name : *names) {
        if (!is_hidden_path(name)) sorted.insert(std::move(name));
        co_await kRowEffort;
    }
    if (sorted.empty()) note_folder(item);
    for (const std::string& name : sorted) {
        Item child = item.child(name);
        co_await read_from_disk(child);
    }
}

// --- Archives ---

// If the entry cannot be unpacked, this reports the item and returns nullopt.
Resumable<std::optional<std::string>> DownloadReader::unpack(const Item& item, ZipReader& archive,
                                                             const ZipReader::Entry& entry) {
    if (entry.size > kMaxFileSize) {
        report(item, HandInStatus::TooLarge);
        co_return std::nullopt;
    }
    std::optional<std::string> bytes = co_await archive.read(entry);
    if (!bytes) report(item, HandInStatus::Unreadable);
    co_return bytes;
}

// Workbooks and documents are zip archives, too. This takes the stream over.
Resumable<> DownloadReader::read_archive(Item& item, ZipStream& stream) {
    if (item.is_in_archive) use_file_budget(item); // the outermost archive may be the whole download
    if (item.depth >= kMaxNesting) co_return refuse(item);
    ZipReader archive(std::move(stream));
    const auto max_entries = static_cast<std::size_t>(item.budget->available().files);
    co_await archive.list_entries(max_entries);
    if (!charge(item, cost_of_archive(archive, item.path))) co_return;

    if (archive.is_damaged()) report(item, HandInStatus::Unreadable);
    const bool is_workbook = archive.find("xl/workbook.xml") != nullptr;
    const ZipReader::Entry* body = document_body(archive);
    if (!is_workbook && body == nullptr) {
        co_return co_await read_entries(item, archive);
    }
    use_file_budget(item);
    if (is_workbook) {
        co_return co_await read_workbook(item, archive);
    }
    co_await read_document(item, archive, *body);
}

Resumable<> DownloadReader::read_document(const Item& item, ZipReader& archive, const ZipReader::Entry& body) {
    if (!charge(item, {.text_bytes = body.size})) co_return;
    std::optional<std::string> xml = co_await unpack(item, archive, body);
    if (!xml) co_return;
    const DocumentText document = co_await read_document_text(std::move(*xml));
    if (document.outcome == XmlOutcome::TooLarge) co_return refuse(item);
    if (document.outcome == XmlOutcome::Malformed || document.outcome == XmlOutcome::Undecoded) {
        const bool is_of_use = co_await contains_hand_in(document.text);
        if (!is_of_use) co_return report(item, HandInStatus::Unreadable);
    }
    // Read as a text, an OpenDocument spreadsheet would lose the responses without a hand-in.
    if (document.is_spreadsheet) co_return report(item, HandInStatus::Archive);
    co_await read_text(item, document.text);
}

Resumable<> DownloadReader::read_entries(const Item& item, ZipReader& archive) {
    const auto is_file = [](const ZipReader::Entry& entry) {
        return !entry.name.ends_with('/') && !is_hidden_path(entry.name);
    };
    if (std::ranges::none_of(archive.entries(), is_file) && !archive.is_damaged())
        report(item, HandInStatus::NoAnswers);
    for (const ZipReader::Entry& entry : archive.entries()) {
        if (entry.name.starts_with("__MACOSX/")) continue;
        co_await kRowEffort;
        ++opened_count_;
        Item child = item.child(entry.name);
        child.is_in_archive = true;
        // The dates in a student's own archive say nothing about the upload.
        if (!item.is_of_one_student && is_moodle_upload(entry.name)) child.upload_time = entry.modified;
        use_student_budget(child);
        if (!is_file(entry)) {
            note_folder(child);
            continue;
        }
        std::optional<std::string> bytes = co_await unpack(child, archive, entry);
        if (bytes) {
            co_await read_contents(child, std::move(*bytes));
        }
    }
}

Resumable<> DownloadReader::read_workbook(const Item& item, ZipReader& archive) {
    const std::size_t rows_before = download_.rows.size();
    std::vector<std::string> strings;
    XmlOutcome outcome = XmlOutcome::Read; // of the shared strings
    if (const ZipReader::Entry* shared = archive.find("xl/sharedStrings.xml")) {
        if (!charge(item, {.text_bytes = shared->size})) co_return;
        std::optional<std::string> xml = co_await unpack(item, archive, *shared);
        outcome = co_await read_shared_strings(std::move(xml).value_or(""), strings);
        if (outcome == XmlOutcome::Malformed) co_return report(item, HandInStatus::Unreadable);
        if (outcome == XmlOutcome::TooLarge) co_return refuse(item);
    }
    // Searching takes much longer than expanding, so it begins only when all sheets are known to fit the budget.
    std::vector<Sheet> sheets;
    for (const ZipReader::Entry& entry : archive.entries()) {
        if (!entry.name.starts_with("xl/worksheets/") || !entry.name.ends_with(".xml")) continue;
        if (!charge(item, {.text_bytes = entry.size})) co_return;
        co_await kRowEffort;
        std::optional<std::string> xml = co_await unpack(item, archive, entry);
        std::optional<Sheet> sheet =
            co_await read_xlsx_sheet(std::move(xml).value_or(""), strings, max_sheet_size(*item.budget));
        if (!sheet) {
            report(item, HandInStatus::Unreadable);
            continue;
        }
        if (!charge_sheet(item, *sheet)) {
            co_return co_await dispose_of(sheet->records);
        }
        if (outcome == XmlOutcome::Undecoded) sheet->is_decoded = false;
        if (outcome == XmlOutcome::Legacy) sheet->declares_legacy_encoding = true;
        if (!sheet->is_decoded) sheet->legacy_place = entry.name.substr(entry.name.rfind('/') + 1);
        sheets.push_back(std::move(*sheet));
    }
    for (Sheet& sheet : sheets) {
        co_await read_table(item, sheet, nullptr);
        co_await dispose_of(sheet.records);
    }
    const bool is_gradebook = download_.gradebook && download_.gradebook->file() == item.file;
    if (download_.rows.size() == rows_before && !is_gradebook) report(item, HandInStatus::NoAnswers);
}

// --- Files ---

Resumable<> DownloadReader::read_contents(Item& item, std::string bytes) {
    if (has_zip_signature(bytes)) {
        ZipStream stream{std::move(bytes)};
        co_return co_await read_archive(item, stream);
    }
    if (is_large_binary(bytes)) bytes.resize(kFileSignatureBytes);
    use_file_budget(item);
    if (!charge(item, {.text_bytes = bytes.size()})) co_return;
    const std::string name = file::normalize_name(item.file.substr(item.file.rfind('/') + 1));
    bool is_dealt_with = false;
    if (name.ends_with(".csv") || name.ends_with(".tsv")) {
        is_dealt_with = co_await read_csv_file(item, bytes);
    }
    if (!is_dealt_with && name.starts_with("submission_metadata.")) {
        is_dealt_with = co_await read_metadata(item, bytes);
    }
    if (is_dealt_with) co_return;
    co_await convert_utf16(bytes);
    co_await read_text(item, bytes);
}

// Returns true if the file was read as a table or refused as too large. In that case, `bytes` may be moved from.
Resumable<bool> DownloadReader::read_csv_file(const Item& item, std::string& bytes) {
    Sheet sheet = co_await read_csv(bytes, encoding_, max_sheet_size(*item.budget));
    bool is_dealt_with = !charge_sheet(item, sheet);
    if (!is_dealt_with) {
        is_dealt_with = co_await read_csv_sheet(item, sheet, bytes);
    }
    co_await dispose_of(sheet.records);
    co_return is_dealt_with;
}

// Returns whether the sheet is a form or a gradebook.
Resumable<bool> DownloadReader::read_csv_sheet(const Item& item, const Sheet& sheet, std::string& bytes) {
    // UTF-16 without its byte-order mark passes for UTF-8, but its cells are garbled.
    const auto has_zero = [](std::string_view cell) { return cell.find('\0') != std::string_view::npos; };
    if (!sheet.records.empty() && std::ranges::any_of(sheet.records.front().cells, has_zero)) {
        if (!item.is_of_one_student) report(item, HandInStatus::Unreadable);
        co_return false;
    }
    const bool is_broken = co_await breaks_hand_ins(sheet, bytes);
    if (is_broken) {
        const std::optional<Gradebook> book = co_await Gradebook::recognize(sheet, item.file);
        if (!book) co_return false;
    }
    co_return co_await read_table(item, sheet, &bytes);
}

Resumable<> DownloadReader::read_text(const Item& item, std::string_view text) {
    const ReadingCost cost = co_await cost_of_hand_ins(text);
    if (!charge(item, cost)) co_return;
    make_room(cost.rows);
    // Without a hand-in, only the type of the file matters, so the text is not searched again.
    if (cost.rows == 0) text = text.substr(0, kFileSignatureBytes);
    const HandInRow origin = item.row();
    co_await add_rows(origin, text, download_.rows);
}

// Returns true if the file was read as Gradescope's list, or reported as too large or damaged.
Resumable<bool> DownloadReader::read_metadata(const Item& item, const std::string& bytes) {
    const auto max_submitters = static_cast<std::size_t>(item.budget->available().rows);
    const GradescopeMetadata metadata = co_await read_gradescope_metadata(bytes, max_submitters);
    if (metadata.outcome == GradescopeMetadata::Outcome::TooLarge) {
        refuse(item);
        co_return true;
    }
    bool is_damaged = metadata.outcome == GradescopeMetadata::Outcome::Malformed;
    if (is_damaged) {
        const bool is_hand_in = co_await contains_hand_in(bytes); // a student may have given it this name
        is_damaged = !is_hand_in;
    }
    if (is_damaged) report(item, HandInStatus::Unreadable);
    for (const auto& submission : metadata.submitters) {
        if (!charge(item, {.rows = submission.second.size()})) break;
        const Item folder{item.file.substr(0, item.file.rfind('/') + 1) + submission.first,
                          item.path.substr(0, item.path.rfind('/') + 1) + submission.first};
        download_.submitters[folder.path] = submission.second;
        note_folder(folder);
        co_await kRowEffort;
    }
    co_return is_damaged || !metadata.submitters.empty();
}

// --- Tables ---

// Adds the rows for these records of a table. Each record is one student's, so one that holds too much does not keep
// the others from being read.
Resumable<> DownloadReader::read_responses(const Item& item, std::span<Response> responses) {
    ReadingCost total;
    for (Response& response : responses) {
        const std::string text = co_await record_text(*response.record);
        ReadingCost cost = co_await cost_of_hand_ins(text);
        response.is_too_large = !cost.is_within(kStudentReadingLimits);
        if (response.is_too_large || cost.rows == 0) cost = {.rows = 1};
        total.rows += cost.rows;
        total.hand_in_bytes += cost.hand_in_bytes;
    }
    if (!charge(item, total)) co_return;
    make_room(total.rows);
    for (const Response& response : responses) {
        HandInRow origin = item.row();
        origin.line = response.line;
        origin.account = response.account;
        origin.may_hide_author = response.may_hide_author;
        if (response.is_too_large) {
            origin.status = HandInStatus::TooLarge;
            download_.rows.push_back(std::move(origin));
        } else {
            const std::string text = co_await record_text(*response.record);
            co_await add_rows(origin, text, download_.rows);
        }
        co_await kRowEffort;
    }
}

// Moodle's worksheet includes what was handed in as online text.
Resumable<> DownloadReader::read_online_texts(const Item& item, const Sheet& sheet, const Gradebook& book) {
    std::vector<Response> responses;
    for (const ListedStudent& student : book.students()) {
        const Sheet::Record& record = sheet.records[student.record];
        const bool is_response = co_await has_hand_in(record);
        if (is_response) responses.push_back({&record, student.account});
    }
    co_await read_responses(item, responses);
}

Resumable<> DownloadReader::read_form(const Item& item, const Sheet& sheet) {
    if (sheet.records.size() > kFileReadingLimits.rows) co_return refuse(item);
    const FormLayout form = co_await form_layout_of(sheet);
    std::vector<Response> responses;
    for (const Sheet::Record& record : std::span(sheet.records).subspan(form.first_response)) {
        responses.push_back(
            {&record, account_in_record(form.columns, record), record.line, form.may_hide_author(record)});
        co_await record.effort();
    }
    co_await read_responses(item, responses);
}

Resumable<DownloadReader::SheetUse> DownloadReader::read_sheet(const Item& item, const Sheet& sheet) {
    bool has_hand_ins = false;
    for (std::size_t i = 0; i < sheet.records.size() && !has_hand_ins; ++i) {
        has_hand_ins = co_await has_hand_in(sheet.records[i]);
    }
    if (item.is_of_one_student) {
        if (!has_hand_ins) co_return SheetUse::None;
        std::string text;
        for (const Sheet::Record& record : sheet.records) {
            const std::string more = co_await record_text(record);
            co_await append_long_text(text, more);
        }
        co_await read_text(item, text);
        co_return SheetUse::HandIns;
    }
    std::optional<Gradebook> book = co_await Gradebook::recognize(sheet, item.file);
    if (book) {
        co_await read_online_texts(item, sheet, *book);
        const bool is_chosen_by_teacher = item.depth == 0;
        if (is_chosen_by_teacher) {
            download_.gradebook = std::move(book);
            co_return SheetUse::Gradebook;
        }
    } else if (has_hand_ins) {
        co_await read_form(item, sheet);
    }
    co_return has_hand_ins ? SheetUse::HandIns : SheetUse::None;
}

// Returns whether the sheet has hand-ins or is the teacher's gradebook. For `csv`, see legacy_table_of().
Resumable<bool> DownloadReader::read_table(const Item& item, const Sheet& sheet, std::string* csv) {
    const std::size_t first_row = download_.rows.size();
    const SheetUse use = co_await read_sheet(item, sheet);
    // No name is taken from a student's own file, so its encoding does not matter.
    if (use == SheetUse::None || sheet.legacy_place.empty() || item.is_of_one_student) co_return use != SheetUse::None;

    LegacyTable table = co_await legacy_table_of(item, sheet, csv, encoding_);
    table.is_gradebook = use == SheetUse::Gradebook;
    for (HandInRow& row : std::span(download_.rows).subspan(first_row))
        row.legacy_table = table.key;
    const std::uint64_t key = table.key;
    download_.legacy_tables[key] = std::move(table);
    co_return true;
}

} // namespace

const LegacyTable* Download::find_undecoded_table() const {
    for (const auto& [key, table] : legacy_tables) {
        if (!table.is_decoded && !table.is_of_one_student) return &table;
    }
    return nullptr;
}

Resumable<Download> read_download(std::vector<std::string> paths, std::vector<std::string> left_out,
                                  const LegacyEncoding* encoding) {
    DownloadReader reader(encoding);
    reader.leave_out(left_out);
    co_await reader.read_paths(paths);
    co_return std::move(reader.download());
}

Resumable<Download> read_again(LegacyTable table, const LegacyEncoding& encoding) {
    DownloadReader reader(&encoding);
    DownloadItem item = reader.top_item(table.file, table.path);
    item.depth = table.is_gradebook ? 0 : 1; // only a file at depth 0 can be the gradebook
    co_await reader.read_contents(item, std::move(table.bytes));
    co_return std::move(reader.download());
}

Resumable<Download> read_pasted_hand_ins(std::string text, std::string file_name) {
    // The hash stands for a path, so that pasting the same text twice adds no rows.
    const std::uint64_t hash = co_await hash_of_long_text(0, text);
    DownloadReader reader;
    const DownloadItem item = reader.top_item(std::move(file_name), std::to_string(hash));
    co_await reader.read_text(item, text);
    co_return std::move(reader.download());
}

Resumable<Download> peek(std::vector<std::string> paths) {
    constexpr std::size_t kMaxFiles = 500;
    const auto cannot_read_twice = [](const std::string& path) {
        return os::status_of(path).value_or(os::FileStatus{}).kind == os::FileStatus::Kind::Other;
    };
    const auto is_hand_in = [](const HandInRow& row) {
        return row.has_hand_in() || row.status == HandInStatus::Damaged;
    };
    std::erase_if(paths, cannot_read_twice);
    DownloadReader reader;
    std::vector<HandInRow>& rows = reader.download().rows;
    Resumable<> reading = reader.read_paths(paths);
    const auto has_enough = [&] {
        return reader.opened_count() >= kMaxFiles ||
               std::cmp_greater_equal(std::ranges::count_if(rows, &HandInRow::has_hand_in), kPeekedHandIns);
    };
    while (!reading.step() && !has_enough()) {
        co_await kStepEffort;
    }
    std::erase_if(rows, std::not_fn(is_hand_in));
    co_return std::move(reader.download());
}

} // namespace app
