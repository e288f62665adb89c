#include "raft/file/scenario/initial_state_json.h"

#include <algorithm>
#include <charconv>

#include <nlohmann/json.hpp>

#include "raft/core/foreign_command.h"
#include "raft/file/scenario/config_json.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/disk_check.h"
#include "raft/sim/initial_state.h"

namespace file::inline abi {
namespace {

using sim::DiskFault;

enum class DiskPart : std::uint8_t { All, Term, Vote, Entry };

struct DiskErrorMessage {
    DiskPart part = DiskPart::All;
    std::string description;
    std::string expected;
};

DiskErrorMessage describe_disk_problem(const sim::Config& config, const sim::DiskProblem& problem) {
    const std::string term = "term " + std::to_string(problem.term);
    const std::string other = problem.other < raft::kMaxNodes ? config.names.of(problem.other) : "";
    const std::string candidate = "is \"" + other + "\", ";
    switch (problem.fault) {
        case DiskFault::WrongDiskCount: return {DiskPart::All, "do not match the number of nodes", "one for each"};
        case DiskFault::TermTooLarge:
            return {problem.index == 0 ? DiskPart::Term : DiskPart::Entry, "has too high a term",
                    "at most " + std::to_string(sim::kMaxTerm)};
        case DiskFault::InvalidEntryTerm: return {DiskPart::Entry, "", "a term no lower than the previous entry's"};
        case DiskFault::EntryNewerThanTerm: return {DiskPart::Term, "", "at least the term of the log's last entry"};
        case DiskFault::VoteForUnknownNode:
            return {DiskPart::Vote, candidate + "which the cluster does not have", "one of its nodes"};
        case DiskFault::VoteInTermZero:
            return {DiskPart::Vote, candidate + "but term 0 has no candidates", "null or a term from 1"};
        case DiskFault::CandidateBehind:
            return {DiskPart::Vote, candidate + "which never reached " + term, "a candidate of that term"};
        case DiskFault::CandidateVotedOtherwise:
            return {DiskPart::Vote, candidate + "which did not vote for itself in " + term, "a candidate of that term"};
        case DiskFault::NoCandidate:
            return {DiskPart::Vote, "no node was a candidate in " + term + ", the highest",
                    "a node in that term that voted for itself"};
        case DiskFault::LogsDiffer:
            return {DiskPart::Entry,
                    "has the index and term of an entry on " + other + ", but it or an earlier entry differs",
                    "logs that a single run could produce"};
        case DiskFault::TwoLeaders:
            return {DiskPart::Entry, "has a different predecessor than the first entry of its term on " + other,
                    "one leader per term, which only appends"};
        case DiskFault::TermWithoutMajority:
            return {DiskPart::Entry,
                    "is from " + term + ", which " + std::to_string(problem.reached) + " of " +
                        std::to_string(config.options.nodes) + " nodes reached",
                    "a majority of " + std::to_string(raft::majority_of(config.options.nodes)) +
                        " that elected its leader"};
    }
    return {};
}

// Returns what is wrong with a leader or a commit index, followed by what was expected.
std::string describe_state_problem(const sim::Config& config, const sim::StateProblem& problem) {
    using enum sim::StateFault;
    const std::string node = config.names.of(problem.node);
    const std::string other = problem.other < raft::kMaxNodes ? config.names.of(problem.other) : "";
    const std::string term = "term " + std::to_string(problem.term);
    const std::string index = std::to_string(problem.index);
    const std::string count = std::to_string(problem.nodes.size()) + " of " + std::to_string(config.options.nodes);
    switch (problem.fault) {
        case LeaderInTermZero: return node + " is in term 0, which has no leader, expected a term from 1";
        case LeaderIsNoMember: return node + " is not a member, expected a member";
        case TwoLeaders: return other + " and " + node + " are both in " + term + ", expected one leader per term";
        case LeaderLacksEntry:
            return node + " lacks entry " + index + " of " + other + ", expected a leader with every entry of " + term;
        case LeaderWithoutVotes:
            return count + " nodes can have voted for " + node + " in " + term +
                   ", expected a majority that includes its own vote";
        case CommitBeyondLog: return "is " + index + ", expected at most the last index of the log";
        case CommitWithoutMajority:
            return "is " + index + ", but " + count + " nodes store that entry, expected one that a majority stores";
        case LaterLeaderLacksEntry:
            return "is " + index + ", but " + other + " shows that the leader of " + term +
                   " lacked that entry, expected a committed entry";
        case CommitInLaterTerm:
            return "is " + index + ", which cannot have been committed before " + term + ", expected " + node +
                   " to have reached that term";
        case CommitAboveLeader:
            return "is " + index + ", which the leader " + other + " has not committed, expected a committed entry";
        case SingleLeaderIsBehind: break;
    }
    return "is " + index + ", expected the last index, because a single node commits its entries at once";
}

// Returns the member of an object whose keys are nodes.
Field member_for(const Fields& object, raft::NodeId node) {
    Field by_letter = object[std::string(1, raft::name_of(node))];
    return by_letter.present() ? by_letter : object[object.as_field().names().of(node)];
}

// Calls `read` with the node and the value of each member of an object whose keys are nodes.
void read_by_node(const Field& field, int nodes, const auto& read) {
    if (!field.present()) return;
    const Fields fields(field);
    const auto* members = std::get_if<JsonValue::Object>(&field.value()->value);
    if (members == nullptr) return;
    raft::NodeSet seen_nodes;
    for (const JsonMember& member : *members) {
        const auto node = find_node(member.key, nodes, field.names());
        if (!node) {
            return field.problem().add(field.path() + '.' + printable(member.key),
                                       "unknown key, expected " + expected_nodes(nodes, field.names()));
        }
        if (seen_nodes.contains(*node)) {
            return field.problem().add(field.path() + '.' + printable(member.key),
                                       "the node appears twice, expected it once");
        }
        seen_nodes.insert(*node);
        if (fields[member.key].present()) read(*node, fields[member.key]);
    }
}

// Returns the field that the problem refers to, or the closest enclosing field that the file contains.
Field field_of(const Fields& disks, const sim::DiskProblem& problem, DiskPart part) {
    Field disk = member_for(disks, problem.node);
    if (!disk.present()) return disk;
    const Fields fields(disk);
    if (part == DiskPart::Term) return fields["term"];
    if (part == DiskPart::Vote) return fields["voted_for"];
    return fields["log"].element(static_cast<std::size_t>(problem.index - 1));
}

// Reports an inconsistency in the disks, with its location in the file.
void report_disk_problem(const Fields& disks, const sim::Config& config, const sim::DiskProblem& problem) {
    const DiskErrorMessage message = describe_disk_problem(config, problem);
    const Field field = message.part == DiskPart::All ? disks.as_field() : field_of(disks, problem, message.part);
    if (message.description.empty()) return field.reject(message.expected);
    field.problem().add(field.path(), message.description + ", expected " + message.expected);
}

// Reads `{ "term": 2, "command": "x←3" }`. The command is only displayed, and may be left out.
raft::Entry read_foreign_entry(const Fields& fields) {
    fields.allow_only({"term", "command"});
    const raft::Term term = fields["term"].unsigned_integer(1, sim::kMaxTerm);
    const Field command = fields["command"];
    return {term, command.present() ? foreign_command_of(command.text("a text")) : raft::kOmittedCommand};
}

Json initial_entry_json(const raft::Entry& entry) {
    if (entry.command.op != raft::Op::Other) return write_entry_text(entry);
    Json object{{"term", entry.term}};
    if (entry.command != raft::kOmittedCommand) object.emplace("command", write_command(entry.command));
    return object;
}

void read_disk_log(const Field& field, raft::Log& log) {
    if (!field.present()) return;
    const std::size_t count = field.list("a list of entries").size();
    for (std::size_t i = 0; i < count; ++i) {
        const Field element = field.element(i);
        if (number_in(*element.value())) {
            log.append(raft::entry_of_term(element.unsigned_integer(1, sim::kMaxTerm)));
            continue;
        }
        if (std::holds_alternative<JsonValue::Object>(element.value()->value)) {
            log.append(read_foreign_entry(Fields(element)));
            continue;
        }
        const std::optional<raft::Entry> entry = parse_entry(element.text(kEntryForm));
        if (!entry) return element.reject(kEntryForm);
        log.append(*entry);
    }
}

// Reads one node's disk into `disk`. Returns whether the file specifies the vote.
bool read_disk(const Field& field, int nodes, raft::Disk& disk) {
    const Fields fields(field);
    fields.allow_only({"term", "voted_for", "log"});
    read_disk_log(fields["log"], disk.log);
    const Field term = fields["term"];
    disk.current_term = term.present() ? term.unsigned_integer(0, sim::kMaxTerm) : disk.log.last_term();
    const Field vote = fields["voted_for"];
    if (!vote.present()) return false;
    if (!std::holds_alternative<std::nullptr_t>(vote.value()->value)) disk.voted_for = vote.node(nodes);
    return true;
}

// The nodes for which the file gives each value.
struct GivenValues {
    raft::NodeSet terms;
    raft::NodeSet votes;
    raft::NodeSet commit_indexes;
};

raft::Term highest_disk_term(const sim::Config& config) {
    return std::ranges::max(config.disks, {}, &raft::Disk::current_term).current_term;
}

// Moves the nodes that have neither a term nor a vote in the file to this term. A leader keeps its term.
void raise_terms(sim::Config& config, const GivenValues& given, raft::Term term) {
    for (raft::NodeId node = 0; node < config.options.nodes; ++node) {
        if (!given.terms.contains(node) && !given.votes.contains(node) && !sim::initial_state(config, node).is_leader)
            config.disks[node].current_term = term;
    }
}

// A single leader without a term leads the highest one, or the next if it lacks entries of that term.
void complete_term_of_leader(sim::Config& config, raft::NodeId leader) {
    const raft::Term highest = std::max<raft::Term>(highest_disk_term(config), 1);
    const auto is_ahead = [&](const raft::Disk& other) {
        return other.log.last_term() == highest && other.log.last_position() > config.disks[leader].log.last_position();
    };
    config.disks[leader].current_term = std::ranges::any_of(config.disks, is_ahead) ? highest + 1 : highest;
}

// Fills in the terms and votes that the file leaves out, and returns the first inconsistency of the disks. By default a
// node's term is that of its last entry, or the highest one if an election requires that.
std::optional<sim::DiskProblem> complete_disks(sim::Config& config, raft::NodeSet leaders, const GivenValues& given) {
    for (raft::NodeId node = 0; node < config.options.nodes; ++node) {
        if (leaders == raft::NodeSet{node} && !given.terms.contains(node)) complete_term_of_leader(config, node);
    }
    if (!leaders.empty()) raise_terms(config, given, highest_disk_term(config));
    sim::Config raised = config;
    sim::complete_votes(config, given.votes);
    const auto problem = sim::find_problem(config);
    if (!problem || problem->fault != DiskFault::TermWithoutMajority) return problem;
    // Papers print logs without current terms. Voters were in a leader's term, even if they have none of its entries.
    raise_terms(raised, given, highest_disk_term(config));
    sim::complete_votes(raised, given.votes);
    if (sim::find_problem(raised)) return problem;
    config = std::move(raised);
    return std::nullopt;
}

} // namespace

void read_initial_state(const Fields& fields, sim::Config& config) {
    const Field disks = fields["disks"].with_names(config.names);
    const Field leader = fields["leader"].with_names(config.names);
    const Field commit_index = fields["commit_index"].with_names(config.names);
    if (!disks.present() && !leader.present() && !commit_index.present()) return;
    const int nodes = config.options.nodes;
    config.disks.resize(config.options.nodes);
    std::vector<sim::InitialState> states(config.options.nodes);
    GivenValues given;
    read_by_node(disks, nodes, [&](raft::NodeId node, const Field& disk) {
        if (read_disk(disk, nodes, config.disks[node])) given.votes.insert(node);
        if (Fields(disk)["term"].present()) given.terms.insert(node);
    });
    const raft::NodeSet leaders =
        leader.present() ? read_nodes(leader, nodes, R"(one or more names in one text, such as "A" or "AB", of )")
                         : raft::NodeSet();
    for (raft::NodeId node = 0; node < nodes; ++node)
        states[node].is_leader = leaders.contains(node);
    read_by_node(commit_index, nodes, [&](raft::NodeId node, const Field& index) {
        states[node].commit_index = index.unsigned_integer(0);
        given.commit_indexes.insert(node);
    });
    if (disks.problem().found()) return;
    if (states != std::vector<sim::InitialState>(states.size())) config.initial_states = std::move(states);
    const std::optional<sim::DiskProblem> disk_problem = complete_disks(config, leaders, given);
    if (disk_problem) return report_disk_problem(Fields(disks), config, *disk_problem);
    sim::complete_commit_indexes(config, given.commit_indexes);
    const std::optional<sim::StateProblem> problem = sim::find_state_problem(config);
    if (!problem) return;
    const bool is_about_given_index = problem->is_about_commit() && given.commit_indexes.contains(problem->node);
    const Field field = is_about_given_index ? member_for(Fields(commit_index), problem->node) : leader;
    field.problem().add(field.path(), describe_state_problem(config, *problem));
}

Json initial_states_json(const sim::Config& config) {
    const raft::NodeSet leaders = sim::initial_leaders(config);
    Json commit_indexes = Json::object();
    for (raft::NodeId node = 0; node < config.initial_states.size(); ++node) {
        const sim::InitialState& state = config.initial_states[node];
        if (state.commit_index > 0) commit_indexes[std::string(1, raft::name_of(node))] = state.commit_index;
    }
    Json object = Json::object();
    if (!leaders.empty()) object.emplace("leader", raft::names_of(leaders));
    if (!commit_indexes.empty()) object.emplace("commit_index", std::move(commit_indexes));
    return object;
}

std::string write_disks(const std::vector<raft::Disk>& disks) {
    std::string text;
    for (std::size_t i = 0; i < disks.size(); ++i) {
        const raft::Disk& disk = disks[i];
        Json log = Json::array();
        for (const raft::Entry& entry : disk.log.entries())
            log.push_back(initial_entry_json(entry));
        const Json object{{"term", disk.current_term}, {"voted_for", node_json(disk.voted_for)}, {"log", log}};
        const std::string name(1, raft::name_of(static_cast<raft::NodeId>(i)));
        text += (text.empty() ? "\n    " : ",\n    ") + in_quotes(name) + ": " + one_line(object);
    }
    return '{' + text + "\n  }";
}

std::string write_entry_text(const raft::Entry& entry) {
    return std::to_string(entry.term) + ": " + write_command(entry.command);
}

std::optional<raft::Entry> parse_entry(std::string_view text) {
    const std::string normalized = normalize_text(text);
    const std::size_t colon = normalized.find(':');
    if (colon == std::string::npos) return std::nullopt;
    raft::Entry entry;
    const char* end = normalized.data() + colon;
    const auto [parsed_end, error] = std::from_chars(normalized.data(), end, entry.term);
    const std::string_view command_text = std::string_view(normalized).substr(colon + 1);
    std::optional<raft::Command> command = parse_members(command_text);
    if (!command) {
        command = normalize_name(command_text) == kNoOp ? raft::Command{raft::Op::NoOp, 0}
                                                        : parse_typed_command(command_text);
    }
    if (error != std::errc{} || parsed_end != end || !command) return std::nullopt;
    if (entry.term == 0 || entry.term > sim::kMaxTerm) return std::nullopt;
    entry.command = *command;
    return entry;
}

} // namespace file::inline abi
