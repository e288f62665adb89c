#include "render/stage/message_outline.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>
#include <vector>

namespace render {
namespace {

// In em, between the outlines of two messages.
constexpr float kPassingGap = 0.25F; // while they are side by side
constexpr float kSwerveEnd = 0.8F;   // along their path; leaves space for the arrowheads
constexpr float kSwerveStart = 2.6F;

Point right_of(const MessageOutline& message) {
    return {-message.position.heading.y, message.position.heading.x};
}

// Returns how far `message` moves to its right because of `oncoming`; negative if it moves to its left.
float swerve_distance(const MessageOutline& message, const MessageOutline& oncoming, float em) {
    const Point ahead = message.position.heading;
    const Point right = right_of(message);
    const Point offset = message.position.at - oncoming.position.at;
    const float gap_ahead = std::abs(dot(offset, ahead)) - message.extent(ahead) - oncoming.extent(ahead);
    const float closeness = std::clamp((kSwerveStart - gap_ahead / em) / (kSwerveStart - kSwerveEnd), 0.0F, 1.0F);
    const float widths = message.extent(right) + oncoming.extent(right);
    const float missing = std::max(0.0F, widths + kPassingGap * em - std::abs(dot(offset, right)));
    // The larger message moves further. Paths that bend around a node may have changed sides.
    const float swerve = closeness * missing * message.extent(right) / widths;
    return dot(offset, right) < 0 ? -swerve : swerve;
}

} // namespace

float MessageOutline::extent(Point towards) const {
    return is_disc ? half_size.x : half_size.x * std::abs(towards.x) + half_size.y * std::abs(towards.y);
}

Point MessageOutline::front() const {
    const Point ahead = position.heading;
    if (is_disc) return position.at + ahead * half_size.x;
    return position.at + ahead * (1 / std::max(std::abs(ahead.x) / half_size.x, std::abs(ahead.y) / half_size.y));
}

void pass_oncoming(std::span<MessageOutline> messages, float em) {
    // These are copies, so that every message reacts to where the others were before any of them moved.
    std::map<std::pair<raft::NodeId, raft::NodeId>, std::vector<MessageOutline>> by_direction;
    for (const MessageOutline& message : messages) {
        const raft::Message& content = message.position.message->message;
        // The path of a client winds between texts, and has no space at its sides.
        if (!is_client_message(content) && !message.position.just_lost)
            by_direction[{content.from, content.to}].push_back(message);
    }
    for (MessageOutline& message : messages) {
        const raft::Message& content = message.position.message->message;
        const auto opposite = by_direction.find({content.to, content.from});
        if (opposite == by_direction.end()) continue;
        float swerve = 0;
        for (const MessageOutline& oncoming : opposite->second) {
            const float needed = swerve_distance(message, oncoming, em);
            if (std::abs(needed) > std::abs(swerve)) swerve = needed;
        }
        message.position.at = message.position.at + right_of(message) * swerve;
    }
}

} // namespace render
