#include "app/lab/lab_view.h"

#include <algorithm>
#include <charconv>

#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

using lab::Setting;

// The map is ordered by setting, so a preset is applied before the settings that override it.
using SettingValues = std::map<Setting, lab::Value>;

std::string setting_assignments(const lab::Settings& settings, const std::vector<Setting>& listed, char equals,
                                std::string_view separator) {
    return raft::join(listed, separator, [&](Setting setting) {
        return std::string(lab::info(setting).name) + equals + lab::write_value(setting, settings.get(setting));
    });
}

// Adds an assignment such as "nodes=3" to `values`. Returns false if the text is not one.
bool read_setting(std::string_view text, char equals, SettingValues& values) {
    const std::vector<std::string_view> sides = file::split_at(text, equals);
    if (sides.size() != 2) return false;
    const auto setting = lab::find_setting(sides.front());
    if (!setting) return false;
    const auto value = lab::parse_value(*setting, sides.back());
    if (!value) return false;
    values[*setting] = *value;
    return true;
}

lab::Settings overridden(lab::Settings settings, const SettingValues& values) {
    for (const auto& [setting, value] : values)
        settings.set(setting, value);
    return settings;
}

// Returns 0 unless the text is a number of trials that the window can play.
std::size_t trial_count_in(std::string_view text) {
    std::size_t count = 0;
    const char* const end = text.data() + text.size();
    const bool is_number = std::from_chars(text.data(), end, count).ptr == end;
    return is_number && count <= kMaxWindowTrials ? count : 0;
}

} // namespace

void LabView::set(Setting setting, lab::Value value) {
    settings.set(setting, value);
    for (const Setting other : lab::kSettings) {
        if (settings.get(other).max > settings.max_of(other)) settings.set(other, settings.max_of(other));
    }
    trial.reset();
}

void LabView::keep(const lab::Settings& curve) {
    std::erase(kept, curve);
    kept.push_back(curve);
    if (kept.size() > kMaxKeptCurves) kept.erase(kept.begin());
}

LabView first_view(const lab::Experiment& experiment) {
    return {.settings = experiment.setups.empty() ? experiment.settings : experiment.setups.front().settings,
            .sweep = experiment.sweep,
            .trials = std::min(experiment.trials, kMaxWindowTrials)};
}

LabView answer_view(const lab::Experiment& experiment) {
    LabView view = first_view(experiment);
    view.settings = experiment.prediction->choices[experiment.prediction->right].settings;
    for (const lab::Setup& choice : experiment.prediction->choices) {
        // A sweep already shows the choices that differ only in its setting.
        const lab::Settings visible =
            view.sweep ? view.settings.with(*view.sweep, choice.settings.get(*view.sweep)) : view.settings;
        if (choice.settings != visible) view.keep(choice.settings);
    }
    return view;
}

bool is_view_parameter(std::string_view name) {
    return name == "keep" || name == "sweep" || name == "trials" || name == "trial" || lab::find_setting(name);
}

std::string view_parameters(const lab::Experiment& experiment, const LabView& view) {
    // A list of assignments must not be empty, so it names the number of nodes if nothing differs.
    const auto changes = [](const lab::Settings& settings, const lab::Settings& base) {
        const std::vector<Setting> different = lab::differences(settings, base);
        return different.empty() ? std::vector{Setting::Nodes} : different;
    };
    std::string text = setting_assignments(view.settings, changes(view.settings, experiment.settings), '=', "&");
    for (const lab::Settings& curve : view.kept)
        text += "&keep=" + setting_assignments(curve, changes(curve, view.settings), ':', ",");
    if (view.sweep != experiment.sweep)
        text.append("&sweep=").append(view.sweep ? lab::info(*view.sweep).name : "none");
    if (view.trials != experiment.trials) text += "&trials=" + std::to_string(view.trials);
    if (view.trial) text += "&trial=" + std::to_string(*view.trial);
    return text;
}

LabView read_view(const lab::Experiment& experiment, std::string_view parameters, std::vector<std::string>& ignored) {
    LabView view = first_view(experiment);
    SettingValues values;
    std::vector<SettingValues> kept;
    for (const std::string_view typed : file::split_at(parameters, '&')) {
        const std::string parameter = file::normalize_name(typed);
        const std::string value = parameter.substr(parameter.find('=') + 1);
        SettingValues curve;
        const auto read_into_curve = [&](std::string_view part) { return read_setting(part, ':', curve); };
        if (parameter.starts_with("keep=") && std::ranges::all_of(file::split_at(value, ','), read_into_curve)) {
            kept.push_back(curve);
        } else if (parameter.starts_with("sweep=") && (value == "none" || lab::find_setting(value))) {
            view.sweep = lab::find_setting(value);
        } else if (parameter.starts_with("trials=") && trial_count_in(value) > 0) {
            view.trials = trial_count_in(value);
        } else if (parameter.starts_with("trial=") && trial_count_in(value) > 0) {
            view.trial = trial_count_in(value);
        } else if (!read_setting(parameter, '=', values)) {
            ignored.emplace_back(typed);
        }
    }
    view.settings = overridden(experiment.settings, values);
    for (const SettingValues& curve : kept)
        view.keep(overridden(view.settings, curve));
    return view;
}

std::string link_to_measure(std::string_view experiment_id, const lab::Settings& cluster) {
    std::vector<Setting> listed;
    std::ranges::copy_if(lab::kSettings, std::back_inserter(listed), lab::describes_cluster);
    return "#lab=" + std::string(experiment_id) + '&' + setting_assignments(cluster, listed, '=', "&");
}

// If the links differ in their loss, the lowest one counts.
lab::Settings cluster_settings(const sim::World& world) {
    lab::Settings settings(world.config);
    settings.set(Setting::Nodes, sim::configuration_of(world).members.size());
    std::optional<int> loss;
    for (const sim::Server& from : world.servers) {
        for (const sim::Server& to : world.servers) {
            if (&from == &to) continue;
            const int link_loss = world.network.link(from.node.id, to.node.id).loss_percent;
            loss = std::min(loss.value_or(100), link_loss);
        }
    }
    settings.set(Setting::Loss, loss.value_or(0));
    return settings;
}

} // namespace app
