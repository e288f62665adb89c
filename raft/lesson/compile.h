// Compiles a lesson and checks it for mistakes. Compiling plays the lesson once to give every step an exact time range
// in its run. Going to a step then only means showing that time of the run.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "raft/history/run.h"
#include "raft/lesson/condition.h"
#include "raft/lesson/lesson.h"

namespace lesson::inline abi {

// The run of one episode, including the inputs of its steps.
struct CompiledEpisode {
    sim::Config config;
    std::vector<sim::TimedInput> inputs; // sorted by time

    // Another run that is shown beside this one, at the same time.
    struct Beside {
        sim::Config config;
        std::vector<sim::TimedInput> inputs;
        Texts title;
    };
    std::optional<Beside> beside = {};

    history::Run run() const { return history::Run(config, inputs); }
};

struct CompiledQuestion {
    std::size_t correct = 0;    // index of the correct choice
    std::size_t decided_at = 0; // index of the step at whose end the answer is known
};

// One step with its time range. `chapter` and `index_in_chapter` locate it in the lesson.
struct CompiledStep {
    std::size_t chapter = 0;
    std::size_t index_in_chapter = 0;
    std::size_t episode = 0; // index in CompiledLesson::episodes

    // The step plays its episode from `start` to `end`; if they are equal, no time passes. The next step of the episode
    // starts at this one's end, and its first inputs follow at least 1 µs later, so the world at `end` contains no
    // effect of the next step.
    sim::Time start = 0;
    sim::Time end = 0;
    sim::Time condition_met_at = 0; // when the step's condition became true; `end` or somewhat earlier

    raft::NodeSet camera; // the nodes to zoom in on, as of the end of the step; empty: show everything
    HiddenParts hidden;   // after `show` and `hide` of all steps up to this one
    std::optional<CompiledQuestion> question;
    // One element per choice: if the choice is a log entry that exists when the question is asked, the entry's command;
    // otherwise nullopt.
    std::vector<std::optional<raft::Command>> choice_commands;

    // What the step is about and which details it shows, with the defaults filled in.
    raft::NodeSet subject_nodes = {};
    std::vector<raft::Command> subject_commands = {};
    Marks marks = {};
    // For a step with Step::keep_as: the terms in each node's log at the step's end. Long logs keep only the last
    // kMaxKeptEntries indexes, which are the same for all nodes.
    std::vector<std::vector<raft::Term>> kept_logs = {};
    sim::MessageId open_message = 0; // the message that Step::open selects; 0: none
};

struct CompiledLesson {
    Lesson lesson;
    std::vector<CompiledEpisode> episodes; // of all chapters, in order
    std::vector<CompiledStep> steps;       // of all chapters, in order

    // The mistakes in the lesson, such as unmet conditions, false claims and pointers at nothing. The lesson can still
    // be shown. A step whose condition is not met in time, and every later step of its episode, shows the world at the
    // time limit.
    std::vector<Defect> defects;

    const Step& step(std::size_t i) const { return lesson.chapters[steps[i].chapter].steps[steps[i].index_in_chapter]; }
    const Chapter& chapter_of(std::size_t i) const { return lesson.chapters[steps[i].chapter]; }

    // Returns the index of the chapter's first step.
    std::size_t first_step(std::size_t chapter) const;

    // Returns the index of the step with this id, if there is one.
    std::optional<std::size_t> find_step(std::string_view id) const;

    // Links and options name a step by its number, which counts from 1 across all chapters. Consecutive steps may share
    // a number; see Step::has_same_number.
    std::size_t number_of(std::size_t i) const;
    // Returns 0 if there are no steps.
    std::size_t last_number() const { return steps.empty() ? 0 : number_of(steps.size() - 1); }
    // Returns the index of the first step with this number, or the number of steps if there is none.
    std::size_t first_with_number(std::size_t number) const;
    // Returns the index of the last one. The number must be from 1 to last_number().
    std::size_t last_with_number(std::size_t number) const { return first_with_number(number + 1) - 1; }
};

// Plays the whole lesson, which takes milliseconds.
CompiledLesson compile(Lesson lesson);

// In characters, excluding the ** markers. A longer text does not fit the lesson card in the smallest window.
inline constexpr std::size_t kMaxTextLength = 300;

// Compiles the lesson and adds further defects to those from compile(): texts that are too long or missing in a
// language, waiting steps without `waits_for`, and pointers at hidden parts. Defects are sorted by step.
CompiledLesson check(Lesson lesson);

} // namespace lesson::inline abi
