#include "app/text/event_text.h"

#include <array>
#include <optional>
#include <string_view>
#include <vector>

#include "app/text/short_text.h"
#include "app/text/timing_text.h"
#include "raft/core/letters.h"
#include "raft/core/message_fields.h"
#include "render/short_words.h"
#include "render/timeline/notable.h"

namespace app {
namespace {

using raft::Fact;
using raft::NodeEventKind;
using render::Words;

// A message whose entries are all in the log already.
bool has_all_entries(const raft::NodeEvent& event) {
    const auto previous = value_of(event.by, Fact::PrevIndex);
    return previous && *previous < event.index;
}

std::string key_named(std::string_view name) {
    return "event." + std::string(name);
}

// The key of the event's title. Some events have variants.
std::string key_of(const raft::NodeEvent& event, const Words& words) {
    std::string usual = event_key(event.kind);
    const bool several = event.first < event.index;
    switch (event.kind) {
        case NodeEventKind::GrantsVote: return event.again ? "event.grants_vote_again" : usual;
        case NodeEventKind::RecognisesRetry: return is_passed(event.by) ? "event.recognises_old_request" : usual;
        case NodeEventKind::RedirectsClient: return event.peer == raft::kNobody ? "event.knows_no_leader" : usual;
        case NodeEventKind::AcceptsHeartbeat: return has_all_entries(event) ? "event.has_the_entries" : usual;
        case NodeEventKind::AppendsRequest:
            if (event.entry.command.op == raft::Op::Members) return "event.appends_members";
            return event.entry.command == raft::kUntoldEntry.command ? "event.appends_untold_request" : usual;
        case NodeEventKind::Applies: { // what other systems answer is not told, and a no-op has no answer
            const raft::Op op = event.entry.command.op;
            if (op == raft::Op::Members) return "event.applies_members";
            return op == raft::Op::Other || op == raft::Op::Nothing ? "event.applies_without_answer" : usual;
        }
        case NodeEventKind::AppendsEntries: return several ? "event.appends_several_entries" : usual;
        case NodeEventKind::LeavesEntriesOut: return several ? "event.leaves_several_entries_out" : usual;
        case NodeEventKind::LearnsCommit: return several ? "event.learns_several_commits" : usual;
        case NodeEventKind::IgnoresRule: {
            const std::string of_rule = usual + "." + std::string(raft::info(event.by.rule).id);
            return words.contains(of_rule) ? of_rule : usual;
        }
        default: return usual;
    }
}

// The key of an event in which a leader sends; empty for other events.
std::string key_of_sending(const sim::Record& record, int nodes) {
    if (record.is(sim::Record::kInParts)) return "event.sends_snapshot_part";
    if (!record.is(NodeEventKind::SendsHeartbeat)) return {};
    if (nodes == 1) return "event.sends_heartbeat_alone";
    if (record.is(sim::Record::kAlone)) return "event.sends_heartbeat_to_nobody";
    if (record.waits()) return "event.sends_heartbeat_later";
    return record.is(sim::Record::kSnapshot) ? "event.sends_heartbeat_or_snapshot" : "event.sends_heartbeat";
}

// While a slow disk delays the step: the key that says which effect of the event is still missing.
std::string_view waiting_key(const raft::NodeEvent& event, const sim::Record& record) {
    if (!record.waits() || record.is(sim::Record::kAlone)) return "";
    const raft::NodeEventInfo info = raft::info(event.kind);
    if (info.is(raft::NodeEventInfo::Persists) && !event.again) return "why.not_on_disk";
    return info.is(raft::NodeEventInfo::SendsMessage) ? "why.not_sent" : "";
}

// The last judgement before a request is appended is whether it is a retry. But the node appends it because it leads.
raft::NodeEvent event_of(const sim::Page& page, const sim::Record& record) {
    raft::NodeEvent event = page.deed_of(record);
    const bool appends = event.kind == NodeEventKind::AppendsRequest && event.by.rule == raft::Rule::AppendRequestOnce;
    if (appends && event.by.held && !event.ignored.contains(raft::Rule::AppendOnlyAsLeader)) {
        event.by = {.rule = raft::Rule::AppendOnlyAsLeader, .held = true, .facts = {}};
    }
    return event;
}

// Joint consensus begins when all new servers have caught up; the judgement names only one of them.
bool is_of_several_new_servers(const raft::NodeEvent& event) {
    const bool caught_up = event.by.rule == raft::Rule::CatchUpBeforeVoting && event.by.held;
    if (!caught_up || event.entry.command.op != raft::Op::Members) return false;
    const raft::Configuration configuration = raft::configuration_of(event.entry.command);
    return configuration.is_joint() && configuration.members.without(configuration.old_members).size() > 1;
}

void describe_node_event(Sentence& sentence, const sim::Page& page, const sim::Record& record, int nodes,
                         const Words& words) {
    const raft::NodeEvent event = event_of(page, record);
    const bool has_command = event.entry.term != 0 || event.entry.command.op == raft::Op::Other;
    sentence.tone = sim::importance_of(event.kind).tone;
    const std::string sending = key_of_sending(record, nodes);
    sentence.title = words.fill(sending.empty() ? key_of(event, words) : sending,
                                {{"node", node_name(sentence.node, words)},
                                 {"peer", node_name(event.peer, words)},
                                 {"term", std::to_string(event.term)},
                                 {"index", std::to_string(event.index)},
                                 {"first", std::to_string(event.first)},
                                 {"op", has_command ? command_text(event.entry.command) : std::string()},
                                 {"result", std::to_string(event.result)}});
    if (!record.says_why() && !event.refused_by) {
        sentence.detail = words.get("why.not_told");
        return;
    }
    // No rule decides that it counts. That the answer carries no later term is no reason.
    if (event.kind == NodeEventKind::CountsPreVote) return;
    // It takes note of the wish, because it leads. It may append nothing for now, such as while it hands over.
    if (event.kind == NodeEventKind::ChangesMembers || event.kind == NodeEventKind::HandsOver) {
        sentence.detail = judgement_text(event.by, page.stores_of(record), nodes, words);
        return;
    }
    sentence.citation = citation_of(event.by.rule, words);
    sentence.rule = event.refused_by.value_or(event.by.rule);
    if (event.kind == NodeEventKind::IgnoresRule) { // the title already says that the rule is off
        sentence.detail = ignored_judgement_text(event.by, page.stores_of(record), nodes, words);
        return;
    }
    // An election after a split vote follows from a rule for candidates (§5.2).
    if (event.kind == NodeEventKind::StartsElection && value_of(event.by, Fact::Votes)) {
        sentence.citation = std::string(words.get("box.candidates")) + " · §5.2";
    }
    if (event.kind == NodeEventKind::InstallsSnapshot && event.by.rule == raft::Rule::KeepLogBehindSnapshot) {
        sentence.citation = std::string(words.get("box.install_snapshot")) + " 7, 8 · §7"; // what follows if 6 does not
    }
    sentence.detail = judgement_text(event.by, page.stores_of(record), nodes, words);
    if (event.refused_by) {
        sentence.detail = words.get(refusal_key(*event.refused_by));
        sentence.citation = citation_of(*event.refused_by, words);
    }
    if (is_of_several_new_servers(event)) {
        sentence.detail = words.fill("why.all_caught_up",
                                     {{"index", std::to_string(value_of(event.by, Fact::CommitIndex).value_or(0))}});
    }
    sentence.detail += ignored_text(event.ignored, words);
    const std::string_view waiting = waiting_key(event, record);
    if (!waiting.empty()) sentence.detail += words.get(waiting);
}

void describe_message(Sentence& sentence, const sim::Page& page, const sim::Record& record, const Words& words) {
    const auto kind = static_cast<sim::MessageEvent::Kind>(record.what);
    sentence.tone = record.is(sim::MessageEvent::Kind::Lost) ? sim::Tone::Trouble : sim::Tone::Quiet;
    const auto end = [&](raft::NodeId node) {
        return node == raft::kClientSide ? std::string(words.get("app.client")) : node_name(node, words);
    };
    const bool sent = record.is(sim::MessageEvent::Kind::Sent);
    sentence.title = words.fill(key_named(name_of(kind)), {{"type", std::string(raft::kBodyNames[record.body])},
                                                           {"from", end(sent ? record.node : record.peer)},
                                                           {"to", end(sent ? record.peer : record.node)}});
    if (!record.is(sim::MessageEvent::Kind::Lost)) return;
    const sim::LostBy by = page.lost_by(record);
    if (by == sim::LostBy::Nothing) return;
    sentence.detail = words.fill("lost." + std::string(name_of(by)), {{"to", end(record.node)}});
}

void describe_timer(Sentence& sentence, const sim::Record& record, const Words& words) {
    const bool election = static_cast<raft::Timer>(record.what) == raft::Timer::Election;
    sentence.tone = election ? sim::Tone::Candidate : sim::Tone::Leader;
    const bool by_hand = record.is(sim::Record::kByHand);
    const std::string_view key = election ? (by_hand ? "event.election_timer_by_hand" : "event.election_timer_fires")
                                          : (by_hand ? "event.heartbeat_timer_by_hand" : "event.heartbeat_timer_fires");
    sentence.title = words.fill(key, {{"node", node_name(sentence.node, words)}});
}

void describe_disk(Sentence& sentence, const sim::Record& record, const Words& words) {
    sentence.tone = sim::Tone::Quiet;
    const std::string vote = record.peer == raft::kNobody
                                 ? std::string(words.get("disk.no_vote"))
                                 : words.fill("disk.vote", {{"peer", node_name(record.peer, words)}});
    const std::string log = record.last == 0 ? std::string(words.get("disk.no_log"))
                                             : words.fill("disk.log", {{"index", std::to_string(record.last)}});
    sentence.title = words.fill("event.disk_written", {{"node", node_name(sentence.node, words)},
                                                       {"term", std::to_string(record.term)},
                                                       {"vote", vote},
                                                       {"log", log}});
}

std::string entries_text(raft::Index first, raft::Index last, const Words& words) {
    return words.fill(first == last ? "undone.entry" : "undone.entries",
                      {{"first", std::to_string(first)}, {"last", std::to_string(last)}});
}

// What a stopped process lost because its slow disk had not written it; empty if nothing was lost.
std::string lost_text(const sim::Undone& undone, const Words& words) {
    std::vector<std::string> parts;
    if (undone.term != 0) parts.push_back(words.fill("undone.term", {{"term", std::to_string(undone.term)}}));
    if (undone.voted_for != raft::kNobody) {
        parts.push_back(words.fill("undone.vote", {{"peer", node_name(undone.voted_for, words)}}));
    }
    if (undone.last != 0) parts.push_back(entries_text(undone.first, undone.last, words));
    std::string text;
    const auto add = [&](const std::string& more) {
        text += std::string(text.empty() ? "" : words.get("undone.and")) + more;
    };
    for (const std::string& part : parts)
        add(part);
    if (!text.empty()) text = words.fill("undone.not_on_disk", {{"what", text}});
    if (undone.back_last != 0) {
        text += text.empty() ? "" : words.get("undone.then");
        text += words.fill("undone.back", {{"what", entries_text(undone.back_first, undone.back_last, words)}});
    }
    if (undone.messages != 0) {
        text += text.empty() ? "" : words.get("undone.then");
        text += words.fill(undone.messages == 1 ? "undone.message" : "undone.messages",
                           {{"count", std::to_string(undone.messages)}});
    }
    return text;
}

void describe_client(Sentence& sentence, const sim::ClientEvent& event, const Words& words) {
    const bool answered = event.kind < sim::ClientEvent::Kind::Failed;
    sentence.tone = answered ? sim::Tone::Client : sim::Tone::Trouble;
    // A read changes nothing, and may not need an entry.
    const bool unread = !answered && event.command.op == raft::Op::Get;
    const std::string key = unread ? "event.client_unknown_read" : key_named(name_of(event.kind));
    sentence.title = words.fill(key, {{"client", std::to_string(event.client)},
                                      {"node", node_name(event.node, words)},
                                      {"op", command_text(event.command)},
                                      {"result", std::to_string(event.result)}});
}

// The same colours as on the timeline.
sim::Tone tone_of(const sim::Input& input) {
    switch (render::tone_of(input)) {
        case render::InputTone::Client: return sim::Tone::Client;
        case render::InputTone::Timer: return sim::Tone::Candidate;
        case render::InputTone::Trouble: return sim::Tone::Trouble;
        case render::InputTone::Harmless: break;
    }
    return sim::Tone::Quiet;
}

// What the user did to a message, named by type and direction instead of its number; empty if the input is not about a
// message.
std::string message_input_text(const sim::Page& page, const sim::Record& record, const Words& words) {
    const auto& subject = page.message_meant(record);
    if (!subject) return {};
    const auto end = [&](raft::NodeId node) {
        return node == raft::kClientSide ? std::string(words.get("app.client")) : node_name(node, words);
    };
    const std::string message =
        std::string(raft::kBodyNames[subject->body]) + " " + end(subject->from) + " → " + end(subject->to);
    const sim::Input& input = page.input_of(record);
    const auto* delay = std::get_if<sim::Delay>(&input);
    const std::string key = "input." + std::string(sim::name_of(input)) + "_named";
    return words.fill(key, {{"message", message}, {"time", delay == nullptr ? "" : render::milliseconds(delay->by)}});
}

void describe_input(Sentence& sentence, const sim::Page& page, const sim::Record& record, int nodes,
                    const Words& words) {
    const sim::Input& input = page.input_of(record);
    sentence.tone = tone_of(input);
    sentence.title = message_input_text(page, record, words);
    if (const auto* set = std::get_if<sim::SetTiming>(&input)) {
        sentence.title = timing_text(&page.timing_before(record), set->timing, words);
    }
    if (sentence.title.empty()) sentence.title = input_text(input, nodes, words);
    sentence.detail = lost_text(page.undone_of(record), words);
}

} // namespace

std::string refusal_key(raft::Rule rule) {
    return "refusal." + std::string(raft::info(rule).id);
}

std::string event_key(NodeEventKind kind) {
    return key_named(raft::name_of(kind));
}

Sentence sentence_of(const sim::Page& page, const sim::Record& record, int nodes, const Words& words) {
    Sentence sentence{.at = record.at, .number = page.number_of(record), .node = record.node};
    switch (record.kind) {
        case sim::Record::Kind::Deed: describe_node_event(sentence, page, record, nodes, words); break;
        case sim::Record::Kind::Message: describe_message(sentence, page, record, words); break;
        case sim::Record::Kind::Timer: describe_timer(sentence, record, words); break;
        case sim::Record::Kind::Disk: describe_disk(sentence, record, words); break;
        case sim::Record::Kind::Client: describe_client(sentence, page.client_of(record), words); break;
        case sim::Record::Kind::Taken: describe_input(sentence, page, record, nodes, words); break;
    }
    return sentence;
}

} // namespace app
