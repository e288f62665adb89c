#include "app/play/text/input_group_text.h"

#include <algorithm>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/framework/text/short_text.h"
#include "raft/sim/cuts.h"
#include "raft/sim/input.h"
#include "raft/sim/input_group.h"
#include "render/stage/partition_picture.h"
#include "render/timeline/input_labels.h"

namespace app {
namespace {

using GroupKind = sim::InputGroup::Kind;
using render::Catalog;

// Returns whether the input names "the leader" instead of a node. Only the world at that moment knows which node that
// was.
bool names_the_leader(const sim::Input& input) {
    bool found = false;
    sim::for_each_named_node(input, [&](const auto& node) { found = found || node == sim::kTheLeader; });
    return found;
}

// Returns which nodes are connected after the first `count` inputs. If one of those inputs cut off "the leader", the
// node is unknown. All nodes are then assumed to be connected, and links are named instead of groups.
sim::Groups groups_after(const sim::InputSequence& sequence, std::size_t count, int nodes) {
    sim::Cuts cuts{};
    for (std::size_t i = 0; i < count; ++i) {
        const sim::Input& input = sequence[i].input;
        if (sim::traits_of(input).acts_on == sim::ActsOn::Links && names_the_leader(input)) return {};
        cuts = sim::cuts_after(cuts, nodes, input).value_or(cuts);
    }
    return sim::groups_of(cuts, nodes);
}

// Uses the label from the timeline, except for messages, which the timeline identifies only by position.
std::string group_label(std::span<const sim::Input> group, int nodes, const sim::Groups& after,
                        const Catalog& catalog) {
    const bool targets_message = std::visit(
        [](const auto& input) {
            return requires {
                input.message;
            };
        },
        group.front());
    if (group.size() == 1 && targets_message) return input_text(group.front(), nodes, catalog);
    return render::input_group_label(group, nodes, after, catalog);
}

std::string group_title(const sim::InputGroup& group, std::size_t size, const sim::Groups& after, int nodes,
                        const Catalog& catalog) {
    const auto with_nodes = [&](std::string_view key) {
        return catalog.fill(
            key, {{"nodes", listed_names(group.nodes, catalog)}, {"count", std::to_string(group.nodes.size())}});
    };
    const auto with_count = [&](std::string_view key) { return catalog.fill(key, {{"count", std::to_string(size)}}); };
    switch (group.kind) {
        case GroupKind::Single: return {};
        case GroupKind::Split:
            return catalog.fill("act.splits", {{"groups", render::group_names(after, nodes, catalog.names())}});
        case GroupKind::CutLinks: return with_count("act.cuts");
        case GroupKind::Rejoin: return with_nodes("act.rejoin");
        case GroupKind::RestoreLinks: return with_count("act.mends");
        case GroupKind::Kill: return with_nodes("act.kill");
        case GroupKind::Restart: return with_nodes("act.restart");
        case GroupKind::Resume: return with_nodes("act.resume");
        case GroupKind::RestartAndResume: return with_nodes("act.run_again");
        case GroupKind::Pause: return with_nodes("act.pause");
        case GroupKind::FireTimers: return with_nodes("act.fire");
        case GroupKind::TakeSnapshots: return with_nodes("act.snapshots");
        case GroupKind::Deliver: return with_count("act.deliver");
        case GroupKind::Drop: return with_count("act.drop");
        case GroupKind::Delay: return with_count("act.delay");
        case GroupKind::Copy: return with_count("act.copy");
        case GroupKind::StartLoads: return with_count("act.begin_loads");
        case GroupKind::StopLoads: return with_count("act.end_loads");
        case GroupKind::SplitVote:
            if (group.killed == raft::kNobody) return with_nodes("act.split_vote");
            return catalog.fill("act.split_vote_after", {{"nodes", listed_names(group.nodes, catalog)},
                                                         {"killed", node_name(group.killed, catalog)}});
        case GroupKind::KillAfterFirstCopy: return with_nodes("act.kill_after_copy");
        case GroupKind::TwoChanges: return with_nodes("act.two_changes");
        case GroupKind::SetUp: return with_count("act.set_up");
    }
    return {};
}

Sentence sentence_of_group(std::span<const AppliedInput> group, std::span<const sim::Input> inputs, int nodes,
                           const Catalog& catalog) {
    Sentence sentence = group.front().sentence;
    sentence.detail.clear();
    sentence.tone = group.back().sentence.tone;
    sentence.node = raft::kNobody;
    for (const AppliedInput& applied : group) {
        const Sentence& input = applied.sentence;
        sentence.parts.push_back(input.detail.empty()
                                     ? input.title
                                     : catalog.fill("act.part", {{"title", input.title}, {"detail", input.detail}}));
    }
    const sim::Groups& after = group.back().groups;
    const sim::InputGroup summary = sim::input_group_of(inputs, nodes, after);
    for (raft::NodeId node = 0; node < nodes; ++node) {
        const bool is_only_node = summary.nodes == raft::NodeSet{node};
        if (is_only_node) sentence.node = node;
    }
    // The node is up until the last input, the kill, so its earlier events are listed first.
    if (summary.kind == GroupKind::KillAfterFirstCopy) sentence.number = group.back().sentence.number;
    sentence.title = group_title(summary, group.size(), after, nodes, catalog);
    return sentence;
}

} // namespace

std::string capitalized(std::string text, const sim::NodeNames& names) {
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        const std::string name = names.of(node);
        if (text.starts_with(name) && render::contains_words(text.substr(0, name.size() + 1), name)) return text;
    }
    if (!text.empty() && text.front() >= 'a' && text.front() <= 'z') text.front() += 'A' - 'a';
    return text;
}

std::string input_group_name(const sim::InputSequence& sequence, std::size_t first, int nodes, const Catalog& catalog) {
    std::vector<sim::Input> inputs;
    for (std::size_t i = first; i < sequence.end_of_group(first); ++i)
        inputs.push_back(sequence[i].input);
    // A group whose nodes are not all known is named after its first input.
    if (!sim::is_named_group(inputs) || std::ranges::any_of(inputs, names_the_leader)) inputs.resize(1);
    const sim::Groups after = inputs.size() > 1 ? groups_after(sequence, first + inputs.size(), nodes) : sim::Groups();
    return group_label(inputs, nodes, after, catalog);
}

std::vector<Sentence> input_group_sentences(std::span<const AppliedInput> inputs, int nodes, const Catalog& catalog) {
    std::vector<Sentence> sentences;
    while (!inputs.empty()) {
        const auto next = std::find_if_not(inputs.begin() + 1, inputs.end(), std::mem_fn(&AppliedInput::same_group));
        const auto group = inputs.first(static_cast<std::size_t>(next - inputs.begin()));
        inputs = inputs.subspan(group.size());
        std::vector<sim::Input> group_inputs;
        for (const AppliedInput& applied : group)
            group_inputs.push_back(applied.input);
        if (group.size() > 1 && sim::is_named_group(group_inputs)) {
            sentences.push_back(sentence_of_group(group, group_inputs, nodes, catalog));
            continue;
        }
        for (const AppliedInput& applied : group) {
            if (applied.listed) sentences.push_back(applied.sentence);
        }
    }
    return sentences;
}

} // namespace app
