// Classic mistakes of Raft implementations, which the user can switch on. Unlike a disabled rule, a mistake
// replaces a rule by one that looks plausible.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string_view>

#include "raft/core/rules.h"

namespace raft::inline abi {

enum class Mistake : std::uint8_t {
    AppendEntriesClearsVote,
    VoteNotPersisted,
    ReplyBeforeWrite,
    CountsVotesNotVoters,
    HalfIsMajority,
    LengthBeforeTerm,
    CheckIgnoresTerm,
    TruncatesWithoutConflict,
    CommitsOwnLastEntry,
    MatchIndexFromOwnLog,
    CommitScanStops,
    RequestVoteResetsTimer,
    LeaderReadsLocally,
    TermNotPersisted,
    VoteNotCleared,
    CountsVotesAsFollower,
    ReplyTermIgnored,
    AppliesRetryAgain,
};

// The worst that a flaw does by itself.
enum class Damage : std::uint8_t {
    Safety,   // a property of Figure 3, or linearizability, can be violated
    Progress, // the cluster can stay stuck where a correct one makes progress
    Cost,     // neither is known to happen: the flaw wastes time or space
};

// All that the program knows about a mistake. Code outside raft/core reads this, and names no single mistake.
struct MistakeInfo {
    // Bit flags.
    enum Trait : std::uint16_t {
        // What a search needs in order to find the damage.
        NeedsCrashes = 1,
        NeedsSlowDisk = 2,
        NeedsRetries = 4,
        NeedsReads = 8,
        // A search that finds nothing is a proof within its bounds. That requires that a node writes each index at most
        // once in a term, and that the entries which it applies stay in its log until the end of the step.
        AllowsProof = 16,
        // What the mistake changes outside a step, or before one.
        WritesNoTerm = 32,
        WritesNoVote = 64,
        SendsBeforeWrite = 128,
        KeepsOldVote = 256, // votedFor may be from any term
        AcceptsHalf = 512,  // half of the members win an election or commit an entry
    };

    Mistake mistake;
    std::string_view id;            // stable: files and translations use it
    Rule rule;                      // the rule that it gets wrong, by being too lax or too strict
    RuleSet other_rules = {};       // further rules on which the cluster can then not rely
    std::string_view section = {};  // of the extended paper, which says how to do it right
    Damage damage = Damage::Safety; // one that breaks only progress obeys its rule too strictly
    int traits = 0;
};

// In the order of the enumerators.
inline constexpr auto kMistakes = [] {
    using enum Mistake;
    using enum Rule;
    using enum Damage;
    using enum MistakeInfo::Trait;
    return std::to_array<MistakeInfo>({
        // clang-format off
        {AppendEntriesClearsVote, "append_entries_clears_vote", VoteOncePerTerm, {},
         "5.2", Safety, AllowsProof},
        {VoteNotPersisted, "vote_not_persisted", VoteOncePerTerm, {},
         "2", Safety, NeedsCrashes | AllowsProof | WritesNoVote},
        {ReplyBeforeWrite, "reply_before_write", VoteOncePerTerm, {CommitOnlyOnMajority},
         "2", Safety, NeedsCrashes | NeedsSlowDisk | SendsBeforeWrite},
        {CountsVotesNotVoters, "counts_votes_not_voters", LeadWithMajority, {},
         "5.2", Safety, AllowsProof},
        {HalfIsMajority, "half_is_majority", LeadWithMajority, {CommitOnlyOnMajority},
         "5.2", Safety, AllowsProof | AcceptsHalf},
        {LengthBeforeTerm, "length_before_term", VoteOnlyIfUpToDate, {},
         "5.4.1", Safety, AllowsProof},
        {CheckIgnoresTerm, "check_ignores_term", AppendOnlyIfPreviousMatches, {},
         "5.3", Safety, AllowsProof},
        {TruncatesWithoutConflict, "truncates_without_conflict", RemoveConflicts, {},
         "5.3", Safety, AllowsProof},
        {CommitsOwnLastEntry, "commits_own_last_entry", CommitWhatLeaderCommitted, {},
         "5.3", Safety},
        {MatchIndexFromOwnLog, "match_index_from_own_log", MatchWhatIsAcknowledged, {CommitOnlyOnMajority},
         "5.3", Safety, AllowsProof},
        {CommitScanStops, "commit_scan_stops", CommitOnlyCurrentTerm, {},
         "5.3", Progress, AllowsProof},
        {RequestVoteResetsTimer, "request_vote_resets_timer", StartElectionOnTimeout, {},
         "5.2", Progress, AllowsProof},
        {LeaderReadsLocally, "leader_reads_locally", ReadIndex, {},
         "8", Safety, NeedsReads | AllowsProof},
        {TermNotPersisted, "term_not_persisted", StepDownOnHigherTerm, {VoteOncePerTerm},
         "2", Safety, NeedsCrashes | WritesNoTerm},
        {VoteNotCleared, "vote_not_cleared", StepDownOnHigherTerm, {},
         "5.2", Progress, AllowsProof | KeepsOldVote},
        {CountsVotesAsFollower, "counts_votes_as_follower", CountOnlyCurrentVotes, {},
         "5.2", Safety},
        {ReplyTermIgnored, "reply_term_ignored", StepDownOnHigherTerm, {CountOnlyCurrentVotes, CountOnlyCurrentReplies},
         "5.1", Safety, AllowsProof},
        {AppliesRetryAgain, "applies_retry_again", AppendRequestOnce, {},
         "8", Safety, NeedsRetries},
        // clang-format on
    });
}();

static_assert(std::ranges::is_sorted(kMistakes, {}, &MistakeInfo::mistake) &&
              static_cast<std::size_t>(kMistakes.back().mistake) + 1 == kMistakes.size());

constexpr const MistakeInfo& info(Mistake mistake) {
    return kMistakes[static_cast<std::size_t>(mistake)];
}

// The mistake with this stable id.
constexpr std::optional<Mistake> find_mistake(std::string_view id) {
    const auto found = std::ranges::find(kMistakes, id, &MistakeInfo::id);
    return found == kMistakes.end() ? std::nullopt : std::optional(found->mistake);
}

class MistakeSet {
  public:
    constexpr MistakeSet() = default;
    constexpr explicit MistakeSet(std::uint32_t bits) : bits_(bits) {}
    constexpr MistakeSet(std::initializer_list<Mistake> mistakes) {
        for (const Mistake mistake : mistakes)
            insert(mistake);
    }

    constexpr bool contains(Mistake mistake) const { return (bits_ & bit(mistake)) != 0; }
    constexpr void insert(Mistake mistake) { bits_ |= bit(mistake); }
    constexpr void erase(Mistake mistake) { bits_ &= ~bit(mistake); }
    constexpr void insert_all(MistakeSet others) { bits_ |= others.bits_; }
    constexpr MistakeSet without(MistakeSet others) const { return MistakeSet(bits_ & ~others.bits_); }
    constexpr bool empty() const { return bits_ == 0; }
    constexpr std::uint32_t bits() const { return bits_; }

    // The rules that these mistakes get wrong, and those on which the cluster can then not rely.
    constexpr RuleSet rules() const {
        RuleSet rules;
        for (const MistakeInfo& mistake : kMistakes) {
            if (!contains(mistake.mistake)) continue;
            rules.insert(mistake.rule);
            rules.insert_all(mistake.other_rules);
        }
        return rules;
    }

    // Returns the mistakes of this set that have the trait.
    constexpr MistakeSet with(MistakeInfo::Trait trait) const {
        MistakeSet found;
        for (std::uint32_t rest = bits_; rest != 0; rest &= rest - 1) {
            const MistakeInfo& mistake = kMistakes[static_cast<std::size_t>(std::countr_zero(rest))];
            if ((mistake.traits & trait) != 0) found.insert(mistake.mistake);
        }
        return found;
    }
    constexpr bool has(MistakeInfo::Trait trait) const { return !empty() && !with(trait).empty(); }

    // Returns the mistake of this set that comes first in kMistakes, or nullopt if the set is empty.
    constexpr std::optional<Mistake> first() const {
        return empty() ? std::nullopt : std::optional(static_cast<Mistake>(std::countr_zero(bits_)));
    }

    friend bool operator==(MistakeSet, MistakeSet) = default;

  private:
    static constexpr std::uint32_t bit(Mistake mistake) { return 1U << static_cast<unsigned>(mistake); }

    std::uint32_t bits_ = 0;
};

} // namespace raft::inline abi
