// The outputs of one step of a node. The object is reused between steps, so a step does not allocate once the buffers
// have grown.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <type_traits>
#include <utility>
#include <vector>

#include "raft/core/events.h"
#include "raft/core/message.h"
#include "raft/core/rules.h"

namespace raft::inline abi {

// A node has one timer: the heartbeat timer on a leader, the election timer otherwise. The caller knows the ranges and
// picks the timeout.
enum class Timer : std::uint8_t { Election, Heartbeat };

// How much a step records about itself.
enum class TraceLevel : std::uint8_t {
    Off,
    Events,     // what happened, and which rule caused it
    Facts,      // also the values that the rule examined
    Judgements, // also every judgement that led to no event
};

class Effects {
  public:
    // By default no events are recorded.
    explicit Effects(TraceLevel trace_level = TraceLevel::Off) : trace_level_(trace_level) {}

    // The actions that the step requests.
    std::vector<Message> messages;
    bool persist = false;   // term, vote or log changed: write them before sending any message (Figure 2)
    bool arm_timer = false; // restart the node's timer as `timer`
    Timer timer = Timer::Election;
    std::vector<NodeEvent> events;
    std::uint32_t event_count = 0; // the number of events emitted, whether recorded or not

    std::vector<Judgement> judgements; // all of the step, in order; only with TraceLevel::Judgements
    std::optional<Judgement> refusal;  // why the node refused or ignored the message; only if events are recorded

    // The rules whose conditions were true (seen_held) or false (seen_failed) since the last clear_seen().
    RuleSet seen_held;
    RuleSet seen_failed;

    // Clears the previous step but keeps the allocated memory.
    void begin(RuleSet disabled_rules) {
        messages.clear();
        events.clear();
        persist = false;
        arm_timer = false;
        event_count = 0;
        disabled_rules_ = disabled_rules;
        ignored_ = {};
        mistakes_ = {};
        ignored_judgements_.clear();
        if (trace_level_ != TraceLevel::Off) [[unlikely]] {
            last_judgement_ = kNoJudgement;
            passed_ = {};
            judgements.clear();
            refusal.reset();
        }
    }

    void clear_seen() { seen_held = seen_failed = {}; }

    TraceLevel trace_level() const { return trace_level_; }
    void set_trace_level(TraceLevel trace_level) { trace_level_ = trace_level; }

    // Records the judgement of a rule and returns `held`, its condition. A disabled guard always returns true and a
    // disabled trigger false. Always inlined, so that `facts` is not computed when nothing is recorded.
    [[gnu::always_inline]] bool judge(Rule rule, bool held, FactList facts = {}, NodeSet counted = {}) {
        // Writing both sets is faster than choosing one: later loads need not wait for the address.
        seen_held.insert_all(held ? RuleSet{rule} : RuleSet());
        seen_failed.insert_all(held ? RuleSet() : RuleSet{rule});
        report(rule, held, facts, counted);
        if (disabled_rules_.contains(rule)) [[unlikely]] {
            const bool proceeds = info(rule).kind == RuleKind::Guard;
            if (proceeds != held) ignore(rule);
            return proceeds;
        }
        return held;
    }

    // Records a decision that follows a rule even if the rule is disabled.
    [[gnu::always_inline]] void report(Rule rule, bool held, FactList facts = {}, NodeSet counted = {}) {
        if (trace_level_ != TraceLevel::Off) {
            last_judgement_.rule = rule;
            last_judgement_.held = held;
            last_judgement_.counted = counted;
            passed_.insert_all(held ? RuleSet{rule} : RuleSet());
            if (trace_level_ >= TraceLevel::Facts) [[unlikely]] {
                record_facts(facts.a, facts.b, facts.c, facts.d);
            }
        }
    }

    // Marks the latest judgement as the reason why the node drops the message. An event that refuses does so itself.
    void refuse() {
        if (trace_level_ != TraceLevel::Off && !refusal) refusal = last_judgement_;
    }

    // Records that the node acts against the rule, because the rule is disabled or the node makes a mistake.
    [[gnu::noinline]] void ignore(Rule rule) {
        if (trace_level_ != TraceLevel::Off) {
            std::erase_if(ignored_judgements_, [&](const Judgement& other) { return other.rule == rule; });
            ignored_judgements_.push_back(last_judgement_);
        }
        ignored_.insert(rule);
    }

    // Records that the node acts against the rule because of this mistake.
    [[gnu::noinline]] void ignore(Rule rule, Mistake mistake) {
        ignore(rule);
        mistakes_.insert(mistake);
    }

    // Withdraws the record that a rule was ignored. Call it when the node acts as the rule requires anyway.
    void mark_obeyed(Rule rule) {
        if (!ignored_.contains(rule)) return;
        ignored_.erase(rule);
        if (ignored_.empty()) mistakes_ = {};
        std::erase_if(ignored_judgements_, [&](const Judgement& judgement) { return judgement.rule == rule; });
    }

    // Emits an event, with the latest judgement as its reason. If events are not recorded, it is only counted.
    void emit(NodeEventKind kind, Term term, NodeId peer = kNobody, Index index = 0) {
        if (NodeEvent* event = next_event(kind, term)) [[unlikely]] {
            event->peer = peer;
            event->index = index;
        }
    }

    // Emits an event about the entries from `first` to `last`.
    void emit_entries(NodeEventKind kind, Term term, NodeId peer, Index first, Index last) {
        if (NodeEvent* event = next_event(kind, term)) [[unlikely]] {
            event->peer = peer;
            event->index = last;
            event->first = first;
        }
    }

    void emit_vote_granted(Term term, NodeId peer, bool repeated) {
        if (NodeEvent* event = next_event(NodeEventKind::GrantsVote, term)) [[unlikely]] {
            event->peer = peer;
            event->repeated = repeated;
        }
    }

    void emit_entry(NodeEventKind kind, Term term, Index index, const Entry& entry, std::int64_t result = 0) {
        if (NodeEvent* event = next_event(kind, term)) [[unlikely]] {
            event->index = index;
            event->entry = entry;
            event->result = result;
        }
    }

    void emit_vote(NodeEventKind kind, Term term, NodeId peer, std::optional<Rule> refused_by) {
        if (NodeEvent* event = next_event(kind, term)) [[unlikely]] {
            event->peer = peer;
            event->refused_by = refused_by;
        }
    }

    // Sets NodeEvent::lasting_obstacle of the event that was just emitted. Requires that events are recorded.
    void add_lasting_obstacle(Rule rule) { events.back().lasting_obstacle = rule; }

    // Ends the step. Emits an IgnoresRule event for each ignored rule that no event has reported yet.
    void end(Term term) {
        if (!ignored_.empty()) [[unlikely]] {
            emit_ignored(term);
        }
    }

    // Constructs `body` in place, because creating messages is most of a step's work.
    template <class MessageBody>
    [[gnu::always_inline]] void send(NodeId from, NodeId to, Term term, MessageBody&& body) {
        Message& message = messages.emplace_back();
        message.from = from;
        message.to = to;
        message.term = term;
        message.body.emplace<std::remove_cvref_t<MessageBody>>(std::forward<MessageBody>(body));
    }

    void arm(Timer kind) {
        arm_timer = true;
        timer = kind;
    }

  private:
    // Copying a constant is faster than building a temporary on the stack in every step.
    static constexpr Judgement kNoJudgement{};

    // Takes the facts as separate arguments, so that callers need not store them in memory unless this is called.
    [[gnu::noinline]] void record_facts(FactValue a, FactValue b, FactValue c, FactValue d) {
        last_judgement_.facts = {a, b, c, d};
        if (trace_level_ == TraceLevel::Judgements) judgements.push_back(last_judgement_);
    }

    // Returns a new event for the caller to complete, or nullptr if events are not recorded.
    NodeEvent* next_event(NodeEventKind kind, Term term) {
        ++event_count;
        if (trace_level_ != TraceLevel::Off) return &new_event(kind, term);
        ignored_ = {}; // the ignored rules count as reported by this event
        return nullptr;
    }

    [[gnu::noinline]] NodeEvent& new_event(NodeEventKind kind, Term term) {
        const RuleSet passed = std::exchange(passed_, {}).without({last_judgement_.rule});
        NodeEvent& event = events.emplace_back(kind, term, last_judgement_);
        event.ignored = std::exchange(ignored_, {});
        event.disabled = event.ignored.intersection_with(disabled_rules_);
        event.mistakes = std::exchange(mistakes_, {});
        event.passed = passed;
        if (info(kind).is(NodeEventInfo::Refuses)) refuse();
        ignored_judgements_.clear();
        return event;
    }

    [[gnu::noinline]] void emit_ignored(Term term) {
        event_count += static_cast<std::uint32_t>(ignored_.size());
        for (const Judgement& judgement : ignored_judgements_) {
            NodeEvent& event = events.emplace_back(NodeEventKind::IgnoresRule, term, judgement);
            event.ignored.insert(judgement.rule);
            event.disabled = event.ignored.intersection_with(disabled_rules_);
            if (event.disabled.empty()) event.mistakes = mistakes_;
        }
        ignored_ = {};
        ignored_judgements_.clear();
    }

    TraceLevel trace_level_;
    RuleSet disabled_rules_;
    Judgement last_judgement_;
    RuleSet passed_;      // the rules whose conditions were true since the last event, if events are recorded
    RuleSet ignored_;     // the rules ignored since the last event
    MistakeSet mistakes_; // the mistakes made since then
    std::vector<Judgement> ignored_judgements_; // their judgements, if events are recorded
};

} // namespace raft::inline abi
