#include "app/play/text/event_list_text.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>

#include "app/framework/text/short_text.h"
#include "app/play/text/input_group_text.h"
#include "raft/core/join.h"
#include "raft/history/highlights.h"
#include "render/stage/partition_picture.h"

namespace app {

// --- The events of one moment ---

namespace {

using render::Catalog;

// A node, and the number of this time's actions that precede its event. An action does not hide what came before it.
using NodeAtPosition = std::pair<raft::NodeId, std::uint32_t>;

// The most important event of one node at one position. The newest one wins a tie.
struct MostImportant {
    std::size_t index = 0; // in the list of all events
    int weight = 0;
};

std::string command_text_of(const history::Page& page, const history::Record& record, const render::Catalog& catalog) {
    if (record.kind != history::Record::Kind::NodeEvent || record.last == 0) return {};
    const raft::Entry entry = page.node_event_of(record).entry;
    return entry.term == 0 ? std::string() : command_or_term(entry, catalog);
}

// A resumed node may do thousands of things at one moment. Beyond this many, the less important ones are only counted.
constexpr std::size_t kMaxOtherEvents = 60;

// An event that is shown, either as a sentence or only by its title.
struct ShownEvent {
    const history::Page* page = nullptr;
    const history::Record* record = nullptr;
    bool is_primary = false; // it gets a sentence
    std::size_t primary = 0; // otherwise: the index of the event whose sentence lists it
};

// Returns the highest index that each node commits at this time.
std::map<raft::NodeId, raft::Index> commits_at(const history::History& history, sim::Time at) {
    std::map<raft::NodeId, raft::Index> commits;
    for (const auto& [page, record] : history.events(at, at)) {
        if (record.is(raft::NodeEventKind::Commits))
            commits[record.node] = std::max<raft::Index>(commits[record.node], record.last);
    }
    return commits;
}

// Adds the events to the text, in order.
void describe_all(const std::vector<ShownEvent>& events, const history::History& history, const Catalog& catalog,
                  MomentText& text) {
    const auto describe = [&](const ShownEvent& event) {
        Sentence sentence = sentence_of(*event.page, *event.record, history.newest_world().node_count(), catalog);
        if (history::is_wrong_answer(*event.record, history.operations())) mark_as_wrong(sentence, catalog);
        return sentence;
    };
    std::map<std::size_t, std::vector<std::string>> other_titles; // by ShownEvent::primary
    std::map<std::size_t, std::size_t> omitted;                   // likewise
    std::size_t others = 0;
    for (const ShownEvent& event : events) {
        if (event.is_primary) continue;
        if (++others > kMaxOtherEvents) {
            ++omitted[event.primary];
            continue;
        }
        std::vector<std::string>& titles = other_titles[event.primary];
        if (std::string title = describe(event).title; std::ranges::count(titles, title) == 0)
            titles.push_back(std::move(title));
    }
    for (const auto& [primary, count] : omitted)
        other_titles[primary].push_back(catalog.fill("why.more", {{"count", std::to_string(count)}}));
    for (std::size_t i = 0; i < events.size(); ++i) {
        if (events[i].is_primary) text.sentences.emplace_back(describe(events[i])).other_titles = other_titles[i];
    }
}

// Returns whether the event must be shown even if the same node does something more important at that moment.
bool has_own_line(const history::Page& page, const history::Record& record) {
    using raft::NodeEventKind;
    if (record.is(NodeEventKind::AppendsRequest))
        return page.node_event_of(record).entry.command.op == raft::Op::Members;
    return record.is(NodeEventKind::BacksUp) || record.is(NodeEventKind::AbortsTransfer) ||
           record.is(NodeEventKind::InstallsSnapshot) || record.is(NodeEventKind::RemovesConflict) ||
           (record.is(NodeEventKind::SendsSnapshot) && record.is(history::Record::kAwaited)) ||
           (record.is(NodeEventKind::StepsDown) && record.rule == raft::Rule::StepDownWhenRemoved);
}

// Describes a leader dropping a pending membership change, which has no event of its own.
std::optional<Sentence> abandoned_change_sentence(const history::Highlights& highlights, sim::Time at,
                                                  const Catalog& catalog) {
    const std::size_t after = highlights.first_after(at);
    if (after == 0) return std::nullopt;
    const history::Highlight& last = highlights.all()[after - 1];
    if (last.at != at || last.node_abandoning_change == raft::kNobody) return std::nullopt;
    return Sentence{
        .at = at,
        .number = last.number,
        .tone = history::Tone::Trouble,
        .title = catalog.fill("event.forgets_change", {{"node", node_name(last.node_abandoning_change, catalog)}}),
        .detail = {},
        .citation = {}};
}

} // namespace

std::vector<std::string> other_titles_of(const std::vector<Sentence>& sentences) {
    std::vector<std::string> titles;
    for (const Sentence& sentence : sentences)
        titles.insert(titles.end(), sentence.other_titles.begin(), sentence.other_titles.end());
    return titles;
}

void mark_as_wrong(Sentence& answer, const Catalog& catalog) {
    answer.tone = history::Tone::Trouble;
    answer.title = catalog.fill("event.wrong_answer", {{"answer", answer.title}});
    answer.detail = catalog.get("event.wrong_answer.means");
}

MomentText text_of_moment(const history::History& history, sim::Time at, bool include_minor, const Catalog& catalog) {
    const int nodes = history.newest_world().node_count();
    std::vector<ShownEvent> all;
    std::optional<std::map<raft::NodeId, raft::Index>> commits;
    std::map<NodeAtPosition, MostImportant> by_node;
    const auto key_of = [&](const history::Page& page, const history::Record& record) {
        return NodeAtPosition(record.node, history.stops().position_of(at, page.number_of(record)).actions);
    };
    std::vector<AppliedInput> inputs;
    MomentText text;
    for (const auto& [page, record] : history.events(at, at)) {
        const bool is_wrong = history::is_wrong_answer(record, history.operations());
        const bool listed = include_minor || is_wrong || !history::is_minor(page, record);
        if (record.kind == history::Record::Kind::Input) {
            // The timeouts and latencies at time 0 form one set-up, even if a hand-written file does not group them.
            const bool continues_set_up = at == 0 && !inputs.empty() &&
                                          sim::group_kind_of(inputs.back().input) == sim::InputGroup::Kind::SetUp &&
                                          sim::is_named_group(std::array{inputs.back().input, page.input_of(record)});
            inputs.push_back({.input = page.input_of(record),
                              .groups = page.groups_of(record),
                              .sentence = sentence_of(page, record, nodes, catalog),
                              .listed = listed,
                              .same_group = continues_set_up || record.is(history::Record::kSameAction)});
            continue;
        }
        if (!listed) continue;
        // Several replies may arrive at one moment. If a later one commits the entry, it is no longer true that the
        // leader could not commit it.
        if (record.is(raft::NodeEventKind::KeepsUncommitted)) {
            if (!commits) commits = commits_at(history, at);
            if ((*commits)[record.node] >= record.last) continue;
        }
        const int weight = history::weight_of(page, record);
        const std::size_t index = all.size();
        const bool belongs_to_node = record.node < raft::kMaxNodes;
        all.push_back({&page, &record, !belongs_to_node || has_own_line(page, record)});
        if (!belongs_to_node) continue;
        MostImportant& important = by_node[key_of(page, record)];
        if (weight >= important.weight) important = {index, weight};
    }

    // The most important event of each node gets a sentence.
    for (const auto& [node, important] : by_node)
        all[important.index].is_primary = true;
    for (ShownEvent& event : all) {
        if (!event.is_primary) event.primary = by_node[key_of(*event.page, *event.record)].index;
    }
    describe_all(all, history, catalog, text);
    // Inputs are described by group, in their place among the events.
    for (Sentence& sentence : input_group_sentences(inputs, nodes, catalog)) {
        text.has_input = true;
        const auto position = std::ranges::upper_bound(text.sentences, sentence.number, {}, &Sentence::number);
        text.sentences.insert(position, std::move(sentence));
    }
    if (auto abandoned = abandoned_change_sentence(history.highlights(), at, catalog))
        text.sentences.push_back(std::move(*abandoned));
    return text;
}

// --- Grouped rows ---

namespace {

using HighlightSlice = history::SharedList<history::Highlight>::Slice;

struct TitleKeys {
    std::string_view single;
    std::string_view several = single; // for rows about several log entries
};

TitleKeys keys_of(history::SimilarStep step) {
    switch (step) {
        case history::SimilarStep::AppendsEntries: return {"alike.appends", "alike.appends_several"};
        case history::SimilarStep::LearnsCommit: return {"alike.learns", "alike.learns_several"};
        case history::SimilarStep::GrantsVote: return {"alike.grants"};
        case history::SimilarStep::RefusesVote: return {"alike.refuses"};
        case history::SimilarStep::CountsVote: return {"alike.counts"};
        case history::SimilarStep::CountsRefusal: return {"alike.refusals"};
        case history::SimilarStep::GrantsPreVote: return {"alike.pre_grants"};
        case history::SimilarStep::RefusesPreVote: return {"alike.pre_refuses"};
        case history::SimilarStep::CountsPreVote: return {"alike.pre_counts"};
        case history::SimilarStep::CountsPreVoteRefusal: return {"alike.pre_refusals"};
        case history::SimilarStep::DisregardsCandidate: return {"alike.disregards"};
        case history::SimilarStep::AdoptsTerm: return {"alike.adopts"};
        case history::SimilarStep::RejectsEntries: return {"alike.rejects"};
        case history::SimilarStep::BacksUp: return {"alike.backs_up"};
        case history::SimilarStep::RemovesConflict: return {"alike.removes"};
        case history::SimilarStep::TakesSnapshot: return {"alike.takes_snapshot"};
        case history::SimilarStep::Nothing:
        case history::SimilarStep::KeepsUncommitted:
        case history::SimilarStep::FutileElection:
        case history::SimilarStep::LoadReplication: break; // they have sentences of their own
    }
    return {};
}

// Describes Pre-Vote rounds that cannot reach a majority.
std::string failed_pre_votes_text(const HighlightSlice& group, const Catalog& catalog) {
    raft::NodeSet nodes;
    for (const history::Highlight& highlight : group) {
        if (highlight.starts_pre_vote) nodes.insert(highlight.node);
    }
    const auto count = std::ranges::count(group, true, &history::Highlight::starts_pre_vote);
    if (count == 0) return std::string(catalog.get("alike.votes_in_vain"));
    return catalog.fill("alike.asks_in_vain",
                        {{"nodes", listed_names(nodes, catalog)}, {"count", std::to_string(count)}});
}

// Describes elections that no candidate can win: the candidates, the number of elections, and their terms.
std::string failed_elections_text(const HighlightSlice& group, const Catalog& catalog) {
    raft::NodeSet nodes;
    int count = 0;
    std::uint32_t first_term = 0;
    std::uint32_t last_term = 0;
    for (const history::Highlight& highlight : group) {
        if (!highlight.starts_election) continue;
        nodes.insert(highlight.node);
        ++count;
        first_term = count == 1 ? highlight.term : std::min(first_term, highlight.term);
        last_term = std::max(last_term, highlight.term);
    }
    if (count == 0) return failed_pre_votes_text(group, catalog);
    const bool share_one_term = count > 1 && first_term == last_term;
    const std::string_view key = share_one_term ? "alike.in_vain_term" : "alike.in_vain";
    return catalog.fill(key, {{"nodes", listed_names(nodes, catalog)},
                              {"count", std::to_string(count)},
                              {"first", std::to_string(first_term)},
                              {"last", std::to_string(last_term)}});
}

// Describes a row that groups the replication of a steady load, by the number of entries that were committed.
Sentence sentence_of_load(const history::Highlights& highlights, const history::EventRow& row, const Catalog& catalog) {
    const raft::Index committed = highlights.committed_between(row.first, row.first + row.count);
    const std::string_view key = committed == 0 ? "alike.load_none" : "alike.load";
    return {.at = row.to,
            .number = highlights.all()[highlights.all()[row.first].row].number,
            .tone = history::Tone::Leader,
            .title = catalog.fill(key, {{"count", std::to_string(committed)}}),
            .detail = {},
            .citation = {}};
}

} // namespace

std::string title_of_similar_steps(raft::NodeSet nodes, const history::RecordedEvent& example, const Catalog& catalog) {
    const auto& [page, record] = example;
    const TitleKeys keys = keys_of(history::similar_step_of(static_cast<raft::NodeEventKind>(record.subkind)));
    return catalog.fill(record.first < record.last ? keys.several : keys.single,
                        {{"nodes", listed_names(nodes, catalog)},
                         {"node", node_name(record.node, catalog)},
                         {"peer", node_name(record.peer, catalog)},
                         {"first", std::to_string(record.first)},
                         {"index", std::to_string(record.last)},
                         {"term", std::to_string(record.term)},
                         {"op", command_text_of(page, record, catalog)}});
}

Sentence sentence_of_grouped_row(const history::History& history, const history::EventRow& row, const MomentText& first,
                                 const Catalog& catalog) {
    const history::Highlights& highlights = history.highlights();
    const HighlightSlice group = highlights.all().slice(row.first, row.count);
    const history::Highlight& highlight = group.front();
    if (highlight.similar_step == history::SimilarStep::LoadReplication)
        return sentence_of_load(highlights, row, catalog);
    Sentence sentence = first.sentences.front();
    sentence.at = row.to;
    sentence.number = highlights.all()[highlight.row].number;
    sentence.detail.clear();
    sentence.parts.clear();
    sentence.other_titles.clear();
    if (highlight.similar_step == history::SimilarStep::FutileElection) {
        sentence.title = failed_elections_text(group, catalog);
        sentence.node = raft::kNobody;
        sentence.citation.clear(); // the grouped events follow different rules
        sentence.rule.reset();
        return sentence;
    }
    const bool by_peer = history::is_grouped_by_peer(highlight.similar_step);
    raft::NodeSet nodes;
    for (const history::Highlight& member : group) {
        const raft::NodeId named = by_peer ? member.peer : member.node;
        if (named < raft::kMaxNodes) nodes.insert(named);
    }
    if (nodes.size() <= 1) return sentence;
    if (!by_peer) sentence.node = raft::kNobody;
    sentence.title = title_of_similar_steps(nodes, history.event(highlight.number), catalog);
    return sentence;
}

Sentence sentence_of_rounds(const history::EventRow& row, const Catalog& catalog) {
    return {.at = row.to,
            .number = 0,
            .tone = history::Tone::Quiet,
            .title = catalog.fill("rounds.title", {{"count", std::to_string(row.rounds)}}),
            .detail = std::string(catalog.get("rounds.what"))};
}

// --- Headings ---

namespace {

constexpr sim::Time kMinDisplayedDuration = 50 * sim::kMillisecond; // shorter times would be rounded to 0.0 s

// `superseded` is true if a later election has begun.
std::string text_of_election(const history::LeadershipPeriod& period, bool superseded, sim::Time now,
                             const Catalog& catalog) {
    const std::string term = std::to_string(period.election_term);
    raft::NodeSet winners;
    for (const history::LeadershipPeriod::Win& win : period.wins) {
        if (win.at <= now) winners.insert(win.node);
    }
    if (winners.empty()) {
        return catalog.fill(superseded ? "chapter.election_without_winner" : "chapter.election", {{"term", term}});
    }
    if (winners.size() > 1) {
        return catalog.fill("chapter.election_won_twice", {{"term", term}, {"nodes", listed_names(winners, catalog)}});
    }
    const history::LeadershipPeriod::Win& win = period.wins.front();
    const bool knows_votes = win.votes != 0;
    const std::string_view key = knows_votes ? "chapter.election_won" : "chapter.election_won_somehow";
    return catalog.fill(key,
                        {{"term", term}, {"node", node_name(win.node, catalog)}, {"count", std::to_string(win.votes)}});
}

// The duration without a leader around this period, as far as known at `now`.
sim::Time time_without_leader(const history::Highlights& highlights, std::size_t period, sim::Time now) {
    const auto& all = highlights.periods().all();
    const sim::Time from = highlights.periods().no_leader_since(all[period].start_time);
    // A win belongs to the period of its election, which may be any earlier one, so it is found among the highlights.
    sim::Time end = now;
    const auto& moments = highlights.all();
    for (std::size_t i = highlights.first_after(all[period].start_time); i < moments.size() && moments[i].at < end;
         ++i) {
        if (moments[i].wins_election) end = moments[i].at;
    }
    for (std::size_t i = period + 1; i < all.size() && all[i].start_time <= end; ++i) {
        if (all[i].leadership.leader != raft::kNobody) return all[i].start_time - from;
    }
    return end - from;
}

// Describes the connections between the nodes, for a period that begins with a change to them.
std::string text_of_network(const history::LeadershipPeriod& period, int nodes, const Catalog& catalog) {
    const bool is_partitioned = period.groups.count > 1;
    if (is_partitioned) {
        return catalog.fill("chapter.partition",
                            {{"groups", render::group_names(period.groups, nodes, catalog.names())}});
    }
    return std::string(catalog.get(period.has_cuts ? "chapter.links_cut" : "chapter.no_partition"));
}

std::string text_of_leadership(const history::LeadershipPeriod& period, sim::Time leaderless_time,
                               const Catalog& catalog) {
    const history::Leadership& leadership = period.leadership;
    if (leadership.leader != raft::kNobody) {
        std::string_view key = leadership.has_quorum ? "chapter.leads" : "chapter.leads_few";
        if (leadership.paused) key = "chapter.leads_paused";
        return catalog.fill(key, {{"node", node_name(leadership.leader, catalog)}});
    }
    if (period.newest_term == 0) return std::string(catalog.get("chapter.no_leader_yet"));
    if (leaderless_time < kMinDisplayedDuration) return std::string(catalog.get("chapter.no_leader"));
    return catalog.fill("chapter.no_leader_for", {{"time", seconds_text(leaderless_time, 1)}});
}

} // namespace

std::string leadership_text(const history::Highlights& highlights, std::size_t period, sim::Time now, int nodes,
                            const Catalog& catalog) {
    const auto& all = highlights.periods().all();
    const history::LeadershipPeriod& current = all[period];
    const bool has_ended = period + 1 < all.size() && all[period + 1].start_time <= now;
    const sim::Time end = has_ended ? all[period + 1].start_time - 1 : now;

    std::vector<std::string> parts;
    if (current.election_term != 0) {
        const bool superseded = all[highlights.periods().index_at(now)].newest_term > current.election_term;
        parts.push_back(text_of_election(current, superseded && highlights.sees_all_nodes(), now, catalog));
    } else {
        const bool has_leader = current.leadership.leader != raft::kNobody;
        if (current.groups_changed) {
            parts.push_back(text_of_network(current, nodes, catalog));
        } else if (has_leader && current.leadership.term > 0) {
            parts.push_back(catalog.fill("chapter.term", {{"term", std::to_string(current.leadership.term)}}));
        }
        const sim::Time leaderless_time = has_leader ? 0 : time_without_leader(highlights, period, now);
        const bool is_known = has_leader || highlights.sees_all_nodes();
        parts.push_back(is_known ? text_of_leadership(current, leaderless_time, catalog)
                                 : std::string(catalog.get("trace.no_known_leader")));
    }
    const raft::Index committed = std::max(current.committed, highlights.committed_at(end)) - current.committed;
    if (committed > 0) parts.push_back(catalog.fill("chapter.committed", {{"count", std::to_string(committed)}}));
    return raft::join(parts, catalog.get("chapter.between"));
}

} // namespace app
