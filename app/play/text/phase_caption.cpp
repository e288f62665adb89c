#include "app/play/text/phase_caption.h"

#include <optional>
#include <utility>

#include "raft/sim/capabilities.h"

namespace app {
namespace {

using history::Record;
using history::StopKind;
using raft::NodeEventKind;
using render::Catalog;

// What has come of some of the messages that arrive at one time.
struct Reaction {
    enum class Cause : std::uint8_t { VoteRequest, PreVoteRequest, Entries, ReplyToEntries };
    history::Stops::Contents contents;
    Cause cause;
    bool needs_reason;     // it is a refusal, or a decision about a commit
    raft::NodeSet senders; // of the messages
    raft::NodeSet receivers;
};

std::optional<Reaction> reaction_of(history::Stops::Contents contents, const history::History& history) {
    const Record& record = history.event(contents.events.back()).record;
    const auto reaction = [&](Reaction::Cause cause, bool needs_reason) {
        raft::NodeSet senders;
        raft::NodeSet receivers;
        for (const std::uint64_t number : contents.events) {
            const Record& each = history.event(number).record;
            if (each.peer < raft::kMaxNodes) senders.insert(each.peer); // a commit names no peer
            receivers.insert(each.node);
        }
        return Reaction{std::move(contents), cause, needs_reason, senders, receivers};
    };
    switch (contents.kind) {
        case StopKind::Votes: return reaction(Reaction::Cause::VoteRequest, false);
        case StopKind::RefusesVote: return reaction(Reaction::Cause::VoteRequest, true);
        case StopKind::Follows:
        case StopKind::StoresEntries:
        case StopKind::ReplacesEntries: return reaction(Reaction::Cause::Entries, false);
        case StopKind::RejectsEntries: return reaction(Reaction::Cause::Entries, true);
        case StopKind::BacksUp: return reaction(Reaction::Cause::ReplyToEntries, false);
        case StopKind::CannotCommit:
        case StopKind::Commits: return reaction(Reaction::Cause::ReplyToEntries, true);
        case StopKind::Other:
            if (!record.is(NodeEventKind::GrantsPreVote) && !record.is(NodeEventKind::RefusesPreVote)) break;
            return reaction(Reaction::Cause::PreVoteRequest, record.is(NodeEventKind::RefusesPreVote));
        default: break;
    }
    return std::nullopt;
}

// Returns whether one node has decided the same question twice. The later decision then outdates the earlier one.
bool decide_same_question(const Reaction& a, const Reaction& b) {
    const bool are_about_commit = a.cause == Reaction::Cause::ReplyToEntries && a.needs_reason && b.needs_reason;
    return a.receivers.without(b.receivers) != a.receivers && (are_about_commit || a.senders == b.senders);
}

// Returns the stop's own reaction and another one to the same kind of message; one that needs a reason comes
// last. Of several others, it prefers one with the opposite outcome.
std::optional<std::pair<Reaction, Reaction>> two_outcomes(const history::Stops::Contents& stop, sim::Time at,
                                                          const history::History& history) {
    const std::optional<Reaction> main = reaction_of(stop, history);
    if (!main || !sim::Capabilities(history.newest_world()).knows_all_events()) return std::nullopt;
    std::optional<Reaction> best;
    for (history::Stops::Contents& contents : history.stops().topics_at(at)) {
        std::optional<Reaction> other = reaction_of(std::move(contents), history);
        if (!other || other->cause != main->cause || other->contents.events == stop.events) continue;
        if (decide_same_question(*main, *other)) continue;
        if (other->needs_reason != main->needs_reason) {
            return main->needs_reason ? std::pair(*other, *main) : std::pair(*main, *other);
        }
        // A heartbeat that is accepted says nothing beside an entry that is stored.
        if (!best && other->contents.kind != StopKind::Follows) best = std::move(other);
    }
    return best ? std::optional(std::pair(*main, *best)) : std::nullopt;
}

// Tells both outcomes in one sentence.
Caption caption_of_two_outcomes(const Reaction& first, const Reaction& second, const Caption& first_caption,
                                const Caption& second_caption, const Catalog& catalog) {
    Caption caption = second_caption;
    caption.subjects = first_caption.subjects.union_with(second_caption.subjects);
    std::string second_clause = clause_of(second_caption.text, catalog);
    // The first clause has named the candidate already.
    const bool is_pre_vote = second.cause == Reaction::Cause::PreVoteRequest;
    const bool is_opposite_vote =
        first.needs_reason != second.needs_reason && (is_pre_vote || second.cause == Reaction::Cause::VoteRequest);
    if (is_opposite_vote && first.senders == second.senders) {
        second_clause = fill_caption(is_pre_vote ? "caption.would_not" : "caption.refuses_briefly",
                                     {.nodes = second_caption.subjects}, catalog);
    }
    caption.text = catalog.fill("caption.two_outcomes",
                                {{"first", clause_of(first_caption.text, catalog)}, {"second", second_clause}});
    // Of two similar outcomes, neither note would be about both. Only that of an overwritten entry names its subject.
    if (first.needs_reason == second.needs_reason) {
        caption.note = first.contents.kind == StopKind::ReplacesEntries ? first_caption.note : "";
        caption.event = first_caption.event; // the more important one
    }
    return caption;
}

} // namespace

Caption caption_of_phase(const history::Stops::Contents& stop, const history::History& history,
                         const TopicWriter& write, const Catalog& catalog) {
    const auto outcomes = two_outcomes(stop, history.event(stop.events.back()).record.at, history);
    if (!outcomes) return write(stop);
    const auto& [first, second] = *outcomes;
    if (first.contents.kind == second.contents.kind && first.needs_reason && first.senders == second.senders) {
        // These are refusals that differ only in their reasons.
        history::Stops::Contents both = second.contents;
        both.events.insert(both.events.end(), first.contents.events.begin(), first.contents.events.end());
        Caption caption = write(both);
        caption.note.clear();
        return caption;
    }
    return caption_of_two_outcomes(first, second, write(first.contents), write(second.contents), catalog);
}

} // namespace app
