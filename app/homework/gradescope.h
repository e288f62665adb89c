// Reads Gradescope's list of who has submitted each folder.
#pragma once

#include "app/homework/accounts.h"

namespace app {

struct GradescopeMetadata {
    enum class Outcome : std::uint8_t {
        Read,
        Malformed, // `submitters` may have some of those before the error
        TooLarge,  // it has too many submitters, a value that is too long, or too many levels; ignore `submitters`
    };
    Submitters submitters = {}; // by the names of the folders beside the file
    Outcome outcome = Outcome::Read;
};

// Reads submission_metadata.yml of an export, which includes all results of the class, or submission_metadata.json of
// an autograder. YAML's aliases are not expanded.
Resumable<GradescopeMetadata> read_gradescope_metadata(std::string_view text, std::size_t max_submitters);

} // namespace app
