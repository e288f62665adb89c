#include "raft/history/rule_usage.h"

#include <bit>

namespace history::inline abi {
namespace {

using raft::NodeEventKind;
using raft::Rule;
using raft::RuleSet;

JudgedRules judged_rules_of(NodeEventKind kind, Rule rule, bool held, RuleSet passed, RuleSet ignored) {
    // These events use no rule: the leader only notes what it was asked to do, and appends no entry yet.
    if (kind == NodeEventKind::ChangesMembers || kind == NodeEventKind::TransfersLeadership) return {};
    JudgedRules judged{.held = passed, .failed = {}, .ignored = ignored};
    // One judgement makes a node adopt a term and step down, and the first of the two events counts it.
    const bool is_already_counted = kind == NodeEventKind::StepsDown && rule == Rule::StepDownOnHigherTerm;
    if (!is_already_counted) {
        if (held) {
            judged.held.insert(rule);
        } else {
            judged.failed.insert(rule);
        }
    }
    // Each pass takes the rule of the lowest set bit, and then clears that bit.
    for (std::uint64_t remaining = ignored.bits(); remaining != 0; remaining &= remaining - 1) {
        const auto ignored_rule = static_cast<Rule>(std::countr_zero(remaining));
        // An ignored guard would have stopped the node, so its condition was false. An ignored trigger would have
        // made the node act, so its condition was true.
        if (raft::info(ignored_rule).kind == raft::RuleKind::Guard) {
            judged.failed.insert(ignored_rule);
        } else {
            judged.held.insert(ignored_rule);
        }
    }
    return judged;
}

void add_to(RuleUse& total, const RuleUse& use) {
    total.held += use.held;
    total.failed += use.failed;
    total.ignored += use.ignored;
    total.last_held = std::max(total.last_held, use.last_held);
    total.last_failed = std::max(total.last_failed, use.last_failed);
}

} // namespace

JudgedRules judged_rules(const sim::NodeActed& acted) {
    if (!acted.has_rule) return {};
    const raft::NodeEvent& event = acted.event;
    return judged_rules_of(event.kind, event.reason.rule, event.reason.held, event.passed, event.disabled);
}

JudgedRules judged_rules(const Page& page, const Record& record) {
    if (record.kind != Record::Kind::NodeEvent || !record.has_rule()) return {};
    const RuleSet ignored = record.is(Record::kIgnored) ? page.node_event_of(record).disabled : RuleSet();
    return judged_rules_of(static_cast<NodeEventKind>(record.subkind), record.rule, record.is(Record::kHeld),
                           page.passed_rules_of(record), ignored);
}

void RuleUses::add(raft::NodeId node, sim::Time at, const JudgedRules& judged) {
    const std::size_t first = static_cast<std::size_t>(node) * raft::kAllRules.size();
    // Each pass takes the rule of the lowest set bit, and then clears that bit.
    for (std::uint64_t remaining = judged.all().bits(); remaining != 0; remaining &= remaining - 1) {
        const auto rule = static_cast<raft::Rule>(std::countr_zero(remaining));
        RuleUse& use = uses_[first + static_cast<std::size_t>(rule)];
        if (judged.held.contains(rule)) {
            ++use.held;
            use.last_held = at;
        }
        if (judged.failed.contains(rule)) {
            ++use.failed;
            use.last_failed = at;
        }
        if (judged.ignored.contains(rule)) ++use.ignored;
    }
}

RuleUse RuleUses::use_of(raft::Rule rule, std::optional<raft::NodeId> node) const {
    const auto rule_index = static_cast<std::size_t>(rule);
    if (node) {
        const std::size_t i = static_cast<std::size_t>(*node) * raft::kAllRules.size() + rule_index;
        return i < uses_.size() ? uses_[i] : RuleUse();
    }
    RuleUse total;
    for (std::size_t i = rule_index; i < uses_.size(); i += raft::kAllRules.size())
        add_to(total, uses_[i]);
    return total;
}

} // namespace history::inline abi
