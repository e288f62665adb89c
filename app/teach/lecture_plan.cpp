#include "app/teach/lecture_plan.h"

#include <nlohmann/json.hpp>

#include "raft/file/text/field.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

constexpr int kPlanFormat = 1;

std::string text_if_present(const file::Field& field) {
    return field.present() ? field.text("a text") : "";
}

PlanItem read_plan_item(const file::Fields& fields) {
    PlanItem item;
    if (fields["file"].present()) {
        fields.allow_only({"file", "title", "point", "minutes"});
        item.file = fields["file"].text("the text of a run or a lesson");
        if (item.file.size() > kMaxOwnFileSize) fields["file"].reject("at most 256 KiB");
        item.title = text_if_present(fields["title"]);
    } else {
        constexpr std::string_view kExpected = R"(an item such as "lesson=walkthrough", or "break")";
        fields.allow_only({"item", "point", "minutes"});
        item.key = fields["item"].name(kExpected);
        if (item.key.empty()) fields["item"].reject(kExpected);
    }
    item.point = text_if_present(fields["point"]);
    if (fields["minutes"].present()) item.minutes = static_cast<int>(fields["minutes"].integer(1, kMaxItemMinutes));
    return item;
}

std::string typed_or(const std::string& typed, std::string_view fallback) {
    return file::normalize_text(typed).empty() ? std::string(fallback) : typed;
}

} // namespace

PlanItem plan_item_of(const CourseItem& item) {
    PlanItem result{.key = item.key()};
    if (item.minutes > 0) result.minutes = item.minutes;
    return result;
}

LecturePlan plan_of(const Topic& topic, const Language& language) {
    LecturePlan plan{std::string(language.catalog.get("topic." + topic.id))};
    for (const Topic::Section& section : topic.sections) {
        if (!plan.items.empty()) plan.items.push_back({.key = std::string(kBreakKey)});
        for (const CourseItem* item : section.items)
            plan.items.push_back(plan_item_of(*item));
    }
    return plan;
}

// --- Texts ---

std::string title_of(const LecturePlan& plan, const Workspace& workspace) {
    return typed_or(plan.title, workspace.language().catalog.get("lecture.untitled"));
}

std::string length_text(const LecturePlan& plan, const Workspace& workspace) {
    int minutes = 0;
    for (const PlanItem& item : plan.items)
        minutes += item.minutes;
    return workspace.language().catalog.fill("lecture.length", {{"minutes", std::to_string(minutes)}});
}

std::string title_of(const PlanItem& item, const Workspace& workspace) {
    const Language& language = workspace.language();
    if (item.is_break()) return std::string(language.catalog.get("lecture.break"));
    if (item.is_own()) return typed_or(item.title, language.catalog.get("situation.run_name"));
    const CourseItem* known = workspace.course.find(item.key);
    return known != nullptr ? workspace.course.title(*known, language) : item.key;
}

std::string label_of(const PlanItem& item, const Workspace& workspace) {
    if (item.is_break() || item.is_own()) return title_of(item, workspace);
    const CourseItem* known = workspace.course.find(item.key);
    const std::string kind = known != nullptr ? "kind." + std::string(known->kind) : "lecture.unknown_item";
    return std::string(workspace.language().catalog.get(kind)) + " · " + title_of(item, workspace);
}

std::string point_of(const PlanItem& item, const Workspace& workspace) {
    const render::Catalog& catalog = workspace.language().catalog;
    std::string key = "point." + item.key;
    std::ranges::replace(key, '=', '.');
    return typed_or(item.point, catalog.contains(key) ? std::string(catalog.get(key)) : label_of(item, workspace));
}

// --- Opening the items ---

file::Problem unknown_item_problem() {
    return {"item", "is unknown, expected an item of this version's course"};
}

OpenedFile open_own_item(const PlanItem& item) {
    OpenedFile opened = open_text(item.file);
    const bool may_be_name = item.file.find_first_of("{\n") == std::string::npos;
    if (std::holds_alternative<file::Problem>(opened) && may_be_name) {
        return file::Problem{"file", "is " + file::in_quotes(file::printable(item.file)) +
                                         ", expected the text of a run or a lesson, and not its name"};
    }
    return opened;
}

std::vector<std::string> problems_of(const LecturePlan& plan, const Workspace& workspace) {
    std::vector<std::string> lines;
    for (std::size_t index = 0; index < plan.items.size(); ++index) {
        const PlanItem& item = plan.items[index];
        std::optional<file::Problem> problem;
        if (item.is_own()) {
            const OpenedFile opened = open_own_item(item);
            if (const auto* found = std::get_if<file::Problem>(&opened)) problem = *found;
        } else if (!item.is_break() && workspace.course.find(item.key) == nullptr) {
            problem = unknown_item_problem();
        }
        if (!problem) continue;
        lines.push_back(workspace.language().catalog.fill(
            "lecture.broken_item",
            {{"number", std::to_string(index + 1)}, {"problem", problem_line(title_of(item, workspace), *problem)}}));
    }
    return lines;
}

// --- The file ---

std::optional<std::variant<LecturePlan, file::Problem>> read_plan(std::string_view text) {
    const auto parsed = file::parse_json(text);
    file::FirstProblem problem;
    const file::Fields root(file::Field(std::get_if<file::JsonValue>(&parsed), "", problem));
    if (!root["lecture"].present()) return std::nullopt;
    root["lecture"].integer(1, kPlanFormat);
    root.allow_only({"lecture", "title", "items"});
    LecturePlan plan{text_if_present(root["title"])};
    const file::Field items = root["items"];
    const std::size_t count = items.list("a list of items").size();
    if (count > kMaxPlanItems) items.reject("at most " + std::to_string(kMaxPlanItems) + " items");
    for (std::size_t i = 0; i < count && !problem.found(); ++i)
        plan.items.push_back(read_plan_item(file::Fields(items.element(i))));
    if (problem.found()) return *problem.get();
    return plan;
}

std::string write_plan(const LecturePlan& plan) {
    using file::Json;
    Json items = Json::array();
    for (const PlanItem& item : plan.items) {
        Json object = item.is_own() ? Json{{"title", item.title}, {"file", item.file}} : Json{{"item", item.key}};
        object["minutes"] = item.minutes;
        if (!item.point.empty()) object["point"] = item.point;
        items.push_back(std::move(object));
    }
    const Json root{{"lecture", kPlanFormat}, {"title", plan.title}, {"items", std::move(items)}};
    return root.dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
}

} // namespace app
