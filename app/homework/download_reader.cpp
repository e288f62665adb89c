#include "app/homework/download_reader.h"

#include <algorithm>

#include "app/system/file_system.h"
#include "raft/file/text/text_encoding.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

using practice::add_rows;

// docs/homework.md states these limits.
constexpr std::size_t kMaxFiles = 200'000;
constexpr std::size_t kMaxNestedFiles = 20'000;
constexpr std::uint64_t kMaxUnpackedBytes = std::uint64_t{16} << 30U;
constexpr std::uint64_t kMaxNestedBytes = std::uint64_t{256} << 20U;
constexpr int kMaxNesting = 16;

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

// Joins the cells with dots. A dot ends a hand-in, so no hand-in runs on into the next cell.
std::string record_text(const Sheet::Record& record) {
    std::string text;
    for (const std::string& cell : record.cells)
        text += cell + '.';
    return text;
}

std::ptrdiff_t count_whole_hand_ins(std::string_view text) {
    return std::ranges::count_if(practice::read_hand_ins(text),
                                 [](const auto& hand_in) { return hand_in.has_value(); });
}

bool has_hand_in(const Sheet::Record& record) {
    return practice::contains_hand_in(record_text(record));
}

// Returns whether splitting the text into this sheet has broken a hand-in that is wrapped over several lines.
bool breaks_hand_ins(const Sheet& sheet, std::string_view text) {
    std::ptrdiff_t in_records = 0;
    for (const Sheet::Record& record : sheet.records)
        in_records += count_whole_hand_ins(record_text(record));
    return in_records < count_whole_hand_ins(text);
}

struct FormLayout {
    std::vector<ColumnKind> columns; // empty if no header was recognized
    std::size_t first_response = 0;  // an index into the records
};

// The header may be anywhere before the first whole hand-in: a title may stand above it, and it may itself quote the
// marker with which hand-ins begin.
FormLayout form_layout_of(const Sheet& sheet) {
    for (std::size_t i = 0; i < sheet.records.size(); ++i) {
        if (count_whole_hand_ins(record_text(sheet.records[i])) > 0) break;
        std::vector<ColumnKind> columns = column_kinds(sheet.records[i]);
        if (!columns.empty()) return {.columns = std::move(columns), .first_response = i + 1};
    }
    const bool has_unknown_header = !has_hand_in(sheet.records.front());
    return {.columns = {}, .first_response = has_unknown_header ? 1U : 0U};
}

} // namespace

bool DownloadReader::Budget::take(const Budget& cost) {
    if (cost.bytes > bytes || cost.files > files) return false;
    bytes -= cost.bytes;
    files -= cost.files;
    return true;
}

DownloadReader::Item DownloadReader::Item::child(const std::string& name) const {
    return {
        .file = file + '/' + name, .path = path + '/' + name, .depth = depth + 1, .archive = archive, .budget = budget};
}

DownloadReader::DownloadReader(std::span<const std::string> paths, std::span<const std::string> left_out)
    : budget_{kMaxUnpackedBytes, kMaxFiles} {
    for (const std::string& text : paths) {
        std::filesystem::path path(text);
        if (!path.has_filename()) path = path.parent_path();
        std::string with_slashes = path.string(); // generic_string() would spoil the start of a network path
        std::ranges::replace(with_slashes, static_cast<char>(std::filesystem::path::preferred_separator), '/');
        pending_.push_back({path.filename().string(), with_slashes});
    }
    std::ranges::reverse(pending_);
    for (const std::string& path : left_out) {
        if (const auto status = os::status_of(path)) left_out_.push_back(*status);
    }
}

void DownloadReader::read_next() {
    const Item item = std::move(pending_.back());
    pending_.pop_back();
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
    MarkRow row = item.row();
    row.is_folder = true;
    download_.rows.push_back(std::move(row));
}

// --- Folders ---

void DownloadReader::read_from_disk(const Item& item) {
    using enum os::FileStatus::Kind;
    const os::FileStatus status = os::status_of(item.path).value_or(os::FileStatus{});
    if (std::ranges::any_of(left_out_, [&](const os::FileStatus& own) { return own.is_same_file(status); })) return;
    if (status.kind == Directory) return read_folder(item);
    // Reading a pipe may never end, so only one that the teacher has named is read.
    if (status.kind == Other && item.depth > 0) return report(item, MarkStatus::Unreadable);
    if (status.kind == Regular) {
        os::File file = os::File::open_for_reading(item.path);
        std::string signature(4, '\0');
        if (file.read(signature) && has_zip_signature(signature)) return read_archive(item, {.file = std::move(file)});
        if (status.size > kMaxFileSize) return report(item, MarkStatus::TooLarge);
    }
    auto bytes = read_whole_file(item.path);
    if (std::holds_alternative<FileProblem>(bytes)) return report(item, MarkStatus::Unreadable);
    read_contents(item, std::get<std::string>(std::move(bytes)));
}

void DownloadReader::read_folder(const Item& item) {
    std::optional<std::vector<std::string>> names = os::list_folder(item.path);
    if (!names) return report(item, MarkStatus::Unreadable);
    if (item.depth >= kMaxNesting || !budget_.take({.files = names->size()})) return report(item, MarkStatus::TooLarge);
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
        report(item, MarkStatus::TooLarge);
        return std::nullopt;
    }
    std::optional<std::string> bytes = archive.read(entry);
    if (!bytes) report(item, MarkStatus::Unreadable);
    return bytes;
}

// Charges all that item.archive would unpack to the item's budget and to the download's. Returns whether both suffice.
bool DownloadReader::charge_archive(const Item& item) {
    Budget cost{.files = item.archive->entries().size()};
    for (const ZipReader::Entry& entry : item.archive->entries()) {
        if (entry.size <= kMaxFileSize) cost.bytes += entry.size;
    }
    if (item.budget && !item.budget->take(cost)) return false;
    return budget_.take(cost);
}

// Workbooks and documents are zip archives, too.
void DownloadReader::read_archive(Item item, ZipStream stream) {
    const bool is_nested = item.archive != nullptr;
    if (is_nested && !item.budget) item.budget = std::make_shared<Budget>(Budget{kMaxNestedBytes, kMaxNestedFiles});
    const std::size_t max_entries = item.budget ? item.budget->files : budget_.files;
    item.archive = std::make_shared<ZipReader>(std::move(stream), max_entries);
    if (item.depth >= kMaxNesting || !charge_archive(item)) return report(item, MarkStatus::TooLarge);

    ZipReader& archive = *item.archive;
    if (archive.is_damaged()) report(item, MarkStatus::Unreadable);
    if (find_entry(archive, "xl/workbook.xml") != nullptr) {
        read_workbook(item, archive);
    } else if (const ZipReader::Entry* body = document_body(archive)) {
        read_document(item, archive, *body);
    } else {
        queue_entries(item, archive);
    }
}

void DownloadReader::read_document(const Item& item, ZipReader& archive, const ZipReader::Entry& body) {
    const std::optional<std::string> xml = unpack(item, archive, body);
    if (!xml) return;
    // Read as a text, an OpenDocument spreadsheet would lose the responses without a hand-in.
    if (xml->find("<office:spreadsheet") != std::string::npos) return report(item, MarkStatus::Archive);
    add_rows(item.row(), *xml, download_.rows);
}

void DownloadReader::queue_entries(const Item& item, const ZipReader& archive) {
    bool has_files = false;
    for (auto entry = archive.entries().rbegin(); entry != archive.entries().rend(); ++entry) {
        if (entry->name.starts_with("__MACOSX/")) continue;
        if (!entry->name.ends_with('/') && !is_hidden_path(entry->name)) has_files = true;
        Item child = item.child(entry->name);
        child.entry = &*entry;
        pending_.push_back(std::move(child));
    }
    if (!has_files && !archive.is_damaged()) report(item, MarkStatus::NoAnswers);
}

void DownloadReader::read_workbook(const Item& item, ZipReader& archive) {
    const std::size_t rows_before = download_.rows.size();
    std::vector<std::string> strings;
    if (const ZipReader::Entry* shared = find_entry(archive, "xl/sharedStrings.xml"))
        strings = read_shared_strings(unpack(item, archive, *shared).value_or(""));
    for (const ZipReader::Entry& entry : archive.entries()) {
        if (!entry.name.starts_with("xl/worksheets/") || !entry.name.ends_with(".xml")) continue;
        if (const auto xml = unpack(item, archive, entry)) read_sheet(item, read_xlsx_sheet(*xml, strings));
    }
    const bool is_gradebook = download_.gradebook && download_.gradebook->file() == item.file;
    if (download_.rows.size() == rows_before && !is_gradebook) report(item, MarkStatus::NoAnswers);
}

// --- Files ---

void DownloadReader::read_contents(const Item& item, std::string bytes) {
    constexpr std::size_t kSignatureBytes = 8;
    if (has_zip_signature(bytes)) return read_archive(item, {std::move(bytes)});
    if (is_large_binary(bytes)) bytes.resize(kSignatureBytes);
    const std::string name = file::normalize_name(item.file.substr(item.file.rfind('/') + 1));
    if (name.starts_with("submission_metadata.") && read_metadata(item, bytes)) return;
    if (name.ends_with(".csv") || name.ends_with(".tsv")) {
        const Sheet sheet = read_csv(bytes);
        const bool is_table = sheet.is_cut_off || !breaks_hand_ins(sheet, bytes);
        if (is_table && read_sheet(item, sheet)) return;
    }
    if (bytes.find('\0') != std::string::npos) {
        auto decoded = file::decode_text(bytes); // perhaps UTF-16
        if (auto* text = std::get_if<std::string>(&decoded)) bytes = std::move(*text);
    }
    add_rows(item.row(), bytes, download_.rows);
}

// Returns whether the text is Gradescope's list of who has submitted each folder.
bool DownloadReader::read_metadata(const Item& item, std::string_view text) {
    const Submitters found = read_gradescope_metadata(text);
    for (const auto& [name, accounts] : found) {
        const Item folder{item.file.substr(0, item.file.rfind('/') + 1) + name,
                          item.path.substr(0, item.path.rfind('/') + 1) + name};
        download_.submitters[folder.path] = accounts;
        note_folder(folder);
    }
    return !found.empty();
}

// Returns whether the sheet is a gradebook.
bool DownloadReader::read_gradebook(const Item& item, const Sheet& sheet) {
    std::optional<Gradebook> book = Gradebook::recognize(sheet, item.file);
    if (!book) return false;
    // Moodle's worksheet includes what was handed in as online text.
    MarkRow origin = item.row();
    for (const auto& [account, record] : book->students()) {
        origin.account = account;
        if (has_hand_in(sheet.records[record])) add_rows(origin, record_text(sheet.records[record]), download_.rows);
    }
    download_.gradebook = std::move(book);
    return true;
}

// Returns whether the sheet has been dealt with: as a gradebook, as the responses to a form, or as too large.
bool DownloadReader::read_sheet(const Item& item, const Sheet& sheet) {
    if (sheet.is_cut_off) report(item, MarkStatus::TooLarge);
    const bool is_chosen_by_teacher = item.depth == 0;
    if (is_chosen_by_teacher && read_gradebook(item, sheet)) return true;
    if (std::ranges::none_of(sheet.records, has_hand_in)) return sheet.is_cut_off;

    const FormLayout form = form_layout_of(sheet);
    MarkRow origin = item.row();
    for (const Sheet::Record& record : std::span(sheet.records).subspan(form.first_response)) {
        origin.line = record.line;
        origin.account = account_in_record(form.columns, record);
        add_rows(origin, record_text(record), download_.rows);
    }
    return true;
}

Download peek(std::span<const std::string> paths) {
    constexpr int kMaxSteps = 500;
    const auto can_read_twice = [](const std::string& path) {
        return os::status_of(path).value_or(os::FileStatus{}).kind != os::FileStatus::Kind::Other;
    };
    std::vector<std::string> files;
    std::ranges::copy_if(paths, std::back_inserter(files), can_read_twice);
    DownloadReader reader(files);
    std::vector<MarkRow>& rows = reader.download().rows;
    for (int step = 0; step < kMaxSteps && !reader.is_done() && rows.size() < 2; ++step) {
        reader.read_next();
        std::erase_if(rows, [](const MarkRow& row) { return !row.has_hand_in() && row.status != MarkStatus::Damaged; });
    }
    return std::move(reader.download());
}

} // namespace app
