#include "app/lab/lab_plot.h"

#include <algorithm>
#include <cmath>

#include "app/framework/text/text_analysis.h"
#include "app/lab/lab_text.h"
#include "raft/lab/trials_csv.h"
#include "raft/sim/random.h"

namespace app {
namespace {

using lab::Amount;
using render::Plot;

constexpr std::size_t kMaxDots = 1000; // more would only cover each other

// The amounts that the axis covers while there is nothing to show.
constexpr sim::Range kEmptyPlotExtent{100 * lab::kOne, 1000 * lab::kOne};

// The share of the plot that the axis takes if unfinished trials need space beyond its end.
constexpr float kShortenedAxisLength = 0.93F;

// Returns these two-digit numbers times each power of ten.
std::vector<Amount> round_amounts(std::initializer_list<Amount> digits) {
    std::vector<Amount> amounts;
    for (Amount power = 1; power <= sim::kLatest; power *= 10) {
        for (const Amount factor : digits)
            amounts.push_back(factor * power);
    }
    return amounts;
}

// The axis of the measured amounts. It is logarithmic for times, whose tails are long.
class AmountAxis {
  public:
    // `length` is the part of the plot that it takes; unfinished trials lie beyond it.
    AmountAxis(sim::Range extent, lab::Unit unit, float length)
        : is_logarithmic_(unit == lab::Unit::Milliseconds), length_(length) {
        if (is_logarithmic_) {
            choose_logarithmic_ticks(extent);
        } else {
            choose_linear_ticks(extent, unit);
        }
    }

    const std::vector<Amount>& ticks() const { return ticks_; }

    // Returns the position of an amount in the plot, from 0 to 1.
    float operator()(Amount amount) const {
        if (amount == lab::kUnfinished) return 1;
        const double from = scaled(range_.min);
        const double to = scaled(range_.max);
        const double value = scaled(std::clamp(amount, range_.min, range_.max));
        return length_ * static_cast<float>((value - from) / (to - from));
    }

  private:
    // The axis begins and ends at the nearest round amounts that leave a margin of 5 % around the extent.
    void choose_logarithmic_ticks(sim::Range extent) {
        const std::vector<Amount> fine_ticks = round_amounts({10, 15, 20, 30, 50, 70});
        const sim::Range with_margin{extent.min * 19 / 20, extent.max * 21 / 20};
        // Find the last tick at or below that range, and the first tick at or above it. The limits of the searches
        // ensure that both exist and differ.
        const auto first = std::upper_bound(fine_ticks.begin() + 1, fine_ticks.end(), with_margin.min) - 1;
        const auto last = std::lower_bound(first + 1, fine_ticks.end() - 1, with_margin.max);
        range_ = {*first, *last};

        const bool is_narrow = range_.max < 10 * range_.min;
        ticks_ = is_narrow ? fine_ticks : round_amounts({10, 20, 50});
        std::erase_if(ticks_, [this](Amount tick) { return tick < range_.min || tick > range_.max; });
    }

    // The axis begins at 0. It ends at 100 %, or for a count at a round amount.
    void choose_linear_ticks(sim::Range extent, lab::Unit unit) {
        constexpr Amount kSteps = 4;
        Amount step = lab::kHundredPercent / kSteps;
        if (unit == lab::Unit::Count) {
            const std::vector<Amount> round_steps = round_amounts({10, 20, 50});
            step = *std::ranges::lower_bound(round_steps, std::max(lab::kOne, extent.max / kSteps));
        }
        range_ = {0, kSteps * step};
        for (Amount i = 0; i <= kSteps; ++i)
            ticks_.push_back(i * step);
    }

    double scaled(Amount amount) const {
        return is_logarithmic_ ? std::log(static_cast<double>(amount)) : static_cast<double>(amount);
    }

    bool is_logarithmic_;
    float length_;
    sim::Range range_;
    std::vector<Amount> ticks_;
};

// Returns the range of all amounts in the plot: the finished trials, the published values and those of the formula.
std::optional<sim::Range> extent_of(const lab::Experiment& experiment, const PlotRequest& request) {
    std::optional<sim::Range> extent = request.min_extent;
    const auto include = [&](Amount amount) {
        if (!extent) extent = sim::Range{amount, amount};
        extent->min = std::min(extent->min, amount);
        extent->max = std::max(extent->max, amount);
    };
    for (const LabResult* result : request.results) {
        const std::vector<lab::Outcome>& sorted = result->summary.sorted();
        if (const std::size_t finished = sorted.size() - result->summary.unfinished(); finished > 0) {
            include(sorted.front().value);
            include(sorted[finished - 1].value);
        }
        for (const lab::PublishedValue* published : lab::published_for(experiment, result->sample.settings))
            include(published->value);
        if (const auto theory = lab::theory_for(experiment, result->sample.settings)) include(*theory);
    }
    return extent;
}

std::size_t count_unfinished(const PlotRequest& request) {
    std::size_t count = 0;
    for (const LabResult* result : request.results)
        count += result->summary.unfinished();
    return count;
}

// Returns a number from -0.5 to 0.5 that is fixed for a trial, so that its dot keeps its place among the others.
float jitter_of(lab::TrialNumber trial) {
    sim::Random random(trial);
    // The sum of two random numbers makes the dots densest in the middle.
    return static_cast<float>(random.between(-500, 500) + random.between(-500, 500)) / 2000;
}

class PlotBuilder {
  public:
    PlotBuilder(const lab::Experiment& experiment, const PlotRequest& request, const Language& language)
        : experiment_(experiment),
          request_(request),
          language_(language),
          catalog_(language.catalog),
          out_{.extent = extent_of(experiment, request),
               .has_space_for_unfinished = request.expects_unfinished || count_unfinished(request) > 0},
          axis_(out_.extent.value_or(kEmptyPlotExtent), experiment.unit,
                out_.has_space_for_unfinished ? kShortenedAxisLength : 1) {
        group_into_curves();
        place_columns();
    }

    LabPlot build() && {
        add_axes();
        for (std::size_t curve = 0; curve < curves_.size(); ++curve) {
            if (request_.sweep) {
                add_sweep(curve);
            } else {
                add_distribution(curve);
            }
        }
        for (std::size_t i = 0; i < request_.results.size(); ++i)
            add_references(i);
        add_dots();
        return std::move(out_);
    }

  private:
    using Column = std::pair<std::int64_t, std::int64_t>; // the min and max of a value of the swept setting

    const lab::Settings& settings_of(std::size_t result) const { return request_.results[result]->sample.settings; }
    const lab::Summary& summary_of(std::size_t result) const { return request_.results[result]->summary; }
    Column column_of(std::size_t result) const {
        const lab::Value value = request_.sweep ? settings_of(result).get(*request_.sweep) : lab::Value{};
        // An uptime of 0 means that nodes never crash, so it is sorted last.
        const bool is_never = request_.sweep == lab::Setting::Uptime && value.min == 0;
        return {is_never ? sim::kNever : value.min, value.max};
    }
    bool is_on_first_curve(std::size_t result) const {
        return curve_key(settings_of(result), request_.sweep) == keys_.front();
    }
    float x_of(std::size_t result) const { return columns_.at(column_of(result)); }

    void group_into_curves() {
        for (std::size_t result = 0; result < request_.results.size(); ++result) {
            const lab::Settings key = curve_key(settings_of(result), request_.sweep);
            const auto curve = static_cast<std::size_t>(std::ranges::find(keys_, key) - keys_.begin());
            if (curve == keys_.size()) {
                keys_.push_back(key);
                curves_.emplace_back();
            }
            curves_[curve][column_of(result)] = result;
        }
    }

    // Each column is at the centre of an equal share of the width.
    void place_columns() {
        for (std::size_t result = 0; result < request_.results.size(); ++result)
            columns_.try_emplace(column_of(result));
        float index = 0;
        for (auto& [column, x] : columns_) {
            x = (index + 0.5F) / static_cast<float>(columns_.size());
            ++index;
        }
    }

    // A distribution has the amounts on its x axis, and a sweep has them on its y axis.
    void add_axes() {
        Plot& plot = out_.plot;
        plot.has_columns = request_.sweep.has_value();
        auto& amount_ticks = request_.sweep ? plot.y_ticks : plot.x_ticks;
        for (const Amount tick : axis_.ticks())
            amount_ticks.push_back({axis_(tick), amount_text(tick, experiment_.unit)});
        const std::string quantity = localized_text(experiment_.quantity, language_.code);
        if (!request_.sweep) {
            plot.x_title = quantity;
            plot.y_title = catalog_.get("lab.plot.share");
            plot.y_ticks = {{0, "0 %"}, {0.5F, "50 %"}, {1, "100 %"}};
            return;
        }
        plot.x_title = setting_name(*request_.sweep, catalog_);
        plot.y_title = quantity;
        for (const auto& [column, x] : columns_)
            plot.x_ticks.push_back({x, setting_value_text(*request_.sweep, {column.first, column.second}, catalog_)});
    }

    // Returns the choice of the experiment's prediction that has the settings of this curve, or nullptr.
    const lab::Setup* choice_with(const lab::Settings& key) const {
        if (!experiment_.prediction) return nullptr;
        for (const lab::Setup& choice : experiment_.prediction->choices) {
            if (curve_key(choice.settings, request_.sweep) == key) return &choice;
        }
        return nullptr;
    }

    bool curves_are_choices_of_prediction() const {
        const auto is_choice = [this](const lab::Settings& key) { return choice_with(key) != nullptr; };
        return keys_.size() > 1 && std::ranges::all_of(keys_, is_choice) &&
               keys_.size() == experiment_.prediction->choices.size();
    }

    // Returns whether the curves would differ in `setting` even if they all had the same value of `ignored`.
    bool curves_differ_in(lab::Setting setting, std::optional<lab::Setting> ignored = std::nullopt) const {
        const lab::Value first = curve_key(keys_.front(), ignored).get(setting);
        return std::ranges::any_of(
            keys_, [&](const lab::Settings& key) { return curve_key(key, ignored).get(setting) != first; });
    }

    // Returns the settings that tell this curve from the others. A preset stands for all the settings that it sets.
    std::vector<lab::Setting> distinguishing_settings(std::size_t curve) const {
        using lab::Setting;
        const bool has_preset = keys_[curve].get(Setting::Preset) != lab::Value{};
        const bool names_preset = has_preset && curves_differ_in(Setting::Heartbeat);
        std::optional<Setting> ignored;
        if (names_preset) ignored = Setting::Preset;

        std::vector<Setting> listed;
        for (const Setting setting : lab::kSettings) {
            const bool is_listed = setting == Setting::Preset ? names_preset : curves_differ_in(setting, ignored);
            if (is_listed) listed.push_back(setting);
        }
        return listed;
    }

    std::string name_of_curve(std::size_t curve) const {
        if (curves_are_choices_of_prediction()) return localized_text(choice_with(keys_[curve])->title, language_.code);
        const std::vector<lab::Setting> listed = distinguishing_settings(curve);
        // If the curves differ in a single range, only the first of them names the setting.
        const bool is_one_range = listed.size() == 1 && lab::info(listed.front()).kind == lab::SettingInfo::Kind::Range;
        if (curve > 0 && is_one_range)
            return setting_value_text(listed.front(), keys_[curve].get(listed.front()), catalog_);
        return settings_text(keys_[curve], listed, catalog_);
    }

    // Adds the cumulative distribution as a staircase. It ends below 100 % by the share of the unfinished trials.
    void add_distribution(std::size_t curve) {
        constexpr std::size_t kMaxSteps = 1000;
        const lab::Summary& summary = summary_of(curves_[curve].begin()->second);
        const std::size_t finished = summary.sorted().size() - summary.unfinished();
        const std::size_t steps = std::min(finished, kMaxSteps);
        Plot::Curve line{.name = name_of_curve(curve), .style = curve};
        float height = 0;
        for (std::size_t step = 1; step <= steps; ++step) {
            const auto rank = static_cast<std::size_t>(std::uint64_t{finished} * step / steps);
            const float x = axis_(summary.sorted()[rank - 1].value);
            line.vertices.push_back({{x, height}});
            height = static_cast<float>(rank) / static_cast<float>(summary.sorted().size());
            line.vertices.push_back({{x, height}});
        }
        if (summary.unfinished() > 0) line.vertices.push_back({{1, height}});
        out_.plot.curves.push_back(std::move(line));
    }

    // Adds the line of the main statistic. If that is the median, the first curve also gets a line for its tail.
    void add_sweep(std::size_t curve) {
        const lab::Statistic main = lab::main_statistic(experiment_.unit);
        std::string name = name_of_curve(curve);
        if (curve == 0) name = statistic_name(main, catalog_) + (name.empty() ? "" : " · ") + name;
        add_line({.name = name, .style = curve}, main);
        if (curve > 0 || main != lab::Statistic::P50) return;
        const auto supports_p99 = [&](const auto& entry) {
            return summary_of(entry.second).estimate(lab::Statistic::P99).has_value();
        };
        tail_ = std::ranges::any_of(curves_.front(), supports_p99) ? lab::Statistic::P99 : lab::Statistic::P90;
        add_line({.name = statistic_name(*tail_, catalog_), .style = curve, .is_tail = true}, *tail_);
    }

    void add_line(Plot::Curve line, lab::Statistic statistic) {
        const std::size_t curve = line.style;
        const bool has_labels = curve == 0 && !line.is_tail;
        bool follows_gap = false;
        for (const auto& [column, result] : curves_[curve]) {
            const auto estimate = summary_of(result).estimate(statistic);
            if (estimate) {
                line.vertices.push_back({.at = {x_of(result), axis_(estimate->value)},
                                         .low = axis_(estimate->low),
                                         .high = axis_(estimate->high),
                                         .label = has_labels ? amount_text(estimate->value, experiment_.unit) : "",
                                         .follows_gap = follows_gap});
            }
            follows_gap = !estimate;
        }
        out_.plot.curves.push_back(std::move(line));
    }

    // Marks a published or calculated value. `per_mille` is its percentile, or 0 if it is not one.
    void add_reference(const std::string& name, bool is_theory, std::size_t result, Amount amount, int per_mille) {
        std::vector<Plot::Reference>& all = out_.plot.references;
        auto reference = std::ranges::find(all, name, &Plot::Reference::name);
        if (reference == all.end()) reference = all.insert(reference, {name, is_theory});
        const render::Point at = request_.sweep ? render::Point{x_of(result), axis_(amount)}
                                                : render::Point{axis_(amount), static_cast<float>(per_mille) / 1000};
        reference->marks.push_back(
            {.at = at, .has_rule = !request_.sweep && per_mille == 0, .stands_out = is_on_first_curve(result)});
    }

    void add_references(std::size_t result) {
        for (const lab::PublishedValue* published : lab::published_for(experiment_, settings_of(result))) {
            const bool is_plotted = published->statistic == lab::main_statistic(experiment_.unit) ||
                                    (is_on_first_curve(result) && published->statistic == tail_);
            if (request_.sweep && !is_plotted) continue;
            add_reference(localized_text(published->source, language_.code), /*is_theory=*/false, result,
                          published->value, lab::info(published->statistic).per_mille);
        }
        if (const auto theory = lab::theory_for(experiment_, settings_of(result))) {
            add_reference(formula_name(*experiment_.formula, catalog_), /*is_theory=*/true, result, *theory,
                          /*per_mille=*/0);
        }
    }

    render::Point dot_position(std::size_t result, const lab::Outcome& outcome) const {
        constexpr float kMaxSpread = 0.12F;     // as a share of the plot's width
        constexpr float kSpreadInColumn = 0.7F; // as a share of the column's width
        const float jitter = jitter_of(outcome.trial);
        if (!request_.sweep) return {axis_(outcome.value), 0.5F + jitter};
        const float spread = std::min(kMaxSpread, kSpreadInColumn / static_cast<float>(columns_.size()));
        return {x_of(result) + spread * jitter, axis_(outcome.value)};
    }

    // Adds dots for the first `max_count` trials of a result, and in any case for the extreme and the selected trial.
    void add_dots_of(std::size_t result, std::size_t max_count) {
        const std::vector<lab::Outcome>& outcomes = request_.results[result]->sample.outcomes;
        if (outcomes.empty()) return;
        const bool has_selection = request_.selected && request_.selected->settings == settings_of(result);
        const lab::TrialNumber extreme = summary_of(result).extreme().trial;
        for (std::size_t i = 0; i < outcomes.size(); ++i) {
            const lab::Outcome& outcome = outcomes[i];
            const bool is_selected = has_selection && outcome.trial == request_.selected->number;
            if (i >= max_count && outcome.trial != extreme && !is_selected) continue;
            out_.plot.dots.push_back({.at = dot_position(result, outcome),
                                      .is_unfinished = outcome.value == lab::kUnfinished,
                                      .is_selected = is_selected});
            out_.dots.emplace_back(result, outcome.trial);
        }
    }

    // Adds the trials of the first curve as dots, and their entries in the legend.
    void add_dots() {
        Plot& plot = out_.plot;
        std::size_t trials = 0;
        for (const auto& [column, result] : curves_.front()) {
            add_dots_of(result, kMaxDots / curves_.front().size());
            trials += request_.results[result]->sample.outcomes.size();
        }
        plot.dot_name = catalog_.get(plot.dots.size() == trials ? "lab.plot.dots" : "lab.plot.some_dots");
        if (const std::size_t count = count_unfinished(request_); count > 0) {
            plot.unfinished_name = catalog_.fill(
                "lab.pair", {{"name", catalog_.get("lab.value.unfinished")}, {"value", count_text(count)}});
        }
    }

    const lab::Experiment& experiment_;
    const PlotRequest& request_;
    const Language& language_;
    const render::Catalog& catalog_;
    LabPlot out_;
    AmountAxis axis_;
    std::vector<lab::Settings> keys_;                   // the curve_key() of each curve
    std::vector<std::map<Column, std::size_t>> curves_; // for each curve, the index of its result in each column
    std::map<Column, float> columns_;                   // the x of each column
    std::optional<lab::Statistic> tail_;                // the high percentile that is plotted, if any
};

} // namespace

std::vector<const lab::Sample*> PlotRequest::samples() const {
    std::vector<const lab::Sample*> all;
    all.reserve(results.size());
    for (const LabResult* result : results)
        all.push_back(&result->sample);
    return all;
}

// The swept setting is replaced by a fixed value. That value is 1, because it must also be valid for a preset.
lab::Settings curve_key(const lab::Settings& settings, std::optional<lab::Setting> sweep) {
    return sweep ? settings.with(*sweep, {1, 1}) : settings;
}

LabPlot plot_of(const lab::Experiment& experiment, const PlotRequest& request, const Language& language) {
    return PlotBuilder(experiment, request, language).build();
}

render::Scene plot_picture_of(const lab::Experiment& experiment, const PlotRequest& request, const Language& language,
                              render::View view, render::Rect area) {
    const render::Catalog& catalog = language.catalog;
    const LabResult& first = *request.results.front();
    std::string heading = "**" + localized_text(experiment.title, language.code) + "**";
    if (request.results.size() == 1)
        heading += ' ' + result_sentence(experiment, first.summary, /*is_running=*/false, language);
    std::vector<lab::Setting> common = lab::reported_settings(experiment, {&first.sample, 1});
    std::size_t trials = 0;
    for (const LabResult* result : request.results) {
        trials += result->sample.outcomes.size();
        for (const lab::Setting varied : lab::differences(result->sample.settings, first.sample.settings))
            std::erase(common, varied);
    }
    const std::string counts = request.results.size() == 1
                                   ? confidence_text(first.summary, experiment.unit, catalog)
                                   : catalog.fill("lab.counts", {{"trials", count_text(trials)},
                                                                 {"count", count_text(count_unfinished(request))}});
    // The font is as large as it can be if the picture has at least this size in em.
    constexpr float kMinWidthInEm = 36;
    const float min_height_in_em = view.presenting ? 34.0F : 42.0F;
    view.font_size = std::min(area.height / min_height_in_em, area.width / kMinWidthInEm);
    std::vector<std::string> notes{settings_text(first.sample.settings, common, catalog), counts};
    std::ranges::move(result_notes(request.samples(), catalog), std::back_inserter(notes));
    notes.push_back(caveat_text(experiment, language));
    return render::plot_picture(plot_of(experiment, request, language).plot, text_runs(heading), notes, std::move(view),
                                area);
}

} // namespace app
