#include "app/play/lesson/spoken_lesson.h"

#include "app/play/lesson/lesson_focus.h"
#include "app/play/text/spoken_text.h"

namespace app {
namespace {

raft::NodeSet nodes_with_pointed_logs(const LessonFocus& focus) {
    raft::NodeSet nodes;
    for (const sim::TextTarget& spot : focus.pointed_spots) {
        if (const auto* part = std::get_if<sim::PartTarget>(&spot)) {
            if (part->part == sim::NodePart::Log) nodes.insert(part->node);
        } else if (const auto* entry = std::get_if<render::EntryTarget>(&std::get<render::Target>(spot))) {
            nodes.insert(entry->node);
        }
    }
    return nodes;
}

// A question may depend on any log. Nothing is said while a step plays, because each change would be announced.
std::string spoken_lesson_logs(const LessonPlayer& lesson, const sim::World& world, const render::Catalog& catalog) {
    if (lesson.phase() == LessonPlayer::Phase::Playing) return {};
    const LessonFocus focus = focus_of(lesson, world);
    if (!focus.layers.logs || !focus.layers.terms) return {};
    const raft::NodeSet nodes =
        lesson.is_asking() ? raft::NodeSet::first(world.node_count()) : nodes_with_pointed_logs(focus);
    return spoken_logs(world, nodes, /*with_commands=*/true, catalog);
}

// A choice that is a node gets its timer, which may be needed to answer.
std::string spoken_lesson_choices(const LessonPlayer& lesson, std::vector<std::string> names, const sim::World& world,
                                  const render::Catalog& catalog) {
    const bool shows_timers = focus_of(lesson, world).layers.rings;
    for (std::size_t i = 0; i < names.size(); ++i) {
        const lesson::Choice& choice = lesson.content().question->choices[i];
        if (shows_timers && choice.kind == lesson::Choice::Kind::Node)
            names[i] += spoken_timer(world.servers[choice.node], world.now, catalog);
    }
    return spoken_choices(names);
}

} // namespace

std::string spoken_lesson(const LessonPlayer& lesson, const sim::World& world, const render::Catalog& catalog,
                          const CardLanguages& languages) {
    const CardBody body = body_of(lesson, catalog, languages);
    std::string text;
    for (const CardParagraph& paragraph : body.paragraphs)
        append_spoken_line(text, lesson::strip_markup(paragraph.text));
    if (!lesson.is_asking() && !lesson.expects_answer()) {
        for (const lesson::Note* note : lesson::notes_of(lesson.lesson().lesson, lesson.content())) {
            append_spoken_line(text, lesson::strip_markup(localized_text(note->title, languages.first)));
            append_spoken_line(text, lesson::strip_markup(localized_text(note->reason, languages.first)));
        }
    }
    if (lesson.is_asking()) append_spoken_line(text, spoken_lesson_choices(lesson, body.choices, world, catalog));
    append_spoken_line(text, spoken_lesson_logs(lesson, world, catalog));
    if (lesson.is_last_step() && lesson.phase() == LessonPlayer::Phase::Finished)
        append_spoken_line(text, catalog.get("spoken.lesson_end"));
    return text;
}

} // namespace app
