// The parsed options of each command.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/rules.h"
#include "raft/file/import/foreign_log.h"
#include "raft/sim/input.h"
#include "raft/sim/time.h"

namespace app {

struct RunOptions {
    std::string file;
    std::optional<sim::Time> until;
    std::optional<std::uint64_t> seed;
    std::optional<std::string> state;
    std::optional<std::string> events;
    std::optional<std::string> shiviz;
};

// The appearance of pictures and films.
struct PictureStyle {
    int width = 1600;
    int height = 1000;
    bool dark = false;
    std::string language = "en"; // language code
    bool presenting = false;
};

struct ShotOptions {
    std::string file;
    sim::Time at = 0;
    std::optional<std::uint64_t> step; // for a lesson, instead of `at`: the step, counted from 1 across all chapters
    std::string out;
    PictureStyle style;
};

struct FilmOptions {
    std::string file;
    sim::Time from = 0;
    sim::Time to = 0;
    // For a lesson, instead of the times: the first and the last step.
    std::optional<std::pair<std::uint64_t, std::uint64_t>> steps;
    std::optional<double> speed; // simulated seconds per second; default: the lesson's, or the window's initial speed
    bool slow_elections = false;
    std::string out;
    PictureStyle style{.width = 1920, .height = 1080};
};

struct ExplainOptions {
    std::string file;
    sim::Time at = 0;
    std::optional<std::size_t> why_not; // index in why::kClaimNames; nullopt: explain the newest event
    std::optional<raft::NodeId> node;
    std::optional<raft::NodeId> candidate;
    std::optional<raft::Index> entry;
    std::optional<raft::ClientId> client;
    std::optional<sim::MessageId> message;
    std::string language = "en"; // language code
};

struct LessonPrintOptions {
    std::string lesson;                  // a file, or the name of a lesson that comes with the program
    std::optional<std::string> language; // default: the lesson's first language
    bool html = false;                   // as a page with pictures
};

struct ConvertOptions {
    std::string file;
    std::optional<file::ForeignLog> from; // default: detected from the content
    std::optional<std::string> out;       // default: standard output
};

struct CheckOptions {
    std::vector<std::string> files;
    std::optional<std::uint64_t> schedules;
    std::uint64_t seed = 1;
    raft::RuleSet disabled_rules;   // rules to disable in the random schedules, to see what breaks without them
    std::optional<std::string> out; // file for the smallest schedule that breaks a property; default: standard output
};

} // namespace app
