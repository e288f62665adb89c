#include "app/framework/course.h"

#include <algorithm>
#include <deque>

#include "app/lab/experiment_files.h"
#include "app/play/files/open_document.h"
#include "app/play/lesson/counterexample.h"
#include "app/play/text/flaw_text.h"
#include "app/practice/practice_text.h"
#include "raft/file/text/field.h"
#include "render/thumbnail.h"

namespace app {
namespace {

constexpr std::string_view kExamId = "practice";

template <class Visitor>
void for_each_object(const file::Field& list, const Visitor& visit) {
    for (std::size_t i = 0; i < list.list("a list").size(); ++i)
        visit(file::Fields(list.element(i)));
}

std::string picture_in(const file::Fields& fields) {
    return fields["picture"].present() ? fields["picture"].text("an item, such as \"scenario=story\"") : "";
}

std::vector<std::string> ideas_in(const file::Field& list) {
    std::vector<std::string> ideas;
    for (std::size_t i = 0; list.present() && i < list.list("a list of ideas").size(); ++i)
        ideas.push_back(list.element(i).name("the id of an idea"));
    return ideas;
}

CourseItem read_item(const file::Fields& fields) {
    constexpr int kMaxMinutes = 600;
    CourseItem item{.picture = picture_in(fields)};
    if (fields["minutes"].present()) item.minutes = static_cast<int>(fields["minutes"].integer(1, kMaxMinutes));
    if (fields["core"].present()) item.is_core = fields["core"].boolean();
    if (fields["card"].present()) item.has_card = fields["card"].boolean();
    item.teaches = ideas_in(fields["teaches"]);
    item.needs = ideas_in(fields["needs"]);
    if (fields["chapters"].present()) {
        const file::Fields chapters(fields["chapters"]);
        for (const std::string& idea : item.teaches) {
            if (chapters[idea].present()) item.chapters[idea] = chapters[idea].name("the id of a chapter");
        }
    }
    for (std::size_t kind = 0; kind < kItemKinds.size(); ++kind) {
        if (!fields[kItemKinds[kind]].present()) continue;
        fields.allow_only({kItemKinds[kind], "minutes", "picture", "core", "card", "teaches", "needs", "chapters"});
        item.kind = static_cast<ItemKind>(kind);
        item.id = fields[kItemKinds[kind]].text("an id");
    }
    if (item.id.empty())
        fields.as_field().reject("a key lesson, scenario, challenge, question, breaks, trace, lab or exam");
    return item;
}

// Returns the most interesting of the moments at which a lesson's steps end, or of evenly spaced moments of a run.
std::optional<sim::World> picture_moment(const OpenedFile& opened) {
    std::optional<sim::World> best;
    const auto consider = [&best](const sim::World& world) {
        if (!best || render::thumbnail_interest(world) >= render::thumbnail_interest(*best)) best = world;
    };
    if (const auto* lesson = std::get_if<lesson::CompiledLesson>(&opened)) {
        std::deque<history::Run> runs;
        std::ranges::transform(lesson->episodes, std::back_inserter(runs), &lesson::CompiledEpisode::run);
        for (const lesson::CompiledStep& step : lesson->steps)
            consider(runs[step.episode].at(step.end));
    }
    const auto* trace = std::get_if<EventFileRun>(&opened);
    if (const auto* scenario = trace != nullptr ? &trace->scenario : std::get_if<file::Scenario>(&opened)) {
        constexpr sim::Time kMoments = 60;
        constexpr sim::Time kMaxLength = 10 * sim::kSecond; // playing more would delay a frame
        const sim::Time end = scenario->until.value_or(scenario->inputs.empty() ? 0 : scenario->inputs.back().at);
        history::Run run(scenario->config, scenario->inputs);
        for (sim::Time i = 0; i <= kMoments; ++i)
            consider(run.at(std::min(end, kMaxLength) * i / kMoments));
    }
    return best;
}

const CourseItem* successor_in(const std::vector<const CourseItem*>& items, const CourseItem* item) {
    const auto position = std::ranges::find(items, item);
    return position == items.end() || position + 1 == items.end() ? nullptr : *(position + 1);
}

} // namespace

std::string item_key(ItemKind kind, std::string_view id) {
    return std::string(kItemKinds[static_cast<std::size_t>(kind)]).append("=").append(id);
}

std::vector<const CourseItem*> Topic::items() const {
    std::vector<const CourseItem*> all;
    for (const Section& section : sections)
        all.insert(all.end(), section.items.begin(), section.items.end());
    return all;
}

std::vector<const CourseItem*> Topic::cards() const {
    std::vector<const CourseItem*> all = items();
    if (!is_subject()) return all;
    std::erase_if(all, [](const CourseItem* item) { return !item->has_card; });
    std::stable_partition(all.begin(), all.end(), [](const CourseItem* item) { return item->is_core; });
    return all;
}

const Topic::Section* Topic::section_of(const CourseItem* item) const {
    const auto has_item = [&](const Section& section) { return std::ranges::count(section.items, item) > 0; };
    const auto found = std::ranges::find_if(sections, has_item);
    return found == sections.end() ? nullptr : &*found;
}

Course::Course(std::filesystem::path assets, const Languages& languages, const LessonLibrary& lessons,
               const ScenarioLibrary& scenarios, const Practice& practice)
    : assets_(std::move(assets)), languages_(languages), lessons_(lessons), scenarios_(scenarios), practice_(practice) {
    read_file();
    add_derived_topics();
    add_core_path();
}

lesson::Texts Course::texts_of(const std::string& key) const {
    return in_all_languages(languages_, [&](const render::Catalog& catalog) { return catalog.get(key); });
}

void Course::read_file() {
    const auto text = read_text_file((assets_ / "course.json").string());
    const auto* json = std::get_if<std::string>(&text);
    const auto parsed = json != nullptr ? file::parse_json(*json) : std::get<file::Problem>(text);
    file::FirstProblem problem;
    const file::Fields root(file::Field(std::get_if<file::JsonValue>(&parsed), "", problem));
    for_each_object(root["topics"], [&](const file::Fields& fields) {
        topics_.push_back({fields["id"].name("an id"), fields["place"].name("a place"), picture_in(fields)});
        for_each_object(fields["sections"], [&](const file::Fields& section_fields) {
            Topic::Section section{texts_of("section." + section_fields["id"].name("an id")), {}};
            for_each_object(section_fields["items"], [&](const file::Fields& item) {
                if (const CourseItem* added = add_item(read_item(item))) section.items.push_back(added);
            });
            if (!section.items.empty()) topics_.back().sections.push_back(std::move(section));
        });
    });
    problem_ = std::holds_alternative<file::Problem>(parsed) ? std::get<file::Problem>(parsed) : problem.get();
}

// Returns nullptr if the item does not exist. An item that is listed again stays as it was listed first.
const CourseItem* Course::add_item(CourseItem item) {
    using enum ItemKind;
    if (item.kind == Lesson) item.path = lessons_.path_of(item.id);
    if (item.kind == Scenario) item.path = (assets_ / "scenarios" / (item.id + ".json")).string();
    if (item.kind == Experiment) item.path = experiment_path(assets_, item.id).string();
    if (item.kind == Trace) item.path = (assets_ / "traces" / (item.id + ".jsonl")).string();
    if (item.kind == Counterexample && explore::find_flaw(item.id))
        item.path = counterexample_path(assets_, item.id).string();
    std::error_code error;
    const bool exists = std::filesystem::is_regular_file(item.path, error) || exercise(item) != nullptr ||
                        (item.kind == Question && std::ranges::count(lesson::kQuestionKinds, item.id) > 0) ||
                        (item.kind == Exam && item.id == kExamId);
    return exists ? &items_.try_emplace(item.key(), item).first->second : nullptr;
}

void Course::add_derived_topics() {
    topics_.push_back({"own", "learn"});
    std::vector<std::string> own = lessons_.names();
    std::erase_if(own, [&](const std::string& name) {
        return find(item_key(ItemKind::Lesson, name)) != nullptr || lessons_.find(name) == nullptr;
    });
    std::ranges::stable_sort(own, {}, [&](const std::string& name) { return lessons_.find(name)->order; });
    for (const std::string& name : own)
        add_own_lesson(name);
    for (const LibraryScenario& scenario : scenarios_.scenarios())
        add_own(add_item({ItemKind::Scenario, scenario.id}), "");

    Topic scenarios{"scenarios", "play"};
    for (const Topic& listed : topics_) {
        Topic::Section section{texts_of("topic." + listed.id), listed.items()};
        std::erase_if(section.items,
                      [&](auto* item) { return item->kind != ItemKind::Scenario || topic_of(item) != &listed; });
        if (!section.items.empty()) scenarios.sections.push_back(std::move(section));
    }
    topics_.push_back(std::move(scenarios));
    // A challenge that has a successor is in no topic, but its links still open it.
    for (const practice::Exercise& task : practice_.shipped().exercises)
        add_item({ItemKind::Challenge, task.id});
}

void Course::add_core_path() {
    // The link to the exam works even if the file does not list it.
    add_item({ItemKind::Exam, std::string(kExamId)});
    Topic path{std::string(kCorePath), "learn"};
    for (const Topic& listed : topics_) {
        Topic::Section section{texts_of("topic." + listed.id), listed.items()};
        std::erase_if(section.items,
                      [&](auto* item) { return !item->is_core || item == exam() || topic_of(item) != &listed; });
        if (!section.items.empty()) path.sections.push_back(std::move(section));
    }
    if (!path.sections.empty()) path.sections.push_back({texts_of("kind.exam"), {exam()}});
    topics_.push_back(std::move(path));
}

void Course::add_own_lesson(const std::string& name) {
    const LibraryLesson* lesson = find(item_key(ItemKind::Lesson, name)) == nullptr ? lessons_.find(name) : nullptr;
    if (lesson != nullptr) add_own(add_item({ItemKind::Lesson, name}), lesson->topic);
}

// Appends an item that no topic has to "own", and to the topic that its file names.
void Course::add_own(const CourseItem* item, std::string_view topic_id) {
    if (item == nullptr || topic_of(item) != nullptr) return;
    const lesson::Texts heading = texts_of("section.own");
    for (Topic& list : topics_) {
        if (list.id != "own" && list.id != topic_id) continue;
        if (list.sections.empty() || list.sections.back().title != heading) list.sections.push_back({heading, {}});
        list.sections.back().items.push_back(item);
    }
}

const Topic* Course::topic(std::string_view id) const {
    const auto found = std::ranges::find(topics_, id, &Topic::id);
    return found == topics_.end() ? nullptr : &*found;
}

const Topic* Course::topic_of(const CourseItem* item) const {
    const auto found =
        std::ranges::find_if(topics_, [&](const Topic& list) { return list.section_of(item) != nullptr; });
    return found == topics_.end() ? nullptr : &*found;
}

const CourseItem* Course::find(std::string_view key) const {
    const auto found = items_.find(key);
    return found == items_.end() ? nullptr : &found->second;
}

const CourseItem* Course::item_at(const std::string& path) const {
    const auto found = std::ranges::find_if(items_, [&](const auto& entry) { return entry.second.path == path; });
    return path.empty() || found == items_.end() ? nullptr : &found->second;
}

const CourseItem* Course::exam() const {
    return find(item_key(ItemKind::Exam, kExamId));
}

const CourseItem* Course::lesson_about(std::string_view idea) const {
    for (const Topic& listed : topics_) {
        for (const CourseItem* item : listed.cards()) {
            if (std::ranges::count(item->teaches, idea) > 0) return item;
        }
    }
    return nullptr;
}

const CourseItem* Course::after(const CourseItem* item, const Topic* list) const {
    if (list != nullptr && !list->is_subject() && list->section_of(item) != nullptr)
        return successor_in(list->items(), item);
    if (core_path().section_of(item) != nullptr) return successor_in(core_path().items(), item);
    const Topic* own = topic_of(item);
    if (own == nullptr || !own->is_subject()) return nullptr;
    // An item without a card leads on too, but nothing leads to it.
    std::vector<const CourseItem*> deeper = own->items();
    std::erase_if(deeper, [&](auto* other) {
        return other != item && (other->is_core || !other->has_card || topic_of(other) != own);
    });
    if (const CourseItem* next = successor_in(deeper, item)) return next;
    for (const Topic& later : std::span(own + 1, &core_path())) {
        const std::vector<const CourseItem*> cards = later.cards();
        if (later.is_subject() && !cards.empty() && topic_of(cards.front()) == &later) return cards.front();
    }
    return nullptr;
}

const CourseItem* Course::position_on_path() const {
    const LessonProgress& progress = lessons_.progress();
    std::vector<const CourseItem*> path = core_path().items();
    // The search begins at the item that was opened last or, after a detour, at the furthest one that was begun. The
    // exam does not count, because a student may look at it at any time.
    auto start = path.begin();
    for (auto stop = path.begin(); stop != path.end() && *stop != exam(); ++stop) {
        const CourseItem& item = **stop;
        const bool is_last_opened = item.key() == progress.last_item;
        const bool is_begun = is_done(item) || (item.kind == ItemKind::Lesson && progress.find(item.id) != nullptr);
        if (is_last_opened || is_begun) start = stop;
        if (is_last_opened) break;
    }
    // It wraps around, so that it finds the items that the user has skipped.
    std::rotate(path.begin(), start, path.end());
    const auto open = std::ranges::find_if_not(path, [&](const CourseItem* item) { return is_done(*item); });
    return open == path.end() ? nullptr : *open;
}

const CourseItem* Course::detour() const {
    const CourseItem* item = find(lessons_.progress().last_item);
    while (item != nullptr && !item->is_core && is_done(*item))
        item = after(item);
    return item == nullptr || item->is_core || item == position_on_path() ? nullptr : item;
}

const practice::Exercise* Course::exercise(const CourseItem& item) const {
    const std::vector<practice::Exercise>& all = practice_.shipped().exercises;
    const auto found = std::ranges::find(all, item.id, &practice::Exercise::id);
    return item.kind != ItemKind::Challenge || found == all.end() ? nullptr : &*found;
}

// If the file is broken, the result is empty; opening the item reports the problem.
const lab::Experiment& Course::experiment(const CourseItem& item) const {
    const auto [entry, is_new] = experiments_.try_emplace(&item);
    if (!is_new) return entry->second;
    auto loaded = load_experiment(item.path);
    if (auto* read = std::get_if<lab::Experiment>(&loaded)) entry->second = std::move(*read);
    return entry->second;
}

bool Course::is_done(const CourseItem& item) const {
    if (item.kind == ItemKind::Challenge) return practice_.work_on(practice_.shipped()).finished.contains(item.id);
    return item.kind == ItemKind::Lesson ? lessons_.is_finished(item.id)
                                         : lessons_.progress().done_items.contains(item.key());
}

Rating Course::rating(const CourseItem& item) const {
    return exercise(item) == nullptr ? Rating::None : practice_.work_on(practice_.shipped()).rating_of(*exercise(item));
}

std::string Course::title(const CourseItem& item, const Language& language) const {
    const render::Catalog& catalog = language.catalog;
    switch (item.kind) {
        case ItemKind::Lesson:
            return lessons_.find(item.id) == nullptr ? item.id
                                                     : localized_text(lessons_.find(item.id)->title, language.code);
        case ItemKind::Challenge: return exercise_title(*exercise(item), language.code, catalog);
        case ItemKind::Question: return std::string(catalog.get("quiz.kind_" + item.id));
        case ItemKind::Counterexample: return flaw_title(*explore::find_flaw(item.id), catalog);
        case ItemKind::Trace: return std::string(catalog.get("trace." + item.id));
        case ItemKind::Experiment:
            return experiment(item).title.empty() ? item.id : localized_text(experiment(item).title, language.code);
        case ItemKind::Exam: return std::string(catalog.get("practice_exam.title"));
        case ItemKind::Scenario: break;
    }
    const auto scenario = std::ranges::find(scenarios_.scenarios(), item.id, &LibraryScenario::id);
    return scenario_title(catalog, item.id, scenario == scenarios_.scenarios().end() ? item.id : scenario->name);
}

std::string Course::about(const CourseItem& item, const Language& language) const {
    if (const LibraryLesson* lesson = item.kind == ItemKind::Lesson ? lessons_.find(item.id) : nullptr)
        return localized_text(lesson->about, language.code);
    if (item.kind == ItemKind::Challenge)
        return lesson::strip_markup(localized_text(exercise(item)->text, language.code));
    if (item.kind == ItemKind::Counterexample)
        return lesson::strip_markup(card_text(*explore::find_flaw(item.id), language.catalog));
    if (item.kind == ItemKind::Experiment)
        return lesson::strip_markup(localized_text(experiment(item).about, language.code));
    const std::string key = "scenario." + item.id + ".look";
    return item.kind == ItemKind::Scenario && language.catalog.contains(key) ? std::string(language.catalog.get(key))
                                                                             : "";
}

Action Course::action_to_open(const CourseItem& item, std::optional<std::size_t> chapter) const {
    if (item.kind == ItemKind::Challenge)
        return OpenTask{static_cast<std::size_t>(exercise(item) - practice_.shipped().exercises.data())};
    if (item.kind == ItemKind::Exam) return OpenExam{};
    if (item.kind != ItemKind::Question) return OpenLesson{item.path, chapter};
    const auto index = std::ranges::find(lesson::kQuestionKinds, item.id) - lesson::kQuestionKinds.begin();
    return OpenRandomQuestion{static_cast<lesson::QuestionKind>(index)};
}

Action Course::action_to_review(const CourseItem& lesson, std::string_view idea) const {
    const auto id = lesson.chapters.find(idea);
    const LibraryLesson* summary = id == lesson.chapters.end() ? nullptr : lessons_.find(lesson.id);
    for (std::size_t chapter = 0; summary != nullptr && chapter < summary->chapters.size(); ++chapter) {
        if (summary->chapters[chapter].id == id->second) return action_to_open(lesson, chapter);
    }
    return action_to_open(lesson, 0);
}

const sim::World* Course::picture(std::string_view key) const {
    const CourseItem* item = find(key);
    if (item != nullptr && !item->picture.empty()) item = find(item->picture);
    const auto found = pictures_.find(item);
    if (found == pictures_.end() && missing_picture_ == nullptr) missing_picture_ = item;
    return found != pictures_.end() && found->second ? &*found->second : nullptr;
}

void Course::prepare_picture() {
    const CourseItem* item = std::exchange(missing_picture_, nullptr);
    if (item == nullptr) return;
    const practice::Exercise* task = exercise(*item);
    pictures_[item] =
        picture_moment(task == nullptr ? open_file(item->path)
                                       : file::Scenario{.config = task->setup.config, .inputs = task->setup.inputs});
}

} // namespace app
