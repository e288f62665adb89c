// Lists texts that have placeholders but state nothing about a run, and so need no predicate. A wildcard such as
// "menu.*" does not exempt a text with placeholders, so whoever adds one must decide whether it states a fact.
#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

const Registration kExemptTexts([](Registry& registry) {
    // clang-format off
    // Texts that only wrap other registered texts, and the titles of items.
    registry.labels({
        "box.rule", "box.section_of_thesis", "break.card_of_fault", "break.card_of_mistake", "break.card_of_rule",
        "break.title_of_fault", "break.title_of_mistake", "break.title_of_rule", "break.title_of_several",
        "course.again", "course.continue", "course.continue_at", "course.minutes", "course.minutes_left",
        "course.to_topic", "lecture.changed_version", "lecture.copy_of", "lecture.broken_item", "lecture.length", "hand.does", "hand.does.finger",
        "help.language", "kind.breaks.next", "kind.challenge.next", "kind.exam.next", "kind.lab.next", "kind.lesson.next",
        "kind.essay.next", "kind.question.next", "kind.recap.next", "kind.scenario.next", "kind.trace.next", "setup.name"});
    // Commands, and questions to the user. They name their objects, and claim nothing about them.
    registry.labels({
        "futures.title_count", "menu.beat", "menu.clock", "menu.cut", "menu.deliver_messages", "menu.drop_messages",
        "menu.hand_over", "menu.hand_over_from", "menu.isolate", "menu.join", "menu.join_again", "menu.kill",
        "menu.leave", "menu.mend", "menu.messages", "menu.pause", "menu.rejoin", "menu.request", "menu.restart",
        "menu.restart_damaged", "menu.resume", "menu.select_node", "menu.several", "menu.snapshot", "menu.stay",
        "menu.stay_out", "menu.timeout", "practice.will_accept", "practice.will_commit", "practice.will_lead",
        "practice.will_vote", "steps.message_to", "menu.disk_time", "menu.lost_entries"});
    // About files and links, and about what the user has typed or selected.
    registry.general_texts({
        "error.browser_cannot_read", "error.export", "error.link", "error.link_part", "error.no_opener", "error.open",
        "error.no_blank_page", "error.paste", "error.recording", "error.save", "error.set_aside", "error.settings", "error.storage", "error.unsound",
        "file.replaces", "film.hint", "film.lasts", "film.lasts_longer", "film.no_name", "film.records", "slides.saving", "slides.saved", "slides.saved_among_others",
        "futures.deleted", "save_lesson.bookmark_restored", "gesture.held", "keys.why_select", "lab.refused",
        "lab.curves_removed", "lab.refused_cluster", "lab.refused_fixed", "lab.refused_timers", "setup.empty", "setup.no_number",
        "setup.no_time", "setup.order", "setup.out_of_range", "until.gives_up", "until.no_entry", "until.problem"});
    // About the user's progress, answers and score. The tests of lessons, experiments and challenges
    // check which answer is right.
    registry.general_texts({
        "lab.predicted_nothing", "lab.predicted_right", "lab.predicted_wrong", "lecture.item_of", "lecture.page_of",
        "course.revising_chapter", "course.revising_lesson", "practice_exam.key_idea.old-terms",
        "practice_exam.key_idea.up-to-date",
        "course.revise", "lesson.beat_of", "lesson.position", "lesson.position_in_chapter", "practice_exam.revise",
        "lesson.outcome", "lesson.outcome_other", "lesson.outcome_right",
        "lesson.pace_automatic", "lesson.plays_until", "lesson.print_choices", "lesson.waits_for",
        "lesson.waits_for_answer", "lesson.you_said", "practice.line_found", "practice.line_is_right",
        "practice.line_recorded", "practice.par_about", "practice.par_result", "practice_exam.answered", "practice_exam.lesson",
        "practice_exam.missing", "practice_exam.not_passed", "practice_exam.pass_mark", "practice_exam.passed",
        "quiz.right_answer", "quiz.so_far"});
    // clang-format on
});

} // namespace
} // namespace app_tests::statements
