// What a student hands in, and the marks of a class.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/practice/assignment.h"

namespace practice::inline abi {

inline constexpr std::size_t kMaxNameBytes = 100;

struct HandIn {
    std::string student;
    std::string fingerprint; // of the assignment
    Answers answers;
    std::vector<std::string> digests = {}; // of the exercises in the student's copy; older hand-ins have none
    friend bool operator==(const HandIn&, const HandIn&) = default;
};

// Returns one line of ASCII without spaces. It has a checksum against accidents, not against forgery.
std::string write_hand_in(const HandIn& hand_in);

bool contains_hand_in(std::string_view text);

struct HandInsSize {
    std::size_t count = 0;
    std::size_t bytes = 0;
};
// Measures what read_hand_ins would decode, so that a caller can refuse a text that holds too much.
HandInsSize measure_hand_ins(std::string_view text);

// Finds all lines of write_hand_in in any text, even if mail, a word processor or a web page has wrapped, quoted or
// escaped them. A damaged one is nullopt.
std::vector<std::optional<HandIn>> read_hand_ins(std::string_view text);

struct Submission {
    std::string file;
    std::string text; // empty if the file cannot be read
};

struct MarkRow {
    enum class Status : std::uint8_t {
        Marked,
        IllegalMove, // marked, but an answer has a move that is not allowed
        Resubmitted, // marked, but the student has also handed in other answers
        // Rows with the following statuses have no marks.
        Duplicate, // of an earlier row
        Foreign,   // for another assignment
        Damaged,
        Archive, // a zip file
        NoAnswers,
    };

    std::string student; // may be empty
    std::string file;
    Status status = Status::Marked;
    std::vector<int> percents = {}; // by exercise
};

// Stable ids, in the order of MarkRow::Status.
inline constexpr std::array<std::string_view, 8> kMarkStatusNames{
    "marked", "illegal_move", "resubmitted", "duplicate", "foreign", "damaged", "archive", "no_answers"};

// Returns a row for each hand-in and for each file without one, sorted by student; rows without a student come last.
// It knows neither accounts nor weights, and reports a hand-in with a changed task as Foreign.
std::vector<MarkRow> mark_all(const Assignment& assignment, std::span<const Submission> submissions);

} // namespace practice::inline abi
