// What the program says about the leaders and commit indexes of a question. Only the facts that a sentence names are
// checked here, and a highest commit index on a run that reaches it; tests/practice compares the bounds with the
// explorer.
#include <algorithm>

#include "app/practice/commit_text.h"
#include "app/practice/practice_text.h"
#include "raft/sim/disk_check.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

using practice::ClusterState;

// One sentence about a state.
struct AboutState {
    const Phrase& said;
    const ClusterState& state;
    const Example& example;

    raft::Index index() const { return said.number("index"); }
    raft::Term term() const { return said.number("term"); }
    raft::NodeId node() const { return said.node("node"); }
    const practice::Terms& log(std::string_view name = "node") const { return state.logs.at(said.node(name)).terms; }
    bool leads(std::string_view name) const {
        return state.state_of(said.node(name)).is_leader && state.logs[said.node(name)].current_term == term();
    }
    bool claims_index() const { return state.state_of(node()).commit_index == index(); }
    bool is_majority(raft::NodeSet nodes) const {
        return 2 * static_cast<std::size_t>(nodes.size()) > state.logs.size();
    }

    raft::NodeSet nodes_that(auto matches) const {
        raft::NodeSet nodes;
        for (raft::NodeId id = 0; id < state.logs.size(); ++id) {
            if (matches(id)) nodes.insert(id);
        }
        return nodes;
    }
    raft::NodeSet holders(raft::Index at, raft::Term of_term) const {
        return nodes_that([&](raft::NodeId id) {
            return at <= state.logs[id].terms.size() && state.logs[id].terms[at - 1] == of_term;
        });
    }
    // The term of the entry at this index that a majority stores, or 0.
    raft::Term term_on_majority(raft::Index at) const {
        for (raft::Term candidate = 1; candidate <= practice::highest_term(state.logs); ++candidate) {
            if (is_majority(holders(at, candidate))) return candidate;
        }
        return 0;
    }
    // Whether `other` leads the term or has an entry of it, but lacks this entry of an earlier term.
    bool shows_leader_without(raft::Index at, raft::Term entry_term) const {
        return term() > entry_term && (leads("other") || std::ranges::count(log("other"), term()) > 0) &&
               !holders(at, entry_term).contains(said.node("other"));
    }

    practice::Possibility with(raft::NodeId id, raft::Index commit_index) const {
        return practice::possibility_of(state.with_commit_index(id, commit_index));
    }
    bool is_ruled_out_from(raft::NodeId id, raft::Index first) const {
        for (raft::Index at = first; at <= state.logs[id].terms.size(); ++at) {
            if (!with(id, at).obstacle) return false;
        }
        return true;
    }
    bool is_highest(raft::NodeId id, raft::Index highest) const {
        return !with(id, highest).obstacle && is_ruled_out_from(id, highest + 1);
    }
    // Whether no node that is free to choose can have this commit index or a higher one.
    bool is_unknown_from(raft::Index first) const {
        return nodes_that([&](raft::NodeId id) {
                   const std::optional<raft::Index> given = state.state_of(id).commit_index;
                   return given ? *given >= first : !is_ruled_out_from(id, first);
               })
            .empty();
    }
};

void add_about_state(Registry& registry, Keys keys, bool (*is_true)(const AboutState&)) {
    registry.statements(keys, [is_true](const Phrase& said, const Context& context) {
        const auto& example = context.detail<Example>();
        return is_true({said, std::any_cast<const ClusterState&>(example.detail), example});
    });
}

// --- Sources ---

void check_answers_about_state(const ClusterState& given, Moment& moment) {
    const render::Catalog& catalog = Moment::catalog();
    const ClusterState state = practice::with_terms_of_leaders(given);
    moment.check_example(app::leaders_text(state, given.logs, catalog), {.detail = state});
    const practice::Possibility possibility = practice::possibility_of(state);
    if (possibility.obstacle) {
        if (possibility.obstacle->kind >= practice::Obstacle::Kind::State)
            moment.check_example(app::possibility_reason(possibility, {}, state.logs, catalog), {.detail = state});
        return;
    }
    for (const std::string& text : app::committed_paragraphs(state, practice::commit_bounds_of(state), catalog))
        moment.check_example(text, {.detail = state});
    if (!possibility.run) return;
    const file::Scenario& scenario = possibility.run->scenario;
    const Recording run = record(scenario.config, scenario.inputs, *scenario.until);
    for (const std::string& step : app::played_run_texts(*possibility.run, catalog))
        moment.check_example(step, {.run = &run, .period = {0, run.end.now}, .detail = state.logs});
}

ClusterState random_cluster_state(sim::Random& random) {
    ClusterState state;
    practice::Terms shared;
    for (auto count = random.between(1, 4); count > 0; --count)
        shared.push_back((shared.empty() ? 1 : shared.back()) + (random.chance(40) ? 2 : 0));
    for (auto count = random.chance(50) ? 3 : 5; count > 0; --count) {
        practice::Terms terms = shared;
        if (random.chance(45)) terms.resize(random.next() % terms.size());
        if (random.chance(15)) terms.push_back((terms.empty() ? 1 : terms.back()) + 1);
        const bool has_commit_index = random.chance(20);
        state.states.push_back({.is_leader = state.logs.empty() && random.chance(60)});
        if (has_commit_index) state.states.back().commit_index = random.next() % (terms.size() + 1);
        state.logs.push_back({terms});
    }
    return state;
}

void check_cluster_states(Moment& moment) {
    sim::Random random(moment.seed());
    check_answers_about_state(random_cluster_state(random), moment);
    if (moment.seed() != 1) return;
    // Random states rarely have these answers.
    for (const char* text :
         {"A (leader): - @0 / B: - / C: -", "A (leader): 1 @1 / B (leader): 1 @1 / C: 1",
          "A (leader): 1 @1 / B: 1 1 / C: 1", "A (leader): 1 @3 / B: 1 2 / C: 1 2", "A: 1 commitIndex=2 / B: 1 / C: 1",
          "A: 1 2 commitIndex=2 / B: 1 / C: 1", "A: 1 2 commitIndex=2 / B: 1 2 / C: 1 / D: 1 / E: 1",
          "A: 1 2 commitIndex=2 / B: 1 2 / C: 1 3", "A: 1 2 @2 commitIndex=2 / B: 1 2 4 / C: 1 2 4 / D: 1 2 4 / E: 1 3",
          "A (leader): 1 1 @1 commitIndex=1 / B: 1 1 commitIndex=2 / C: 1", "A (leader): 1 1 @1 commitIndex=1",
          "A (leader): 1 1 @2 commitIndex=1 / B: 1 @2 / C: - @2", "A (leader): 1 1 commitIndex=1 / B: 1 1 / C: 1",
          "A (leader): 1 2 4 @4 commitIndex=1 / B: 1 2 4 @5 / C: 1 2 4 @5 / D: 1 / E: 1 3",
          "A (leader): 1 2 4 / B: 1 2 / C: 1 2 / D: 1 / E: 1 3", "A (leader): 1 1 @3 / B: 1 1 / C: 1",
          "A (leader): 1 @1 commitIndex=0 / B: 1 @2 / C: 1 @2", "A: 1 / B: 1 / C: -"}) {
        const auto typed = std::get<practice::TypedLogs>(practice::read_typed_logs(text));
        check_answers_about_state({typed.logs, typed.states}, moment);
    }
    const ClusterState led{{{{}, 1}, {{}, 1}, {{}, 1}}, {{.is_leader = true}}};
    sim::Config config = practice::cluster_in(led);
    config.disks[0].voted_for = raft::kNobody;
    moment.check_example(app::state_problem_text(*sim::find_state_problem(config), Moment::catalog()), {.detail = led});
}

// --- Predicates ---

void add_impossible_leaders(Registry& registry) {
    add_about_state(registry, {"exam.sitting_leader", "exam.assumes_term", "exam.leader_without_own_vote"},
                    [](const AboutState& about) { return about.leads("node"); });
    add_about_state(registry, {"exam.leader_in_term_zero"}, [](const AboutState& about) {
        return about.state.state_of(about.node()).is_leader && about.state.logs[about.node()].current_term == 0U;
    });
    add_about_state(registry, {"exam.two_sitting_leaders"}, [](const AboutState& about) {
        return about.leads("node") && about.leads("other") && about.node() != about.said.node("other");
    });
    add_about_state(registry, {"exam.leader_lacks_entry"}, [](const AboutState& about) {
        const raft::NodeSet holders = about.holders(about.index(), about.term());
        return about.leads("node") && holders.contains(about.said.node("other")) && !holders.contains(about.node());
    });
    add_about_state(registry, {"exam.leader_without_votes"}, [](const AboutState& about) {
        const auto before_term = [&](const practice::Terms& log) {
            return practice::Terms(log.begin(), std::ranges::lower_bound(log, about.term()));
        };
        const raft::NodeSet voters = about.nodes_that([&](raft::NodeId id) {
            const practice::LogRow& row = about.state.logs[id];
            const raft::Term term = row.current_term.value_or(practice::highest_term(about.state.logs));
            return term > about.term() ||
                   (term == about.term() && practice::gets_vote(before_term(about.log()), before_term(row.terms)));
        });
        return about.leads("node") && voters == about.said.nodes("nodes") && !about.is_majority(voters);
    });
}

void add_impossible_commits(Registry& registry) {
    add_about_state(registry, {"exam.commit_beyond_log"},
                    [](const AboutState& about) { return about.claims_index() && about.index() > about.log().size(); });
    add_about_state(registry, {"exam.commit_without_majority"}, [](const AboutState& about) {
        const raft::NodeSet holders = about.holders(about.index(), about.log().at(about.index() - 1));
        return about.claims_index() && holders == about.said.nodes("nodes") && !about.is_majority(holders);
    });
    add_about_state(registry, {"exam.commit_before_later_leader"}, [](const AboutState& about) {
        return about.claims_index() && about.shows_leader_without(about.index(), about.log().at(about.index() - 1));
    });
    add_about_state(registry, {"exam.commit_in_later_term"}, [](const AboutState& about) {
        return about.claims_index() && about.state.logs[about.node()].current_term < about.term();
    });
    add_about_state(registry, {"exam.commit_above_leader"}, [](const AboutState& about) {
        const raft::Index of_leader = about.state.state_of(about.said.node("other")).commit_index.value();
        const bool has_committed_own = of_leader > 0 && about.log("other").at(of_leader - 1) == about.term();
        return about.claims_index() && about.leads("other") && (of_leader < about.index() || !has_committed_own);
    });
    add_about_state(registry, {"exam.single_leader_is_behind"}, [](const AboutState& about) {
        return about.claims_index() && about.state.logs.size() == 1 && about.index() < about.log().size();
    });
    add_about_state(registry, {"exam.no_such_commit"}, [](const AboutState& about) {
        return about.claims_index() && !about.with(about.node(), about.index()).run;
    });
}

void add_committed_entries(Registry& registry) {
    add_about_state(registry, {"exam.committed_up_to"}, [](const AboutState& about) {
        return practice::safe_entries(about.state).size() >= about.index();
    });
    add_about_state(registry, {"exam.commit_is_replicated"}, [](const AboutState& about) {
        const raft::NodeSet in_term = about.nodes_that([&](raft::NodeId id) {
            return about.state.logs[id].current_term.value_or(practice::highest_term(about.state.logs)) == about.term();
        });
        return about.is_majority(about.holders(about.index(), about.term()).intersection_with(in_term));
    });
    add_about_state(registry, {"exam.commit_is_not_marked"}, [](const AboutState& about) {
        return about.is_unknown_from(about.example.antecedent->number("index"));
    });
    add_about_state(registry, {"exam.may_be_committed"},
                    [](const AboutState& about) { return about.term_on_majority(about.index()) == about.term(); });
    add_about_state(registry, {"exam.leader_cannot_count"}, [](const AboutState& about) {
        return about.state.state_of(about.node()).is_leader &&
               about.state.logs[about.node()].current_term > about.term_on_majority(about.index());
    });
    add_about_state(registry, {"exam.none_committed"}, [](const AboutState& about) {
        // A leader that has not had its replies yet is no reason.
        const ClusterState without_commit_indexes = about.state.without_commit_indexes();
        return AboutState{about.said, without_commit_indexes, about.example}.is_unknown_from(1);
    });
    add_about_state(registry, {"exam.no_majority_stores"},
                    [](const AboutState& about) { return about.term_on_majority(about.index()) == 0; });
    add_about_state(registry, {"exam.majority_not_committed", "exam.majority_not_marked"}, [](const AboutState& about) {
        const raft::NodeSet holders = about.holders(about.index(), about.term());
        return holders == about.said.nodes("nodes") && about.is_majority(holders) &&
               about.is_unknown_from(about.index());
    });
    add_about_state(registry, {"exam.later_leader_lacked"}, [](const AboutState& about) {
        const Phrase& entry = *about.example.antecedent;
        return about.shows_leader_without(entry.number("index"), entry.number("term"));
    });
    add_about_state(registry, {"exam.only_leader_can_commit"}, [](const AboutState& about) {
        return about.leads("other") && about.state.state_of(about.said.node("other")).commit_index.has_value();
    });
}

void add_commit_indexes(Registry& registry) {
    add_about_state(registry, {"exam.commit_at_most", "exam.commit_is_zero"}, [](const AboutState& about) {
        const raft::Index highest = about.said.has("index") ? about.index() : 0;
        const raft::NodeSet nodes = about.said.nodes("nodes");
        return about.nodes_that([&](raft::NodeId id) { return nodes.contains(id) && about.is_highest(id, highest); }) ==
               nodes;
    });
    add_about_state(registry, {"exam.commit_at_bound", "exam.commit_below_bound"}, [](const AboutState& about) {
        const raft::Index given = about.said.number("given");
        return about.state.state_of(about.node()).commit_index == given &&
               about.is_highest(about.node(), about.said.has("index") ? about.index() : given);
    });
    // These two are steps of a run.
    registry.statements({"exam.commits", "exam.learns"}, [](const Phrase& said, const Context& context) {
        const auto& example = context.detail<Example>();
        return std::ranges::any_of(example.run->steps, [&](const auto& step) {
            const raft::Node& node = step->after();
            const bool is_meant = said.has("node") ? node.id == said.node("node") : node.role == raft::Role::Leader;
            return is_meant && node.current_term == example.antecedent->number("term") &&
                   node.commit_index == said.number("index");
        });
    });
}

const Registration kCommitRegistration([](Registry& registry) {
    registry.source("leaders and commit indexes", check_cluster_states);
    add_impossible_leaders(registry);
    add_impossible_commits(registry);
    add_committed_entries(registry);
    add_commit_indexes(registry);
    registry.labels({"facts.of_term"});
});

} // namespace
} // namespace app_tests::statements
