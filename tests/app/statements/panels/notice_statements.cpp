// Notices and remarks about imported traces, disabled rules and searches that find nothing.
#include <algorithm>
#include <tuple>
#include <utility>

#include "app/framework/text/short_text.h"
#include "app/play/commands/command_table.h"
#include "app/play/text/target_facts.h"
#include "app/play/text/unusual_settings_text.h"
#include "raft/file/import/trace_json.h"
#include "raft/sim/capabilities.h"
#include "raft/why/what_if/rule_effect.h"
#include "tests/app/interface.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements::notices {
namespace {

constexpr sim::Time kNoticeSearchTime = sim::kSecond;

// --- Imported traces ---

// Checks the texts of a small trace and of the simulated run, in which a remark about traces would be false.
void check_traces(Moment& moment) {
    const auto trace = std::get<file::Scenario>(file::read_trace(R"({ "event": "cluster", "nodes": ["n1", "n2"] }
{ "node": "n1", "role": "leader", "term": 1 })"));
    sim::Cursor cursor(trace.config);
    cursor.play({}, trace.until.value());
    const render::Catalog& catalog = Moment::catalog();
    for (const sim::World* world : {&cursor.world(), &moment.world()}) {
        std::string text;
        for (const std::string& setting : app::unusual_settings(*world, catalog))
            text += setting;
        for (const app::FactLine& line : app::facts_of(sim::NodeTarget{0}, *world, catalog))
            text += line.name;
        if (const auto reason = app::read_only_reason(*world)) text += app::text_of(*reason, catalog);
        for (const Phrase& phrase : phrases_in(text)) {
            // The keys of texts about imported traces contain "told".
            if (phrase.key.find("told") != std::string::npos) moment.check_part(phrase, text, {.world = world});
        }
    }
}

void add_trace_predicates(Registry& registry) {
    const auto is_trace = [](const Context& context) { return !sim::Capabilities(context.world).can_simulate(); };
    registry.statements({"conditions.told", "keys.why_told", "facts.told_name"},
                        [=](const Phrase&, const Context& context) { return is_trace(context); });
    registry.statements({"node.log_not_told"}, [=](const Phrase&, const Context& context) {
        return is_trace(context) && std::ranges::any_of(context.world.servers, [](const sim::Server& server) {
                   return server.node.log.last_index() == 0;
               });
    });
    registry.statement("rules.not_told", [=](const Phrase&, const Context& context) {
        return is_trace(context) && context.subject.event == nullptr;
    });
}

// --- Disabled rules ---

void check_effect_of_rule(Moment& moment) {
    if (moment.seed() % 4 != 3) return; // two more recordings take long
    const raft::Rule rule = raft::kSwitchableRules.at(moment.seed() / 4 % raft::kSwitchableRules.size()).rule;
    sim::Config config = moment.run().config;
    config.options.disabled_rules.insert(rule);
    const why::RuleEffect effect =
        why::effect_of_rule(rule, config, sim::InputSequence(moment.run().inputs), moment.now());
    const sim::Time same_until = effect.matters ? effect.at - 1 : effect.at;
    moment.check(Moment::catalog().fill(effect.matters ? "rules.matters_at" : "rules.matters_not",
                                        {{"time", app::seconds_text(effect.at)}}),
                 {.detail = std::pair(rule, same_until)});
}

// Returns whether the runs with and without a rule reach the same state. The detail has the rule and the time.
bool is_same_without_rule(const Phrase&, const Context& context) {
    const auto outcome = [&context](bool disabled) {
        const auto& [rule, until] = context.detail<std::pair<raft::Rule, sim::Time>>();
        sim::Config config = context.moment.run().config;
        if (disabled) {
            config.options.disabled_rules.insert(rule);
        } else {
            config.options.disabled_rules.erase(rule);
        }
        sim::Cursor cursor(config);
        if (until >= 0) cursor.play(sim::InputSequence(context.moment.run().inputs), until);
        std::vector<std::tuple<raft::Disk, raft::Role, raft::Index, sim::Time>> nodes;
        for (const sim::Server& server : cursor.world().servers)
            nodes.emplace_back(server.disk, server.node.role, server.node.commit_index, server.timer_due);
        return std::pair(nodes, cursor.world().network.next_id());
    };
    return outcome(/*disabled=*/true) == outcome(/*disabled=*/false);
}

void add_rule_predicates(Registry& registry) {
    registry.statements({"rules.matters_at", "rules.matters_not"}, is_same_without_rule);
    registry.statements({"rules.off", "rules.switched_off"}, [](const Phrase&, const Context& context) {
        return context.world.config.options.disabled_rules.contains(context.detail<raft::Rule>());
    });
    registry.statement("rules.not_kept_to", [](const Phrase& said, const Context& context) {
        const auto ignores = [&](const Event& event) {
            return event.as<Acted>() != nullptr &&
                   event.as<Acted>()->event.ignored.contains(context.detail<raft::Rule>());
        };
        return std::cmp_equal(said.number("count"), std::ranges::count_if(context.moment.past().events, ignores));
    });
}

// --- Searches ---

bool has_leader(const sim::World& world) {
    return std::ranges::any_of(world.servers, [](const sim::Server& server) {
        return !server.paused && server.node.role == raft::Role::Leader;
    });
}

// The session gets no inputs after the moment, so its searches see the same events as Moment::future().
void check_search_notices(Moment& moment) {
    if (moment.seed() % 4 != 0) return; // searches take long
    app::Session session({.config = moment.run().config,
                          .inputs = sim::InputSequence(moment.run().inputs).until(moment.now()).to_vector()});
    session.set_playing(false);
    for (const app::SearchTarget& target : {app::SearchTarget(lesson::Condition(lesson::ClaimIs{why::HasLeader{}})),
                                            app::SearchTarget(app::PropertyViolated{})}) {
        notice_after(session, app::GoTo{moment.now()});
        const auto notice = notice_after(session, app::SeekForward{target, true, kNoticeSearchTime});
        if (notice && notice->key.starts_with("sought.")) moment.check(app::text_of(*notice, Moment::catalog()));
    }
}

void add_search_notices(Registry& registry) {
    registry.statement("sought.already",
                       [](const Phrase&, const Context& context) { return has_leader(context.world); });
    registry.statement("sought.none_condition", [](const Phrase&, const Context& context) {
        return std::ranges::none_of(context.moment.future().steps, [&](const auto& step) {
            return step->world.now <= context.world.now + kNoticeSearchTime && has_leader(step->world);
        });
    });
    registry.statement("sought.none_property", [](const Phrase&, const Context& context) {
        history::Run run(context.moment.run().config,
                         sim::InputSequence(context.moment.run().inputs).until(context.world.now).to_vector());
        run.at(context.world.now + kNoticeSearchTime);
        return std::ranges::none_of(run.history(0).first_violations(), [&](const check::Violation* violation) {
            return violation->at > context.world.now;
        });
    });
}

void add_other_predicates(Registry& registry) {
    registry.statement("faults.why_drop_in_flight",
                       [](const Phrase&, const Context& context) { return context.world.network.in_flight().empty(); });
    registry.statement("setup.own_latencies",
                       [](const Phrase&, const Context& context) { return app::has_link_latencies(context.world); });
    registry.statement("panel.no_events", [](const Phrase&, const Context& context) {
        return std::ranges::all_of(context.world.servers,
                                   [](const sim::Server& server) { return server.node.role != raft::Role::Leader; });
    });
    registry.statement("keys.why_no_cause", [](const Phrase&, const Context& context) {
        const Event& event = *context.subject.event;
        return event.cause == 0 || context.moment.past().event(event.cause).at == event.at;
    });
    registry.statement("compared.will_be_lost", [](const Phrase&, const Context& context) {
        return context.subject.event->as<Transmitted>()->in_flight.lost;
    });
}

const Registration kNotices([](Registry& registry) {
    for (const auto add : {add_trace_predicates, add_rule_predicates, add_search_notices, add_other_predicates})
        add(registry);
    registry.source("imported traces", check_traces);
    registry.source("effect of a rule", check_effect_of_rule);
    registry.source("searches for conditions", check_search_notices);
    // No source produces these yet: drawing code or the program chooses most of them.
    registry.rare({"rules.not_told", "node.log_not_told", "rules.off", "rules.switched_off", "rules.not_kept_to",
                   "faults.why_drop_in_flight", "setup.own_latencies", "panel.no_events", "keys.why_no_cause",
                   "compared.will_be_lost"});
});

} // namespace
} // namespace app_tests::statements::notices
