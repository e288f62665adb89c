// Reads what a teacher has downloaded: files, folders, zip archives, documents and the tables of forms.
#pragma once

#include <memory>

#include "app/homework/gradebook.h"
#include "app/homework/gradescope.h"
#include "app/homework/reading_budget.h"
#include "app/system/zip.h"

namespace app {

// A form or gradebook whose CSV file is not in Unicode. It is kept, so that it can be read again in another encoding.
struct LegacyTable {
    std::string file; // as in HandInRow
    std::string path;
    std::string bytes;
    std::string line; // see Sheet::legacy_line
    std::vector<EncodingPreview> previews;
    const LegacyEncoding* encoding = nullptr; // the one that was named, if any
    bool is_decoded = false;                  // false: its hand-ins were read, but no names beyond ASCII
    bool is_gradebook = false;                // it is Download::gradebook

    // Returns nullptr unless it is decoded.
    const EncodingPreview* chosen_preview() const;
};

struct Download {
    std::vector<HandInRow> rows; // not marked yet, and without the accounts of their paths
    Submitters submitters;
    std::optional<Gradebook> gradebook; // only a file that the teacher has chosen can be one
    // By a hash of path and bytes. In a browser, different files can have the same path.
    std::map<std::uint64_t, LegacyTable> legacy_tables = {};
};

// Reads one file at a time and keeps only its hand-ins. Whatever it cannot read gets a row that says so.
class DownloadReader {
  public:
    // It skips hidden files, and the teacher's own files and folders in `left_out`. For `encoding`, see read_csv().
    explicit DownloadReader(std::span<const std::string> paths, std::span<const std::string> left_out = {},
                            const LegacyEncoding* encoding = nullptr);

    // Reads a table of an earlier download in this encoding.
    static Download read_again(const LegacyTable& table, const LegacyEncoding& encoding);

    bool is_done() const { return pending_.empty() && !metadata_; }
    // Reads a file, or a part of Gradescope's list.
    void read_next();
    void skip_rest_of_file() { metadata_.reset(); }
    Download& download() { return download_; }

  private:
    // A file or folder that is still to be read.
    struct Item {
        std::string file; // as in HandInRow
        std::string path;
        int depth = 0;
        std::shared_ptr<ZipReader> archive = {}; // null for a file on disk
        const ZipReader::Entry* entry = nullptr;
        std::shared_ptr<ReadingBudget> budget = {};
        bool is_of_one_student = false; // its path says so
        std::uint32_t upload_time = 0;  // as in HandInRow

        Item child(const std::string& name) const;
        HandInRow row(HandInStatus status = HandInStatus::NoAnswers) const {
            return {.file = file, .path = path, .status = status, .upload_time = upload_time};
        }
    };

    // Gradescope's list of who has submitted each folder, while it is being read.
    struct Metadata {
        Item item;
        std::shared_ptr<GradescopeReader> reader;
    };

    // One student's record in a form or a gradebook.
    struct Response {
        const Sheet::Record* record = nullptr;
        Account account;
        std::size_t line = 0; // as in HandInRow
        bool is_too_large = false;
    };

    void report(const Item& item, HandInStatus status) { download_.rows.push_back(item.row(status)); }
    void use_student_budget(Item& item);
    void use_file_budget(Item& item) const;
    void refuse(const Item& item);
    bool charge(const Item& item, const ReadingCost& cost);
    bool charge_sheet(const Item& item, const Sheet& sheet);
    void note_folder(const Item& item);
    void read_from_disk(const Item& item);
    void read_folder(const Item& item);
    std::optional<std::string> unpack(const Item& item, ZipReader& archive, const ZipReader::Entry& entry);
    void read_archive(Item item, ZipStream stream);
    void read_document(const Item& item, ZipReader& archive, const ZipReader::Entry& body);
    void queue_entries(const Item& item, const ZipReader& archive);
    void read_workbook(const Item& item, ZipReader& archive);
    void read_contents(Item item, std::string bytes);
    bool read_csv_file(const Item& item, const std::string& bytes);
    void read_plain_file(const Item& item, std::string bytes);
    void read_text(const Item& item, std::string_view text);
    void read_metadata_part();
    bool add_metadata(const Item& item, const GradescopeMetadata& metadata, std::string_view text);
    void read_responses(const Item& item, std::span<Response> responses);
    void read_online_texts(const Item& item, const Sheet& sheet, const Gradebook& book);
    void read_form(const Item& item, const Sheet& sheet);
    bool read_sheet(const Item& item, const Sheet& sheet);

    std::vector<Item> pending_; // the last one is next
    std::optional<Metadata> metadata_;
    std::vector<os::FileStatus> left_out_;
    const LegacyEncoding* encoding_;
    std::shared_ptr<ReadingBudget> download_budget_;
    std::map<std::string, std::shared_ptr<ReadingBudget>> student_budgets_; // by submission_path()
    std::set<std::shared_ptr<ReadingBudget>> exceeded_budgets_;
    Download download_;
};

// Takes a quick look at what the paths hold. It reads until it has two hand-ins, whole or damaged, and keeps only their
// rows. It gives up after a few hundred files, and does not read pipes.
Download peek(std::span<const std::string> paths);

} // namespace app
