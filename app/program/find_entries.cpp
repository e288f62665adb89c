#include "app/program/find_entries.h"

#include <algorithm>
#include <iterator>
#include <map>

#include "app/framework/share_link.h"
#include "app/framework/ui/cards.h"
#include "app/program/features.h"

namespace app {
namespace {

using FindEntries = std::vector<FindEntry>;

std::string step_title(const Style& style, const LibraryLesson& lesson, std::size_t step) {
    return style.catalog.fill("find.step_of", {{"lesson", localized_text(lesson.title, style.language)},
                                               {"position", lesson.position_text(step, style.catalog)}});
}

// Says where a link leads, or returns an empty text.
std::string destination_of(const Style& style, const WindowContext& window, const std::string& parameters) {
    const auto read = read_link(parameters, features());
    const auto* link = std::get_if<ShareLink>(&read);
    if (link == nullptr) return {};
    if (link->page.starts_with(kLinePrefix)) return std::string(style.text("find.kind.line"));
    if (const CourseItem* scenario = window.course.find(item_key(kScenarioKind, link->scenario)))
        return window.course.title(*scenario, style.languages.get(style.language));
    const LibraryLesson* lesson = link->lesson.empty() ? nullptr : window.lessons.find(link->lesson);
    if (lesson == nullptr) return {};
    const auto step = std::ranges::find(lesson->steps, link->step_id, &LibraryLesson::Step::id);
    if (step == lesson->steps.end()) return localized_text(lesson->title, style.language);
    return step_title(style, *lesson, static_cast<std::size_t>(step - lesson->steps.begin()));
}

void add_glossary(const Style& style, const WindowContext& window, FindEntries& entries) {
    const Glossary glossary(style.catalog);
    for (const Term& term : glossary.all()) {
        FindEntry entry{.id = "term." + term.id,
                        .kind = FindEntry::Kind::Term,
                        .title = term.forms.front(),
                        .remark = std::string(style.text("find.kind.term")),
                        .text = std::string(style.text("term." + term.id + ".means")),
                        .names = term.forms};
        if (const CourseItem* lesson = window.course.find(item_key(kLessonKind, term.lesson))) {
            entry.actions = {window.course.action_to_open(*lesson)};
            entry.link = lesson->key();
            entry.destination = window.course.title(*lesson, style.languages.get(style.language));
        }
        entries.push_back(std::move(entry));
    }
}

void add_questions(const Style& style, const WindowContext& window, FindEntries& entries) {
    for (const FaqEntry& question : window.course.faq().entries) {
        FindEntry entry{.id = question.id,
                        .kind = FindEntry::Kind::Question,
                        .title = localized_text(question.question, style.language),
                        .remark = std::string(style.text("find.kind.question")),
                        .text = answer_with_section(question, style.languages.get(style.language)),
                        .link = question.link};
        if (!question.link.empty()) {
            entry.actions = {OpenDetour{{}, question.link}};
            entry.destination = destination_of(style, window, question.link);
        }
        if (style.language == style.languages.all().front().code) entry.aliases = question.other_wordings;
        entries.push_back(std::move(entry));
    }
}

FindEntry entry_of_page(const Card& card, FindEntry::Kind kind, std::string link) {
    return {.id = card.id,
            .kind = kind,
            .title = card.title,
            .text = card.caption,
            .actions = card.actions,
            .link = std::move(link)};
}

FindEntry entry_of_item(const Style& style, const Course& course, const Topic& topic, const CourseItem& item) {
    const Language& language = style.languages.get(style.language);
    FindEntry entry{.id = item.key(),
                    .kind = FindEntry::Kind::Item,
                    .title = course.title(item, language),
                    .remark = std::string(style.text("kind." + std::string(item.kind))),
                    .text = lesson::strip_markup(course.kind_of(item).about(item, language)),
                    .actions = {course.action_to_open(item)},
                    .link = item.id == item.path ? "" : item.key(),
                    .contents = localized_text(topic.section_of(&item)->title, style.language)};
    if (item.kind == kLessonKind) entry.kind = FindEntry::Kind::Lesson;
    if (item.kind == kCounterexampleKind) entry.kind = FindEntry::Kind::Counterexample;
    if (const std::string key = "classic." + item.id; style.catalog.contains(key))
        entry.names.emplace_back(style.text(key));
    return entry;
}

void add_course(const Style& style, const Course& course, FindEntries& entries) {
    const Glossary glossary(style.catalog);
    for (const Topic& topic : course.topics()) {
        if (!topic.sections.empty())
            entries.push_back(entry_of_page(card_of(style, course, topic), FindEntry::Kind::Item, "topic=" + topic.id));
        for (const CourseItem* item : topic.items()) {
            if (course.topic_of(item) != &topic) continue; // an item in several topics is listed only once
            entries.push_back(entry_of_item(style, course, topic, *item));
            for (const Term& term : glossary.all()) {
                if (item->kind == kLessonKind && item->id == term.lesson)
                    entries.back().aliases.push_back(term.forms.front());
            }
        }
    }
}

// Only a lesson in the assets has links to its steps.
void add_steps(const Style& style, const LessonLibrary& lessons, FindEntries& entries) {
    for (const std::string& name : lessons.names()) {
        const LibraryLesson* lesson = lessons.has(name) ? lessons.find(name) : nullptr;
        for (std::size_t i = 0; lesson != nullptr && i < lesson->steps.size(); ++i) {
            const LibraryLesson::Step& step = lesson->steps[i];
            if (step.text.empty()) continue;
            const std::string link = item_key(kLessonKind, name) + "&beat=" + step.id;
            entries.push_back({.id = link,
                               .kind = FindEntry::Kind::Step,
                               .title = step_title(style, *lesson, i),
                               .remark = std::string(style.text("find.kind.step")),
                               .text = lesson::strip_markup(localized_text(step.text, style.language)),
                               .actions = {OpenDetour{{}, link}},
                               .link = link,
                               .family = name});
        }
    }
}

void add_name(FindEntry& entry, std::string name) {
    if (std::ranges::count(entry.names, name) == 0) entry.names.push_back(std::move(name));
}

// Adds the texts that an entry shows to those that are searched.
void make_searchable(FindEntry& entry) {
    if (entry.kind == FindEntry::Kind::Step) {
        // The title is that of the whole lesson. A step that begins with a question is known by that.
        const std::size_t end = std::min(entry.text.find('?'), entry.text.find("？"));
        if (end < std::min(entry.text.find(". "), entry.text.find("。"))) entry.names = {entry.text.substr(0, end)};
    } else {
        add_name(entry, entry.title);
    }
    entry.contents.append(" ").append(entry.text);
    // A command is also known by its key, and an item by its kind.
    if (!entry.is_answer() && !entry.is_passage()) entry.contents += ' ' + entry.remark + ' ' + entry.id;
    if (entry.kind == FindEntry::Kind::Command && !entry.remark.empty()) entry.aliases.push_back(entry.remark);
}

FindEntries entries_in_language(const Style& style, const MenuContext& context) {
    FindEntries entries;
    // The glossary comes first, because it teaches the vocabulary the parts of names such as "commitIndex".
    add_glossary(style, context.window, entries);
    add_questions(style, context.window, entries);
    for (const Place& place : places()) {
        const Card card = tool_card(style, "place." + place.id, {ShowPlace{place.id}});
        entries.push_back(entry_of_page(card, FindEntry::Kind::Command, "place=" + place.id));
    }
    FindEntries flaws;
    for (const auto& service : context.services) {
        for (FindEntry& entry : service->find_entries(style, context.window))
            (entry.kind == FindEntry::Kind::Counterexample ? flaws : entries).push_back(std::move(entry));
    }
    add_course(style, context.window.course, entries);
    std::ranges::move(flaws, std::back_inserter(entries));
    add_steps(style, context.window.lessons, entries);
    std::ranges::for_each(entries, make_searchable);
    return entries;
}

} // namespace

std::vector<FindEntry> all_find_entries(const Style& style, const MenuContext& context) {
    FindEntries entries = entries_in_language(style, context);
    std::map<std::string_view, FindEntry*> entries_by_id;
    for (FindEntry& entry : entries)
        entries_by_id.emplace(entry.id, &entry);
    for (const Language& language : style.languages.all()) {
        if (language.code == style.language) continue;
        const Style other{style.theme, style.languages, language.code, language.catalog, style.fonts};
        for (FindEntry& translated : entries_in_language(other, context)) {
            const auto found = entries_by_id.find(translated.id);
            if (found == entries_by_id.end()) continue; // a language may have other terms in its glossary
            FindEntry& entry = *found->second;
            for (std::string& name : translated.names)
                add_name(entry, std::move(name));
            std::ranges::move(translated.aliases, std::back_inserter(entry.aliases));
            entry.contents.append(" ").append(translated.contents);
        }
    }
    return entries;
}

} // namespace app
