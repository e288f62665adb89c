// Builds a lesson from a run that has already been played, with texts in all languages.
#pragma once

#include "app/framework/text/languages.h"
#include "raft/file/scenario/scenario.h"
#include "raft/lesson/compile.h"

namespace app {

// In simulated ms per second. At this speed, a move of the explorer takes about 0.6 s.
inline constexpr std::int64_t kMoveSpeed = 16;

class LessonBuilder {
  public:
    explicit LessonBuilder(const Languages& languages);

    // Calls `text_in` with the catalog of each language, which has the names of the current chapter's nodes.
    template <class TextIn>
    lesson::Texts texts(TextIn text_in) const {
        return in_all_languages(languages_, text_in,
                                out_.episodes.empty() ? sim::NodeNames() : out_.episodes.back().config.names);
    }
    lesson::Texts texts_of(std::string_view key) const;

    // The chapter plays the scenario from the time `at` on.
    void begin_chapter(std::string id, lesson::Texts title, const file::Scenario& scenario, sim::Time at);
    // The step plays from the end of the previous one until `end`. `speed` is in simulated ms per second.
    lesson::Step& add_step(lesson::Texts text, sim::Time end, std::int64_t speed);

    lesson::CompiledLesson& lesson() { return out_; }

  private:
    const Languages& languages_;
    lesson::CompiledLesson out_;
    lesson::HiddenParts hidden_;
    sim::Time now_ = 0;
};

} // namespace app
