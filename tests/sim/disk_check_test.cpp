// Which mistakes in the disks of a scenario are found, and how votes are filled in.
#include "raft/sim/disk_check.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

namespace {

using raft::kNobody;
using raft::Term;
using sim::DiskFault;

// A disk with entries of these terms.
raft::Disk disk(Term term, raft::NodeId vote, const std::vector<Term>& entry_terms) {
    raft::Disk disk{.current_term = term, .voted_for = vote};
    for (const Term entry_term : entry_terms)
        disk.log.append({.term = entry_term, .command = {raft::Op::Set, static_cast<std::int64_t>(entry_term)}});
    return disk;
}

sim::Config config(std::vector<raft::Disk> disks) {
    sim::Config config{.options = {.nodes = static_cast<std::uint8_t>(disks.size())}};
    config.disks = std::move(disks);
    return config;
}

DiskFault fault_of(std::vector<raft::Disk> disks) {
    const auto problem = sim::find_problem(config(std::move(disks)));
    EXPECT_TRUE(problem);
    return problem ? problem->fault : DiskFault::WrongDiskCount;
}

std::string completed_votes(std::vector<raft::Disk> disks, raft::NodeSet known = {}) {
    sim::Config completed = config(std::move(disks));
    sim::complete_votes(completed, known);
    EXPECT_FALSE(sim::find_problem(completed));
    std::string text;
    for (const raft::Disk& completed_disk : completed.disks)
        text += completed_disk.voted_for == kNobody ? '-' : raft::name_of(completed_disk.voted_for);
    return text;
}

TEST(DiskCheck, requires_one_disk_for_each_node_or_none) {
    sim::Config config{.options = {.nodes = 3}};
    EXPECT_FALSE(sim::find_problem(config));
    config.disks.resize(2);
    EXPECT_EQ(sim::find_problem(config)->fault, DiskFault::WrongDiskCount);
    config.disks.resize(3);
    EXPECT_FALSE(sim::find_problem(config));
}

TEST(DiskCheck, finds_faults_on_a_single_disk) {
    EXPECT_EQ(fault_of({disk(2, 0, {2, 1})}), DiskFault::InvalidEntryTerm);
    EXPECT_EQ(fault_of({disk(1, 0, {2})}), DiskFault::EntryNewerThanTerm);
    EXPECT_EQ(fault_of({disk(1, 1, {})}), DiskFault::VoteForUnknownNode);
    EXPECT_EQ(fault_of({disk(0, 0, {})}), DiskFault::VoteInTermZero);
    EXPECT_EQ(fault_of({disk(1, kNobody, {})}), DiskFault::NoCandidate);
    EXPECT_EQ(fault_of({disk(sim::kMaxTerm + 1, 0, {})}), DiskFault::TermTooLarge);
    EXPECT_FALSE(sim::find_problem(config({disk(sim::kMaxTerm, 0, {sim::kMaxTerm})})));
}

TEST(DiskCheck, finds_where_disks_contradict_each_other) {
    EXPECT_EQ(fault_of({disk(2, 1, {}), disk(1, kNobody, {})}), DiskFault::CandidateBehind);
    EXPECT_EQ(fault_of({disk(2, 1, {}), disk(2, kNobody, {})}), DiskFault::CandidateVotedOtherwise);
    EXPECT_EQ(fault_of({disk(3, 0, {1, 3}), disk(3, 0, {2, 3})}), DiskFault::LogsDiffer);
    EXPECT_EQ(fault_of({disk(3, 0, {1, 3}), disk(3, 0, {3})}), DiskFault::TwoLeaders);
    EXPECT_EQ(fault_of({disk(3, 0, {3}), disk(0, kNobody, {}), disk(0, kNobody, {})}), DiskFault::TermWithoutMajority);
}

TEST(DiskCheck, fills_in_votes_for_the_leader_of_the_term) {
    EXPECT_EQ(completed_votes({disk(1, kNobody, {1}), disk(1, kNobody, {1}), disk(1, kNobody, {})}), "AAA");
    EXPECT_EQ(completed_votes({disk(3, kNobody, {}), disk(3, kNobody, {1, 2}), disk(3, kNobody, {1, 3})}), "C-C")
        << "B's log was more up to date than C's";
    EXPECT_EQ(completed_votes({disk(4, kNobody, {1, 4}), disk(4, kNobody, {1}), disk(2, kNobody, {1, 2})}), "AAC")
        << "C led an earlier term";
}

TEST(DiskCheck, fills_in_a_candidate_for_the_highest_term) {
    EXPECT_EQ(completed_votes({disk(0, kNobody, {}), disk(9, kNobody, {}), disk(2, kNobody, {})}), "-B-");
    raft::NodeSet known{0};
    EXPECT_EQ(completed_votes({disk(9, 2, {}), disk(0, kNobody, {}), disk(9, kNobody, {})}, known), "C-C");
    // Each of these nodes started an election in its term, and none of its messages arrived.
    std::vector<Term> terms{0, 0, 1, 2, 3};
    do {
        std::vector<raft::Disk> disks;
        for (const Term term : terms)
            disks.push_back(disk(term, kNobody, {}));
        completed_votes(disks);
    } while (std::ranges::next_permutation(terms).found);
}

// The worst case is a different term for every entry.
TEST(DiskCheck, handles_long_logs_of_nine_nodes) {
    raft::Disk long_disk{.current_term = 200'000};
    for (Term term = 1; term <= 100'000; ++term)
        long_disk.log.append({.term = 2 * term, .command = {raft::Op::Set, 1}});
    EXPECT_EQ(completed_votes(std::vector(9, long_disk)), "AAAAAAAAA");
}

} // namespace
