// Moodle's grading worksheet and Canvas's gradebook export: they list the class, and take its grades back.
#pragma once

#include "app/homework/accounts.h"

namespace app {

class Gradebook {
  public:
    // Returns nullopt unless the sheet is from Moodle or Canvas.
    static Resumable<std::optional<Gradebook>> recognize(const Sheet& sheet, const std::string& file);

    const std::string& file() const { return file_; }
    bool is_moodle() const { return is_moodle_; }
    bool is_decoded() const { return sheet_.is_decoded; } // otherwise it has a problem()
    // Returns why the grades cannot be filled in, or nullopt if they can.
    const std::optional<file::Problem>& problem() const { return problem_ ? problem_ : problem_with_rows_; }
    // Finds out whether the rows are the work of groups, which is a problem() until the next call.
    Resumable<> check_for_groups(std::span<const HandInRow> rows);

    const std::vector<ListedStudent>& students() const { return students_; }

    // The headers of Canvas's assignments, such as "Week 3 (812)".
    std::vector<std::string> assignments() const;
    // Finds one of them by its header, or by its title if that is unique. Returns an empty string if there is none.
    std::string find_assignment(std::string_view name) const;
    bool has_column(std::string_view header) const;

    // Gives each row the account and status of its student in the gradebook, or the flag NotListed. Adds a row for each
    // student who has handed in nothing. A row from another platform is matched by its email, number or name, if that
    // is unique.
    Resumable<> match(std::vector<HandInRow>& rows) const;

    // Returns the CSV with these grades, each from 0 to 1 and keyed by the account's id, scaled to the platform's
    // maximum. All other cells stay, and so does that of an excused student. For Canvas, `header` names the column; if
    // it is new, it is worth `max_points` hundredths.
    Resumable<std::string> filled(const std::map<std::string, double>& grades, const std::string& header,
                                  int max_points) const;
    // Returns the cells that filled() would overwrite with a different grade, keyed by the account's id.
    Resumable<std::map<std::string, std::string>> differing_grades(const std::map<std::string, double>& grades,
                                                                   const std::string& header, int max_points) const;

    // Returns whether `earlier` has a student, or a cell outside the grades of `header`, for which this gradebook has
    // nothing. It is then that of another class or assignment, and adopt_corrections() would not save its grades.
    bool lacks_part_of(const Gradebook& earlier, const std::string& header) const;

    // The adopted grades that need a note to the teacher.
    struct Corrections {
        std::size_t conflicting = 0; // this gradebook had a different grade
        std::size_t unmarked = 0;    // the student has no mark, so nothing flags the grade
    };
    // Takes over what the teacher has typed into `earlier`, which filled() wrote: each grade other than the one in
    // `grades`, and Moodle's feedback comments.
    Corrections adopt_corrections(const Gradebook& earlier, const std::map<std::string, double>& grades,
                                  const std::string& header, int max_points);

  private:
    // Each finds no students unless the sheet is from its platform. read_canvas() returns whether it is.
    Resumable<> read_moodle(const Sheet& sheet);
    Resumable<bool> read_canvas(const Sheet& sheet);

    bool is_from_group(const HandInRow& row) const;
    std::map<std::string, std::size_t> records_by_id() const;
    std::size_t column_for(const std::string& header) const;
    Resumable<Sheet> sheet_with_column(const std::string& header, int max_points) const;
    std::optional<std::string> new_cell(const ListedStudent& student, const std::map<std::string, double>& grades,
                                        std::size_t column, int max_points) const;

    std::string file_;
    Sheet sheet_;
    bool is_moodle_ = false;
    bool is_anonymous_ = false;
    std::set<std::string> possible_groups_; // see MoodleWorksheet
    std::optional<file::Problem> problem_;
    std::optional<file::Problem> problem_with_rows_;
    std::vector<ListedStudent> students_;
    std::size_t grade_column_ = 0;  // for Moodle; the maximum grade is in the next column
    std::size_t points_record_ = 0; // for Canvas: the record "Points Possible", or 0 if there is none
};

} // namespace app
