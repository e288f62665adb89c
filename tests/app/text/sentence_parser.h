// Parses sentences back into a catalog text and its values, and provides the state of the world against which they are
// checked.
#pragma once

#include <charconv>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "raft/core/node.h"
#include "raft/sim/world.h"
#include "render/catalog.h"

namespace app_tests {

// The values of the placeholders of a text: {node}, {index}…
class Values {
  public:
    std::string& operator[](std::string_view name) { return values_[std::string(name)]; }
    const std::string& text(std::string_view name) const { return values_.at(std::string(name)); }
    std::uint64_t number(std::string_view name) const {
        const std::string& digits = text(name);
        std::uint64_t value = ~std::uint64_t{0};
        std::from_chars(digits.data(), digits.data() + digits.size(), value);
        return value;
    }
    raft::NodeId node(std::string_view name) const {
        const std::string& value = text(name);
        return value.size() == 1 ? static_cast<raft::NodeId>(value[0] - 'A') : raft::kNobody;
    }

  private:
    std::map<std::string, std::string> values_;
};

// Returns whether the value of this placeholder may consist of several words.
inline bool may_have_spaces(std::string_view placeholder) {
    for (const std::string_view name :
         {"op",     "who_stores", "candidate_end", "own_end", "what",     "vote",      "log",     "rule",
          "groups", "link",       "where",         "range",   "election", "heartbeat", "latency", "disk",
          "to",     "voters",     "both",          "holders", "rules"}) {
        if (placeholder == name) return true;
    }
    return false;
}

// Returns the values with which `pattern` produces `sentence`, or nullopt if it cannot.
inline std::optional<Values> parse_sentence(std::string_view pattern, std::string_view sentence) {
    Values values;
    while (true) {
        const std::size_t open = pattern.find('{');
        const std::string_view literal = pattern.substr(0, open);
        if (!sentence.starts_with(literal)) return std::nullopt;
        sentence.remove_prefix(literal.size());
        if (open == std::string_view::npos) return sentence.empty() ? std::optional(values) : std::nullopt;
        const std::size_t close = pattern.find('}', open);
        const std::string_view placeholder = pattern.substr(open + 1, close - open - 1);
        pattern.remove_prefix(close + 1);
        const std::string_view next = pattern.substr(0, pattern.find('{'));
        const std::size_t end = next.empty() && pattern.empty() ? sentence.size() : sentence.find(next);
        if (end == std::string_view::npos || end == 0) return std::nullopt;
        const std::string value(sentence.substr(0, end));
        if (!may_have_spaces(placeholder) && value.find(' ') != std::string::npos) return std::nullopt;
        std::string& stored = values[placeholder];
        if (!stored.empty() && stored != value) return std::nullopt;
        stored = value;
        sentence.remove_prefix(end);
    }
}

// What is known when a sentence is produced, without the engine's reasons.
struct SentenceContext {
    const sim::World& world;      // The world after the event.
    sim::NodeId node;             // The node that the sentence is about.
    const raft::Node& before;     // The node before the step.
    const raft::Message* message; // The message that began the step, or nullptr.

    const raft::Node& after() const { return world.servers[node].node; }
    const raft::Disk& disk() const { return world.servers[node].disk; }
    template <class Body>
    const Body* received() const {
        return message == nullptr ? nullptr : std::get_if<Body>(&message->body);
    }
    bool all_rules_enabled() const { return world.config.options.disabled_rules.empty(); }
};

inline raft::Term term_at(const raft::Log& log, raft::Index index) {
    return index >= 1 && index <= log.last_index() ? log.term_at(index) : 0;
}

// Returns the number of disks that hold the entry.
inline int disks_with(const sim::World& world, raft::Index index, raft::Term term) {
    int count = 0;
    for (const sim::Server& server : world.servers)
        count += term_at(server.disk.log, index) == term ? 1 : 0;
    return count;
}

// Returns whether the message refuses a vote request from an earlier term than its own.
inline bool answers_an_earlier_election(const SentenceContext& context) {
    const auto* reply = context.received<raft::RequestVoteReply>();
    return reply != nullptr && !reply->vote_granted && reply->refused_by == raft::Rule::VoteOnlyInCurrentTerm;
}

inline bool has_unsaved_state(const SentenceContext& context) {
    return !raft::is_on_disk(context.after(), context.disk());
}

// Maps the key of each catalog text that a sentence may use to a check of whether it is true.
using TextCheck = bool (*)(const SentenceContext&, const Values&);
using TextChecks = std::map<std::string, TextCheck, std::less<>>;
const TextChecks& event_checks();
const TextChecks& reason_checks();

} // namespace app_tests
