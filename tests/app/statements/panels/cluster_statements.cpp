// Statements about a whole cluster: its unusual settings, why a command is unavailable, and the headings of periods.
#include <set>

#include "app/play/commands/cluster_commands.h"
#include "app/play/commands/command_table.h"
#include "app/play/text/cluster_text.h"
#include "app/play/text/event_list_text.h"
#include "app/play/text/unusual_settings_text.h"
#include "raft/core/join.h"
#include "tests/app/statements/panels/seen.h"

namespace app_tests::statements::panels {
namespace {

using sim::Server;

const sim::Timing& timing_of(const Seen& s) {
    return s.world.config.timing;
}

// Returns the value of each link between nodes, with the name of the link.
template <class ValueOf>
std::vector<std::pair<std::string, std::string>> link_values(const Seen& s, ValueOf value_of) {
    std::vector<std::pair<std::string, std::string>> values;
    for (raft::NodeId from = 0; from < s.world.node_count(); ++from) {
        for (raft::NodeId to = 0; to < s.world.node_count(); ++to) {
            if (from != to)
                values.emplace_back(render::node_name(from) + " → " + render::node_name(to), value_of(from, to));
        }
    }
    return values;
}

auto link_losses(const Seen& s) {
    return link_values(s, [&](raft::NodeId from, raft::NodeId to) {
        return std::to_string(s.world.network.link(from, to).loss_percent);
    });
}

auto link_latencies(const Seen& s) {
    return link_values(s, [&](raft::NodeId from, raft::NodeId to) {
        const sim::Range* own = s.world.network.latency(from, to);
        return render::milliseconds(own != nullptr ? *own : timing_of(s).latency);
    });
}

// Returns whether {links} names or counts the links with an unusual value. All of them must have the value `said`. If
// `said` is empty, their values must differ.
bool names_links(const Seen& s, const std::vector<std::pair<std::string, std::string>>& links, const std::string& usual,
                 const std::string& said) {
    std::vector<std::string> names;
    std::multiset<std::string> values;
    for (const auto& [name, value] : links) {
        if (value == usual) continue;
        names.push_back(name);
        values.insert(value);
    }
    if (values.empty()) return false;
    const bool values_differ = *values.begin() != *values.rbegin();
    const bool values_fit = said.empty() ? values_differ : values.count(said) == values.size();
    if (!values_fit) return false;
    return s.said.text("links") == raft::join(names, ", ") || s.said.phrase("links").number("count") == values.size();
}

sim::Time vote_round_trip(const Seen& s, sim::Time latency) {
    return 2 * latency + 2 * timing_of(s).disk;
}

bool warns_rightly(const Seen& s, sim::Time takes, sim::Time waits) {
    return takes > waits && s.says_duration("takes", takes) && s.says_duration("waits", waits);
}

sim::Time heartbeat_gap(const Seen& s, int intervals) {
    return intervals * timing_of(s).heartbeat + timing_of(s).latency.max - timing_of(s).latency.min;
}

bool wins_new_election(const Seen& s) {
    sim::World world = s.world;
    bool won = false;
    auto listen = [&](const sim::World&, const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        won = won || (acted != nullptr && acted->event.kind == raft::NodeEventKind::BecomesLeader &&
                      acted->event.term > s.world.servers[event.node].node.current_term);
    };
    sim::advance(world, world.now + 2 * sim::kSecond, listen);
    return won;
}

bool describes_loads(const Seen& s) {
    int rate = 0;
    for (const sim::Client& client : s.world.clients)
        rate += client.load.per_second;
    return s.says("rate", rate);
}

// Inside the sentence about an input, the phrase states a timing that was set. On its own, it states the present one.
Predicate states_timing(auto sim::Timing::*field) {
    return [field](const Phrase& said, const Context& context) {
        const auto is_said = [&](const sim::Timing& timing) {
            return said.text("time") == render::milliseconds(timing.*field);
        };
        if (context.parent == nullptr) return is_said(context.world.config.timing);
        return std::ranges::any_of(context.moment.run().inputs, [&](const sim::TimedInput& timed) {
            const auto* set = std::get_if<sim::SetTiming>(&timed.input);
            return set != nullptr && is_said(set->timing);
        });
    };
}

void add_setting_predicates(Registry& registry) {
    registry.statement("conditions.election", states_timing(&sim::Timing::election));
    registry.statement("conditions.heartbeat", states_timing(&sim::Timing::heartbeat));
    registry.statement("conditions.latency", states_timing(&sim::Timing::latency));
    add_predicates(
        registry,
        {
            {"conditions.by_hand", [](const Seen& s) { return sim::next_due(s.world) == sim::kNever; }},

            {"conditions.disk", [](const Seen& s) { return s.says_duration("time", timing_of(s).disk); }},
            {"conditions.clock", [](const Seen& s) { return s.says("percent", s.named().clock_percent); }},
            {"conditions.duplicates",
             [](const Seen& s) { return s.says("percent", s.world.network.duplicate_percent); }},
            {"conditions.loss",
             [](const Seen& s) {
                 return s.says("percent", s.world.network.client_loss_percent) &&
                        std::ranges::all_of(link_losses(s),
                                            [&](const auto& link) { return link.second == s.said.text("percent"); });
             }},
            {"conditions.loss_of_clients",
             [](const Seen& s) { return s.says("percent", s.world.network.client_loss_percent); }},
            {"conditions.loss_on",
             [](const Seen& s) { return names_links(s, link_losses(s), "0", s.said.text("percent")); }},
            {"conditions.losses", [](const Seen& s) { return names_links(s, link_losses(s), "0", ""); }},
            {"conditions.latency_on",
             [](const Seen& s) {
                 return names_links(s, link_latencies(s), render::milliseconds(timing_of(s).latency),
                                    s.said.text("time"));
             }},
            {"conditions.latencies",
             [](const Seen& s) {
                 return names_links(s, link_latencies(s), render::milliseconds(timing_of(s).latency), "");
             }},
            {"conditions.load",
             [](const Seen& s) {
                 return describes_loads(s) &&
                        required(sim::find_client(s.world, static_cast<raft::ClientId>(s.number("client"))))
                            .load.is_active();
             }},
            {"conditions.loads",
             [](const Seen& s) {
                 return describes_loads(s) &&
                        s.says("count", std::ranges::count_if(s.world.clients, [](const sim::Client& client) {
                                   return client.load.is_active();
                               }));
             }},
            {"conditions.snapshots",
             [](const Seen& s) { return s.says("count", s.world.config.options.snapshot_every); }},
            {"conditions.snapshot_parts",
             [](const Seen& s) { return s.says("count", s.world.config.options.snapshot_parts); }},
            {"conditions.rule_off",
             [](const Seen& s) {
                 return std::ranges::any_of(raft::kSwitchableRules, [&](const raft::RuleInfo& rule) {
                     return s.said.phrase("rule").key == "rule." + std::string(rule.id) &&
                            s.world.config.options.disabled_rules.contains(rule.rule);
                 });
             }},
            {"setup.doubt_nobody",
             [](const Seen& s) {
                 return warns_rightly(s, vote_round_trip(s, timing_of(s).latency.min), timing_of(s).election.max) &&
                        !wins_new_election(s);
             }},
            {"setup.doubt_votes",
             [](const Seen& s) {
                 return warns_rightly(s, vote_round_trip(s, timing_of(s).latency.max), timing_of(s).election.min);
             }},
            {"setup.doubt_heartbeats",
             [](const Seen& s) { return warns_rightly(s, heartbeat_gap(s, 1), timing_of(s).election.min); }},
            {"setup.doubt_one_loss",
             [](const Seen& s) { return warns_rightly(s, heartbeat_gap(s, 2), timing_of(s).election.min); }},
            {"setup.doubt_alike",
             [](const Seen& s) {
                 return warns_rightly(s, timing_of(s).latency.max + timing_of(s).disk,
                                      timing_of(s).election.max - timing_of(s).election.min);
             }},
            {"setup.doubt_equal",
             [](const Seen& s) {
                 return timing_of(s).election.min == timing_of(s).election.max &&
                        s.says_duration("takes", timing_of(s).latency.max + timing_of(s).disk);
             }},
        });
}

// Returns the leader of the highest term, of those that satisfy the predicate.
const Server& highest_leader(const Seen& s, bool (*predicate)(const Server&) = leads) {
    const Server* highest = nullptr;
    for (const Server& server : s.world.servers) {
        if (predicate(server) && (highest == nullptr || server.node.current_term > highest->node.current_term))
            highest = &server;
    }
    return required(highest);
}

bool has_one_branch(const Seen& s) {
    return s.moment.session().run().branch_count() == 1;
}

bool no_input_follows(const Seen& s) {
    return s.moment.run().inputs.back().at <= s.world.now;
}

void add_command_predicates(Registry& registry) {
    add_predicates(
        registry,
        {
            {"keys.why_all", [](const Seen& s) { return s.place.selected.size() == s.world.node_count(); }},
            {"keys.why_alone", [](const Seen& s) { return s.world.node_count() == 1; }},
            {"keys.why_no_node keys.why_no_node_yet",
             [](const Seen& s) { return s.said.node("node") >= s.world.node_count(); }},
            {"keys.why_max_servers", [](const Seen& s) { return s.says("count", s.world.node_count()); }},
            {"keys.why_heal", [](const Seen& s) { return count_cuts(s.world) == 0; }},
            {"keys.why_stopped keys.why_stopped.finger", [](const Seen& s) { return !s.named().up; }},
            {"keys.why_paused keys.why_paused.finger keys.why_paused_snapshot",
             [](const Seen& s) { return s.named().paused; }},
            {"keys.why_no_timer",
             [](const Seen& s) {
                 return s.named().timer_due == sim::kNever && !members_by_log(s.named()).contains(s.said.node("node"));
             }},
            {"keys.why_no_snapshot",
             [](const Seen& s) { return s.named().node.last_applied <= s.named().node.snapshot.last_index(); }},
            {"keys.why_none_of_them",
             [](const Seen& s) {
                 return !s.place.inputs.empty() && std::ranges::all_of(s.place.inputs, [&](const sim::Input& input) {
                     return s.after(input) == s.world;
                 });
             }},
            {"keys.why_no_leader keys.why_nobody_hands_over",
             [](const Seen& s) { return !s.any_node(runs_as_leader); }},
            {"keys.why_leads_already", [](const Seen& s) { return leads(s.named()); }},
            {"keys.why_hands_over_already",
             [](const Seen& s) {
                 return highest_leader(s, runs_as_leader).node.transfer.transferee == s.said.node("node");
             }},
            {"keys.why_no_member",
             [](const Seen& s) {
                 return !members_by_log(highest_leader(s, runs_as_leader)).contains(s.said.node("node"));
             }},
            {"keys.why_leader_leaves",
             [](const Seen& s) {
                 return !members_by_log(highest_leader(s, runs_as_leader))
                             .members.contains(highest_leader(s, runs_as_leader).node.id);
             }},
            {"keys.why_last_member",
             [](const Seen& s) {
                 const Server& leader = highest_leader(s, runs_as_leader);
                 return (leader.node.target_members.empty() ? members_by_log(leader).members
                                                            : leader.node.target_members)
                     .without(s.place.selected)
                     .empty();
             }},
            {"keys.why_timed keys.why_timed.finger",
             [](const Seen& s) { return s.world.config.time_mode == sim::TimeMode::Timed; }},
            {"keys.why_quiet", [](const Seen& s) { return no_input_follows(s) && s.moment.future().events.empty(); }},
            {"keys.why_nothing_next",
             [](const Seen& s) {
                 return record_future(s.after(sim::SetTimeMode{sim::TimeMode::Timed}), sim::kSecond).events.empty();
             }},
            {"keys.why_start", [](const Seen& s) { return s.world.now == 0; }},
            {"keys.why_end", no_input_follows},
            {"keys.why_compare keys.why_future", has_one_branch},
            {"faults.no_leader futures.nobody_leads", [](const Seen& s) { return !s.any_node(leads); }},
            {"faults.members_change", [](const Seen& s) { return members_by_log(highest_leader(s)).is_joint(); }},
            {"faults.leader_outside",
             [](const Seen& s) { return !members_by_log(highest_leader(s)).contains(highest_leader(s).node.id); }},
            {"futures.leads", [](const Seen& s) { return runs_as_leader(s.named()); }},
            {"futures.leads_paused chapter.leads_paused",
             [](const Seen& s) { return leads(s.named()) && s.named().paused; }},
        });
}

raft::Index highest_commit(const Seen& s, sim::Time until) {
    raft::Index index = 0;
    for (const auto& step : s.past().steps) {
        if (step->world.now <= until) index = std::max(index, step->after().commit_index);
    }
    return index;
}

bool is_win(const Step& step) {
    return step.after().role == raft::Role::Leader &&
           (step.before.role != raft::Role::Leader || step.before.current_term != step.after().current_term);
}

raft::NodeSet winners_of_term(const Seen& s) {
    raft::NodeSet nodes;
    for (const auto& step : s.past().steps) {
        if (is_win(*step) && s.says("term", step->after().current_term)) nodes.insert(step->node);
    }
    return nodes;
}

bool won_with(const Seen& s, std::uint64_t votes) {
    return winners_of_term(s) == s.said.nodes("node") && s.any_step([&](const Step& step) {
        if (!is_win(step) || !s.says("term", step.after().current_term)) return false;
        const raft::NodeSet granted =
            step.before.current_term == step.after().current_term ? step.before.votes_granted : raft::NodeSet{};
        const bool is_vote = step.message && std::holds_alternative<raft::RequestVoteReply>(step.message->body);
        const raft::NodeSet voters = granted.union_with({is_vote ? step.message->from : step.node});
        return static_cast<std::uint64_t>(voters.intersection_with(step.before.configuration.members).size()) == votes;
    });
}

bool had_election(const Seen& s) {
    return winners_of_term(s).empty() && s.any_step([&](const Step& step) {
        return step.after().role == raft::Role::Candidate && s.says("term", step.after().current_term);
    });
}

bool can_hear_majority(const Seen& s) {
    const raft::NodeId leader = s.said.node("node");
    const auto works = [&](raft::NodeId from, raft::NodeId to) {
        return from == to || (!s.world.network.link(from, to).cut && s.world.network.link(from, to).loss_percent < 100);
    };
    return members_by_log(s.named())
        .quorum(s.nodes_that([&](const Server& other) {
            return other.up && !other.paused && works(leader, other.node.id) && works(other.node.id, leader);
        }))
        .is_reached();
}

// Returns the length of the time without a leader around the period, up to the moment.
sim::Time leaderless_time(const Seen& s) {
    sim::Time from = 0;
    bool had_leader = false;
    for (const Event& event : s.past().events) {
        if (event.world == nullptr) continue;
        // A node may win and step down in one step.
        const bool has_leader =
            event.is(raft::NodeEventKind::BecomesLeader) || std::ranges::any_of(event.world->servers, leads);
        if (has_leader && event.at > s.place.from) return event.at - from;
        if (had_leader && !has_leader) from = event.at;
        had_leader = has_leader;
    }
    return s.moment.now() - from;
}

void add_heading_predicates(Registry& registry) {
    add_predicates(
        registry,
        {
            {"futures.outcome",
             [](const Seen& s) {
                 return s.says("count", highest_commit(s, s.world.now)) && s.says_time("time", s.world.now);
             }},
            {"chapter.committed",
             [](const Seen& s) {
                 return s.says("count", highest_commit(s, s.place.to) - highest_commit(s, s.place.from - 1));
             }},
            {"chapter.election chapter.election_without_winner", had_election},
            {"chapter.election_won", [](const Seen& s) { return won_with(s, s.number("count")); }},
            {"chapter.election_won_somehow", [](const Seen& s) { return winners_of_term(s) == s.said.nodes("node"); }},
            {"chapter.election_won_twice", [](const Seen& s) { return winners_of_term(s) == s.said.nodes("nodes"); }},
            {"chapter.term", [](const Seen& s) { return s.says("term", highest_leader(s).node.current_term); }},
            {"chapter.leads", [](const Seen& s) { return runs_as_leader(s.named()); }},
            {"chapter.leads_few", [](const Seen& s) { return runs_as_leader(s.named()) && !can_hear_majority(s); }},
            {"chapter.no_leader", [](const Seen& s) { return !s.any_node(leads); }},
            {"chapter.no_leader_yet",
             [](const Seen& s) {
                 return !s.any_step([&](const Step& step) { return is_win(step) && step.world.now <= s.place.to; });
             }},
            {"chapter.no_leader_for",
             [](const Seen& s) {
                 return !s.any_node(leads) && s.said.text("time") == app::seconds_text(leaderless_time(s), 1);
             }},
            {"chapter.partition", [](const Seen& s) { return describes_groups(s.said.text("groups"), s.world); }},
            {"chapter.no_partition", [](const Seen& s) { return describes_groups("ABCDEFGHI", s.world); }},
            {"chapter.links_cut", [](const Seen& s) { return s.world.now > s.place.from || count_cuts(s.world) > 0; }},
        });
}

// The dialog warns of a timing before it is applied. Few runs have such a timing of their own.
void check_timing_warnings(Moment& moment) {
    sim::Random random(sim::mix_bits(moment.seed()));
    const auto duration = [&](sim::Time min, sim::Time max) {
        return random.between(min, max) * 10 * sim::kMillisecond;
    };
    sim::Timing timing = moment.world().config.timing;
    timing.election.min = duration(5, 20);
    timing.election.max = timing.election.min + duration(0, 6);
    timing.latency.min = duration(0, 10);
    timing.latency.max = timing.latency.min + duration(0, 5);
    sim::World world = moment.world();
    sim::apply(world, sim::SetTiming{timing});
    for (const sim::TimingWarning& warning : app::timing_warnings(moment.world(), timing))
        check(moment, app::timing_warning_text(warning, Moment::catalog()), {.world = &world});
}

void check_settings(Moment& moment) {
    const sim::World& world = moment.world();
    for (const std::string& text : app::unusual_settings(world, Moment::catalog()))
        check(moment, text);
    check_timing_warnings(moment);
    check(moment, app::cluster_outcome_text(world, Moment::catalog()));
    for (const app::PartitionPreset& preset : app::partition_presets(world)) {
        if (!preset.partition) check(moment, Moment::catalog().get(app::no_leader_partition_key(world)));
    }
}

// Returns the inputs that a command stands for, if it is for several nodes.
std::vector<sim::Input> inputs_meant(app::Command command, raft::NodeSet nodes) {
    std::vector<sim::Input> inputs;
    for (const raft::NodeId node : app::nodes_in(nodes)) {
        if (command == app::Command::FireTimer) inputs.emplace_back(sim::FireTimer{node});
        if (command == app::Command::TakeSnapshot) inputs.emplace_back(sim::TakeSnapshot{node});
        if (command == app::Command::PauseOrResume) inputs.insert(inputs.end(), {sim::Pause{node}, sim::Resume{node}});
    }
    return inputs;
}

void check_commands(Moment& moment) {
    const int nodes = moment.world().node_count();
    const app::ViewState view_state;
    std::vector<raft::NodeSet> selections{
        raft::NodeSet::first(nodes),
        raft::NodeSet(static_cast<std::uint16_t>(1 + moment.seed() % ((1U << nodes) - 1)))};
    for (raft::NodeId node = 0; node < nodes; ++node)
        selections.push_back({node});
    for (const app::CommandInfo& command : app::all_commands()) {
        if (command.command == app::Command::AskWhy) continue; // it is always available, and slow
        for (const raft::NodeSet selected : selections) {
            const app::Outcome outcome = app::outcome_of(command.command, {.session = moment.session(),
                                                                           .world = moment.world(),
                                                                           .view_state = view_state,
                                                                           .nodes = selected,
                                                                           .digit = 1 + moment.seed() % 9});
            if (outcome.why_not)
                check(moment, app::text_of(*outcome.why_not, Moment::catalog()),
                      {.selected = selected, .inputs = inputs_meant(command.command, selected)});
            if ((command.traits & app::ChangesCluster) == 0) break;
        }
    }
}

// A heading is checked at the beginning and at the end of its period.
void check_headings(Moment& moment) {
    const history::Highlights& highlights = moment.session().history().highlights();
    const auto& periods = highlights.periods().all();
    const sim::InputSequence inputs(moment.run().inputs);
    sim::Cursor cursor(moment.run().config);
    for (std::size_t i = 0; i < periods.size() && periods[i].start_time <= moment.now(); ++i) {
        const sim::Time from = periods[i].start_time;
        const sim::Time to =
            i + 1 < periods.size() ? std::min(moment.now(), periods[i + 1].start_time - 1) : moment.now();
        if (to < from || from < cursor.now()) continue;
        const std::string text =
            app::leadership_text(highlights, i, moment.now(), moment.world().node_count(), Moment::catalog());
        // A leader that commits and steps down in the same step does so at the last instant of its period.
        for (const sim::Time at : {from, std::max(from, to - 1)}) {
            cursor.play(inputs, at);
            check(moment, text, {.world = &cursor.world(), .from = from, .to = to});
        }
    }
}

const Registration kClusterStatements([](Registry& registry) {
    add_setting_predicates(registry);
    add_command_predicates(registry);
    add_heading_predicates(registry);
    registry.labels({"conditions.links", "conditions.more"}); // parts of other texts
    registry.rare({"chapter.election_won_twice", "faults.leader_outside", "keys.why_no_node", "keys.why_nothing_next",
                   "keys.why_paused.finger", "keys.why_stopped.finger", "keys.why_timed.finger"});
    registry.source("settings", check_settings);
    registry.source("commands", check_commands);
    registry.source("headings of the event list", check_headings);
});

} // namespace
} // namespace app_tests::statements::panels
