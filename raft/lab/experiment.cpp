#include "raft/lab/experiment.h"

#include <algorithm>

#include "raft/core/join.h"
#include "raft/file/scenario/config_json.h"
#include "raft/lab/plan.h"
#include "raft/lesson/field_readers.h"

namespace lab::inline abi {
namespace {

using file::Field;
using file::Fields;

std::string setting_names() {
    return "one of " + raft::join(kSettings, ", ", [](Setting setting) { return info(setting).name; });
}

Setting read_setting(const Field& field) {
    const auto setting = find_setting(field.text("the name of a setting"));
    if (!setting) field.reject(setting_names());
    return setting.value_or(Setting::Nodes);
}

// A range is "150-300" as on the command line, or [150, 300] as in a scenario.
Value read_setting_value(const Field& field, Setting setting) {
    const auto text_of = [](const file::JsonValue& json) {
        const auto* text = std::get_if<std::string>(&json.value);
        return text != nullptr ? *text : file::compact_json(json);
    };
    const auto* ends = std::get_if<file::JsonValue::List>(&field.value()->value);
    const bool is_pair = ends != nullptr && ends->size() == 2;
    const std::string typed = is_pair ? raft::join(*ends, "-", text_of) : text_of(*field.value());
    const auto value = parse_value(setting, typed);
    if (!value) field.reject(expected_value(setting));
    return value.value_or(Settings().get(setting));
}

// Returns the members of an optional object whose keys are settings.
std::map<Setting, Field> fields_by_setting(const Field& object) {
    std::map<Setting, Field> members;
    if (!object.present()) return members;
    const Fields fields(object);
    if (object.problem().found()) return members;
    for (const file::JsonMember& member : std::get<file::JsonValue::Object>(object.value()->value)) {
        const auto setting = find_setting(member.key);
        if (!setting) {
            object.problem().add(object.path() + '.' + file::printable_key(member.key),
                                 "unknown key, expected " + setting_names());
        } else if (fields[member.key].present()) {
            members.emplace(*setting, fields[member.key]);
        }
    }
    return members;
}

class ExperimentReader {
  public:
    explicit ExperimentReader(Experiment& experiment) : experiment_(experiment) {}

    void read(const Fields& root) {
        root.allow_only({"raftarium",    "experiment", "languages", "title",  "quantity", "about",        "result",
                         "conclusion",   "caveat",     "fixed",     "yes",    "no",       "world",        "begin",
                         "inputs",       "measure",    "settings",  "trials", "sliders",  "more_sliders", "sweep",
                         "sweep_values", "setups",     "formula",   "predict"});
        root["raftarium"].integer(1, 1); // records a problem unless the format's version is 1
        read_id(root["experiment"]);
        read_wording(root);
        const Field world = root["world"];
        Settings defaults;
        if (world.present()) {
            const sim::Config config = file::read_config(Fields(world));
            if (!config.names.are_letters())
                Fields(world)["nodes"].reject("a number, because an experiment can vary it");
            defaults = Settings(config);
        }
        experiment_.settings = read_settings(root["settings"], defaults);
        if (root["trials"].present())
            experiment_.trials = static_cast<std::size_t>(root["trials"].unsigned_integer(1, kMaxTrials));
        lesson::for_each_element(root["fixed"], "a list of settings",
                                 [&](const Field& name) { experiment_.fixed.push_back(read_setting(name)); });
        read_controls(root);
        lesson::for_each_element(root["setups"], "a list of setups",
                                 [&](const Field& setup) { read_setup(Fields(setup)); });
        if (root["formula"].present()) read_formula(root["formula"]);
        if (root["predict"].present()) read_prediction(Fields(root["predict"]));
    }

  private:
    void read_id(const Field& field) {
        constexpr std::string_view kExpected =
            "a name of up to 40 letters, digits and hyphens, such as \"my-failover\"";
        std::string& id = experiment_.id;
        id = field.name(kExpected);
        std::ranges::replace(id, ' ', '-');
        if (id.empty() || id.size() > 40 || id.front() == '-' ||
            id.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos) {
            field.reject(kExpected);
        }
    }

    // A plain string is the text in the first language.
    lesson::Texts texts(const Field& field) const {
        if (field.present() && std::holds_alternative<file::JsonValue::Object>(field.value()->value))
            return lesson::read_texts(field, languages_);
        lesson::Texts plain;
        plain.add(languages_.front(), field.text("a text"));
        return plain;
    }

    // Reads the sentence that states the result. Each pair of braces in it must name a statistic.
    void read_result(const Field& field) {
        experiment_.result = texts(field);
        for (const auto& [language, text] : experiment_.result.all()) {
            for (std::size_t open = text.find('{'); open != std::string::npos; open = text.find('{', open + 1)) {
                const std::string name = text.substr(open + 1, text.find('}', open) - open - 1);
                if (std::ranges::count(kStatistics, name, &StatisticInfo::name) == 0)
                    field.reject("only p10, p50, p90, p99, p999 or mean in braces");
            }
        }
    }

    void read_wording(const Fields& root) {
        lesson::for_each_element(root["languages"], "a list of languages",
                                 [&](const Field& code) { languages_.push_back(code.name("a language")); });
        if (languages_.empty()) languages_ = {"en", "zh"};
        experiment_.title = texts(root["title"]);
        experiment_.quantity = texts(root["quantity"]);
        if (root["about"].present()) experiment_.about = texts(root["about"]);
        if (root["caveat"].present()) experiment_.caveat = texts(root["caveat"]);
        if (root["yes"].present()) experiment_.yes = texts(root["yes"]);
        if (root["no"].present()) experiment_.no = texts(root["no"]);
        if (root["result"].present()) read_result(root["result"]);
        if (root["conclusion"].present()) experiment_.conclusion = texts(root["conclusion"]);
    }

    // Returns `settings` with the field's changes. It makes a plan to check them, and takes the unit from that plan.
    Settings read_settings(const Field& field, Settings settings) {
        for (const auto& [setting, value] : fields_by_setting(field))
            settings.set(setting, read_setting_value(value, setting));
        if (field.problem().found()) return settings;
        const auto plan = make_plan(experiment_, settings);
        if (const auto* refusal = std::get_if<Refusal>(&plan)) {
            // A conflict names only its setting. Any other refusal already has a whole path in the file.
            const std::string prefix = refusal->conflict ? field.path() + '.' : "";
            field.problem().add(prefix + refusal->location, refusal->message);
        } else {
            experiment_.unit = std::get<Plan>(plan).measure.unit();
        }
        return settings;
    }

    void read_controls(const Fields& root) {
        const auto add_slider = [&](std::vector<Setting>& list, Setting setting) {
            const bool has_slider = std::ranges::count(experiment_.sliders, setting) > 0 ||
                                    std::ranges::count(experiment_.more_sliders, setting) > 0;
            if (!has_slider) list.push_back(setting);
        };
        lesson::for_each_element(root["sliders"], "a list of settings",
                                 [&](const Field& name) { add_slider(experiment_.sliders, read_setting(name)); });
        if (experiment_.sliders.empty()) experiment_.sliders = {Setting::Election, Setting::Latency, Setting::Loss};
        lesson::for_each_element(root["more_sliders"], "a list of settings",
                                 [&](const Field& name) { add_slider(experiment_.more_sliders, read_setting(name)); });
        if (root["sweep"].present()) experiment_.sweep = read_setting(root["sweep"]);
        for (const auto& [setting, list] : fields_by_setting(root["sweep_values"])) {
            const std::string expected = "a list of 1 to " + std::to_string(kMaxSweepValues) + " values";
            const std::size_t count = list.list(expected).size();
            if (count == 0 || count > kMaxSweepValues) return list.reject(expected);
            for (std::size_t i = 0; i < count; ++i)
                experiment_.sweep_values[setting].push_back(read_setting_value(list.element(i), setting));
        }
    }

    void read_setup(const Fields& fields) {
        fields.allow_only({"title", "settings", "source", "published"});
        const Setup setup{texts(fields["title"]), read_settings(fields["settings"], experiment_.settings)};
        experiment_.setups.push_back(setup);
        lesson::for_each_element(fields["published"], "a list of results", [&](const Field& element) {
            const Fields row(element);
            row.allow_only({"settings", "p10", "p50", "p90", "p99", "p999", "mean"});
            const Settings settings = read_settings(row["settings"], setup.settings);
            for (const StatisticInfo& statistic : kStatistics) {
                if (!row[statistic.name].present()) continue;
                experiment_.published.push_back({settings, statistic.statistic,
                                                 row[statistic.name].time(0, sim::kLatest), texts(fields["source"])});
            }
        });
    }

    void read_formula(const Field& field) {
        const auto name = std::ranges::find(kFormulaNames, lesson::read_name(field, kFormulaNames));
        if (name == kFormulaNames.end()) return;
        experiment_.formula = static_cast<Formula>(name - kFormulaNames.begin());
        if (unit_of(*experiment_.formula) != experiment_.unit) field.reject("a formula for what \"measure\" measures");
    }

    void read_prediction(const Fields& fields) {
        fields.allow_only({"question", "choices", "right", "why"});
        Prediction& prediction = experiment_.prediction.emplace();
        prediction.question = texts(fields["question"]);
        if (fields["why"].present()) prediction.why = texts(fields["why"]);
        const std::string expected = "a list of 2 to " + std::to_string(kMaxChoices) + " choices";
        const std::size_t count = fields["choices"].list(expected).size();
        if (count < 2 || count > kMaxChoices) return fields["choices"].reject(expected);
        for (std::size_t i = 0; i < count; ++i) {
            const Fields choice(fields["choices"].element(i));
            choice.allow_only({"text", "settings"});
            prediction.choices.push_back(
                {texts(choice["text"]), read_settings(choice["settings"], experiment_.settings)});
        }
        // The file counts the choices from 1.
        prediction.right = static_cast<std::size_t>(fields["right"].unsigned_integer(1, count)) - 1;
    }

    Experiment& experiment_;
    std::vector<std::string> languages_;
};

} // namespace

bool is_experiment(std::string_view json_text) {
    const auto parsed = file::parse_json(json_text);
    file::FirstProblem ignored;
    const Fields root(Field(std::get_if<file::JsonValue>(&parsed), "", ignored));
    return root["experiment"].present() || root["measure"].present();
}

std::variant<Experiment, file::Problem> read_experiment(std::string_view json_text) {
    auto parsed = file::parse_json(json_text);
    if (auto* problem = std::get_if<file::Problem>(&parsed)) return std::move(*problem);
    Experiment experiment;
    experiment.text = json_text;
    experiment.json = std::get<file::JsonValue>(std::move(parsed));
    file::FirstProblem problem;
    ExperimentReader(experiment).read(Fields(Field(&experiment.json, "", problem)));
    if (problem.found()) return *problem.get();
    return experiment;
}

std::vector<Value> values_of_sweep(const Experiment& experiment, Setting setting) {
    const auto own = experiment.sweep_values.find(setting);
    if (own != experiment.sweep_values.end()) return own->second;
    std::vector<Value> values = offered_values(setting);
    if (setting == Setting::Preset) std::erase(values, Value{}); // "none" changes nothing
    return values;
}

std::vector<const PublishedValue*> published_for(const Experiment& experiment, const Settings& settings) {
    std::vector<const PublishedValue*> values;
    for (const PublishedValue& value : experiment.published) {
        if (value.settings.is_equivalent(settings)) values.push_back(&value);
    }
    return values;
}

std::optional<Amount> theory_for(const Experiment& experiment, const Settings& settings) {
    return experiment.formula ? evaluate(*experiment.formula, settings) : std::nullopt;
}

} // namespace lab::inline abi
