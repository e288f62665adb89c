#include "raft/step_check/figure2.h"

#include <algorithm>
#include <bit>

#include "raft/core/foreign_command.h"

namespace step_check::inline abi {
namespace {

using Judgement = std::optional<WrongStep>;
using raft::Index;
using raft::Log;
using raft::NodeId;
using raft::Role;
using raft::Term;

// Returns the term of the entry, or 0 if the log is unknown, ends before the index, or has an unknown entry there.
Term known_term_at(const Log* log, Index index) {
    return log == nullptr || index > log->last_index() ? 0 : log->term_at(index);
}

bool may_have(const Log& log, Index index, const raft::Entry& entry) {
    return index <= log.last_index() && raft::may_be_same(log.at(index), entry);
}

// Returns the first index at which the logs certainly differ, or the one after the end of the shorter log.
Index first_change(const Log& a, const Log& b) {
    const Index common = std::min(a.last_index(), b.last_index());
    const Index unreported = std::max(a.uniform_prefix_length(), b.uniform_prefix_length());
    Index index = std::max(raft::first_difference(a, b), std::min(common, unreported) + 1);
    while (index <= common && raft::may_be_same(a.at(index), b.at(index)))
        ++index;
    return index;
}

class StepJudge {
  public:
    explicit StepJudge(const Step& step)
        : step_(step), before_(step.before), after_(step.after), mailbox_(step.mailbox) {}

    Judgement judge() const {
        // A term that goes back is a violated property, and nothing else can be compared across it.
        if (before_.role && after_.role && before_.term <= after_.term) {
            for (const auto check : {&StepJudge::check_vote, &StepJudge::check_election, &StepJudge::check_log,
                                     &StepJudge::check_match, &StepJudge::check_commit}) {
                if (Judgement wrong = (this->*check)()) return wrong;
            }
        }
        return judge_messages();
    }

    Judgement judge_messages() const {
        for (const Letter& letter : step_.sent) {
            if (Judgement wrong = check_message(letter)) return wrong;
        }
        return std::nullopt;
    }

    Judgement judge_restart(const Mailbox::Promises& promised) const {
        if (!after_.role || after_.term > promised.term) return std::nullopt;
        if (after_.term < promised.term) return wrong({.slip = Slip::LostTerm, .other_term = promised.term});
        if (promised.vote != raft::kNobody && after_.voted_for && after_.voted_for != promised.vote &&
            before_.voted_for == promised.vote)
            return wrong({.slip = Slip::LostVote, .other = promised.vote});
        const Index index = promised.acknowledged;
        if (after_.log == nullptr || index <= after_.snapshot || known_term_at(before_.log, index) == 0 ||
            may_have(*after_.log, index, before_.log->at(index)))
            return std::nullopt;
        return wrong({.slip = Slip::LostEntry, .index = first_change(*before_.log, *after_.log)});
    }

  private:
    WrongStep wrong(WrongStep values) const {
        values.node = step_.node;
        if (values.term == 0) values.term = after_.term;
        return values;
    }

    const TermFacts& facts(Term term) const {
        static constexpr TermFacts kNone;
        const auto found = step_.terms.find(term);
        return found == step_.terms.end() ? kNone : found->second;
    }
    NodeId leader_of(Term term) const { return static_cast<NodeId>(std::countr_zero(facts(term).leaders.bits())); }
    // A candidate may have won without a line that says so, and may have stepped down again.
    bool may_lead(Term term) const {
        if (!facts(term).leaders.empty()) return facts(term).leaders.contains(step_.node);
        if (!facts(term).candidates.contains(step_.node)) return false;
        if (has_elections(term)) return votes_in(term).is_reached();
        const bool still_stands = after_.term == term && after_.role == Role::Candidate;
        return !still_stands || facts(term).senders == raft::NodeSet{step_.node};
    }
    raft::Quorum votes_in(Term term) const {
        return quorum(mailbox_.received_in(term).voters.union_with({step_.node}));
    }
    bool remains_leader() const {
        return before_.role == Role::Leader && after_.role == Role::Leader && before_.term == after_.term;
    }
    bool has_elections(Term term) const { return term >= mailbox_.has_elections_from; }
    bool has_replication(Term term) const { return term >= mailbox_.has_replication_from; }

    // The members may have changed at any point of the step, so either configuration will do.
    raft::Quorum quorum(raft::NodeSet nodes) const {
        const raft::Quorum earlier = before_.configuration.quorum(nodes);
        return earlier.is_reached() ? earlier : after_.configuration.quorum(nodes);
    }

    // Returns the newest message of this type, or nullptr. kNobody stands for any sender.
    template <class Body>
    const Letter* newest(NodeId from = raft::kNobody) const {
        for (const Mailbox::Arrival& arrival : mailbox_.recent()) {
            const raft::Message& message = arrival.letter.message;
            if (std::holds_alternative<Body>(message.body) && (from == raft::kNobody || from == message.from))
                return &arrival.letter;
        }
        return nullptr;
    }

    // Returns the message that has arrived last of all, or nullptr if it is of another type.
    template <class Body>
    const Letter* last_arrival() const {
        const Letter* letter = newest<Body>();
        return letter != nullptr && letter == &mailbox_.recent().front().letter ? letter : nullptr;
    }

    // The node has accepted this request as if it were of `term`.
    Judgement check_term_of(const Letter* request, Term term, Slip if_stale) const {
        if (request == nullptr || request->message.term == term) return std::nullopt;
        const raft::Message& message = request->message;
        return wrong({.slip = message.term < term ? if_stale : Slip::IgnoredTerm,
                      .term = term,
                      .peer = message.from,
                      .other_term = message.term});
    }

    // --- Elections ---

    Judgement check_vote() const {
        if (!after_.voted_for) return std::nullopt;
        const NodeId vote = *after_.voted_for;
        const bool is_same_term = before_.term == after_.term;
        if (is_same_term && (!before_.voted_for || before_.voted_for == vote)) return std::nullopt;
        if (is_same_term && before_.voted_for != raft::kNobody) {
            if (after_.term == 0) return std::nullopt; // the term is not reported
            const Slip slip = vote == raft::kNobody ? Slip::ErasedVote : Slip::SecondVote;
            return wrong({.slip = slip, .peer = vote, .other = *before_.voted_for});
        }
        if (vote == raft::kNobody || vote == step_.node) return std::nullopt;
        // Some programs set votedFor to the elected leader. That is no vote, because the election is already over.
        const Mailbox::ReceivedInTerm& received = mailbox_.received_in(after_.term);
        if (facts(after_.term).elected.contains(vote) || received.leaders.contains(vote)) return std::nullopt;
        if (has_elections(after_.term) && !received.candidates.contains(vote) && before_.voted_for == vote)
            return wrong({.slip = Slip::KeptVote, .peer = vote, .other_term = before_.term});
        return check_candidate(vote, after_.term);
    }

    // The node votes for the candidate in this term.
    Judgement check_candidate(NodeId candidate, Term term) const {
        if (has_elections(term) && !mailbox_.received_in(term).candidates.contains(candidate))
            return check_term_of(newest<raft::RequestVote>(candidate), term, Slip::StaleCandidate);
        const std::optional<raft::LogPosition>& theirs = facts(term).candidate_logs.at(candidate);
        if (!theirs || before_.log == nullptr || after_.log == nullptr) return std::nullopt;
        // The log may have changed before or after the vote, but it had this part all along.
        const Index kept = first_change(*before_.log, *after_.log) - 1;
        const raft::LogPosition own{before_.log->term_at(kept), kept};
        if (own.term == 0 || *theirs >= own) return std::nullopt;
        return wrong({.slip = Slip::OutdatedCandidate,
                      .term = term,
                      .peer = candidate,
                      .index = own.index,
                      .entry_term = own.term,
                      .other_index = theirs->index,
                      .other_term = theirs->term});
    }

    Judgement check_election() const {
        if (after_.role != Role::Leader || remains_leader() || !has_elections(after_.term)) return std::nullopt;
        const raft::Quorum votes = votes_in(after_.term);
        if (votes.is_reached()) return std::nullopt;
        if (before_.role == Role::Leader) return wrong({.slip = Slip::KeptLeadership, .other_term = before_.term});
        WrongStep found{.slip = Slip::TooFewVotes, .count = votes.agreeing, .needed = votes.needed};
        raft::NodeSet seen;
        for (const auto& [letter, receiver_term] : mailbox_.recent()) {
            const raft::Message& message = letter.message;
            const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body);
            if (reply == nullptr || !reply->vote_granted || receiver_term != after_.term) continue;
            if (message.term != after_.term && letter.latest_term < after_.term)
                return wrong({.slip = Slip::StaleVote, .peer = message.from, .other_term = message.term});
            if (seen.contains(message.from)) {
                found.slip = Slip::RepeatedVote;
                found.peer = message.from;
            }
            seen.insert(message.from);
        }
        return wrong(found);
    }

    // --- The log ---

    // Returns whether a leader that the node may have heard since its log was last seen explains a change of that log.
    // `explains` takes the leader's term and its log.
    bool some_leader(const auto& explains) const {
        constexpr Term kMaxTerms = 64;
        if (after_.term - before_.log_term > kMaxTerms) return true;
        // A trace may leave out the messages that carry snapshots.
        const bool has_new_snapshot = after_.snapshot > before_.snapshot;
        for (Term term = std::max<Term>(before_.log_term, 1); term <= after_.term; ++term) {
            if (has_replication(term) && mailbox_.received_in(term).leaders.empty() && !has_new_snapshot) continue;
            const Log* log = facts(term).leader_log;
            if (log == nullptr || explains(term, *log)) return true;
        }
        return false;
    }

    Judgement check_log() const {
        if (before_.log == nullptr || after_.log == nullptr || remains_leader()) return std::nullopt;
        const Index first = first_change(*before_.log, *after_.log);
        if (Judgement removal = check_removal(first)) return removal;
        const Index unlisted = std::max<Index>(after_.snapshot, after_.log->uniform_prefix_length());
        for (Index index = std::max(first, unlisted + 1); index <= after_.log->last_index(); ++index) {
            if (!is_explained(index)) return name_wrong_entry(index);
        }
        return std::nullopt;
    }

    // A node may remove any entry that its leader does not have. Programs differ in how soon they do.
    Judgement check_removal(Index index) const {
        const Term term = known_term_at(before_.log, index);
        if (term == 0 || index <= after_.snapshot) return std::nullopt;
        if (some_leader([&](Term, const Log& log) { return known_term_at(&log, index) != term; })) return std::nullopt;
        if (Judgement stale = check_term_of_last_entries()) return stale;
        // The entry was not just removed, but replaced by one that no leader has.
        if (index <= after_.log->last_index()) return name_wrong_entry(index);
        const bool has_new_snapshot = after_.snapshot > before_.snapshot;
        return wrong({.slip = has_new_snapshot ? Slip::RemovedAfterSnapshot : Slip::RemovedWithoutConflict,
                      .index = index,
                      .entry_term = term});
    }

    // Returns whether a leader has the node's new entry, and the one before it.
    bool is_explained(Index index) const {
        const raft::Entry& entry = after_.log->at(index);
        if (entry.term == 0 || (may_lead(entry.term) && entry.term >= before_.log_term)) return true;
        const Term previous = after_.log->term_at(index - 1);
        return some_leader([&](Term term, const Log& log) {
            // The leader may have crashed after it had sent the entry, and before it reported it.
            if (index > log.last_index()) {
                return entry.term == term &&
                       (!has_replication(term) || mailbox_.received_in(term).last_carried >= index);
            }
            const Term leaders_previous = log.term_at(index - 1);
            return may_have(log, index, entry) &&
                   (previous == leaders_previous || previous == 0 || leaders_previous == 0);
        });
    }

    Judgement check_term_of_last_entries() const {
        if (!has_replication(after_.term)) return std::nullopt;
        return check_term_of(last_arrival<raft::AppendEntries>(), after_.term, Slip::StaleEntries);
    }

    WrongStep name_wrong_entry(Index index) const {
        const raft::Entry& entry = after_.log->at(index);
        const Index first = first_change(*before_.log, *after_.log);
        if (first < index && may_have(*before_.log, index, entry) && before_.log->term_at(index) != 0)
            return wrong({.slip = Slip::KeptAfterConflict, .index = index, .other_index = first});
        // An entry of this term that its leader has nowhere near this index can only be the node's own.
        const Log* leader_log = facts(after_.term).leader_log;
        bool is_own = entry.term == after_.term && entry.command != raft::kUnknownEntry.command;
        constexpr Index kNear = 1000;
        const Index last = leader_log == nullptr ? 0 : std::min(leader_log->last_index(), index + kNear);
        for (Index at = index - std::min(index - 1, kNear); is_own && at <= last; ++at)
            is_own = leader_log->at(at) != entry;
        if (is_own) return wrong({.slip = Slip::AppendedAsFollower, .index = index});
        if (Judgement stale = check_term_of_last_entries()) return *stale;
        if (Judgement mismatch = check_request(last_arrival<raft::AppendEntries>(), *before_.log, *after_.log))
            return *mismatch;
        const Term previous = after_.log->term_at(index - 1);
        const Term leaders_previous = known_term_at(leader_log, index - 1);
        if (previous != 0 && leaders_previous != 0 && previous != leaders_previous) {
            return wrong({.slip = Slip::OtherPrevious,
                          .peer = leader_of(after_.term),
                          .index = index - 1,
                          .entry_term = previous,
                          .other_term = leaders_previous});
        }
        return wrong({.slip = Slip::StoredOtherEntry, .index = index});
    }

    // Finds the rule that the node has broken if it has accepted this request, which may be null, with these logs.
    Judgement check_request(const Letter* letter, const Log& before, const Log& after) const {
        if (letter == nullptr || !letter->has_prev_log_index) return std::nullopt;
        const auto& request = std::get<raft::AppendEntries>(letter->message.body);
        WrongStep found{.slip = Slip::MissingPrevious, .peer = letter->message.from, .index = request.prev_log_index};
        if (found.index > before.last_index()) return wrong(found);
        const auto conflicts = [&found](const Log& log, Term leaders_term) {
            found.entry_term = known_term_at(&log, found.index);
            found.other_term = leaders_term;
            return found.entry_term != 0 && leaders_term != 0 && found.entry_term != leaders_term;
        };
        found.slip = Slip::OtherPrevious;
        if (letter->has_prev_log_term && conflicts(before, request.prev_log_term)) return wrong(found);
        found.slip = Slip::KeptConflict;
        for (const raft::Entry& entry : request.entries.entries()) {
            ++found.index;
            if (conflicts(before, entry.term) && known_term_at(&after, found.index) == found.entry_term)
                return wrong(found);
        }
        return std::nullopt;
    }

    // --- Commitment ---

    // Finds a reply of an earlier term that would explain why the leader believes the peer to have the entry.
    Judgement find_stale_reply(NodeId peer, Index index) const {
        for (const auto& [letter, receiver_term] : mailbox_.recent()) {
            const raft::Message& message = letter.message;
            const auto acknowledged = raft::acknowledged_by(message.body);
            if (message.from != peer || !acknowledged || receiver_term != after_.term) continue;
            if (message.term == after_.term || (letter.has_match_index && *acknowledged < index)) continue;
            return wrong({.slip = Slip::StaleReply, .peer = peer, .index = index, .other_term = message.term});
        }
        return std::nullopt;
    }

    Index acknowledged_by(NodeId peer) const {
        return has_replication(after_.term) ? mailbox_.received_in(after_.term).acknowledged.at(peer) : kAnyIndex;
    }

    Judgement check_match() const {
        if (after_.role != Role::Leader) return std::nullopt;
        const Index committed = std::max(
            remains_leader() ? before_.commit.value_or(step_.committed) : after_.commit.value_or(step_.committed),
            after_.snapshot);
        for (NodeId peer = 0; peer < raft::kMaxNodes; ++peer) {
            const Index match = after_.match.at(peer);
            if (peer == step_.node || match == kAnyIndex || match <= acknowledged_by(peer)) continue;
            if (remains_leader() && match == before_.match.at(peer)) continue;
            // A matchIndex up to the commit index decides nothing, and may come from a snapshot that the trace leaves
            // out. So it is wrong only if it plainly comes from a stale reply.
            const Letter* reply = last_arrival<raft::AppendEntriesReply>();
            const bool is_from_newest =
                reply != nullptr && reply->message.from == peer && raft::acknowledged_by(reply->message.body) == match;
            if (match <= committed && (!is_from_newest || match <= after_.snapshot)) continue;
            if (!remains_leader()) return wrong({.slip = Slip::InitialMatch, .peer = peer, .index = match});
            if (Judgement stale = find_stale_reply(peer, match)) return stale;
            return wrong({.slip = Slip::UnacknowledgedMatch,
                          .peer = peer,
                          .index = match,
                          .other_index = acknowledged_by(peer)});
        }
        return std::nullopt;
    }

    Judgement check_commit() const {
        if (!before_.commit || !after_.commit || before_.commit == after_.commit) return std::nullopt;
        const Index index = *after_.commit;
        if (index < *before_.commit) {
            // In a leader or a candidate, this violates the property node_in_order.
            if (before_.role != Role::Follower && after_.role != Role::Follower) return std::nullopt;
            return wrong({.slip = Slip::LoweredCommit, .index = index, .other_index = *before_.commit});
        }
        if (remains_leader()) return check_leaders_commit(index);
        return may_lead(after_.term) || index <= after_.snapshot ? std::nullopt : check_followers_commit(index);
    }

    Judgement check_leaders_commit(Index index) const {
        const auto match = step_.later_match.value_or(after_.match);
        raft::NodeSet holders{step_.node};
        for (NodeId peer = 0; peer < raft::kMaxNodes; ++peer) {
            if (std::min(match.at(peer), acknowledged_by(peer)) >= index) holders.insert(peer);
        }
        if (const raft::Quorum copies = quorum(holders); !copies.is_reached()) {
            for (NodeId peer = 0; peer < raft::kMaxNodes; ++peer) {
                if (holders.contains(peer) || match.at(peer) < index) continue;
                if (Judgement stale = find_stale_reply(peer, index)) return stale;
            }
            return wrong({.slip = Slip::CommitWithoutMajority,
                          .index = index,
                          .count = copies.agreeing,
                          .needed = copies.needed});
        }
        const Term term = known_term_at(after_.log, index);
        if (term == 0 || term >= after_.term) return std::nullopt;
        // §5.4.2 allows it if every server stores the entry.
        const auto is_everywhere = [&](const raft::Configuration& configuration) {
            return configuration.members.union_with(configuration.old_members)
                .without(holders.without(step_.lacking))
                .empty();
        };
        if (is_everywhere(before_.configuration) || is_everywhere(after_.configuration)) return std::nullopt;
        return wrong({.slip = Slip::OldTermCommit, .index = index, .entry_term = term});
    }

    Judgement check_followers_commit(Index index) const {
        if (after_.log != nullptr && index > after_.log->last_index())
            return wrong({.slip = Slip::CommitBeyondLog, .index = index, .other_index = after_.log->last_index()});
        const Term term = known_term_at(after_.log, index);
        const Log* leader_log = facts(after_.term).leader_log;
        if (term != 0 && term < after_.term && leader_log != nullptr &&
            !may_have(*leader_log, index, after_.log->at(index))) {
            return wrong({.slip = Slip::CommittedOtherEntry,
                          .peer = leader_of(after_.term),
                          .index = index,
                          .entry_term = term});
        }
        // Some programs also pass on a commit index in other messages.
        if (index <= step_.committed || before_.term != after_.term || !has_replication(after_.term))
            return std::nullopt;
        const Index leader_commit = mailbox_.received_in(after_.term).leader_commit;
        if (index <= leader_commit) return std::nullopt;
        return wrong({.slip = Slip::CommitBeyondLeader, .index = index, .other_index = leader_commit});
    }

    // --- What the node sends ---

    // Returns whether the node certainly was in this term when it sent a message.
    bool stays_in(Term term) const {
        return before_.role && after_.role && before_.term == term && after_.term == term;
    }

    Judgement check_message(const Letter& letter) const {
        const raft::Message& message = letter.message;
        if (const auto* request = std::get_if<raft::RequestVote>(&message.body))
            return check_vote_request(letter, *request);
        if (const auto* request = std::get_if<raft::AppendEntries>(&message.body))
            return check_entries(letter, *request);
        // Such a reply may carry the term from before its request (Letter::latest_term), so it cannot be judged.
        if (letter.latest_term > message.term && (!after_.role || after_.term > message.term)) return std::nullopt;
        if (const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body))
            return reply->vote_granted ? check_grant(message.to, message.term) : std::nullopt;
        // etcd answers a stale leader with a success for index 0, only to tell it the term.
        const auto* reply = std::get_if<raft::AppendEntriesReply>(&message.body);
        if (reply == nullptr || !reply->success || reply->match_index == 0) return std::nullopt;
        return check_acknowledgment(message.to, message.term, reply->match_index);
    }

    Judgement check_vote_request(const Letter& letter, const raft::RequestVote& request) const {
        const bool is_candidate = before_.role == Role::Candidate && stays_in(letter.message.term);
        const bool knows_vote = before_.voted_for && after_.voted_for;
        if (is_candidate && knows_vote && after_.voted_for != step_.node && before_.voted_for != step_.node)
            return wrong({.slip = Slip::NoOwnVote});
        if (!letter.has_last_log || !is_candidate || before_.log == nullptr || after_.log == nullptr)
            return std::nullopt;
        const Term own = std::max(before_.log->last_term(), after_.log->last_term());
        // An empty log proves nothing, because a program may give its dummy entry any term.
        if (before_.log->last_term() == 0 || request.last_log_term <= own) return std::nullopt;
        return wrong({.slip = Slip::OverstatedLog, .entry_term = own, .other_term = request.last_log_term});
    }

    Judgement check_entries(const Letter& letter, const raft::AppendEntries& request) const {
        const Term term = letter.message.term;
        // A follower can no longer win its term, but a candidate's win may be reported later.
        const bool is_known = stays_in(term) || (before_.role == Role::Follower && before_.term == term);
        if (!may_lead(term) && is_known) return wrong({.slip = Slip::SentAsFollower, .term = term});
        if (!facts(term).leaders.contains(step_.node)) return std::nullopt;
        if (!letter.has_prev_log_index) return std::nullopt;
        const auto compare = [&](Index index, Term sent) -> Judgement {
            const Term own = known_term_at(facts(term).leader_log, index);
            if (own == 0 || sent == 0 || own == sent) return std::nullopt;
            return wrong({.slip = Slip::SentOtherEntry,
                          .term = term,
                          .peer = letter.message.to,
                          .index = index,
                          .entry_term = own,
                          .other_term = sent});
        };
        if (Judgement previous = compare(request.prev_log_index, request.prev_log_term)) return previous;
        if (request.entries.empty()) return std::nullopt;
        const std::size_t count = request.entries.size();
        return compare(request.prev_log_index + count, request.entries.entries()[count - 1].term);
    }

    Judgement check_grant(NodeId candidate, Term term) const {
        const Mailbox::Promises& promised = mailbox_.promises();
        NodeId earlier = promised.term == term ? promised.vote : raft::kNobody;
        const bool is_recorded = before_.voted_for == candidate || after_.voted_for == candidate;
        const bool knows_vote = stays_in(term) && before_.voted_for && after_.voted_for;
        if (knows_vote && !is_recorded && earlier == raft::kNobody) earlier = *before_.voted_for;
        if (term != 0 && earlier != raft::kNobody && earlier != candidate)
            return wrong({.slip = Slip::SecondVote, .term = term, .peer = candidate, .other = earlier});
        const Letter* request = last_arrival<raft::RequestVote>();
        const bool has_granted_all = has_elections(term) && mailbox_.received_in(term).ungranted.at(candidate) == 0;
        if (has_granted_all && request != nullptr && request->message.from == candidate) {
            if (Judgement stale = check_term_of(request, term, Slip::StaleCandidate)) return stale;
        }
        // The log may have grown since the vote, so the logs are compared only if the states do not show the vote.
        const bool is_unasked = has_elections(term) && !mailbox_.received_in(term).candidates.contains(candidate);
        const bool may_follow = !facts(term).elected.empty() || !mailbox_.received_in(term).leaders.empty();
        if (is_unasked || (!is_recorded && !may_follow)) {
            if (Judgement unfit = check_candidate(candidate, term)) return unfit;
        }
        if (knows_vote && !is_recorded) return wrong({.slip = Slip::UnrecordedVote, .peer = candidate});
        return std::nullopt;
    }

    Judgement check_acknowledgment(NodeId leader, Term term, Index index) const {
        const Letter* request = newest<raft::AppendEntries>(leader);
        // A snapshot, which the trace may leave out, is acknowledged in the same way.
        const bool may_be_snapshot = !after_.role || index <= after_.snapshot;
        if (has_replication(term) && !mailbox_.received_in(term).leaders.contains(leader) && !may_be_snapshot)
            return check_term_of(request, term, Slip::StaleEntries);
        if (stays_in(term) && before_.role == Role::Candidate && after_.role == Role::Candidate)
            return wrong({.slip = Slip::StayedCandidate, .peer = leader});
        if (before_.log == nullptr || after_.log == nullptr || may_be_snapshot) return std::nullopt;
        // Whatever it acknowledges, it cannot have accepted a request if they all begin beyond its log.
        const Index previous = mailbox_.received_in(term).lowest_previous;
        if (has_replication(std::min(term, before_.log_term)) && previous > before_.log->last_index() &&
            (previous > after_.log->last_index() || !mailbox_.has_received_entry(previous, before_.log_term)))
            return wrong({.slip = Slip::MissingPrevious, .peer = leader, .index = previous});
        const Log* leader_log = facts(term).leaders.contains(leader) ? facts(term).leader_log : nullptr;
        const auto may_store = [&](const Log& log) {
            if (index > log.last_index()) return false;
            if (leader_log == nullptr) return true;
            if (index <= leader_log->last_index()) return may_have(log, index, leader_log->at(index));
            return log.term_at(index) == term || log.term_at(index) == 0;
        };
        const bool may_have_gained =
            !has_replication(before_.log_term) || mailbox_.has_received_entry(index, before_.log_term);
        if (may_store(*before_.log) || (may_have_gained && may_store(*after_.log))) return std::nullopt;
        if (Judgement mismatch = check_request(request, *before_.log, *before_.log)) return mismatch;
        return wrong({.slip = Slip::AcknowledgedMissing, .peer = leader, .index = index});
    }

    const Step& step_;
    const NodeState& before_;
    const NodeState& after_;
    const Mailbox& mailbox_;
};

} // namespace

std::optional<WrongStep> judge_step(const Step& step) {
    return StepJudge(step).judge();
}

std::optional<WrongStep> judge_messages(const Step& step) {
    return StepJudge(step).judge_messages();
}

std::optional<WrongStep> judge_restart(const Step& step, const Mailbox::Promises& promised) {
    return StepJudge(step).judge_restart(promised);
}

} // namespace step_check::inline abi
