// The stories of counterexamples say what happens in their runs, and the explorer's verdicts what it has searched.
#include <algorithm>
#include <utility>

#include "app/play/files/open_document.h"
#include "app/play/lesson/counterexample.h"
#include "app/play/text/flaw_text.h"
#include "raft/check/trial.h"
#include "tests/app/statements/statement.h"
#include "tests/source_folder.h"

namespace app_tests::statements {
namespace {

using raft::NodeEventKind;

void check_story(Moment& moment, const file::Scenario& scenario) {
    const explore::Story story = explore::story_of(scenario);
    const Recording run = record(scenario.config, scenario.inputs, *scenario.until);
    const std::vector<std::string> steps = app::step_texts(story, Moment::catalog());
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const sim::Time start = i == 0 ? 0 : story.step_ends[i - 1] + 1;
        moment.check_example(steps[i], {.run = &run, .period = {start, story.step_ends[i]}});
    }
    moment.check_example(app::breakage_text(story.breakage, Moment::catalog()),
                         {.run = &run, .period = {0, run.end.now}, .detail = scenario});
}

// The first runs take the stored counterexamples. Some others search briefly with random flaws and bounds.
void check_explorer(Moment& moment) {
    const std::vector<explore::Flaw> flaws = explore::all_flaws();
    if (moment.seed() <= flaws.size() && explore::damage_of(flaws[moment.seed() - 1]) != raft::Damage::Cost) {
        const auto path =
            app::counterexample_path(tests::source_folder() / "assets", explore::id_of(flaws[moment.seed() - 1]));
        check_story(moment, std::get<file::Scenario>(app::load_scenario(path.string())));
    }
    if (moment.seed() % 3 != 0) return;
    sim::Random random(moment.seed());
    explore::Request request{.nodes = random.chance(10) ? 1 : 3,
                             .terms = random.between(1, 2),
                             .log = random.between(0, 1),
                             .crashes = random.chance(30),
                             .changes = random.chance(10),
                             .accepts_stalls = false};
    if (random.chance(15)) request.max_bytes = 1000; // provokes "verdict.out_of_memory"
    if (random.chance(30)) request.goal = lesson::RoleCount{raft::Role::Leader, 3};
    while (random.chance(70))
        explore::toggle(request.flaws, flaws[random.next() % flaws.size()]);
    explore::Explorer explorer(request);
    explorer.advance(40'000);
    for (const std::string& line : app::verdict_of(explorer, Moment::catalog()))
        moment.check_example(line, {.detail = &std::as_const(explorer)});
    if (explorer.finding()) check_story(moment, explorer.finding()->scenario);
}

void add_about_example(Registry& registry, Keys keys, bool (*is_true)(const Phrase&, const Example&)) {
    registry.statements(keys, [is_true](const Phrase& said, const Context& context) {
        return is_true(said, context.detail<Example>());
    });
}

bool is_in_term(const Phrase& said, const raft::Node& node) {
    return said.node("node") == node.id && said.number("term") == node.current_term;
}

bool is_named(const Phrase& said, const raft::Message& message) {
    return said.node("from") == message.from && said.node("to") == message.to &&
           said.text("type") == name_of(message.body);
}

void add_steps(Registry& registry) {
    add_about_example(registry, {"story.wins", "story.wins_alone"}, [](const Phrase& said, const Example& example) {
        if (said.has("voters") && !std::cmp_equal(said.number("count"), said.nodes("voters").size())) return false;
        return example.acts(NodeEventKind::BecomesLeader, [&](const Step& step) {
            // The voters other than the winner. A node that wins as its timer fires has none.
            raft::NodeSet voters = step.timer_fired ? raft::NodeSet() : step.before.votes_granted.without({step.node});
            if (step.message && sim::summarize(step.message->body).positive) voters.insert(step.message->from);
            return is_in_term(said, step.after()) &&
                   voters == (said.has("voters") ? said.nodes("voters") : raft::NodeSet());
        });
    });
    add_about_example(registry, {"story.campaigns"}, [](const Phrase& said, const Example& example) {
        return example.acts(NodeEventKind::StartsElection,
                            [&](const Step& step) { return is_in_term(said, step.after()); });
    });
    add_about_example(registry, {"story.still_leads"}, [](const Phrase& said, const Example& example) {
        return std::ranges::any_of(example.events(), [&](const Event& event) {
            const auto is_newer = [&](const sim::Server& server) {
                return server.node.current_term >= said.number("newer");
            };
            const raft::Node* node = event.as<Acted>() == nullptr ? nullptr : &event.as<Acted>()->step->after();
            return node != nullptr && is_in_term(said, *node) && node->role == raft::Role::Leader &&
                   node->current_term < said.number("newer") && std::ranges::any_of(event.world->servers, is_newer);
        });
    });
    add_about_example(registry, {"story.duplicated"}, [](const Phrase& said, const Example& example) {
        return std::ranges::any_of(example.events(), [&](const Event& event) {
            const auto* sent = event.as<Transmitted>();
            return sent != nullptr && sent->in_flight.duplicate && is_named(said, sent->in_flight.message);
        });
    });
    add_about_example(registry, {"story.arrives_late"}, [](const Phrase& said, const Example& example) {
        return std::ranges::any_of(example.events(), [&](const Event& event) {
            const auto* message = event.as<Transmitted>();
            if (message == nullptr || message->kind != sim::MessageEvent::Kind::Delivered) return false;
            // A message is late if its sender or receiver took a step while it was in flight.
            const auto acts_meanwhile = [&](const auto& step) {
                return message->in_flight.sent < step->world.now && step->world.now < event.at &&
                       (step->node == said.node("from") || step->node == said.node("to"));
            };
            return is_named(said, message->in_flight.message) &&
                   std::ranges::any_of(example.run->steps, acts_meanwhile);
        });
    });
    add_about_example(registry, {"story.old_entry"}, [](const Phrase& said, const Example& example) {
        return example.acts(NodeEventKind::Commits, [&](const Step& step) {
            const raft::Node& leader = step.after();
            return leader.commit_index == said.number("index") &&
                   raft::committed_term(leader) == said.number("entry_term") &&
                   said.number("entry_term") < leader.current_term;
        });
    });
    add_about_example(registry, {"story.broken_rule"}, [](const Phrase& said, const Example& example) {
        const std::string& key = said.phrase("name").key;
        return example.run->end.config.options.broken_rules().contains(
            raft::find_rule(key.substr(key.find('.') + 1)).value());
    });
    add_about_example(registry, {"story.errs", "story.ignores"}, [](const Phrase& said, const Example& example) {
        const std::string& key = said.phrase("name").key;
        return explore::contains(explore::flaws_of(example.run->end.config),
                                 explore::find_flaw(key.substr(key.find('.') + 1)).value());
    });
}

void add_endings(Registry& registry) {
    add_about_example(registry, {"story.violated"}, [](const Phrase& said, const Example& example) {
        const auto& scenario = std::any_cast<const file::Scenario&>(example.detail);
        const check::Trial trial =
            check::play({.config = scenario.config, .inputs = scenario.inputs, .until = *scenario.until});
        const std::string& key = said.phrase("property").key;
        if (key == "story.linearizability") return !check::is_linearizable(trial.operations);
        return std::ranges::any_of(trial.violations,
                                   [&](const check::Violation& found) { return key.ends_with(id_of(found)); });
    });
    add_about_example(registry, {"story.no_answer"}, [](const Phrase&, const Example& example) {
        const file::Scenario correct = explore::repaired(std::any_cast<file::Scenario>(example.detail));
        const auto is_answered = [](const Recording& run) {
            return run.end.clients.back().state == sim::Client::State::Done;
        };
        return !is_answered(*example.run) && is_answered(record(correct.config, correct.inputs, *correct.until));
    });
    add_about_example(registry, {"story.lags_behind"}, [](const Phrase&, const Example& example) {
        const sim::World& end = example.run->end;
        return std::ranges::any_of(end.servers, [&](const sim::Server& server) {
            return server.up && server.node.last_applied < end.committed.index;
        });
    });
    add_about_example(registry, {"story.endless_elections"}, [](const Phrase&, const Example& example) {
        return example.acts(NodeEventKind::StartsElection,
                            [&](const Step& step) { return step.world.now > example.run->end.now - sim::kSecond; });
    });
}

// tests/explore checks the searches. These check that a verdict claims no more than its search.
void add_search_verdicts(Registry& registry) {
    using enum explore::Explorer::Status;
    const auto add_verdict = [&](Keys keys, bool (*is_true)(const Phrase&, const explore::Explorer&)) {
        registry.statements(keys, [is_true](const Phrase& said, const Context& context) {
            return is_true(said, *std::any_cast<const explore::Explorer*>(context.detail<Example>().detail));
        });
    };
    add_verdict({"verdict.bounds"}, [](const Phrase& said, const explore::Explorer& explorer) {
        const explore::Request& request = explorer.request();
        return std::cmp_equal(said.number("count"), *request.nodes) && said.number("terms") == request.terms &&
               said.number("log") == request.log;
    });
    add_verdict({"verdict.with_crashes", "verdict.without_crashes"},
                [](const Phrase& said, const explore::Explorer& explorer) {
                    return explorer.request().crashes == (said.key == "verdict.with_crashes");
                });
    add_verdict({"verdict.short", "verdict.shortest"}, [](const Phrase& said, const explore::Explorer& explorer) {
        return said.number("moves") == explorer.finding().value().moves.size() &&
               (said.key == "verdict.short" || !explorer.proof_gap());
    });
    add_verdict({"verdict.not_found", "verdict.not_in_time", "verdict.out_of_memory"},
                [](const Phrase& said, const explore::Explorer& explorer) {
                    auto status = OutOfMemory;
                    if (said.key == "verdict.not_found") status = NotFound;
                    if (said.key == "verdict.not_in_time") status = Running;
                    return explorer.status() == status &&
                           said.text("states") == app::grouped_number(explorer.state_count());
                });
    // These verdicts say that no such run exists, so a longer search must not find one either.
    add_verdict(
        {"verdict.proved", "verdict.proved_goal", "verdict.up_to", "verdict.up_to_goal"},
        [](const Phrase& said, const explore::Explorer& explorer) {
            explore::Request request = explorer.request();
            request.max_bytes = explore::Request().max_bytes;
            explore::Explorer longer(request);
            longer.advance(100'000);
            return !explorer.proof_gap() && said.key.ends_with("goal") == request.goal.has_value() &&
                   (!longer.finding() || (said.has("moves") && longer.finding()->move_count > said.number("moves")));
        });
}

const Registration kStories([](Registry& registry) {
    registry.general_texts({"flaw.*", "break.*", "story.*", "verdict.*"});
    // Frames around other texts, and the progress of a search.
    registry.labels({"break.searching", "break.shortening", "story.sentence", "story.sentence_with_reason",
                     "story.instead", "story.omitted", "story.although", "story.because", "story.rule",
                     "story.in_figure_2"});
    add_steps(registry);
    add_endings(registry);
    add_search_verdicts(registry);
    registry.source("Explorer", check_explorer);
});

} // namespace
} // namespace app_tests::statements
