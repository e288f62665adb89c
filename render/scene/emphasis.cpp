#include "render/scene/emphasis.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <variant>

#include "raft/sim/difference.h"
#include "raft/sim/logs.h"
#include "render/scene/format.h"
#include "render/scene/theme.h"

namespace render {

namespace {

constexpr float kFaintStrength = 0.6F; // share of a colour that remains

// Returns whether highlighting this target also highlights the node.
bool belongs_to_node(raft::NodeId node, const Target& highlighted) {
    if (const auto* entry = std::get_if<EntryTarget>(&highlighted)) return entry->node == node;
    return highlighted == Target(NodeTarget{node});
}

// Returns a dimmed text colour that is still readable on each of the backgrounds.
Color dimmed_text_color(Color text_color, const Theme& theme, std::initializer_list<Color> backgrounds) {
    constexpr double kMinContrast = 4.5;
    for (const float strength : {0.58F, 0.68F, 0.74F, 0.8F, 0.87F, 0.94F, 1.0F}) {
        const Color dimmed = mixed(text_color, theme.background, strength);
        if (std::all_of(backgrounds.begin(), backgrounds.end(),
                        [&](Color background) { return contrast(dimmed, background) >= kMinContrast; }))
            return dimmed;
    }
    return theme.text;
}

const raft::Entry* entry_at(const sim::World& world, const Target& target) {
    const auto* entry = std::get_if<EntryTarget>(&target);
    if (entry == nullptr) return nullptr;
    const raft::Log& log = log_of(world.servers[entry->node]);
    return entry->index >= 1 && entry->index <= log.last_index() ? &log.at(entry->index) : nullptr;
}

// Returns whether the pointer is on a symbol in a sentence that refers to the target. The symbol of a term refers to
// its entries and to the nodes that are in that term.
bool is_hovered_in_sentence(const View& view, const sim::World& world, const Target& target) {
    if (!view.hovered_mention) return false;
    const Mention& mention = *view.hovered_mention;
    const raft::Entry* entry = entry_at(world, target);
    const auto* node = std::get_if<NodeTarget>(&target);
    if (mention.kind == Mention::Kind::Entry) return entry != nullptr && short_command(entry->command) == mention.text;
    if (mention.kind == Mention::Kind::Term) {
        if (entry != nullptr) return entry->term == mention.number();
        return node != nullptr && world.servers[node->node].node.current_term == mention.number();
    }
    return node != nullptr && world.config.names.of(node->node) == mention.text;
}

// Returns the two ends of a link or of a message in flight.
std::vector<Target> ends_of(const sim::World& world, const Target* target) {
    if (const auto* link = std::get_if<LinkTarget>(target)) return {NodeTarget{link->from}, NodeTarget{link->to}};
    const auto* id = std::get_if<MessageTarget>(target);
    const sim::InFlight* in_flight = id == nullptr ? nullptr : world.network.find(id->message);
    if (in_flight == nullptr) return {};
    const auto end = [&](raft::NodeId node) {
        return node == raft::kClientSide ? Target(ClientTarget{raft::client_of(in_flight->message)}) : NodeTarget{node};
    };
    return {end(in_flight->message.from), end(in_flight->message.to)};
}

// Returns whether the message is needed to understand what is highlighted (the "subject").
bool is_message_part_of_subject(const View& view, const sim::World& world, const Target& message) {
    for (const Target& end : ends_of(world, &message)) {
        if (std::holds_alternative<ClientTarget>(end) && is_highlighted(view, end)) return true;
    }
    const bool highlights_messages = std::ranges::any_of(view.highlighted, [](const sim::TextTarget& highlighted) {
        return std::get_if<MessageTarget>(std::get_if<Target>(&highlighted)) != nullptr;
    });
    // While a lesson's step plays, all messages matter, unless the step highlights particular ones.
    const bool is_playing = view.step && world.now < view.step->end;
    return is_playing && !highlights_messages;
}

// Returns whether a highlighted link or message begins or ends at the target.
bool is_end_of_highlighted(const View& view, const sim::World& world, const Target& target) {
    return std::ranges::any_of(view.highlighted, [&](const sim::TextTarget& highlighted) {
        return std::ranges::count(ends_of(world, std::get_if<Target>(&highlighted)), target) > 0;
    });
}

// Returns whether the target is needed to understand what is highlighted.
bool is_part_of_subject(const View& view, const sim::World& world, const Target& target) {
    const std::optional<raft::NodeId> node = sim::node_of(target);
    const bool is_node_of_step = node && view.step && view.step->nodes.contains(*node);
    if (const raft::Entry* entry = entry_at(world, target)) {
        if (is_highlighted(view, *node, NodePart::Log) || view.is_about(short_command(entry->command))) return true;
        // matchIndex and nextIndex refer to the leader's log.
        if (view.step && view.step->marks.match_index && sim::leader_even_if_paused(world) == node) return true;
        return !highlights_logs(view) && (is_node_of_step || is_highlighted(view, *node, NodePart::Node));
    }
    if (std::holds_alternative<MessageTarget>(target)) return is_message_part_of_subject(view, world, target);
    return is_node_of_step || is_end_of_highlighted(view, world, target);
}

// A visitor that returns whether a target exists in the world and is drawn on the stage.
class IsVisible {
  public:
    IsVisible(const VisibleParts& visible, const sim::World& world) : visible_(visible), world_(world) {}

    bool operator()(const NodeTarget& node) const { return has_node(node.node); }
    bool operator()(const LinkTarget& link) const { return visible_.links && has_node(link.from) && has_node(link.to); }
    bool operator()(const ClientTarget& client) const {
        return visible_.clients && sim::find_client(world_, client.client) != nullptr;
    }
    bool operator()(const EntryTarget& entry) const {
        return visible_.logs && has_node(entry.node) && entry.index >= 1 &&
               entry.index <= log_of(world_.servers[entry.node]).last_index();
    }
    bool operator()(const MessageTarget& message) const {
        const sim::InFlight* found = world_.network.find(message.message);
        return found != nullptr && is_message_visible(visible_, found->message);
    }
    bool operator()(const TimeTarget&) const { return false; }
    bool operator()(const Target& target) const { return std::visit(*this, target); }

    bool operator()(const PartTarget& part) const {
        if (!has_node(part.node)) return false;
        const sim::Server& server = world_.servers[part.node];
        switch (part.part) {
            case NodePart::Node: return true;
            case NodePart::Timer: return visible_.rings;
            case NodePart::Value: return visible_.values && server.up;
            case NodePart::Term: return visible_.terms;
            case NodePart::Votes: return visible_.roles && server.up && server.node.role == raft::Role::Candidate;
            case NodePart::Log: return visible_.logs; // an empty log is shown as text
        }
        return false;
    }

  private:
    bool has_node(raft::NodeId node) const { return node < world_.servers.size(); }

    const VisibleParts& visible_;
    const sim::World& world_;
};

} // namespace

bool is_highlighted(const View& view, const Target& target) {
    const auto* node = std::get_if<NodeTarget>(&target);
    return std::any_of(view.highlighted.begin(), view.highlighted.end(), [&](const auto& highlighted) {
        if (const auto* part = std::get_if<PartTarget>(&highlighted))
            return node != nullptr && part->node == node->node;
        const Target& other = std::get<Target>(highlighted);
        return other == target || (node != nullptr && belongs_to_node(node->node, other));
    });
}

bool is_highlighted(const View& view, raft::NodeId node, NodePart part) {
    return std::any_of(view.highlighted.begin(), view.highlighted.end(), [&](const auto& highlighted) {
        if (const auto* part_target = std::get_if<PartTarget>(&highlighted))
            return *part_target == PartTarget{node, part};
        return part == NodePart::Node && std::get<Target>(highlighted) == Target(NodeTarget{node});
    });
}

bool highlights_logs(const View& view) {
    return std::ranges::any_of(view.highlighted, [](const sim::TextTarget& highlighted) {
        if (const auto* part = std::get_if<PartTarget>(&highlighted)) return part->part == NodePart::Log;
        return std::holds_alternative<EntryTarget>(std::get<Target>(highlighted));
    });
}

bool has_halo(const View& view, const sim::World& world, const Target& target) {
    if (is_hovered_in_sentence(view, world, target)) return true;
    if (view.dim_rest) return false;
    if (const auto* node = std::get_if<NodeTarget>(&target)) return is_highlighted(view, node->node, NodePart::Node);
    return is_highlighted(view, target);
}

bool is_emphasized(const View& view, const sim::World& world, const Target& target) {
    if (!view.dim_rest && view.compared_with == nullptr) return true;
    const bool is_evidence = std::ranges::any_of(view.violation.facts, [&](const ViolationMarks::Fact& fact) {
        return std::ranges::count(fact.targets, target) > 0;
    });
    return is_evidence || is_highlighted(view, target) || is_part_of_subject(view, world, target) ||
           is_hovered_in_sentence(view, world, target) ||
           (view.compared_with != nullptr && sim::differs(world, *view.compared_with, target));
}

bool is_client_message(const raft::Message& message) {
    return message.from == raft::kClientSide || message.to == raft::kClientSide;
}

bool is_message_visible(const VisibleParts& visible, const raft::Message& message) {
    return is_client_message(message) ? visible.clients : visible.messages;
}

bool highlights_anything(const View& view, const sim::World& world) {
    return std::any_of(view.highlighted.begin(), view.highlighted.end(), [&](const auto& highlighted) {
        return std::visit(IsVisible(view.visible, world), highlighted);
    });
}

Theme dimmed_theme(const Theme& theme, float strength) {
    Theme dimmed = theme;
    for (Color* color :
         {&dimmed.surface, &dimmed.sunken, &dimmed.border, &dimmed.link, &dimmed.ring_track, &dimmed.follower,
          &dimmed.candidate, &dimmed.leader, &dimmed.stopped, &dimmed.follower_fill, &dimmed.candidate_fill,
          &dimmed.leader_fill, &dimmed.stopped_fill, &dimmed.client, &dimmed.trouble, &dimmed.entry_border}) {
        *color = mixed(*color, theme.background, strength);
    }
    for (Color& fill : dimmed.terms)
        fill = mixed(fill, theme.background, strength);
    const Color strongest_term =
        std::ranges::min(dimmed.terms, {}, [&](Color fill) { return contrast(theme.text, fill); });
    for (Color* color : {&dimmed.text, &dimmed.muted_text}) {
        *color = dimmed_text_color(*color, theme,
                                   {theme.background, dimmed.surface, dimmed.follower_fill, dimmed.candidate_fill,
                                    dimmed.leader_fill, dimmed.stopped_fill, strongest_term});
    }
    // Coloured text would stand out at any contrast that is still readable.
    dimmed.follower_text = dimmed.candidate_text = dimmed.leader_text = dimmed.client_text = dimmed.trouble_text =
        dimmed.muted_text;
    return dimmed;
}

Theme neutral_theme(const Theme& theme) {
    Theme neutral = theme;
    neutral.follower = neutral.candidate = neutral.leader = theme.muted_text;
    neutral.follower_fill = neutral.candidate_fill = neutral.leader_fill = theme.sunken;
    neutral.follower_text = neutral.candidate_text = theme.muted_text; // leader_text is also used for success
    return neutral;
}

StageThemes stage_themes(const View& view, const sim::World& world) {
    const Theme normal = view.visible.roles ? *view.theme : neutral_theme(*view.theme);
    const bool has_highlight = view.dim_rest && highlights_anything(view, world);
    if (!has_highlight && view.compared_with == nullptr) return {normal, normal, normal};
    return {normal, dimmed_theme(normal, kFaintStrength), dimmed_theme(normal)};
}

} // namespace render
