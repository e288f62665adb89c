// Functions for a test that compares the results of runs in a browser with those on other platforms.
#include <emscripten.h>

#include <fmt/format.h>

#include "app/platform/web/script.h"
#include "app/play/files/open_document.h"
#include "raft/file/scenario/fingerprint.h"
#include "raft/file/text/numbers.h"
#include "raft/sim/cursor.h"

namespace {

// One line for each number of a step: id, start, end, and the digest of the world at the end.
std::string digests_of(const lesson::CompiledLesson& lesson) {
    std::string text;
    for (std::size_t number = 1; number <= lesson.last_number(); ++number) {
        const std::size_t first = lesson.first_with_number(number);
        const lesson::CompiledStep& last = lesson.steps[lesson.last_with_number(number)];
        history::Run run = lesson.episodes[last.episode].run();
        text += fmt::format("{} {} {} {:x}\n", lesson.step(first).id, lesson.steps[first].start, last.end,
                            sim::digest(run.at(last.end)));
    }
    return text;
}

std::string digest_of(const file::Scenario& scenario) {
    sim::Cursor cursor(scenario.config);
    cursor.play(sim::InputSequence(scenario.inputs), scenario.until.value_or(0));
    return fmt::format("{:x}", sim::digest(cursor.world()));
}

} // namespace

extern "C" {

// Computes the digests of a lesson or scenario. The result goes to the page through script::announce.
EMSCRIPTEN_KEEPALIVE void raftarium_worlds(const char* path) {
    const app::OpenedFile opened = app::open_file(path);
    if (const auto* lesson = std::get_if<lesson::CompiledLesson>(&opened))
        app::script::announce(digests_of(*lesson), {});
    if (const auto* scenario = std::get_if<file::Scenario>(&opened)) app::script::announce(digest_of(*scenario), {});
}

// Computes the fingerprint of one branch of a scenario at a time in milliseconds. Branch 0 is the scenario itself.
EMSCRIPTEN_KEEPALIVE void raftarium_branch_fingerprint(const char* path, int branch, const char* at) {
    auto loaded = app::load_scenario(path);
    auto* scenario = std::get_if<file::Scenario>(&loaded);
    if (scenario == nullptr) {
        app::script::announce("is refused", {});
        return;
    }
    scenario->current_branch = static_cast<std::size_t>(branch);
    const std::vector<sim::TimedInput> inputs = file::current_inputs(*scenario);
    sim::Cursor cursor(scenario->config);
    cursor.play(sim::InputSequence(inputs), std::get<sim::Time>(file::parse_milliseconds(at)));
    app::script::announce(fmt::format("{:016x}", file::fingerprint(cursor.world())), {});
}

} // extern "C"
