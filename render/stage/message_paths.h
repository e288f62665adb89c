// The paths along which messages travel, between two nodes and between a client and a node.
#pragma once

#include <optional>
#include <vector>

#include "raft/core/message.h"
#include "render/stage/client_picture.h"
#include "render/stage/node_layout.h"

namespace render {

// The path of a message between two nodes: along their link, with a bend around other nodes.
struct LinkPath {
    Point from;
    Point to;
    Point bulge; // offset of the middle from the straight line

    Point at(float fraction) const; // `fraction`: 0 at the sender's ring, 1 at the receiver's
    Point heading(float fraction) const;
};

// Returns a path slightly to the right of the link, which is the side on which messages pass oncoming ones.
LinkPath link_path(raft::NodeId from, raft::NodeId to, const StageLayout& layout);

// Returns the path of a message that is lost after `fraction` of the full path. The cross of a cut link is on the link
// itself, so a path that bends around a node is changed to end there. Returns nullopt if the full path applies, because
// it is straight or a node covers the cross.
std::optional<LinkPath> path_to_cut_marker(const LinkPath& full_path, float fraction, raft::NodeId from,
                                           raft::NodeId to, const StageLayout& layout);

// The path of a message between a client and a node: a polyline from the client's circle to the node's ring. There is
// no link to follow, so it avoids nodes and text.
class ClientPath {
  public:
    explicit ClientPath(std::vector<Point> points);

    struct Sample {
        Point at;
        Point heading;        // unit vector towards the node
        float since_bend = 0; // pixels since the last bend
        float until_bend = 0; // pixels to the next bend
    };
    Sample sample(float fraction) const; // 0 at the client, 1 at the node
    float length() const { return length_; }

  private:
    std::vector<Point> points_;
    float length_ = 0;
};

struct Surroundings {
    Rect area;
    Rect caption; // of a partition; empty if there is none
};

// Returns the shortest path that avoids all text and all other nodes and clients, or a straight line if there is none.
ClientPath client_path_to(Point client, raft::NodeId node, const Surroundings& surroundings, const StageLayout& layout,
                          const std::vector<ClientPosition>& clients);

} // namespace render
