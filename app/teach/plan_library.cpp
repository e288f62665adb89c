#include "app/teach/plan_library.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <charconv>

#include "app/framework/user_json.h"
#include "app/system/text_hash.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"

namespace app {

// --- Plans ---

std::string first_id_of(const LecturePlan& plan) {
    return std::string(kOwnPlanPrefix) + std::to_string(hash_of_text(0, write_plan(plan)) % 100'000'000);
}

bool PlanLibrary::has_been(const std::string& id, const std::string& version) const {
    if (id == version || id.starts_with(version + '-')) return true;
    const auto opened = opened_versions_.find(id);
    return opened != opened_versions_.end() && std::ranges::count(opened->second, version) > 0;
}

std::string PlanLibrary::add(const LecturePlan& plan) {
    const std::string version = first_id_of(plan);
    const auto equal = std::ranges::find_if(plans_, [&](const auto& known) { return known.second == plan; });
    std::string id = equal != plans_.end() ? equal->first : version;
    for (int number = 2; equal == plans_.end() && plans_.contains(id); ++number)
        id = version + '-' + std::to_string(number);
    plans_[id] = plan;
    if (!has_been(id, version)) opened_versions_[id].push_back(version);
    sync();
    return id;
}

std::vector<std::string> PlanLibrary::changed_versions_of(const LecturePlan& plan) const {
    if (plan == LecturePlan{}) return {}; // every new plan begins so
    const std::string version = first_id_of(plan);
    std::vector<std::string> ids;
    for (const auto& [id, known] : plans_) {
        if (has_been(id, version) && known != plan) ids.push_back(id);
    }
    return ids;
}

void PlanLibrary::replace(const std::string& id, LecturePlan plan) {
    plans_[id] = std::move(plan);
    sync_soon();
}

void PlanLibrary::remove(const std::string& id) {
    plans_.erase(id);
    opened_versions_.erase(id);
    sync();
}

nlohmann::json PlanLibrary::to_json() const {
    nlohmann::json root{{"plans", nlohmann::json::object()}, {"opened", opened_versions_}};
    for (const auto& [id, plan] : plans_)
        root["plans"][id] = write_plan(plan);
    return root;
}

void PlanLibrary::load(const nlohmann::json& root) {
    plans_.clear();
    for (const auto& [id, text] : member_of(root, "plans").items()) {
        auto read = text.is_string() ? read_plan(text.get<std::string>()) : std::nullopt;
        if (auto* plan = read ? std::get_if<LecturePlan>(&*read) : nullptr) plans_[id] = std::move(*plan);
    }
    opened_versions_.clear();
    for (const auto& [id, versions] : member_of(root, "opened").items())
        opened_versions_[id] = strings_in(versions);
}

nlohmann::json PlanLibrary::merge(const JsonVersions& root) const {
    return merge_members(root);
}

std::optional<LecturePlan> find_plan(const Workspace& workspace, const std::string& id) {
    const auto& own = workspace.shared.get<PlanLibrary>().plans();
    if (const auto found = own.find(id); found != own.end()) return found->second;
    const Topic* topic = workspace.course.topic(id);
    if (topic == nullptr || !topic->is_lecture_plan()) return std::nullopt;
    return plan_of(*topic, workspace.language());
}

// --- Positions ---

std::string position_parameters(const LecturePosition& position) {
    std::string text = "item=" + std::to_string(position.item + 1);
    if (!position.step.empty()) text += "&step=" + raft::join(position.step, ".");
    std::ranges::replace(text, ' ', '~');
    return text;
}

bool is_position_parameter(std::string_view name) {
    return name == "item" || name == "step";
}

std::optional<LecturePosition> read_position(const std::string& plan, std::string_view parameters) {
    constexpr std::size_t kMaxWords = 500; // a challenge replays each of them
    LecturePosition position{plan};
    std::size_t number = 0;
    for (const std::string_view parameter : file::split_at(parameters, '&')) {
        std::string value(parameter.substr(parameter.find('=') + 1));
        std::ranges::replace(value, '~', ' ');
        if (parameter.starts_with("item=")) std::from_chars(value.data(), value.data() + value.size(), number);
        if (!parameter.starts_with("step=")) continue;
        for (const std::string_view word : file::split_at(value, '.')) {
            if (position.step.size() < kMaxWords) position.step.emplace_back(word);
        }
    }
    if (number == 0) return std::nullopt;
    position.item = number - 1;
    return position;
}

nlohmann::json LastLecture::to_json() const {
    if (!position_) return nlohmann::json::object();
    return {{"plan", position_->plan}, {"position", position_parameters(*position_)}, {"running_at", running_at_}};
}

// A position means nothing in the plan of another window, so all members of this window win.
nlohmann::json LastLecture::merge(const JsonVersions& root) const {
    nlohmann::json merged = merge_members(root);
    merged.update(root.own);
    return merged;
}

void LastLecture::load(const nlohmann::json& root) {
    position_.reset();
    const nlohmann::json& plan = member_of(root, "plan");
    const nlohmann::json& position = member_of(root, "position");
    const nlohmann::json& running_at = member_of(root, "running_at");
    if (plan.is_string() && position.is_string())
        position_ = read_position(plan.get<std::string>(), position.get<std::string>());
    running_at_ = running_at.is_number_integer() ? running_at.get<std::time_t>() : 0;
}

bool LastLecture::was_interrupted() const {
    constexpr double kMaxSeconds = 3600;
    return position_ && std::difftime(std::time(nullptr), running_at_) < kMaxSeconds && !os::is_locked(lock_path());
}

// A failed write is not reported, because a notice at each step would disturb the lecture more than the loss would.
void LastLecture::store(const std::optional<LecturePosition>& position, bool is_running) {
    const bool is_changed = position != position_ || is_running != (running_at_ != 0);
    if (is_changed) {
        position_ = position;
        running_at_ = is_running ? std::time(nullptr) : 0;
        sync(); // this also creates the folder of the lock
    }
    if (is_running == lock_.is_open() || path().empty()) return;
    if (is_running) {
        lock_ = os::File::open_with_lock(lock_path());
    } else {
        lock_.close();
        std::error_code ignored;
        if (!os::is_locked(lock_path())) std::filesystem::remove(lock_path(), ignored);
    }
}

} // namespace app
