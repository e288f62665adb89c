#include "app/play/text/action_caption.h"

#include <algorithm>
#include <set>
#include <utility>

#include "app/framework/text/short_text.h"
#include "app/play/text/input_group_text.h"
#include "app/play/text/status_caption.h"
#include "raft/core/foreign_command.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/cuts.h"
#include "raft/sim/logs.h"

namespace app {
namespace {

using render::Catalog;

std::vector<AppliedInput> inputs_of_action(const history::History& history, std::uint64_t first_input,
                                           const sim::World& world, const Catalog& catalog) {
    // `first_input` is the first input that is a stop. Timeouts and latencies are not, so a set-up may begin earlier.
    const auto sets_timing = [](const history::RecordedEvent& event) {
        return event.record.kind == history::Record::Kind::Input &&
               sim::traits_of(event.page.input_of(event.record)).acts_on == sim::ActsOn::Timing;
    };
    while (history.event(first_input).record.is(history::Record::kSameAction) &&
           sets_timing(history.event(first_input - 1)))
        --first_input;
    std::vector<AppliedInput> inputs;
    for (const auto& [page, record] : history::EventRange(history, first_input, world.events + 1)) {
        if (record.kind != history::Record::Kind::Input) continue;
        if (!inputs.empty() && !record.is(history::Record::kSameAction)) break;
        inputs.push_back({.input = page.input_of(record),
                          .groups = page.groups_of(record),
                          .sentence = sentence_of(page, record, world.node_count(), catalog),
                          .same_group = !inputs.empty()});
    }
    return inputs;
}

// Returns whether the input only asks for an event or reorders events, which then say more than it does.
bool is_shown_by_its_effect(const AppliedInput& applied) {
    const sim::InputTraits traits = sim::traits_of(applied.input);
    return traits.meaning == sim::InputMeaning::Trigger || traits.meaning == sim::InputMeaning::Disturbance ||
           traits.meaning == sim::InputMeaning::Maintenance || traits.acts_on == sim::ActsOn::Members ||
           traits.acts_on == sim::ActsOn::Leadership || std::holds_alternative<sim::Request>(applied.input);
}

// Counts the clients that send a request because of the action, which is the last one before `world`.
std::size_t count_asking_clients(const history::History& history, std::uint64_t first_input, const sim::World& world) {
    std::set<raft::ClientId> clients;
    for (const auto& [page, record] : history::EventRange(history, first_input, world.events + 1)) {
        if (record.kind != history::Record::Kind::Client || record.is(history::Record::kFromLoad)) continue;
        const sim::ClientEvent event = page.client_event_of(record);
        if (event.kind == sim::ClientEvent::Kind::Asks) clients.insert(event.client);
    }
    return clients.size();
}

sim::Groups groups_before(const history::History& history, std::uint64_t input) {
    const auto& marks = history.outline().marks();
    auto mark = std::ranges::lower_bound(marks, input, {}, &history::Mark::number);
    while (mark != marks.begin()) {
        --mark;
        if (mark->kind == history::Mark::Kind::ByUser) return mark->groups;
    }
    return {};
}

// Requires more than one group afterwards. Of more than two, it names those into which one earlier group has split.
std::string partition_text(const sim::Groups& before, const sim::Groups& after, int nodes, const Catalog& catalog) {
    const auto group_of = [&](const sim::Groups& groups, raft::NodeId member) {
        raft::NodeSet group;
        for (raft::NodeId node = 0; node < nodes; ++node) {
            if (groups.by_node[node] == groups.by_node[member]) group.insert(node);
        }
        return group;
    };
    raft::NodeSet smaller;
    raft::NodeSet larger;
    const bool is_one_split = after.count == 2 || after.count == before.count + 1;
    for (raft::NodeId node = 0; is_one_split && node < nodes && larger.empty(); ++node) {
        smaller = group_of(after, node);
        larger = (after.count == 2 ? raft::NodeSet::first(nodes) : group_of(before, node)).without(smaller);
    }
    if (larger.empty()) return catalog.fill("caption.groups", {{"groups", std::to_string(after.count)}});
    if (smaller.size() > larger.size()) std::swap(smaller, larger);
    return catalog.fill("caption.cut_off", {{"nodes", listed_names(smaller, catalog)},
                                            {"count", std::to_string(smaller.size())},
                                            {"others", listed_names(larger, catalog)}});
}

// Returns an empty string if the sentence of the event list will do.
std::string links_text(std::span<const AppliedInput> inputs, const sim::Groups& before, const sim::World& world,
                       const Catalog& catalog) {
    const sim::Input& input = inputs.back().input;
    const sim::Groups& after = inputs.back().groups;
    if (before.count > 1 && sim::cuts_of(world) == sim::Cuts{}) return std::string(catalog.get("caption.healed"));
    // A partition replaces all earlier cuts, so it does not just split one of the earlier groups.
    if (after.count > 1 && std::holds_alternative<sim::Partition>(input))
        return partition_text({}, after, world.node_count(), catalog);
    if (after.count > before.count) return partition_text(before, after, world.node_count(), catalog);
    if (inputs.size() > 1) return {};
    if (const auto* cut = std::get_if<sim::Cut>(&input))
        return fill_caption(cut->both ? "caption.cut" : "caption.cut_one_way", {cut->from, cut->to}, catalog);
    if (const auto* link = std::get_if<sim::RestoreLink>(&input)) {
        return fill_caption(link->both ? "caption.restored" : "caption.restored_one_way", {link->from, link->to},
                            catalog);
    }
    return {};
}

// Says what a crash or a change of links means for the leader, or for the election of one.
std::string consequence_text(const sim::World& world, const Catalog& catalog) {
    const why::Status status = why::status_of(world);
    if (status.kind == why::Status::Kind::SeveralLeaders && why::reachable_quorum(world, status.node).is_reached())
        return caption_of_status(status, world, catalog).note;
    if (const std::optional<raft::NodeId> leader = sim::current_leader(world)) {
        if (why::reachable_quorum(world, *leader).is_reached()) return reach_text(world, *leader, catalog);
        return fill_caption("caption.leads_minority",
                            {.node = *leader, .term = world.servers[*leader].node.current_term}, catalog);
    }
    const bool has_no_majority =
        status.kind == why::Status::Kind::NoMajority || status.kind == why::Status::Kind::FutileElections;
    return has_no_majority ? std::string(catalog.get("caption.no_majority")) : std::string();
}

// Returns an empty string unless a node still follows one of the crashed nodes, or one of them leaves an uncommitted
// entry that it has created in its current term.
std::string crashed_leader_text(raft::NodeSet crashed, const sim::World& world, const Catalog& catalog) {
    const auto leader = std::ranges::find_if(world.servers, [&](const sim::Server& server) {
        const auto follows = [&](const sim::Server& other) { return other.up && other.node.leader == server.node.id; };
        const raft::Log& log = sim::log_of(server);
        const bool leaves_own_entry = log.last_index() > world.committed.index &&
                                      log.last_position().term == server.node.current_term &&
                                      server.node.voted_for == server.node.id;
        return crashed.contains(server.node.id) && (leaves_own_entry || std::ranges::any_of(world.servers, follows));
    });
    if (leader == world.servers.end()) return {};
    const raft::Log& log = sim::log_of(*leader);
    const raft::Index last = log.last_index();
    if (last <= world.committed.index) return std::string(catalog.get("caption.leader_crashed"));
    CaptionFacts facts{.op = command_or_entry(log, last, catalog)};
    if (log.at(last).command == raft::kOmittedCommand) facts.op = capitalized(facts.op); // it begins the sentence
    for (const sim::Server& server : world.servers) {
        if (sim::has_same_entry(sim::log_of(server), log, last)) facts.nodes.insert(server.node.id);
    }
    // The paper calls an entry committed as soon as the leader that has created it has replicated it on a majority.
    const bool is_on_majority = facts.nodes.size() > 1 && 2 * facts.nodes.size() > world.node_count();
    return fill_caption(is_on_majority ? "caption.left_on_majority" : "caption.left_behind", facts, catalog);
}

// A message that was sent into a cut still seems to be on its way when the link is restored. Returns an empty string
// unless such a message would have made a difference: it brings a higher term, or is not part of replication,
// which the next heartbeat repeats.
std::string lost_messages_text(const sim::World& world, const Catalog& catalog) {
    raft::NodeSet receivers;
    for (const sim::InFlight* in_flight : world.network.in_flight()) {
        const raft::Message& message = in_flight->message;
        if (!sim::is_lost_on_restored_link(world, *in_flight) || !world.servers[message.to].up) continue;
        const raft::Term term = world.servers[message.to].node.current_term;
        const bool is_sent_again_soon = raft::entries_sent_by(message.body) || raft::is_replication_reply(message.body);
        if (message.term > term || (message.term == term && !is_sent_again_soon)) receivers.insert(message.to);
    }
    return receivers.empty() ? std::string() : fill_caption("caption.lost_in_cut", {.nodes = receivers}, catalog);
}

std::string note_of_action(const sim::Input& input, raft::NodeSet nodes, const sim::World& world,
                           const Catalog& catalog) {
    if (std::holds_alternative<sim::Pause>(input)) return std::string(catalog.get("caption.pause.note"));
    if (std::holds_alternative<sim::Restart>(input) && world.config.options.is_correct_raft())
        return std::string(catalog.get("caption.restart.note"));
    if (std::holds_alternative<sim::Kill>(input)) {
        const std::string text = crashed_leader_text(nodes, world, catalog);
        return text.empty() ? consequence_text(world, catalog) : text;
    }
    if (sim::traits_of(input).acts_on == sim::ActsOn::Links) {
        const bool restores = sim::traits_of(input).meaning == sim::InputMeaning::Repair;
        const std::string text = restores ? lost_messages_text(world, catalog) : std::string();
        return text.empty() ? consequence_text(world, catalog) : text;
    }
    return {};
}

} // namespace

Caption caption_of_action(const history::History& history, std::uint64_t first_input, const Caption& effect,
                          const sim::World& world, const Catalog& catalog) {
    const std::vector<AppliedInput> inputs = inputs_of_action(history, first_input, world, catalog);
    if (!effect.text.empty() && std::ranges::all_of(inputs, is_shown_by_its_effect)) {
        const std::size_t clients = count_asking_clients(history, first_input, world);
        if (clients < 2 || !std::holds_alternative<sim::Request>(inputs.back().input)) return effect;
        return {catalog.fill("caption.several_clients", {{"clients", std::to_string(clients)}}),
                std::string(catalog.get("caption.several_clients.note"))};
    }

    const Sentence sentence = input_group_sentences(inputs, world.node_count(), catalog).back();
    Caption caption{full_sentence(sentence.title, catalog), note_of_reason(sentence.detail, catalog)};
    std::vector<sim::Input> group(inputs.size());
    std::ranges::transform(inputs, group.begin(), &AppliedInput::input);
    if (sim::input_group_of(group, world.node_count(), inputs.back().groups).kind == sim::InputGroup::Kind::SetUp)
        return caption;
    const sim::Input& input = inputs.back().input;
    // The events of a prepared fault that ends with a crash only lead up to it.
    if (!effect.text.empty() && !std::holds_alternative<sim::Kill>(input)) {
        caption.note = effect.text;
        caption.event = effect.event;
    }
    for (const AppliedInput& applied : inputs) {
        const bool acts_on_process = sim::traits_of(applied.input).acts_on == sim::ActsOn::Process;
        if (acts_on_process && applied.sentence.node < world.node_count())
            caption.subjects.insert(applied.sentence.node);
    }
    if (!sim::Capabilities(world).accepts_inputs()) return caption;

    if (const auto* request = std::get_if<sim::Request>(&input); request != nullptr && effect.text.empty()) {
        return {catalog.fill("caption.queues",
                             {{"client", std::to_string(request->client)}, {"op", command_text(request->command)}}),
                std::string(catalog.get("caption.queues.note"))};
    }
    if (sim::traits_of(input).acts_on == sim::ActsOn::Links) {
        const std::string text = links_text(inputs, groups_before(history, first_input), world, catalog);
        if (!text.empty()) caption.text = text;
    }
    if (caption.note.empty()) caption.note = note_of_action(input, caption.subjects, world, catalog);
    return caption;
}

} // namespace app
