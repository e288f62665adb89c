// The lecturer's own plans and the position of the last lecture, persisted across launches.
#pragma once

#include <ctime>

#include "app/framework/shared_file.h"
#include "app/system/os/system.h"
#include "app/teach/lecture_plan.h"

namespace app {

// The id of each of the lecturer's own plans begins with this. A shipped plan has the id of its topic.
inline constexpr std::string_view kOwnPlanPrefix = "plan-";

// Derives an id from the plan's contents. PlanLibrary::add uses it unless another plan already has it.
std::string first_id_of(const LecturePlan& plan);

class PlanLibrary final : public SharedFile {
  public:
    // With an empty path, nothing is persisted.
    explicit PlanLibrary(std::filesystem::path file) : SharedFile(std::move(file)) { sync(); }

    const std::map<std::string, LecturePlan>& plans() const { return plans_; } // by id
    // Returns the plan's id. If the library has an equal plan, it adds nothing and returns the id of that one.
    std::string add(const LecturePlan& plan);
    // Returns the ids of the plans that were equal to this one when they were added or opened, and have changed since.
    std::vector<std::string> changed_versions_of(const LecturePlan& plan) const;
    void replace(const std::string& id, LecturePlan plan);
    void remove(const std::string& id);

  private:
    // `version` is a result of first_id_of().
    bool has_been(const std::string& id, const std::string& version) const;
    nlohmann::json to_json() const override;
    void load(const nlohmann::json& root) override;
    nlohmann::json merge(const JsonVersions& root) const override;

    std::map<std::string, LecturePlan> plans_;
    // Maps a plan's id to first_id_of() each version that was opened from outside, except the one that gave it its id.
    std::map<std::string, std::vector<std::string>> opened_versions_;
};

// Finds one of the lecturer's own plans, or a shipped one.
std::optional<LecturePlan> find_plan(const Workspace& workspace, const std::string& id);

struct LecturePosition {
    std::string plan; // its id
    std::size_t item = 0;
    std::vector<std::string> step = {}; // see LectureStep

    friend bool operator==(const LecturePosition&, const LecturePosition&) = default;
};

// Writes the parameters of a link, such as "item=2&step=timeout~A.deliver~0". They count items from 1.
std::string position_parameters(const LecturePosition& position);
bool is_position_parameter(std::string_view name);
// Returns nullopt if the parameters name no item.
std::optional<LecturePosition> read_position(const std::string& plan, std::string_view parameters);

// Remembers where the last lecture stopped. This has a small file of its own, because it is written at each step.
class LastLecture final : public SharedFile {
  public:
    // With an empty path, nothing is persisted.
    explicit LastLecture(std::filesystem::path file) : SharedFile(std::move(file)) { sync(); }

    const std::optional<LecturePosition>& position() const { return position_; }
    // Returns whether the program has ended during that lecture, so recently that the class may still be waiting.
    // A lecture that another window is giving is not interrupted.
    bool was_interrupted() const;
    void store(const std::optional<LecturePosition>& position, bool is_running);

  private:
    nlohmann::json to_json() const override;
    void load(const nlohmann::json& root) override;
    nlohmann::json merge(const JsonVersions& root) const override;

    std::string lock_path() const { return std::filesystem::path(path()).replace_extension(".lock").string(); }

    os::File lock_; // held while this window gives a lecture
    std::optional<LecturePosition> position_;
    std::time_t running_at_ = 0; // when the last step was shown; 0: the lecturer has left the lecture
};

} // namespace app
