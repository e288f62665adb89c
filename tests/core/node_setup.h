// Helpers for the tests of the rules: they create nodes in a given state, run steps and inspect the effects.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <vector>

#include "raft/core/node.h"
#include "raft/step_check/step_check.h"

namespace raft::testing {

inline constexpr NodeId A = 0;
inline constexpr NodeId B = 1;
inline constexpr NodeId C = 2;
inline constexpr NodeId D = 3;
inline constexpr NodeId E = 4;

inline constexpr ClientId kClient = 7;

// Returns the test entry for `index`: SET index, without a client.
inline Entry entry_of(Term term, Index index) {
    return {.term = term, .command = {Op::Set, static_cast<std::int64_t>(index)}, .client = 0, .request = 0};
}

// A log whose entries have these terms.
inline Log log_of(const std::vector<Term>& terms) {
    Log log;
    for (const Term term : terms)
        log.append(entry_of(term, log.last_index() + 1));
    return log;
}

inline std::vector<Term> terms_of(const Log& log) {
    std::vector<Term> terms;
    for (const Entry& entry : log.entries())
        terms.push_back(entry.term);
    return terms;
}

// Returns the entries after `prev` of a log with these terms, as a leader sends them.
inline LogSlice slice_after(Index prev, const std::vector<Term>& terms) {
    return log_of(terms).slice_from(prev + 1);
}

inline Options options_for(int nodes) {
    return {.nodes = static_cast<std::uint8_t>(nodes)};
}

inline Node follower(Term term, const std::vector<Term>& log = {}, int nodes = 5, NodeId id = A) {
    return start_from({.current_term = term, .log = log_of(log)}, id, options_for(nodes));
}

inline Node candidate(Term term, const std::vector<Term>& log = {}, int nodes = 5, NodeId id = A) {
    Node node = follower(term, log, nodes, id);
    node.role = Role::Candidate;
    node.voted_for = id;
    node.votes_granted.insert(id);
    return node;
}

// A leader that has just been elected and heard from no follower yet.
inline Node leader(Term term, const std::vector<Term>& log = {}, int nodes = 5, NodeId id = A) {
    Node node = follower(term, log, nodes, id);
    node.role = Role::Leader;
    node.voted_for = id;
    node.leader = id;
    for (NodeId peer = 0; peer < nodes; ++peer)
        node.next_index[peer] = node.log.last_index() + 1;
    node.match_index[id] = node.log.last_index();
    return node;
}

inline Node with_disabled(Rule rule, Node node) {
    node.options.disabled_rules.insert(rule);
    return node;
}

// Runs one step with fresh Effects and expects the step checks to pass.
inline Effects checked_step(Node& node, const Event& event) {
    const Node before = node;
    Effects out(TraceLevel::Facts);
    step(node, event, out);
    EXPECT_EQ(step_check::check_node(before, event, node), "");
    EXPECT_EQ(step_check::check_effects(before, event, node, out), "");
    return out;
}

inline Effects receive(Node& node, NodeId from, Term term, Body body) {
    const Message message{.from = from, .to = node.id, .term = term, .body = std::move(body)};
    return checked_step(node, Received{message});
}

inline Effects fire_timer(Node& node) {
    return checked_step(node, TimerFired{});
}

inline Effects send_request(Node& node, RequestNumber request, Command command = {Op::Set, 5},
                            ClientId client = kClient) {
    return receive(node, kClientSide, 0, ClientRequest{.client = client, .request = request, .command = command});
}

inline bool rule_held(const Effects& out, Rule rule) {
    return out.seen_held.contains(rule);
}
inline bool rule_failed(const Effects& out, Rule rule) {
    return out.seen_failed.contains(rule);
}

// The bodies of this kind among the messages that a step sends.
template <typename T>
std::vector<T> sent(const Effects& out) {
    std::vector<T> bodies;
    for (const Message& message : out.messages) {
        if (const T* body = std::get_if<T>(&message.body)) bodies.push_back(*body);
    }
    return bodies;
}

// Expects the step to have sent exactly one message, of this type, and returns it.
template <typename T>
T only_message(const Effects& out) {
    EXPECT_EQ(out.messages.size(), 1U);
    const std::vector<T> bodies = sent<T>(out);
    EXPECT_EQ(bodies.size(), 1U);
    return bodies.empty() ? T{} : bodies.front();
}

// Returns the first message of this type that the step sent to `to`, and expects there to be one.
template <typename T>
T sent_to(const Effects& out, NodeId to) {
    const auto found = std::ranges::find_if(out.messages, [&](const Message& message) {
        return message.to == to && std::holds_alternative<T>(message.body);
    });
    EXPECT_NE(found, out.messages.end());
    return found == out.messages.end() ? T{} : std::get<T>(found->body);
}

inline bool has_event(const Effects& out, NodeEventKind kind) {
    return std::ranges::any_of(out.events, [&](const NodeEvent& event) { return event.kind == kind; });
}

// The first event of this kind; there must be one.
inline NodeEvent event_of(const Effects& out, NodeEventKind kind) {
    const auto found = std::ranges::find_if(out.events, [&](const NodeEvent& event) { return event.kind == kind; });
    EXPECT_NE(found, out.events.end()) << name_of(kind);
    return found == out.events.end() ? NodeEvent{} : *found;
}

inline AppendEntries append_entries(Index prev, Term prev_term, Index commit, const std::vector<Term>& log) {
    return {
        .prev_log_index = prev, .prev_log_term = prev_term, .leader_commit = commit, .entries = slice_after(prev, log)};
}

// Returns the request with the entries after `prev` from a leader whose log has these terms.
inline AppendEntries request_from_log(const std::vector<Term>& terms, Index prev = 0, Index leader_commit = 0) {
    return {.prev_log_index = prev,
            .prev_log_term = log_of(terms).term_at(prev),
            .leader_commit = leader_commit,
            .entries = slice_after(prev, terms)};
}

inline AppendEntriesReply success_reply(Index match, Index prev = 0) {
    return {.success = true, .prev_log_index = prev, .match_index = match, .last_log_index = 0};
}

inline AppendEntriesReply mismatch_reply(Index prev, Index last) {
    return {.success = false, .prev_log_index = prev, .match_index = 0, .last_log_index = last};
}

// A leader of five nodes that has committed an entry of its own term.
inline Node leader_with(RuleSet extensions) {
    Node node = leader(3, {3});
    node.options.extensions = extensions;
    for (const NodeId peer : {B, C})
        receive(node, peer, 3, AppendEntriesReply{.success = true, .match_index = 1});
    EXPECT_EQ(node.commit_index, 1U);
    return node;
}

} // namespace raft::testing
