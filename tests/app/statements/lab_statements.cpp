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

bool has_vote_request_arrived(const Measured& run, raft::Term term) {
    return std::ranges::any_of(run.events, [&](const Event& event) {
        const auto* acted = event.as<Acted>();
        if (acted == nullptr || !acted->step->message) return false;
        return acted->step->message->term == term &&
               std::holds_alternative<raft::RequestVote>(acted->step->message->body);
    });
}

struct FailedTerm {
    std::size_t candidates;
    bool has_majority;
    bool is_heard;
};

// Counts the matching terms that elected no leader. The last term is left out, because its election may not be over.
std::ptrdiff_t count_failed_terms(const Measured& run, bool (*matches)(FailedTerm)) {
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
    return std::ranges::count_if(candidacies, [&](const auto& term) {
        return matches({term.second.size(), has_majority_up(*term.second.back()->world),
                        has_vote_request_arrived(run, term.first)});
    });
}

std::ptrdiff_t count_leaders(const Measured& run) {
    return std::ranges::count_if(run.events,
                                 [](const Event& event) { return event.is(raft::NodeEventKind::BecomesLeader); });
}

std::ptrdiff_t longest_series_of_late_requests(const Measured& run) {
    constexpr sim::Time kWriteDeadline = 200 * sim::kMillisecond;
    std::map<sim::Time, bool> is_late; // by the start of the request
    for (const Event& event : run.events) {
        const auto* happened = event.as<sim::ClientEvent>();
        if (happened == nullptr) continue;
        const sim::Time since = sim::find_client(*event.world, happened->client)->since;
        if (happened->kind == sim::ClientEvent::Kind::Asks && since + kWriteDeadline <= run.end->now)
            is_late[since] = true;
        if (happened->kind == sim::ClientEvent::Kind::Done && event.world->now - since <= kWriteDeadline)
            is_late[since] = false;
    }
    std::ptrdiff_t longest = 0;
    std::ptrdiff_t series = 0;
    for (const auto& [since, late] : is_late) {
        series = late ? series + 1 : 0;
        longest = std::max(longest, series);
    }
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
            run, [](FailedTerm term) { return term.candidates > 1 && term.has_majority && term.is_heard; });
    });
    add_count("lab.story.lone", [](const Measured& run) {
        return count_failed_terms(
            run, [](FailedTerm term) { return term.candidates == 1 && term.has_majority && term.is_heard; });
    });
    add_count("lab.story.hopeless", [](const Measured& run) {
        return count_failed_terms(run, [](FailedTerm term) { return !term.has_majority; });
    });
    add_count("lab.story.unheard", [](const Measured& run) {
        return count_failed_terms(run, [](FailedTerm term) { return term.has_majority && !term.is_heard; });
    });
    registry.statement("lab.story.not_begun", [](const Phrase&, const Context& context) {
        return count_leaders(context.detail<Measured>()) == 0;
    });
    registry.statement("lab.story.no_majority", [](const Phrase&, const Context& context) {
        return !has_majority_up(*context.detail<Measured>().end);
    });
    add_count("lab.story.missed", longest_series_of_late_requests);
    // The detail has the leader at the start of each measurement. The settings ask for C, the only node of region 3.
    registry.statement("lab.note.other_leader", [](const Phrase& said, const Context& context) {
        const auto& leaders = context.detail<std::string>();
        return said.number("trials") == leaders.size() &&
               std::cmp_equal(said.number("count"), std::ssize(leaders) - std::ranges::count(leaders, 'C'));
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

void check_other_leaders(Moment& moment) {
    const lab::Plan plan = lab_tests::plan_of(lab_tests::shipped("writes"),
                                              "regions=3 leader-region=3 election=150-300 heartbeat=50 distance=36");
    const lab::Sample sample = lab_tests::sample_of(plan, 6);
    std::string leaders;
    for (const lab::Outcome& outcome : sample.outcomes) {
        const lab::Recording trial = lab::record_trial(plan, outcome.trial);
        const Recording run = record(trial.scenario.config, trial.scenario.inputs, trial.measurement.min);
        leaders += raft::name_of(sim::current_leader(run.end).value());
    }
    moment.check(app::result_notes({&sample}, Moment::catalog()).at(0), {.detail = leaders});
}

void check_laboratory(Moment& moment) {
    if (moment.seed() == 1) check_other_leaders(moment);
    constexpr std::array kFailovers{"logs=different election=150-155 limit=600", "logs=different loss=40 limit=900",
                                    "nodes=2 limit=400", "loss=100 limit=250", "nodes=3 latency=200 limit=1"};
    static const lab::Experiment kFailover = lab_tests::shipped("failover");
    static const lab::Experiment kTimeouts = lab_tests::shipped("timeouts");
    static const app::Language kLanguage{"en", Moment::catalog(), {}};
    // Of ten seeds, five run one failover setting each, the sixth runs the timeouts experiment, and the rest nothing.
    const std::size_t variant = moment.seed() % 10;
    if (variant > kFailovers.size()) return;
    const bool is_failover = variant < kFailovers.size();
    const char* const crashes = moment.seed() % 20 < 10 ? "nodes=3 duration=2s uptime=600 downtime=300"
                                                        : "nodes=3 duration=2s uptime=3s downtime=100";
    const lab::Plan plan =
        is_failover ? lab_tests::plan_of(kFailover, kFailovers[variant]) : lab_tests::plan_of(kTimeouts, crashes);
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
