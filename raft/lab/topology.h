// Where the settings put the nodes of a trial, and which of them are down or slow.
#pragma once

#include <vector>

#include "raft/lab/settings.h"

namespace lab::inline abi::detail {

class Topology {
  public:
    // No setting may exceed its Settings::max_of().
    explicit Topology(const Settings& settings) : settings_(settings) {
        // Nodes are assigned to the regions in turn, so node r - 1 is the first of region r.
        const auto first = static_cast<raft::NodeId>(settings[Setting::LeaderRegion] - 1);
        const auto running = settings[Setting::Nodes] - settings[Setting::Down];
        running_.push_back(first);
        for (raft::NodeId node = 0; node < static_cast<raft::NodeId>(settings[Setting::Nodes]); ++node) {
            if (node == first) continue;
            if (std::ssize(running_) >= running - settings[Setting::Slow]) slow_.insert(node);
            if (std::ssize(running_) < running) {
                running_.push_back(node);
            } else {
                down_.push_back(node);
            }
        }
    }

    // The node that starts the first election.
    raft::NodeId leader() const { return running_.front(); }
    // The leader comes first, and the slow nodes come last.
    const std::vector<raft::NodeId>& running() const { return running_; }
    const std::vector<raft::NodeId>& down() const { return down_; }

    // Returns what regions and slow nodes add to the latency of a link.
    sim::Time extra_latency(raft::NodeId a, raft::NodeId b) const {
        const bool is_slow = slow_.contains(a) || slow_.contains(b);
        return std::abs(position(a) - position(b)) + (is_slow ? settings_[Setting::SlowBy] : 0);
    }

  private:
    // The regions lie on a line. Returns the latency from region 1 to the node's region.
    sim::Time position(raft::NodeId node) const {
        constexpr std::array kDistances{0, 1, 3}; // in multiples of Setting::Distance
        return kDistances[static_cast<std::size_t>(node % settings_[Setting::Regions])] * settings_[Setting::Distance];
    }

    Settings settings_;
    std::vector<raft::NodeId> running_;
    std::vector<raft::NodeId> down_;
    raft::NodeSet slow_;
};

} // namespace lab::inline abi::detail
