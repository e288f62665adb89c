// The caption of a split vote counts the votes rightly. Other captions repeat the sentences of events.
#include <algorithm>

#include "app/play/text/caption_text.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

void check_split_votes(Moment& moment) {
    for (const auto& step : moment.past().steps) {
        const std::optional<raft::Term> term = app::split_term(step->world);
        if (!term) continue;
        const app::Caption caption = app::caption_of_split_vote(step->world, *term, Moment::catalog());
        moment.check(caption.text, {.world = &step->world, .detail = *term});
        moment.check(caption.note, {.world = &step->world, .detail = *term});
    }
}

// Returns the nodes that have granted their vote, up to the time of the world.
raft::NodeSet recorded_voters(const Context& context, raft::NodeId candidate) {
    raft::NodeSet voters{candidate};
    for (const Event& event : context.moment.past().between(0, context.world.now)) {
        if (!event.is(raft::NodeEventKind::GrantsVote)) continue;
        const raft::NodeEvent& vote = event.as<Acted>()->event;
        const bool is_undone_by_crash = context.world.servers[event.node].node.current_term < vote.term;
        if (vote.peer == candidate && vote.term == context.detail<raft::Term>() && !is_undone_by_crash)
            voters.insert(event.node);
    }
    return voters;
}

const Registration kCaptions([](Registry& registry) {
    registry.source("captions of split votes", check_split_votes);
    registry.statement("caption.split_vote", [](const Phrase& said, const Context& context) {
        int candidates = 0;
        for (const sim::Server& server : context.world.servers) {
            const raft::Node& node = server.node;
            if (!server.up || node.role == raft::Role::Follower || node.current_term != said.number("term")) continue;
            if (node.configuration.quorum(recorded_voters(context, node.id)).is_reached()) return false;
            ++candidates;
        }
        return candidates > 1;
    });
    registry.statement("caption.voters", [](const Phrase& said, const Context& context) {
        return said.nodes("nodes").without(recorded_voters(context, said.node("node"))).empty();
    });
    registry.labels({"caption.cited"});
    registry.general_texts({"caption.heartbeats", "caption.next_election", "caption.rings"});
});

} // namespace
} // namespace app_tests::statements
