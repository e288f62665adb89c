#include "app/play/text/caption_text.h"

#include <algorithm>

#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "app/framework/text/text_analysis.h"
#include "app/play/text/event_list_text.h"
#include "app/play/text/input_group_text.h"
#include "raft/explore/flaws.h"
#include "raft/sim/capabilities.h"
#include "raft/why/safety/voters.h"

namespace app {
namespace {

using render::Catalog;

std::string full_sentence(std::string_view clause, const Catalog& catalog) {
    return catalog.fill("story.sentence", {{"what", clause}});
}

// Returns the sentence's reason with its section of the paper, or an empty string.
std::string caption_reason(const Sentence& sentence, const Catalog& catalog) {
    if (sentence.detail == catalog.get("why.not_told")) return {}; // as for most events of an imported trace
    const std::size_t section = sentence.citation.find("§");
    if (sentence.detail.empty() || section == std::string::npos) return sentence.detail;
    return catalog.fill("caption.cited", {{"why", sentence.detail}, {"section", sentence.citation.substr(section)}});
}

// Turns a reason into a sentence. It is capitalized, unless it begins with a name such as matchIndex.
std::string note_of(const std::string& reason, const Catalog& catalog) {
    if (reason.empty()) return {};
    const std::string_view first_word = std::string_view(reason).substr(0, reason.find(' '));
    const bool is_name = std::ranges::any_of(first_word, [](char c) { return c >= 'A' && c <= 'Z'; });
    return full_sentence(is_name ? reason : capitalized(reason), catalog);
}

const history::Highlight* highlight_at(const history::History& history, sim::Time at) {
    const history::Highlights& highlights = history.highlights();
    const std::size_t after = highlights.first_after(at);
    return after > 0 && highlights.all()[after - 1].at == at ? &highlights.all()[after - 1] : nullptr;
}

// Returns the sentence about the most important event of a moment, which must have one.
const Sentence& main_sentence(const MomentText& moment, const history::Highlight* highlight) {
    // The highlighted event ranks first, then events that a rule decided. Among equals, the latest wins.
    const auto importance = [&](const Sentence& sentence) {
        const bool is_highlight = highlight != nullptr && sentence.number == highlight->number;
        const bool is_decided_by_rule = sentence.rule.has_value();
        return std::tuple(is_highlight, is_decided_by_rule, sentence.number);
    };
    return *std::ranges::max_element(moment.sentences, {}, importance);
}

// Adds a sentence for each node that steps down at this time. The event list omits it if the node also votes.
void add_step_downs(std::vector<Sentence>& sentences, const history::History& history, sim::Time at,
                    const Catalog& catalog) {
    for (const history::RecordedEvent& event : history.events(at, at)) {
        if (!event.record.is(raft::NodeEventKind::StepsDown)) continue;
        const auto position = std::ranges::lower_bound(sentences, event.number(), {}, &Sentence::number);
        if (position != sentences.end() && position->number == event.number()) continue;
        sentences.insert(position, sentence_of(event.page, event.record, history.newest_world().node_count(), catalog));
    }
}

Caption caption_of_grouped_row(const history::History& history, const history::EventRow& row, const Catalog& catalog) {
    const history::Highlights& highlights = history.highlights();
    const MomentText first = text_of_moment(history, row.from, /*include_minor=*/false, catalog);
    Caption caption{full_sentence(sentence_of_grouped_row(highlights, row, first, catalog).title, catalog)};
    const history::Highlight& last = highlights.all()[row.first + row.count - 1];
    const bool is_repetition = last.similar_step == history::SimilarStep::LoadReplication ||
                               last.similar_step == history::SimilarStep::ElectionWithoutMajority;
    if (is_repetition) return caption;
    for (const history::Highlight& highlight : highlights.all().slice(row.first, row.count))
        caption.subjects.insert(highlight.node);
    // Each node of the row has its own reason, but the caption has room for one. It gives that of the last node.
    std::string reason = caption_reason(
        main_sentence(text_of_moment(history, row.to, /*include_minor=*/false, catalog), &last), catalog);
    if (!reason.empty() && caption.subjects.size() > 1)
        reason = catalog.fill("act.part", {{"title", node_name(last.node, catalog)}, {"detail", reason}});
    caption.note = note_of(reason, catalog);
    return caption;
}

// Returns the nodes that have voted for the candidate, including those whose replies have not arrived.
raft::NodeSet caption_voters(const sim::World& world, const raft::Node& candidate) {
    raft::NodeSet voters = candidate.votes_granted;
    for (const sim::Server& server : world.servers) {
        if (server.node.current_term == candidate.current_term && server.node.voted_for == candidate.id)
            voters.insert(server.node.id);
    }
    return voters;
}

bool is_candidate_in(const sim::Server& server, raft::Term term) {
    return server.up && server.node.role == raft::Role::Candidate && server.node.current_term == term;
}

// Returns whether the candidate reaches a majority of the nodes, but too many of them have voted for others.
bool is_blocked_by_rivals(const sim::World& world, const raft::Node& candidate) {
    const raft::NodeSet reachable = why::reachable_from(world, candidate.id);
    raft::NodeSet possible_voters = caption_voters(world, candidate);
    for (const sim::Server& server : world.servers) {
        const raft::Node& node = server.node;
        const bool has_voted = node.current_term == candidate.current_term && node.voted_for != raft::kNobody;
        if (reachable.contains(node.id) && !has_voted) possible_voters.insert(node.id);
    }
    return candidate.configuration.quorum(reachable).is_reached() &&
           !candidate.configuration.quorum(possible_voters).is_reached();
}

} // namespace

void mark_subjects(render::View& view, const Caption& caption) {
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (caption.subjects.contains(node)) view.highlighted.emplace_back(render::Target(render::NodeTarget{node}));
    }
}

void add_to_picture(const Caption& caption, render::PictureTexts& texts, render::View& view) {
    texts.narration = text_runs(caption.text);
    texts.note = text_runs(caption.note);
    mark_subjects(view, caption);
}

Caption caption_of_moment(const history::History& history, sim::Time at, const Catalog& catalog) {
    const history::Highlight* highlight = highlight_at(history, at);
    MomentText moment = text_of_moment(history, at, /*include_minor=*/highlight == nullptr, catalog);
    add_step_downs(moment.sentences, history, at, catalog);
    if (moment.sentences.empty()) return {};
    const Sentence& main = main_sentence(moment, highlight);
    // There is space for two more events, such as the effects of an input or the entries that a former leader loses.
    std::size_t others_left = highlight != nullptr ? 2 : 0;
    const Sentence* explained = &main; // if it has no reason, the first sentence that has one
    Caption caption;
    for (const Sentence& sentence : moment.sentences) {
        if (&sentence != &main) {
            if (others_left == 0) continue;
            --others_left;
        }
        if (explained->detail.empty()) explained = &sentence;
        append_sentence(caption.text, full_sentence(sentence.title, catalog), catalog);
        if (sentence.node < history.newest_world().node_count()) caption.subjects.insert(sentence.node);
    }
    // The event of a client concerns the node that it talks to.
    if (caption.subjects.empty() && highlight != nullptr && highlight->peer < history.newest_world().node_count())
        caption.subjects.insert(highlight->peer);
    caption.note = note_of(caption_reason(*explained, catalog), catalog);
    return caption;
}

Caption caption_of_last_row(const history::History& history, sim::Time now, const history::ExpandedRows& expanded,
                            const Catalog& catalog) {
    const history::RowsAround rows =
        history::rows_around(history.highlights(), now, /*before=*/1, /*after=*/0, expanded);
    // Inputs at time 0 that leave all nodes as they are only set the scene.
    const bool is_setup = rows.past == 1 && rows.rows[0].to == 0 &&
                          !history.highlights().all().front().is(history::EventKind::RoleChange);
    if (rows.past == 0 || is_setup) {
        const sim::World& world = history.newest_world();
        const std::string leadership = leadership_text(history.highlights(), 0, now, world.node_count(), catalog);
        Caption caption{.text = full_sentence(leadership, catalog)};
        const bool has_timeout_rings = sim::Capabilities(world).can_simulate();
        if (has_timeout_rings) caption.note = catalog.get("caption.rings");
        return caption;
    }
    const history::EventRow& row = rows.rows[rows.past - 1];
    const bool is_heartbeats = row.count == 0;
    if (is_heartbeats) {
        return {full_sentence(sentence_of_rounds(row, catalog).title, catalog),
                std::string(catalog.get("caption.heartbeats"))};
    }
    if (row.count == 1 || row.is_child) return caption_of_moment(history, row.to, catalog);
    return caption_of_grouped_row(history, row, catalog);
}

std::optional<raft::Term> split_term(const sim::World& world) {
    raft::Term term = 0;
    for (const sim::Server& server : world.servers)
        term = std::max(term, server.node.current_term);
    int candidates = 0;
    for (const sim::Server& server : world.servers) {
        if (server.node.role == raft::Role::Leader && server.node.current_term == term) return std::nullopt;
        if (!is_candidate_in(server, term)) continue;
        if (!is_blocked_by_rivals(world, server.node)) return std::nullopt;
        ++candidates;
    }
    if (candidates < 2 || !sim::Capabilities(world).can_simulate()) return std::nullopt;
    return explore::flaws_of(world.config).empty() ? std::optional(term) : std::nullopt;
}

Caption caption_of_split_vote(const sim::World& world, raft::Term term, const Catalog& catalog) {
    Caption caption{catalog.fill("caption.split_vote", {{"term", std::to_string(term)}})};
    for (const sim::Server& server : world.servers) {
        if (!is_candidate_in(server, term)) continue;
        caption.subjects.insert(server.node.id);
        caption.note +=
            catalog.fill("caption.voters", {{"nodes", listed_names(caption_voters(world, server.node), catalog)},
                                            {"node", node_name(server.node.id, catalog)}});
        caption.note += catalog.get("language.sentence_separator");
    }
    caption.note += catalog.get("caption.next_election");
    return caption;
}

} // namespace app
