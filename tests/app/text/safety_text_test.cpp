// The explanations of why a property holds are true. In random runs, with and without a disabled rule, each sentence is
// parsed and compared with what an independent observer has seen.
#include "app/text/safety_text.h"

#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <set>

#include "app/panel_data/rules_data.h"
#include "raft/sim/logs.h"
#include "render/format.h"
#include "tests/app/interface.h"
#include "tests/app/text/sentence_parser.h"
#include "tests/sim/random_scenario.h"

namespace app_tests {
namespace {

using check::Property;
using raft::Index;

const render::Catalog& english() {
    return languages().get("en").catalog;
}

// Each election that was won, and the state at that moment.
struct Election {
    raft::Term term = 0;
    raft::NodeId node = raft::kNobody;
    std::vector<raft::Log> logs; // of all nodes
    std::set<raft::NodeId> voters;
    Index committed = 0;
};

// Observes a run from its start and records what the checks need.
class Observer {
  public:
    void operator()(const sim::World& world, const sim::TraceEvent& event) {
        for (const sim::Server& server : world.servers) {
            if (server.node.voted_for != raft::kNobody)
                votes_[{server.node.current_term, server.node.voted_for}].insert(server.node.id);
        }
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        if (acted != nullptr && acted->event.kind == raft::NodeEventKind::BecomesLeader) {
            const raft::Term term = world.servers[event.node].node.current_term;
            Election election{.term = term, .node = event.node, .voters = votes_[{term, event.node}]};
            for (const sim::Server& server : world.servers)
                election.logs.push_back(sim::log_of(server));
            election.committed = committed_;
            elections.push_back(std::move(election));
        }
        for (const sim::Server& server : world.servers)
            committed_ = std::max(committed_, server.up ? server.node.commit_index : 0);
    }

    // Returns the election with the highest term, or nullptr if there was none.
    const Election* newest() const {
        const Election* newest = nullptr;
        for (const Election& election : elections) {
            if (newest == nullptr || election.term > newest->term) newest = &election;
        }
        return newest;
    }

    std::vector<Election> elections;

  private:
    std::map<std::pair<raft::Term, raft::NodeId>, std::set<raft::NodeId>> votes_;
    Index committed_ = 0;
};

struct Observed {
    const sim::World& world;
    const Observer& observer;
    const Election* election;

    bool leads() const {
        const sim::Server& server = world.servers[election->node];
        return server.up && server.node.role == raft::Role::Leader && server.node.current_term == election->term;
    }
    const raft::Log& leaders_log() const { return world.servers[election->node].node.log; }
    Index length_when_elected() const { return election->logs[election->node].last_index(); }
};

// "A", "A and B", "A, B and C".
std::vector<raft::NodeId> nodes_in(const std::string& text) {
    std::vector<raft::NodeId> nodes;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool alone =
            (i == 0 || text[i - 1] == ' ') && (i + 1 == text.size() || text[i + 1] == ' ' || text[i + 1] == ',');
        if (alone && text[i] >= 'A' && text[i] <= 'I') nodes.push_back(static_cast<raft::NodeId>(text[i] - 'A'));
    }
    return nodes;
}

bool is_majority_of_voters(const Observed& observed, const std::vector<raft::NodeId>& nodes) {
    const bool voted =
        std::ranges::all_of(nodes, [&](raft::NodeId node) { return observed.election->voters.contains(node); });
    return voted && static_cast<int>(nodes.size()) >= raft::majority_of(observed.world.node_count());
}

bool matches_election(const Observed& observed, const Values& values) {
    return observed.election != nullptr && values.node("leader") == observed.election->node &&
           values.number("term") == observed.election->term;
}

bool logs_match_up_to(const sim::World& world, const std::vector<raft::NodeId>& nodes, Index index) {
    for (const raft::NodeId node : nodes) {
        const raft::Log& log = sim::log_of(world.servers[node]);
        const raft::Log& first = sim::log_of(world.servers[nodes.front()]);
        if (log.last_index() < index) return false;
        for (Index i = 1; i <= index; ++i) {
            if (log.at(i) != first.at(i)) return false;
        }
    }
    return true;
}

bool is_applied(const Observed& observed, const Values& values) {
    const Index index = values.number("index");
    const auto holders = nodes_in(values.text("holders"));
    return !holders.empty() && std::ranges::all_of(holders, [&](raft::NodeId node) {
        const sim::Server& server = observed.world.servers[node];
        return server.up && server.node.last_applied >= index &&
               render::short_command(server.node.log.at(index).command) == values.text("op");
    });
}

// Returns whether the named nodes have the entry and the same log up to it.
bool is_shared(const Observed& observed, const Values& values) {
    const auto holders = nodes_in(values.text("holders"));
    const Index index = values.number("index");
    return holders.size() >= 2 && logs_match_up_to(observed.world, holders, index) &&
           sim::log_of(observed.world.servers[holders.front()]).term_at(index) == values.number("term");
}

using TextCheck = std::function<bool(const Observed&, const Values&)>;
const std::map<std::string, TextCheck>& checks() {
    static const std::map<std::string, TextCheck> kAll{
        {"safety.see.nobody_elected",
         [](const Observed& observed, const Values&) { return observed.election == nullptr; }},
        {"safety.see.one_node",
         [](const Observed& observed, const Values&) { return observed.world.node_count() == 1; }},
        {"safety.see.one_log",
         [](const Observed& observed, const Values&) { return observed.world.node_count() == 1; }},
        {"safety.see.elected", matches_election},
        {"safety.see.leads",
         [](const Observed& observed, const Values& values) {
             return matches_election(observed, values) && observed.leads() &&
                    is_majority_of_voters(observed, nodes_in(values.text("voters")));
         }},
        {"safety.see.led",
         [](const Observed& observed, const Values& values) {
             return matches_election(observed, values) && !observed.leads() &&
                    is_majority_of_voters(observed, nodes_in(values.text("voters")));
         }},
        {"safety.see.leads_by_one",
         [](const Observed& observed, const Values& values) {
             return matches_election(observed, values) && observed.leads() &&
                    observed.election->voters.contains(nodes_in(values.text("voters")).front());
         }},
        {"safety.see.led_by_one",
         [](const Observed& observed, const Values& values) {
             return matches_election(observed, values) && !observed.leads() &&
                    observed.election->voters.contains(nodes_in(values.text("voters")).front());
         }},
        {"safety.see.leads_no_more",
         [](const Observed& observed, const Values& values) {
             return matches_election(observed, values) && !observed.leads();
         }},
        {"safety.see.log_is_empty",
         [](const Observed& observed, const Values& values) {
             return matches_election(observed, values) && observed.leads() && observed.leaders_log().last_index() == 0;
         }},
        {"safety.see.log_was_empty",
         [](const Observed& observed, const Values& values) {
             return observed.leads() && observed.length_when_elected() == 0 &&
                    observed.leaders_log().last_index() == values.number("now");
         }},
        {"safety.see.log_is_the_same",
         [](const Observed& observed, const Values& values) {
             return observed.leads() && observed.length_when_elected() == values.number("then") &&
                    observed.leaders_log() == observed.election->logs[observed.election->node];
         }},
        {"safety.see.log_grew",
         [](const Observed& observed, const Values& values) {
             const raft::Log& log_when_elected = observed.election->logs[observed.election->node];
             return observed.leads() && log_when_elected.last_index() == values.number("then") &&
                    observed.leaders_log().last_index() == values.number("now") &&
                    first_difference(log_when_elected, observed.leaders_log()) == log_when_elected.last_index() + 1;
         }},
        {"safety.see.log_compacted",
         [](const Observed& observed, const Values& values) {
             const raft::Log& log_when_elected = observed.election->logs[observed.election->node];
             return observed.leads() && log_when_elected.last_index() == values.number("then") &&
                    first_difference(log_when_elected, observed.leaders_log()) == log_when_elected.last_index() + 1;
         }},
        {"safety.see.nothing_shared",
         [](const Observed& observed, const Values&) {
             int with_entries = 0;
             std::set<raft::Term> first_entry_terms;
             for (const sim::Server& server : observed.world.servers) {
                 if (sim::log_of(server).last_index() == 0) continue;
                 ++with_entries;
                 first_entry_terms.insert(sim::log_of(server).term_at(1));
             }
             return static_cast<int>(first_entry_terms.size()) == with_entries;
         }},
        {"safety.see.shared", is_shared},
        {"safety.see.shared_compacted", is_shared},
        {"safety.see.nothing_committed",
         [](const Observed& observed, const Values& values) {
             return matches_election(observed, values) && observed.election->committed == 0;
         }},
        {"safety.see.committed",
         [](const Observed& observed, const Values& values) {
             const Index index = values.number("index");
             const auto both = nodes_in(values.text("both"));
             const auto had_entry = [&](raft::NodeId node) {
                 const raft::Log& log = observed.election->logs[node];
                 return observed.election->voters.contains(node) && log.last_index() >= index &&
                        render::short_command(log.at(index).command) == values.text("op");
             };
             return matches_election(observed, values) && index <= observed.election->committed && !both.empty() &&
                    std::ranges::all_of(both, had_entry);
         }},
        {"safety.see.nothing_applied",
         [](const Observed& observed, const Values&) {
             return std::ranges::all_of(observed.world.servers, [](const sim::Server& server) {
                 return !server.up || server.node.last_applied == 0;
             });
         }},
        {"safety.see.applied",
         [](const Observed& observed, const Values& values) {
             return is_applied(observed, values) && nodes_in(values.text("holders")).size() >= 2;
         }},
        {"safety.see.applied_compacted",
         [](const Observed& observed, const Values& values) { return is_applied(observed, values); }},
        {"safety.see.applied_by_one",
         [](const Observed& observed, const Values& values) {
             const raft::NodeId holder = nodes_in(values.text("holders")).front();
             return is_applied(observed, values) &&
                    std::ranges::all_of(observed.world.servers, [&](const sim::Server& server) {
                        return server.node.id == holder || !server.up || server.node.last_applied == 0;
                    });
         }},
    };
    return kAll;
}

// Removes the reason, or the list of disabled rules, from the text, and checks that it was appropriate.
std::string without_reason(std::string text, Property property, const sim::World& world) {
    const std::string because(english().get("safety." + std::string(check::id_of(property)) + ".because"));
    const raft::RuleSet disabled_guards(why::guards_of(property, world).bits() &
                                        world.config.options.disabled_rules.bits());
    if (text.ends_with(because)) {
        EXPECT_TRUE(disabled_guards.empty()) << text;
        text.resize(text.size() - because.size());
    }
    const std::string_view unguarded = english().get("safety.unguarded");
    const std::size_t at = text.find(unguarded.substr(0, unguarded.find('{')));
    EXPECT_EQ(at == std::string::npos, disabled_guards.empty() || world.node_count() == 1) << text;
    if (at != std::string::npos) text.resize(at);
    while (text.ends_with(' '))
        text.pop_back();
    return text;
}

// Texts that random runs almost never produce: a leader that is killed at the moment of its election, or that needs no
// majority.
const std::set<std::string> kRareKeys{"safety.see.elected", "safety.see.leads_by_one", "safety.see.led_by_one"};

TEST(ContradictionText, distinguishes_two_requests_with_the_same_command) {
    check::Violation violation{.property = Property::LogMatching, .node = 1, .other = 4, .term = 1, .index = 1};
    violation.expected = {.term = 1, .command = {.op = raft::Op::Get}, .client = 0, .request = 1};
    violation.found = {.term = 1, .command = {.op = raft::Op::Get}, .client = 1, .request = 1};
    EXPECT_EQ(app::text_of(violation, english()).second, "B has another GET there, of the same term.");
    violation.found.command = {.op = raft::Op::Set, .number = 7};
    EXPECT_EQ(app::text_of(violation, english()).second, "B has SET 7 there, of the same term.");
}

TEST(WhyItHolds, is_true_in_random_runs) {
    std::set<std::string> produced;
    for (std::uint64_t seed = 1; seed <= 90 && !HasFailure(); ++seed) {
        sim::testing::RandomScenario scenario = sim::testing::random_scenario(seed);
        if (seed % 4 == 1) scenario = sim::testing::with_snapshots(scenario, seed);
        if (seed % 3 == 0)
            scenario.config.options.disabled_rules.insert(static_cast<raft::Rule>(seed / 3 % raft::kFigure2RuleCount));
        for (sim::Time at = 400'000; at < sim::testing::kScenarioLength; at += 300'000)
            scenario.inputs.push_back({at, sim::Request{9, std::nullopt, {raft::Op::Add, 1}}});
        std::ranges::stable_sort(scenario.inputs, {}, &sim::TimedInput::at);
        app::Session session({.config = scenario.config, .inputs = scenario.inputs});
        session.set_playing(false);
        app::SafetyCache cache;
        sim::Cursor cursor(scenario.config);
        Observer observer;
        for (sim::Time at = 0; at <= sim::testing::kScenarioLength; at += 113 * sim::kMillisecond) {
            cursor.play(sim::InputSequence(scenario.inputs), at, observer);
            seek_to(session, at);
            session.tick(0);
            const app::SafetyData& data = app::safety_data(cache, session);
            const Observed observed{session.world(), observer, observer.newest()};
            for (std::size_t i = 0; i < check::kFigure3PropertyCount; ++i) {
                const auto property = static_cast<Property>(i);
                if (session.history().first_violation(property, at) != nullptr) continue;
                const std::string full_text =
                    app::why_it_holds(property, observed.world, data.win ? &*data.win : nullptr, english());
                EXPECT_FALSE(full_text.empty()) << check::id_of(property);
                const std::string text = without_reason(full_text, property, observed.world);
                if (text.empty()) {
                    EXPECT_FALSE(scenario.config.options.disabled_rules.empty()) << full_text;
                    continue;
                }
                bool is_true = false;
                for (const auto& [key, is_satisfied] : checks()) {
                    const auto values = parse_sentence(english().get(key), text);
                    if (!values || !is_satisfied(observed, *values)) continue;
                    produced.insert(key);
                    is_true = true;
                }
                EXPECT_TRUE(is_true) << text << " (seed " << seed << " at " << at << ")";
            }
        }
    }
    for (const auto& [key, is_satisfied] : checks())
        EXPECT_TRUE(produced.contains(key) || kRareKeys.contains(key)) << "never produced: " << key;
}

} // namespace
} // namespace app_tests
