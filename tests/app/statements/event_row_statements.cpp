// Checks the summaries in the event list. A row that groups several events must say what happened in its period. The
// line of a story (all events of one request, election or log repair) must be true at the time that it shows, and
// must still describe the present state.
#include <algorithm>
#include <set>
#include <span>
#include <stdexcept>

#include "app/framework/text/short_text.h"
#include "app/play/panel_data/event_list_data.h"
#include "app/play/text/event_list_text.h"
#include "raft/history/event_rows.h"
#include "raft/sim/logs.h"
#include "tests/app/statements/flaw_effects.h"
#include "tests/app/statements/step_claim.h"

namespace app_tests::statements {
namespace {

using raft::NodeEventKind;

// The period that a row covers, including both ends. Predicates get it as Subject::detail.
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
        const bool is_heartbeat_row = row.count == 0;
        if (is_heartbeat_row) {
            moment.check(app::sentence_of_rounds(row, Moment::catalog()).title,
                         {.detail = RowPeriod{previous_end + 1, row.to}});
            continue;
        }
        const app::MomentText text = app::text_of_moment(history, row.from, /*include_minor=*/false, Moment::catalog());
        const Subject subject{.detail = RowPeriod{row.from, row.to}};
        if (row.count > 1)
            moment.check(app::sentence_of_grouped_row(history, row, text, Moment::catalog()).title, subject);
        // The sentence about a dropped change of members has no event, and comes last.
        if (row.count == 1 && !text.sentences.empty()) moment.check(text.sentences.back().title, subject);
        previous_end = row.to;
    }
}

using RowCheck = std::function<bool(const Phrase& said, std::span<const Event> events, const Recording& past)>;

// Registers statements about the events of a row. They pass unchecked if another source gives no period for the row.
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
    const auto fits_if_stated = [&](std::string_view name, std::uint64_t value) {
        return !said.has(name) || said.number(name) == value;
    };
    const bool has_command =
        !said.has("op") || said.text("op") == app::command_text(step->after().log.at(acted.index).command);
    // A text without {first} names at most one entry, so the event must not cover several.
    const bool has_all_entries = said.has("first") || acted.first == 0 || acted.first == acted.index;
    return has_command && has_all_entries && fits_if_stated("index", acted.index) &&
           fits_if_stated("first", acted.first) && fits_if_stated("term", acted.term) &&
           (!said.has("node") || said.node("node") == event.node) &&
           (!said.has("peer") || said.node("peer") == acted.peer);
}

// Registers statements that each of {nodes} took a step of this kind. If the text also has a {node}, that node took the
// steps, and {nodes} were its peers in them.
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
    const auto link_works = [&](raft::NodeId from, raft::NodeId to) {
        return !world.network.link(from, to).cut && world.network.link(from, to).loss_percent < 100;
    };
    raft::NodeSet reachable{event.node};
    for (const sim::Server& server : world.servers) {
        const raft::NodeId other = server.node.id;
        if (server.up && !server.paused && link_works(event.node, other) && link_works(other, event.node))
            reachable.insert(other);
    }
    return world.servers[event.node].node.configuration.quorum(reachable).is_reached();
}

// Registers statements that {nodes} made {count} attempts, in the terms {first} to {last}, while no majority could
// answer them.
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
        if (said.nodes("nodes") != nodes || terms.size() != said.number("count")) return false;
        return !said.has("first") || (said.number("first") == *terms.begin() &&
                                      said.number(said.has("last") ? "last" : "first") == *terms.rbegin());
    });
}

// Returns how many entries were committed during the events.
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
    add_futile_attempts(registry, {"alike.in_vain", "alike.in_vain_term"}, NodeEventKind::StartsElection);
    add_futile_attempts(registry, {"alike.asks_in_vain"}, NodeEventKind::RequestsPreVotes);
    add_row(registry, {"alike.votes_in_vain"}, [](const Phrase&, std::span<const Event> events, const Recording&) {
        return std::ranges::none_of(events, [](const Event& event) {
            const bool is_vote = event.is(NodeEventKind::GrantsVote) || event.is(NodeEventKind::CountsVote) ||
                                 event.is(NodeEventKind::AdoptsTerm);
            return is_vote && majority_can_answer(event);
        });
    });
    add_row(registry, {"alike.load", "alike.load_none"},
            [](const Phrase& said, std::span<const Event> events, const Recording& past) {
                return newly_committed(events, past) == (said.has("count") ? said.number("count") : 0);
            });
    add_row(registry, {"rounds.title"}, [](const Phrase& said, std::span<const Event> events, const Recording&) {
        std::set<sim::Time> rounds;
        for (const Event& event : events) {
            if (event.is(NodeEventKind::SendsHeartbeat) && !event.as<Acted>()->step->sent.empty())
                rounds.insert(event.at);
        }
        return rounds.size() == said.number("count");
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
    registry.rare({"alike.adopts", "alike.refusals"});
    registry.rare_in_one_form({"rounds.title"});
});

// --- Stories ---

// The subject of a story's line is its first event, and the detail is the time that it shows.
void check_stories(Moment& moment) {
    const history::ExpandedRows none;
    app::EventListCache cache;
    const app::EventListData& list = app::list_events(
        cache, moment.session().history(),
        {.now = moment.now(), .expanded = none, .limits = {10'000, 0}, .world = &moment.world()}, Moment::catalog());
    sim::Cursor cursor(moment.run().config);
    for (const app::ListedEvent& line : list.lines) {
        if (line.at < cursor.now()) throw std::logic_error("the lines are not sorted by time");
        cursor.play(sim::InputSequence(moment.run().inputs), line.at);
        const bool is_story = line.fold_key != 0;
        if (!is_story) continue;
        const Event* first = &moment.past().event(line.sentences.front().number);
        std::vector<std::string> texts = line.details;
        texts.push_back(line.sentences.front().title);
        for (const std::string& text : texts) {
            // Any other text is the sentence of one of its events.
            if (!phrases_in(text).front().key.starts_with("line.")) continue;
            moment.check(text, {.event = first, .world = &cursor.world(), .detail = line.at});
            moment.check(text, {.event = first, .detail = line.at});
        }
    }
}

// Returns whether a node has taken such a step since the story began.
bool has_acted(const Context& context, raft::NodeId node, NodeEventKind kind,
               const std::function<bool(const Event&, const Acted&)>& matches) {
    return std::ranges::any_of(
        context.moment.past().between(context.subject.event->at, context.world.now),
        [&](const Event& event) { return event.node == node && event.is(kind) && matches(event, *event.as<Acted>()); });
}

// Unlike std::all_of, returns false for an empty set.
bool holds_for_each(raft::NodeSet nodes, const std::function<bool(raft::NodeId)>& holds) {
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (nodes.contains(node) && !holds(node)) return false;
    }
    return !nodes.empty();
}

bool commits(const Recording& recording, const raft::Entry& request, sim::Time until = sim::kNever) {
    return std::ranges::any_of(recording.steps, [&](const auto& step) {
        if (step->world.now > until) return false;
        const raft::Node& node = step->after();
        for (raft::Index i = step->before.commit_index + 1; i <= std::min(node.commit_index, node.log.last_index());
             ++i) {
            if (node.log.at(i).client == request.client && node.log.at(i).request == request.request) return true;
        }
        return false;
    });
}

bool is_never_committed(const Context& context, const raft::Entry& request) {
    return !commits(context.moment.past(), request) && !commits(context.moment.future(), request);
}

int count_copies(const sim::World& world, const raft::NodeEvent& append, raft::NodeSet nodes) {
    return static_cast<int>(std::ranges::count_if(world.servers, [&](const sim::Server& server) {
        const raft::Log& log = sim::log_of(server);
        return nodes.contains(server.node.id) && append.index <= log.last_index() &&
               log.at(append.index) == append.entry;
    }));
}

// Registers a statement about the story's request. `is_true` gets the last event that appended it, and that node.
void add_entry_statement(Registry& registry, std::string_view key,
                         bool (*is_true)(const Phrase&, const raft::NodeEvent&, raft::NodeId, const Context&)) {
    registry.statement(key, [is_true](const Phrase& said, const Context& context) {
        const auto& request = std::get<sim::ClientEvent>(context.subject.event->payload);
        const Event* append = nullptr;
        for (const Event& event : context.moment.past().between(0, context.world.now)) {
            if (!event.is(NodeEventKind::AppendsRequest)) continue;
            const raft::Entry& entry = event.as<Acted>()->event.entry;
            if (entry.client == request.client && entry.request == request.request) append = &event;
        }
        return append != nullptr && said.text("op") == app::command_text(request.command) &&
               (!said.has("node") || said.node("node") == append->node) &&
               is_true(said, append->as<Acted>()->event, append->node, context);
    });
}

// Returns whether the client of the story has such an event for its request.
bool has_client_event(const Context& context,
                      const std::function<bool(const Event&, const sim::ClientEvent&)>& matches) {
    const auto& request = std::get<sim::ClientEvent>(context.subject.event->payload);
    return std::ranges::any_of(context.moment.past().between(0, context.world.now), [&](const Event& event) {
        const auto* other = event.as<sim::ClientEvent>();
        return other != nullptr && other->client == request.client && other->request == request.request &&
               matches(event, *other);
    });
}

void add_request_stories(Registry& registry) {
    using Append = const raft::NodeEvent&;
    add_entry_statement(registry, "line.committed",
                        [](const Phrase&, Append append, raft::NodeId, const Context& context) {
                            // With these flaws, an entry may be committed more than once.
                            const auto at = context.detail<sim::Time>();
                            const bool is_dated_late =
                                !may_replace_committed(context.moment.world().config.options) &&
                                !weakens_any(context.moment.world().config.options, {raft::Rule::AppendRequestOnce}) &&
                                commits(context.moment.past(), append.entry, at - 1);
                            return commits(context.moment.past(), append.entry, at) && !is_dated_late;
                        });
    add_entry_statement(registry, "line.lost", [](const Phrase&, Append append, raft::NodeId, const Context& context) {
        const sim::EntryId& committed = context.world.committed;
        return is_never_committed(context, append.entry) &&
               (committed.index >= append.index || committed.term > append.entry.term);
    });
    add_entry_statement(
        registry, "line.waits", [](const Phrase& said, Append append, raft::NodeId node, const Context& context) {
            const sim::Server& leader = context.world.servers[node];
            const raft::NodeSet members =
                leader.node.configuration.members.union_with(leader.node.configuration.old_members);
            return leader.up && leader.node.role == raft::Role::Leader && leader.node.commit_index < append.index &&
                   said.text("total") == std::to_string(members.size()) &&
                   said.text("count") == std::to_string(count_copies(context.world, append, members));
        });
    add_entry_statement(registry, "line.stranded",
                        [](const Phrase& said, Append append, raft::NodeId, const Context& context) {
                            const int nodes = context.world.node_count();
                            return said.text("total") == std::to_string(nodes) &&
                                   said.text("count") ==
                                       std::to_string(count_copies(context.world, append, raft::NodeSet::first(nodes)));
                        });
    registry.statement("line.returns", [](const Phrase& said, const Context& context) {
        return has_client_event(context, [&](const Event&, const sim::ClientEvent& event) {
            return event.kind == sim::ClientEvent::Kind::Done && said.text("op") == app::command_text(event.command) &&
                   said.text("result") == std::to_string(event.result);
        });
    });
    registry.statement("line.since", [](const Phrase& said, const Context& context) {
        const auto has_ended = [](const Event&, const sim::ClientEvent& event) {
            return event.kind >= sim::ClientEvent::Kind::Done;
        };
        return !has_client_event(context, has_ended) && has_client_event(context, [&](const Event& event,
                                                                                      const sim::ClientEvent& client) {
            return client.kind == sim::ClientEvent::Kind::Asks && said.text("time") == app::seconds_text(event.at);
        });
    });
    registry.statement("line.no_retry", [](const Phrase& said, const Context& context) {
        return has_client_event(context, [&](const Event& event, const sim::ClientEvent& client) {
            return said.number("client") == client.client && !sim::find_client(*event.world, client.client)->retries;
        });
    });
    registry.statement("line.across_partition", [](const Phrase& said, const Context& context) {
        return has_client_event(context, [&](const Event& event, const sim::ClientEvent& client) {
            if (client.kind != sim::ClientEvent::Kind::Redirected) return false;
            // In manual mode, a link may be cut after the event but at the same time.
            const auto separates_them = [&](const Event& other) {
                if (other.world == nullptr) return false;
                const sim::Groups groups = sim::groups_of(*other.world);
                return groups.by_node[said.node("node")] != groups.by_node[client.node];
            };
            const auto& reply = std::get<Transmitted>(context.moment.past().event(event.cause).payload);
            return reply.in_flight.message.from == said.node("node") && client.node == said.node("peer") &&
                   std::ranges::any_of(context.moment.past().between(event.at, event.at), separates_them);
        });
    });
}

void add_election_stories(Registry& registry) {
    registry.statement("line.wins", [](const Phrase& said, const Context& context) {
        return has_acted(context, said.node("node"), NodeEventKind::BecomesLeader,
                         [&](const Event& event, const Acted& acted) {
                             return acted.event.term == said.number("term") && event.at == context.detail<sim::Time>();
                         });
    });
    registry.statement("line.candidate", [](const Phrase& said, const Context& context) {
        return has_acted(context, said.node("node"), NodeEventKind::StartsElection,
                         [&](const Event& event, const Acted& acted) {
                             return acted.event.term == said.number("term") && event.at == context.detail<sim::Time>();
                         });
    });
    registry.statement("line.futile", [](const Phrase& said, const Context& context) {
        const auto is_futile = [](const Event& event, const Acted&) { return !majority_can_answer(event); };
        return holds_for_each(said.nodes("nodes"), [&](raft::NodeId node) {
            return has_acted(context, node, NodeEventKind::StartsElection, is_futile) ||
                   has_acted(context, node, NodeEventKind::RequestsPreVotes, is_futile);
        });
    });
}

void add_repair_stories(Registry& registry) {
    registry.statement("line.steps_down", [](const Phrase& said, const Context& context) {
        return has_acted(
            context, said.node("node"), NodeEventKind::StepsDown, [&](const Event& event, const Acted& acted) {
                return acted.step->before.role == raft::Role::Leader && event.at == context.detail<sim::Time>();
            });
    });
    registry.statements({"line.overwrites", "line.sends_missing"}, [](const Phrase& said, const Context& context) {
        const auto kind =
            said.key == "line.overwrites" ? NodeEventKind::RemovesConflict : NodeEventKind::AppendsEntries;
        return holds_for_each(said.nodes("nodes"), [&](raft::NodeId node) {
            return has_acted(context, node, kind, [&](const Event&, const Acted& acted) {
                return acted.step->message->from == said.node("node");
            });
        });
    });
}

const Registration kStoryLines([](Registry& registry) {
    registry.source("stories of the event list", check_stories);
    add_request_stories(registry);
    add_election_stories(registry);
    add_repair_stories(registry);
    // The clients of these runs retry. EventList.calls_a_write_lost_only_if_it_is_never_committed has ones that do not.
    registry.rare({"line.no_retry", "line.lost"});
});

} // namespace
} // namespace app_tests::statements
