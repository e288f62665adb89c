#include "raft/file/config_json.h"

#include <nlohmann/json.hpp>

#include "raft/file/command_text.h"
#include "raft/file/disks_json.h"
#include "raft/file/json_text.h"
#include "raft/file/timing_json.h"
#include "raft/sim/input.h"

namespace file {
namespace {

template <class Choice>
Choice read_choice(const Field& field, std::string_view first_name, Choice first, std::string_view second_name,
                   Choice second) {
    const std::string expected = in_quotes(first_name) + " or " + in_quotes(second_name);
    const std::string name = field.name(expected);
    if (name == first_name) return first;
    if (name != second_name) field.refuse(expected);
    return second;
}

// `fits`: may the rule stand here? `example`: one that may.
raft::RuleSet read_rules(const Field& field, bool (*fits)(raft::Rule), raft::Rule example) {
    raft::RuleSet rules;
    if (!field.present()) return rules;
    const std::size_t count = field.list("a list of rules").size();
    for (std::size_t i = 0; i < count; ++i) {
        const Field element = field.element(i);
        const std::string expected = "a rule's id such as " + in_quotes(raft::info(example).id);
        const std::optional<raft::Rule> rule = raft::find_rule(element.name(expected));
        if (rule && fits(*rule)) {
            rules.insert(*rule);
        } else {
            element.refuse(expected);
        }
    }
    return rules;
}

} // namespace

sim::Pace read_pace(const Field& field) {
    return read_choice(field, name_of(sim::Pace::Timed), sim::Pace::Timed, name_of(sim::Pace::ByHand),
                       sim::Pace::ByHand);
}

std::string_view name_of(sim::Pace pace) {
    return pace == sim::Pace::ByHand ? "hand" : "timed";
}

sim::Config read_config(const Fields& fields) {
    sim::Config config;
    const Field nodes = fields["nodes"];
    const Field seed = fields["seed"];
    const Field timing = fields["timing"];
    if (nodes.present()) config.options.nodes = static_cast<std::uint8_t>(nodes.integer(1, raft::kMaxNodes));
    if (seed.present()) config.seed = seed.natural(0);
    if (timing.present()) {
        const Fields parts(timing);
        parts.allow(kTimingKeys);
        config.timing = read_timing(parts).on(config.timing);
    }
    if (fields["pace"].present()) config.pace = read_pace(fields["pace"]);
    const Field replicate = fields["replicate"];
    if (replicate.present()) {
        config.options.replicate =
            read_choice(replicate, "heartbeat", raft::Replicate::Heartbeat, "at_once", raft::Replicate::AtOnce);
    }
    const Field snapshot_every = fields["snapshot_every"];
    if (snapshot_every.present()) {
        config.options.snapshot_every =
            static_cast<std::uint32_t>(snapshot_every.integer(0, sim::kMostBetweenSnapshots));
    }
    const Field snapshot_parts = fields["snapshot_parts"];
    if (snapshot_parts.present()) {
        config.options.snapshot_parts = static_cast<std::uint32_t>(snapshot_parts.integer(1, kMostSnapshotParts));
    }
    config.options.switched_off =
        read_rules(fields["rules_off"], raft::can_be_switched_off, raft::Rule::CommitOnlyCurrentTerm);
    config.options.additions = read_rules(fields["additions"], raft::is_addition, raft::Rule::BeginTermWithNoOp);
    if (config.options.additions.contains(raft::Rule::ReadByLease) &&
        !config.options.additions.contains(raft::Rule::DisregardCandidates)) {
        fields["additions"].refuse("\"disregard_candidates\" as well: a lease rests on it");
    }
    if (const Field members = fields["members"]; members.present()) {
        const int servers = config.options.nodes;
        const raft::NodeSet read = read_nodes(members, servers, "the names of the first members, such as \"ABC\", of ");
        if (read != raft::NodeSet::first(servers)) config.options.first_members = read;
    }
    read_disks(fields["disks"], config);
    return config;
}

raft::NodeSet read_nodes(const Field& field, int nodes, std::string_view expected) {
    const std::string names = std::string(expected) + node_names(nodes);
    const auto read = parse_nodes(field.name(names), nodes);
    if (!read) field.refuse(names);
    return read.value_or(raft::NodeSet());
}

Json rules_json(raft::RuleSet rules) {
    Json list = Json::array();
    for (const raft::RuleInfo& rule : raft::kAllRules) {
        if (rules.contains(rule.rule)) list.push_back(rule.id);
    }
    return list;
}

} // namespace file
