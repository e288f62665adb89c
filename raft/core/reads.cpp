#include "raft/core/reads.h"

#include <algorithm>
#include <utility>

#include "raft/core/client.h"
#include "raft/core/log_messages.h"

namespace raft {
namespace {

bool goes_to_follower(const Message& message) {
    return std::holds_alternative<AppendEntries>(message.body) || std::holds_alternative<InstallSnapshot>(message.body);
}

bool refuses_term(const Message& reply) {
    if (const auto* entries = std::get_if<AppendEntriesReply>(&reply.body)) return entries->refuses_term();
    const auto& snapshot = std::get<InstallSnapshotReply>(reply.body);
    return snapshot.match_index == 0 && snapshot.next_part == 0;
}

void tell_read(const Node& node, NodeEventKind kind, const WaitingRead& read, Effects& out) {
    const Entry asked{node.current_term, {Op::Get, 0}, read.client, read.request};
    out.tell_entry(kind, node.current_term, 0, asked, kind == NodeEventKind::AnswersRead ? node.machine.value : 0);
}

void answer_read(const Node& node, const WaitingRead& read, Effects& out) {
    tell_read(node, NodeEventKind::AnswersRead, read, out);
    out.send(node.id, kClientSide, node.current_term,
             ClientReply{.client = read.client,
                         .request = read.request,
                         .outcome = Outcome::Done,
                         .leader = node.id,
                         .result = node.machine.value});
}

// Until the leader has committed an entry of its own term it waits for that, and then for a majority.
bool is_confirmed(const Node& node, const WaitingRead& read, Effects& out) {
    if (!has_committed_own_entry(node)) {
        return out.judge(Rule::ReadByAsking, false,
                         {{Fact::CommitIndex, node.commit_index}, {Fact::CurrentTerm, node.current_term}});
    }
    const Quorum heard = node.configuration.quorum(heard_since(node, read.round));
    return out.judge(Rule::ReadByAsking, heard.is_reached() && node.last_applied >= read.index,
                     {{Fact::Answered, heard.agree}, needed_for(node, heard), {Fact::EntryIndex, read.index}});
}

// A client waits for one answer at a time. If it asks again, its request has waited since it came first.
const WaitingRead& keep(Node& node, const ClientRequest& request) {
    std::vector<WaitingRead>& waiting = node.reads.waiting;
    const auto same = std::ranges::find(waiting, request.client, &WaitingRead::client);
    if (same != waiting.end() && same->request >= request.request) return *same;
    if (same != waiting.end()) waiting.erase(same);
    return waiting.emplace_back(WaitingRead{.client = request.client,
                                            .request = request.request,
                                            .index = has_committed_own_entry(node) ? node.commit_index : 0,
                                            .round = node.reads.round + 1});
}

void answer_reads(Node& node, Effects& out) {
    std::vector<WaitingRead> left;
    for (WaitingRead& read : std::exchange(node.reads.waiting, {})) {
        if (read.index == 0 && has_committed_own_entry(node)) read.index = node.commit_index;
        if (is_confirmed(node, read, out)) {
            answer_read(node, read, out);
        } else {
            left.push_back(read);
        }
    }
    node.reads.waiting = std::move(left);
}

void number_messages(Node& node, const Event& event, Effects& out) {
    if (node.role == Role::Leader && std::ranges::any_of(out.messages, goes_to_follower)) ++node.reads.round;
    const auto* received = std::get_if<Received>(&event);
    for (Message& message : out.messages) {
        if (goes_to_follower(message)) message.round = node.reads.round;
        if (answers_leader(message.body) && received != nullptr) message.round = received->message.round;
    }
}

} // namespace

bool trusts_lease(const Node& leader) {
    return !leader.reads.lease_over && has_committed_own_entry(leader);
}

bool has_committed_own_entry(const Node& leader) {
    return committed_term(leader) == leader.current_term;
}

NodeSet heard_since(const Node& leader, Round round) {
    NodeSet nodes{leader.id};
    for (NodeId peer = 0; peer < leader.options.nodes; ++peer) {
        if (leader.reads.answered[peer] >= round) nodes.insert(peer);
    }
    return nodes;
}

bool take_read(Node& node, const Received& event, const ClientRequest& request, Effects& out) {
    if (node.role != Role::Leader || request.command.op != Op::Get || hands_over(node)) return false;
    const RuleSet additions = node.options.additions;
    if (additions.contains(Rule::ReadByLease) &&
        out.judge(Rule::ReadByLease, event.lease && trusts_lease(node), {{Fact::CurrentTerm, node.current_term}})) {
        answer_read(node, {.client = request.client, .request = request.request}, out);
        return true;
    }
    if (!additions.contains(Rule::ReadByAsking)) return false;
    const WaitingRead read = keep(node, request);
    if (is_confirmed(node, read, out)) return true; // at the end of the step: it needs nobody else
    tell_read(node, NodeEventKind::TakesRead, read, out);
    if (node.log.last_term() != node.current_term) {
        append_own(node, {Op::Nothing, 0}, out);
        spread_entry(node, out);
    } else {
        send_at_once(node, out);
    }
    return true;
}

void count_answer(Node& leader, const Message& reply) {
    if (leader.role != Role::Leader) return; // one that led may count replies where that rule is switched off
    // The rounds begin anew in each term. A refusal of an earlier term's message carries this term, but repeats a round
    // of that one.
    if (refuses_term(reply)) return;
    Round& newest = leader.reads.answered[reply.from];
    newest = std::max(newest, reply.round);
}

void finish_reads(Node& node, const Event& event, Effects& out) {
    if (!reads_without_entries(node.options)) return;
    if (!node.reads.waiting.empty()) answer_reads(node, out);
    number_messages(node, event, out);
}

void refuse_reads(Node& node, Effects& out) {
    for (const WaitingRead& read : std::exchange(node.reads, {}).waiting) {
        out.judge(Rule::AppendOnlyAsLeader, false, {{Fact::Leader, node.leader}});
        out.keep_to(Rule::AppendOnlyAsLeader); // there is no entry that it could append
        out.tell(NodeEventKind::RedirectsClient, node.current_term, node.leader);
        out.send(node.id, kClientSide, node.current_term,
                 ClientReply{.client = read.client,
                             .request = read.request,
                             .outcome = Outcome::NotLeader,
                             .leader = node.leader,
                             .result = 0});
    }
}

} // namespace raft
