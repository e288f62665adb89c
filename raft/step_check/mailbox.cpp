#include "raft/step_check/mailbox.h"

#include <algorithm>

namespace step_check::inline abi {
namespace {

constexpr std::size_t kRecentArrivals = 16;

void add_to_term(const Letter& letter, Mailbox::ReceivedInTerm& term) {
    const raft::Message& message = letter.message;
    if (std::holds_alternative<raft::RequestVote>(message.body)) {
        term.candidates.insert(message.from);
        ++term.ungranted.at(message.from);
    } else if (const auto* append = std::get_if<raft::AppendEntries>(&message.body)) {
        term.leaders.insert(message.from);
        const raft::Index last = append->prev_log_index + append->entries.size();
        // A heartbeat of etcd names no previous entry, and its reply confirms none.
        const bool is_unplaced = !letter.has_prev_log_index && !append->entries.empty();
        term.last_entry = std::max(term.last_entry, is_unplaced ? kAnyIndex : last);
        if (!append->entries.empty()) term.last_carried = std::max(term.last_carried, is_unplaced ? kAnyIndex : last);
        term.lowest_previous = std::min(term.lowest_previous, append->prev_log_index); // 0 if it is unknown
        term.leader_commit = std::max(term.leader_commit, letter.has_leader_commit ? append->leader_commit : kAnyIndex);
    } else if (const auto* install = std::get_if<raft::InstallSnapshot>(&message.body)) {
        term.leaders.insert(message.from);
        const raft::Index last = install->snapshot ? install->snapshot.last_index() : kAnyIndex;
        term.last_entry = std::max(term.last_entry, last);
        term.last_carried = std::max(term.last_carried, last);
        term.lowest_previous = 0;
        term.leader_commit = std::max(term.leader_commit, last);
    } else if (raft::is_reply(message.body)) {
        const auto* vote = std::get_if<raft::RequestVoteReply>(&message.body);
        if (vote != nullptr && vote->vote_granted) term.voters.insert(message.from);
        raft::Index& acknowledged = term.acknowledged.at(message.from);
        acknowledged = std::max({acknowledged, raft::acknowledged_by(message.body).value_or(0), letter.implied_match});
    }
}

} // namespace

void Mailbox::receive(const Letter& letter, raft::Term receiver_term) {
    const raft::Message& message = letter.message;
    highest_term_ = std::max(highest_term_, message.term);
    if (!raft::is_reply(message.body) && !raft::is_about_pre_vote(message.body))
        highest_requests_.at(message.from) = std::max(highest_requests_.at(message.from), message.term);
    add_to_term(letter, terms_[message.term]);
    if (letter.latest_term > message.term) {
        add_to_term(letter, terms_[letter.latest_term]);
        if (message.term < receiver_term && receiver_term < letter.latest_term)
            add_to_term(letter, terms_[receiver_term]);
    }
    recent_.push_front({letter, receiver_term});
    if (recent_.size() > kRecentArrivals) recent_.pop_back();
}

void Mailbox::answer(const Letter& letter) {
    const auto* vote = std::get_if<raft::RequestVoteReply>(&letter.message.body);
    if (vote == nullptr || !vote->vote_granted) return;
    int& ungranted = terms_[letter.message.term].ungranted.at(letter.message.to);
    ungranted = std::max(ungranted - 1, 0);
}

// Figure 2 asks a node to store its state before it responds. So a candidate may ask for votes while it still writes.
void Mailbox::promise(const Letter& letter) {
    const raft::Message& message = letter.message;
    if (std::holds_alternative<raft::RequestVote>(message.body) || raft::is_about_pre_vote(message.body)) return;
    if (message.term > promises_.term) promises_ = {.term = message.term};
    if (message.term < promises_.term || letter.latest_term > message.term) return;
    const auto* vote = std::get_if<raft::RequestVoteReply>(&message.body);
    if (vote != nullptr && vote->vote_granted) promises_.vote = message.to;
    if (std::holds_alternative<raft::AppendEntries>(message.body)) promises_.vote = message.from;
    promises_.acknowledged = std::max(promises_.acknowledged, raft::acknowledged_by(message.body).value_or(0));
}

const Mailbox::ReceivedInTerm& Mailbox::received_in(raft::Term term) const {
    static constexpr ReceivedInTerm kNothing;
    const auto found = terms_.find(term);
    return found == terms_.end() ? kNothing : found->second;
}

bool Mailbox::has_received_entry(raft::Index index, raft::Term term) const {
    constexpr int kMaxTerms = 64; // a longer search could take quadratic time
    int searched = 0;
    return std::any_of(
        terms_.rbegin(), std::make_reverse_iterator(terms_.lower_bound(term)),
        [&](const auto& received) { return received.second.last_carried >= index || ++searched > kMaxTerms; });
}

} // namespace step_check::inline abi
