// Lists of causes in random lectures contain nothing that could not have led to the event, and omit nothing that a
// reader needs to understand it.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "tests/sweep.h"
#include "tests/why/repaired_lecture.h"

namespace {

using history::Record;
using raft::NodeEventKind;
using why_tests::each_lecture;
using why_tests::Findings;
using why_tests::newest_node_events;

// The inputs that cut a link and restored it before an event; 0 if there are none.
struct Outage {
    std::uint64_t cut = 0;
    std::uint64_t restored = 0;
};

Outage last_outage(const history::History& history, std::uint64_t before, raft::NodeId from, raft::NodeId to) {
    Outage outage;
    bool was_cut = false;
    for (const history::RecordedEvent input_event : history::EventRange(history, 1, before)) {
        if (input_event.record.kind != Record::Kind::Input) continue;
        const bool is_cut = input_event.page.cuts_of(input_event.record)[from][to];
        if (is_cut && !was_cut) outage = {input_event.number(), 0};
        if (!is_cut && was_cut) outage.restored = input_event.number();
        was_cut = is_cut;
    }
    return outage;
}

// Otherwise a message would seem to have crossed a cut link.
TEST(CauseLists, include_the_restoration_of_a_cut_link_that_a_message_crossed) {
    Findings findings;
    int outages = 0;
    each_lecture([&](std::uint64_t seed, const sim::testing::VariedRun& lecture, history::Run& run) {
        const history::History& history = run.history(0);
        for (const history::RecordedEvent event : history.events(0, lecture.moment)) {
            if (event.record.kind != Record::Kind::NodeEvent || event.cause() == 0) continue;
            const history::RecordedEvent message = history.event(event.cause());
            const bool is_message = message.record.is(sim::MessageEvent::Kind::Delivered);
            if (!is_message || message.record.peer >= raft::kMaxNodes) continue;
            const Outage outage = last_outage(history, message.cause(), message.record.peer, message.record.node);
            if (outage.restored == 0) continue;
            std::set<std::uint64_t> listed;
            why::each_cause(run, {{0, event.record.at}, event.number()}, 0,
                            [&](const history::RecordedEvent& cause, std::uint64_t) { listed.insert(cause.number()); });
            if (!listed.contains(outage.cut)) continue;
            ++outages;
            // A later input, such as another partition, may also restore the link.
            const bool is_listed = std::ranges::any_of(listed, [&](std::uint64_t number) {
                const history::RecordedEvent input_event = history.event(number);
                return number >= outage.restored && number < message.cause() &&
                       input_event.record.kind == Record::Kind::Input &&
                       !input_event.page.cuts_of(input_event.record)[message.record.peer][message.record.node];
            });
            if (is_listed) continue;
            findings.add(std::string(raft::name_of(static_cast<NodeEventKind>(event.record.subkind))), seed,
                         event.record.at);
        }
    });
    EXPECT_GT(outages, tests::by_size(25, 100));
}

// Vector clocks for a run: at every event, the newest event of each node or client that another can know of through a
// chain of messages.
class Knowledge {
  public:
    explicit Knowledge(const history::EventRange& events) {
        std::map<raft::NodeId, Known> now;
        for (const history::RecordedEvent event : events) {
            const Record& record = event.record;
            if (record.is(sim::MessageEvent::Kind::Delivered) && event.cause() != 0) {
                for (const auto& [node, number] : at_[event.cause() - 1])
                    now[record.node][node] = std::max(now[record.node][node], number);
            }
            now[record.node][record.node] = event.number();
            at_.push_back(now[record.node]);
            all_.push_back(now);
        }
    }

    // Returns whether `node` can know of `event`, which happened at `other`, by the event numbered `at_event`.
    bool reaches(std::uint64_t event, raft::NodeId other, raft::NodeId node, std::uint64_t at_event) const {
        const auto& then = all_[at_event - 1];
        const auto known = then.find(node);
        if (known == then.end()) return false;
        const auto newest = known->second.find(other);
        return newest != known->second.end() && newest->second >= event;
    }

  private:
    using Known = std::map<raft::NodeId, std::uint64_t>;
    std::vector<Known> at_;                          // Per event, the knowledge of its node.
    std::vector<std::map<raft::NodeId, Known>> all_; // Per event, the knowledge of all nodes.
};

// No message announces that a leader has stopped sending. It still causes a silence, and so whatever the leader's
// messages would have prevented.
bool is_end_of_messages(const Record& cause, const Record& effect) {
    const bool ends = cause.is(NodeEventKind::StepsDown) || cause.is(NodeEventKind::AppendsRequest);
    return ends && (effect.kind == Record::Kind::Timer || effect.is(NodeEventKind::GrantsVote) ||
                    effect.is(NodeEventKind::GrantsPreVote));
}

TEST(CauseLists, include_events_of_other_nodes_only_if_a_message_could_have_reported_them) {
    Findings findings;
    int others = 0;
    each_lecture([&](std::uint64_t seed, const sim::testing::VariedRun& lecture, history::Run& run) {
        const history::History& history = run.history(0);
        const Knowledge knowledge(history.events(0, lecture.moment));
        for (const why::EventAt& event : newest_node_events(run.history(0), lecture.moment)) {
            why::each_cause(run, event, 0, [&](const history::RecordedEvent& cause, std::uint64_t led_to) {
                if (led_to == 0 || cause.record.kind != Record::Kind::NodeEvent) return;
                // A candidate can only know that this voter does not answer.
                if (cause.record.is(NodeEventKind::DisregardsCandidate)) return;
                const Record effect = history.event(led_to).record;
                if (effect.kind == Record::Kind::Message || effect.node == cause.record.node) return;
                if (is_end_of_messages(cause.record, effect)) {
                    // Its next message would have needed at least the minimum latency.
                    if (effect.at - cause.record.at < lecture.config.timing.latency.min)
                        findings.add("a leader ended too late to be missed", seed, effect.at);
                    return;
                }
                // A refusal keeps the candidate from winning, and so from being heard by the others.
                const bool refusal =
                    cause.record.is(NodeEventKind::RefusesVote) || cause.record.is(NodeEventKind::RefusesPreVote);
                const raft::NodeId to = refusal ? cause.record.peer : effect.node;
                ++others;
                if (knowledge.reaches(cause.number(), cause.record.node, to, led_to)) return;
                const std::string cause_name(raft::name_of(static_cast<NodeEventKind>(cause.record.subkind)));
                const bool is_node_event = effect.kind == Record::Kind::NodeEvent;
                findings.add(cause_name + " was not known before " +
                                 (is_node_event ? std::string(raft::name_of(static_cast<NodeEventKind>(effect.subkind)))
                                                : "a timer"),
                             seed, effect.at);
            });
        }
    });
    EXPECT_GT(others, tests::by_size(250, 1000));
}

// Returns whether the node was stopped between two events.
bool was_stopped(const history::History& history, raft::NodeId node, std::uint64_t after, std::uint64_t before) {
    return std::ranges::any_of(
        history::EventRange(history, after, before), [node](const history::RecordedEvent& event) {
            if (event.record.kind != Record::Kind::Input || event.record.node != node) return false;
            const sim::Input& input = event.page.input_of(event.record);
            return std::holds_alternative<sim::Kill>(input) || std::holds_alternative<sim::Pause>(input);
        });
}

// Calls `visit(seed, history, event, causes)` for every node event of this kind. `causes` maps the number of each cause
// to that of the event it led to.
template <class Visitor>
void for_each_cause_list(NodeEventKind kind, Visitor visit) {
    each_lecture([&](std::uint64_t seed, const sim::testing::VariedRun& lecture, history::Run& run) {
        const history::History& history = run.history(0);
        for (const history::RecordedEvent event : history.events(0, lecture.moment)) {
            if (!event.record.is(kind)) continue;
            std::map<std::uint64_t, std::uint64_t> causes;
            why::each_cause(
                run, {{0, event.record.at}, event.number()}, 0,
                [&](const history::RecordedEvent& cause, std::uint64_t led_to) { causes[cause.number()] = led_to; });
            if (causes.size() < why::kMaxCauses) visit(seed, history, event, causes);
        }
    });
}

TEST(CauseLists, of_a_commit_include_only_copies_that_existed_when_acknowledged) {
    Findings findings;
    int copies = 0;
    for_each_cause_list(NodeEventKind::Commits, [&](auto seed, const history::History& history, const auto& commit,
                                                    const auto& causes) {
        for (const auto& [answer, led_to] : causes) {
            const history::RecordedEvent reply = history.event(answer);
            if (led_to != commit.number() || !reply.record.is(sim::MessageEvent::Kind::Delivered)) continue;
            for (const auto& [copy, copy_led_to] : causes) {
                const Record stored = history.event(copy).record;
                const bool is_same_commit = copy_led_to == led_to && stored.is(NodeEventKind::AppendsEntries);
                if (!is_same_commit || stored.node != reply.record.peer) continue;
                ++copies;
                if (copy > reply.cause() || was_stopped(history, stored.node, copy, reply.cause()))
                    findings.add("a copy was lost before it was acknowledged", seed, commit.record.at);
            }
        }
    });
    EXPECT_GT(copies, tests::by_size(25, 100));
}

TEST(CauseLists, of_a_batched_append_include_the_origin_of_every_entry) {
    Findings findings;
    int several = 0;
    for_each_cause_list(NodeEventKind::AppendsEntries,
                        [&](auto seed, const history::History& history, const auto& event, const auto& causes) {
                            constexpr raft::Index kMaxEntries = 3;
                            const Record& record = event.record;
                            if (record.first == record.last || record.last - record.first >= kMaxEntries) return;
                            ++several;
                            for (raft::Index index = record.first; index <= record.last; ++index) {
                                const bool listed = std::ranges::any_of(causes, [&](const auto& cause) {
                                    const Record cause_record = history.event(cause.first).record;
                                    const bool adds_entries = cause_record.is(NodeEventKind::AppendsRequest) ||
                                                              cause_record.is(NodeEventKind::InstallsSnapshot);
                                    return adds_entries && cause_record.first <= index && index <= cause_record.last;
                                });
                                if (!listed) findings.add("an entry without a request", seed, record.at);
                            }
                        });
    EXPECT_GT(several, 5);
}

TEST(CauseLists, that_include_a_restart_also_include_the_stop) {
    Findings findings;
    int restarts = 0;
    for_each_cause_list(NodeEventKind::AppendsEntries, [&](auto seed, const history::History& history,
                                                           const auto& event, const auto& causes) {
        for (const auto& [number, led_to] : causes) {
            const history::RecordedEvent input_event = history.event(number);
            const bool is_restart = input_event.record.kind == Record::Kind::Input &&
                                    std::holds_alternative<sim::Restart>(input_event.page.input_of(input_event.record));
            if (!is_restart) continue;
            ++restarts;
            const bool listed = std::ranges::any_of(causes, [&](const auto& cause) {
                return was_stopped(history, input_event.record.node, cause.first, cause.first + 1);
            });
            if (!listed) findings.add("a restart without a crash", seed, event.record.at);
        }
    });
    EXPECT_GT(restarts, 0);
}

} // namespace
