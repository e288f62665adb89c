// For each reason text, a check of whether the reason is true.
#include <algorithm>
#include <sstream>
#include <tuple>

#include "raft/core/message.h"
#include "tests/app/text/sentence_parser.h"

namespace app_tests {
namespace {

using raft::Index;
using raft::Role;
using raft::Term;

bool matches_message_term(const SentenceContext& context, const Values& values) {
    return context.message != nullptr && context.message->term == values.number("term");
}

// Parses "ends with entry 3 of term 2" into index and term, and "is empty" into 0 and 0.
std::optional<std::pair<Index, Term>> parse_log_end(const std::string& text) {
    if (text == "is empty") return std::pair<Index, Term>{0, 0};
    const auto values = parse_sentence("ends with entry {index} of term {term}", text);
    if (!values || values->number("index") == 0) return std::nullopt;
    return std::pair<Index, Term>{values->number("index"), values->number("term")};
}

// Returns whether the candidate's log is at least as up to date, or nullopt if the sentence misstates the end of either
// log.
std::optional<bool> is_candidate_log_up_to_date(const SentenceContext& context, const Values& values) {
    const auto* request = context.received<raft::RequestVote>();
    const auto candidate_end = parse_log_end(values.text("candidate_end"));
    const auto voter_end = parse_log_end(values.text("own_end"));
    if (request == nullptr || !candidate_end || !voter_end) return std::nullopt;
    const raft::Log& log = context.before.log;
    if (*candidate_end != std::pair(request->last_log_index, request->last_log_term)) return std::nullopt;
    if (*voter_end != std::pair(log.last_index(), log.last_term())) return std::nullopt;
    return std::tuple(candidate_end->second, candidate_end->first) >= std::tuple(voter_end->second, voter_end->first);
}

bool previous_entry_matches(const SentenceContext& context, const Values& values) {
    const auto* request = context.received<raft::AppendEntries>();
    return request != nullptr && request->prev_log_index == values.number("prev_index") &&
           request->prev_log_term == values.number("prev_term") && values.number("prev_index") > 0 &&
           term_at(context.before.log, values.number("prev_index")) == values.number("prev_term");
}

bool begins_at_the_start(const SentenceContext& context, const Values&) {
    const auto* request = context.received<raft::AppendEntries>();
    return request != nullptr && request->prev_log_index == 0;
}

// Checks that the leader counts exactly `count` replicas of the entry. With all rules enabled, an entry of the leader's
// term must also still be on the disk of each counted node that is in that term.
bool stored_by(const SentenceContext& context, std::uint64_t count, Index index) {
    const raft::Node& leader = context.after();
    std::uint64_t known = 0;
    for (sim::NodeId node = 0; node < context.world.node_count(); ++node) {
        if (leader.match_index[node] < index) continue;
        ++known;
        if (!context.all_rules_enabled() || term_at(leader.log, index) != leader.current_term) continue;
        const raft::Log& disk = context.world.servers[node].disk.log;
        if (context.world.servers[node].disk.current_term == leader.current_term &&
            term_at(disk, index) != term_at(leader.log, index))
            return false;
    }
    return known == count;
}

bool needed_is_majority(const SentenceContext& context, const Values& values) {
    return values.number("needed") == static_cast<std::uint64_t>(raft::majority_of(context.world.node_count()));
}

bool matches_entry_term(const SentenceContext& context, const Values& values) {
    return term_at(context.after().log, values.number("index")) == values.number("entry_term");
}

bool names_replicas(const SentenceContext& context, const Values& values) {
    std::istringstream names(values.text("who_stores"));
    std::uint64_t count = 0;
    for (std::string name; names >> name; ++count) {
        if (name.size() != 1 || name[0] < 'A' || name[0] >= 'A' + context.world.node_count()) return false;
    }
    return count == values.number("stored") && values.number("stored") < values.number("needed");
}

const raft::ClientSession* session_of(const raft::Node& node, const Values& values) {
    return find_session(node.machine, static_cast<raft::ClientId>(values.number("client")));
}

bool matches_request(const SentenceContext& context, const Values& values) {
    const auto* request = context.received<raft::ClientRequest>();
    return request != nullptr && request->client == values.number("client") &&
           request->request == values.number("request");
}

bool log_has_request(const raft::Log& log, Index index, const Values& values) {
    return index <= log.last_index() && log.at(index).client == values.number("client") &&
           log.at(index).request == values.number("request");
}

void add_elections(TextChecks& checks) {
    checks["why.start_election_on_timeout.held"] = [](const SentenceContext& context, const Values& values) {
        return context.message == nullptr && context.before.role == Role::Follower &&
               context.before.current_term == values.number("current_term") &&
               context.after().current_term == values.number("next_term") && context.after().voted_for == context.node;
    };
    checks["why.start_election_on_timeout.held.again"] = [](const SentenceContext& context, const Values& values) {
        return context.before.role == Role::Candidate && context.before.current_term == values.number("current_term") &&
               static_cast<std::uint64_t>(context.before.votes_granted.size()) == values.number("votes") &&
               needed_is_majority(context, values) && context.after().current_term == values.number("next_term");
    };
    checks["why.start_election_on_timeout.held.ignored"] = [](const SentenceContext& context, const Values& values) {
        return context.message == nullptr && context.after().current_term == values.number("current_term");
    };
    checks["why.heartbeat_when_due.held"] = [](const SentenceContext& context, const Values& values) {
        return context.message == nullptr && context.after().role == Role::Leader &&
               context.after().current_term == values.number("current_term");
    };
    const TextCheck higher_term = [](const SentenceContext& context, const Values& values) {
        return matches_message_term(context, values) && context.before.current_term == values.number("current_term") &&
               values.number("term") > values.number("current_term");
    };
    checks["why.step_down_on_higher_term.held"] = higher_term;
    checks["why.step_down_on_higher_term.held.ignored"] = higher_term;
    checks["why.follow_leader_of_this_term.held"] = [](const SentenceContext& context, const Values& values) {
        return matches_message_term(context, values) && context.message->from == values.node("leader") &&
               context.received<raft::AppendEntries>() != nullptr;
    };
    checks["why.lead_with_majority.held"] = [](const SentenceContext& context, const Values& values) {
        return needed_is_majority(context, values) && values.number("votes") >= values.number("needed");
    };
    checks["why.lead_with_majority.held.one"] = checks["why.lead_with_majority.held"];
    const TextCheck no_majority = [](const SentenceContext& context, const Values& values) {
        return needed_is_majority(context, values) && values.number("votes") < values.number("needed");
    };
    checks["why.lead_with_majority.failed"] = no_majority;
    checks["why.lead_with_majority.failed.one"] = no_majority;
    checks["why.count_only_current_votes.held"] = [](const SentenceContext& context, const Values& values) {
        return context.before.role == Role::Candidate && context.message->term == values.number("current_term");
    };
    checks["why.count_only_current_votes.failed"] = [](const SentenceContext& context, const Values& values) {
        return matches_message_term(context, values) &&
               !(context.before.role == Role::Candidate && context.before.current_term == values.number("term"));
    };
    checks["why.count_only_current_votes.failed.earlier"] = [](const SentenceContext& context, const Values& values) {
        return answers_an_earlier_election(context) && context.message->term == values.number("term");
    };
    for (const char* key :
         {"refusal.vote_once_per_term", "refusal.vote_only_if_up_to_date", "refusal.vote_only_in_current_term"}) {
        checks[key] = [](const SentenceContext& context, const Values&) {
            return !context.received<raft::RequestVoteReply>()->vote_granted;
        };
    }
}

void add_votes(TextChecks& checks) {
    checks["why.vote_once_per_term.failed"] = [](const SentenceContext& context, const Values& values) {
        return context.after().current_term == values.number("current_term") &&
               context.before.voted_for == values.node("voted_for") && values.node("voted_for") < raft::kMaxNodes;
    };
    checks["why.vote_only_if_up_to_date.held"] = [](const SentenceContext& context, const Values& values) {
        return is_candidate_log_up_to_date(context, values) == true;
    };
    checks["why.vote_only_if_up_to_date.failed"] = [](const SentenceContext& context, const Values& values) {
        return is_candidate_log_up_to_date(context, values) == false;
    };
    const TextCheck stale_term = [](const SentenceContext& context, const Values& values) {
        return matches_message_term(context, values) && values.number("term") < values.number("current_term") &&
               context.after().current_term == values.number("current_term");
    };
    checks["why.vote_only_in_current_term.failed"] = stale_term;
    checks["why.append_only_from_current_term.failed"] = stale_term;
    checks["why.install_only_from_current_term.failed"] = stale_term;
}

bool has_last_snapshot_entry(const SentenceContext& context, const Values& values) {
    return term_at(context.before.log, values.number("snapshot_index")) == values.number("entry_term");
}

void add_snapshots(TextChecks& checks) {
    checks["why.send_while_writing.held"] = [](const SentenceContext& context, const Values&) {
        return context.after().match_index[context.node] <= context.world.servers[context.node].disk.log.last_index();
    };
    checks["why.take_snapshot.held"] = [](const SentenceContext& context, const Values& values) {
        return context.before.snapshot.last_index() == values.number("snapshot_index") &&
               context.after().snapshot.last_index() == values.number("last_applied");
    };
    checks["why.take_snapshot.held.first"] = [](const SentenceContext& context, const Values& values) {
        return !context.before.snapshot && context.after().snapshot.last_index() == values.number("last_applied");
    };
    checks["why.send_snapshot.held"] = [](const SentenceContext& context, const Values& values) {
        return values.number("next_index") <= values.number("snapshot_index") &&
               context.after().snapshot.last_index() == values.number("snapshot_index");
    };
    checks["why.install_only_whole.held"] = [](const SentenceContext& context, const Values& values) {
        return context.after().incoming_snapshot == raft::SnapshotTransfer() &&
               context.received<raft::InstallSnapshot>()->parts == values.number("parts");
    };
    checks["why.install_only_whole.failed"] = [](const SentenceContext& context, const Values& values) {
        return context.after().incoming_snapshot.next_part == values.number("parts_stored") + 1 &&
               values.number("parts_stored") < values.number("parts");
    };
    checks["why.keep_log_behind_snapshot.held"] = has_last_snapshot_entry;
    checks["why.keep_log_behind_snapshot.failed"] = [](const SentenceContext& context, const Values& values) {
        return !has_last_snapshot_entry(context, values);
    };
}

void add_replication(TextChecks& checks) {
    checks["why.append_only_if_previous_matches.held"] = previous_entry_matches;
    checks["why.append_only_if_previous_matches.held.start"] = begins_at_the_start;
    checks["why.append_missing.held"] = previous_entry_matches;
    checks["why.append_missing.held.start"] = begins_at_the_start;
    checks["why.append_missing.failed"] = previous_entry_matches;
    checks["why.append_missing.failed.start"] = begins_at_the_start;
    for (const char* key : {"why.append_missing.held.unmatched", "why.append_missing.failed.unmatched"}) {
        checks[key] = [](const SentenceContext& context, const Values& values) {
            return context.received<raft::AppendEntries>()->prev_log_index == values.number("prev_index") &&
                   term_at(context.before.log, values.number("prev_index")) != values.number("prev_term");
        };
    }
    checks["why.append_only_if_previous_matches.failed"] = [](const SentenceContext& context, const Values& values) {
        return context.before.log.last_index() == values.number("last_index") && values.number("last_index") > 0 &&
               values.number("last_index") < values.number("prev_index");
    };
    checks["why.append_only_if_previous_matches.failed.empty"] = [](const SentenceContext& context,
                                                                    const Values& values) {
        return context.before.log.last_index() == 0 && values.number("prev_index") > 0;
    };
    checks["why.append_only_if_previous_matches.failed.other_term"] = [](const SentenceContext& context,
                                                                         const Values& values) {
        return term_at(context.before.log, values.number("prev_index")) == values.number("found_term") &&
               context.received<raft::AppendEntries>()->prev_log_term == values.number("prev_term") &&
               values.number("found_term") != values.number("prev_term");
    };
    checks["why.remove_conflicts.held"] = [](const SentenceContext& context, const Values& values) {
        return term_at(context.before.log, values.number("index")) == values.number("found_term") &&
               values.number("found_term") != values.number("entry_term");
    };
    const TextCheck refused = [](const SentenceContext& context, const Values& values) {
        const auto* reply = context.received<raft::AppendEntriesReply>();
        return !reply->success && reply->prev_log_index == values.number("prev_index");
    };
    checks["why.back_up_on_mismatch.held"] = refused;
    checks["why.back_up_on_mismatch.held.empty"] = refused;
    checks["why.match_what_is_acknowledged.held"] = [](const SentenceContext& context, const Values& values) {
        return raft::acknowledged_by(context.message->body) == values.number("match_index");
    };
    checks["why.count_only_current_replies.failed"] = [](const SentenceContext& context, const Values& values) {
        return matches_message_term(context, values) &&
               !(context.before.role == Role::Leader && context.before.current_term == values.number("term"));
    };
}

void add_commitment(TextChecks& checks) {
    checks["why.commit_only_on_majority.failed"] = [](const SentenceContext& context, const Values& values) {
        return needed_is_majority(context, values) && names_replicas(context, values);
    };
    const TextCheck counted = [](const SentenceContext& context, const Values& values) {
        return stored_by(context, values.number("stored"), values.number("index")) &&
               matches_entry_term(context, values);
    };
    const TextCheck nobody = [](const SentenceContext& context, const Values& values) {
        return stored_by(context, 0, values.number("index")) && matches_entry_term(context, values);
    };
    for (const std::string held : {"held", "failed"}) {
        checks["why.commit_only_current_term." + held] = counted;
        checks["why.commit_only_current_term." + held + ".one"] = counted;
        checks["why.commit_only_current_term." + held + ".none"] = nobody;
    }
    const TextCheck leader_commit = [](const SentenceContext& context, const Values& values) {
        return context.received<raft::AppendEntries>()->leader_commit == values.number("leader_commit") &&
               context.before.commit_index == values.number("commit_index") &&
               values.number("leader_commit") > values.number("commit_index");
    };
    checks["why.commit_what_leader_committed.held"] = leader_commit;
    checks["why.commit_what_leader_committed.held.ignored"] = leader_commit;
    checks["why.apply_what_is_committed.held"] = [](const SentenceContext& context, const Values& values) {
        return context.after().commit_index == values.number("commit_index") &&
               context.before.last_applied <= values.number("last_applied") && values.number("last_applied") > 0;
    };
    checks["why.apply_what_is_committed.held.none"] = [](const SentenceContext& context, const Values& values) {
        return context.after().commit_index == values.number("commit_index") && context.before.last_applied == 0;
    };
}

void add_clients(TextChecks& checks) {
    checks["why.append_only_as_leader.held"] = [](const SentenceContext& context, const Values&) {
        return context.before.role == Role::Leader;
    };
    checks["why.append_only_as_leader.failed"] = [](const SentenceContext& context, const Values& values) {
        return context.before.role != Role::Leader && context.before.leader == values.node("leader") &&
               values.node("leader") < raft::kMaxNodes;
    };
    checks["why.append_only_as_leader.failed.nobody"] = [](const SentenceContext& context, const Values&) {
        return context.before.role != Role::Leader && context.before.leader == raft::kNobody;
    };
    checks["why.append_request_once.held"] = [](const SentenceContext& context, const Values& values) {
        const raft::ClientSession* session = session_of(context.before, values);
        const raft::Log& log = context.before.log;
        for (Index index = 1; index <= log.last_index(); ++index) {
            if (log.term_at(index) == values.number("current_term") && log_has_request(log, index, values))
                return false;
        }
        return matches_request(context, values) && (session == nullptr || session->request < values.number("request"));
    };
    checks["why.append_request_once.failed"] = [](const SentenceContext& context, const Values& values) {
        const raft::ClientSession* session = session_of(context.before, values);
        return matches_request(context, values) && session != nullptr && session->request == values.number("request");
    };
    checks["why.append_request_once.failed.passed"] = [](const SentenceContext& context, const Values& values) {
        const raft::ClientSession* session = session_of(context.before, values);
        return matches_request(context, values) && session != nullptr &&
               session->request == values.number("applied_request") && session->request > values.number("request");
    };
    checks["why.append_request_once.failed.waiting"] = [](const SentenceContext& context, const Values& values) {
        return matches_request(context, values) &&
               log_has_request(context.before.log, values.number("index"), values) &&
               context.before.log.term_at(values.number("index")) == values.number("current_term");
    };
}

void add_transfers(TextChecks& checks) {
    checks["why.refuse_while_handing_over.held"] = [](const SentenceContext& context, const Values& values) {
        return context.before.transfer.transferee == values.node("server");
    };
    checks["why.tell_only_when_up_to_date.held"] = [](const SentenceContext& context, const Values& values) {
        const raft::Log& log = context.after().log;
        const Index last = values.number("last_index");
        const raft::Log& transferee_log = context.world.servers[values.node("server")].disk.log;
        return last == log.last_index() && last > 0 &&
               (!context.all_rules_enabled() || term_at(transferee_log, last) == log.last_term());
    };
    checks["why.tell_only_when_up_to_date.held.none"] = [](const SentenceContext& context, const Values&) {
        return context.after().log.last_index() == 0;
    };
    checks["why.stand_when_told.held"] = [](const SentenceContext& context, const Values& values) {
        return context.received<raft::TimeoutNow>() != nullptr && matches_message_term(context, values) &&
               context.message->from == values.node("leader") &&
               context.before.current_term == values.number("current_term") &&
               context.after().current_term == values.number("next_term") && context.after().voted_for == context.node;
    };
    checks["why.stand_when_told.failed"] = [](const SentenceContext& context, const Values& values) {
        return matches_message_term(context, values) && context.message->term < values.number("current_term") &&
               context.after().current_term == values.number("current_term");
    };
    checks["why.lead_on_without_successor.held"] = [](const SentenceContext& context, const Values& values) {
        return context.message == nullptr && context.after().role == Role::Leader &&
               context.after().current_term == values.number("current_term");
    };
}

} // namespace

const TextChecks& reason_checks() {
    static const TextChecks kChecks = [] {
        TextChecks all;
        add_elections(all);
        add_votes(all);
        add_replication(all);
        add_snapshots(all);
        add_commitment(all);
        add_clients(all);
        add_transfers(all);
        return all;
    }();
    return kChecks;
}

} // namespace app_tests
