#include "app/teach/plan_editor.h"

#include <algorithm>

namespace app {

PlanEditor::PlanEditor(const Workspace& workspace, std::string id) : workspace_(workspace), id_(std::move(id)) {
    reload();
}

void PlanEditor::reload() {
    std::optional<LecturePlan> stored = find_plan(workspace_, id_);
    if (!stored || *stored == plan_) return;
    plan_ = std::move(*stored);
    earlier_.clear();
    last_field_.clear();
}

void PlanEditor::change(LecturePlan changed, const std::string& field) {
    if (field.empty() || field != last_field_) earlier_.push_back(plan_);
    last_field_ = field;
    store(std::move(changed));
}

std::optional<Notice> PlanEditor::append(PlanItem item) {
    if (plan_.items.size() >= kMaxPlanItems) return Notice{.is_error = true, .key = "lecture.too_many_items"};
    if (item.file.size() > kMaxOwnFileSize) return Notice{.is_error = true, .key = "lecture.file_too_large"};
    LecturePlan changed = plan_;
    changed.items.push_back(std::move(item));
    change(std::move(changed));
    return std::nullopt;
}

void PlanEditor::undo() {
    if (earlier_.empty()) return;
    store(std::move(earlier_.back()));
    earlier_.pop_back();
    last_field_.clear();
}

// The position of the last lecture is forgotten if its index now belongs to another item.
void PlanEditor::store(LecturePlan changed) {
    auto& last = workspace_.shared.get<LastLecture>();
    if (last.position() && last.position()->plan == id_) {
        const std::size_t index = last.position()->item;
        const bool is_same_item = index < std::min(plan_.items.size(), changed.items.size()) &&
                                  plan_.items[index].key == changed.items[index].key &&
                                  plan_.items[index].file == changed.items[index].file;
        if (!is_same_item) last.store(std::nullopt, /*is_running=*/false);
    }
    plan_ = std::move(changed);
    library().replace(id_, plan_);
}

} // namespace app
