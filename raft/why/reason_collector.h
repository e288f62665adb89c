// What each kind of event goes back to.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/acts.h"
#include "raft/why/commit_behind.h"
#include "raft/why/past.h"
#include "raft/why/reasons.h"
#include "raft/why/variation.h"

namespace why {

// Collects the events that led to one event.
class ReasonCollector {
  public:
    ReasonCollector(const sim::Run& run, sim::BranchId branch, const Past& past, const sim::RecordedEvent& event,
                    raft::Index about)
        : run_(run),
          branch_(branch),
          past_(past),
          event_(event),
          record_(event.record),
          number_(event.number()),
          about_(about) {
        if (record_.kind == sim::Record::Kind::Deed) deed_ = event.page.deed_of(event.record);
    }

    std::vector<Reason> take() { return std::move(reasons_); }

    void add(std::uint64_t number) { add(number, about_); }
    void add(std::uint64_t number, raft::Index about) {
        if (number != 0) reasons_.push_back({number, about});
    }
    void add_reasons_of_node_event();
    void add_repairs();

  private:
    // Adds the newest earlier event for which `is_it` is true. Stops at the first event for which `over` is true.
    template <class IsIt, class Over>
    void add_newest(raft::Index about, IsIt is_it, Over over) {
        past_.back_from(number_, [&](const sim::RecordedEvent& before) {
            const bool found = is_it(before.record);
            if (found) reasons_.push_back({before.number(), about});
            return found || over(before.record);
        });
    }
    template <class IsIt>
    void add_newest(raft::Index about, IsIt is_it) {
        add_newest(about, is_it, [](const sim::Record&) { return false; });
    }
    void add_arrival(raft::NodeId node, raft::Index index) {
        if (node >= raft::kMaxNodes || index == 0) return;
        add_newest(index, [=](const sim::Record& one) { return takes_in(one, node, index); });
    }
    void add_commit(raft::NodeId node, raft::Index index);
    void add_forgetting(raft::Index index);
    void add_snapshot(raft::NodeId node);
    ActSearch search_for(sim::Time since, std::function<bool(const sim::Input&)> may_be_behind) const;
    void add_acts(const std::vector<std::uint64_t>& acts) {
        for (const std::uint64_t act : acts)
            add(act);
    }
    // Acts of the user are found by playing the run without them.
    void add_faults(sim::Time since, sim::Time moment,
                    std::function<bool(const sim::Input&)> may_be_behind = is_fault_or_timing);
    void add_delay_of_copies();
    void add_snapshot_setting();
    void add_removal();
    bool is_by_hand() const;
    void add_election_of_sender();
    raft::NodeSet members_before() const;
    sim::Time begin_of_leadership() const;
    std::vector<raft::Index> followed_entries() const;
    std::vector<raft::Index> entries_behind_snapshot() const;

    // reasons_of_elections.cpp
    void add_votes();
    void add_pre_votes();
    void add_refusal();
    void add_delay_of_message();
    void add_term_of(raft::NodeId node);
    void add_lack_of_leader();
    void add_joining(raft::NodeId node);
    void add_delay_of_candidate();
    void add_candidacy();
    void add_term_of_sender();
    void add_missed_entries();
    void add_what_let_it_vote();
    void add_what_kept_answers_away();
    void add_what_kept_successor_away();
    std::uint64_t begin_of_hand_over() const;

    // reasons_of_requests.cpp
    void add_first_copy();
    void add_wish();
    void add_end_of_hand_over();
    void add_read();
    void add_end_of_lease();

    const sim::Run& run_;
    sim::BranchId branch_;
    const Past& past_;
    const sim::RecordedEvent& event_;
    sim::Record record_;
    raft::NodeEvent deed_;
    std::uint64_t number_;
    raft::Index about_;
    std::vector<Reason> reasons_;
    std::size_t first_own_ = 0; // those from here on are reasons of the node event, not of its step
};

} // namespace why
