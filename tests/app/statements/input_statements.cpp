// The sentences of inputs and of groups of inputs say what was done. Without an event as their subject they only name
// an input that is offered or was tried, and claim nothing.
#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "app/framework/text/short_text.h"
#include "app/play/text/input_group_text.h"
#include "raft/sim/cuts.h"
#include "raft/sim/situations.h"
#include "render/scene/format.h"
#include "tests/app/statements/step_claim.h"

namespace app_tests::statements {
namespace {

// --- Single inputs ---

// Returns whether the node's links to all nodes outside `group` are cut in both directions.
bool is_cut_off(raft::NodeId node, raft::NodeSet group, const sim::World& world) {
    for (raft::NodeId other = 0; other < world.node_count(); ++other) {
        if (!group.contains(other) && !(world.network.link(node, other).cut && world.network.link(other, node).cut))
            return false;
    }
    return true;
}

// Checks "A B | C D E": each node is in one group, and no link between groups works.
bool names_separated_groups(const std::string& text, const sim::World& world) {
    std::vector<raft::NodeSet> groups(1);
    for (const char letter : text) {
        if (letter == '|') groups.emplace_back();
        if (letter >= 'A' && letter <= 'I') groups.back().insert(static_cast<raft::NodeId>(letter - 'A'));
    }
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        const auto has_node = [&](raft::NodeSet group) { return group.contains(node); };
        if (std::ranges::count_if(groups, has_node) != 1 ||
            !is_cut_off(node, *std::ranges::find_if(groups, has_node), world))
            return false;
    }
    return true;
}

// Checks "A – B" or "A → B".
bool describes_link(const Phrase& said, const auto& link, bool cut, const sim::World& world) {
    const std::string& text = said.text("link");
    return text.front() == raft::name_of(link.from) && text.back() == raft::name_of(link.to) &&
           (text.find("→") == std::string::npos) == link.both && world.network.link(link.from, link.to).cut == cut &&
           (!link.both || world.network.link(link.to, link.from).cut == cut);
}

// Returns whether {where} names the links that the input applies to.
bool names_affected_links(const Phrase& said, const auto& input) {
    if (!input.from && !input.to) return said.phrase("where").key == "input.everywhere";
    const auto name = [](std::optional<raft::NodeId> node) { return node ? sim::NodeNames().of(*node) : ""; };
    return said.text("where") == name(input.from) + (input.both ? " – " : " → ") + name(input.to);
}

bool is_request(const Phrase& said, const auto& input) {
    return said.number("client") == input.client && said.text("op") == app::command_text(input.command) &&
           said.node("to") == input.to.value_or(sim::kTheLeader);
}

// Returns whether the phrase states `percent`. It must omit the number exactly if that is `implied_percent`.
bool is_percent(const Phrase& said, int percent, int implied_percent) {
    return said.has("percent") ? said.text("percent") == std::to_string(percent) && percent != implied_percent
                               : percent == implied_percent;
}

// Checks a {message} such as "RequestVote A → B".
bool names_type_and_ends(const Phrase& said, const raft::Message& message) {
    const auto name = [](raft::NodeId node) { return node == raft::kClientSide ? "" : sim::NodeNames().of(node); };
    return said.text("message") ==
           std::string(name_of(message.body)) + " " + name(message.from) + " → " + name(message.to);
}

// Registers keys that describe an input of one type. `is_true` gets the world after the input.
template <class Input, class Check>
void add_input(Registry& registry, Keys keys, Check is_true) {
    registry.statements(keys, about_event([is_true](const Phrase& said, const Event& event, const Context&) {
                            const auto& applied = std::get<Applied>(event.payload);
                            if (said.has("message") && !names_type_and_ends(said, applied.message.value()))
                                return false;
                            const auto& input = std::get<Input>(applied.input);
                            if constexpr (requires { input.node; }) {
                                if (said.node("node") != input.node) return false;
                            }
                            if constexpr (requires { input.message; }) {
                                if (said.has("id") && said.number("id") != std::get<sim::MessageId>(input.message))
                                    return false;
                            }
                            return is_true(said, input, *event.world);
                        }));
}

// Registers keys that state only the type of the input, and its node or message.
template <class Input>
void add_input(Registry& registry, Keys keys) {
    add_input<Input>(registry, keys, [](const Phrase&, const Input&, const sim::World&) { return true; });
}

void add_node_inputs(Registry& registry) {
    add_input<sim::Kill>(registry, {"input.kill"}, [](const Phrase&, const auto& input, const sim::World& world) {
        return !world.servers[input.node].up;
    });
    add_input<sim::Restart>(registry, {"input.restart"}, [](const Phrase&, const auto& input, const sim::World& world) {
        return world.servers[input.node].up;
    });
    add_input<sim::Restart>(registry, {"input.restart_*"},
                            [](const Phrase& said, const auto& input, const sim::World& world) {
                                return world.servers[input.node].up && said.key.ends_with(sim::name_of(input.fault));
                            });
    add_input<sim::Restart>(registry, {"input.restart_lost_entries"},
                            [](const Phrase& said, const auto& input, const sim::World& world) {
                                return world.servers[input.node].up && input.fault == sim::StorageFault::LostEntry &&
                                       said.number("count") == input.count;
                            });
    registry.source("several lost entries, which random runs do not have", [](Moment& moment) {
        if (moment.world().servers[0].up) return;
        const std::array<sim::Input, 1> inputs{sim::Restart{0, sim::StorageFault::LostEntry, 3}};
        const Recording changed = record_future(moment.world(), 0, inputs);
        moment.check(app::input_text(inputs[0], 1, Moment::catalog()), {.event = &changed.events.at(0)});
    });
    registry.rare(
        {"input.restart_*", "timeline.restart_damaged", "event.truncates_log"}); // random runs have no such flaws
    add_input<sim::Pause>(registry, {"input.pause"}, [](const Phrase&, const auto& input, const sim::World& world) {
        return world.servers[input.node].paused;
    });
    add_input<sim::Resume>(registry, {"input.resume"}, [](const Phrase&, const auto& input, const sim::World& world) {
        return !world.servers[input.node].paused;
    });
    add_input<sim::FireTimer>(registry, {"input.timeout"});
    add_input<sim::FireTimer>(registry, {"input.times_out"},
                              [](const Phrase&, const auto& input, const sim::World& world) {
                                  const sim::Server& server = world.servers[input.node];
                                  return server.up && !server.paused && server.node.role != raft::Role::Leader;
                              });
    add_input<sim::TakeSnapshot>(registry, {"input.snapshot"});
    add_input<sim::EndWrite>(registry, {"input.written"});
    add_input<sim::SetClock>(
        registry, {"input.clock", "input.clock_as_usual"},
        [](const Phrase& said, const auto& input, const sim::World&) { return is_percent(said, input.percent, 100); });
    add_input<sim::TransferLeadership>(
        registry, {"input.hand_over"},
        [](const Phrase& said, const auto& input, const sim::World&) { return said.node("node") == input.to; });
    add_input<sim::ChangeMembers>(registry, {"input.members", "input.members_jointly"},
                                  [](const Phrase& said, const auto& input, const sim::World&) {
                                      return said.nodes("members") == input.members &&
                                             input.one_at_a_time == (said.key == "input.members");
                                  });
    add_input<sim::SetSnapshotEvery>(registry, {"input.snapshot_every"},
                                     [](const Phrase& said, const auto&, const sim::World& world) {
                                         return said.number("count") == world.config.options.snapshot_every;
                                     });
    add_input<sim::SetSnapshotEvery>(
        registry, {"input.snapshots_by_hand"},
        [](const Phrase&, const auto&, const sim::World& world) { return world.config.options.snapshot_every == 0; });
}

void add_network_inputs(Registry& registry) {
    add_input<sim::Cut>(registry, {"input.cut"}, [](const Phrase& said, const auto& input, const sim::World& world) {
        return describes_link(said, input, /*cut=*/true, world);
    });
    add_input<sim::RestoreLink>(registry, {"input.mend"},
                                [](const Phrase& said, const auto& input, const sim::World& world) {
                                    return describes_link(said, input, /*cut=*/false, world);
                                });
    add_input<sim::Partition>(registry, {"input.partition"},
                              [](const Phrase& said, const auto&, const sim::World& world) {
                                  return names_separated_groups(said.text("groups"), world);
                              });
    add_input<sim::Isolate>(registry, {"input.isolate"}, [](const Phrase&, const auto& input, const sim::World& world) {
        return is_cut_off(input.node, {input.node}, world);
    });
    add_input<sim::Heal>(registry, {"input.heal"}, [](const Phrase&, const auto&, const sim::World& world) {
        return sim::cuts_of(world) == sim::Cuts{};
    });
    add_input<sim::Loss>(registry, {"input.loss", "input.no_loss"},
                         [](const Phrase& said, const auto& input, const sim::World&) {
                             return is_percent(said, input.percent, 0) && names_affected_links(said, input);
                         });
    add_input<sim::Latency>(registry, {"input.latency"}, [](const Phrase& said, const auto& input, const sim::World&) {
        return said.text("range") == render::milliseconds(input.range.value()) && names_affected_links(said, input);
    });
    add_input<sim::Latency>(
        registry, {"input.cluster_latency"}, [](const Phrase& said, const auto& input, const sim::World& world) {
            return world.network.latency(*input.from, *input.to) == nullptr && names_affected_links(said, input);
        });
    add_input<sim::Duplicate>(registry, {"input.duplicate", "input.no_duplicate"},
                              [](const Phrase& said, const auto&, const sim::World& world) {
                                  return is_percent(said, world.network.duplicate_percent, 0);
                              });
    add_input<sim::Delay>(registry, {"input.delay", "input.delay_named"},
                          [](const Phrase& said, const auto& input, const sim::World&) {
                              return said.text("time") == render::milliseconds(input.by);
                          });
    add_input<sim::Deliver>(registry, {"input.deliver", "input.deliver_named"});
    add_input<sim::Drop>(registry, {"input.drop", "input.drop_named"});
    add_input<sim::Copy>(registry, {"input.copy", "input.copy_named"});
}

void add_client_and_time_inputs(Registry& registry) {
    add_input<sim::Request>(registry, {"input.request"}, [](const Phrase& said, const auto& input, const sim::World&) {
        return is_request(said, input);
    });
    add_input<sim::Load>(registry, {"input.load"}, [](const Phrase& said, const auto& input, const sim::World&) {
        return is_request(said, input) && said.number("rate") == input.per_second;
    });
    add_input<sim::Load>(registry, {"input.end_load"}, [](const Phrase& said, const auto& input, const sim::World&) {
        return said.number("client") == input.client && input.per_second == 0;
    });
    add_input<sim::Retry>(registry, {"input.retry"}, [](const Phrase& said, const auto& input, const sim::World&) {
        return said.number("client") == input.client;
    });
    add_input<sim::SetTimeMode>(registry, {"input.by_hand"}, [](const Phrase&, const auto&, const sim::World& world) {
        return world.config.time_mode == sim::TimeMode::Manual;
    });
    add_input<sim::SetTimeMode>(registry, {"input.timed"}, [](const Phrase&, const auto&, const sim::World& world) {
        return world.config.time_mode == sim::TimeMode::Timed;
    });
    add_input<sim::SetTiming>(registry, {"input.timing"}, [](const Phrase& said, const auto&, const sim::World&) {
        return !said.fact("changes").phrases.empty();
    });
    add_input<sim::SetOwnTimeout>(
        registry, {"input.own_timeout", "input.cluster_timeout"},
        [](const Phrase& said, const auto& input, const sim::World& world) {
            const auto own = world.servers[said.node("node")].own_timeout;
            return input.node == said.node("node") &&
                   (own ? said.text("time") == render::milliseconds(*own) : !said.has("time"));
        });
    registry.source("own timeouts, and latencies that are reset, which random runs do not have", [](Moment& moment) {
        if (moment.world().node_count() < 2) return;
        const sim::Range second{sim::kSecond, sim::kSecond};
        const std::array<sim::Input, 4> inputs{sim::SetOwnTimeout{0, second}, sim::SetOwnTimeout{0, std::nullopt},
                                               sim::Latency{second, 0, 1}, sim::Latency{std::nullopt, 0, 1}};
        const Recording changed = record_future(moment.world(), 0, inputs);
        for (std::size_t i = 0; i < inputs.size(); ++i)
            moment.check(app::input_text(inputs[i], 2, Moment::catalog()), {.event = &changed.events.at(i)});
    });
    add_input<sim::SetOwnDiskTime>(
        registry, {"input.own_disk_time", "input.cluster_disk_time"},
        [](const Phrase& said, const auto& input, const sim::World& world) {
            const auto own = world.servers[said.node("node")].own_disk_time;
            return input.node == said.node("node") &&
                   (own ? said.text("time") == render::milliseconds(*own) : !said.has("time"));
        });
    registry.source("own disk times, which random runs do not have", [](Moment& moment) {
        const std::array<sim::Input, 2> inputs{sim::SetOwnDiskTime{0, sim::kMaxTiming},
                                               sim::SetOwnDiskTime{0, std::nullopt}};
        const Recording changed = record_future(moment.world(), 0, inputs);
        for (std::size_t i = 0; i < inputs.size(); ++i)
            moment.check(app::input_text(inputs[i], 1, Moment::catalog()), {.event = &changed.events.at(i)});
    });
    add_input<sim::SetTiming>(registry, {"input.timing_disk"},
                              [](const Phrase& said, const auto&, const sim::World& world) {
                                  return said.text("time") == render::milliseconds(world.config.timing.disk);
                              });
    add_input<sim::SetTiming>(
        registry, {"input.timing_any_entries"},
        [](const Phrase&, const auto&, const sim::World& world) { return world.config.timing.max_entries == 0; });
    add_input<sim::SetTiming>(registry, {"input.timing_most_entries"},
                              [](const Phrase& said, const auto&, const sim::World& world) {
                                  return said.number("count") == world.config.timing.max_entries;
                              });
    add_input<sim::SetTiming>(registry, {"input.timing_back_by_one"},
                              [](const Phrase&, const auto&, const sim::World& world) {
                                  return world.config.timing.back_up == raft::BackUp::ByOne;
                              });
    add_input<sim::SetTiming>(registry, {"input.timing_decrement"},
                              [](const Phrase&, const auto&, const sim::World& world) {
                                  return world.config.timing.back_up == raft::BackUp::Decrement;
                              });
    registry.source("a change to the decrement, which random runs do not make", [](Moment& moment) {
        sim::Timing timing = moment.world().config.timing;
        timing.back_up = raft::BackUp::Decrement;
        const sim::Input input = sim::SetTiming{timing};
        const Recording changed = record_future(moment.world(), 0, std::span(&input, 1));
        moment.check(app::timing_text(&moment.world().config.timing, timing, Moment::catalog()),
                     {.event = &changed.events.at(0)});
    });
    add_input<sim::SetTiming>(registry, {"input.timing_back_by_term"},
                              [](const Phrase&, const auto&, const sim::World& world) {
                                  return world.config.timing.back_up == raft::BackUp::ByTerm;
                              });
}

// --- Groups of inputs ---

// The detail of a sentence about a group: its inputs and what they caused at once.
struct Action {
    const Recording& recording;

    template <class Input>
    std::vector<Input> inputs() const {
        std::vector<Input> found;
        for (const Event& event : recording.events) {
            const auto* applied = event.as<Applied>();
            if (applied != nullptr && std::holds_alternative<Input>(applied->input))
                found.push_back(std::get<Input>(applied->input));
        }
        return found;
    }

    template <class Input>
    raft::NodeSet nodes() const {
        raft::NodeSet found;
        for (const Input& input : inputs<Input>())
            found.insert(input.node);
        return found;
    }
};

// Returns what a user can do to several selected nodes, their links, their clients or all messages at once.
std::vector<std::vector<sim::Input>> actions_on(raft::NodeSet selected, const sim::World& world) {
    std::map<std::string_view, std::vector<sim::Input>> actions;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        if (!selected.contains(node)) continue;
        actions["kill"].emplace_back(sim::Kill{node});
        actions["pause"].emplace_back(sim::Pause{node});
        actions["run"].insert(actions["run"].end(), {sim::Restart{node}, sim::Resume{node}});
        actions["fire"].emplace_back(sim::FireTimer{node});
        actions["snapshot"].emplace_back(sim::TakeSnapshot{node});
        actions["isolate"].emplace_back(sim::Isolate{node});
        actions["start load"].emplace_back(sim::Load{node + 1U, 3});
        actions["stop load"].emplace_back(sim::Load{node + 1U, 0});
        for (raft::NodeId other = 0; other < world.node_count(); ++other) {
            if (other != node) actions["rejoin"].emplace_back(sim::RestoreLink{node, other});
            if (other == node + 1) actions["cut"].emplace_back(sim::Cut{node, other});
        }
    }
    for (const sim::Choice& choice : sim::choices(world)) {
        const auto* deliver = std::get_if<sim::Deliver>(&choice.input);
        if (deliver == nullptr) continue;
        actions["deliver"].emplace_back(*deliver);
        actions["drop"].emplace_back(sim::Drop{deliver->message});
        actions["delay"].emplace_back(sim::Delay{deliver->message, sim::kMillisecond});
        actions["copy"].emplace_back(sim::Copy{deliver->message});
    }
    std::vector<std::vector<sim::Input>> all;
    all.reserve(actions.size());
    for (auto& [name, inputs] : actions)
        all.push_back(std::move(inputs));
    return all;
}

// Applies the inputs as one action, checks its sentence, and returns the world after it.
sim::World check_action(Moment& moment, const sim::World& world, std::span<const sim::Input> inputs) {
    const Recording recording = record_future(world, 0, inputs);
    std::vector<app::AppliedInput> group;
    for (const Event& event : recording.events) {
        const auto* applied = event.as<Applied>();
        if (applied != nullptr) {
            group.push_back(
                {.input = applied->input, .groups = sim::groups_of(*event.world), .sentence = {}, .same_group = true});
        }
    }
    for (const app::Sentence& sentence : app::input_group_sentences(group, world.node_count(), Moment::catalog()))
        moment.check(sentence.title, {.world = &recording.end, .detail = Action{recording}});
    return recording.end;
}

void check_actions(Moment& moment) {
    sim::Random random(moment.seed());
    sim::World world = moment.world();
    for (int i = 0; i < 12; ++i) {
        const raft::NodeSet selected(static_cast<std::uint16_t>(random.next()));
        const auto actions = actions_on(selected, world);
        if (!actions.empty()) world = check_action(moment, world, actions[random.next() % actions.size()]);
    }
    const std::array<sim::Input, 2> set_up{sim::SetOwnTimeout{0, sim::Range{sim::kSecond, sim::kSecond}}, sim::Kill{0}};
    check_action(moment, world, set_up);
    for (const sim::Situation situation :
         {sim::Situation::SplitVote, sim::Situation::KillAfterFirstCopy, sim::Situation::TwoChanges}) {
        if (const auto inputs = sim::inputs_for(situation, moment.world()))
            check_action(moment, moment.world(), *inputs);
    }
}

template <class Input>
bool names_its_nodes(const Phrase& said, const Action& action) {
    return said.nodes("nodes") == action.nodes<Input>() && action.nodes<Input>().size() > 1;
}

template <class Input>
bool counts_its_inputs(const Phrase& said, const Action& action) {
    return said.number("count") == action.inputs<Input>().size();
}

bool counts_loads(const Phrase& said, const Action& action, bool started) {
    const auto fits = [&](const sim::Load& load) { return (load.per_second > 0) == started; };
    return counts_its_inputs<sim::Load>(said, action) && std::ranges::all_of(action.inputs<sim::Load>(), fits);
}

bool have_rejoined(const Phrase& said, const Action& action) {
    const raft::NodeSet nodes = said.nodes("nodes");
    const sim::Cuts cuts = sim::cuts_of(action.recording.end);
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        const bool has_cut_from_named_node = nodes.contains(node) && cuts[node].any();
        const bool has_cut_to_named_node = (cuts[node].to_ulong() & nodes.bits()) != 0;
        if (has_cut_from_named_node || has_cut_to_named_node) return false;
    }
    return std::cmp_equal(said.number("count"), nodes.size());
}

void add_action_statements(Registry& registry) {
    const auto add = [&](Keys keys, bool (*is_true)(const Phrase&, const Action&)) {
        registry.statements(keys, [is_true](const Phrase& said, const Context& context) {
            const auto* action = std::any_cast<Action>(&context.subject.detail);
            return action == nullptr || is_true(said, *action);
        });
    };
    add({"act.kill"}, names_its_nodes<sim::Kill>);
    add({"act.pause"}, names_its_nodes<sim::Pause>);
    add({"act.restart"}, names_its_nodes<sim::Restart>);
    add({"act.resume"}, names_its_nodes<sim::Resume>);
    add({"act.snapshots"}, names_its_nodes<sim::TakeSnapshot>);
    add({"act.fire", "act.split_vote"}, names_its_nodes<sim::FireTimer>);
    add({"act.cuts"}, counts_its_inputs<sim::Cut>);
    add({"act.mends"}, counts_its_inputs<sim::RestoreLink>);
    add({"act.deliver"}, counts_its_inputs<sim::Deliver>);
    add({"act.drop"}, counts_its_inputs<sim::Drop>);
    add({"act.delay"}, counts_its_inputs<sim::Delay>);
    add({"act.copy"}, counts_its_inputs<sim::Copy>);
    add({"act.set_up"}, [](const Phrase& said, const Action& action) {
        return said.number("count") == action.inputs<sim::SetOwnTimeout>().size() + action.inputs<sim::Kill>().size();
    });
    add({"act.rejoin"}, have_rejoined);
    add({"act.begin_loads"},
        [](const Phrase& said, const Action& action) { return counts_loads(said, action, /*started=*/true); });
    add({"act.end_loads"},
        [](const Phrase& said, const Action& action) { return counts_loads(said, action, /*started=*/false); });
    add({"act.splits"}, [](const Phrase& said, const Action& action) {
        return names_separated_groups(said.text("groups"), action.recording.end);
    });
    add({"act.run_again"}, [](const Phrase& said, const Action& action) {
        return said.nodes("nodes") == action.nodes<sim::Restart>().union_with(action.nodes<sim::Resume>());
    });
    add({"act.split_vote_after"}, [](const Phrase& said, const Action& action) {
        return action.nodes<sim::Kill>() == raft::NodeSet{said.node("killed")} &&
               names_its_nodes<sim::FireTimer>(said, action);
    });
    add({"act.kill_after_copy"}, [](const Phrase& said, const Action& action) {
        // A client's request may have been delivered first.
        return said.nodes("nodes") == action.nodes<sim::Kill>() &&
               action.inputs<sim::Deliver>().size() == 1 + action.inputs<sim::Request>().size();
    });
    add({"act.two_changes"}, [](const Phrase& said, const Action& action) {
        raft::NodeSet asked;
        for (const Event& event : action.recording.events) {
            if (event.is(raft::NodeEventKind::ChangesMembers)) asked.insert(event.node);
        }
        return said.nodes("nodes") == asked;
    });
}

const Registration kInputs([](Registry& registry) {
    registry.source("groups of inputs", check_actions);
    add_node_inputs(registry);
    add_network_inputs(registry);
    add_client_and_time_inputs(registry);
    add_action_statements(registry);
    // The last three count the rows that their buttons unfold.
    registry.labels({"input.any_node", "input.everywhere", "act.and", "act.comma", "act.part", "act.parts",
                     "act.entries", "act.steps"});
    registry.labels({"timeline.set_up"});
    // The usual runs are too few for these.
    registry.rare(
        {"input.clock_as_usual", "input.copy", "input.delay", "input.deliver", "input.drop", "input.no_duplicate"});
});

} // namespace
} // namespace app_tests::statements
