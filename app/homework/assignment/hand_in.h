// What a student hands in.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/homework/assignment/assignment.h"
#include "app/system/resumable.h"

namespace app {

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

Resumable<bool> contains_hand_in(std::string_view text);

struct HandInsSize {
    std::size_t count = 0;
    std::size_t bytes = 0;
};
// Measures what read_hand_ins would decode, so that a caller can refuse a text that holds too much.
Resumable<HandInsSize> measure_hand_ins(std::string_view text);

// Finds all lines of write_hand_in in any text, even if mail, a word processor or a web page has wrapped, quoted or
// escaped them. A damaged one is nullopt. It stops after `max_whole` that are not.
Resumable<std::vector<std::optional<HandIn>>> read_hand_ins(std::string_view text, std::size_t max_whole = SIZE_MAX);

} // namespace app
