#include "render/stage/message_positions.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <deque>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "raft/core/message.h"
#include "raft/sim/cuts.h"
#include "render/scene/burst_filter.h"
#include "render/scene/draw.h"
#include "render/stage/message_paths.h"

namespace render {

namespace {

constexpr float kGlideDistance = 0.336F; // the fraction of its path that a new message covers while time stands still

// The fraction of its path that a message has travelled in simulated time.
float progress_of(const sim::InFlight& message, sim::Time now) {
    const sim::Progress progress = sim::progress_at(message, now);
    const sim::Time duration = progress.elapsed + progress.remaining;
    if (duration <= 0) return message.due == sim::kNever ? 0 : 1;
    return static_cast<float>(static_cast<double>(progress.elapsed) / static_cast<double>(duration));
}

// Returns whether the message was frozen at the start of its path. This stays true when manual mode ends, so that the
// message does not jump then.
bool is_sent_in_manual_mode(const sim::InFlight& message) {
    return message.progress.elapsed == 0 && (message.due == sim::kNever || message.progress.remaining > 0);
}

// Returns how much of its glide (see motion.h) a message has completed, 0 to 1.
float glide_progress(const sim::InFlight& message, sim::Time now, const PathContext& context) {
    if (context.motion == nullptr) return is_sent_in_manual_mode(message) ? 1 : 0;
    const Pause& pause = context.motion->pause;
    if (message.sent <= pause.settled_until || message.id < pause.first_new_message) return 1;
    double progress = 0;
    if (message.sent <= pause.at) progress = context.reduced_motion ? 1 : pause.seconds / kGlideSeconds;
    if (is_sent_in_manual_mode(message))
        progress = std::max(progress, static_cast<double>(now - message.sent) / kDepartureTime);
    // The glide slows down towards its end.
    const auto remaining = static_cast<float>(std::max(0.0, 1 - progress));
    return 1 - remaining * remaining;
}

// Returns where a message is drawn. The further it has travelled, the less it glides. So messages keep their order, and
// none seems to arrive before it does.
float glided_progress(const sim::InFlight& message, sim::Time now, float glide) {
    const float progress = progress_of(message, now);
    return progress + glide * std::max(0.0F, kGlideDistance - progress / 2);
}

float approach_progress(const sim::InFlight& message, sim::Time now, const PathContext& context) {
    return context.motion == nullptr ? 0 : context.motion->approach_progress(MessageTarget{message.id}, now);
}

constexpr float kEndGap = 1.1F; // in em; minimum distance of a waiting message from its sender and receiver

// A message that waits in manual mode. Both directions of a link count as one path.
struct WaitingMessage {
    std::pair<std::size_t, std::size_t> endpoints;
    float length = 0;         // of the path in pixels
    float offset = 0;         // distance from the start of the path in pixels
    bool is_reversed = false; // its sender is at the end of the path
    float presence = 1;       // 0 to 1; it needs less space while it comes or goes, so that its neighbors move smoothly
};

std::size_t message_endpoint(raft::NodeId node) {
    return std::min<std::size_t>(node, raft::kMaxNodes); // all clients count as one endpoint
}

// Spreads out the messages on one path, as far as its length allows.
void space_out(std::span<WaitingMessage*> on_path, float em) {
    constexpr float kPitch = 2.2F; // em; a reply with its arrowhead
    std::ranges::stable_sort(on_path, {}, [](const WaitingMessage* message) { return message->offset; });
    const float length = on_path.front()->length;
    float count = 0;
    for (const WaitingMessage* message : on_path)
        count += message->presence;
    const float gaps = std::max(count - 1, 1.0F);
    const float end_gap = std::min(kEndGap * em, length / 2);
    const float pitch = std::min(kPitch * em, (length - 2 * end_gap) / gaps);
    // Push the messages apart towards the end of the path, and then push back those that went too far.
    float min_distance = end_gap;
    for (WaitingMessage* message : on_path) {
        message->offset = std::max(message->offset, min_distance);
        min_distance = message->offset + pitch * message->presence;
    }
    float max_distance = length - end_gap;
    for (auto message = on_path.rbegin(); message != on_path.rend(); ++message) {
        (*message)->offset = std::min((*message)->offset, max_distance);
        max_distance = (*message)->offset - pitch * (*message)->presence;
    }
}

void space_out(std::vector<WaitingMessage>& waiting, float em) {
    std::vector<WaitingMessage*> sorted;
    sorted.reserve(waiting.size());
    for (WaitingMessage& message : waiting)
        sorted.push_back(&message);
    std::ranges::stable_sort(sorted, {}, [](const WaitingMessage* message) { return message->endpoints; });
    for (auto first = sorted.begin(); first != sorted.end();) {
        const auto end = std::find_if(first, sorted.end(), [&](const WaitingMessage* message) {
            return message->endpoints != (*first)->endpoints;
        });
        space_out(std::span(first, end), em);
        first = end;
    }
}

// Returns the fraction of the path at which a message is lost. It depends on the partition at the time of sending, so
// cutting or restoring links later does not move the message.
float fraction_where_lost(const sim::InFlight& message, const PathContext& context) {
    const auto cuts = std::ranges::find(context.cuts, message.groups, &PartitionCuts::groups);
    constexpr float kHalf = 0.5F;
    if (is_client_message(message.message) || cuts == context.cuts.end()) return kHalf;
    return cuts->positions.fraction(message.message.from, message.message.to);
}

// A message that was lost in flight stays visible, as a cross, until it would have arrived. In manual mode, where that
// time is unknown, it stays until the next input, which advances the clock.
bool is_loss_visible(const sim::RecentLosses& losses, const sim::InFlight& message, sim::Time now) {
    return now <= (message.due == sim::kNever ? losses.at : message.due);
}

// Computes each path between a client and a node at most once.
class ClientPathCache {
  public:
    ClientPathCache(const PathContext& context, const StageLayout& layout, const std::vector<ClientPosition>& clients)
        : context_(context), layout_(layout), clients_(clients) {}

    // Null if the message is between two nodes.
    const ClientPath* get(const raft::Message& message) {
        if (!is_client_message(message)) return nullptr;
        return &get(raft::client_of(message), message.from == raft::kClientSide ? message.to : message.from);
    }

  private:
    const ClientPath& get(raft::ClientId client, raft::NodeId node) {
        for (const auto& [key, path] : paths_) {
            if (key == std::pair(client, node)) return path;
        }
        paths_.emplace_back(std::pair(client, node),
                            client_path_to(client_point(clients_, layout_, client), node,
                                           {context_.area, context_.caption}, layout_, clients_));
        return paths_.back().second;
    }

    const PathContext& context_;
    const StageLayout& layout_;
    const std::vector<ClientPosition>& clients_;
    std::deque<std::pair<std::pair<raft::ClientId, raft::NodeId>, ClientPath>> paths_;
};

// Computes each path between two nodes at most once.
class LinkPathCache {
  public:
    explicit LinkPathCache(const StageLayout& layout) : layout_(layout) {}

    const LinkPath& get(raft::NodeId from, raft::NodeId to) {
        std::optional<LinkPath>& path = paths_[from][to];
        if (!path) path = link_path(from, to, layout_);
        return *path;
    }

  private:
    const StageLayout& layout_;
    std::array<std::array<std::optional<LinkPath>, raft::kMaxNodes>, raft::kMaxNodes> paths_;
};

// Positions the message at a fraction of `client_path`, or of `path` if it travels between two nodes.
void set_position(MessagePosition& position, float fraction, const ClientPath* client_path, const LinkPath& path) {
    if (client_path == nullptr) {
        position.at = path.at(fraction);
        position.heading = path.heading(fraction);
        position.since_bend = distance(path.from, position.at);
        return;
    }
    const bool from_client = position.message->message.from == raft::kClientSide;
    const ClientPath::Sample sample = client_path->sample(from_client ? fraction : 1 - fraction);
    position.at = sample.at;
    position.heading = from_client ? sample.heading : sample.heading * -1;
    position.since_bend = from_client ? sample.since_bend : sample.until_bend;
}

// Returns whether the message waits on its path for the user to deliver it.
bool waits_for_delivery(const sim::InFlight& message) {
    return !message.lost && message.due == sim::kNever;
}

class MessagePlacer {
  public:
    MessagePlacer(const sim::World& world, const StageLayout& layout, const std::vector<ClientPosition>& clients,
                  const PathContext& context)
        : world_(world),
          layout_(layout),
          context_(context),
          client_paths_(context, layout, clients),
          link_paths_(layout) {}

    std::vector<MessagePosition> place_all() {
        std::vector<const sim::InFlight*> in_flight;
        BurstFilter bursts;
        const auto is_drawn = [&](const sim::InFlight& sent) {
            return bursts.passes(sent.message.from, sent.message.to, sent.sent);
        };
        for (const sim::InFlight* message : world_.network.in_flight()) {
            if (is_drawn(*message)) in_flight.push_back(message);
        }
        std::vector<WaitingMessage> waiting;
        for (const sim::InFlight* message : in_flight) {
            if (waits_for_delivery(*message)) waiting.push_back(as_waiting(*message));
        }
        space_out(waiting, layout_.em);

        std::vector<MessagePosition> placed;
        placed.reserve(in_flight.size());
        std::size_t next_waiting = 0;
        for (const sim::InFlight* message : in_flight) {
            if (waits_for_delivery(*message)) {
                placed.push_back(place_waiting(*message, waiting[next_waiting]));
                ++next_waiting;
            } else {
                placed.push_back(place_moving(*message));
            }
        }
        for (const sim::InFlight& message : world_.losses.messages) {
            if (is_loss_visible(world_.losses, message, world_.now) && is_drawn(message))
                placed.push_back(place_just_lost(message));
        }
        return placed;
    }

  private:
    LinkPath link_of(const raft::Message& content) {
        return is_client_message(content) ? LinkPath{} : link_paths_.get(content.from, content.to);
    }

    float path_length(const raft::Message& content) {
        if (const ClientPath* client_path = client_paths_.get(content)) return client_path->length();
        const LinkPath& path = link_paths_.get(content.from, content.to);
        return distance(path.from, path.to);
    }

    // Returns how much of a full glide the message makes. The long path of an answer to a client passes other nodes,
    // and the answer would seem to come from the one beside which it rests.
    float glide_share(const raft::Message& content) {
        constexpr float kAnswerGlide = 1.8F; // em
        if (content.to != raft::kClientSide) return 1;
        return std::min(1.0F, kAnswerGlide * layout_.em / (kGlideDistance * std::max(path_length(content), 1.0F)));
    }

    // Returns where the message would wait if it were alone on its path.
    WaitingMessage as_waiting(const sim::InFlight& message) {
        const raft::Message& content = message.message;
        const bool is_reversed = content.from > content.to;
        const float glide = glide_progress(message, world_.now, context_);
        const bool starts_at_sender = is_sent_in_manual_mode(message);
        const float progress =
            glided_progress(message, world_.now, (starts_at_sender ? 1 : glide) * glide_share(content));
        const float departure = starts_at_sender ? glide : 1;
        const float length = path_length(content);
        return {.endpoints = std::minmax({message_endpoint(content.from), message_endpoint(content.to)}),
                .length = std::max(length, 1.0F),
                .offset = (is_reversed ? 1 - progress : progress) * length,
                .is_reversed = is_reversed,
                .presence = departure * (1 - approach_progress(message, world_.now, context_))};
    }

    // Fills in everything that set_position() does not.
    MessagePosition without_coordinates(const sim::InFlight& message) {
        const float glide = glide_progress(message, world_.now, context_) * glide_share(message.message);
        const float approach = approach_progress(message, world_.now, context_);
        return {.message = &message,
                .at = {},
                .heading = {},
                .progress = std::lerp(glided_progress(message, world_.now, glide), 1.0F, approach),
                .is_waiting = message.due == sim::kNever};
    }

    // The message glides from its sender to where it waits, and later flies on to its receiver.
    MessagePosition place_waiting(const sim::InFlight& message, const WaitingMessage& waiting) {
        const float offset = waiting.offset / waiting.length;
        float fraction = waiting.is_reversed ? 1 - offset : offset;
        if (is_sent_in_manual_mode(message)) fraction *= glide_progress(message, world_.now, context_);
        fraction = std::lerp(fraction, 1.0F, approach_progress(message, world_.now, context_));
        MessagePosition position = without_coordinates(message);
        set_position(position, fraction, client_paths_.get(message.message), link_of(message.message));
        return position;
    }

    // A message that will be lost travels only as far as the point of its loss.
    MessagePosition place_moving(const sim::InFlight& message) {
        const raft::Message& content = message.message;
        const ClientPath* client_path = client_paths_.get(content);
        LinkPath path = link_of(content);
        MessagePosition position = without_coordinates(message);
        float fraction = position.progress;
        position.is_lost_on_restored_link = sim::is_lost_on_restored_link(world_, message);
        if (message.lost) {
            const float loss_at = fraction_where_lost(message, context_);
            std::optional<LinkPath> shortened_path;
            if (client_path == nullptr)
                shortened_path = path_to_cut_marker(path, loss_at, content.from, content.to, layout_);
            if (shortened_path) {
                path = *shortened_path;
            } else {
                fraction *= loss_at;
            }
        }
        set_position(position, fraction, client_path, path);
        return position;
    }

    MessagePosition place_just_lost(const sim::InFlight& message) {
        const raft::Message& content = message.message;
        const float glide = glide_progress(message, world_.losses.at, context_);
        MessagePosition position{
            .message = &message, .progress = glided_progress(message, world_.losses.at, glide), .just_lost = true};
        // A message that had not left yet must not be drawn on its sender.
        const float min_distance = kEndGap * layout_.em;
        const float min_fraction = min_distance / std::max(path_length(content), min_distance);
        set_position(position, std::max(position.progress, min_fraction), client_paths_.get(content), link_of(content));
        return position;
    }

    const sim::World& world_;
    const StageLayout& layout_;
    const PathContext& context_;
    ClientPathCache client_paths_;
    LinkPathCache link_paths_;
};

} // namespace

std::vector<MessagePosition> place_messages(const sim::World& world, const StageLayout& layout,
                                            const std::vector<ClientPosition>& clients, const PathContext& context) {
    return MessagePlacer(world, layout, clients, context).place_all();
}

} // namespace render
