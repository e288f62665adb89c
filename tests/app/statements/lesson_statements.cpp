// What a lesson's card says about the lesson's run, besides the author's own texts.
#include "app/framework/text/short_text.h"
#include "app/play/lesson/lesson_text.h"
#include "raft/sim/logs.h"
#include "tests/app/interface.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

// Each of the first runs takes one of the shipped lessons.
void check_choices(Moment& moment) {
    static const std::vector<std::string> kNames = shipped_names("lessons");
    if (moment.seed() > kNames.size()) return;
    const lesson::CompiledLesson lesson = shipped_lesson(kNames[moment.seed() - 1]);
    for (const app::CardBody& body : app::all_bodies(lesson, Moment::catalog(), {"en", ""})) {
        for (const std::string& choice : body.choices) {
            for (const Phrase& phrase : phrases_in(choice)) {
                if (phrase.key == "lesson.entry") moment.check_part(phrase, choice, {.detail = &lesson});
            }
        }
    }
}

// The node has the entry when a question offers it as a choice.
bool is_offered_entry(const Phrase& said, const Context& context) {
    const lesson::CompiledLesson& lesson = *context.detail<const lesson::CompiledLesson*>();
    const raft::NodeId node = said.node("node");
    const raft::Index index = said.number("index");
    const auto is_named = [&](const lesson::Choice& choice) { return choice.node == node && choice.index == index; };
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        const auto& question = lesson.step(i).question;
        if (!question || std::ranges::none_of(question->choices, is_named)) continue;
        history::Run run = lesson.episodes[lesson.steps[i].episode].run();
        const raft::Log& log = sim::log_of(run.at(lesson.steps[i].start).servers[node]);
        if (index <= log.last_index() && app::command_text(log.at(index).command) == said.text("op")) return true;
    }
    return false;
}

const Registration kLessons([](Registry& registry) {
    registry.statement("lesson.entry", is_offered_entry);
    registry.source("choices of lessons", check_choices);
});

} // namespace
} // namespace app_tests::statements
