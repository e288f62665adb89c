// Changes one plan. Each change is stored at once, and can be undone.
#pragma once

#include "app/teach/plan_library.h"

namespace app {

class PlanEditor {
  public:
    // The plan must exist. Only the lecturer's own plans may be changed.
    PlanEditor(const Workspace& workspace, std::string id);

    const std::string& id() const { return id_; }
    const LecturePlan& plan() const { return plan_; }
    bool is_own() const { return id_.starts_with(kOwnPlanPrefix); }
    bool is_deleted() const { return is_own() && !library().plans().contains(id_); }
    // Reads the plan again. If it was changed elsewhere, the earlier changes can no longer be undone.
    void reload();

    // Consecutive changes with the same `field`, such as the letters of a title, are undone together.
    void change(LecturePlan changed, const std::string& field = {});
    // Returns why the item cannot be added, if so.
    std::optional<Notice> append(PlanItem item);
    bool can_undo() const { return !earlier_.empty(); }
    void undo();

  private:
    PlanLibrary& library() const { return workspace_.shared.get<PlanLibrary>(); }
    void store(LecturePlan changed);

    const Workspace& workspace_;
    std::string id_;
    LecturePlan plan_;
    std::vector<LecturePlan> earlier_;
    std::string last_field_;
};

} // namespace app
