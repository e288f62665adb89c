#include "app/play/text/flaw_text.h"

#include <algorithm>
#include <array>

#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "app/play/text/decision_text.h"
#include "app/play/text/event_text.h"
#include "app/play/text/input_group_text.h"
#include "app/play/text/rule_reason_text.h"
#include "app/play/text/safety_text.h"

namespace app {
namespace {

using history::Record;
using raft::NodeEventKind;
using render::Catalog;

std::string flaw_key(const explore::Flaw& flaw) {
    return "flaw." + std::string(explore::id_of(flaw));
}

std::string with_reason(std::string_view what, std::string_view why, const Catalog& catalog) {
    return catalog.fill(why.empty() ? "story.sentence" : "story.sentence_with_reason", {{"what", what}, {"why", why}});
}

std::string reason_of(const history::RecordedEvent& event, int nodes, const Catalog& catalog) {
    return reason_text(history::decision_of(event.page.node_event_of(event.record), {}),
                       event.page.holders_of(event.record), nodes, catalog);
}

// Describes an event, with or without its reason. That reason names no flaw, because the story already does.
std::string event_sentence(const history::RecordedEvent& event, int nodes, bool gives_reason, const Catalog& catalog) {
    const Sentence sentence = sentence_of(event.page, event.record, nodes, catalog);
    if (!gives_reason) return with_reason(sentence.title, "", catalog);
    const bool is_judged = event.record.kind == Record::Kind::NodeEvent;
    return with_reason(sentence.title, is_judged ? reason_of(event, nodes, catalog) : sentence.detail, catalog);
}

// Describes one step of a story: the events later than `after`, up to `end`. An election that ends within the step is
// one sentence. A "deviation" is an event in which a flaw makes a node act differently from correct Raft.
class StepNarrator {
  public:
    StepNarrator(const history::History& history, std::span<const history::JudgedStep> steps, sim::Time after,
                 sim::Time end, const Catalog& catalog)
        : history_(history),
          steps_(steps),
          events_(history.events(after + 1, end)),
          after_(after),
          nodes_(history.newest_world().node_count()),
          catalog_(catalog) {}

    std::string text() && {
        for (const history::RecordedEvent& event : events_) {
            if (event.record.is_input<sim::SetTimeMode>()) return std::move(*this).text_of_running_time();
            if (event.record.kind == Record::Kind::Input) add_input(event);
            if (event.record.kind == Record::Kind::NodeEvent) add_node_event(event);
            if (event.record.kind == Record::Kind::Client) add_client_event(event);
        }
        // A search may end at a minor event that is not usually narrated. The step still needs a sentence.
        if (text_.empty() && !events_.empty())
            add(event_sentence(last_action(), nodes_, /*gives_reason=*/true, catalog_));
        return std::move(text_);
    }

  private:
    // Describes a step in which time runs freely. Too much happens to describe it all, so this names only the flaw's
    // first effect, and the leaders and entries before it.
    std::string text_of_running_time() && {
        text_ = catalog_.get("story.time_runs");
        const auto deviation = std::find_if(events_.begin(), events_.end(), [](const history::RecordedEvent& event) {
            return event.record.kind == Record::Kind::NodeEvent && event.record.is(Record::kIgnored);
        });
        if (deviation == events_.end()) return std::move(text_);
        std::for_each(events_.begin(), deviation, [&](const history::RecordedEvent& event) {
            if (event.record.is(NodeEventKind::BecomesLeader) || event.record.is(NodeEventKind::AppendsRequest))
                add_node_event(event);
        });
        const history::RecordedEvent event = *deviation;
        add_deviation(sentence_of(event.page, event.record, nodes_, catalog_).title, event);
        return std::move(text_);
    }

    // Returns the event's decision, with the judgements of the node's whole step if that step is among `steps_`.
    history::Decision decision_behind(const history::RecordedEvent& event) const {
        const std::uint64_t number = event.page.number_of(event.record);
        for (const history::JudgedStep& step : steps_) {
            if (number >= step.first_event && number - step.first_event < step.events.size()) {
                return history::decision_of(step.events[static_cast<std::size_t>(number - step.first_event)],
                                            step.judgements);
            }
        }
        return history::decision_of(event.page.node_event_of(event.record), {});
    }

    // Says why the event is wrong: with the facts if the broken rule decided it, and otherwise by naming the flaw.
    void add_deviation(const std::string& what, const history::RecordedEvent& event) {
        const history::Decision decision = decision_behind(event);
        if (decision.event.kind == NodeEventKind::IgnoresRule) {
            add_bold(with_reason(what, "", catalog_));
        } else if (contradicts_judgement(decision)) {
            add_bold(decision_sentence(what, decision, event, nodes_, catalog_));
        } else if (const auto mistake = decision.event.mistakes.first()) {
            const std::string why = catalog_.fill("story.errs", {{"name", flaw_name(*mistake, catalog_)}});
            add_bold(with_reason(what, why, catalog_));
        } else if (const auto rule = decision.broken_rule) {
            const std::string why = catalog_.fill("story.ignores", {{"name", flaw_name(*rule, catalog_)}});
            add_bold(with_reason(what, why, catalog_));
        }
        // Some flaws have a harmful side effect that no event shows. The catalog has a sentence for each of these.
        for (const explore::Flaw& flaw : explore::flaws_of(history_.newest_world().config)) {
            const std::string key = flaw_key(flaw) + ".effect";
            if (catalog_.contains(key)) add(std::string(catalog_.get(key)));
        }
    }

    void add(const std::string& sentence) { append_sentence(text_, sentence, catalog_); }

    void add_bold(const std::string& sentence) { add("**" + sentence + "**"); }

    void add_without_reason(const history::RecordedEvent& event) {
        add(event_sentence(event, nodes_, /*gives_reason=*/false, catalog_));
    }

    // Returns the last event of a node, or the very last event if no node has acted.
    history::RecordedEvent last_action() const {
        for (auto event = events_.end(); event != events_.begin();) {
            --event;
            if ((*event).record.kind == Record::Kind::NodeEvent) return *event;
        }
        return events_.back();
    }

    bool has_event(NodeEventKind kind, raft::NodeId node, raft::Term term) const {
        return std::ranges::any_of(events_, [&](const history::RecordedEvent& event) {
            return event.record.is(kind) && event.record.node == node && event.record.term == term;
        });
    }

    bool appends_configuration() const {
        return std::ranges::any_of(events_, [](const history::RecordedEvent& event) {
            return event.record.is(NodeEventKind::AppendsRequest) &&
                   event.page.node_event_of(event.record).entry.command.op == raft::Op::Members;
        });
    }

    bool deviates_as_candidate(raft::NodeId node) const {
        return std::ranges::any_of(events_, [&](const history::RecordedEvent& event) {
            const Record& record = event.record;
            return record.kind == Record::Kind::NodeEvent && record.node == node && record.is(Record::kIgnored) &&
                   (record.is(NodeEventKind::CountsVote) || record.role() == raft::Role::Candidate);
        });
    }

    // The nodes whose votes the winner has counted.
    raft::NodeSet voters_of(const history::RecordedEvent& win) const {
        raft::NodeSet voters;
        for (std::uint64_t number = win.page.number_of(win.record); number > 0; --number) {
            const Record& record = history_.event(number).record;
            if (record.node != win.record.node) continue;
            if (record.is(NodeEventKind::StartsElection)) break;
            if (record.is(NodeEventKind::CountsVote)) voters.insert(record.peer);
        }
        return voters;
    }

    void add_input(const history::RecordedEvent& event) {
        const sim::Input& input = event.page.input_of(event.record);
        const auto* restart = std::get_if<sim::Restart>(&input);
        const bool is_kill = std::holds_alternative<sim::Kill>(input);
        if (std::holds_alternative<sim::Copy>(input)) {
            add_about_message("story.duplicated", *event.page.referenced_message(event.record));
        } else if (restart != nullptr || is_kill || std::holds_alternative<sim::SetClock>(input)) {
            const bool loses_unsaved_state = is_kill && event.page.unsaved_state_of(event.record).any();
            const bool has_damaged_disk = restart != nullptr && restart->fault != sim::StorageFault::None;
            const std::string sentence = event_sentence(event, nodes_, /*gives_reason=*/true, catalog_);
            if (loses_unsaved_state || has_damaged_disk) {
                add_bold(sentence);
            } else {
                add(sentence);
            }
        }
    }

    void add_client_event(const history::RecordedEvent& event) {
        const sim::ClientEvent::Kind kind = event.page.client_event_of(event.record).kind;
        if (kind == sim::ClientEvent::Kind::Done || kind == sim::ClientEvent::Kind::Retries) add_without_reason(event);
    }

    void add_about_message(std::string_view key, const history::MessageRef& message) {
        add(catalog_.fill(key, {{"type", raft::kBodyNames[message.body]},
                                {"from", node_name(message.from, catalog_)},
                                {"to", node_name(message.to, catalog_)}}));
    }

    // Mentions the message that caused the event if it was delayed: it is from an earlier step or term, and its
    // sender or receiver has acted since.
    void add_late_cause(const history::RecordedEvent& event) {
        const std::uint64_t cause = event.page.cause_of(event.record);
        if (cause == 0 || cause == mentioned_cause_) return;
        mentioned_cause_ = cause;
        const auto [page, delivery] = history_.event(cause);
        if (!delivery.is(sim::MessageEvent::Kind::Delivered) || delivery.is(Record::kFromClient)) return;
        const sim::Time sent = history_.event(page.cause_of(delivery)).record.at;
        const raft::NodeSet ends{delivery.peer, delivery.node};
        const bool is_overtaken =
            std::ranges::any_of(history_.events(sent + 1, delivery.at - 1), [&](const history::RecordedEvent& other) {
                return other.record.kind == Record::Kind::NodeEvent && ends.contains(other.record.node);
            });
        const bool is_from_earlier_step_or_term = sent <= after_ || delivery.term < event.record.term;
        if (is_overtaken && is_from_earlier_step_or_term)
            add_about_message("story.arrives_late", {delivery.body, delivery.peer, delivery.node});
    }

    void add_node_event(const history::RecordedEvent& event) {
        const Record& record = event.record;
        const bool deviates = record.is(Record::kIgnored);
        if (deviates) add_late_cause(event);
        mention_old_leader(record);

        if (record.is(NodeEventKind::BecomesLeader)) {
            add_win(event);
        } else if (deviates) {
            add_deviation(sentence_of(event.page, record, nodes_, catalog_).title, event);
        } else if (record.is(NodeEventKind::StartsElection)) {
            add_campaign(record);
        } else if (!explained_vote_ && is_surprising_vote(history_, event)) {
            explain_vote(event);
        } else if (is_narrated(record)) {
            add_without_reason(event);
        }
    }

    // Says, once in a step, that a node acts as leader although a later term has been won.
    void mention_old_leader(const Record& record) {
        using enum NodeEventKind;
        if (mentioned_old_leader_) return;
        const raft::Term newest = history_.roles().highest_win(record.at).term;
        const bool acts_as_leader = record.is(AppendsRequest) || record.is(AnswersRead) || record.is(Commits);
        if (!acts_as_leader || record.role() != raft::Role::Leader || record.term >= newest) return;
        mentioned_old_leader_ = true;
        add(catalog_.fill("story.still_leads", {{"node", node_name(record.node, catalog_)},
                                                {"term", std::to_string(record.term)},
                                                {"newer", std::to_string(newest)}}));
    }

    void add_win(const history::RecordedEvent& event) {
        const Record& record = event.record;
        const raft::NodeSet voters = voters_of(event);
        const std::string_view key = voters.empty() ? "story.wins_alone" : "story.wins";
        const std::string wins = catalog_.fill(key, {{"count", std::to_string(voters.size())},
                                                     {"node", node_name(record.node, catalog_)},
                                                     {"term", std::to_string(record.term)},
                                                     {"voters", listed_names(voters, catalog_)}});
        if (record.is(Record::kIgnored)) {
            add_deviation(wins, event);
            return;
        }
        // If not all nodes are members, the sentence explains why these votes are a majority.
        const bool has_fewer_members =
            value_of(event.page.node_event_of(record).reason, raft::Fact::Members).has_value();
        const std::string why = has_fewer_members ? reason_of(event, nodes_, catalog_) : "";
        add(with_reason(wins, why, catalog_));
    }

    // Describes the start of an election. It is left out if the node wins it or starts the next one in the same step,
    // unless the node deviates as a candidate.
    void add_campaign(const Record& record) {
        const bool is_implied = has_event(NodeEventKind::BecomesLeader, record.node, record.term) ||
                                has_event(NodeEventKind::StartsElection, record.node, record.term + 1);
        if (is_implied && !deviates_as_candidate(record.node)) return;
        add(catalog_.fill("story.campaigns",
                          {{"node", node_name(record.node, catalog_)}, {"term", std::to_string(record.term)}}));
    }

    void explain_vote(const history::RecordedEvent& vote) {
        explained_vote_ = true;
        const history::Decision decision = history::decision_of(vote.page.node_event_of(vote.record), {});
        const std::string what = sentence_of(vote.page, vote.record, nodes_, catalog_).title;
        add(decision_sentence(what, decision, vote, nodes_, catalog_));
    }

    bool is_narrated(const Record& record) const {
        using enum NodeEventKind;
        // These two are left out if the sentence of a later event covers them.
        if (record.is(ChangesMembers)) return !appends_configuration();
        if (record.is(GrantsVote)) return !has_event(BecomesLeader, record.peer, record.term);
        constexpr std::array kNarrated{AppendsRequest, AppendsEntries, RemovesConflict,
                                       Commits,        LearnsCommit,   AnswersRead};
        return std::ranges::any_of(kNarrated, [&](NodeEventKind kind) { return record.is(kind); });
    }

    const history::History& history_;
    std::span<const history::JudgedStep> steps_;
    history::EventRange events_;
    sim::Time after_;
    int nodes_;
    const Catalog& catalog_;
    std::uint64_t mentioned_cause_ = 0;
    bool mentioned_old_leader_ = false;
    bool explained_vote_ = false;
    std::string text_;
};

std::string_view finding_key(const explore::Explorer& explorer, const explore::Finding& finding) {
    if (explorer.was_broken()) return "verdict.was_broken";
    if (finding.move_count == 0) return "verdict.no_move";
    if (finding.moves.empty()) return "verdict.stall";
    return finding.is_shortest ? "verdict.shortest" : "verdict.short";
}

// Returns the key for a search that has neither a finding nor a proof.
std::string_view inconclusive_key(explore::Explorer::Status status) {
    if (status == explore::Explorer::Status::Running) return "verdict.not_in_time";
    if (status == explore::Explorer::Status::OutOfMemory) return "verdict.out_of_memory";
    return "verdict.not_found";
}

std::string stall_key(explore::Stall stall) {
    switch (stall) {
        case explore::Stall::NoAnswer: return "story.no_answer";
        case explore::Stall::NodeLagsBehind: return "story.lags_behind";
        case explore::Stall::EndlessElections: return "story.endless_elections";
    }
    return {};
}

} // namespace

std::string flaw_name(const explore::Flaw& flaw, const Catalog& catalog) {
    const auto* rule = std::get_if<raft::Rule>(&flaw);
    return std::string(catalog.get(rule != nullptr ? rule_key(*rule) : flaw_key(flaw)));
}

std::string flaw_title(const explore::Flaw& flaw, const Catalog& catalog) {
    // In the order of the alternatives of explore::Flaw.
    constexpr std::array kKeys{"break.title_of_rule", "break.title_of_mistake", "break.title_of_fault"};
    return catalog.fill(kKeys[flaw.index()], {{"name", flaw_name(flaw, catalog)}});
}

FlawCard card_of(const explore::Flaw& flaw, const Catalog& catalog) {
    const auto get = [&](const std::string& key) { return capitalized(std::string(catalog.get(key))); };
    if (const auto* rule = std::get_if<raft::Rule>(&flaw))
        return {"", get(rule_key(*rule) + ".says"), std::string(catalog.get(rule_key(*rule) + ".without"))};
    return {get(flaw_key(flaw) + ".does"), get(flaw_key(flaw) + ".says"), get(flaw_key(flaw) + ".breaks")};
}

std::string card_text(const explore::Flaw& flaw, const Catalog& catalog) {
    const FlawCard card = card_of(flaw, catalog);
    // In the order of the alternatives of explore::Flaw.
    constexpr std::array kKeys{"break.card_of_rule", "break.card_of_mistake", "break.card_of_fault"};
    return catalog.fill(kKeys[flaw.index()], {{"does", card.does}, {"says", card.says}, {"breaks", card.breaks}});
}

std::vector<std::string> step_texts(const explore::Story& story, const Catalog& catalog) {
    std::vector<std::string> texts;
    texts.reserve(story.step_ends.size());
    sim::Time after = story.begin;
    const std::vector<history::JudgedStep> steps = history::judged_steps(story.run, after, story.run.known_until(0));
    for (const sim::Time end : story.step_ends) {
        texts.push_back(StepNarrator(story.run.history(0), steps, after, end, catalog).text());
        after = end;
    }
    return texts;
}

std::string breakage_name(const explore::Breakage& breakage, const Catalog& catalog) {
    return std::visit(raft::Overloaded{
                          [](std::monostate) { return std::string(); },
                          [&](const check::Violation& violation) {
                              return std::string(catalog.get("safety." + std::string(check::id_of(violation))));
                          },
                          [&](const why::WrongAnswer&) { return std::string(catalog.get("story.linearizability")); },
                          [&](explore::Stall) { return std::string(catalog.get("story.progress")); },
                      },
                      breakage);
}

std::string breakage_text(const explore::Breakage& breakage, const Catalog& catalog) {
    std::string text;
    std::visit(raft::Overloaded{
                   [](std::monostate) {},
                   [&](explore::Stall stall) { text = catalog.get(stall_key(stall)); },
                   [&](const auto& contradiction) {
                       const ContradictionText facts = text_of(contradiction, catalog);
                       text = catalog.fill("story.violated", {{"property", breakage_name(breakage, catalog)}});
                       append_sentence(text, facts.first, catalog);
                       append_sentence(text, facts.second, catalog);
                   },
               },
               breakage);
    return text;
}

std::string departure_text(const explore::Story& story, const history::History& correct, sim::Time at,
                           const Catalog& catalog) {
    const int nodes = correct.newest_world().node_count();
    // Returns the first action in `history` of a kind that `other` lacks.
    const auto first_missing = [&](const history::History& history,
                                   const history::History& other) -> std::optional<history::RecordedEvent> {
        for (const history::RecordedEvent& event : history.events(at, at)) {
            const auto is_alike = [&](const history::RecordedEvent& candidate) {
                return candidate.record.kind == event.record.kind && candidate.record.subkind == event.record.subkind &&
                       candidate.record.term == event.record.term;
            };
            const bool is_action =
                event.record.kind == Record::Kind::NodeEvent && !event.record.is(NodeEventKind::IgnoresRule);
            if (is_action && std::ranges::none_of(other.events(at, at), is_alike)) return event;
        }
        return std::nullopt;
    };
    const history::History& flawed = story.run.history(0);
    if (const auto instead = first_missing(correct, flawed)) {
        return catalog.fill("story.instead",
                            {{"sentence", event_sentence(*instead, nodes, /*gives_reason=*/true, catalog)}});
    }
    if (const auto omitted = first_missing(flawed, correct)) {
        return catalog.fill("story.omitted",
                            {{"sentence", event_sentence(*omitted, nodes, /*gives_reason=*/false, catalog)}});
    }
    return std::string(catalog.get("story.sends_nothing"));
}

std::string bounds_text(const explore::Bounds& bounds, const Catalog& catalog) {
    std::string text = catalog.fill("verdict.bounds", {{"count", std::to_string(bounds.nodes)},
                                                       {"terms", std::to_string(bounds.terms)},
                                                       {"log", std::to_string(bounds.log)}});
    text += catalog.get(bounds.crashes ? "verdict.with_crashes" : "verdict.without_crashes");
    if (bounds.changes) text += catalog.get("verdict.with_changes");
    return text;
}

std::string grouped_number(std::uint64_t number) {
    std::string text = std::to_string(number);
    for (std::size_t end = text.size(); end > 3; end -= 3)
        text.insert(end - 3, ",");
    return text;
}

std::vector<std::string> verdict_of(const explore::Explorer& explorer, const Catalog& catalog) {
    using enum explore::Explorer::Status;
    if (const std::optional<explore::Finding>& finding = explorer.finding()) {
        const std::string_view key = finding_key(explorer, *finding);
        return {catalog.fill(
            key, {{"moves", std::to_string(finding->move_count)}, {"bounds", bounds_text(finding->bounds, catalog)}})};
    }
    const bool has_goal = explorer.request().goal.has_value();
    std::vector<std::string> lines;
    if (explorer.status() != Proved) {
        const std::string_view key = inconclusive_key(explorer.status());
        lines.push_back(catalog.fill(key, {{"states", grouped_number(explorer.state_count())}}));
    }
    if (const std::optional<explore::ProofGap> gap = explorer.proof_gap()) {
        // In the order of explore::ProofGap.
        constexpr std::array kKeys{"verdict.gap_goal", "verdict.gap_timing", "verdict.gap_options", "verdict.gap_start",
                                   "verdict.gap_replay"};
        lines.emplace_back(catalog.get(kKeys[static_cast<std::size_t>(*gap)]));
    }
    constexpr std::size_t kMaxLines = 12;
    for (const explore::Coverage& coverage : explorer.coverage()) {
        if (lines.size() == kMaxLines) break;
        const std::string key =
            std::string(coverage.depth ? "verdict.up_to" : "verdict.proved") + (has_goal ? "_goal" : "");
        lines.push_back(catalog.fill(key, {{"bounds", bounds_text(coverage.bounds, catalog)},
                                           {"states", grouped_number(coverage.states)},
                                           {"moves", std::to_string(coverage.depth.value_or(0))}}));
    }
    if (!explorer.coverage().empty()) {
        lines.emplace_back(catalog.get("verdict.assumes"));
        if (!has_goal) append_sentence(lines.back(), catalog.get("verdict.checks"), catalog);
    }
    return lines;
}

} // namespace app
