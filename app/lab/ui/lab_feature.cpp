// What the laboratory offers to the program.
#include "app/framework/feature.h"
#include "app/lab/experiment_files.h"
#include "app/lab/ui/experiment_screen.h"
#include "app/lab/ui/lab_screen.h"
#include "app/play/commands/command_table.h"
#include "app/play/ui/play_state.h"

namespace app {
namespace {

struct OpenExperiment : ScreenAction {
    lab::Experiment experiment;
    std::string path;
};

class ExperimentItemKind final : public ItemKind {
  public:
    using ItemKind::ItemKind;
    std::string_view name() const override { return "lab"; }

    std::filesystem::path path_of(const std::string& id) const override {
        return experiment_path(workspace().assets, id);
    }

    std::string title(const CourseItem& item, const Language& language) const override {
        const lesson::Texts& title = experiment(item).title;
        return title.empty() ? item.id : localized_text(title, language.code);
    }

    std::string about(const CourseItem& item, const Language& language) const override {
        return lesson::strip_markup(localized_text(experiment(item).about, language.code));
    }

    ScreenOrProblem lecture_screen(const CourseItem& item) const override {
        auto loaded = load_experiment(item.path);
        if (auto* problem = std::get_if<file::Problem>(&loaded)) return std::move(*problem);
        return std::make_shared<ExperimentScreen>(workspace(), std::get<lab::Experiment>(std::move(loaded)), &item);
    }

  private:
    // If the file is broken, the result is empty; opening the item reports the problem.
    const lab::Experiment& experiment(const CourseItem& item) const {
        const auto [entry, is_new] = experiments_.try_emplace(item.id);
        if (!is_new) return entry->second;
        auto loaded = load_experiment(item.path);
        if (auto* read = std::get_if<lab::Experiment>(&loaded)) entry->second = std::move(*read);
        return entry->second;
    }

    mutable std::map<std::string, lab::Experiment> experiments_; // those that were read, by id
};

std::optional<FileTypes::Opening> experiment_in_text(std::string_view text, const std::string& path) {
    if (!lab::is_experiment(text)) return std::nullopt;
    auto read = lab::read_experiment(text);
    if (const auto* problem = std::get_if<file::Problem>(&read)) return *problem;
    return Action(OpenExperiment{{}, std::get<lab::Experiment>(std::move(read)), path});
}

Actions measure_cluster(const sim::World& world) {
    if (const std::optional<Notice> refusal = read_only_reason(world)) return {ShowNotice{*refusal}};
    return {OpenLink{link_to_measure(kFirstExperiment, cluster_settings(world))},
            ShowNotice{{.key = "lab.from_cluster"}}};
}

bool apply_lab_action(const Workspace& workspace, const Screen* /*top*/, const Action& action, Actions& consequences) {
    if (const auto* open = action.get_if<OpenExperiment>()) {
        const CourseItem* item = workspace.course.item_at(open->path);
        consequences.emplace_back(PushScreen{std::make_shared<ExperimentScreen>(workspace, open->experiment, item)});
    } else if (action.is<MeasureCluster>()) {
        consequences = measure_cluster(last_session(workspace).world());
    } else {
        return false;
    }
    return true;
}

} // namespace

Feature lab_feature() {
    return {
        .places = {{"lab", make_screen<LabScreen>}},
        .item_kinds = {make_item_kind<ExperimentItemKind>},
        .commands =
            {{.label = "menu.measure", .action = MeasureCluster{}, .place = "play", .needs_simulated_run = true}},
        .link_keys = {{"lab"}},
        .is_screen_parameter = is_view_parameter,
        .file_types = {.from_unknown_text = experiment_in_text},
        .apply = apply_lab_action,
    };
}

} // namespace app
