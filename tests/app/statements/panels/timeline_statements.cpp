// The labels of the timeline. Those of inputs are checked against what the inputs change in the world.
#include <span>

#include "app/play/commands/cluster_commands.h"
#include "app/play/panel_data/timeline_card_data.h"
#include "raft/sim/cuts.h"
#include "raft/sim/input_group.h"
#include "raft/sim/situations.h"
#include "render/timeline/input_labels.h"
#include "render/timeline/timeline.h"
#include "render/timeline/timeline_scene.h"
#include "tests/app/statements/panels/seen.h"

namespace app_tests::statements::panels {
namespace {

using sim::Server;

const sim::World& before_inputs(const Seen& seen) {
    return required(seen.place.before);
}

// Returns whether {node} names exactly the nodes that have the property now and lacked it before.
bool nodes_became(const Seen& seen, auto property, std::string_view name = "node") {
    return seen.said.nodes(name) == seen.nodes_that([&](const Server& server) {
        return property(server) && !property(before_inputs(seen).servers[server.node.id]);
    });
}

template <class Input>
const Input& only_input(const Seen& seen) {
    return std::get<Input>(seen.place.inputs.at(0));
}

template <class Input>
bool counts_inputs(const Seen& seen) {
    const auto count = std::ranges::count_if(
        seen.place.inputs, [](const sim::Input& input) { return std::holds_alternative<Input>(input); });
    return seen.said.has("count") ? seen.says("count", count) : count == 1;
}

template <class Input>
bool names_nodes_of(const Seen& seen) {
    raft::NodeSet nodes;
    for (const sim::Input& input : seen.place.inputs) {
        if (const auto* found = std::get_if<Input>(&input)) nodes.insert(found->node);
    }
    return nodes == seen.said.nodes("node");
}

// Returns whether the link {from}→{to} is cut or intact, as given. The opposite direction must be the same if `both`,
// and otherwise unchanged.
bool link_is(const Seen& seen, bool cut, bool both) {
    const raft::NodeId from = seen.said.node("from");
    const raft::NodeId to = seen.said.node("to");
    return seen.world.network.link(from, to).cut == cut &&
           seen.world.network.link(to, from).cut == (both ? cut : before_inputs(seen).network.link(to, from).cut);
}

// Returns whether all links satisfy the predicate, or all that {link} names: "A→B", "A→" or "→B".
bool all_links(const Seen& seen, auto predicate) {
    const std::string link = seen.said.has("link") ? seen.said.text("link") : "→";
    for (raft::NodeId from = 0; from < seen.world.node_count(); ++from) {
        for (raft::NodeId to = 0; to < seen.world.node_count(); ++to) {
            const bool is_named = (link.starts_with("→") || link.front() == raft::name_of(from)) &&
                                  (link.ends_with("→") || link.back() == raft::name_of(to));
            if (from != to && is_named && !predicate(from, to)) return false;
        }
    }
    return true;
}

bool links_of_nodes_are(const Seen& seen, bool cut) {
    const raft::NodeSet nodes = seen.said.nodes("node");
    return all_links(seen, [&](raft::NodeId from, raft::NodeId to) {
        return (!nodes.contains(from) && !nodes.contains(to)) || seen.world.network.link(from, to).cut == cut;
    });
}

// Returns whether {count} is the number of node pairs whose link was newly cut (or restored) in either direction.
bool counts_changed_links(const Seen& seen, bool cut) {
    std::uint64_t count = 0;
    const auto changed = [&](raft::NodeId from, raft::NodeId to) {
        return seen.world.network.link(from, to).cut == cut && before_inputs(seen).network.link(from, to).cut != cut;
    };
    for (raft::NodeId a = 0; a < seen.world.node_count(); ++a) {
        for (raft::NodeId b = 0; b < a; ++b)
            count += changed(a, b) || changed(b, a) ? 1U : 0U;
    }
    return seen.number("count") == count;
}

bool has_load(const Seen& seen, std::uint64_t rate) {
    return required(sim::find_client(seen.world, static_cast<raft::ClientId>(seen.number("client")))).load.per_second ==
           rate;
}

bool term_began(const Seen& seen, std::string_view name) {
    return seen.any_step([&](const Step& step) {
        return step.after().role != raft::Role::Follower && seen.says(name, step.after().current_term);
    });
}

bool any_event_at(const Seen& seen, const std::string& time, auto predicate) {
    return std::ranges::any_of(seen.past().events, [&](const Event& event) {
        return predicate(event) && app::seconds_text(event.at) == time;
    });
}

void add_timeline_predicates(Registry& registry) {
    using raft::NodeId;
    registry.rare({"timeline.lease_overlaps"});
    add_predicates(
        registry,
        {
            {"timeline.lease_overlaps",
             [](const Seen& seen) { return seen.world.config.options.extensions.contains(raft::Rule::ReadByLease); }},
            {"timeline.kill timeline.kill_several timeline.kill_after_copy",
             [](const Seen& seen) { return nodes_became(seen, [](const Server& server) { return !server.up; }); }},
            {"timeline.restart timeline.restart_several timeline.restart_damaged",
             [](const Seen& seen) { return nodes_became(seen, [](const Server& server) { return server.up; }); }},
            {"timeline.pause timeline.pause_several",
             [](const Seen& seen) { return nodes_became(seen, [](const Server& server) { return server.paused; }); }},
            {"timeline.resume timeline.resume_several timeline.run_again",
             [](const Seen& seen) {
                 return nodes_became(seen, [](const Server& server) { return server.up && !server.paused; });
             }},
            {"timeline.timeout timeline.timeout_several", names_nodes_of<sim::FireTimer>},
            {"timeline.split_vote",
             [](const Seen& seen) {
                 return names_nodes_of<sim::FireTimer>(seen) &&
                        nodes_became(
                            seen, [](const Server& server) { return !server.up; }, "killed");
             }},
            {"timeline.two_changes",
             [](const Seen& seen) {
                 return !seen.any_node([&](const Server& server) {
                     return seen.said.nodes("node").contains(server.node.id) && server.node.target_members.empty() &&
                            server.node.configuration == before_inputs(seen).servers[server.node.id].node.configuration;
                 });
             }},
            {"timeline.snapshot", names_nodes_of<sim::TakeSnapshot>},
            {"timeline.written", names_nodes_of<sim::EndWrite>},
            {"timeline.clock", [](const Seen& seen) { return seen.says("percent", seen.named().clock_percent); }},
            {"timeline.isolate", [](const Seen& seen) { return links_of_nodes_are(seen, /*cut=*/true); }},
            {"timeline.rejoin", [](const Seen& seen) { return links_of_nodes_are(seen, /*cut=*/false); }},
            {"timeline.cut", [](const Seen& seen) { return link_is(seen, /*cut=*/true, /*both=*/true); }},
            {"timeline.cut_one_way", [](const Seen& seen) { return link_is(seen, /*cut=*/true, /*both=*/false); }},
            {"timeline.mend", [](const Seen& seen) { return link_is(seen, /*cut=*/false, /*both=*/true); }},
            {"timeline.mend_one_way", [](const Seen& seen) { return link_is(seen, /*cut=*/false, /*both=*/false); }},
            {"timeline.cuts", [](const Seen& seen) { return counts_changed_links(seen, /*cut=*/true); }},
            {"timeline.mends", [](const Seen& seen) { return counts_changed_links(seen, /*cut=*/false); }},
            {"timeline.heal", [](const Seen& seen) { return count_cuts(seen.world) == 0; }},
            {"timeline.partition",
             [](const Seen& seen) { return describes_groups(seen.said.text("groups"), seen.world); }},
            {"timeline.loss timeline.loss_link",
             [](const Seen& seen) {
                 return all_links(seen, [&](NodeId from, NodeId to) {
                     return seen.says("percent", seen.world.network.link(from, to).loss_percent);
                 });
             }},
            {"timeline.no_loss timeline.no_loss_link",
             [](const Seen& seen) {
                 return all_links(
                     seen, [&](NodeId from, NodeId to) { return seen.world.network.link(from, to).loss_percent == 0; });
             }},
            {"timeline.latency timeline.latency_link",
             [](const Seen& seen) {
                 return all_links(seen, [&](NodeId from, NodeId to) {
                     const sim::Range* own = seen.world.network.latency(from, to);
                     return seen.says_duration("range", own != nullptr ? *own : seen.world.config.timing.latency);
                 });
             }},
            {"timeline.duplicate",
             [](const Seen& seen) { return seen.says("percent", seen.world.network.duplicate_percent); }},
            {"timeline.no_duplicate", [](const Seen& seen) { return seen.world.network.duplicate_percent == 0; }},
            {"timeline.deliver timeline.deliver_several", counts_inputs<sim::Deliver>},
            {"timeline.drop timeline.drop_several", counts_inputs<sim::Drop>},
            {"timeline.copy timeline.copy_several", counts_inputs<sim::Copy>},
            {"timeline.delay_several", counts_inputs<sim::Delay>},
            {"timeline.delay",
             [](const Seen& seen) {
                 const auto id = std::get<sim::MessageId>(only_input<sim::Delay>(seen).message);
                 return seen.says_duration("time", required(seen.world.network.find(id)).due -
                                                       required(before_inputs(seen).network.find(id)).due);
             }},
            {"timeline.request",
             [](const Seen& seen) {
                 return seen.said.text("op") == render::short_command(only_input<sim::Request>(seen).command);
             }},
            {"timeline.retry", counts_inputs<sim::Retry>},
            {"timeline.load", [](const Seen& seen) { return has_load(seen, seen.number("rate")); }},
            {"timeline.end_load", [](const Seen& seen) { return has_load(seen, 0); }},
            {"timeline.begin_loads timeline.end_loads",
             [](const Seen& seen) {
                 const auto has_changed_as_stated = [&](const sim::Client& client) {
                     const sim::Client* before = sim::find_client(before_inputs(seen), client.id);
                     return client.load.is_active() == (seen.said.key == "timeline.begin_loads") &&
                            (before == nullptr || before->load != client.load);
                 };
                 return seen.says("count", std::ranges::count_if(seen.world.clients, has_changed_as_stated));
             }},
            {"timeline.timing",
             [](const Seen& seen) {
                 const sim::Timing& timing = seen.world.config.timing;
                 return seen.says_duration("election", timing.election) &&
                        seen.says_duration("heartbeat", timing.heartbeat) &&
                        seen.says_duration("latency", timing.latency);
             }},
            {"timeline.snapshot_every",
             [](const Seen& seen) { return seen.says("count", seen.world.config.options.snapshot_every); }},
            {"timeline.snapshots_by_hand",
             [](const Seen& seen) { return seen.world.config.options.snapshot_every == 0; }},
            {"timeline.by_hand", [](const Seen& seen) { return seen.world.config.time_mode == sim::TimeMode::Manual; }},
            {"timeline.timed", [](const Seen& seen) { return seen.world.config.time_mode == sim::TimeMode::Timed; }},
            {"timeline.members",
             [](const Seen& seen) {
                 return seen.said.nodes("members") == only_input<sim::ChangeMembers>(seen).members;
             }},
            {"timeline.hand_over",
             [](const Seen& seen) {
                 return seen.any_node(
                     [&](const Server& server) { return server.node.transfer.transferee == seen.said.node("node"); });
             }},
            {"timeline.lasts_until",
             [](const Seen& seen) {
                 return any_event_at(seen, seen.said.text("time"), [](const Event& event) {
                     return event.as<Applied>() != nullptr &&
                            sim::traits_of(event.as<Applied>()->input).acts_on == sim::ActsOn::Links;
                 });
             }},
            {"timeline.more_until",
             [](const Seen& seen) {
                 return any_event_at(seen, seen.said.text("time"), [](const Event& event) {
                     return event.as<Acted>() != nullptr && event.as<Acted>()->step->after().commit_index >
                                                                event.as<Acted>()->step->before.commit_index;
                 });
             }},
            {"facts.arrived",
             [](const Seen& seen) {
                 return any_event_at(seen, seen.place.value, [&](const Event& event) {
                     return event.as<Transmitted>() != nullptr &&
                            event.as<Transmitted>()->kind == sim::MessageEvent::Kind::Delivered &&
                            event.as<Transmitted>()->in_flight.id == seen.place.index;
                 });
             }},
            {"timeline.term", [](const Seen& seen) { return term_began(seen, "term"); }},
            {"timeline.terms", [](const Seen& seen) { return term_began(seen, "first") && term_began(seen, "last"); }},
        });
}

// Applies the inputs as one action, and checks the label of those that take effect.
void check_action(Moment& moment, const sim::World& before, std::span<const sim::Input> inputs) {
    sim::World world = before;
    Place place{.world = &world, .before = &before};
    auto collect = [&](const sim::World&, const sim::TraceEvent& event) {
        if (const auto* applied = std::get_if<sim::InputApplied>(&event.payload))
            place.inputs.push_back(applied->input);
    };
    for (const sim::Input& input : inputs)
        sim::apply(world, input, collect);
    if (place.inputs.empty() || (place.inputs.size() > 1 && !sim::is_named_group(place.inputs))) return;
    check(moment, render::input_group_label(place.inputs, world.node_count(), sim::groups_of(world), Moment::catalog()),
          place);
}

void check_inputs_of_run(Moment& moment) {
    const sim::InputSequence inputs(moment.run().inputs);
    sim::Cursor cursor(moment.run().config);
    sim::for_each_input_group(inputs, 0, [&](std::size_t first, std::size_t size) {
        cursor.play(inputs.first(first), inputs[first].at);
        std::vector<sim::Input> group;
        for (std::size_t i = first; i < first + size; ++i)
            group.push_back(inputs[i].input);
        check_action(moment, cursor.world(), group);
    });
}

// Checks the actions that menus and keys offer for several items at once.
void check_actions_on_several(Moment& moment) {
    const sim::World& world = moment.world();
    // The seed selects a non-empty subset of the nodes.
    const raft::NodeSet nodes(static_cast<std::uint16_t>(1 + moment.seed() % ((1U << world.node_count()) - 1)));
    for (const auto inputs_for : {app::kill_or_restart, app::pause_or_resume, app::isolate_or_rejoin, app::rejoin_all,
                                  app::separate_or_reunite, app::to_each<sim::Restart>, app::to_each<sim::Resume>,
                                  app::to_each<sim::FireTimer>, app::to_each<sim::TakeSnapshot>})
        check_action(moment, world, inputs_for(world, nodes));
    const std::vector<sim::MessageId> messages = app::messages_of(world, app::nodes_in(nodes).front());
    check_action(moment, world, app::deliver_all(world, messages));
    check_action(moment, world, app::drop_all(messages));
    std::vector<sim::Input> copies;
    std::vector<sim::Input> delays;
    for (const sim::MessageId id : messages) {
        copies.emplace_back(sim::Copy{id});
        delays.emplace_back(sim::Delay{id, sim::kSecond});
    }
    std::vector<sim::Input> new_loads;
    std::vector<sim::Input> ended_loads;
    for (const sim::Client& client : world.clients) {
        new_loads.emplace_back(sim::Load{client.id, 50});
        ended_loads.emplace_back(sim::Load{client.id, 0});
    }
    std::vector<sim::Input> restarts;
    std::vector<sim::Input> cuts;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        restarts.insert(restarts.end(), {sim::Restart{node}, sim::Resume{node}});
        if (node > 0 && nodes.contains(node)) cuts.emplace_back(sim::Cut{0, node});
    }
    for (const auto& inputs : {copies, delays, new_loads, ended_loads, restarts, cuts, {sim::Duplicate{0}}})
        check_action(moment, world, inputs);
    if (moment.seed() % 4 != 0) return; // a situation takes long to find
    if (const auto inputs = sim::inputs_for(static_cast<sim::Situation>(moment.seed() / 4 % 5), world))
        check_action(moment, world, *inputs);
}

// Checks the card of the newest item of each kind that has ended. The texts of events in it have their own sources.
void check_cards(Moment& moment, const std::vector<render::TimelineItemArea>& areas) {
    using ItemKind = render::TimelineItem::Kind;
    for (const ItemKind kind : {ItemKind::PartitionLine, ItemKind::Message, ItemKind::Commit}) {
        const auto area = std::find_if(areas.rbegin(), areas.rend(), [&](const render::TimelineItemArea& candidate) {
            return candidate.item.kind == kind && candidate.item.ended <= moment.now() &&
                   candidate.item.merged_count == 0;
        });
        if (area == areas.rend()) continue;
        app::TimelineCardCache cache;
        const app::TimelineCard& card = required(app::timeline_card(
            cache, moment.session(), app::HoveredItem{0, area->item}, moment.now(), Moment::catalog(), ""));
        check(moment, card.remark);
        if (kind != ItemKind::Message || card.lines.back().name != Moment::catalog().get("facts.arrived")) continue;
        check(moment, std::vector{card.lines.back()},
              {.index = std::get<render::MessageTarget>(area->item.target).message});
    }
}

void check_timeline(Moment& moment) {
    std::vector<render::TimelineItemArea> areas;
    const sim::Time to = std::max<sim::Time>(moment.now(), 1);
    const render::Timeline timeline = render::timeline_of(moment.session().history(), 0, to);
    const render::View view = marker_view();
    const float width = moment.seed() % 2 == 0 ? 4000.0F : 900.0F;
    for (const render::Text& text :
         texts_of(render::timeline_scene(timeline, view, {0, 0, width, 600}, 0, to, moment.now(), {.items = &areas}))) {
        if (begins_with_key(text, "timeline.term")) check(moment, text.text);
    }
    check_cards(moment, areas);
}

const Registration kTimelineStatements([](Registry& registry) {
    add_timeline_predicates(registry);
    registry.rare({"timeline.resume_several", "timeline.run_again", "timeline.end_loads", "timeline.split_vote",
                   "timeline.terms", "timeline.two_changes"});
    registry.source("inputs on the timeline", check_inputs_of_run);
    registry.source("actions on several items", check_actions_on_several);
    registry.source("timeline", check_timeline);
});

} // namespace
} // namespace app_tests::statements::panels
