// The stops of a run, or the steps of a lesson, as numbered slides: each has a time, a caption and a picture.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/play/files/still_picture.h"
#include "app/system/output_guard.h"
#include "app/system/zip.h"
#include "raft/file/text/problem.h"

namespace app {

inline constexpr std::size_t kMaxSlides = 500;

struct Slide {
    sim::Position position; // its actions are sim::kAllActions unless some of that time are still to come
    Caption caption;
    std::string violation; // names what is first violated at this slide of a run; mostly empty
};

class Slides {
  public:
    // The stops of the run's first branch within `range`, both ends included. If that begins at 0, the start of the run
    // is the first slide. If it ends at `end_of_run`, that is the last one, and says how things stand. An end in
    // whole milliseconds includes the stops whose times are rounded to it on screen.
    Slides(std::string title, history::Run run, sim::Range range, sim::Time end_of_run);
    // The steps from `first` up to, but not including, `end`.
    Slides(lesson::CompiledLesson lesson, std::size_t first, std::size_t end);

    enum class Status : std::uint8_t { Playing, Ready, TooMany, RunIsFull };
    // Plays about this many events at most, to find the stops. Call it until the status is no longer Playing. The
    // functions below require Ready.
    Status prepare(std::uint64_t max_events);
    // The run that prepare() plays, or nullptr for a lesson.
    const history::Run* run() const { return subject_ ? &subject_->run : nullptr; }
    sim::Time end() const { return range_.max; } // of that run's range

    std::size_t size() const { return positions_.size(); }
    // Returns the number that links and options give the slide's step, or nullopt if the slides are those of a run.
    std::optional<std::size_t> step_number(std::size_t index) const {
        return lesson_ ? std::optional(lesson_->number_of(first_step_ + index)) : std::nullopt;
    }
    // `catalog` is that of `language`, without the names of nodes.
    Slide slide(std::size_t index, const render::Catalog& catalog, const std::string& language);
    // The scenes have the background of the style's theme.
    std::vector<render::Scene> picture(std::size_t index, const render::Catalog& catalog, const PictureStyle& style);

  private:
    PictureSubject& subject_of(std::size_t index, const std::string& language);
    Caption caption_of(PictureSubject& subject, const render::Catalog& named_catalog) const;
    std::string violation_of(std::size_t index, const render::Catalog& catalog);

    std::optional<PictureSubject> subject_; // the whole run
    sim::Range range_;
    bool has_conclusion_ = false;
    std::optional<lesson::CompiledLesson> lesson_;
    std::size_t first_step_ = 0;
    std::vector<sim::Position> positions_;
    std::optional<PictureSubject> current_; // a lesson's step, or a copy of the run that ends between two actions
};

// Describes the slides in a folder or zip file for the guard of outputs. `extension` is ".png" or ".svg".
PlannedOutput planned_slides(const std::string& path, const std::string& extension);

// Puts the pictures of slides into a folder, or into a zip archive in memory.
class SlideFiles {
  public:
    // An empty `folder` means an archive. `extension` is ".png" or ".svg".
    SlideFiles(std::string folder, std::string extension);

    // "007.png" for the index 6.
    std::string name_of(std::size_t index) const;
    // Creates the folder if necessary. A problem's location is the path that could not be written.
    std::optional<file::Problem> add(std::size_t index, std::string_view bytes);
    // Returns whether the folder has a file that would be taken for the slide after these, as from an earlier export.
    bool has_file_after(std::size_t count) const;
    // Requires an archive. Nothing may be added afterwards.
    std::string finish_archive() { return archive_->finish(); }

  private:
    std::string folder_;
    std::string extension_;
    std::unique_ptr<ZipWriter> archive_;
};

} // namespace app
