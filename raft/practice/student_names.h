// Compares the names that students type.
#pragma once

#include <string>
#include <string_view>

namespace practice::detail {

// Removes spaces, and folds the case of Latin, Greek, Cyrillic and Armenian letters. Variants depend on the result, so
// it must never change, which rules out a Unicode library.
std::string folded_name(std::string_view name);

// Returns whether all words of one name occur in the other, as those of "Given Family" do in "familygiven".
bool names_agree(std::string_view a, std::string_view b);

} // namespace practice::detail
