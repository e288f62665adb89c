// Compares the names that students type.
#pragma once

#include <string>
#include <string_view>

namespace app {

// Removes spaces, and converts ASCII letters to lower case.
std::string normalized_student(std::string_view name);

// Removes spaces, and folds the case of Latin, Greek, Cyrillic and Armenian letters. Variants depend on the result, so
// it must never change, which rules out a Unicode library.
std::string folded_name(std::string_view name);

// Returns a key that is equal for all ways to type one name. Beyond folded_name(), it ignores which of several similar
// apostrophes, hyphens or dots a keyboard has produced. It must not seed a variant.
std::string name_key(std::string_view name);

// Returns whether one name has all words of the other, in any order. They may be joined, as in "familygiven".
bool names_agree(std::string_view a, std::string_view b);

} // namespace app
