#include "app/play/text/caption_text.h"

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/framework/text/text_analysis.h"
#include "app/play/text/event_list_text.h"
#include "app/play/text/input_group_text.h"
#include "raft/core/join.h"

namespace app {

using render::Catalog;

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

std::string fill_caption(std::string_view key, const CaptionFacts& facts, const Catalog& catalog) {
    const auto name = [&](raft::NodeId node) { return node < raft::kMaxNodes ? node_name(node, catalog) : ""; };
    std::string_view entries_key = facts.first < facts.index ? "caption.entries" : "caption.entry";
    if (facts.first + 1 == facts.index) entries_key = "caption.two_entries";
    const std::string entries =
        catalog.fill(entries_key, {{"first", std::to_string(facts.first)}, {"index", std::to_string(facts.index)}});
    const std::uint64_t count = facts.nodes.empty() ? facts.quorum.agreeing : static_cast<unsigned>(facts.nodes.size());
    return catalog.fill(key, {{"node", name(facts.node)},
                              {"peer", name(facts.peer)},
                              {"nodes", listed_names(facts.nodes, catalog)},
                              {"count", std::to_string(count)},
                              {"term", std::to_string(facts.term)},
                              {"other_term", std::to_string(facts.other_term)},
                              {"index", std::to_string(facts.index)},
                              {"entries", entries},
                              {"op", facts.op},
                              {"old_op", facts.old_op},
                              {"agreeing", std::to_string(facts.quorum.agreeing)},
                              {"needed", std::to_string(facts.quorum.needed)},
                              {"members", std::to_string(facts.quorum.members)}});
}

std::string full_sentence(std::string_view clause, const Catalog& catalog) {
    return catalog.fill("story.sentence", {{"what", clause}});
}

std::string joined_clauses(std::span<const std::string> clauses, const Catalog& catalog) {
    if (clauses.size() == 1) return clauses.front();
    const std::string first = raft::join(clauses.first(clauses.size() - 1), catalog.get("caption.comma"));
    return catalog.fill("caption.and", {{"first", first}, {"second", clauses.back()}});
}

std::string clause_of(std::string sentence, const Catalog& catalog) {
    const std::string full_stop = full_sentence("", catalog);
    if (sentence.ends_with(full_stop)) sentence.resize(sentence.size() - full_stop.size());
    return sentence;
}

std::string note_of_reason(const std::string& reason, const Catalog& catalog) {
    if (reason.empty() || reason == catalog.get("why.not_told")) return {}; // as for most events of an imported trace
    // A name such as matchIndex is not capitalized.
    const std::string_view first_word = std::string_view(reason).substr(0, reason.find(' '));
    const bool is_name = std::ranges::any_of(first_word, [](char c) { return c >= 'A' && c <= 'Z'; });
    return full_sentence(is_name ? reason : capitalized(reason, catalog.names()), catalog);
}

Caption caption_of_event(const history::History& history, const history::RecordedEvent& event, const Catalog& catalog) {
    const auto& [page, record] = event;
    const int nodes = history.newest_world().node_count();
    Sentence sentence = sentence_of(page, record, nodes, catalog, Conditions::Deciding);
    if (history::is_wrong_answer(record, history.operations())) mark_as_wrong(sentence, catalog);
    Caption caption{.text = full_sentence(sentence.title, catalog),
                    .note = note_of_reason(sentence.detail, catalog),
                    .event = event.number()};
    // The event of a client concerns the node that it talks to.
    const raft::NodeId subject = record.node < nodes ? record.node : record.peer;
    if (subject < nodes) caption.subjects.insert(subject);
    return caption;
}

Caption caption_of_moment(const history::History& history, sim::Time at, const Catalog& catalog) {
    std::uint64_t main = 0;
    int max_weight = 0;
    for (const auto& [page, record] : history.events(at, at)) {
        const int weight = history::weight_of(page, record);
        if (record.kind == history::Record::Kind::Input || weight < max_weight) continue;
        max_weight = weight;
        main = page.number_of(record);
    }
    return main == 0 ? Caption{} : caption_of_event(history, history.event(main), catalog);
}

} // namespace app
