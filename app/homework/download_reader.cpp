#include "app/homework/download_reader.h"

#include <algorithm>

#include "app/system/file_system.h"
#include "app/system/office_xml.h"
#include "app/system/text_hash.h"
#include "raft/core/join.h"
#include "raft/file/text/text_encoding.h"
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

// Pictures and the like are not worth searching. UTF-16 has zero bytes too, but never three in a row.
bool is_large_binary(std::string_view bytes) {
    constexpr std::size_t kLarge = std::size_t{1} << 20U;
    return bytes.size() > kLarge &&
           (bytes.starts_with("%PDF") || bytes.substr(0, kLarge).find(std::string(3, '\0')) != std::string_view::npos);
}

const ZipReader::Entry* find_entry(const ZipReader& archive, std::string_view name) {
    const auto found = std::ranges::find(archive.entries(), name, &ZipReader::Entry::name);
    return found == archive.entries().end() ? nullptr : &*found;
}

// Returns nullptr unless the archive is a file of OpenDocument or Word.
const ZipReader::Entry* document_body(const ZipReader& archive) {
    if (find_entry(archive, "mimetype") != nullptr) return find_entry(archive, "content.xml");
    const ZipReader::Entry* body = find_entry(archive, "word/document.xml");
    return body != nullptr ? body : find_entry(archive, "word/document2.xml"); // Word for the web
}

ReadingCost cost_of_hand_ins(std::string_view text) {
    const HandInsSize size = measure_hand_ins(text);
    return {.rows = size.count, .hand_in_bytes = size.bytes};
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

// Joins the cells with dots. A dot ends a hand-in, so no hand-in runs on into the next cell.
std::string record_text(const Sheet::Record& record) {
    std::string text;
    for (const std::string& cell : record.cells)
        text += cell + '.';
    return text;
}

// Returns 0 for a text that holds too much to be read.
std::ptrdiff_t count_whole_hand_ins(std::string_view text) {
    const ReadingCost cost = cost_of_hand_ins(text);
    if (cost.rows == 0 || !cost.is_within(kFileReadingLimits)) return 0;
    return std::ranges::count_if(read_hand_ins(text), [](const auto& hand_in) { return hand_in.has_value(); });
}

bool has_hand_in(const Sheet::Record& record) {
    return contains_hand_in(record_text(record));
}

// Returns whether splitting the text into this sheet has broken a hand-in that is wrapped over several lines.
bool breaks_hand_ins(const Sheet& sheet, std::string_view text) {
    const std::ptrdiff_t in_text = count_whole_hand_ins(text);
    if (in_text == 0) return false;
    std::ptrdiff_t in_records = 0;
    for (const Sheet::Record& record : sheet.records)
        in_records += count_whole_hand_ins(record_text(record));
    return in_records < in_text;
}

struct FormLayout {
    std::vector<ColumnKind> columns; // empty if no header was recognized
    std::size_t first_response = 0;  // an index into the records
};

// The header may be anywhere before the first whole hand-in: a title may stand above it, and it may itself quote the
// marker with which hand-ins begin.
FormLayout form_layout_of(const Sheet& sheet) {
    constexpr std::size_t kMaxSearchedCells = 20'000;
    std::size_t searched_cells = 0;
    for (std::size_t i = 0; i < sheet.records.size(); ++i) {
        searched_cells += sheet.records[i].cells.size();
        if (searched_cells > kMaxSearchedCells || count_whole_hand_ins(record_text(sheet.records[i])) > 0) break;
        std::vector<ColumnKind> columns = column_kinds(sheet.records[i]);
        if (!columns.empty()) return {.columns = std::move(columns), .first_response = i + 1};
    }
    const bool has_unknown_header = !has_hand_in(sheet.records.front());
    return {.columns = {}, .first_response = has_unknown_header ? 1U : 0U};
}

} // namespace

const EncodingPreview* LegacyTable::chosen_preview() const {
    const auto found = std::ranges::find(previews, encoding, &EncodingPreview::encoding);
    return is_decoded && found != previews.end() ? &*found : nullptr;
}

DownloadReader::Item DownloadReader::Item::child(const std::string& name) const {
    return {.file = file + '/' + name,
            .path = path + '/' + name,
            .depth = depth + 1,
            .archive = archive,
            .budget = budget,
            .is_of_one_student = is_of_one_student,
            .upload_time = upload_time};
}

DownloadReader::DownloadReader(std::span<const std::string> paths, std::span<const std::string> left_out,
                               const LegacyEncoding* encoding)
    : encoding_(encoding), download_budget_(std::make_shared<ReadingBudget>(kDownloadReadingLimits)) {
    for (const std::string& text : paths) {
        std::filesystem::path path(text);
        if (!path.has_filename()) path = path.parent_path();
        std::string with_slashes = path.string(); // generic_string() would spoil the start of a network path
        std::ranges::replace(with_slashes, static_cast<char>(std::filesystem::path::preferred_separator), '/');
        pending_.push_back({.file = path.filename().string(), .path = with_slashes, .budget = download_budget_});
    }
    std::ranges::reverse(pending_);
    for (const std::string& path : left_out) {
        if (const auto status = os::status_of(path)) left_out_.push_back(*status);
    }
}

Download DownloadReader::read_again(const LegacyTable& table, const LegacyEncoding& encoding) {
    DownloadReader reader({}, {}, &encoding);
    const int depth = table.is_gradebook ? 0 : 1; // only a file at depth 0 can be the gradebook
    reader.read_contents({.file = table.file, .path = table.path, .depth = depth, .budget = reader.download_budget_},
                         table.bytes);
    return std::move(reader.download_);
}

void DownloadReader::read_next() {
    if (metadata_) return read_metadata_part();
    Item item = std::move(pending_.back());
    pending_.pop_back();
    use_student_budget(item);
    if (!item.archive) {
        read_from_disk(item);
    } else if (item.entry->name.ends_with('/') || is_hidden_path(item.entry->name)) {
        note_folder(item);
    } else if (auto bytes = unpack(item, *item.archive, *item.entry)) {
        read_contents(item, std::move(*bytes));
    }
}

// A folder gets a row, because its name may be the only sign that a student has submitted something.
void DownloadReader::note_folder(const Item& item) {
    HandInRow row = item.row();
    row.is_folder = true;
    download_.rows.push_back(std::move(row));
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

void DownloadReader::read_from_disk(const Item& item) {
    using enum os::FileStatus::Kind;
    const os::FileStatus status = os::status_of(item.path).value_or(os::FileStatus{});
    if (std::ranges::any_of(left_out_, [&](const os::FileStatus& own) { return own.is_same_file(status); })) return;
    if (status.kind == Directory) return read_folder(item);
    // Reading a pipe may never end, so only one that the teacher has named is read.
    if (status.kind == Other && item.depth > 0) return report(item, HandInStatus::Unreadable);
    if (status.kind == Regular) {
        os::File file = os::File::open_for_reading(item.path);
        std::string signature(4, '\0');
        if (file.read(signature) && has_zip_signature(signature)) return read_archive(item, {.file = std::move(file)});
        if (status.size > kMaxFileSize) return report(item, HandInStatus::TooLarge);
    }
    auto bytes = read_whole_file(item.path);
    if (std::holds_alternative<FileProblem>(bytes)) return report(item, HandInStatus::Unreadable);
    read_contents(item, std::get<std::string>(std::move(bytes)));
}

void DownloadReader::read_folder(const Item& item) {
    std::optional<std::vector<std::string>> names = os::list_folder(item.path);
    if (!names) return report(item, HandInStatus::Unreadable);
    if (item.depth >= kMaxNesting) return refuse(item);
    if (!charge(item, {.files = names->size()})) return;
    std::erase_if(*names, is_hidden_path);
    if (names->empty()) note_folder(item);
    std::ranges::sort(*names, std::greater()); // pending_ is read from its end
    for (const std::string& name : *names)
        pending_.push_back(item.child(name));
}

// --- Archives ---

// If the entry cannot be unpacked, this reports the item and returns nullopt.
std::optional<std::string> DownloadReader::unpack(const Item& item, ZipReader& archive, const ZipReader::Entry& entry) {
    if (entry.size > kMaxFileSize) {
        report(item, HandInStatus::TooLarge);
        return std::nullopt;
    }
    std::optional<std::string> bytes = archive.read(entry);
    if (!bytes) report(item, HandInStatus::Unreadable);
    return bytes;
}

// Workbooks and documents are zip archives, too.
void DownloadReader::read_archive(Item item, ZipStream stream) {
    const bool is_nested = item.archive != nullptr;
    if (is_nested) use_file_budget(item); // the outermost archive may be the whole download
    if (item.depth >= kMaxNesting) return refuse(item);
    const auto max_entries = static_cast<std::size_t>(item.budget->available().files);
    item.archive = std::make_shared<ZipReader>(std::move(stream), max_entries);
    if (!charge(item, cost_of_archive(*item.archive, item.path))) return;

    ZipReader& archive = *item.archive;
    if (archive.is_damaged()) report(item, HandInStatus::Unreadable);
    if (find_entry(archive, "xl/workbook.xml") != nullptr) {
        use_file_budget(item);
        read_workbook(item, archive);
    } else if (const ZipReader::Entry* body = document_body(archive)) {
        use_file_budget(item);
        read_document(item, archive, *body);
    } else {
        queue_entries(item, archive);
    }
}

void DownloadReader::read_document(const Item& item, ZipReader& archive, const ZipReader::Entry& body) {
    if (!charge(item, {.text_bytes = body.size})) return;
    std::optional<std::string> xml = unpack(item, archive, body);
    if (!xml) return;
    const DocumentText document = read_document_text(std::move(*xml));
    if (document.is_malformed && !contains_hand_in(document.text)) return report(item, HandInStatus::Unreadable);
    // Read as a text, an OpenDocument spreadsheet would lose the responses without a hand-in.
    if (document.is_spreadsheet) return report(item, HandInStatus::Archive);
    read_text(item, document.text);
}

void DownloadReader::queue_entries(const Item& item, const ZipReader& archive) {
    bool has_files = false;
    for (auto entry = archive.entries().rbegin(); entry != archive.entries().rend(); ++entry) {
        if (entry->name.starts_with("__MACOSX/")) continue;
        if (!entry->name.ends_with('/') && !is_hidden_path(entry->name)) has_files = true;
        Item child = item.child(entry->name);
        child.entry = &*entry;
        // The dates in a student's own archive say nothing about the upload.
        if (!item.is_of_one_student && is_moodle_upload(entry->name)) child.upload_time = entry->modified;
        pending_.push_back(std::move(child));
    }
    if (!has_files && !archive.is_damaged()) report(item, HandInStatus::NoAnswers);
}

void DownloadReader::read_workbook(const Item& item, ZipReader& archive) {
    const std::size_t rows_before = download_.rows.size();
    const ZipReader::Entry* shared = find_entry(archive, "xl/sharedStrings.xml");
    if (shared != nullptr && !charge(item, {.text_bytes = shared->size})) return;
    const auto strings = read_shared_strings(shared == nullptr ? "" : unpack(item, archive, *shared).value_or(""));
    if (!strings) return report(item, HandInStatus::Unreadable);
    if (strings->size() > kMaxSheetCells) return refuse(item);
    // Searching takes much longer than expanding, so it begins only when all sheets are known to fit the budget.
    std::vector<Sheet> sheets;
    for (const ZipReader::Entry& entry : archive.entries()) {
        if (!entry.name.starts_with("xl/worksheets/") || !entry.name.ends_with(".xml")) continue;
        if (!charge(item, {.text_bytes = entry.size})) return;
        auto sheet = read_xlsx_sheet(unpack(item, archive, entry).value_or(""), *strings, max_sheet_size(*item.budget));
        if (!sheet) {
            report(item, HandInStatus::Unreadable);
            continue;
        }
        if (!charge_sheet(item, *sheet)) return;
        sheets.push_back(std::move(*sheet));
    }
    for (const Sheet& sheet : sheets)
        read_sheet(item, sheet);
    const bool is_gradebook = download_.gradebook && download_.gradebook->file() == item.file;
    if (download_.rows.size() == rows_before && !is_gradebook) report(item, HandInStatus::NoAnswers);
}

// --- Files ---

void DownloadReader::read_contents(Item item, std::string bytes) {
    if (has_zip_signature(bytes)) return read_archive(item, {std::move(bytes)});
    if (is_large_binary(bytes)) bytes.resize(kFileSignatureBytes);
    use_file_budget(item);
    if (!charge(item, {.text_bytes = bytes.size()})) return;
    const std::string name = file::normalize_name(item.file.substr(item.file.rfind('/') + 1));
    if ((name.ends_with(".csv") || name.ends_with(".tsv")) && read_csv_file(item, bytes)) return;
    if (!name.starts_with("submission_metadata.")) return read_plain_file(item, std::move(bytes));
    const auto max_submitters = static_cast<std::size_t>(item.budget->available().rows);
    metadata_ = {item, std::make_shared<GradescopeReader>(std::move(bytes), max_submitters)};
    read_metadata_part();
}

void DownloadReader::read_plain_file(const Item& item, std::string bytes) {
    if (bytes.find('\0') != std::string::npos) {
        auto decoded = file::decode_unicode(bytes); // perhaps UTF-16
        if (auto* text = std::get_if<std::string>(&decoded)) bytes = std::move(*text);
    }
    read_text(item, bytes);
}

// Returns whether the file has been dealt with: as a table, or as too large.
bool DownloadReader::read_csv_file(const Item& item, const std::string& bytes) {
    const Sheet sheet = read_csv(bytes, encoding_, max_sheet_size(*item.budget));
    if (!charge_sheet(item, sheet)) return true;
    // UTF-16 without its byte-order mark passes for UTF-8, but its cells are garbled.
    if (!sheet.records.empty() && record_text(sheet.records.front()).find('\0') != std::string::npos) {
        if (!item.is_of_one_student) report(item, HandInStatus::Unreadable);
        return false;
    }
    const std::size_t first_row = download_.rows.size();
    const bool is_table = !breaks_hand_ins(sheet, bytes) || Gradebook::recognize(sheet, item.file);
    if (!is_table || !read_sheet(item, sheet)) return false;
    // No name is taken from a student's own file, so its encoding does not matter.
    if (sheet.legacy_line.empty() || item.is_of_one_student) return true;

    const std::uint64_t key = hash_of_text(hash_of_text(0, item.path), bytes);
    for (HandInRow& row : std::span(download_.rows).subspan(first_row))
        row.legacy_table = key;
    download_.legacy_tables[key] = {
        .file = item.file,
        .path = item.path,
        .bytes = bytes,
        .line = sheet.legacy_line,
        .previews = preview_encodings(bytes),
        .encoding = encoding_,
        .is_decoded = sheet.is_decoded,
        .is_gradebook = item.depth == 0 && download_.gradebook && download_.gradebook->file() == item.file};
    return true;
}

void DownloadReader::read_text(const Item& item, std::string_view text) {
    const ReadingCost cost = cost_of_hand_ins(text);
    if (!charge(item, cost)) return;
    // Without a hand-in, only the type of the file matters, so the text is not searched again.
    add_rows(item.row(), cost.rows == 0 ? text.substr(0, kFileSignatureBytes) : text, download_.rows);
}

void DownloadReader::read_metadata_part() {
    const auto& [item, reader] = *metadata_;
    const std::optional<GradescopeMetadata> result = reader->read_part();
    if (!result) return;
    if (!add_metadata(item, *result, reader->text())) read_plain_file(item, reader->text());
    metadata_.reset();
}

// Returns whether the text has been dealt with: as Gradescope's list, or as too large.
bool DownloadReader::add_metadata(const Item& item, const GradescopeMetadata& metadata, std::string_view text) {
    const auto& [found, outcome] = metadata;
    if (outcome == GradescopeMetadata::Outcome::TooLarge) {
        refuse(item);
        return true;
    }
    // A student may have given this name to a hand-in.
    const bool is_damaged = outcome == GradescopeMetadata::Outcome::Malformed && !contains_hand_in(text);
    if (is_damaged) report(item, HandInStatus::Unreadable);
    for (const auto& [name, accounts] : found) {
        if (!charge(item, {.rows = accounts.size()})) break;
        const Item folder{item.file.substr(0, item.file.rfind('/') + 1) + name,
                          item.path.substr(0, item.path.rfind('/') + 1) + name};
        download_.submitters[folder.path] = accounts;
        note_folder(folder);
    }
    return is_damaged || !found.empty();
}

// Adds the rows for these records of a table. Each record is one student's, so one that holds too much does not keep
// the others from being read.
void DownloadReader::read_responses(const Item& item, std::span<Response> responses) {
    ReadingCost total;
    for (Response& response : responses) {
        ReadingCost cost = cost_of_hand_ins(record_text(*response.record));
        response.is_too_large = !cost.is_within(kStudentReadingLimits);
        if (response.is_too_large || cost.rows == 0) cost = {.rows = 1};
        total.rows += cost.rows;
        total.hand_in_bytes += cost.hand_in_bytes;
    }
    if (!charge(item, total)) return;
    for (const Response& response : responses) {
        HandInRow origin = item.row();
        origin.line = response.line;
        origin.account = response.account;
        if (response.is_too_large) {
            origin.status = HandInStatus::TooLarge;
            download_.rows.push_back(std::move(origin));
        } else {
            add_rows(origin, record_text(*response.record), download_.rows);
        }
    }
}

// Moodle's worksheet includes what was handed in as online text.
void DownloadReader::read_online_texts(const Item& item, const Sheet& sheet, const Gradebook& book) {
    std::vector<Response> responses;
    for (const ListedStudent& student : book.students()) {
        const Sheet::Record& record = sheet.records[student.record];
        if (has_hand_in(record)) responses.push_back({&record, student.account});
    }
    read_responses(item, responses);
}

void DownloadReader::read_form(const Item& item, const Sheet& sheet) {
    if (sheet.records.size() > kFileReadingLimits.rows) return refuse(item);
    const FormLayout form = form_layout_of(sheet);
    std::vector<Response> responses;
    for (const Sheet::Record& record : std::span(sheet.records).subspan(form.first_response))
        responses.push_back({&record, account_in_record(form.columns, record), record.line});
    read_responses(item, responses);
}

// Returns whether the sheet has hand-ins or is the teacher's gradebook.
bool DownloadReader::read_sheet(const Item& item, const Sheet& sheet) {
    const bool has_hand_ins = std::ranges::any_of(sheet.records, has_hand_in);
    if (item.is_of_one_student) {
        if (has_hand_ins) read_text(item, raft::join(sheet.records, "", record_text));
    } else if (std::optional<Gradebook> book = Gradebook::recognize(sheet, item.file)) {
        read_online_texts(item, sheet, *book);
        const bool is_chosen_by_teacher = item.depth == 0;
        if (is_chosen_by_teacher) {
            download_.gradebook = std::move(book);
            return true;
        }
    } else if (has_hand_ins) {
        read_form(item, sheet);
    }
    return has_hand_ins;
}

Download peek(std::span<const std::string> paths) {
    constexpr int kMaxSteps = 500;
    const auto can_read_twice = [](const std::string& path) {
        return os::status_of(path).value_or(os::FileStatus{}).kind != os::FileStatus::Kind::Other;
    };
    std::vector<std::string> files;
    std::ranges::copy_if(paths, std::back_inserter(files), can_read_twice);
    DownloadReader reader(files);
    std::vector<HandInRow>& rows = reader.download().rows;
    for (int step = 0; step < kMaxSteps && !reader.is_done() && rows.size() < 2; ++step) {
        reader.read_next();
        reader.skip_rest_of_file(); // a long list of submitters has no hand-ins
        std::erase_if(rows,
                      [](const HandInRow& row) { return !row.has_hand_in() && row.status != HandInStatus::Damaged; });
    }
    return std::move(reader.download());
}

} // namespace app
