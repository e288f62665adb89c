#include "raft/check/verdict.h"

#include <algorithm>

#include "raft/sim/capabilities.h"
#include "raft/sim/imported_trace.h"

namespace check::inline abi {

Status Verdict::status_of(Property property) const {
    if (std::ranges::count(violations, property, &Violation::property) > 0) return Status::Violated;
    return std::ranges::count(unjudged, property) > 0 ? Status::Unknown : Status::Holds;
}

bool is_breach(const Violation& violation, const sim::Config& config) {
    return is_in_figure_3(violation.property) || !sim::Capabilities(config).trusts_nodes();
}

Verdict verdict_of(const Monitor& nodes, const ClientMonitor& clients, const sim::Config& config, sim::Range period) {
    const auto is_in_period = [&](sim::Time at) { return period.min <= at && at <= period.max; };
    Verdict verdict{.unjudged = nodes.unjudged()};
    verdict.compares_only_terms = config.imported && config.imported->has_entry_terms && !config.imported->has_commands;
    for (const Violation& violation : nodes.violations()) {
        if (!is_in_period(violation.at)) continue;
        verdict.violations.push_back(violation);
        if (is_breach(violation, config)) verdict.breaches.push_back(violation);
    }
    for (const Violation& suspicion : nodes.suspicions()) {
        const Status status = verdict.status_of(suspicion.property);
        if (!is_in_period(suspicion.at) || status == Status::Violated) continue;
        verdict.suspicions.push_back(suspicion);
        if (status == Status::Holds) verdict.unjudged.push_back(suspicion.property);
    }
    verdict.steps = nodes.steps();
    for (std::vector<StepFinding>* findings : {&verdict.steps.wrong_steps, &verdict.steps.warnings})
        std::erase_if(*findings, [&](const StepFinding& finding) { return !is_in_period(finding.at); });
    if (const auto& wrong = clients.wrong_answer(); wrong && is_in_period(wrong->at)) {
        verdict.wrong_answer = wrong;
        verdict.linearizability = Status::Violated;
    } else if (!sim::Capabilities(config).knows_clients() || clients.linearizable_until() < period.max) {
        verdict.linearizability = Status::Unknown;
    }
    return verdict;
}

} // namespace check::inline abi
