// The caption of a run in which nothing new happens. It says how things stand.
#pragma once

#include "app/play/text/caption_text.h"
#include "raft/why/story/status.h"

namespace app {

// Returns the running followers whose disks have lost entries that this leader knows them to have acknowledged.
raft::NodeSet followers_with_lost_entries(const sim::World& world, raft::NodeId leader);

// `status` must be one of this world.
Caption caption_of_status(const why::Status& status, const sim::World& world, const render::Catalog& catalog);

// Also describes an imported trace, of which only the leader is known.
Caption caption_of_cluster(const history::History& history, const sim::World& world, const render::Catalog& catalog);

// Says how many nodes this one reaches, and whether they are a majority. Empty if it does not count itself.
std::string reach_text(const sim::World& world, raft::NodeId node, const render::Catalog& catalog);

} // namespace app
