#include "app/play/text/violation_labels.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "app/play/text/safety_text.h"
#include "raft/sim/logs.h"

namespace app {
namespace {

using check::Property;
using render::ViolationMarks;
using Targets = std::vector<sim::Target>;

// Only this many of the newest answers and entries are considered, because a picture cannot show more.
constexpr std::size_t kMaxWrongAnswers = 64;
constexpr raft::Index kMaxSearchedEntries = 64;

bool has_entry(const sim::World& world, raft::NodeId node, raft::Index index, const raft::Entry& entry) {
    const raft::Log& log = sim::log_of(world.servers[node]);
    return index >= 1 && index <= log.last_index() && log.at(index) == entry;
}

// Returns the items to mark: the node, preceded by the entry if the node still holds it.
Targets targets_of(const sim::World& world, raft::NodeId node, raft::Index index, const raft::Entry& entry) {
    if (node >= world.servers.size()) return {};
    if (!has_entry(world, node, index, entry)) return {sim::NodeTarget{node}};
    return {sim::EntryTarget{node, index}, sim::NodeTarget{node}};
}

bool is_about_leader(Property property) {
    return property == Property::ElectionSafety || property == Property::LeaderCompleteness;
}

// Returns whether the violation happens now, or the offending entry or leader is still there.
bool is_visible(const check::Violation& violation, const sim::World& world) {
    if (violation.at >= world.now) return violation.at == world.now;
    if (!is_about_leader(violation.property)) return has_entry(world, violation.node, violation.index, violation.found);
    const sim::Server& server = world.servers[violation.node];
    return server.up && server.node.role == raft::Role::Leader && server.node.current_term == violation.term;
}

ViolationMarks marks_of(const check::Violation& violation, const sim::World& world, const render::Catalog& catalog) {
    ViolationMarks marks;
    const std::string property(catalog.get("safety." + std::string(check::id_of(violation))));
    marks.title =
        "✗ " + (check::is_in_figure_3(violation.property) ? catalog.fill("stage.violated", {{"property", property}})
                                                          : property);
    marks.at = violation.at;
    const raft::Index index = is_about_leader(violation.property) ? 0 : violation.index;
    const Targets second = targets_of(world, violation.node, index, violation.found);
    if (!check::is_in_figure_3(violation.property)) {
        marks.facts = {{imported_violation_text(violation, catalog), second}};
        return marks;
    }
    const raft::NodeId first = violation.property == Property::LeaderAppendOnly ? violation.node : violation.other;
    const ContradictionText text = text_of(violation, catalog);
    marks.facts = {{text.first, targets_of(world, first, violation.index, violation.expected)}, {text.second, second}};
    return marks;
}

bool shows_answer(const sim::World& world, const history::Answer& answer) {
    const sim::Client* client = sim::find_client(world, answer.client);
    return client != nullptr && client->state == sim::Client::State::Done && client->ended == answer.at;
}

// Returns the items to mark: the client if it still shows the answer, and otherwise the request's entry in every log.
Targets targets_of(const sim::World& world, const history::Answer& answer, raft::RequestNumber request) {
    if (shows_answer(world, answer)) return {sim::ClientTarget{answer.client}};
    Targets targets;
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = sim::log_of(server);
        const raft::Index last = log.last_index();
        for (raft::Index index = last - std::min(last, kMaxSearchedEntries) + 1; index <= last; ++index) {
            if (log.at(index).client == answer.client && log.at(index).request == request)
                targets.emplace_back(sim::EntryTarget{server.node.id, index});
        }
    }
    return targets;
}

ViolationMarks marks_of(const why::WrongAnswer& wrong, const sim::World& world, const render::Catalog& catalog) {
    ViolationMarks marks;
    marks.title = "✗ " + name_of(wrong, catalog);
    marks.at = wrong.answer.at;
    const ContradictionText text = text_of(wrong, catalog);
    if (wrong.earlier) marks.facts.push_back({text.first, targets_of(world, *wrong.earlier, wrong.earlier_request)});
    marks.facts.push_back({text.second, {sim::ClientTarget{wrong.answer.client}}});
    return marks;
}

// Returns the first wrong answer, followed by the most recent other wrong answers up to `now`.
std::vector<ViolationMarks::Answer> wrong_answers(const history::History& history, const history::Answer& first,
                                                  sim::Time now) {
    std::vector<ViolationMarks::Answer> answers{{first.client, first.at}};
    const history::SharedList<history::Answer>& mismatches = history.operations().log_order().mismatches();
    const auto after = std::ranges::upper_bound(mismatches, now, {}, &history::Answer::at);
    const auto end = static_cast<std::size_t>(after - mismatches.begin());
    for (std::size_t i = end - std::min(end, kMaxWrongAnswers); i < end; ++i) {
        const history::Answer& answer = mismatches[i];
        if (answer != first && history.operations().log_order().is_wrong(answer.client, answer.at))
            answers.push_back({answer.client, answer.at});
    }
    return answers;
}

} // namespace

ViolationMarks violation_marks(const history::History& history, const sim::World& world, const why::WrongAnswer* wrong,
                               const render::Catalog& catalog) {
    const check::Violation* latest = nullptr;
    for (const check::Violation* violation : history.first_violations()) {
        if (is_visible(*violation, world) && (latest == nullptr || violation->at > latest->at)) latest = violation;
    }
    ViolationMarks marks = latest == nullptr ? ViolationMarks{} : marks_of(*latest, world, catalog);
    if (wrong == nullptr || wrong->answer.at > world.now) return marks;
    const bool is_shown = wrong->answer.at == world.now || shows_answer(world, wrong->answer);
    if (is_shown && (latest == nullptr || wrong->answer.at > latest->at)) marks = marks_of(*wrong, world, catalog);
    marks.wrong_answers = wrong_answers(history, wrong->answer, world.now);
    return marks;
}

ViolationMarks violation_marks(const history::History& history, const sim::World& world,
                               const render::Catalog& catalog) {
    const std::optional<why::WrongAnswer> wrong = why::first_wrong_answer(history, world.now);
    return violation_marks(history, world, wrong ? &*wrong : nullptr, catalog);
}

} // namespace app
