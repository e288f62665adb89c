#include "raft/explore/flaws.h"

#include <algorithm>

namespace explore::inline abi {

std::vector<Flaw> all_flaws() {
    std::vector<Flaw> flaws;
    flaws.reserve(raft::kSwitchableRules.size() + raft::kMistakes.size() + sim::kStorageFaults.size());
    for (const raft::RuleInfo& rule : raft::kSwitchableRules)
        flaws.emplace_back(rule.rule);
    for (const raft::MistakeInfo& mistake : raft::kMistakes)
        flaws.emplace_back(mistake.mistake);
    flaws.insert(flaws.end(), sim::kStorageFaults.begin(), sim::kStorageFaults.end());
    return flaws;
}

std::string_view id_of(const Flaw& flaw) {
    return std::visit(raft::Overloaded{[](sim::StorageFault fault) { return sim::name_of(fault); },
                                       [](auto rule_or_mistake) { return raft::info(rule_or_mistake).id; }},
                      flaw);
}

std::optional<Flaw> find_flaw(std::string_view id) {
    const std::vector<Flaw> flaws = all_flaws();
    const auto found = std::ranges::find(flaws, id, id_of);
    return found == flaws.end() ? std::nullopt : std::optional(*found);
}

raft::Damage damage_of(const Flaw& flaw) {
    using enum raft::Rule;
    if (const auto* mistake = std::get_if<raft::Mistake>(&flaw)) return raft::info(*mistake).damage;
    const auto* rule = std::get_if<raft::Rule>(&flaw);
    if (rule == nullptr || *rule == RemoveConflicts || *rule == FollowLeaderOfThisTerm) return raft::Damage::Safety;
    if (*rule == CatchUpBeforeVoting) return raft::Damage::Progress;
    if (*rule == VoteOnlyInCurrentTerm || *rule == AppendRequestOnce) return raft::Damage::Cost;
    return raft::info(*rule).kind == raft::RuleKind::Guard ? raft::Damage::Safety : raft::Damage::Progress;
}

void toggle(Flaws& flaws, const Flaw& flaw) {
    if (std::erase(flaws, flaw) == 0) flaws.insert(std::ranges::upper_bound(flaws, flaw), flaw);
}

bool contains(const Flaws& flaws, const Flaw& flaw) {
    return std::ranges::find(flaws, flaw) != flaws.end();
}

raft::MistakeSet mistakes_of(const Flaws& flaws) {
    raft::MistakeSet mistakes;
    for (const Flaw& flaw : flaws) {
        if (const auto* mistake = std::get_if<raft::Mistake>(&flaw)) mistakes.insert(*mistake);
    }
    return mistakes;
}

std::vector<sim::StorageFault> storage_faults_of(const Flaws& flaws) {
    std::vector<sim::StorageFault> faults;
    for (const Flaw& flaw : flaws) {
        if (const auto* fault = std::get_if<sim::StorageFault>(&flaw)) faults.push_back(*fault);
    }
    return faults;
}

Flaws flaws_of(const sim::Config& config, std::span<const sim::TimedInput> inputs) {
    const raft::Overloaded is_present{[&](raft::Rule rule) { return config.options.disabled_rules.contains(rule); },
                                      [&](raft::Mistake mistake) { return config.options.mistakes.contains(mistake); },
                                      [&](sim::StorageFault fault) {
                                          return std::ranges::any_of(inputs, [&](const sim::TimedInput& timed) {
                                              const auto* restart = std::get_if<sim::Restart>(&timed.input);
                                              return restart != nullptr && restart->fault == fault;
                                          });
                                      }};
    Flaws flaws = all_flaws();
    std::erase_if(flaws, [&](const Flaw& flaw) { return !std::visit(is_present, flaw); });
    return flaws;
}

sim::Config with_flaws(sim::Config config, const Flaws& flaws) {
    raft::Options& options = config.options;
    options.disabled_rules = {};
    options.mistakes = mistakes_of(flaws);
    for (const Flaw& flaw : flaws) {
        if (const auto* rule = std::get_if<raft::Rule>(&flaw)) options.disabled_rules.insert(*rule);
    }
    return config;
}

std::vector<sim::TimedInput> without_storage_faults(std::vector<sim::TimedInput> inputs) {
    for (sim::TimedInput& timed : inputs) {
        if (auto* restart = std::get_if<sim::Restart>(&timed.input)) restart->fault = sim::StorageFault::None;
    }
    return inputs;
}

} // namespace explore::inline abi
