// Decides which stored answers a typed name and a PIN open. A student has one PIN for all homework on a device. A name
// may have several PINs, each with answers of its own: those of a namesake, or of a student who has forgotten the
// first.
//
// This keeps out a classmate who uses the program. It is no encryption: anyone who reads the progress file
// sees everything.
#pragma once

#include "app/practice/assignment_work.h"

namespace app {

enum class Guard : std::uint8_t {
    Unknown, // the student has not yet said whether others use the device
    None,
    Pin,
};
Guard guard_of(const PracticeProgress& progress, std::string_view name);
// Returns whether work on this assignment is stored under the name, with any PIN.
bool has_work(const PracticeProgress& progress, const std::string& fingerprint, std::string_view name);

inline constexpr std::size_t kMinPinDigits = 4;
inline constexpr std::size_t kMaxPinDigits = 8;
bool is_valid_pin(std::string_view pin);

// Returns the stored hash of this PIN, or nullopt if it guards no answers under this name.
std::optional<std::string> find_pin_hash(const PracticeProgress& progress, std::string_view name, std::string_view pin);
// Returns the same, or else a hash with a new salt.
std::string hash_of_chosen_pin(const PracticeProgress& progress, std::string_view name, std::string_view pin);

// Two spellings of a name may have different variants; see name_key().
enum class Spelling : std::uint8_t {
    Any,   // the student continues with the variant that they have begun
    Exact, // the answers of a hand-in fit only its own variant
};

// Finds or creates the student's work on the assignment. All answers under this name that had no PIN get this one.
// `pin_hash` may be empty unless the name has Guard::Pin.
SignIn claim_work(PracticeProgress& progress, const Assignment& assignment, const std::string& name,
                  const std::string& pin_hash, Spelling spelling);

} // namespace app
