#include "app/framework/course.h"

#include <algorithm>

#include "app/framework/feature.h"
#include "app/framework/overlays.h"
#include "raft/core/join.h"
#include "raft/file/text/field.h"

namespace app {
namespace {

template <class Visitor>
void for_each_object(const file::Field& list, const Visitor& visit) {
    for (std::size_t i = 0; i < list.list("a list").size(); ++i)
        visit(file::Fields(list.element(i)));
}

std::string picture_in(const file::Fields& fields) {
    return fields["picture"].present() ? fields["picture"].text("an item, such as \"scenario=story\"") : "";
}

// Reads a list of names, which may be missing.
std::vector<std::string> read_name_list(const file::Field& list, std::string_view expected_list,
                                        std::string_view expected_name) {
    if (!list.present()) return {};
    std::vector<std::string> names;
    for (std::size_t i = 0; i < list.list(expected_list).size(); ++i)
        names.push_back(list.element(i).name(expected_name));
    return names;
}

std::vector<std::string> ideas_in(const file::Field& list) {
    return read_name_list(list, "a list of ideas", "the id of an idea");
}

CourseItem read_item(const file::Fields& fields, const std::set<std::string_view>& kinds) {
    constexpr int kMaxMinutes = 600;
    CourseItem item{.picture = picture_in(fields)};
    if (fields["minutes"].present()) item.minutes = static_cast<int>(fields["minutes"].integer(1, kMaxMinutes));
    if (fields["core"].present()) item.is_core = fields["core"].boolean();
    if (fields["card"].present()) item.has_card = fields["card"].boolean();
    if (fields["farewell"].present()) item.farewell = fields["farewell"].name("the id of a chapter");
    item.teaches = ideas_in(fields["teaches"]);
    item.needs = ideas_in(fields["needs"]);
    if (fields["chapters"].present()) {
        const file::Fields chapters(fields["chapters"]);
        for (const std::string& idea : item.teaches) {
            if (chapters[idea].present()) item.chapters[idea] = chapters[idea].name("the id of a chapter");
        }
    }
    for (const std::string_view kind : kinds) {
        if (!fields[kind].present()) continue;
        fields.allow_only({kind, "minutes", "picture", "core", "card", "teaches", "needs", "chapters", "farewell"});
        item.kind = kind;
        item.id = fields[kind].text("an id");
    }
    if (item.id.empty()) fields.as_field().reject("one of the keys " + raft::join(kinds, ", "));
    return item;
}

const CourseItem* successor_in(const std::vector<const CourseItem*>& items, const CourseItem* item) {
    const auto position = std::ranges::find(items, item);
    return position == items.end() || position + 1 == items.end() ? nullptr : *(position + 1);
}

} // namespace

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

void Course::load(const Workspace& workspace) {
    workspace_ = &workspace;
    for (const Feature& feature : workspace.features) {
        for (const auto make_kind : feature.item_kinds) {
            std::unique_ptr<ItemKind> kind = make_kind(workspace);
            const std::string_view name = kind->name();
            kinds_.emplace(name, std::move(kind));
        }
    }
    read_file();
    add_unlisted_items();
    const auto is_scenario = [](const CourseItem& item) { return item.kind == kScenarioKind; };
    topics_.push_back({.id = "scenarios", .place = "play", .sections = sections_by_topic(is_scenario)});
    add_core_path();
}

lesson::Texts Course::texts_of(const std::string& key) const {
    return in_all_languages(workspace_->languages, [&](const render::Catalog& catalog) { return catalog.get(key); });
}

void Course::read_file() {
    const auto text = read_text_file((workspace_->assets / "course.json").string());
    const auto* json = std::get_if<std::string>(&text);
    const auto parsed = json != nullptr ? file::parse_json(*json) : std::get<file::Problem>(text);
    file::FirstProblem problem;
    const file::Fields root(file::Field(std::get_if<file::JsonValue>(&parsed), "", problem));

    // The program may be built without the feature of an optional kind. Its items are then left out without an error.
    const std::vector<std::string> optional_kinds =
        read_name_list(root["optional_kinds"], "a list of kinds", "the name of a kind");
    std::set<std::string_view> allowed_kinds(optional_kinds.begin(), optional_kinds.end());
    for (const auto& [name, kind] : kinds_)
        allowed_kinds.insert(name);

    for_each_object(root["topics"], [&](const file::Fields& fields) {
        topics_.push_back({fields["id"].name("an id"), fields["place"].name("a place"), picture_in(fields)});
        for_each_object(fields["sections"], [&](const file::Fields& section_fields) {
            Topic::Section section{texts_of("section." + section_fields["id"].name("an id")), {}};
            for_each_object(section_fields["items"], [&](const file::Fields& item) {
                if (const CourseItem* added = add_item(read_item(item, allowed_kinds))) section.items.push_back(added);
            });
            if (!section.items.empty()) topics_.back().sections.push_back(std::move(section));
        });
    });
    problem_ = std::holds_alternative<file::Problem>(parsed) ? std::get<file::Problem>(parsed) : problem.get();
}

// Returns nullptr if the item does not exist. An item that is listed again stays as it was listed first.
const CourseItem* Course::add_item(CourseItem item) {
    const auto found = kinds_.find(item.kind);
    if (found == kinds_.end()) return nullptr;
    const ItemKind& kind = *found->second;
    item.kind = kind.name(); // the caller's string may not last
    item.path = kind.path_of(item.id).string();
    if (!kind.exists(item)) return nullptr;
    return &items_.try_emplace(item.key(), item).first->second;
}

// Lessons and scenarios that the file does not list go into the topic "own". Other such items are in no topic, but
// their links still open them.
void Course::add_unlisted_items() {
    topics_.push_back({"own", "learn"});
    std::vector<std::string> own = workspace_->lessons.names();
    std::erase_if(own, [&](const std::string& name) {
        return find(item_key(kLessonKind, name)) != nullptr || workspace_->lessons.find(name) == nullptr;
    });
    std::ranges::stable_sort(own, {}, [&](const std::string& name) { return workspace_->lessons.find(name)->order; });
    for (const std::string& name : own)
        add_own_lesson(name);
    for (const auto& [name, kind] : kinds_) {
        for (const std::string& id : kind->shipped_ids()) {
            const CourseItem* item = add_item({name, id});
            if (name == kScenarioKind) add_own(item, "");
        }
    }
}

// Returns the wanted items, with a section for each topic. An item appears only under the first topic that lists it.
std::vector<Topic::Section> Course::sections_by_topic(const std::function<bool(const CourseItem&)>& is_wanted) const {
    std::vector<Topic::Section> sections;
    for (const Topic& listed : topics_) {
        Topic::Section section{texts_of("topic." + listed.id), {}};
        for (const CourseItem* item : listed.items()) {
            if (is_wanted(*item) && topic_of(item) == &listed) section.items.push_back(item);
        }
        if (!section.items.empty()) sections.push_back(std::move(section));
    }
    return sections;
}

void Course::add_core_path() {
    Topic path{std::string(kCorePath), "learn"};
    const Topic* exam_topic = topic_of(exam());
    Topic::Section ending{texts_of("kind.exam"), {}};
    if (exam_topic != nullptr && !exam_topic->is_subject()) ending.items = exam_topic->section_of(exam())->items;
    std::erase_if(ending.items, [&](const CourseItem* item) {
        return item == exam() || !item->is_core || topic_of(item) != exam_topic;
    });
    ending.items.push_back(exam());

    path.sections = sections_by_topic(
        [&](const CourseItem& item) { return item.is_core && std::ranges::count(ending.items, &item) == 0; });
    if (!path.sections.empty() && exam() != nullptr) path.sections.push_back(std::move(ending));
    topics_.push_back(std::move(path));
}

void Course::add_own_lesson(const std::string& name) {
    if (topic_of(find(item_key(kLessonKind, name))) != nullptr) return;
    const LibraryLesson* lesson = workspace_->lessons.find(name);
    if (lesson != nullptr) add_own(add_item({kLessonKind, name}), lesson->topic);
}

void Course::remove_own_lesson(const std::string& name) {
    const CourseItem* item = find(item_key(kLessonKind, name));
    for (Topic& list : topics_) {
        for (Topic::Section& section : list.sections)
            std::erase(section.items, item);
        std::erase_if(list.sections, [](const Topic::Section& section) { return section.items.empty(); });
    }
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
    return find(item_key(kExamKind, kExamId));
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
    // Only the topic's own optional items with a card can come next. `item` itself stays in the list in any case, to
    // mark the position.
    std::vector<const CourseItem*> optional_items = own->items();
    std::erase_if(optional_items, [&](auto* other) {
        return other != item && (other->is_core || !other->has_card || topic_of(other) != own);
    });
    if (const CourseItem* next = successor_in(optional_items, item)) return next;
    // At the end of its topic, the item leads to the first card of the next one.
    for (const Topic& later : std::span(own + 1, &core_path())) {
        const std::vector<const CourseItem*> cards = later.cards();
        if (later.is_subject() && !cards.empty() && topic_of(cards.front()) == &later) return cards.front();
    }
    return nullptr;
}

const CourseItem* Course::position_on_path() const {
    const LessonProgress& progress = workspace_->lessons.progress();
    std::vector<const CourseItem*> path = core_path().items();
    const CourseItem* last = find(progress.last_item);
    if (core_path().section_of(last) != nullptr && is_half_done(*last)) return last;

    // The search begins at the item that was opened last or, after a detour, at the furthest one that was begun. The
    // recap and the exam do not count, because a student may look at them at any time.
    const Topic::Section* ending = core_path().section_of(exam());
    const CourseItem* half_done = nullptr;
    auto start = path.begin();
    for (auto stop = path.begin(); stop != path.end() && core_path().section_of(*stop) != ending; ++stop) {
        const CourseItem& item = **stop;
        const bool is_last_opened = &item == last;
        const bool is_begun = is_done(item) || (item.kind == kLessonKind && progress.find(item.id) != nullptr);
        if (is_last_opened || is_begun) start = stop;
        if (is_half_done(item)) half_done = &item;
        if (is_last_opened) break;
    }
    if (half_done != nullptr) return half_done;

    // It wraps around, so that it finds the items that the user has skipped.
    std::rotate(path.begin(), start, path.end());
    const auto open = std::ranges::find_if_not(path, [&](const CourseItem* item) { return is_done(*item); });
    return open == path.end() ? nullptr : *open;
}

const CourseItem* Course::item_to_continue() const {
    const CourseItem* item = find(workspace_->lessons.progress().last_item);
    if (item != nullptr && is_half_done(*item)) return item;
    if (const CourseItem* lesson = lesson_to_revise()) return lesson;
    if (const CourseItem* position = position_on_path()) return position;
    while (item != nullptr && is_done(*item))
        item = after(item);
    return item;
}

const CourseItem* Course::lesson_to_revise() const {
    const LessonProgress& progress = workspace_->lessons.progress();
    if (progress.ideas_to_revise.empty()) return nullptr;
    const CourseItem* first = nullptr;
    for (const CourseItem* item : core_path().items()) {
        if (idea_to_revise(*item).empty()) continue;
        if (item->key() == progress.last_item) return item;
        if (first == nullptr) first = item;
    }
    return first;
}

std::string_view Course::idea_to_revise(const CourseItem& item) const {
    for (const std::string& idea : item.teaches) {
        if (workspace_->lessons.progress().ideas_to_revise.contains(idea)) return idea;
    }
    return {};
}

Actions Course::actions_to_continue(const CourseItem& item) const {
    const std::string_view idea = idea_to_revise(item);
    if (idea.empty()) return {action_to_open(item)};
    const bool resumes = workspace_->lessons.progress().last_item == item.key() && kind_of(item).is_begun(item);
    const std::string name(workspace_->language().catalog.get("idea." + std::string(idea)));
    const char* key = item.chapters.contains(idea) ? "course.revising_chapter" : "course.revising_lesson";
    return {resumes ? action_to_open(item) : action_to_review(item, idea),
            ShowNotice{{.key = key, .values = {{"idea", name}}}}};
}

void Course::record_revision(const CourseItem& item, const lesson::CompiledLesson& compiled, std::size_t step) const {
    const lesson::Chapter& chapter = compiled.chapter_of(step);
    if (compiled.steps[step].index_in_chapter + 1 < chapter.steps.size()) return;
    std::set<std::string> ideas = workspace_->lessons.progress().ideas_to_revise;
    for (const std::string& idea : item.teaches) {
        const auto own = item.chapters.find(idea);
        const std::string& last = own != item.chapters.end() ? own->second : compiled.lesson.chapters.back().id;
        if (last == chapter.id) ideas.erase(idea);
    }
    workspace_->lessons.save_ideas_to_revise(std::move(ideas));
}

Action Course::action_to_open(const CourseItem& item, std::optional<std::size_t> chapter) const {
    return kind_of(item).action_to_open(item, chapter);
}

Action Course::action_to_review(const CourseItem& lesson, std::string_view idea) const {
    const auto id = lesson.chapters.find(idea);
    const LibraryLesson* summary = id == lesson.chapters.end() ? nullptr : workspace_->lessons.find(lesson.id);
    for (std::size_t chapter = 0; summary != nullptr && chapter < summary->chapters.size(); ++chapter) {
        if (summary->chapters[chapter].id == id->second) return action_to_open(lesson, chapter);
    }
    return action_to_open(lesson, 0);
}

const Faq& Course::faq() const {
    if (!faq_) faq_ = load_faq(workspace_->assets);
    return *faq_;
}

const sim::World* Course::picture(std::string_view key) const {
    if (const CourseItem* item = find(key); item != nullptr && !item->picture.empty()) key = item->picture;
    const auto found = pictures_.find(key);
    if (found == pictures_.end() && missing_picture_.empty()) missing_picture_ = key;
    return found != pictures_.end() && found->second ? &*found->second : nullptr;
}

void Course::prepare_picture() {
    if (missing_picture_.empty()) return;
    const std::string key = std::exchange(missing_picture_, {});
    std::optional<sim::World>& picture = pictures_[key];
    if (const CourseItem* item = find(key)) {
        picture = kind_of(*item).picture(*item);
        return;
    }
    for (const Feature& feature : workspace_->features) {
        if (!picture && feature.world_of_link != nullptr) picture = feature.world_of_link(*workspace_, key);
    }
}

} // namespace app
