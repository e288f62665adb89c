#include "raft/lesson/condition.h"

#include <algorithm>

#include "raft/core/join.h"
#include "raft/file/export/state_json.h"
#include "raft/file/scenario/config_json.h"
#include "raft/file/scenario/initial_state_json.h"
#include "raft/sim/input_fields.h"

namespace lesson::inline abi {

// --- Evaluating ---

namespace {

bool same_entry(const raft::Entry& a, const raft::Entry& b) {
    return a.term == b.term && a.command == b.command;
}

template <class T>
bool is_unset_or_equal(const std::optional<T>& expected, const T& actual) {
    return !expected || *expected == actual;
}

bool matches_description(const NodesAre& condition, const sim::Server& server) {
    const raft::Node& node = server.node;
    const raft::Index last = node.log.last_index();
    if (!is_unset_or_equal(condition.up, server.up) || !is_unset_or_equal(condition.paused, server.paused))
        return false;
    if (condition.role && (!server.up || node.role != *condition.role)) return false;
    if (!is_unset_or_equal(condition.term, node.current_term) ||
        !is_unset_or_equal(condition.voted_for, node.voted_for))
        return false;
    if (condition.value && (!server.up || node.machine.value != *condition.value)) return false;
    if (!is_unset_or_equal(condition.commit, node.commit_index)) return false;
    if (condition.min_commit && node.commit_index < *condition.min_commit) return false;
    if (condition.min_last_index && last < *condition.min_last_index) return false;
    if (!is_unset_or_equal(condition.uncommitted, last - std::min(node.commit_index, last))) return false;
    if (!is_unset_or_equal(condition.votes, static_cast<std::uint64_t>(node.votes_granted.size()))) return false;
    if (condition.log && !std::ranges::equal(node.log.entries(), condition.log->entries, same_entry)) return false;
    if (!condition.has_entry) return true;
    const NodesAre::HasEntry& expected = *condition.has_entry;
    return expected.index <= last && same_entry(node.log.at(expected.index), expected.entry);
}

// Counts the nodes or messages that the condition describes.
int count_of(const RoleCount& condition, const sim::World& world) {
    return static_cast<int>(std::ranges::count_if(
        world.servers, [&](const sim::Server& server) { return server.up && server.node.role == condition.role; }));
}

int count_of(const InFlight& condition, const sim::World& world) {
    const sim::MessagesInFlight& in_flight = world.network.in_flight();
    return static_cast<int>(std::ranges::count_if(in_flight, [&](const sim::InFlight* candidate) {
        return !candidate->lost && matches(condition.message, candidate->message, world);
    }));
}

struct Evaluate {
    const StepProgress& progress;

    bool operator()(const NodesAre& condition) const {
        const sim::World& world = progress.world;
        const raft::NodeSet group = members(condition.group, world);
        int matching = 0;
        for (const sim::Server& server : world.servers) {
            if (group.contains(server.node.id) && matches_description(condition, server)) ++matching;
        }
        if (condition.group.kind == Group::Kind::Majority)
            return matching >= raft::majority_of(sim::configuration_of(world).members.size());
        return matching > 0 && matching == group.size();
    }
    bool operator()(const RoleCount& condition) const {
        return condition.number == count_of(condition, progress.world);
    }
    bool operator()(const ClientIs& condition) const {
        const sim::Client* client = sim::find_client(progress.world, condition.client);
        return client != nullptr && client->state == condition.state &&
               is_unset_or_equal(condition.result, client->result);
    }
    bool operator()(const LogsAgree& condition) const {
        const raft::NodeSet group = members(condition.group, progress.world);
        const raft::Log* first = nullptr;
        for (const sim::Server& server : progress.world.servers) {
            if (!group.contains(server.node.id)) continue;
            if (first == nullptr) first = &server.node.log;
            if (!std::ranges::equal(first->entries(), server.node.log.entries(), same_entry)) return false;
        }
        return first != nullptr; // false for an empty group
    }
    bool operator()(const InFlight& condition) const {
        const int count = count_of(condition, progress.world);
        return condition.count ? count == *condition.count : count > 0;
    }
    bool operator()(const LinksAre& condition) const {
        const auto nodes = static_cast<raft::NodeId>(progress.world.node_count());
        const auto in_one_group = [&](raft::NodeId a, raft::NodeId b) {
            return std::ranges::any_of(condition.groups,
                                       [&](raft::NodeSet group) { return group.contains(a) && group.contains(b); });
        };
        for (raft::NodeId from = 0; from < nodes; ++from) {
            for (raft::NodeId to = 0; to < nodes; ++to) {
                if (from == to) continue;
                const bool should_be_cut = !in_one_group(from, to);
                if (progress.world.network.link(from, to).cut != should_be_cut) return false;
            }
        }
        return true;
    }
    bool operator()(const ClaimIs& condition) const {
        // The UI does not offer SurvivesFailure while a rule is disabled, but a lesson may still wait for it.
        const bool is_always_applicable = std::holds_alternative<why::SurvivesFailure>(condition.claim);
        return (is_always_applicable || why::is_applicable(condition.claim, progress.world)) &&
               why::is_true(condition.claim, progress.world);
    }
    bool operator()(const Happened& condition) const {
        const int count = progress.event_counts.count(condition);
        return condition.count ? count == *condition.count : count > 0;
    }
    bool operator()(const AllOf& condition) const {
        return std::ranges::all_of(condition.parts, [this](const Condition& part) { return std::visit(*this, part); });
    }
    bool operator()(const AnyOf& condition) const {
        return std::ranges::any_of(condition.parts, [this](const Condition& part) { return std::visit(*this, part); });
    }
    bool operator()(const Not& condition) const { return !std::visit(*this, condition.part.front()); }
};

} // namespace

bool operator==(const AllOf& a, const AllOf& b) {
    return a.parts == b.parts;
}
bool operator==(const AnyOf& a, const AnyOf& b) {
    return a.parts == b.parts;
}
bool operator==(const Not& a, const Not& b) {
    return a.part == b.part;
}

bool holds(const Condition& condition, const StepProgress& progress) {
    return std::visit(Evaluate{progress}, condition);
}

// --- Counting events ---

namespace {

// The facts of an event that a Happened condition can test.
struct EventFacts {
    raft::NodeId peer = raft::kNobody;
    raft::Index index = 0;
    raft::Term term = 0;
    std::optional<raft::Rule> rule;
    bool held = false;
    raft::ClientId client = 0;
    const raft::Message* message = nullptr;
};

struct CollectFacts {
    EventFacts& facts;

    void operator()(const sim::NodeActed& acted) const {
        facts.peer = acted.event.peer;
        facts.index = acted.event.index;
        facts.term = acted.event.term;
        facts.rule = acted.event.reason.rule;
        facts.held = acted.event.reason.held;
    }
    void operator()(const sim::MessageEvent& message) const {
        facts.term = message.in_flight.message.term;
        facts.message = &message.in_flight.message;
    }
    void operator()(const sim::ClientEvent& client) const {
        facts.client = client.client;
        facts.peer = client.node;
    }
    void operator()(const sim::TimerFiredEvent&) const {}
    void operator()(const sim::DiskWritten&) const {}
    void operator()(const sim::InputApplied&) const {}
};

EventFacts facts_of(const sim::World& world, const sim::TraceEvent& event) {
    EventFacts facts;
    if (event.node < world.servers.size()) facts.term = world.servers[event.node].node.current_term;
    std::visit(CollectFacts{facts}, event.payload);
    return facts;
}

bool is_among(const Group& group, raft::NodeId node, const sim::World& world) {
    return node < raft::kMaxNodes && members(group, world).contains(node);
}

bool matches_event(const Happened& pattern, const EventFacts& facts, const sim::World& world,
                   const sim::TraceEvent& event) {
    if (pattern.node && !is_among(*pattern.node, event.node, world)) return false;
    if (!is_unset_or_equal(pattern.peer, facts.peer) || !is_unset_or_equal(pattern.index, facts.index) ||
        !is_unset_or_equal(pattern.term, facts.term))
        return false;
    if (pattern.rule && facts.rule != pattern.rule) return false;
    if (!is_unset_or_equal(pattern.held, facts.held) || !is_unset_or_equal(pattern.client, facts.client)) return false;
    if (pattern.message == MessagePattern{}) return true;
    return facts.message != nullptr && matches(pattern.message, *facts.message, world);
}

} // namespace

void EventCounter::listen_for(const Condition& condition) {
    if (const auto* pattern = std::get_if<Happened>(&condition)) {
        if (std::ranges::find(counters_, *pattern, &Counter::pattern) == counters_.end())
            counters_.push_back({*pattern});
    } else if (const auto* all = std::get_if<AllOf>(&condition)) {
        for (const Condition& part : all->parts)
            listen_for(part);
    } else if (const auto* any = std::get_if<AnyOf>(&condition)) {
        for (const Condition& part : any->parts)
            listen_for(part);
    } else if (const auto* negation = std::get_if<Not>(&condition)) {
        listen_for(negation->part.front());
    }
}

void EventCounter::operator()(const sim::World& world, const sim::TraceEvent& event) {
    const std::string_view name = sim::name_of(event);
    for (Counter& counter : counters_) {
        if (counter.pattern.name == name && matches_event(counter.pattern, facts_of(world, event), world, event))
            ++counter.count;
    }
}

void EventCounter::reset_counts() {
    for (Counter& counter : counters_)
        counter.count = 0;
}

int EventCounter::count(const Happened& pattern) const {
    const auto counter = std::ranges::find(counters_, pattern, &Counter::pattern);
    return counter == counters_.end() ? 0 : counter->count;
}

std::vector<int> EventCounter::capped_counts() const {
    std::vector<int> counts;
    counts.reserve(counters_.size());
    for (const Counter& counter : counters_)
        counts.push_back(std::min(counter.count, counter.pattern.count.value_or(0) + 1));
    return counts;
}

bool is_event_name(std::string_view name) {
    const auto is_in = [&](const auto& names) { return std::ranges::find(names, name) != names.end(); };
    return is_in(raft::kNodeEventNames) || is_in(sim::kMessageEventNames) || is_in(sim::kClientEventNames) ||
           name == sim::kTimerFires || name == sim::kDiskWritten ||
           sim::any_input_kind([&]<class Kind>(const Kind*) { return name == sim::InputSchema<Kind>::kName; });
}

// --- Explaining a failure ---

namespace {

std::string number_text(std::uint64_t n) {
    return std::to_string(n);
}

// Shows only the newest entries: a long log would hide the rest of the message.
std::string log_text(const raft::Log& log) {
    constexpr raft::Index kMaxListed = 8;
    const raft::Index last = log.last_index();
    if (last == 0) return "[]";
    std::vector<std::string> entries;
    if (last > kMaxListed) entries.emplace_back("…");
    for (raft::Index index = last > kMaxListed ? last - kMaxListed + 1 : 1; index <= last; ++index)
        entries.push_back(file::write_entry_text(log.at(index)));
    return '[' + raft::join(entries, ", ") + ']';
}

std::string log_entry_text(const raft::Log& log, raft::Index index) {
    const std::string label = "entry " + number_text(index);
    return index > log.last_index() ? "no " + label : label + " \"" + file::write_entry_text(log.at(index)) + '"';
}

std::string role_text(const sim::Server& server) {
    return server.up ? std::string(file::name_of(server.node.role)) : "down";
}

std::string vote_text(const raft::Node& node, const sim::NodeNames& names) {
    return node.voted_for == raft::kNobody ? "voted for nobody" : "voted for " + names.of(node.voted_for);
}

// Describes a node, but only the properties that the condition refers to.
std::string server_text(const NodesAre& condition, const sim::Server& server, const sim::NodeNames& names) {
    const raft::Node& node = server.node;
    const raft::Index last = node.log.last_index();
    std::vector<std::string> parts;
    if (condition.role || !server.up) parts.push_back(role_text(server));
    if (condition.up && server.up) parts.emplace_back("up");
    if (condition.paused) parts.emplace_back(server.paused ? "paused" : "not paused");
    if (condition.term) parts.push_back("of term " + number_text(node.current_term));
    if (condition.voted_for) parts.push_back(vote_text(node, names));
    if (condition.value && server.up) parts.push_back("at value " + std::to_string(node.machine.value));
    if (condition.commit || condition.min_commit) parts.push_back("commit index " + number_text(node.commit_index));
    if (condition.min_last_index) parts.push_back("last index " + number_text(last));
    if (condition.uncommitted) {
        parts.push_back(number_text(last - std::min(node.commit_index, last)) + " uncommitted");
    }
    if (condition.votes) parts.push_back(number_text(static_cast<std::uint64_t>(node.votes_granted.size())) + " votes");
    if (condition.log) parts.push_back("log " + log_text(node.log));
    if (condition.has_entry) parts.push_back(log_entry_text(node.log, condition.has_entry->index));
    return names.of(node.id) + ": " + (parts.empty() ? "there" : raft::join(parts, ", "));
}

struct DescribeActual {
    const StepProgress& progress;

    std::string name(raft::NodeId node) const { return progress.world.config.names.of(node); }

    std::string operator()(const NodesAre& condition) const {
        const raft::NodeSet group = members(condition.group, progress.world);
        std::vector<std::string> nodes;
        for (const sim::Server& server : progress.world.servers) {
            if (group.contains(server.node.id))
                nodes.push_back(server_text(condition, server, progress.world.config.names));
        }
        if (!nodes.empty()) return raft::join(nodes, "; ");
        return condition.group.kind == Group::Kind::Leader ? "there is no leader" : "no node is running";
    }
    std::string operator()(const RoleCount& condition) const {
        return "in the role " + std::string(file::name_of(condition.role)) + ": " +
               std::to_string(count_of(condition, progress.world));
    }
    std::string operator()(const ClientIs& condition) const {
        const std::string label = "client " + std::to_string(condition.client);
        const sim::Client* client = sim::find_client(progress.world, condition.client);
        if (client == nullptr) return "there is no " + label;
        const std::string state = label + ": " + std::string(file::name_of(client->state));
        return client->state == sim::Client::State::Done ? state + ", result " + std::to_string(client->result) : state;
    }
    std::string operator()(const LogsAgree& condition) const {
        const raft::NodeSet group = members(condition.group, progress.world);
        std::vector<std::string> logs;
        for (const sim::Server& server : progress.world.servers) {
            if (group.contains(server.node.id)) {
                logs.push_back(name(server.node.id) + ": " + log_text(server.node.log));
            }
        }
        return logs.empty() ? "there is no leader" : raft::join(logs, "; ");
    }
    std::string operator()(const InFlight& condition) const {
        return "in flight: " + std::to_string(count_of(condition, progress.world));
    }
    std::string operator()(const LinksAre&) const {
        const auto nodes = static_cast<raft::NodeId>(progress.world.node_count());
        std::vector<std::string> cut;
        for (raft::NodeId from = 0; from < nodes; ++from) {
            for (raft::NodeId to = 0; to < nodes; ++to) {
                if (from != to && progress.world.network.link(from, to).cut) cut.push_back(name(from) + "→" + name(to));
            }
        }
        return cut.empty() ? "no link is cut" : "cut: " + raft::join(cut, ", ");
    }
    std::string operator()(const ClaimIs& condition) const {
        if (!why::is_applicable(condition.claim, progress.world)) return "there is nothing of that kind";
        return why::is_true(condition.claim, progress.world) ? "it is true" : "it is false";
    }
    std::string operator()(const Happened& condition) const {
        return condition.name + ": " + std::to_string(progress.event_counts.count(condition)) + " times";
    }
    std::string operator()(const AllOf& condition) const { return describe_first_false(condition.parts); }
    std::string operator()(const AnyOf& condition) const {
        std::vector<std::string> parts;
        for (const Condition& part : condition.parts)
            parts.push_back(std::visit(*this, part));
        return raft::join(parts, "; ");
    }
    // A "not" fails because the inner condition holds, so describe the state for that one.
    std::string operator()(const Not& condition) const { return std::visit(*this, condition.part.front()); }

  private:
    // Inside a "not", all parts may hold. It then describes the first part.
    std::string describe_first_false(const std::vector<Condition>& parts) const {
        const auto failing =
            std::ranges::find_if(parts, [this](const Condition& part) { return !holds(part, progress); });
        return std::visit(*this, failing == parts.end() ? parts.front() : *failing);
    }
};

} // namespace

std::string describe_actual(const Condition& condition, const StepProgress& progress) {
    return std::visit(DescribeActual{progress}, condition);
}

std::string describe_nodes(const sim::World& world) {
    std::vector<std::string> nodes;
    for (const sim::Server& server : world.servers) {
        std::vector<std::string> parts{role_text(server)};
        if (server.paused) parts.emplace_back("paused");
        parts.push_back("term " + number_text(server.node.current_term));
        parts.push_back("log " + log_text(server.node.log));
        if (server.up) parts.push_back("commit index " + number_text(server.node.commit_index));
        nodes.push_back(world.config.names.of(server.node.id) + ": " + raft::join(parts, ", "));
    }
    return raft::join(nodes, "; ");
}

} // namespace lesson::inline abi
