#include "app/play/lesson/lesson_page.h"

#include <array>
#include <optional>

#include "app/framework/text/html_text.h"
#include "app/framework/text/languages.h"
#include "app/framework/text/text_analysis.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/lesson/lesson_player.h"
#include "app/play/panel_data/message_data.h"
#include "app/play/text/violation_labels.h"
#include "render/scene/sentence.h"
#include "render/scene/svg.h"
#include "render/scene/theme.h"
#include "render/scene/view.h"
#include "render/stage/stage_scene.h"

namespace app {
namespace {

using render::escape_xml;

constexpr render::Rect kPictureRect{0, 0, 860, 480};
constexpr float kHandoutFontSize = 15;

constexpr std::string_view kHead = R"(<!doctype html>
<html lang="{language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title} – Raftarium</title>
<meta name="description" content="{about}">
<style>
  body { max-width: 54rem; margin: 2rem auto; padding: 0 1rem; font: 1.05rem/1.55 Inter, system-ui, sans-serif;
    color: #1f2933; background: #fbfaf7; }
  svg { display: block; width: 100%; height: auto; }
  figure { margin: 2.5rem 0; break-inside: avoid; }
  a { color: inherit; }
  small { color: #52606d; }
</style>
)";

constexpr std::string_view kPageEnd = "</main>\n</body>\n</html>\n";

std::string replace_first(std::string text, std::string_view placeholder, const std::string& value) {
    const std::size_t at = text.find(placeholder);
    return at == std::string::npos ? text : text.replace(at, placeholder.size(), value);
}

std::string picture_of(const history::Run& run, const sim::World& world, const LessonFocus& focus,
                       const lesson::Step& step, const Language& language) {
    const render::Catalog catalog = language.catalog.with_names(world.config.names);
    render::View view;
    view.theme = &render::light_theme();
    view.catalog = &catalog;
    view.font_size = kHandoutFontSize;
    view.speed = speed_of(step);
    view.motion = render::Motion{render::Pause::settled_at(world.now)};
    view.violation = violation_marks(run.history(0), world, catalog);
    MessageData message;
    view.message_card = message.update(run, 0, world, focus.message, catalog);
    const std::array scenes{render::stage_scene(world, view_with_focus(view, focus, language.code), kPictureRect)};
    return render::to_svg(scenes, kPictureRect, view.theme->background);
}

std::string sentence_html(const lesson::CompiledLesson& lesson, const lesson::Texts& texts, const Language& language,
                          const sim::World& world) {
    return html_of(localized_text(texts, language.code),
                   lesson.lesson.has_symbols ? render::nodes_of(world) : render::SentenceNodes());
}

std::string label_html(std::string_view label) {
    return "<strong>" + escape_xml(label) + "</strong>";
}

std::string step_question_html(const lesson::CompiledLesson& lesson, std::size_t step, const Language& language,
                               const sim::World& world) {
    const lesson::Question& question = *lesson.step(step).question;
    const lesson::PrintLabels labels = print_labels(language);
    std::string html =
        "<p>" + label_html(labels.question) + sentence_html(lesson, question.text, language, world) + "</p>\n<ol>";
    for (std::size_t choice = 0; choice < question.choices.size(); ++choice)
        html += "<li>" + escape_xml(lesson::choice_text(lesson, step, choice, labels, language.code)) + "</li>";
    return html + "</ol>";
}

std::string answer_html(const lesson::CompiledLesson& lesson, const lesson::Answer& answer, const Language& language,
                        const sim::World& world) {
    const lesson::PrintLabels labels = print_labels(language);
    return "<p>" + label_html(labels.answer) +
           escape_xml(lesson::choice_text(lesson, answer.asked_at, answer.correct, labels, language.code)) + " – " +
           sentence_html(lesson, lesson.step(answer.asked_at).question->explanation, language, world) + "</p>";
}

// Returns a page up to its first section. The texts may have markup.
std::string page_start(std::string_view title_text, std::string_view about_text, const std::string& language_code) {
    const std::string title = escape_xml(lesson::strip_markup(title_text));
    const std::string about = escape_xml(lesson::strip_markup(about_text));
    // The placeholders are filled from the last to the first, because a value may contain the name of another.
    std::string html(kHead);
    html = replace_first(html, "{about}", about);
    html = replace_first(html, "{title}", title);
    html = replace_first(html, "{language}", language_code);
    return html + symbol_style() + "\n</head>\n<body>\n<main>\n<h1>" + title + "</h1>\n<p>" + about + "</p>\n";
}

// Returns the text of a step, the answers that it decides, and its link. `world` is at the end of the step.
std::string step_caption_html(const lesson::CompiledLesson& lesson, std::size_t index, const Language& language,
                              const sim::World& world, const std::string& lesson_url) {
    const lesson::Step& step = lesson.step(index);
    std::string html = "<p>" + sentence_html(lesson, step.text, language, world) + "</p>";
    for (const lesson::Answer& answer : lesson::answers_at(lesson, index))
        html += answer_html(lesson, answer, language, world);
    if (lesson_url.empty()) return html;
    const std::string url = escape_xml(lesson_url + "&beat=" + step.id + "&lang=" + language.code);
    const std::string label = escape_xml(language.catalog.get("lesson.play_here"));
    return html + "<small><a href=\"" + url + "\">" + label + "</a></small>";
}

} // namespace

lesson::PrintLabels print_labels(const Language& language) {
    const render::Catalog& catalog = language.catalog;
    return {.question = std::string(catalog.get("lesson.print_question")),
            .choices = std::string(catalog.get("lesson.print_choices")),
            .misconception = std::string(catalog.get("lesson.print_misconception")),
            .answer = std::string(catalog.get("lesson.print_answer")),
            .yes = std::string(catalog.get("app.yes")),
            .no = std::string(catalog.get("app.no")),
            .entry = std::string(catalog.get("lesson.entry")),
            .no_entry = std::string(catalog.get("facts.entry_n"))};
}

std::string lesson_page(const lesson::CompiledLesson& lesson, const Language& language, const std::string& lesson_url) {
    const std::string& code = language.code;
    std::string html =
        page_start(localized_text(lesson.lesson.title, code), localized_text(lesson.lesson.about, code), code);
    std::string previous_picture;
    std::optional<history::Run> episode;
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        const lesson::Step& step = lesson.step(i);
        const std::size_t episode_index = lesson.steps[i].episode;
        if (i == 0 || episode_index != lesson.steps[i - 1].episode) episode = lesson.episodes[episode_index].run();
        if (lesson.steps[i].index_in_chapter == 0)
            html += "<h2>" + escape_xml(localized_text(lesson.chapter_of(i).title, code)) + "</h2>\n";
        html += "<figure id=\"" + escape_xml(step.id) + "\">\n";
        if (step.question) {
            // The question has a figure of its own, which shows the moment before the step plays.
            const sim::World& before = episode->at(lesson.steps[i].start);
            previous_picture = picture_of(*episode, before, question_focus_of(lesson, i, before), step, language);
            html += previous_picture + "<figcaption>" + step_question_html(lesson, i, language, before) +
                    "</figcaption>\n</figure>\n<figure>\n";
        }
        const sim::World& after = episode->at(lesson.steps[i].end);
        // Several steps may share a picture.
        std::string picture = picture_of(*episode, after, focus_of(lesson, i, after), step, language);
        if (picture != previous_picture) html += picture;
        previous_picture = std::move(picture);
        html += "<figcaption>" + step_caption_html(lesson, i, language, after, lesson_url);
        html += "</figcaption>\n</figure>\n";
    }
    return html.append(kPageEnd);
}

std::string faq_page(const Faq& faq, const Language& language, const std::string& program_url) {
    const render::Catalog& catalog = language.catalog;
    std::string html = page_start(catalog.get("find.questions"), catalog.get("find.questions.about"), language.code);
    const auto add_topic = [&](std::string_view topic, const std::string& heading_key) {
        html += "<h2>" + escape_xml(catalog.get(heading_key)) + "</h2>\n";
        for (const FaqEntry& entry : faq.entries) {
            if (entry.topic != topic) continue;
            html +=
                "<h3 id=\"" + escape_xml(entry.id) + "\">" + escape_xml(localized_text(entry.question, language.code));
            html += "</h3>\n<p>" + escape_xml(answer_with_section(entry, language));
            if (!entry.link.empty()) {
                const std::string url = escape_xml(program_url + '#' + entry.link + "&lang=" + language.code);
                html += " <a href=\"" + url + "\">" + escape_xml(catalog.get("find.show_me")) + "</a>";
            }
            html += "</p>\n";
        }
    };
    for (const std::string_view topic : lesson::kTopics)
        add_topic(topic, "topic." + std::string(topic));
    add_topic("", "find.beyond");
    return html.append(kPageEnd);
}

} // namespace app
