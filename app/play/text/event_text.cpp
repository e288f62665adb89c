#include "app/play/text/event_text.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <vector>

#include "app/framework/text/short_text.h"
#include "app/play/text/event_list_text.h"
#include "raft/core/foreign_command.h"
#include "raft/core/join.h"
#include "raft/core/message.h"
#include "render/scene/format.h"
#include "render/stage/message_text.h"
#include "render/timeline/mark_groups.h"

namespace app {

// --- Past events ---

namespace {

using raft::Fact;
using raft::NodeEventKind;
using render::Catalog;

// Returns whether all entries of the message are already in the log.
bool has_all_entries(const raft::NodeEvent& event) {
    const auto previous = value_of(event.reason, Fact::PrevIndex);
    return previous && *previous < event.index;
}

std::string event_key_for_name(std::string_view name) {
    return "event." + std::string(name);
}

// The key of the event's title. Some events have variants.
std::string node_event_key(const raft::NodeEvent& event, const Catalog& catalog) {
    std::string default_key = event_key(event.kind);
    const bool several = event.first < event.index;
    switch (event.kind) {
        case NodeEventKind::GrantsVote: return event.repeated ? "event.grants_vote_again" : default_key;
        case NodeEventKind::CountsVote:
            return event.ignored.contains(raft::Rule::LeadWithMajority) ? "event.counts_vote_again" : default_key;
        case NodeEventKind::BecomesLeader: return event.term == 0 ? "trace.becomes_leader" : default_key;
        case NodeEventKind::UsesMembers: return event.peer == raft::kNobody ? default_key : "trace.adds_learner";
        case NodeEventKind::RecognizesRetry:
            return is_superseded_request(event.reason) ? "event.recognises_old_request" : default_key;
        case NodeEventKind::RedirectsClient: return event.peer == raft::kNobody ? "event.knows_no_leader" : default_key;
        case NodeEventKind::AcceptsHeartbeat: return has_all_entries(event) ? "event.has_the_entries" : default_key;
        case NodeEventKind::AppendsRequest:
            if (event.entry.command.op == raft::Op::Members) return "event.appends_members";
            return event.entry.command == raft::kUnknownEntry.command ? "event.appends_untold_request" : default_key;
        case NodeEventKind::Applies: { // An imported trace does not report results, and a no-op has none.
            const raft::Op op = event.entry.command.op;
            if (op == raft::Op::Members) return "event.applies_members";
            return op == raft::Op::Other || op == raft::Op::NoOp ? "event.applies_without_answer" : default_key;
        }
        case NodeEventKind::AppendsEntries: return several ? "event.appends_several_entries" : default_key;
        case NodeEventKind::RemovesConflict:
            return event.ignored.contains(raft::Rule::RemoveConflicts) ? "event.truncates_log" : default_key;
        case NodeEventKind::MatchAdvances:
            return event.ignored.contains(raft::Rule::MatchWhatIsAcknowledged) ? "event.match_assumed" : default_key;
        case NodeEventKind::SkipsEntries: return several ? "event.leaves_several_entries_out" : default_key;
        case NodeEventKind::LearnsCommit: return several ? "event.learns_several_commits" : default_key;
        case NodeEventKind::IgnoresRule: {
            const std::string rule_variant = default_key + "." + std::string(raft::info(event.reason.rule).id);
            return catalog.contains(rule_variant) ? rule_variant : default_key;
        }
        default: return default_key;
    }
}

bool is_first_report(const history::Record& record) {
    return record.is(NodeEventKind::AdoptsTerm) && record.is(history::Record::kFirstReport);
}

// Returns the key of the text under an event for which an imported trace gives no reason.
std::string_view key_without_reason(const history::Record& record) {
    switch (static_cast<NodeEventKind>(record.subkind)) {
        case NodeEventKind::FallsSilent: return "trace.silent.means";
        case NodeEventKind::IsNamedLeader: return "trace.named_leader.means";
        case NodeEventKind::IsLostAsLeader: return "trace.lost_leader.means";
        case NodeEventKind::HasLostEntries: return "trace.lost_entries.means";
        case NodeEventKind::StartsFromBackup: return "trace.backup.means";
        default: return is_first_report(record) ? "trace.first_report.means" : "why.not_told";
    }
}

// Returns the key of a title that depends on the record's flags, or an empty string for other events.
std::string key_by_flags(const history::Record& record, int nodes) {
    if (is_first_report(record)) return "trace.is_in_term";
    // Only its reason can tell that an entry was removed because of a conflict.
    if (record.is(NodeEventKind::RemovesConflict) && !record.has_rule()) return "event.truncates_log";
    if (record.is(history::Record::kInParts)) return "event.sends_snapshot_part";
    if (!record.is(NodeEventKind::SendsHeartbeat)) return {};
    if (nodes == 1) return "event.sends_heartbeat_alone";
    if (record.is(history::Record::kAlone)) return "event.sends_heartbeat_to_nobody";
    if (record.waits_for_disk()) return "event.sends_heartbeat_later";
    return record.is(history::Record::kSnapshot) ? "event.sends_heartbeat_or_snapshot" : "event.sends_heartbeat";
}

// If a slow disk delays the event, returns the key of the text that says which effect is still pending. Otherwise
// returns "".
std::string_view waiting_key(const raft::NodeEvent& event, const history::Record& record) {
    if (!record.waits_for_disk() || record.is(history::Record::kAlone)) return "";
    const raft::NodeEventInfo info = raft::info(event.kind);
    if (info.is(raft::NodeEventInfo::Persists) && !event.repeated) return "why.not_on_disk";
    return info.is(raft::NodeEventInfo::SendsMessage) ? "why.not_sent" : "";
}

// Returns whether the event begins joint consensus after several new servers have caught up. It needs a text of its
// own, because its judgement names only one of them.
bool adds_several_servers(const raft::NodeEvent& event) {
    const bool caught_up = event.reason.rule == raft::Rule::CatchUpBeforeVoting && event.reason.held;
    if (!caught_up || event.entry.command.op != raft::Op::Members) return false;
    const raft::Configuration configuration = raft::configuration_of(event.entry.command);
    return configuration.is_joint() && configuration.members.without(configuration.old_members).size() > 1;
}

void describe_node_event(Sentence& sentence, const history::Page& page, const history::Record& record, int nodes,
                         const Catalog& catalog, Conditions conditions) {
    history::Decision decision = history::decision_of(page.node_event_of(record), {});
    if (conditions == Conditions::Deciding) decision.conditions = {};
    const raft::NodeEvent& event = decision.event;
    const bool has_command =
        event.entry.term != 0 || event.entry.command.op == raft::Op::Other || event.kind == NodeEventKind::UsesMembers;
    sentence.tone = history::importance_of(event.kind).tone;
    const std::string special_key = key_by_flags(record, nodes);
    sentence.title = catalog.fill(special_key.empty() ? node_event_key(event, catalog) : special_key,
                                  {{"node", node_name(sentence.node, catalog)},
                                   {"peer", node_name(event.peer, catalog)},
                                   {"term", std::to_string(event.term)},
                                   {"index", std::to_string(event.index)},
                                   {"first", std::to_string(event.first)},
                                   {"op", has_command ? command_or_term(event.entry, catalog) : std::string()},
                                   {"result", std::to_string(event.result)}});
    if (!record.has_rule() && !event.refused_by) {
        sentence.detail = catalog.get(key_without_reason(record));
        return;
    }
    // The node accepts the request because it is leader. It may not append anything yet, for example during a
    // leadership transfer.
    if (event.kind == NodeEventKind::ChangesMembers || event.kind == NodeEventKind::TransfersLeadership) {
        sentence.detail = judgement_text(event.reason, page.holders_of(record), nodes, catalog);
        return;
    }
    sentence.rule = event.disabled.empty() ? decision.rule() : decision.broken_rule;
    sentence.mistake = event.mistakes.first();
    sentence.citation = citation_of(decision, catalog);
    if (event.kind == NodeEventKind::IgnoresRule) { // The title already says that a rule is ignored.
        sentence.detail = ignored_judgement_text(event.reason, page.holders_of(record), nodes, catalog) +
                          flaws_text({}, event.mistakes, catalog);
        return;
    }
    sentence.detail = reason_text(decision, page.holders_of(record), nodes, catalog);
    if (adds_several_servers(event)) {
        sentence.detail = catalog.fill(
            "why.all_caught_up", {{"index", std::to_string(value_of(event.reason, Fact::CommitIndex).value_or(0))}});
    }
    sentence.detail += flaws_text(event.disabled, event.mistakes, catalog);
    const std::string_view waiting = waiting_key(event, record);
    if (!waiting.empty()) sentence.detail += catalog.get(waiting);
}

void describe_message(Sentence& sentence, const history::Page& page, const history::Record& record,
                      const Catalog& catalog) {
    const auto kind = static_cast<sim::MessageEvent::Kind>(record.subkind);
    sentence.tone = record.is(sim::MessageEvent::Kind::Lost) ? history::Tone::Trouble : history::Tone::Quiet;
    const auto endpoint_name = [&](raft::NodeId node) {
        return node == raft::kClientSide ? std::string(catalog.get("app.client")) : node_name(node, catalog);
    };
    const bool sent = record.is(sim::MessageEvent::Kind::Sent);
    sentence.title =
        catalog.fill(event_key_for_name(name_of(kind)), {{"type", std::string(raft::kBodyNames[record.body])},
                                                         {"from", endpoint_name(sent ? record.node : record.peer)},
                                                         {"to", endpoint_name(sent ? record.peer : record.node)}});
    if (!record.is(sim::MessageEvent::Kind::Lost)) return;
    const sim::LostBy cause = page.lost_by(record);
    if (cause == sim::LostBy::Nothing) return;
    sentence.detail = catalog.fill("lost." + std::string(name_of(cause)), {{"to", endpoint_name(record.node)}});
}

void describe_timer(Sentence& sentence, const history::Record& record, const Catalog& catalog) {
    const bool is_election_timer = static_cast<raft::Timer>(record.subkind) == raft::Timer::Election;
    sentence.tone = is_election_timer ? history::Tone::Candidate : history::Tone::Leader;
    const bool manual = record.is(history::Record::kManual);
    std::string_view key;
    if (is_election_timer) {
        key = manual ? "event.election_timer_by_hand" : "event.election_timer_fires";
    } else {
        key = manual ? "event.heartbeat_timer_by_hand" : "event.heartbeat_timer_fires";
    }
    sentence.title = catalog.fill(key, {{"node", node_name(sentence.node, catalog)}});
}

void describe_disk(Sentence& sentence, const history::Record& record, const Catalog& catalog) {
    sentence.tone = history::Tone::Quiet;
    const std::string vote = record.peer == raft::kNobody
                                 ? std::string(catalog.get("disk.no_vote"))
                                 : catalog.fill("disk.vote", {{"peer", node_name(record.peer, catalog)}});
    const std::string log = record.last == 0 ? std::string(catalog.get("disk.no_log"))
                                             : catalog.fill("disk.log", {{"index", std::to_string(record.last)}});
    sentence.title = catalog.fill("event.disk_written", {{"node", node_name(sentence.node, catalog)},
                                                         {"term", std::to_string(record.term)},
                                                         {"vote", vote},
                                                         {"log", log}});
}

std::string entries_text(raft::Index first, raft::Index last, const Catalog& catalog) {
    return catalog.fill(first == last ? "undone.entry" : "undone.entries",
                        {{"first", std::to_string(first)}, {"last", std::to_string(last)}});
}

// Describes what a stopped process lost because its slow disk had not written it. Empty if nothing was lost.
std::string unsaved_state_text(const sim::UnsavedState& unsaved, const Catalog& catalog) {
    std::vector<std::string> parts;
    if (unsaved.term != 0) parts.push_back(catalog.fill("undone.term", {{"term", std::to_string(unsaved.term)}}));
    if (unsaved.voted_for != raft::kNobody) {
        parts.push_back(catalog.fill("undone.vote", {{"peer", node_name(unsaved.voted_for, catalog)}}));
    }
    if (unsaved.last != 0) parts.push_back(entries_text(unsaved.first, unsaved.last, catalog));

    std::vector<std::string> clauses;
    if (!parts.empty())
        clauses.push_back(catalog.fill("undone.not_on_disk", {{"what", raft::join(parts, catalog.get("undone.and"))}}));
    if (unsaved.restored_last != 0) {
        const std::string restored = entries_text(unsaved.restored_first, unsaved.restored_last, catalog);
        clauses.push_back(catalog.fill("undone.back", {{"what", restored}}));
    }
    if (unsaved.messages != 0)
        clauses.push_back(catalog.fill("undone.messages", {{"count", std::to_string(unsaved.messages)}}));
    return raft::join(clauses, catalog.get("undone.then"));
}

void describe_client(Sentence& sentence, const sim::ClientEvent& event, const Catalog& catalog) {
    // In the enum, the kinds from Failed on are those of a request that ended without a result.
    const bool is_unsuccessful = event.kind >= sim::ClientEvent::Kind::Failed;
    sentence.tone = is_unsuccessful ? history::Tone::Trouble : history::Tone::Client;
    // An unanswered read has a text of its own, because a read changes nothing and may have no log entry.
    const bool is_unanswered_read = is_unsuccessful && event.command.op == raft::Op::Get;
    const std::string key = is_unanswered_read ? "event.client_unknown_read" : event_key_for_name(name_of(event.kind));
    sentence.title = catalog.fill(key, {{"client", std::to_string(event.client)},
                                        {"node", node_name(event.node, catalog)},
                                        {"op", command_text(event.command)},
                                        {"result", std::to_string(event.result)}});
}

// Returns the tone that gives the input the same colour as on the timeline.
history::Tone tone_of(const sim::Input& input) {
    switch (render::tone_of(input)) {
        case render::InputTone::Client: return history::Tone::Client;
        case render::InputTone::Timer: return history::Tone::Candidate;
        case render::InputTone::Fault: return history::Tone::Trouble;
        case render::InputTone::Harmless: break;
    }
    return history::Tone::Quiet;
}

// Describes an input that acts on a message, naming the message by type and direction instead of by number. Empty for
// other inputs.
std::string message_input_text(const history::Page& page, const history::Record& record, const Catalog& catalog) {
    const auto& referenced = page.referenced_message(record);
    if (!referenced) return {};
    const auto endpoint_name = [&](raft::NodeId node) {
        return node == raft::kClientSide ? std::string(catalog.get("app.client")) : node_name(node, catalog);
    };
    const std::string message = std::string(raft::kBodyNames[referenced->body]) + " " +
                                endpoint_name(referenced->from) + " → " + endpoint_name(referenced->to);
    const sim::Input& input = page.input_of(record);
    const auto* delay = std::get_if<sim::Delay>(&input);
    const std::string key = "input." + std::string(sim::name_of(input)) + "_named";
    return catalog.fill(key, {{"message", message}, {"time", delay == nullptr ? "" : render::milliseconds(delay->by)}});
}

void describe_input(Sentence& sentence, const history::Page& page, const history::Record& record, int nodes,
                    const Catalog& catalog) {
    const sim::Input& input = page.input_of(record);
    sentence.tone = tone_of(input);
    sentence.title = message_input_text(page, record, catalog);
    if (const auto* set = std::get_if<sim::SetTiming>(&input)) {
        sentence.title = timing_text(&page.timing_before(record), set->timing, catalog);
    }
    if (record.is_input<sim::Kill>() && record.is(history::Record::kReported))
        sentence.title = catalog.fill("trace.goes_down", {{"node", node_name(record.node, catalog)}});
    if (record.is_input<sim::FireTimer>() && record.role() != raft::Role::Leader)
        sentence.title = catalog.fill("input.times_out", {{"node", node_name(record.node, catalog)}});
    if (sentence.title.empty()) sentence.title = input_text(input, nodes, catalog);
    sentence.detail = unsaved_state_text(page.unsaved_state_of(record), catalog);
}

} // namespace

std::string event_key(NodeEventKind kind) {
    return event_key_for_name(raft::name_of(kind));
}

Sentence sentence_of(const history::Page& page, const history::Record& record, int nodes, const Catalog& catalog,
                     Conditions conditions) {
    Sentence sentence{.at = record.at, .number = page.number_of(record), .node = record.node};
    switch (record.kind) {
        case history::Record::Kind::NodeEvent:
            describe_node_event(sentence, page, record, nodes, catalog, conditions);
            break;
        case history::Record::Kind::Message: describe_message(sentence, page, record, catalog); break;
        case history::Record::Kind::Timer: describe_timer(sentence, record, catalog); break;
        case history::Record::Kind::Disk: describe_disk(sentence, record, catalog); break;
        case history::Record::Kind::Client: describe_client(sentence, page.client_event_of(record), catalog); break;
        case history::Record::Kind::Input: describe_input(sentence, page, record, nodes, catalog); break;
    }
    return sentence;
}

// --- Causes and effects ---

std::vector<Sentence> cause_sentences(const history::Run& run, const why::EventAt& event, sim::Time earliest,
                                      const Catalog& catalog, const why::Visit& on_cause) {
    const int nodes = run.config().options.nodes;
    std::vector<Sentence> causes;
    std::vector<std::size_t> input_indices; // indices of the causes that are inputs of the user
    bool previous_was_request = false;      // Whether the previous cause was a request sent by a client.
    why::each_cause(run, event, earliest, [&](const history::RecordedEvent& cause, std::uint64_t effect_number) {
        on_cause(cause, effect_number);
        if (cause.number() == event.number) return;
        const auto& [page, record] = cause;
        // The sender's event already describes the message; only a lost message is a cause of its own.
        if (record.kind == history::Record::Kind::Message && !record.is(sim::MessageEvent::Kind::Lost)) return;
        // "Sends heartbeats" already implies that the heartbeat timer fired.
        const bool is_heartbeat_timer = record.kind == history::Record::Kind::Timer &&
                                        !record.is(history::Record::kManual) &&
                                        static_cast<raft::Timer>(record.subkind) == raft::Timer::Heartbeat;
        if (is_heartbeat_timer && !causes.empty()) return;
        // The user's request input and the client's send happen at the same time, so show only the input.
        const bool is_request = record.kind == history::Record::Kind::Client &&
                                static_cast<sim::ClientEvent::Kind>(record.subkind) == sim::ClientEvent::Kind::Asks;
        const bool same_request =
            record.kind == history::Record::Kind::Input && previous_was_request && causes.back().at == record.at;
        previous_was_request = is_request;
        if (same_request) causes.pop_back();
        if (record.kind == history::Record::Kind::Input) input_indices.push_back(causes.size());
        causes.push_back(sentence_of(page, record, nodes, catalog));
    });
    // One user action may consist of several inputs. Use the sentence that describes the whole group.
    for (const std::size_t index : input_indices) {
        Sentence& cause = causes[index];
        const MomentText moment = text_of_moment(run.history(event.position.branch), cause.at, false, catalog);
        const auto group_sentence = std::ranges::find(moment.sentences, cause.number, &Sentence::number);
        if (group_sentence != moment.sentences.end()) cause = *group_sentence;
    }
    return causes;
}

std::vector<Sentence> effect_sentences(const history::History& history, const why::EventAt& event, sim::Time until,
                                       std::size_t max_count, const Catalog& catalog) {
    constexpr std::size_t kMaxSearched = 2'000;
    const int nodes = history.newest_world().node_count();
    std::vector<Sentence> effects;
    why::each_effect(history, event, until, kMaxSearched, [&](const history::RecordedEvent& effect) {
        if (effects.size() < max_count && !history::is_minor(effect.page, effect.record)) {
            effects.push_back(sentence_of(effect.page, effect.record, nodes, catalog));
        }
    });
    return effects;
}

// --- Possible next events ---

namespace {

// The key that says whether the message will arrive, in the current state of the world.
std::string_view arrival_key(const sim::InFlight& in_flight, const sim::World& world) {
    if (in_flight.lost) return in_flight.cut ? "hand.lost_by_cut" : "hand.lost_by_chance";
    const raft::NodeId to = in_flight.message.to;
    if (to == raft::kClientSide) return "hand.arrives";
    if (!world.servers[to].up) return "hand.lost_stopped";
    return world.servers[to].paused ? "hand.arrives_paused" : "hand.arrives";
}

std::string arrival_text(const sim::InFlight& in_flight, const sim::World& world, const Catalog& catalog) {
    const raft::Message& message = in_flight.message;
    const auto endpoint_name = [&](raft::NodeId node) {
        if (node != raft::kClientSide) return node_name(node, catalog);
        return client_name(raft::client_of(message), catalog);
    };
    return catalog.fill(arrival_key(in_flight, world), {{"from", endpoint_name(message.from)},
                                                        {"to", endpoint_name(message.to)},
                                                        {"what", render::message_texts(world, message, catalog).full}});
}

} // namespace

std::string next_event_text(const sim::Choice& choice, const sim::World& world, const Catalog& catalog) {
    if (const auto* deliver = std::get_if<sim::Deliver>(&choice.input)) {
        const sim::InFlight* in_flight = sim::find_message(world, deliver->message);
        return in_flight == nullptr ? std::string() : arrival_text(*in_flight, world, catalog);
    }
    if (const auto* write = std::get_if<sim::EndWrite>(&choice.input)) {
        return catalog.fill("hand.written", {{"node", node_name(write->node, catalog)}});
    }
    if (const auto* retry = std::get_if<sim::Retry>(&choice.input)) {
        const sim::Client* client = sim::find_client(world, retry->client);
        const bool waits = client != nullptr && client->state == sim::Client::State::Waiting;
        return catalog.fill(waits ? "hand.retry" : "hand.asks_next", {{"client", std::to_string(retry->client)}});
    }
    const auto& timer = std::get<sim::FireTimer>(choice.input);
    const bool leads = world.servers[timer.node].timer == raft::Timer::Heartbeat;
    return catalog.fill(leads ? "hand.heartbeat" : "hand.election", {{"node", node_name(timer.node, catalog)}});
}

} // namespace app
