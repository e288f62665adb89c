// What the predicates of panels and pictures have in common: a phrase together with the place where it is seen.
#pragma once

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "app/framework/text/short_text.h"
#include "app/play/text/target_facts.h"
#include "raft/sim/logs.h"
#include "render/scene/format.h"
#include "render/scene/scene.h"
#include "render/scene/view.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements::panels {

// The item to which a text belongs. A source sets the fields that apply.
struct Place {
    raft::NodeId node = raft::kNobody;
    raft::NodeId peer = raft::kNobody; // the other end of a link
    raft::NodeSet selected = {};
    raft::Index index = 0;
    raft::ClientId client = 0;
    const sim::InFlight* message = nullptr;
    const raft::Disk* disk = nullptr;
    std::string value = {};               // the text beside the phrase in a table
    const sim::World* world = nullptr;    // if not that of the moment
    const sim::World* before = nullptr;   // before an input, or on another branch
    const Recording* recording = nullptr; // of a search, or of another branch
    std::vector<sim::Input> inputs = {};
    sim::Time from = 0; // the period that the text covers
    sim::Time to = 0;
    raft::Rule rule = {};
};

void check(Moment& moment, std::string_view text, const Place& place = {});
// Checks the name, the value and the meaning of each line.
void check(Moment& moment, const std::vector<app::FactLine>& lines, Place place);

// A view with the catalog of markers, and an area in which even their long texts fit.
render::View marker_view();
inline constexpr render::Rect kLargeArea{0, 0, 6000, 4000};
std::vector<render::Text> texts_of(const render::Scene& scene);
// Returns whether the key of the first phrase in the text has this prefix.
bool begins_with_key(const render::Text& text, std::string_view prefix);

template <class T>
const T& required(const T* pointer) {
    if (pointer == nullptr) throw std::logic_error("the text refers to something that does not exist");
    return *pointer;
}

struct Seen {
    const Phrase& said;
    Moment& moment;
    const sim::World& world;
    const Place& place;

    std::uint64_t number(std::string_view name) const { return said.number(name); }
    bool says(std::string_view name, auto number) const { return said.text(name) == std::to_string(number); }
    bool says_time(std::string_view name, sim::Time at) const { return said.text(name) == app::seconds_text(at); }
    bool says_duration(std::string_view name, const auto& duration) const {
        return said.text(name) == render::milliseconds(duration);
    }
    bool value_is(auto number) const { return place.value == std::to_string(number); }
    bool value_names(raft::NodeId id) const { return place.value == app::node_name(id, Moment::catalog()); }
    bool value_answers(bool yes) const { return place.value == Moment::catalog().get(yes ? "app.yes" : "app.no"); }

    const sim::Server& server() const { return world.servers.at(place.node); }
    const raft::Node& node() const { return server().node; }
    const sim::Server& named(std::string_view name = "node") const { return world.servers.at(said.node(name)); }
    const raft::Message& message() const { return required(place.message).message; }
    template <class Body>
    const Body& body() const {
        return std::get<Body>(message().body);
    }
    const sim::Client& client() const { return required(sim::find_client(world, place.client)); }
    const Recording& past() const { return moment.past(); }

    raft::NodeSet nodes_that(auto predicate) const {
        raft::NodeSet nodes;
        for (const sim::Server& server : world.servers) {
            if (predicate(server)) nodes.insert(server.node.id);
        }
        return nodes;
    }
    bool any_node(auto predicate) const { return std::ranges::any_of(world.servers, predicate); }
    bool any_step(auto predicate) const {
        return std::ranges::any_of(past().steps, [&](const auto& step) { return predicate(*step); });
    }
    // Returns the world directly after an input.
    sim::World after(const sim::Input& input) const {
        sim::World next = world;
        sim::apply(next, input);
        return next;
    }
};

// Gives each key its predicate. Keys that share one are separated by spaces.
void add_predicates(Registry& registry,
                    std::initializer_list<std::pair<std::string_view, bool (*)(const Seen&)>> table);

inline bool leads(const sim::Server& server) {
    return server.up && server.node.role == raft::Role::Leader;
}

inline bool runs_as_leader(const sim::Server& server) {
    return leads(server) && !server.paused;
}

inline bool holds(const raft::Log& log, raft::Index index, const raft::Entry& entry) {
    return index >= 1 && index <= log.last_index() && log.at(index) == entry;
}

// Returns the newest configuration in the node's log up to an index.
raft::Configuration members_by_log(const sim::Server& server, raft::Index until = ~raft::Index{0});

// Whether a node knows now that the entry is committed, and whether one has ever known it.
bool is_known_committed(const Seen& seen, raft::Index index, const raft::Entry& entry);
bool was_committed(const Seen& seen, raft::Index index, const raft::Entry& entry);

// Returns whether the text, such as "A B | C", lists groups that are connected within and cut off from each other.
bool describes_groups(const std::string& text, const sim::World& world);
int count_cuts(const sim::World& world);

} // namespace app_tests::statements::panels
