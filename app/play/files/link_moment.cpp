#include "app/play/files/link_moment.h"

#include "app/play/files/example_run.h"
#include "app/play/files/open_link.h"
#include "raft/lesson/condition_json.h"
#include "raft/lesson/field_readers.h"
#include "raft/sim/cursor.h"

namespace app {

std::variant<LinkMoments::Moment, file::Problem> LinkMoments::moment_of(std::string_view link) const {
    constexpr sim::Time kLatestMoment = 60 * sim::kSecond; // playing more would delay a frame
    const auto problem_with_link = [&](std::string_view expected) {
        return file::Problem{"show", "is \"" + file::printable(link) + "\", expected " + std::string(expected)};
    };
    auto result = open_link(link, assets_, languages_, {});
    if (const auto* problem = std::get_if<file::Problem>(&result))
        return file::Problem{"show", problem_line("", *problem)};
    const auto& [parameters, path, opened, step_index] = std::get<OpenedShareLink>(result);
    if (!parameters.ignored.empty()) return problem_with_link("a step or a moment that exists");

    if (parameters.page.starts_with(kLinePrefix)) {
        const auto example = example_of_line(assets_, code_, {}, parameters.page.substr(kLinePrefix.size()));
        if (!example) return problem_with_link("the id of a line of the code");
        const file::Scenario& run = example->scenario;
        return Moment{run.config, run.inputs, run.now->at, run.now->at};
    }
    if (const auto* lesson = std::get_if<lesson::CompiledLesson>(&opened); lesson != nullptr && step_index) {
        const lesson::CompiledStep& step = lesson->steps[*step_index];
        // A link that was made before a step was divided has the id of the first part, and means all parts.
        const bool is_later_part = lesson->step(*step_index).has_same_number;
        const std::size_t last = is_later_part ? *step_index : lesson->last_with_number(lesson->number_of(*step_index));
        const lesson::CompiledEpisode& episode = lesson->episodes[step.episode];
        return Moment{episode.config, episode.inputs, step.start + 1, lesson->steps[last].end};
    }
    if (const auto* run = std::get_if<file::Scenario>(&opened); run != nullptr && parameters.position) {
        if (parameters.position->at < 0 || parameters.position->at > kLatestMoment)
            return problem_with_link("a moment within the first minute");
        return Moment{run->config, current_inputs(*run), 0, parameters.position->at};
    }
    return problem_with_link("lesson=ID&beat=STEP, scenario=ID&at=MS or line=ID");
}

std::optional<sim::World> LinkMoments::world_of(std::string_view link) const {
    const auto found = moment_of(link);
    const auto* moment = std::get_if<Moment>(&found);
    if (moment == nullptr) return std::nullopt;
    sim::Cursor cursor(moment->config);
    cursor.play(sim::InputSequence(moment->inputs), moment->at);
    return std::move(cursor).take_world();
}

std::vector<file::Problem> LinkMoments::check(const FaqEntry& entry) const {
    const std::string question = "question '" + entry.id + "': ";
    if (entry.link.empty() && entry.expect.empty()) return {};
    if (entry.link.empty()) return {{question + "show", "is missing, expected the link to which \"expect\" refers"}};
    const auto found = moment_of(entry.link);
    if (const auto* problem = std::get_if<file::Problem>(&found))
        return {{question + problem->location, problem->message}};
    const auto& moment = std::get<Moment>(found);

    const auto path_of = [&](std::size_t i) { return question + "expect[" + std::to_string(i) + ']'; };
    file::FirstProblem unreadable;
    std::vector<lesson::Condition> conditions;
    lesson::EventCounter events;
    for (std::size_t i = 0; i < entry.expect.size(); ++i) {
        const auto field = file::Field(&entry.expect[i], path_of(i), unreadable).with_names(moment.config.names);
        conditions.push_back(lesson::read_condition(field, moment.config.options.nodes));
        events.listen_for(conditions.back());
    }
    if (unreadable.found()) return {*unreadable.get()};

    const auto count = [&](const sim::World& world, const sim::TraceEvent& event) {
        if (world.now >= moment.first_event) events(world, event);
    };
    sim::Cursor cursor(moment.config);
    cursor.play(sim::InputSequence(moment.inputs), moment.at, sim::Listener(count, raft::TraceLevel::Events));
    const lesson::StepProgress progress{cursor.world(), events};
    std::vector<file::Problem> problems;
    for (std::size_t i = 0; i < conditions.size(); ++i) {
        if (lesson::holds(conditions[i], progress)) continue;
        problems.push_back(
            {path_of(i), "is false (" + lesson::describe_actual(conditions[i], progress) + "), expected it to hold"});
    }
    return problems;
}

} // namespace app
