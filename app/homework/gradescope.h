// Reads Gradescope's list of who has submitted each folder.
#pragma once

#include <memory>

#include "app/homework/accounts.h"

namespace app {

struct GradescopeMetadata {
    enum class Outcome : std::uint8_t {
        Read,
        Malformed, // `submitters` may have some of those before the error
        TooLarge,  // it has too many submitters, or is nested too deeply; ignore `submitters`
    };
    Submitters submitters = {}; // by the names of the folders beside the file
    Outcome outcome = Outcome::Read;
};

// Reads submission_metadata.yml of an export, or submission_metadata.json of an autograder. An export includes all
// results of the class, which would take longer than a frame, so it is read in parts. YAML's aliases are not expanded.
class GradescopeReader {
  public:
    GradescopeReader(std::string text, std::size_t max_submitters);
    GradescopeReader(const GradescopeReader&) = delete;
    GradescopeReader& operator=(const GradescopeReader&) = delete;
    ~GradescopeReader();

    // Reads the next part, and returns the result after the last one. Do not call it again then.
    std::optional<GradescopeMetadata> read_part();
    const std::string& text() const { return text_; }

  private:
    class ExportReader;

    std::string text_;
    std::size_t max_submitters_;
    std::unique_ptr<ExportReader> export_; // null for JSON; it points into `text_`
};

} // namespace app
