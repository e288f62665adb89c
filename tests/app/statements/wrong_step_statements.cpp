// What the window says about the wrong steps of a trace. Each trace was written to have one, so its sentence is known.
#include <gtest/gtest.h>

#include "app/play/text/trace_text.h"
#include "app/play/text/wrong_step_text.h"
#include "raft/file/import/trace_json.h"
#include "tests/app/statements/statement.h"
#include "tests/raftarium/wrong_step_cases.h"

namespace app_tests::statements {
namespace {

struct KnownSlip {
    const tests::WrongStepCase& known;
    check::StepFinding finding;
};

void check_wrong_steps(Moment& moment) {
    if (moment.seed() % 5 != 0) return;
    for (const tests::WrongStepCase& known : tests::wrong_step_cases()) {
        const auto scenario = std::get<file::Scenario>(file::read_trace(tests::trace_after_first_commit(known.script)));
        const sim::World world = history::Run(scenario.config).at(0);
        const check::StepFindings steps = check::judge_steps(scenario.config);
        for (const std::vector<check::StepFinding>& findings : {steps.wrong_steps, steps.warnings}) {
            for (const check::StepFinding& finding : findings) {
                if (finding.info().id != known.slip) continue;
                const Subject subject{.detail = KnownSlip{known, finding}};
                moment.check(app::sentence_of(finding, Moment::catalog()), subject);
                moment.check(app::broken_rule_text(finding, Moment::catalog()), subject);
                if (finding.info().fails_check()) continue;
                moment.check(app::trace_notes_text(world, {.steps = {.warnings = {finding}}}, Moment::catalog()),
                             subject);
            }
        }
    }
}

// With the phrase's values, the sentence of `raftarium check` must become the one that the trace was written for.
bool is_known_sentence(const Phrase& said, const Context& context) {
    const auto& [known, finding] = context.detail<KnownSlip>();
    std::string sentence(finding.info().sentence);
    for (std::size_t open = sentence.find('{'); open != std::string::npos; open = sentence.find('{')) {
        const std::size_t length = sentence.find('}') - open;
        sentence.replace(open, length + 1, said.text(sentence.substr(open + 1, length - 1)));
    }
    return said.key == "slip." + std::string(known.slip) && sentence == known.sentence;
}

const Registration kWrongSteps([](Registry& registry) {
    registry.statement("slip.*", is_known_sentence);
    registry.statement("trace.breaks_rule", [](const Phrase& said, const Context& context) {
        const raft::Rule rule = context.detail<KnownSlip>().finding.info().rule;
        return said.phrase("rule").key == "rule." + std::string(raft::info(rule).id);
    });
    registry.statement("trace.warning", [](const Phrase&, const Context& context) {
        return !context.detail<KnownSlip>().finding.info().fails_check();
    });
    registry.general_texts({"trace.loses_persistent_state"});
    registry.labels({"safety.wrong_step", "safety.no_progress"});
    registry.source("wrong steps of a trace", check_wrong_steps);
});

} // namespace
} // namespace app_tests::statements
