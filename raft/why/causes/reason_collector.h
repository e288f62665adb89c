// Collects the causes of each kind of node event.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "raft/history/run.h"
#include "raft/why/causes/causing_inputs.h"
#include "raft/why/causes/commit_causes.h"
#include "raft/why/causes/past.h"
#include "raft/why/causes/reasons.h"
#include "raft/why/variation.h"

namespace why {

// Collects the events that led to one event.
class ReasonCollector {
  public:
    ReasonCollector(const history::Run& run, history::BranchId branch, const Past& past,
                    const history::RecordedEvent& event, raft::Index entry_index)
        : run_(run),
          branch_(branch),
          past_(past),
          event_(event),
          record_(event.record),
          number_(event.number()),
          entry_index_(entry_index) {
        if (record_.kind == history::Record::Kind::NodeEvent) node_event_ = event.page.node_event_of(event.record);
    }

    std::vector<Reason> take_reasons() { return std::move(reasons_); }

    void add(std::uint64_t number) { add(number, entry_index_); }
    void add(std::uint64_t number, raft::Index entry_index) {
        if (number != 0) reasons_.push_back({number, entry_index});
    }
    void add_reasons_of_node_event();
    void add_repairs();

  private:
    // Adds the newest earlier event that satisfies `matches`. The search ends at the first event that satisfies
    // `stops_search`.
    template <class Matches, class StopsSearch>
    void add_newest(raft::Index entry_index, Matches matches, StopsSearch stops_search) {
        past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
            const bool found = matches(earlier.record);
            if (found) reasons_.push_back({earlier.number(), entry_index});
            return found || stops_search(earlier.record);
        });
    }
    template <class Matches>
    void add_newest(raft::Index entry_index, Matches matches) {
        add_newest(entry_index, matches, [](const history::Record&) { return false; });
    }
    void add_arrival(raft::NodeId node, raft::Index index) {
        if (node >= raft::kMaxNodes || index == 0) return;
        add_newest(index, [=](const history::Record& record) { return adds_entry(record, node, index); });
    }
    void add_commit(raft::NodeId node, raft::Index index);
    void add_restart_that_lost_commit(raft::Index index);
    void add_snapshot(raft::NodeId node);
    InputSearch search_for(sim::Time since, std::function<bool(const sim::Input&)> may_be_cause) const;
    void add_all(const std::vector<std::uint64_t>& numbers) {
        for (const std::uint64_t number : numbers)
            add(number);
    }
    // The causing inputs are found by replaying the run without them.
    void add_faults(sim::Time since, sim::Time moment,
                    std::function<bool(const sim::Input&)> may_be_cause = is_fault_or_timing);
    void add_replication_delay();
    void add_snapshot_setting();
    void add_removal();
    bool is_manual() const;
    void add_election_of_sender();
    raft::NodeSet members_before() const;
    sim::Time leadership_start() const;
    std::vector<raft::Index> followed_entries() const;
    std::vector<raft::Index> entries_triggering_snapshot() const;

    // reasons_of_elections.cpp
    void add_votes();
    void add_pre_votes();
    void add_refusal();
    void add_message_delay();
    void add_term_of(raft::NodeId node);
    void add_lack_of_leader();
    void add_joining(raft::NodeId node);
    void add_candidate_delay();
    void add_candidacy();
    void add_term_of_sender();
    void add_missed_entries();
    void add_leader_silence();
    void add_causes_of_lost_quorum();
    void add_causes_of_stalled_transfer();
    std::uint64_t transfer_start_event() const;

    // reasons_of_requests.cpp
    void add_original_request();
    void add_membership_request();
    void add_aborted_transfer();
    void add_read();
    void add_end_of_lease();

    const history::Run& run_;
    history::BranchId branch_;
    const Past& past_;
    const history::RecordedEvent& event_;
    history::Record record_;
    raft::NodeEvent node_event_;
    std::uint64_t number_;
    raft::Index entry_index_;
    std::vector<Reason> reasons_;
    std::size_t first_event_reason_ = 0; // Reasons from this index on belong to the node event itself, not to its step.
};

} // namespace why
