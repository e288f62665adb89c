// What the laboratory says about a trial and about a sample.
#include "app/lab/lab_text.h"
#include "tests/app/statements/statement.h"
#include "tests/lab/experiments.h"

namespace app_tests::statements {
namespace {

// The events of a trial's measurement, as the ordinary simulator plays them.
struct Measured {
    std::span<const Event> events;
    const sim::World* end;
};

bool has_majority_up(const sim::World& world) {
    return 2 * std::ranges::count(world.servers, true, &sim::Server::up) > world.node_count();
}

// Counts the terms that elected no leader and whose StartsElection events match. The last term is left out, because its
// election may not be over.
std::ptrdiff_t count_failed_terms(const Measured& run, bool (*matches)(const std::vector<const Event*>&)) {
    std::map<raft::Term, std::vector<const Event*>> candidacies;
    for (const Event& event : run.events) {
        if (event.is(raft::NodeEventKind::StartsElection))
            candidacies[event.as<Acted>()->step->after().current_term].push_back(&event);
    }
    candidacies.erase(std::prev(candidacies.end()));
    for (const Event& event : run.events) {
        if (event.is(raft::NodeEventKind::BecomesLeader))
            candidacies.erase(event.as<Acted>()->step->after().current_term);
    }
    return std::ranges::count_if(candidacies, [&](const auto& term) { return matches(term.second); });
}

std::ptrdiff_t count_leaders(const Measured& run) {
    return std::ranges::count_if(run.events,
                                 [](const Event& event) { return event.is(raft::NodeEventKind::BecomesLeader); });
}

sim::Time longest_request(const Measured& run) {
    sim::Time longest = 0;
    const auto update_longest = [&](const sim::World& world) {
        for (const sim::Client& client : world.clients)
            longest = std::max(longest,
                               (client.state == sim::Client::State::Waiting ? world.now : client.ended) - client.since);
    };
    for (const Event& event : run.events) {
        if (event.as<sim::ClientEvent>() != nullptr) update_longest(*event.world);
    }
    update_longest(*run.end);
    return longest;
}

void add_trial_statements(Registry& registry) {
    const auto add_count = [&](const std::string& key, std::ptrdiff_t (*count)(const Measured&)) {
        registry.statement(key, [count](const Phrase& said, const Context& context) {
            return std::cmp_equal(count(context.detail<Measured>()), said.number("count"));
        });
    };
    add_count("lab.story.leaders", count_leaders);
    add_count("lab.story.crashes", [](const Measured& run) {
        return std::ranges::count_if(run.events, [](const Event& event) {
            return event.as<Applied>() != nullptr && std::holds_alternative<sim::Kill>(event.as<Applied>()->input);
        });
    });
    add_count("lab.story.splits", [](const Measured& run) {
        return count_failed_terms(
            run, [](const auto& starts) { return starts.size() > 1 && has_majority_up(*starts.back()->world); });
    });
    add_count("lab.story.lone", [](const Measured& run) {
        return count_failed_terms(
            run, [](const auto& starts) { return starts.size() == 1 && has_majority_up(*starts.back()->world); });
    });
    add_count("lab.story.hopeless", [](const Measured& run) {
        return count_failed_terms(run, [](const auto& starts) { return !has_majority_up(*starts.back()->world); });
    });
    registry.statement("lab.story.not_begun", [](const Phrase&, const Context& context) {
        return count_leaders(context.detail<Measured>()) == 0;
    });
    registry.statement("lab.story.no_majority", [](const Phrase&, const Context& context) {
        return !has_majority_up(*context.detail<Measured>().end);
    });
    registry.statement("lab.story.wait", [](const Phrase& said, const Context& context) {
        return said.text("value") ==
               app::amount_text(longest_request(context.detail<Measured>()), lab::Unit::Milliseconds);
    });
}

void add_sample_statements(Registry& registry) {
    using Values = std::vector<lab::Amount>; // sorted
    registry.statements({"lab.counts", "lab.unfinished"}, [](const Phrase& said, const Context& context) {
        const auto& values = context.detail<Values>();
        return said.number("trials") == values.size() &&
               std::cmp_equal(said.number("count"), std::ranges::count(values, lab::kUnfinished));
    });
    registry.statement("lab.result", [](const Phrase& said, const Context& context) {
        const auto& values = context.detail<Values>();
        return said.phrase("statistic").key == "lab.median" &&
               said.text("value") == app::amount_text(values[(values.size() - 1) / 2], lab::Unit::Milliseconds);
    });
    // The confidence interval of a median needs six trials.
    registry.statement("lab.too_few",
                       [](const Phrase&, const Context& context) { return context.detail<Values>().size() < 6; });
}

void check_laboratory(Moment& moment) {
    constexpr std::array kFailovers{"logs=different election=150-155 limit=600", "logs=different loss=40 limit=900",
                                    "nodes=2 limit=400", "nodes=3 latency=200 limit=1"};
    static const lab::Experiment kFailover = lab_tests::shipped("failover");
    static const lab::Experiment kTimeouts = lab_tests::shipped("timeouts");
    static const app::Language kLanguage{"en", Moment::catalog(), {}};
    // Of ten seeds, four run one failover setting each, the fifth runs the timeouts experiment, and the rest nothing.
    const std::size_t variant = moment.seed() % 10;
    if (variant > kFailovers.size()) return;
    const bool is_failover = variant < kFailovers.size();
    const lab::Plan plan = is_failover ? lab_tests::plan_of(kFailover, kFailovers[variant])
                                       : lab_tests::plan_of(kTimeouts, "nodes=3 duration=2s uptime=600 downtime=300");
    const lab::Recording trial = lab::record_trial(plan, moment.seed());
    const Recording run = record(trial.scenario.config, trial.scenario.inputs, trial.measurement.max);
    moment.check(app::trial_story(trial, Moment::catalog()),
                 {.detail = Measured{run.between(trial.measurement.min, trial.measurement.max), &run.end}});
    if (!is_failover) return;

    // With 1 to 13 trials, some samples are too small for a confidence interval.
    const lab::Sample sample = lab_tests::sample_of(plan, 1 + moment.seed() % 13, moment.seed());
    std::vector<lab::Amount> values;
    std::ranges::transform(sample.outcomes, std::back_inserter(values), &lab::Outcome::value);
    std::ranges::sort(values);
    const lab::Summary summary(sample, kFailover.unit);
    moment.check(app::result_sentence(kFailover, summary, false, kLanguage) +
                     app::confidence_text(summary, kFailover.unit, Moment::catalog()),
                 {.detail = values});
}

const Registration kLabRegistration([](Registry& registry) {
    registry.general_texts({"lab.*"});
    // These only frame values, which tests/lab and tests/app/lab check.
    registry.labels(
        {"lab.pair", "lab.percentile", "lab.sweep", "lab.result_at", "lab.trial", "lab.confidence", "lab.enter_range"});
    add_trial_statements(registry);
    add_sample_statements(registry);
    registry.source("laboratory", check_laboratory);
});

} // namespace
} // namespace app_tests::statements
