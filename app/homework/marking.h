// Marks a class in small steps, so that the window can go on drawing. The command line takes the same steps.
#pragma once

#include <deque>

#include "app/homework/download_reader.h"

namespace app {

// Maps the hash of a hand-in to the hash of the one that the teacher has chosen among those of that student. A choice
// applies only while the chosen hand-in is there too.
using HandInChoices = std::map<std::string, std::string>;

// Returns a key that is equal for the rows that one student may be shown together. Only an account links hand-ins,
// because two students can have the same name. The key does not change when more hand-ins arrive.
std::string recipient_key(const HandInRow& row);

class Marking {
  public:
    Marking() = default;
    Marking(const Marking&) = delete; // the paused work refers to it
    Marking& operator=(const Marking&) = delete;

    // Marks all hand-ins again.
    void set_assignment(Assignment assignment);
    // Adds hand-ins. Those that an earlier call has added do not get a second row.
    void add(Resumable<Download> reading);
    // Unlike the one above, this does all its work at once.
    void add(Download download);
    // Keeps only the assignment and the choices.
    void clear();
    // Brings back what the last clear() has removed. What has been added since then stays.
    void undo_clear();
    // Makes the last clear() final.
    void forget_cleared();
    bool can_undo_clear() const { return cleared_.has_value(); }
    // Returns the forms and gradebooks that are not valid Unicode. It leaves out the files of single students.
    std::vector<const LegacyTable*> legacy_tables() const;
    const LegacyTable* find_undecoded_table() const { return received_.find_undecoded_table(); }
    // Reads one of these tables again.
    void choose_encoding(std::uint64_t table, const LegacyEncoding& encoding);
    // Chooses the column for the grades: one of Gradebook::assignments(), or an empty string for a new column.
    void choose_column(std::string header);
    // A grade in the gradebook that differs from the mark may be the teacher's correction, so it stays unless this asks
    // to replace it. The request ends when the gradebook or the column changes.
    void set_replaces_grades(bool replaces);
    bool replaces_grades() const { return replaces_grades_; }
    // Returns the choices that let this row count instead of the other hand-ins of its student.
    HandInChoices choices_for(std::size_t row) const;
    // Returns whether the teacher's choice of this row has set another hand-in aside.
    bool is_chosen(std::size_t row) const;
    const HandInChoices& choices() const { return choices_; }
    void set_choices(HandInChoices choices);

    bool is_busy() const {
        return work_ || !discarded_.empty() || !readings_.empty() || (assignment_ && !is_compared_);
    }
    bool is_reading() const { return !readings_.empty(); }
    // Returns whether all hand-ins are read and marked, but the results are not ready yet.
    bool is_only_comparing() const {
        return assignment_ && !is_compared_ && readings_.empty() && marked_count_ == received_.rows.size();
    }
    // Does a small part of reading, of marking, or finally of comparing the hand-ins.
    void step();
    std::size_t marked_count() const { return marked_count_; }
    const std::vector<HandInRow>& received() const { return received_.rows; }

    const Assignment* assignment() const { return assignment_ ? &*assignment_ : nullptr; }
    const Gradebook* gradebook() const { return received_.gradebook ? &*received_.gradebook : nullptr; }
    bool can_fill_gradebook() const {
        return gradebook() != nullptr && !gradebook()->problem() && find_undecoded_table() == nullptr;
    }

    // The results are empty while is_busy() is true, and if there is no assignment.
    struct Results {
        std::vector<HandInRow> rows;                         // sorted by student
        std::vector<std::string> identities;                 // by row; see HandInRow::identity()
        std::vector<std::string> search_texts;               // by row: the folded_name() of all that names its student
        std::vector<std::vector<std::size_t>> students;      // the rows with each recipient_key()
        std::vector<TaskSummary> tasks;                      // by exercise
        std::map<std::string, double> grades;                // for Gradebook::filled
        std::vector<std::size_t> attention_first;            // all rows: problems, then missing students, then the rest
        std::size_t attention_count = 0;                     // the number of rows that need attention
        std::map<std::string, std::string> differing_grades; // see Gradebook::differing_grades
        std::size_t undecided_count = 0; // the students who get no grade until the teacher chooses a hand-in
        bool is_anonymous = false;       // some rows show a participant's id instead of a name
    };
    const Results& results() const;
    const std::vector<HandInRow>& rows() const { return results().rows; }
    std::vector<const HandInRow*> rows_of(std::size_t student) const;

    // The following functions require an assignment and a gradebook.

    // Returns the header of the column for the grades: the chosen one, or else the one with the assignment's title. It
    // is empty if the grades go into a new column.
    std::string column() const;
    Resumable<std::string> filled_gradebook(std::string language) const;

  private:
    struct Cleared {
        std::deque<Resumable<Download>> readings;
        Download received;
        std::optional<std::string> column;
    };

    void invalidate();
    Resumable<std::set<std::uint64_t>> tables_replaced_by(const Download& download) const;
    Resumable<Download> read_table_again(std::uint64_t table, const LegacyEncoding& encoding) const;
    Resumable<> merge(Download& download);
    Resumable<> merge_first_download();
    Resumable<> free_discarded();
    Resumable<> mark_next_row();
    Resumable<> flag_unknown_encodings(std::vector<HandInRow>& rows);
    Resumable<> identify_students(std::vector<HandInRow>& rows);
    Resumable<> compare();
    Resumable<> compute_grades();
    Resumable<> flag_differing_grades();
    std::string existing_column() const;

    std::optional<Assignment> assignment_;
    std::deque<Resumable<Download>> readings_;
    Download received_;
    std::optional<Cleared> cleared_;
    std::size_t marked_count_ = 0; // how many of the received rows are marked
    bool is_compared_ = false;
    std::optional<std::string> column_;
    bool replaces_grades_ = false;
    HandInChoices choices_;
    std::deque<std::vector<HandInRow>> discarded_; // freeing a large class takes longer than a frame, too
    Results results_;                              // it is outdated or incomplete unless is_compared_
    // Merging a download, marking a row, comparing or freeing. Any change cancels it, and it then begins again.
    std::optional<Resumable<>> work_;
};

} // namespace app
