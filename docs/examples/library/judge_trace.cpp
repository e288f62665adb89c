// Checks the safety properties of a trace that another Raft has written (docs/events.md), as its own tests would.
#include <iostream>
#include <sstream>

#include "raft/check/verdict.h"
#include "raft/file/import/trace_json.h"
#include "raft/sim/cursor.h"

int main() {
    std::ostringstream text;
    text << std::cin.rdbuf();
    const auto trace = file::read_trace(text.str());
    if (const auto* problem = std::get_if<file::Problem>(&trace)) {
        std::cerr << problem->location << ": " << problem->message << '\n';
        return 2;
    }
    const auto& scenario = std::get<file::Scenario>(trace);
    sim::Cursor cursor(scenario.config);
    check::Judge judge(cursor.world());
    cursor.play(sim::InputSequence(scenario.inputs), scenario.until.value_or(0), judge);
    const check::Verdict verdict = judge.verdict();
    for (const check::Violation& violation : verdict.violations)
        std::cout << check::id_of(violation) << " is violated by " << raft::name_of(violation.node) << '\n';
    for (const check::Property property : verdict.unjudged)
        std::cout << check::id_of(property) << " cannot be judged\n";
    return verdict.is_broken() ? 1 : 0;
}
