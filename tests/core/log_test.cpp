#include "raft/core/log.h"

#include <gtest/gtest.h>

#include "tests/core/node_setup.h"

namespace raft {
namespace {

using testing::entry_of;
using testing::log_of;
using testing::terms_of;
using Terms = std::vector<Term>;

constexpr Index kChunk = LogChunk::kEntries;

// Returns the number of distinct chunks in these logs.
std::size_t count_chunks(std::initializer_list<const Log*> logs) {
    LogMemory memory;
    for (const Log* log : logs)
        memory.add(*log);
    return memory.chunks();
}

bool share_memory(const Log& a, const Log& b) {
    return shared_until(a, b) == std::min(a.last_index(), b.last_index());
}

// `count` entries of one term.
Log long_log(Index count, Term term = 1) {
    Log log;
    while (log.last_index() < count)
        log.append(entry_of(term, log.last_index() + 1));
    return log;
}

TEST(Log, empty_log_ends_at_index_zero_in_term_zero) {
    const Log log;
    EXPECT_EQ(log.last_index(), 0U);
    EXPECT_EQ(log.last_term(), 0U);
    EXPECT_EQ(log.term_at(0), 0U);
    EXPECT_TRUE(log.entries().empty());
    EXPECT_TRUE(log.slice_from(1).empty());
}

TEST(Log, append_counts_from_one_and_keeps_entries) {
    Log log;
    log.append(entry_of(1, 1));
    log.append(entry_of(3, 2));
    EXPECT_EQ(log.last_index(), 2U);
    EXPECT_EQ(log.last_term(), 3U);
    EXPECT_EQ(log.at(1), entry_of(1, 1));
    EXPECT_EQ(log.at(2), entry_of(3, 2));
}

TEST(Log, append_keeps_everything_while_it_grows) {
    Log log;
    for (Index index = 1; index <= 1000; ++index)
        log.append(entry_of(index / 10, index));
    for (Index index = 1; index <= 1000; ++index)
        ASSERT_EQ(log.at(index), entry_of(index / 10, index));
}

TEST(Log, copy_shares_memory) {
    const Log log = log_of({1, 1, 2});
    const Log copy = log;
    EXPECT_TRUE(share_memory(log, copy));
    EXPECT_EQ(log, copy);
}

TEST(Log, append_after_shared_entries_does_not_affect_copies) {
    Log log = log_of({1, 1});
    const Log before = log;
    log.append(entry_of(2, 3));
    EXPECT_TRUE(share_memory(log, before)) << "the copy's entries did not change, so nothing had to move";
    EXPECT_EQ(terms_of(before), (Terms{1, 1}));
    EXPECT_EQ(terms_of(log), (Terms{1, 1, 2}));
    EXPECT_NE(log, before);
}

TEST(Log, append_of_the_same_entry_by_a_copy_stays_shared) {
    Log log = log_of({1, 1});
    Log copy = log;
    log.append(entry_of(2, 3));
    copy.append(entry_of(2, 3));
    EXPECT_TRUE(share_memory(log, copy));
    EXPECT_EQ(log, copy);
}

TEST(Log, append_of_another_entry_by_a_copy_forks) {
    Log log = log_of({1, 1});
    Log copy = log;
    log.append(entry_of(2, 3));
    copy.append(entry_of(3, 3));
    EXPECT_FALSE(share_memory(log, copy));
    EXPECT_EQ(terms_of(log), (Terms{1, 1, 2}));
    EXPECT_EQ(terms_of(copy), (Terms{1, 1, 3}));
}

TEST(Log, append_after_a_full_chunk_does_not_affect_copies) {
    Log log = long_log(kChunk);
    Log copy = log;
    log.append(entry_of(2, kChunk + 1));
    copy.append(entry_of(3, kChunk + 1));
    EXPECT_EQ(log.at(kChunk + 1), entry_of(2, kChunk + 1));
    EXPECT_EQ(copy.at(kChunk + 1), entry_of(3, kChunk + 1));
    EXPECT_EQ(count_chunks({&log, &copy}), 3U) << "the full one is shared";
}

TEST(Log, conflict_copies_one_chunk_regardless_of_length) {
    const Log log = long_log(100 * kChunk);
    Log other = log;
    other.remove_from(99 * kChunk + 20);
    other.append(entry_of(2, other.last_index() + 1));
    EXPECT_EQ(count_chunks({&log, &other}), 101U);
    EXPECT_EQ(shared_until(log, other), 99 * kChunk);
    EXPECT_EQ(first_difference(log, other), 99 * kChunk + 20);
}

TEST(Log, replayed_appends_reuse_existing_chunks) {
    Log log = long_log(kChunk / 2);
    Log replayed = log;
    for (Index index = log.last_index() + 1; index <= 10 * kChunk; ++index)
        log.append(entry_of(1, index));
    for (Index index = replayed.last_index() + 1; index <= 10 * kChunk; ++index)
        replayed.append(entry_of(1, index));
    EXPECT_EQ(replayed, log);
    EXPECT_EQ(count_chunks({&log, &replayed}), 10U);
}

TEST(Log, append_slice_shares_the_leaders_memory) {
    Log leader;
    Log follower;
    for (Index index = 1; index <= 5 * kChunk; ++index) {
        leader.append(entry_of(1, index));
        if (index % 7 == 0) follower.append_slice(leader.slice_from(follower.last_index() + 1));
    }
    EXPECT_EQ(follower.last_index(), 5 * kChunk - 5 * kChunk % 7);
    EXPECT_EQ(count_chunks({&leader, &follower}), 5U);
}

TEST(Log, append_slice_after_a_conflict_shares_again) {
    const Index common = 3 * kChunk + 10;
    Log leader = long_log(common);
    Log follower = leader;
    follower.append(entry_of(2, common + 1));
    for (int i = 0; i < 5; ++i)
        leader.append(entry_of(3, leader.last_index() + 1));
    follower.remove_from(common + 1);
    follower.append_slice(leader.slice_from(common + 1));
    EXPECT_EQ(follower, leader);
    EXPECT_EQ(count_chunks({&leader, &follower}), 4U);
}

TEST(Log, append_slice_copies_entries_if_the_prefix_differs) {
    Log other = long_log(kChunk + 5, 1);
    const Log leader = long_log(2 * kChunk, 2);
    other.append_slice(leader.slice_from(kChunk + 6));
    ASSERT_EQ(other.last_index(), 2 * kChunk);
    EXPECT_EQ(other.at(kChunk + 5).term, 1U);
    EXPECT_EQ(other.at(kChunk + 6).term, 2U);
    Log shifted = log_of({1});
    shifted.append_slice(leader.slice(5, 6));
    EXPECT_EQ(shifted.at(3), leader.at(6)) << "entries can be appended at different indexes";
}

TEST(Log, append_slice_skips_the_given_number_of_entries) {
    const Log leader = log_of({1, 1, 2, 2});
    Log follower = log_of({1, 1, 2});
    follower.append_slice(leader.slice_from(2), 2);
    EXPECT_EQ(follower, leader);
    follower.append_slice(leader.slice_from(2), 3);
    EXPECT_EQ(follower, leader);
}

TEST(Log, share_with_keeps_entries_and_shares_the_common_prefix) {
    const Log other = long_log(10 * kChunk);
    Log log = long_log(9 * kChunk);
    log.append(entry_of(4, log.last_index() + 1));
    const Log before = log;
    log.share_with(other);
    EXPECT_EQ(log, before);
    EXPECT_EQ(count_chunks({&log, &other}), 11U);
    EXPECT_EQ(count_chunks({&before, &other}), 20U);
}

TEST(Log, remove_from_keeps_earlier_entries) {
    Log log = log_of({1, 1, 2, 2});
    log.remove_from(3);
    EXPECT_EQ(terms_of(log), (Terms{1, 1}));
    log.remove_from(1);
    EXPECT_EQ(log, Log{});
}

TEST(Log, remove_from_does_not_affect_copies) {
    Log log = log_of({1, 1, 2});
    const Log before = log;
    log.remove_from(2);
    log.append(entry_of(5, 2));
    EXPECT_EQ(terms_of(before), (Terms{1, 1, 2}));
    EXPECT_EQ(terms_of(log), (Terms{1, 5}));
}

TEST(Log, equality_compares_entries_not_memory) {
    EXPECT_EQ(log_of({1, 2}), log_of({1, 2}));
    EXPECT_NE(log_of({1, 2}), log_of({1, 3}));
    EXPECT_NE(log_of({1, 2}), log_of({1, 2, 2}));

    Log other_command = log_of({1});
    other_command.append(entry_of(2, 99));
    EXPECT_NE(log_of({1, 2}), other_command);
}

TEST(Log, first_difference_of_a_prefix_is_the_index_after_its_end) {
    EXPECT_EQ(first_difference(Log{}, Log{}), 1U);
    EXPECT_EQ(first_difference(Log{}, log_of({1})), 1U);
    EXPECT_EQ(first_difference(log_of({1, 2}), log_of({1, 2, 3})), 3U);
    EXPECT_EQ(first_difference(log_of({1, 2, 4}), log_of({1, 2, 3})), 3U);
    EXPECT_EQ(first_difference(long_log(300), long_log(300)), 301U) << "also without shared memory";
}

TEST(Log, slice_holds_the_entries_to_the_end) {
    const Log log = log_of({1, 1, 2});
    const LogSlice slice = log.slice_from(2);
    ASSERT_EQ(slice.size(), 2U);
    EXPECT_EQ(slice.entries()[0], entry_of(1, 2));
    EXPECT_EQ(slice.entries()[1], entry_of(2, 3));
    EXPECT_TRUE(log.slice_from(4).empty());
    EXPECT_TRUE(log.slice_from(4).entries().empty());
}

TEST(Log, slice_outlives_the_log_and_its_changes) {
    LogSlice slice;
    {
        Log log = log_of({1, 1, 2});
        slice = log.slice_from(2);
        log.remove_from(2);
        log.append(entry_of(9, 2));
    }
    ASSERT_EQ(slice.size(), 2U);
    EXPECT_EQ(slice.entries()[0], entry_of(1, 2));
    EXPECT_EQ(slice.entries()[1], entry_of(2, 3));
}

TEST(Log, slice_may_end_before_the_end_of_the_log) {
    const Log log = long_log(3 * kChunk);
    const LogSlice slice = log.slice(10, kChunk + 10);
    ASSERT_EQ(slice.size(), kChunk + 1);
    Index index = 10;
    for (const Entry& entry : slice.entries())
        EXPECT_EQ(entry, entry_of(1, index++));
    EXPECT_EQ(index, kChunk + 11);
    EXPECT_TRUE(log.slice(5, 4).empty());
}

TEST(Log, slice_equality_compares_entries_not_memory) {
    EXPECT_EQ(log_of({1, 2}).slice_from(2), log_of({1, 2}).slice_from(2));
    EXPECT_NE(log_of({1, 2}).slice_from(1), log_of({1, 2}).slice_from(2));
    EXPECT_NE(log_of({1, 2}).slice_from(2), log_of({1, 3}).slice_from(2));
    EXPECT_EQ(LogSlice{}, log_of({1}).slice_from(2));
}

// Applies the same random changes to logs and to plain vectors, which must then agree on every entry and comparison.
class LogsAndVectors {
  public:
    using Vector = std::vector<Entry>;

    explicit LogsAndVectors(std::uint32_t seed) : state_(seed) {}

    void apply_random_change() {
        const std::size_t target = random_below(kLogs);
        const std::size_t source = random_below(kLogs);
        Log& log = logs_[target];
        Vector& vector = vectors_[target];
        switch (random_below(5)) {
            case 0:
                log = logs_[source];
                vector = vectors_[source];
                break;
            case 1:
                if (vector.empty()) return;
                vector.resize(vector.size() - 1 - random_below(std::min<std::size_t>(vector.size(), 2 * kChunk)));
                log.remove_from(vector.size() + 1);
                break;
            case 2: append_some_of(source, log, vector); break;
            case 3: log.share_with(logs_[source]); break;
            default:
                for (std::size_t count = random_below(2 * kChunk); count > 0; --count) {
                    vector.push_back(entry_of(1 + random_below(200) / 199, vector.size() + 1));
                    log.append(vector.back());
                }
        }
    }

    void expect_same() const {
        for (std::size_t i = 0; i < kLogs; ++i) {
            ASSERT_TRUE(std::ranges::equal(logs_[i].entries(), vectors_[i]));
            for (Index index = 1; index <= vectors_[i].size(); index += 37)
                ASSERT_EQ(logs_[i].at(index), vectors_[i][index - 1]);
            for (std::size_t j = 0; j < i; ++j) {
                ASSERT_EQ(logs_[i] == logs_[j], vectors_[i] == vectors_[j]);
                const auto common_length = std::ranges::mismatch(vectors_[i], vectors_[j]).in1 - vectors_[i].begin();
                ASSERT_EQ(first_difference(logs_[i], logs_[j]), static_cast<Index>(common_length) + 1);
                ASSERT_LE(shared_until(logs_[i], logs_[j]), static_cast<Index>(common_length));
            }
        }
    }

  private:
    static constexpr std::size_t kLogs = 4;

    void append_some_of(std::size_t other, Log& log, Vector& vector) {
        if (vectors_[other].empty()) return;
        const std::size_t first = random_below(vectors_[other].size());
        const std::size_t skip = random_below(vectors_[other].size() - first);
        const LogSlice slice = logs_[other].slice_from(first + 1);
        const Vector copied(vectors_[other].begin() + static_cast<std::ptrdiff_t>(first + skip), vectors_[other].end());
        if (vector.size() + copied.size() > 1000) return;
        log.append_slice(slice, skip);
        vector.insert(vector.end(), copied.begin(), copied.end());
    }

    std::size_t random_below(std::size_t end) {
        state_ = state_ * 1664525U + 1013904223U;
        return (state_ >> 8U) % end;
    }

    std::uint32_t state_;
    std::array<Log, kLogs> logs_;
    std::array<Vector, kLogs> vectors_;
};

TEST(Log, random_changes_match_a_vector_model) {
    for (std::uint32_t seed = 0; seed < 40; ++seed) {
        LogsAndVectors model(seed);
        for (int i = 0; i < 60; ++i) {
            model.apply_random_change();
            model.expect_same();
        }
    }
}

// A log in an imported trace may begin with millions of unknown entries.
TEST(Log, uniform_prefix_uses_little_memory_and_behaves_normally) {
    constexpr Index kMany = 47'000'001;
    const Entry filler = entry_of(0, 0);
    Log log(filler, kMany);
    EXPECT_EQ(log.last_index(), kMany);
    EXPECT_EQ(log.at(1), filler);
    EXPECT_EQ(log.at(kMany / 2), filler);
    log.append(entry_of(5, 1));
    EXPECT_EQ(log.last_term(), 5U);
    EXPECT_EQ(log.uniform_prefix_length(), kMany - 1) << "later chunks know the prefix too";
    EXPECT_LE(count_chunks({&log}), 2U);
    EXPECT_EQ(log.entries().without_first(kMany - 1).size(), 2U);

    Log other(filler, kMany);
    EXPECT_EQ(first_difference(log, other), kMany + 1);
    other.append(entry_of(6, 1));
    EXPECT_EQ(first_difference(log, other), kMany + 1);
    other.remove_from(kMany + 1);
    other.append_slice(log.slice_from(kMany + 1));
    EXPECT_EQ(other, log);

    other.remove_from(1000);
    EXPECT_EQ(other.last_index(), 999U);
    other.append(entry_of(7, 1));
    EXPECT_EQ(other.at(999), filler);
    EXPECT_EQ(other.at(1000), entry_of(7, 1));
    EXPECT_EQ(log.at(1000), filler) << "the other log is as it was";
    EXPECT_EQ(first_difference(log, other), 1000U);
}

TEST(Log, uniform_log_equals_one_built_by_appending) {
    for (const Index count : {1U, 63U, 64U, 65U, 128U, 129U, 1000U}) {
        Log appended;
        while (appended.last_index() < count)
            appended.append(entry_of(0, 0));
        const Log filled(entry_of(0, 0), count);
        EXPECT_EQ(filled, appended) << count;
        EXPECT_LE(filled.uniform_prefix_length(), count);
        std::size_t seen = 0;
        for (const Entry& entry : filled.entries())
            seen += entry == entry_of(0, 0) ? 1 : 0;
        EXPECT_EQ(seen, count);
    }
}

} // namespace
} // namespace raft
