// Name and value lines for the objects in the picture, and for the changes that a step made to a node.
#pragma once

#include <string>
#include <vector>

#include "raft/history/operations.h"
#include "raft/sim/world.h"
#include "raft/why/causes/changes.h"
#include "render/scene/catalog.h"
#include "render/scene/scene.h"

namespace app {

// One property of an object in the picture.
struct FactLine {
    std::string name;
    std::string value;
    std::string meaning = {}; // explains the name; may be empty
};

// Names one end of a message. `client` matters only if `node` is kClientSide.
std::string node_or_client_name(raft::NodeId node, raft::ClientId client, const render::Catalog& catalog);

// "SET 5 (term 1), ADD 2 (term 3)". A long list is cut short.
std::string entries_fact(const raft::LogSlice& entries, const render::Catalog& catalog);

// Returns the title of a target: "Node C", "Link A – C", "AppendEntries C → D".
std::string title_of(const render::Target& target, const sim::World& world, const render::Catalog& catalog);
std::string title_of(const raft::Message& message, const render::Catalog& catalog);

// Returns no lines if the target no longer exists, for example a message that has arrived.
std::vector<FactLine> facts_of(const render::Target& target, const sim::World& world, const render::Catalog& catalog);

// `is_complete` is true if all fields are known, which may not be so in an imported trace.
std::vector<FactLine> message_fields(const raft::Message& message, bool is_complete, const render::Catalog& catalog);

// Describes a client's request and its result. `has_ended` is true if the request has ended by the displayed time.
std::vector<FactLine> operation_facts(const history::Operation& operation, bool has_ended,
                                      const render::Catalog& catalog);

// The changes that one step made to a node, field by field, with the paper's names: "currentTerm 1 → 2".
// Empty if nothing changed.
std::vector<FactLine> node_change_lines(const why::Change& change, const render::Catalog& catalog);

// Removes the lines about fields that an imported trace does not report for the node. `at` is the time of the change.
void remove_unknown(const sim::World& world, raft::NodeId node, sim::Time at, std::vector<FactLine>& lines);

} // namespace app
