// What the logs of a table have in common, and whether a row shares it.
#pragma once

#include <string>
#include <vector>

#include "raft/practice/typed/label_shape.h"

namespace practice::inline abi::detail {

// Returns whether the row has entries, or says that it has none, as "-", "[]" and "@3" do.
bool shows_log(const TypedRow& row);

// Returns the number of words that stand alone, as in a sentence, unlike those in "x←3", "T2" and "{Term:1}".
std::size_t loose_words_in(Tokens cells);

// A row that shows a log, and is not settled as something else.
struct LogCandidate {
    TypedRow* row = nullptr;
    LabelShape label;
    bool is_readable = false; // its cells are entries in some notation
    Terms terms = {};         // empty if they cannot be read without the other rows

    bool has_label_of_node() const { return label.is_plain && label.kind != LabelShape::Kind::None; }
};

using LogCandidates = std::vector<LogCandidate>;

LogCandidates candidates_in(TypedRows& rows);

class TableShape {
  public:
    // The shape refers to the rows.
    explicit TableShape(TypedRows& rows);

    const LogCandidates& candidates() const { return candidates_; }
    // The series of most names, such as "s#", or nothing.
    const std::string& series() const { return series_; }
    // Returns whether the logs have freely chosen names, such as "Alice" or "db01".
    bool allows_text() const { return allows_text_; }
    // Returns whether they have, and the row's label is followed by the same sign as theirs.
    bool allows_text_label(const TypedRow& row) const { return allows_text_ && row.separator == separator_; }

    // The following take an element of candidates().
    // Returns whether the row reads as a sentence with numbers in it.
    bool is_prose(const LogCandidate& log) const;
    // Returns whether the row has words that may be commands as well as prose, as "2 points" has below "1 x←3".
    bool may_be_prose(const LogCandidate& log) const;
    // Returns whether the row is labelled and set out like the logs.
    bool fits(const LogCandidate& log) const;

  private:
    void find_notation();
    void find_labels(const TypedRows& rows);
    bool begins_like_another(const LogCandidate& log, std::size_t count) const;
    bool is_stray_letter(const LogCandidate& log) const;
    bool is_total(const LogCandidate& log) const;
    bool is_title(const LogCandidate& log) const;
    bool name_fits(const LogCandidate& log) const;
    bool role_fits(const LogCandidate& log) const;
    bool text_fits(const LogCandidate& log) const;
    bool unlabelled_row_fits(const LogCandidate& log) const;

    LogCandidates candidates_;
    bool has_loose_commands_ = false; // "1 add 2 mov"
    bool has_bound_commands_ = false; // "1 x←3" or "1(add)"
    std::string series_;
    std::string separator_;    // after the usual label
    bool is_repeated_ = false; // at least two logs have labels of one shape
    bool allows_text_ = false;
    bool allows_no_label_ = false;
};

} // namespace practice::inline abi::detail
