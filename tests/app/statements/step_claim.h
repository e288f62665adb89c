// What the predicates of node events and their reasons share: a phrase together with the step that it describes.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>
#include <variant>

#include "tests/app/statements/statement.h"

namespace app_tests::statements {

// Returns 0 if the log has no such entry.
inline raft::Term term_at(const raft::Log& log, raft::Index index) {
    return index <= log.last_index() ? log.term_at(index) : 0;
}

// These throw unless the phrase is the name of a rule, or of a mistake.
raft::Rule rule_named(const Phrase& name);
raft::Mistake mistake_named(const Phrase& name);

// Returns whether the node would have taken the step in another way without the mistake.
bool is_changed_by(const Step& step, raft::Mistake mistake);

// Returns the votes that the node has counted by the end of the step, even if it has won with them.
raft::NodeSet votes_counted(const Step& step);

struct StepClaim {
    const Phrase& said;
    const Context& context;
    const raft::NodeEvent& event; // only to tell the events of one step apart; its reason is not evidence
    const Step& step;
    const raft::Node& before = step.before;
    const raft::Node& after = step.after();

    std::uint64_t number(std::string_view name) const { return said.number(name); }
    // Returns whether the fact has this value. A text without the fact claims nothing about it.
    bool is(std::string_view name, std::uint64_t value) const { return !said.has(name) || number(name) == value; }
    bool names(std::string_view name, raft::NodeId node) const { return !said.has(name) || said.node(name) == node; }
    bool names(const raft::Command& command) const;

    // These throw if the step received no message, or one of another type.
    const raft::Message& message() const { return step.message.value(); }
    template <class Body>
    const Body& request() const {
        return std::get<Body>(message().body);
    }

    template <class Body>
    bool received() const {
        return step.message && std::holds_alternative<Body>(step.message->body);
    }
    template <class Body>
    bool received_from_peer() const {
        return received<Body>() && names("peer", message().from);
    }

    // Returns whether the step sends a message of this type that satisfies `wanted`, to {peer} if the text has one.
    template <class Body, class Wanted>
    bool sends(Wanted wanted) const {
        for (const raft::Message& sent : step.sent) {
            const auto* body = std::get_if<Body>(&sent.body);
            if (body != nullptr && (sent.to == raft::kClientSide || names("peer", sent.to)) && wanted(*body))
                return true;
        }
        return false;
    }
    template <class Body>
    bool sends() const {
        return sends<Body>([](const Body&) { return true; });
    }

    const sim::Server& server() const { return step.world.servers[step.node]; }
    bool is_disabled(raft::Rule rule) const { return after.options.disabled_rules.contains(rule); }
    bool leads() const { return before.role == raft::Role::Leader || after.role == raft::Role::Leader; }
    bool starts_election() const {
        return after.current_term == before.current_term + 1 && after.voted_for == step.node;
    }

    // Returns whether the log had this entry before the step. A node cannot compare what its snapshot covers.
    bool had_entry(raft::Index index, raft::Term term) const {
        return index < before.snapshot.last_index() ||
               (index <= before.log.last_index() && before.log.term_at(index) == term);
    }
    bool had_all_sent_entries() const;

    // Returns whether this was the follower's commit index before the event. One that commits too early does so twice
    // in a step.
    bool had_commit_index(raft::Index index) const {
        return index == before.commit_index ||
               (makes(before, raft::Mistake::CommitsOwnLastEntry) && index == before.log.last_index());
    }

    // Returns the nodes whose copies of the entry the leader has counted by the end of the step.
    raft::NodeSet copies_counted(raft::Index index) const;

    // Checks "{count} of {nodes} {deciders}; {needed} are needed", or as much of it as the text has, against the nodes
    // that agree and a configuration that was in use during the step. An empty `count` stands for no such fact.
    enum class Majority : std::uint8_t { Reached, Missed, Either };
    bool is_tally(std::string_view count, raft::NodeSet agreeing, Majority majority) const;
};

struct StepStatement {
    Keys keys;
    bool (*is_true)(const StepClaim& claim);
};

// {node} must be the node of the step. Only the source of events knows the step, so the copies of its sentences that
// other panels show are not checked again.
void add_step_statements(Registry& registry, std::initializer_list<StepStatement> statements);

// Returns a predicate that is only evaluated if the subject is an event, for the same reason.
Predicate about_event(
    const std::function<bool(const Phrase& said, const Event& event, const Context& context)>& is_true);

} // namespace app_tests::statements
