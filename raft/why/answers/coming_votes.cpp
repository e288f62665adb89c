#include "raft/why/answers/coming_votes.h"

namespace why {

bool answers_election(const raft::RequestVoteReply& reply, raft::Term sent_in, raft::Term asked_in) {
    if (sent_in != asked_in) return sent_in > asked_in && !reply.vote_granted;
    // In the candidate's own term nobody refuses it because of that term.
    return reply.refused_by != raft::Rule::VoteOnlyInCurrentTerm;
}

std::optional<Coming> coming_request(const sim::World& world, const raft::Node& candidate, raft::NodeId voter) {
    return find_coming(world, [&](const raft::Message& one) {
        return one.from == candidate.id && one.to == voter && one.term == candidate.current_term &&
               std::holds_alternative<raft::RequestVote>(one.body);
    });
}

std::optional<Coming> coming_reply(const sim::World& world, const raft::Node& candidate, raft::NodeId voter) {
    return find_coming(world, [&](const raft::Message& one) {
        const auto* reply = std::get_if<raft::RequestVoteReply>(&one.body);
        if (reply == nullptr || one.from != voter || one.to != candidate.id) return false;
        return answers_election(*reply, one.term, candidate.current_term);
    });
}

bool is_vote_coming(const sim::World& world, const raft::Node& candidate, raft::NodeId voter) {
    const auto reply = coming_reply(world, candidate, voter);
    return reply && std::get<raft::RequestVoteReply>(reply->message->body).vote_granted;
}

} // namespace why
