// The ways to break a cluster on purpose: disabled rules, mistakes and storage faults.
#pragma once

#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/sim/config.h"
#include "raft/sim/input.h"

namespace explore::inline abi {

// A Rule here is a disabled rule, and must satisfy raft::can_be_disabled.
using Flaw = std::variant<raft::Rule, raft::Mistake, sim::StorageFault>;

// Returns the rules, then the mistakes, then the storage faults.
std::vector<Flaw> all_flaws();

// Ids are stable, and distinct among all flaws.
std::string_view id_of(const Flaw& flaw);
std::optional<Flaw> find_flaw(std::string_view id);

raft::Damage damage_of(const Flaw& flaw);

// Distinct flaws, in the order of all_flaws().
using Flaws = std::vector<Flaw>;

// Adds the flaw, or removes it if it is there.
void toggle(Flaws& flaws, const Flaw& flaw);
bool contains(const Flaws& flaws, const Flaw& flaw);
raft::MistakeSet mistakes_of(const Flaws& flaws);
std::vector<sim::StorageFault> storage_faults_of(const Flaws& flaws);

// Returns the disabled rules and mistakes of a configuration, and the storage faults among the inputs.
Flaws flaws_of(const sim::Config& config, std::span<const sim::TimedInput> inputs = {});

// Returns the configuration with exactly these disabled rules and mistakes.
sim::Config with_flaws(sim::Config config, const Flaws& flaws);

// Returns the inputs with every storage fault replaced by an ordinary restart.
std::vector<sim::TimedInput> without_storage_faults(std::vector<sim::TimedInput> inputs);

} // namespace explore::inline abi
