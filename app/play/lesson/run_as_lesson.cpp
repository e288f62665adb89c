#include "app/play/lesson/run_as_lesson.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <utility>

#include "app/framework/text/short_text.h"
#include "raft/core/join.h"
#include "raft/file/scenario/format.h"
#include "raft/file/scenario/input_json.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/typed_text.h"
#include "raft/history/run.h"
#include "raft/lesson/lesson.h"
#include "raft/sim/cursor.h"

namespace app {
namespace {

using file::Json;

// Returns the inputs that have happened at each bookmark. A lesson reports an input without an effect as an error, so
// these are left out.
std::vector<std::vector<sim::TimedInput>> inputs_at_bookmarks(const file::Scenario& scenario,
                                                              const std::vector<sim::Bookmark>& bookmarks) {
    history::Run run(scenario.config, file::current_inputs(scenario));
    const sim::InputSequence inputs = run.inputs(0);
    std::vector<std::vector<sim::TimedInput>> result;
    std::vector<sim::TimedInput> effective;
    sim::Cursor cursor(scenario.config);
    for (const sim::Bookmark& bookmark : bookmarks) {
        std::size_t end = inputs.count_until(bookmark.at());
        // The step after such a bookmark needs a world of its own, which cannot begin later than this.
        if (bookmark.position.actions != sim::kAllActions && bookmark.at() <= lesson::kMaxStepDuration) {
            run.at(bookmark.at());
            end = run.inputs_applied_at(0, bookmark.position);
        }
        for (std::size_t next = cursor.inputs_applied(); next < end; ++next) {
            cursor.play(inputs.first(next), inputs[next].at);
            if (sim::has_effect(cursor.world(), inputs[next].input)) effective.push_back(inputs[next]);
            cursor.apply_next(inputs[next]);
        }
        result.push_back(effective);
    }
    return result;
}

Json world_at(const sim::Config& config, const std::vector<sim::TimedInput>& inputs, sim::Time at) {
    return lesson_world_json(
        {.config = config, .inputs = sim::InputSequence(inputs).until(at).to_vector(), .until = at});
}

// The lesson skips a long wait before the first thing that the teacher has done.
sim::Time lesson_start(sim::Time first_bookmark, const std::vector<sim::TimedInput>& inputs) {
    constexpr sim::Time kLeadIn = 600 * sim::kMillisecond;
    const sim::Time first = inputs.empty() ? first_bookmark : std::min(first_bookmark, inputs.front().at);
    return std::clamp<sim::Time>(first - kLeadIn, 0, lesson::kMaxStepDuration);
}

// Writes a step that plays from just after `part.min` up to and including `part.max`. `world` may be null.
std::string write_step_of_run(const sim::Bookmark& bookmark, sim::Range part, const Json& world,
                              const std::vector<sim::TimedInput>& inputs, int nodes) {
    constexpr std::int64_t kMaxSecondsOnScreen = 15;
    std::vector<std::string> members{"\"text\": " + file::in_quotes(bookmark.name)};
    if (!world.is_null()) members.push_back("\"world\": " + file::one_line(world));
    std::vector<std::string> input_lines;
    for (const sim::TimedInput& input : inputs) {
        if (input.at <= part.min || input.at > part.max) continue;
        Json object{{"after", file::time_json(input.at - part.min)}, {"do", sim::name_of(input.input)}};
        file::add_input_fields(object, input.input, nodes);
        input_lines.push_back("\n            " + file::one_line(object));
    }
    if (!input_lines.empty()) members.push_back("\"inputs\": [" + raft::join(input_lines, ",") + "\n          ]");
    const sim::Time duration = part.max - part.min;
    members.push_back("\"until\": " + file::write_milliseconds(duration));
    const std::int64_t speed = duration / sim::kMillisecond / kMaxSecondsOnScreen;
    if (speed > lesson::Step().speed) members.push_back("\"speed\": " + std::to_string(speed));
    if (part.max < bookmark.at()) members.emplace_back("\"goes_on\": true");
    return "        {\n          " + raft::join(members, ",\n          ") + "\n        }";
}

} // namespace

std::string step_text_of(const sim::Bookmark& bookmark) {
    const bool is_named = !file::normalize_text(bookmark.name).empty() && bookmark.name != seconds_text(bookmark.at());
    return is_named ? bookmark.name : "";
}

bool has_named_bookmark(const std::vector<sim::Bookmark>& bookmarks) {
    return std::ranges::any_of(bookmarks,
                               [](const sim::Bookmark& bookmark) { return !step_text_of(bookmark).empty(); });
}

std::string write_run_as_lesson(const file::Scenario& run, const std::string& title, const std::string& language) {
    std::vector<sim::Bookmark> bookmarks = run.bookmarks;
    std::erase_if(bookmarks, [](const sim::Bookmark& bookmark) { return step_text_of(bookmark).empty(); });
    const std::vector<std::vector<sim::TimedInput>> inputs = inputs_at_bookmarks(run, bookmarks);
    sim::Time now = lesson_start(bookmarks.front().at(), inputs.front());
    const Json world = world_at(run.config, inputs.front(), now);

    std::vector<std::string> steps;
    for (std::size_t i = 0; i < bookmarks.size(); ++i) {
        // A step's inputs come after its start. So if the last step has ended before an action of the same time, this
        // one starts from a world that includes the action.
        const bool starts_with_action = i > 0 && sim::InputSequence(inputs[i]).count_until(now) > inputs[i - 1].size();
        Json own_world = starts_with_action ? world_at(run.config, inputs[i], now) : Json();
        // A part that is too long for one step takes several with the same text.
        do {
            const sim::Time end = std::min(bookmarks[i].at(), now + lesson::kMaxStepDuration);
            steps.push_back(write_step_of_run(bookmarks[i], {now, end}, std::exchange(own_world, Json()), inputs[i],
                                              run.config.options.nodes));
            now = end;
        } while (now < bookmarks[i].at());
    }
    // The layout is that of a hand-written lesson, with one input on each line.
    constexpr std::string_view kLayout = R"({{
  "raftarium": {0},
  "languages": [{1}],
  "title": {2},
  "chapters": [
    {{
      "title": {2},
      "hide": ["timeline", "inspector", "events"],
      "world": {3},
      "beats": [
{4}
      ]
    }}
  ]
}}
)";
    return fmt::format(kLayout, file::kLessonFormat, file::in_quotes(language), file::in_quotes(title),
                       file::one_line(world), raft::join(steps, ",\n"));
}

Json lesson_world_json(file::Scenario start) {
    // A lesson does not group its inputs into actions.
    for (sim::TimedInput& input : start.inputs)
        input.same_action = false;
    Json world = Json::parse(file::write_scenario(start));
    world["begin"] = file::time_json(start.until.value_or(0));
    for (const char* key : {"raftarium", "name", "until", "now", "fingerprint"})
        world.erase(key);
    return world;
}

} // namespace app
