// A row of the event list that stands for several events says what happened in its period.
#include <algorithm>
#include <set>
#include <span>

#include "app/text/event_list_text.h"
#include "app/text/short_text.h"
#include "raft/history/event_rows.h"
#include "tests/app/statements/step_claim.h"

namespace app_tests::statements {
namespace {

using raft::NodeEventKind;

// The detail of a row. Both ends are included.
struct RowPeriod {
    sim::Time from = 0;
    sim::Time to = 0;
};

void check_rows(Moment& moment) {
    constexpr std::size_t kAllRows = 10'000;
    const history::History& history = moment.session().history();
    const history::Highlights& highlights = history.highlights();
    sim::Time previous_end = -1;
    for (const history::EventRow& row : history::rows_around(highlights, moment.now(), kAllRows, 0, {}).rows) {
        if (row.to > moment.now()) break;
        if (row.count == 0) {
            moment.check(app::sentence_of_rounds(row, Moment::catalog()).title,
                         {.detail = RowPeriod{previous_end + 1, row.to}});
            continue;
        }
        const app::MomentText text = app::text_of_moment(history, row.from, false, Moment::catalog());
        const Subject subject{.detail = RowPeriod{row.from, row.to}};
        if (row.count > 1)
            moment.check(app::sentence_of_grouped_row(highlights, row, text, Moment::catalog()).title, subject);
        // The sentence about a dropped change of members has no event, and comes last.
        if (row.count == 1 && !text.sentences.empty()) moment.check(text.sentences.back().title, subject);
        previous_end = row.to;
    }
}

using RowCheck = std::function<bool(const Phrase& said, std::span<const Event> events, const Recording& past)>;

// Other sources show the same rows without their periods.
void add_row(Registry& registry, Keys keys, const RowCheck& is_true) {
    registry.statements(keys, [is_true](const Phrase& said, const Context& context) {
        const auto* period = std::any_cast<RowPeriod>(&context.subject.detail);
        const Recording& past = context.moment.past();
        return period == nullptr || is_true(said, past.between(period->from, period->to), past);
    });
}

// Returns whether the event has all the facts that the row states about each of its events.
bool fits_row(const Phrase& said, const Event& event) {
    const auto& [acted, step] = std::get<Acted>(event.payload);
    const auto is = [&](std::string_view name, std::uint64_t value) {
        return !said.has(name) || said.number(name) == value;
    };
    const bool has_command =
        !said.has("op") || said.text("op") == app::command_text(step->after().log.at(acted.index).command);
    const bool has_all_entries = said.has("first") || acted.first == 0 || acted.first == acted.index;
    return has_command && has_all_entries && is("index", acted.index) && is("first", acted.first) &&
           is("term", acted.term) && (!said.has("node") || said.node("node") == event.node) &&
           (!said.has("peer") || said.node("peer") == acted.peer);
}

// Each of {nodes} takes the step, or is its peer if the text has a {node} that takes it.
void add_similar_steps(Registry& registry, Keys keys, NodeEventKind kind) {
    add_row(registry, keys, [kind](const Phrase& said, std::span<const Event> events, const Recording&) {
        raft::NodeSet nodes;
        for (const Event& event : events) {
            if (event.is(kind) && fits_row(said, event))
                nodes.insert(said.has("node") ? event.as<Acted>()->event.peer : event.node);
        }
        return said.nodes("nodes").size() > 1 && said.nodes("nodes").without(nodes).empty();
    });
}

bool majority_can_answer(const Event& event) {
    const sim::World& world = *event.world;
    const auto works = [&](raft::NodeId from, raft::NodeId to) {
        return !world.network.link(from, to).cut && world.network.link(from, to).loss_percent < 100;
    };
    raft::NodeSet reachable{event.node};
    for (const sim::Server& server : world.servers) {
        const raft::NodeId other = server.node.id;
        if (server.up && !server.paused && works(event.node, other) && works(other, event.node))
            reachable.insert(other);
    }
    return world.servers[event.node].node.configuration.quorum(reachable).is_reached();
}

void add_futile_attempts(Registry& registry, Keys keys, NodeEventKind kind) {
    add_row(registry, keys, [kind](const Phrase& said, std::span<const Event> events, const Recording&) {
        raft::NodeSet nodes;
        std::multiset<raft::Term> terms;
        for (const Event& event : events) {
            if (!event.is(kind)) continue;
            if (majority_can_answer(event)) return false;
            nodes.insert(event.node);
            terms.insert(event.as<Acted>()->event.term);
        }
        if (said.nodes("nodes") != nodes || terms.size() != (said.has("count") ? said.number("count") : 1))
            return false;
        return !said.has("first") || (said.number("first") == *terms.begin() &&
                                      said.number(said.has("last") ? "last" : "first") == *terms.rbegin());
    });
}

raft::Index newly_committed(std::span<const Event> events, const Recording& past) {
    raft::Index before = 0;
    raft::Index after = 0;
    for (const auto& step : past.steps) {
        if (step->world.now < events.front().at) before = step->world.committed.index;
        if (step->world.now <= events.back().at) after = step->world.committed.index;
    }
    return after - before;
}

const Registration kEventRows([](Registry& registry) {
    registry.source("rows of the event list", check_rows);
    add_similar_steps(registry, {"alike.adopts"}, NodeEventKind::AdoptsTerm);
    add_similar_steps(registry, {"alike.appends", "alike.appends_several"}, NodeEventKind::AppendsEntries);
    add_similar_steps(registry, {"alike.backs_up"}, NodeEventKind::BacksUp);
    add_similar_steps(registry, {"alike.counts"}, NodeEventKind::CountsVote);
    add_similar_steps(registry, {"alike.disregards"}, NodeEventKind::DisregardsCandidate);
    add_similar_steps(registry, {"alike.grants"}, NodeEventKind::GrantsVote);
    add_similar_steps(registry, {"alike.learns", "alike.learns_several"}, NodeEventKind::LearnsCommit);
    add_similar_steps(registry, {"alike.pre_counts"}, NodeEventKind::CountsPreVote);
    add_similar_steps(registry, {"alike.pre_grants"}, NodeEventKind::GrantsPreVote);
    add_similar_steps(registry, {"alike.pre_refusals"}, NodeEventKind::CountsPreVoteRefusal);
    add_similar_steps(registry, {"alike.pre_refuses"}, NodeEventKind::RefusesPreVote);
    add_similar_steps(registry, {"alike.refusals"}, NodeEventKind::CountsRefusal);
    add_similar_steps(registry, {"alike.refuses"}, NodeEventKind::RefusesVote);
    add_similar_steps(registry, {"alike.rejects"}, NodeEventKind::RejectsEntries);
    add_similar_steps(registry, {"alike.removes"}, NodeEventKind::RemovesConflict);
    add_similar_steps(registry, {"alike.takes_snapshot"}, NodeEventKind::TakesSnapshot);
    add_futile_attempts(registry, {"alike.in_vain", "alike.in_vain_once", "alike.in_vain_term"},
                        NodeEventKind::StartsElection);
    add_futile_attempts(registry, {"alike.asks_in_vain", "alike.asks_in_vain_once"}, NodeEventKind::RequestsPreVotes);
    add_row(registry, {"alike.votes_in_vain"}, [](const Phrase&, std::span<const Event> events, const Recording&) {
        return std::ranges::none_of(events, [](const Event& event) {
            const bool is_vote = event.is(NodeEventKind::GrantsVote) || event.is(NodeEventKind::CountsVote) ||
                                 event.is(NodeEventKind::AdoptsTerm);
            return is_vote && majority_can_answer(event);
        });
    });
    add_row(registry, {"alike.load", "alike.load_one", "alike.load_none"},
            [](const Phrase& said, std::span<const Event> events, const Recording& past) {
                const raft::Index without_count = said.key == "alike.load_one" ? 1 : 0;
                return newly_committed(events, past) == (said.has("count") ? said.number("count") : without_count);
            });
    add_row(registry, {"rounds.one", "rounds.several"},
            [](const Phrase& said, std::span<const Event> events, const Recording&) {
                std::set<sim::Time> rounds;
                for (const Event& event : events) {
                    if (event.is(NodeEventKind::SendsHeartbeat) && !event.as<Acted>()->step->sent.empty())
                        rounds.insert(event.at);
                }
                return rounds.size() == (said.has("count") ? said.number("count") : 1);
            });
    add_row(registry, {"event.forgets_change"},
            [](const Phrase& said, std::span<const Event> events, const Recording&) {
                return std::ranges::any_of(events, [&](const Event& event) {
                    const auto* acted = event.as<Acted>();
                    const auto* applied = event.as<Applied>();
                    if (event.node != said.node("node") || (acted == nullptr && applied == nullptr)) return false;
                    const raft::Node& before = acted != nullptr ? acted->step->before : applied->node_before;
                    const raft::Node& after = event.world->servers[event.node].node;
                    return !before.target_members.empty() && before.target_members != before.configuration.members &&
                           after.role != raft::Role::Leader;
                });
            });
    registry.general_texts({"rounds.what"});
    registry.labels({"rounds.show"});
    // The usual runs are too few for these.
    registry.rare({"alike.adopts", "alike.refusals", "rounds.one"});
});

} // namespace
} // namespace app_tests::statements
