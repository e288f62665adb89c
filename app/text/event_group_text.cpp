#include "app/text/event_group_text.h"

#include <algorithm>
#include <string_view>

#include "app/text/short_text.h"

namespace app {
namespace {

using render::Words;
using Alikes = sim::SharedList<sim::Highlight>::Slice;

struct Keys {
    std::string_view one;
    std::string_view several = one; // for rows about several log entries
};

Keys keys_of(sim::SimilarStep alike) {
    switch (alike) {
        case sim::SimilarStep::AppendsEntries: return {"alike.appends", "alike.appends_several"};
        case sim::SimilarStep::LearnsCommit: return {"alike.learns", "alike.learns_several"};
        case sim::SimilarStep::GrantsVote: return {"alike.grants"};
        case sim::SimilarStep::RefusesVote: return {"alike.refuses"};
        case sim::SimilarStep::CountsVote: return {"alike.counts"};
        case sim::SimilarStep::CountsRefusal: return {"alike.refusals"};
        case sim::SimilarStep::GrantsPreVote: return {"alike.pre_grants"};
        case sim::SimilarStep::RefusesPreVote: return {"alike.pre_refuses"};
        case sim::SimilarStep::CountsPreVote: return {"alike.pre_counts"};
        case sim::SimilarStep::CountsPreRefusal: return {"alike.pre_refusals"};
        case sim::SimilarStep::DisregardsCandidate: return {"alike.disregards"};
        case sim::SimilarStep::AdoptsTerm: return {"alike.adopts"};
        case sim::SimilarStep::RejectsEntries: return {"alike.rejects"};
        case sim::SimilarStep::BacksUp: return {"alike.backs_up"};
        case sim::SimilarStep::RemovesConflict: return {"alike.removes"};
        case sim::SimilarStep::TakesSnapshot: return {"alike.takes_snapshot"};
        case sim::SimilarStep::Nothing:
        case sim::SimilarStep::KeepsUncommitted:
        case sim::SimilarStep::ElectionWithoutMajority:
        case sim::SimilarStep::LoadReplication: break; // they have sentences of their own
    }
    return {};
}

// Nodes that ask who would vote for them and cannot reach a majority.
std::string hopeless_pre_votes_text(const Alikes& alike, const Words& words) {
    raft::NodeSet nodes;
    for (const sim::Highlight& one : alike) {
        if (one.asks) nodes.insert(one.node);
    }
    const auto times = std::ranges::count(alike, true, &sim::Highlight::asks);
    if (times == 0) return std::string(words.get("alike.votes_in_vain"));
    return words.fill(times == 1 ? "alike.asks_in_vain_once" : "alike.asks_in_vain",
                      {{"nodes", listed_names(nodes, words)}, {"count", std::to_string(times)}});
}

// Elections that no candidate can win: the candidates, the number of elections, and their terms.
std::string hopeless_elections_text(const Alikes& alike, const Words& words) {
    raft::NodeSet nodes;
    int times = 0;
    std::uint32_t first = 0;
    std::uint32_t last = 0;
    for (const sim::Highlight& one : alike) {
        if (!one.stands) continue;
        nodes.insert(one.node);
        first = ++times == 1 ? one.term : std::min(first, one.term);
        last = std::max(last, one.term);
    }
    if (times == 0) return hopeless_pre_votes_text(alike, words);
    const std::string_view key = times == 1      ? "alike.in_vain_once"
                                 : first == last ? "alike.in_vain_term"
                                                 : "alike.in_vain";
    return words.fill(key, {{"nodes", listed_names(nodes, words)},
                            {"count", std::to_string(times)},
                            {"first", std::to_string(first)},
                            {"last", std::to_string(last)}});
}

Sentence sentence_of_load(const sim::Highlights& highlights, const sim::EventRow& row, const Words& words) {
    const raft::Index committed = highlights.committed_between(row.first, row.first + row.count);
    const std::string_view key = committed == 0 ? "alike.load_none" : committed == 1 ? "alike.load_one" : "alike.load";
    return {.at = row.to,
            .number = highlights.all()[highlights.all()[row.first].row].number,
            .tone = sim::Tone::Leader,
            .title = words.fill(key, {{"count", std::to_string(committed)}}),
            .detail = {},
            .citation = {}};
}

} // namespace

Sentence sentence_of_group(const sim::Highlights& highlights, const sim::EventRow& row, const MomentText& first,
                           const Words& words) {
    const Alikes alike = highlights.all().slice(row.first, row.count);
    const sim::Highlight& one = alike.front();
    if (one.alike == sim::SimilarStep::LoadReplication) return sentence_of_load(highlights, row, words);
    Sentence sentence = first.said.front();
    sentence.at = row.to;
    sentence.number = highlights.all()[one.row].number;
    sentence.detail.clear();
    sentence.parts.clear();
    if (one.alike == sim::SimilarStep::ElectionWithoutMajority) {
        sentence.title = hopeless_elections_text(alike, words);
        sentence.node = raft::kNobody;
        sentence.citation.clear(); // its steps go by several rules
        sentence.rule.reset();
        return sentence;
    }
    // These events are grouped by the peer, not by the node.
    const bool by_peer = one.alike == sim::SimilarStep::CountsVote || one.alike == sim::SimilarStep::CountsRefusal ||
                         one.alike == sim::SimilarStep::CountsPreVote ||
                         one.alike == sim::SimilarStep::CountsPreRefusal || one.alike == sim::SimilarStep::BacksUp;
    raft::NodeSet nodes;
    for (const sim::Highlight& each : alike)
        nodes.insert(by_peer ? each.peer : each.node);
    if (nodes.size() == 1) return sentence;
    if (!by_peer) sentence.node = raft::kNobody;
    const Keys keys = keys_of(one.alike);
    sentence.title = words.fill(one.first < one.last ? keys.several : keys.one, {{"nodes", listed_names(nodes, words)},
                                                                                 {"node", node_name(one.node, words)},
                                                                                 {"peer", node_name(one.peer, words)},
                                                                                 {"first", std::to_string(one.first)},
                                                                                 {"index", std::to_string(one.last)},
                                                                                 {"term", std::to_string(one.term)},
                                                                                 {"op", first.op}});
    return sentence;
}

Sentence sentence_of_rounds(const sim::EventRow& row, const Words& words) {
    return {
        .at = row.to,
        .number = 0,
        .tone = sim::Tone::Quiet,
        .title = words.fill(row.rounds == 1 ? "rounds.one" : "rounds.several", {{"count", std::to_string(row.rounds)}}),
        .detail = std::string(words.get("rounds.what"))};
}

} // namespace app
