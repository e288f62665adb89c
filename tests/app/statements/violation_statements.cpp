// The facts that the program gives for a broken safety property are true.
#include <algorithm>
#include <string>

#include "app/framework/text/short_text.h"
#include "raft/check/property.h"
#include "raft/sim/logs.h"
#include "tests/app/statements/step_claim.h"

namespace app_tests::statements {
namespace {

using raft::Index;

// A sentence about a violation, and the event that broke the property.
struct ViolationClaim {
    const Phrase& said;
    const Event& event;
    const Context& context;

    // A second sentence says "there" for the index in the first.
    Index index() const { return said.has("index") ? said.number("index") : violation().index; }
    const check::Violation& violation() const { return context.detail<check::Violation>(); }
    const raft::Log& log_of(std::string_view node) const {
        return sim::log_of(event.world->servers.at(said.node(node)));
    }
    const raft::Node& node() const { return event.world->servers.at(said.node("node")).node; }

    // Returns whether the fact names the command of the entry, or calls it "another" one.
    bool names(std::string_view fact, const raft::Entry& entry) const {
        const std::string& command =
            said.fact(fact).phrases.empty() ? said.text(fact) : said.phrase(fact).text("entry");
        return command == app::command_text(entry.command);
    }
    bool is_in(const raft::Log& log, std::string_view fact) const {
        return term_at(log, index()) != 0 && names(fact, log.at(index()));
    }

    template <class Test>
    bool any_step(Test test) const {
        return std::ranges::any_of(context.moment.past().steps,
                                   [&](const auto& step) { return step->world.now <= event.at && test(*step); });
    }
    // Returns whether a step in which the named node won the named term satisfies `test`.
    template <class Test>
    bool any_win(std::string_view winner, Test test) const {
        return any_step([&](const Step& step) {
            return step.node == said.node(winner) && step.before.role != raft::Role::Leader &&
                   step.after().leader == step.node && step.after().current_term == said.number("term") && test(step);
        });
    }
    bool has_won(std::string_view winner) const {
        return any_win(winner, [](const Step&) { return true; });
    }
    bool has_voted_for_other() const {
        return any_step([&](const Step& step) {
            return step.node == said.node("node") && step.after().current_term == said.number("term") &&
                   step.after().voted_for == said.node("other");
        });
    }
    bool has_decreased(Index raft::Node::*field) const {
        return any_step([&](const Step& step) {
            return step.node == said.node("node") && step.after().*field < step.before.*field;
        });
    }
};

bool was_committed(const ViolationClaim& claim) {
    return claim.any_step([&](const Step& step) {
        const bool commits = step.before.commit_index < claim.index() && claim.index() <= step.after().commit_index;
        return commits && (!claim.said.has("other") || claim.said.node("other") == step.node) &&
               claim.is_in(step.after().log, "expected");
    });
}

void add_violation(Registry& registry, Keys keys, bool (*is_true)(const ViolationClaim&)) {
    registry.statements(keys, [is_true](const Phrase& said, const Context& context) {
        // Other sources show the same sentences without the violation.
        return std::any_cast<check::Violation>(&context.subject.detail) == nullptr ||
               is_true({said, *context.subject.event, context});
    });
}

void add_contradictions(Registry& registry) {
    add_violation(registry, {"safety.election_safety.first"},
                  [](const ViolationClaim& claim) { return claim.has_won("other"); });
    add_violation(registry, {"safety.election_safety.second"},
                  [](const ViolationClaim& claim) { return claim.has_won("node"); });
    add_violation(registry, {"safety.leader_append_only.first"}, [](const ViolationClaim& claim) {
        return claim.any_step([&](const Step& step) {
            return step.node == claim.said.node("node") && step.after().role == raft::Role::Leader &&
                   step.after().current_term == claim.said.number("term") && claim.is_in(step.after().log, "expected");
        });
    });
    add_violation(registry, {"safety.leader_append_only.second"}, [](const ViolationClaim& claim) {
        return claim.is_in(claim.event.world->servers[claim.violation().node].node.log, "found");
    });
    add_violation(registry, {"safety.leader_append_only.second.nothing"}, [](const ViolationClaim& claim) {
        return claim.event.world->servers[claim.violation().node].node.log.last_index() < claim.index();
    });
    add_violation(registry, {"safety.log_matching.first"},
                  [](const ViolationClaim& claim) { return claim.is_in(claim.log_of("other"), "expected"); });
    add_violation(registry, {"safety.log_matching.second"}, [](const ViolationClaim& claim) {
        return claim.is_in(claim.log_of("node"), "found") &&
               claim.log_of("node").term_at(claim.index()) ==
                   term_at(sim::log_of(claim.event.world->servers[claim.violation().other]), claim.index());
    });
    add_violation(registry, {"safety.log_matching.second.before"}, [](const ViolationClaim& claim) {
        const raft::Log& other = sim::log_of(claim.event.world->servers[claim.violation().other]);
        const Index next = claim.said.number("next");
        return claim.is_in(claim.log_of("node"), "found") && term_at(other, next) != 0 &&
               term_at(claim.log_of("node"), next) == term_at(other, next);
    });
    add_violation(registry,
                  {"safety.leader_completeness.first", "safety.leader_completeness.first.nobody",
                   "safety.state_machine_safety.first", "safety.state_machine_safety.first.nobody"},
                  was_committed);
    add_violation(registry, {"safety.leader_completeness.second"}, [](const ViolationClaim& claim) {
        return claim.any_win("node", [&](const Step& win) { return claim.is_in(win.before.log, "found"); });
    });
    add_violation(registry, {"safety.leader_completeness.second.nothing"}, [](const ViolationClaim& claim) {
        return claim.any_win("node", [&](const Step& win) {
            return term_at(win.before.log, claim.index()) != claim.violation().expected.term;
        });
    });
    add_violation(registry, {"safety.state_machine_safety.second"}, [](const ViolationClaim& claim) {
        // A node that commits too early may replace the entry in the step in which it applies it.
        return std::ranges::any_of(claim.context.moment.past().steps, [&](const auto& step) {
            const bool applies_it =
                step->before.last_applied < claim.index() && claim.index() <= step->after().last_applied;
            return step->node == claim.node().id && applies_it &&
                   (claim.is_in(step->after().log, "found") || claim.is_in(step->before.log, "found"));
        });
    });
}

// Only imported traces have these.
void add_imported_violations(Registry& registry) {
    add_violation(registry, {"safety.elected_by_majority.told"}, [](const ViolationClaim& claim) {
        return claim.any_win(
            "node", [&](const Step& win) { return !win.before.configuration.quorum(votes_counted(win)).is_reached(); });
    });
    add_violation(registry, {"safety.one_vote_per_term.told"}, [](const ViolationClaim& claim) {
        return claim.has_voted_for_other() && claim.node().voted_for != claim.said.node("other");
    });
    add_violation(registry, {"safety.vote_erased.told"}, [](const ViolationClaim& claim) {
        return claim.has_voted_for_other() && claim.node().voted_for == raft::kNobody;
    });
    add_violation(registry, {"safety.terms_only_grow.told"},
                  [](const ViolationClaim& claim) { return claim.node().current_term == claim.said.number("term"); });
    add_violation(registry, {"safety.node_in_order.told.applied_beyond_commit"},
                  [](const ViolationClaim& claim) { return claim.node().last_applied > claim.node().commit_index; });
    add_violation(registry, {"safety.node_in_order.told.commit_beyond_log"}, [](const ViolationClaim& claim) {
        return claim.node().commit_index > claim.node().log.last_index();
    });
    add_violation(registry, {"safety.node_in_order.told.applied_decreased"},
                  [](const ViolationClaim& claim) { return claim.has_decreased(&raft::Node::last_applied); });
    add_violation(registry, {"safety.node_in_order.told.commit_decreased"},
                  [](const ViolationClaim& claim) { return claim.has_decreased(&raft::Node::commit_index); });
    add_violation(registry, {"safety.stored_by_majority.told"}, [](const ViolationClaim& claim) {
        const sim::World& world = *claim.event.world;
        const auto has_it = [&](const sim::Server& server) {
            return term_at(sim::log_of(server), claim.index()) == claim.violation().expected.term;
        };
        return std::ranges::count_if(world.servers, has_it) < raft::majority_of(world.node_count());
    });
}

void add_verdicts(Registry& registry) {
    for (const std::string_view id :
         {"election_safety", "leader_append_only", "log_matching", "leader_completeness", "state_machine_safety",
          "elected_by_majority", "one_vote_per_term", "terms_only_grow", "vote_erased", "stored_by_majority",
          "node_in_order", "entries_lost"}) {
        const std::string key = "safety." + std::string(id) + ".broken";
        registry.statement(key, [id](const Phrase&, const Context& context) {
            return std::ranges::any_of(context.moment.session().history().first_violations(),
                                       [&](const check::Violation* violation) {
                                           return check::id_of(*violation) == id && violation->at <= context.world.now;
                                       });
        });
    }
    registry.statement("safety.wrong_step.broken", [](const Phrase&, const Context& context) {
        return std::ranges::count(context.moment.session().history().wrong_steps(), context.world.now,
                                  &check::StepFinding::at) > 0;
    });
    registry.statement("safety.all_hold", [](const Phrase&, const Context& context) {
        return std::ranges::none_of(
            context.moment.session().history().first_violations(), [&](const check::Violation* violation) {
                return static_cast<std::size_t>(violation->property) < check::kFigure3PropertyCount &&
                       violation->at <= context.world.now;
            });
    });
}

const Registration kViolations([](Registry& registry) {
    add_contradictions(registry);
    add_imported_violations(registry);
    add_verdicts(registry);
});

} // namespace
} // namespace app_tests::statements
