#include "raft/file/scenario/format.h"

#include <algorithm>
#include <array>

#include "raft/file/scenario/input_groups.h"
#include "raft/sim/input_fields.h"

namespace file::inline abi {
namespace {

// Returns `version` if its feature is used, else the first version.
int if_used(bool used, int version) {
    return used ? version : 1;
}

template <class Range, class FormatOf>
int newest_format(const Range& items, FormatOf format_of) {
    int newest = 1;
    for (const auto& item : items)
        newest = std::max(newest, format_of(item));
    return newest;
}

// The oldest version in which the rule can be disabled or, if it is an extension, enabled.
int format_of_rule(raft::Rule rule) {
    using enum raft::Rule;
    switch (rule) {
        case BeginTermWithNoOp:
        case DisregardCandidates:
        case CheckQuorum:
        case PreVote: return 4;
        case SendWhileWriting:
        case ReadIndex:
        case ReadByLease:
        case ChangeOneAtATime:
        case CommitBeforeChange:
        case CatchUpBeforeVoting: return 7;
        default: return raft::is_in_figure_2(rule) ? 1 : kNewestFormat;
    }
}

int format_of_rules(raft::RuleSet rules) {
    return newest_format(raft::kAllRules, [&](const raft::RuleInfo& info) {
        return if_used(rules.contains(info.rule), format_of_rule(info.rule));
    });
}

int format_of_disk(const raft::Disk& disk) {
    const auto is_no_op = [](const raft::Entry& entry) { return entry.command.op == raft::Op::NoOp; };
    const auto is_foreign = [](const raft::Entry& entry) { return entry.command.op == raft::Op::Other; };
    return std::max({if_used(std::ranges::any_of(disk.log.entries(), is_no_op), 4),
                     if_used(disk.log.may_have_configuration(), 6),
                     if_used(std::ranges::any_of(disk.log.entries(), is_foreign), 9)});
}

// Version 1 has no "same_action", so its reader guesses which inputs form a group.
int format_of_inputs(const std::vector<sim::TimedInput>& inputs) {
    return std::max(if_used(!input_groups_match_guess(inputs), 2),
                    newest_format(inputs, [](const sim::TimedInput& timed) { return required_format(timed.input); }));
}

int format_of_bookmark(const sim::Bookmark& bookmark) {
    return if_used(bookmark.actions != sim::kAllActions, 9);
}

int format_of_branch(const ScenarioBranch& branch) {
    return format_of_inputs(branch.inputs);
}

// An imported trace lists its members in its own first line.
bool has_members_key(const sim::Config& config) {
    return !config.options.initial_members.empty() && !config.imported;
}

int first_format(const Scenario&) {
    return 1;
}

int format_of_initial_states(const Scenario& scenario) {
    return if_used(!scenario.config.initial_states.empty(), 9);
}

struct ScenarioKey {
    // The oldest version that can represent the key's value in this scenario.
    using FormatFunction = int (*)(const Scenario&);

    constexpr ScenarioKey(std::string_view key_name, FormatFunction key_format_of)
        : name(key_name), format_of(key_format_of) {}

    std::string_view name;
    FormatFunction format_of;
};

constexpr auto kScenarioKeys = std::to_array<ScenarioKey>({
    {"raftarium", first_format},
    {"name", first_format},
    {"nodes", [](const Scenario& s) { return if_used(!s.config.names.are_letters() && !s.config.imported, 9); }},
    {"seed", first_format},
    {"timing", first_format},
    {"pace", first_format},
    {"replicate", first_format},
    {"snapshot_every", [](const Scenario& s) { return if_used(s.config.options.snapshot_every != 0, 5); }},
    {"snapshot_parts", [](const Scenario& s) { return if_used(s.config.options.snapshot_parts != 1, 8); }},
    {"rules_off", [](const Scenario& s) { return format_of_rules(s.config.options.disabled_rules); }},
    {"mistakes", [](const Scenario& s) { return if_used(!s.config.options.mistakes.empty(), 9); }},
    {"additions", [](const Scenario& s) { return format_of_rules(s.config.options.extensions); }},
    {"members", [](const Scenario& s) { return if_used(has_members_key(s.config), 6); }},
    {"spare_servers", [](const Scenario& s) { return if_used(s.config.spare_servers != 0, 9); }},
    {"disks", [](const Scenario& s) { return newest_format(s.config.disks, format_of_disk); }},
    {"leader", format_of_initial_states},
    {"commit_index", format_of_initial_states},
    {"told", first_format},
    {"inputs", [](const Scenario& s) { return format_of_inputs(s.inputs); }},
    {"until", first_format},
    {"now", [](const Scenario& s) { return if_used(s.now.has_value(), 3); }},
    {"now_actions", [](const Scenario& s) { return if_used(s.now_actions != sim::kAllActions, 9); }},
    {"branches", [](const Scenario& s) { return newest_format(s.branches, format_of_branch); }},
    {"shown", first_format},
    {"checkpoints", first_format},
    {"bookmarks", [](const Scenario& s) { return newest_format(s.bookmarks, format_of_bookmark); }},
});

constexpr auto kScenarioKeyNames = [] {
    std::array<std::string_view, kScenarioKeys.size()> names;
    std::ranges::transform(kScenarioKeys, names.begin(), &ScenarioKey::name);
    return names;
}();

} // namespace

std::span<const std::string_view> scenario_keys() {
    return kScenarioKeyNames;
}

int required_format(const Scenario& scenario) {
    return newest_format(kScenarioKeys, [&](const ScenarioKey& key) { return key.format_of(scenario); });
}

int required_format(const sim::Input& input) {
    const raft::Overloaded has_field_of_version_9{
        [](const sim::Request& request) { return !request.retries || !request.waits; },
        [](const sim::Restart& restart) { return restart.fault != sim::StorageFault::None; },
        [](const sim::SetTiming& set) { return set.only_for.has_value(); },
        [](const sim::Loss& loss) { return loss.both; },
        [](const sim::Latency& latency) { return latency.both || latency.range == sim::kSameAsCluster; },
        [](const auto& other) {
            if constexpr (requires { other.oldest_on; }) return other.message == 0;
            return false;
        }};
    if (std::visit(has_field_of_version_9, input)) return 9;
    return std::visit([]<class InputType>(const InputType&) { return sim::InputSchema<InputType>::kFormat; }, input);
}

} // namespace file::inline abi
