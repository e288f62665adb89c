// Share links. The run is packed into the link itself, after the '#', so no server is needed.
//
//   …#run=eJyr…&at=1450&lang=zh&tab=why&why=committed.C.3   a run with all its branches, and a question about it
//   …#lesson=walkthrough&beat=42&lang=en       a lesson that comes with the program
//   …#lesson=walkthrough&beat=stop-leader      a step by its id
//   …#scenario=story&at=600                    a scenario that comes with the program
//   …#breaks=vote_once_per_term                a counterexample that comes with the program
//   …#challenge=split-the-vote                 a challenge that comes with the program, or "all" for their list
//   …#place=teach, …#topic=safety              a page; likewise question=safe and trace=etcd
//   …#find=two-leaders, …#line=vote.grant      an answer in Find, and a line of the code
//   …#lab=failover&election=150-155            an experiment that comes with the program, and its settings
//
// People shorten links, retype them and paste them into sentences and emails, so parsing is lenient: a link opens with
// the parts that are understood.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/framework/action.h"
#include "app/framework/feature.h"
#include "app/framework/text/languages.h"
#include "app/framework/user_settings.h"
#include "raft/file/text/problem.h"
#include "raft/lesson/compile.h"
#include "raft/sim/position.h"
#include "raft/sim/time.h"
#include "raft/why/answers/claim.h"

namespace app {

// "#find=ID" opens Find at the entry with this id, and "#line=ID" a run in which a node executes this line of the code.
inline constexpr std::string_view kFindPrefix = "find=";
inline constexpr std::string_view kLinePrefix = "line=";

// A task in a shipped file, such as "challenge=split-the-vote".
struct LinkedTask {
    LinkKey key;    // has a task_file
    std::string id; // or kAllTasks
};
inline constexpr std::string_view kAllTasks = "all";

struct ShareLink {
    // What the link opens. If it names nothing, it opens the file that the web page carries, or the first lesson.
    std::string run;            // the unpacked text of a file
    std::string lesson;         // the name of a shipped file
    std::string scenario;       // likewise
    std::string counterexample; // the id of its flaw
    std::optional<LinkedTask> task;
    std::string page; // a whole parameter that the program resolves, such as "topic=safety"

    // How it is shown.
    std::optional<std::uint64_t> step;     // its number; see lesson::CompiledLesson::number_of()
    std::string step_id;                   // the step by its id, if `step` is not set
    std::optional<sim::Position> position; // where the run is paused
    std::string language;                  // language code; empty: not given
    std::optional<Tab> tab;
    bool shows_log_table = false;       // a link gives this as tab=logs
    std::optional<why::Claim> question; // the question in the Why tab
    std::optional<bool> dark;
    bool no_panels = false;           // hide the panels, for an <iframe> in another page
    std::string screen_parameters;    // those that the opened screen reads itself, joined by '&'
    std::vector<std::string> ignored; // parameters that were not understood, for a notice
};

// Returns whether the text contains '#' followed by a share link parameter.
bool is_link(std::string_view text, Features features);

// Reads a link from an untrusted source: every value is checked, and the size of the unpacked run is limited. Fails
// only if the run, or the name of a lesson or scenario, is broken.
std::variant<ShareLink, file::Problem> read_link(std::string_view text, Features features);

// Returns a link that has only the step with this index: its number, or its id if the number leads to an earlier step.
ShareLink link_to_lesson_step(const lesson::CompiledLesson& lesson, std::size_t step);

// The parameters of a link without the run, which the caller packs and adds.
std::string link_parameters(const ShareLink& link);

// Returns a notice that lists the ignored parts of the link, if any.
std::optional<Notice> notice_about(const ShareLink& link);

// Applies the link's language, theme, tab and panels to the settings, where the link specifies them.
void apply_link(const ShareLink& link, Settings& settings);

} // namespace app
