#include "raft/lesson/condition_json.h"

#include <algorithm>
#include <limits>

#include "raft/core/join.h"
#include "raft/file/scenario/config_json.h"
#include "raft/file/scenario/initial_state_json.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/name_text.h"
#include "raft/lesson/condition.h"
#include "raft/lesson/field_readers.h"
#include "raft/sim/disk_check.h"

namespace lesson::inline abi {
namespace {

using file::Field;
using file::Fields;

constexpr std::int64_t kMaxEntries = 1'000'000;

constexpr std::array<Keyword<raft::Role>, 3> kRoleKeywords{{
    {"follower", raft::Role::Follower},
    {"candidate", raft::Role::Candidate},
    {"leader", raft::Role::Leader},
}};

constexpr std::array<Keyword<sim::Client::State>, 4> kClientStates{{
    {"waiting", sim::Client::State::Waiting},
    {"done", sim::Client::State::Done},
    {"failed", sim::Client::State::Failed},
    {"unknown", sim::Client::State::Unknown},
}};

constexpr std::array<Keyword<bool>, 2> kAgreement{{{"agree", true}, {"differ", false}}};

raft::Index read_index(const Field& field) {
    return static_cast<raft::Index>(field.integer(0, kMaxEntries));
}

std::int64_t read_number(const Field& field) {
    return field.integer(std::numeric_limits<std::int64_t>::min(), std::numeric_limits<std::int64_t>::max());
}

raft::Entry read_log_entry(const Field& field) {
    const std::optional<raft::Entry> entry = file::parse_entry(field.text(file::kEntryForm));
    if (!entry) field.reject(file::kEntryForm);
    return entry.value_or(raft::Entry{});
}

NodesAre::Log read_log(const Field& field) {
    NodesAre::Log log;
    const std::size_t count = field.list("a list of entries").size();
    for (std::size_t i = 0; i < count; ++i)
        log.entries.push_back(read_log_entry(field.element(i)));
    return log;
}

NodesAre::HasEntry read_has_entry(const Field& field) {
    const Fields fields(field);
    fields.allow_only({"index", "entry"});
    return {static_cast<raft::Index>(fields["index"].integer(1, kMaxEntries)), read_log_entry(fields["entry"])};
}

raft::NodeId read_vote(const Field& field, int nodes) {
    if (std::holds_alternative<std::nullptr_t>(field.value()->value)) return raft::kNobody;
    return field.node(nodes);
}

Condition read_nodes_are(const Fields& fields, int nodes) {
    fields.allow_only({"nodes", "up", "paused", "role", "term", "voted_for", "value", "commit", "committed", "stored",
                       "uncommitted", "votes", "log", "holds"});
    NodesAre condition{.group = read_group(fields["nodes"], nodes, true)};
    if (const Field up = fields["up"]; up.present()) condition.up = up.boolean();
    if (const Field paused = fields["paused"]; paused.present()) condition.paused = paused.boolean();
    if (const Field role = fields["role"]; role.present()) condition.role = read_keyword(role, kRoleKeywords);
    if (const Field term = fields["term"]; term.present()) condition.term = term.unsigned_integer(0, sim::kMaxTerm);
    if (const Field vote = fields["voted_for"]; vote.present()) condition.voted_for = read_vote(vote, nodes);
    if (const Field value = fields["value"]; value.present()) condition.value = read_number(value);
    if (const Field commit = fields["commit"]; commit.present()) condition.commit = read_index(commit);
    if (const Field committed = fields["committed"]; committed.present()) condition.min_commit = read_index(committed);
    if (const Field stored = fields["stored"]; stored.present()) condition.min_last_index = read_index(stored);
    if (const Field uncommitted = fields["uncommitted"]; uncommitted.present())
        condition.uncommitted = read_index(uncommitted);
    if (const Field votes = fields["votes"]; votes.present()) {
        condition.votes = static_cast<std::uint64_t>(votes.integer(0, raft::kMaxNodes));
    }
    if (const Field log = fields["log"]; log.present()) condition.log = read_log(log);
    if (const Field holds = fields["holds"]; holds.present()) condition.has_entry = read_has_entry(holds);
    return condition;
}

// Reads { "leader": … } with "exists", "none" or the name of a node.
Condition read_leader(const Fields& fields, int nodes) {
    fields.allow_only({"leader"});
    const Field field = fields["leader"];
    const std::string text = field.name("exists, none or a node, " + file::expected_nodes(nodes, field.names()));
    if (text == "exists" || text == "none") {
        Condition exists = NodesAre{.group = {Group::Kind::Leader, {}}, .up = true};
        if (text == "exists") return exists;
        return Not{{exists}};
    }
    const raft::NodeSet node{field.node(nodes)};
    return AllOf{{NodesAre{.group = {Group::Kind::Named, node}, .role = raft::Role::Leader}}};
}

template <raft::Role kRole>
Condition read_role_count(const Fields& fields, int) {
    constexpr std::string_view kKey = kRole == raft::Role::Leader ? "leaders" : "candidates";
    fields.allow_only({kKey});
    return RoleCount{kRole, static_cast<int>(fields[kKey].integer(0, raft::kMaxNodes))};
}

Condition read_client(const Fields& fields, int) {
    fields.allow_only({"client", "state", "result"});
    ClientIs condition{.client = static_cast<raft::ClientId>(fields["client"].integer(1, sim::kMaxClientId)),
                       .state = read_keyword(fields["state"], kClientStates),
                       .result = {}};
    if (fields["result"].present()) condition.result = read_number(fields["result"]);
    return condition;
}

Condition read_logs(const Fields& fields, int nodes) {
    fields.allow_only({"logs", "nodes"});
    const bool agree = read_keyword(fields["logs"], kAgreement);
    const Field group = fields["nodes"];
    const LogsAgree condition{group.present() ? read_group(group, nodes) : Group{Group::Kind::All, {}}};
    if (agree) return condition;
    return Not{{condition}};
}

std::optional<int> read_optional_count(const Field& field) {
    if (!field.present()) return std::nullopt;
    return static_cast<int>(field.integer(0, kMaxEntries));
}

Condition read_in_flight(const Fields& fields, int nodes) {
    fields.allow_only({"under_way", "count"});
    return InFlight{read_message_pattern(fields["under_way"], nodes), read_optional_count(fields["count"])};
}

Condition read_links(const Fields& fields, int nodes) {
    fields.allow_only({"links"});
    LinksAre condition;
    const Field links = fields["links"];
    const std::size_t count = links.list("a list of groups such as [\"AB\", \"CDE\"]").size();
    for (std::size_t i = 0; i < count; ++i)
        condition.groups.push_back(read_nodes(links.element(i), nodes));
    return condition;
}

// Reads { "so": "committed", "node": "B", "entry": 3 }.
Condition read_claim(const Fields& fields, int nodes) {
    fields.allow_only({"so", "node", "candidate", "entry", "client"});
    constexpr std::string_view kExpected = "a value of \"raftarium explain --why-not\", such as \"committed\"";
    const auto name = std::ranges::find(why::kClaimNames, fields["so"].name(kExpected));
    // "arrived" needs a message, and the author of a lesson cannot know its number.
    if (name == why::kClaimNames.end() || *name == "arrived") fields["so"].reject(kExpected);
    why::ClaimParts parts;
    if (const Field node = fields["node"]; node.present()) parts.node = node.node(nodes);
    if (const Field candidate = fields["candidate"]; candidate.present()) parts.candidate = candidate.node(nodes);
    if (const Field entry = fields["entry"]; entry.present()) parts.index = read_index(entry);
    if (const Field client = fields["client"]; client.present()) {
        parts.client = static_cast<raft::ClientId>(client.integer(1, sim::kMaxClientId));
    }
    return ClaimIs{why::make_claim(static_cast<std::size_t>(name - why::kClaimNames.begin()), parts)};
}

std::optional<raft::Rule> read_rule(const Field& field) {
    if (!field.present()) return std::nullopt;
    const std::string expected = "a rule's id such as \"" + std::string(raft::kFigure2Rules.front().id) + '"';
    const auto rule = raft::find_rule(field.name(expected));
    if (!rule) field.reject(expected);
    return rule;
}

Condition read_event(const Fields& fields, int nodes) {
    fields.allow_only({"event", "node", "peer", "index", "term", "rule", "held", "message", "client", "count"});
    Happened condition;
    const Field event_field = fields["event"];
    condition.name = event_field.name("the name of an event such as \"becomes_leader\"");
    if (!is_event_name(condition.name)) event_field.reject("the name of an event such as \"becomes_leader\"");
    if (const Field node = fields["node"]; node.present()) condition.node = read_group(node, nodes);
    if (const Field peer = fields["peer"]; peer.present()) condition.peer = peer.node(nodes);
    if (const Field index = fields["index"]; index.present()) condition.index = read_index(index);
    if (const Field term = fields["term"]; term.present()) condition.term = term.unsigned_integer(0, sim::kMaxTerm);
    condition.rule = read_rule(fields["rule"]);
    if (const Field held = fields["held"]; held.present()) condition.held = held.boolean();
    if (const Field message = fields["message"]; message.present()) {
        condition.message = read_message_pattern(message, nodes);
    }
    if (const Field client = fields["client"]; client.present()) {
        condition.client = static_cast<raft::ClientId>(client.integer(1, sim::kMaxClientId));
    }
    condition.count = read_optional_count(fields["count"]);
    return condition;
}

std::vector<Condition> read_conditions(const Field& field, int nodes) {
    std::vector<Condition> parts;
    const std::size_t count = field.list("a list of conditions").size();
    if (count == 0) field.reject("at least one condition");
    for (std::size_t i = 0; i < count; ++i)
        parts.push_back(read_condition(field.element(i), nodes));
    return parts;
}

Condition read_all(const Fields& fields, int nodes) {
    fields.allow_only({"all"});
    return AllOf{read_conditions(fields["all"], nodes)};
}

Condition read_any(const Fields& fields, int nodes) {
    fields.allow_only({"any"});
    return AnyOf{read_conditions(fields["any"], nodes)};
}

Condition read_not(const Fields& fields, int nodes) {
    fields.allow_only({"not"});
    return Not{{read_condition(fields["not"], nodes)}};
}

// A kind of condition and the key that identifies it. The first kind in kConditionKinds whose key is present wins. So
// "logs", which may also have the key "nodes", must come before "nodes".
struct ConditionKind {
    std::string_view key;
    Condition (*read)(const Fields& fields, int nodes);
};

constexpr std::array kConditionKinds{
    ConditionKind{"all", read_all},
    ConditionKind{"any", read_any},
    ConditionKind{"not", read_not},
    ConditionKind{"event", read_event},
    ConditionKind{"so", read_claim},
    ConditionKind{"logs", read_logs},
    ConditionKind{"under_way", read_in_flight},
    ConditionKind{"links", read_links},
    ConditionKind{"leader", read_leader},
    ConditionKind{"leaders", read_role_count<raft::Role::Leader>},
    ConditionKind{"candidates", read_role_count<raft::Role::Candidate>},
    ConditionKind{"client", read_client},
    ConditionKind{"nodes", read_nodes_are},
};

// Returns an arbitrary condition, which stands in for one that could not be read.
Condition placeholder_condition() {
    return Not{{RoleCount{}}};
}

} // namespace

Condition read_condition(const Field& field, int nodes) {
    const Fields fields(field);
    if (field.problem().found()) return placeholder_condition();
    const auto kind = std::ranges::find_if(
        kConditionKinds, [&](const ConditionKind& candidate) { return fields[candidate.key].present(); });
    if (kind != kConditionKinds.end()) return kind->read(fields, nodes);
    field.reject("a condition, with one of " + raft::join(kConditionKinds, ", ", &ConditionKind::key));
    return placeholder_condition();
}

std::variant<Condition, file::Problem> read_typed_condition(std::string_view json_text, int nodes,
                                                            const sim::NodeNames& names) {
    const auto parsed = file::parse_json(json_text);
    if (const auto* problem = std::get_if<file::Problem>(&parsed)) return *problem;
    file::FirstProblem problem;
    const file::Field field(&std::get<file::JsonValue>(parsed), "", problem);
    Condition condition = read_condition(field.with_names(file::names_as_typed(names)), nodes);
    if (problem.found()) return *problem.get();
    return condition;
}

} // namespace lesson::inline abi
