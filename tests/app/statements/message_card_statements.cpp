// The card of a message agrees with what its receiver did, and has no verdict before the landing.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <utility>

#include "app/framework/text/short_text.h"
#include "app/play/text/message_card_text.h"
#include "raft/core/join.h"
#include "raft/core/replication.h"
#include "raft/file/import/trace_json.h"
#include "tests/app/statements/statement.h"
#include "tests/sweep.h"

namespace app_tests::statements::message_cards {
namespace {

using render::MessageCard;
using render::Verdict;
using Transmission = sim::MessageEvent::Kind;

// What a recording shows of one message.
struct Observed {
    sim::InFlight sent;
    const Event* landing = nullptr;
    const Step* step = nullptr;             // in which a node handled it
    std::vector<const Event*> effects = {}; // the events of that step

    const raft::Message& message() const { return sent.message; }
    bool is_lost() const { return landing != nullptr && landing->as<Transmitted>()->kind == Transmission::Lost; }
};

std::map<sim::MessageId, Observed> observe(const Recording& recording) {
    std::map<sim::MessageId, Observed> messages;
    std::map<std::uint64_t, Observed*> by_landing;
    for (const Event& event : recording.events) {
        if (const auto* transmitted = event.as<Transmitted>()) {
            const sim::InFlight& in_flight = transmitted->in_flight;
            Observed& observed = messages.try_emplace(in_flight.id, Observed{in_flight}).first->second;
            if (transmitted->kind == Transmission::Sent) continue;
            observed.landing = &event;
            by_landing[event.number] = &observed;
        } else if (by_landing.contains(event.cause) && event.as<Acted>() != nullptr) {
            by_landing[event.cause]->effects.push_back(&event);
        }
    }
    for (const auto& step : recording.steps) {
        if (step->message) by_landing.at(step->cause)->step = step.get();
    }
    return messages;
}

// Most messages are heartbeats. This returns one message for each combination of type and effects, the rarest first.
std::vector<Observed> varied_messages(const Recording& recording) {
    constexpr std::size_t kMaxCount = 12;
    std::map<std::vector<std::uint64_t>, std::pair<int, Observed>> groups;
    for (const auto& [id, observed] : observe(recording)) {
        std::vector<std::uint64_t> traits{observed.message().body.index(), observed.is_lost() ? 1U : 0U,
                                          observed.step == nullptr ? 1U : 0U};
        traits.push_back(sim::summarize(observed.message().body).positive ? 1 : 0);
        if (const auto entries = raft::entries_sent_by(observed.message().body); entries && observed.step != nullptr)
            traits.push_back(entries->prev_index < observed.step->before.snapshot.last_index() ? 1 : 0);
        for (const Event* effect : observed.effects) {
            const auto* acted = effect->as<Acted>();
            traits.insert(traits.end(), {static_cast<std::uint64_t>(acted->event.kind), acted->event.ignored.bits()});
        }
        auto& [count, newest] = groups[traits];
        ++count;
        newest = observed;
    }
    std::map<std::pair<int, std::uint64_t>, Observed> by_rarity;
    for (const auto& [traits, group] : groups)
        by_rarity.emplace(std::pair(group.first, sim::mix_bits(group.second.sent.id)), group.second);
    std::vector<Observed> messages;
    for (const auto& [rarity, observed] : by_rarity) {
        if (messages.size() < kMaxCount) messages.push_back(observed);
    }
    return messages;
}

// --- The texts ---

struct CardClaim {
    const Phrase& said;
    const Context& context;
    const Observed& observed = context.detail<Observed>();
    const raft::Message& message = observed.message();

    bool has_landed() const { return observed.landing != nullptr && observed.landing->at <= context.world.now; }
    bool is_handled() const { return observed.step != nullptr && observed.step->world.now <= context.world.now; }
    const sim::Server& server() const { return context.world.servers.at(message.to); }
    const raft::Node& before() const { return is_handled() ? observed.step->before : server().node; }
    const raft::Node& after() const { return is_handled() ? observed.step->after() : server().node; }
    const raft::AppendEntries& request() const { return std::get<raft::AppendEntries>(message.body); }
    raft::Index index() const { return said.number("index"); }
    raft::Index first() const { return std::stoull(said.text("range")); }
    raft::Index last() const { return first() + said.number("count") - 1; }
    bool is_in_backlog() const {
        bool found = false;
        server().backlog.for_each([&](const auto& entry) { found = found || entry.in_flight.id == observed.sent.id; });
        return found;
    }
    template <class Input>
    bool is_lost_by() const {
        const auto* cause = context.moment.past().event(observed.landing->cause).as<Applied>();
        return cause != nullptr && std::holds_alternative<Input>(cause->input);
    }
};

void add(Registry& registry, std::string_view key, bool (*is_true)(const CardClaim&)) {
    registry.statement("opened." + std::string(key), [is_true](const Phrase& said, const Context& context) {
        const CardClaim claim{said, context};
        for (const auto& [name, node] : {std::pair("from", claim.message.from), std::pair("to", claim.message.to)}) {
            if (said.has(name) && node != raft::kClientSide && said.node(name) != node) return false;
        }
        return is_true(claim);
    });
}

void add_outcomes(Registry& registry) {
    using Claim = const CardClaim&;
    add(registry, "not_sent", [](Claim c) { return c.context.world.network.next_id() <= c.observed.sent.id; });
    add(registry, "in_flight", [](Claim c) { return c.context.world.network.find(c.observed.sent.id) != nullptr; });
    add(registry, "in_flight_to_stopped", [](Claim c) { return !c.has_landed() && !c.server().up; });
    add(registry, "waits", [](Claim c) { return c.server().paused && c.is_in_backlog(); });
    add(registry, "unread",
        [](Claim c) { return c.has_landed() && !c.observed.is_lost() && !c.is_handled() && !c.is_in_backlog(); });
    add(registry, "lost", [](Claim c) { return c.has_landed() && c.observed.is_lost(); });
    add(registry, "dropped", [](Claim c) { return c.has_landed() && c.is_lost_by<sim::Drop>(); });
    add(registry, "lost_at_cut", [](Claim c) {
        return c.has_landed() && c.observed.is_lost() &&
               (c.observed.sent.cut || c.observed.landing->world->network.link(c.message.from, c.message.to).cut);
    });
    add(registry, "lost_at_receiver", [](Claim c) {
        return c.has_landed() && c.observed.is_lost() && !c.observed.landing->world->servers.at(c.message.to).up;
    });
    add(registry, "accepts",
        [](Claim c) { return c.is_handled() && raft::acknowledged_by(c.observed.step->sent.back().body); });
    add(registry, "rejects",
        [](Claim c) { return c.is_handled() && !raft::acknowledged_by(c.observed.step->sent.back().body); });
    add(registry, "no_action",
        [](Claim c) { return c.is_handled() && c.observed.effects.empty() && c.observed.step->sent.empty(); });
    add(registry, "reaches_client", [](Claim c) { return c.has_landed() && !c.observed.is_lost(); });
    add(registry, "earlier", [](Claim c) {
        if (!c.has_landed()) return false;
        const bool is_unread = !c.is_handled() && !c.observed.is_lost() && c.message.to != raft::kClientSide;
        if (is_unread) return !c.is_in_backlog();
        const sim::Time at = c.is_handled() ? c.observed.step->world.now : c.observed.landing->at;
        return at < c.context.world.now && c.said.text("time") == app::seconds_text(at);
    });
    add(registry, "end_unreported", [](Claim c) { return c.context.world.config.imported && !c.has_landed(); });
    add(registry, "checks_unreported", [](Claim c) { return c.context.world.config.imported && c.has_landed(); });
    add(registry, "disabled", [](Claim c) {
        const std::string id = c.said.phrase("name").key.substr(std::string_view("rule.").size());
        return c.is_handled() && c.before().options.disabled_rules.contains(raft::find_rule(id).value());
    });
    add(registry, "mistake", [](Claim c) {
        const std::string id = c.said.phrase("name").key.substr(std::string_view("flaw.").size());
        return c.is_handled() && makes(c.before(), raft::find_mistake(id).value());
    });
}

// Lets the receiver handle the message again, for the judgements that a recording lacks.
std::vector<raft::Judgement> judgements_of(const Step& step) {
    raft::Node node = step.before;
    raft::Effects effects(raft::TraceLevel::Judgements);
    step.repeat(node, effects);
    return effects.judgements;
}

bool has_judged(const CardClaim& claim, raft::Fact fact) {
    return claim.is_handled() && std::ranges::any_of(judgements_of(*claim.observed.step), [&](const auto& judgement) {
               return value_of(judgement, fact).has_value();
           });
}

bool has_counted(const CardClaim& claim) {
    if (!claim.is_handled()) return false;
    const std::uint64_t counted = claim.said.number("counted");
    const std::uint64_t needed = claim.said.number("needed");
    if (const auto* part = std::get_if<raft::InstallSnapshot>(&claim.message.body))
        return needed == part->parts && counted % needed == claim.after().incoming_snapshot.next_part - 1;
    return std::ranges::any_of(judgements_of(*claim.observed.step), [&](const raft::Judgement& judgement) {
        const auto has_counts = [&](const raft::Node& node) {
            const raft::Quorum quorum = node.configuration.quorum(judgement.counted);
            return std::cmp_equal(quorum.agreeing, counted) && std::cmp_equal(quorum.needed, needed);
        };
        return has_counts(claim.before()) || has_counts(claim.after()); // the step may append a configuration
    });
}

bool is_tally(const CardClaim& claim) {
    const bool is_pre_vote = std::holds_alternative<raft::RequestPreVoteReply>(claim.message.body);
    const auto voters_of = [&](const raft::Node& node) {
        return is_pre_vote ? node.pre_votes.granted : node.votes_granted;
    };
    const raft::NodeSet before = voters_of(claim.before());
    raft::NodeSet after = voters_of(claim.after());
    const bool has_won =
        claim.after().role != claim.before().role || claim.after().current_term != claim.before().current_term;
    if (has_won) after = sim::summarize(claim.message.body).positive ? before.union_with({claim.message.from}) : before;
    return claim.said.text("voters") ==
           sim::NodeNames().spaced(before) + (after == before ? "" : " → " + sim::NodeNames().spaced(after));
}

void add_states(Registry& registry) {
    using Claim = const CardClaim&;
    add(registry, "state_now", [](Claim c) { return c.said.node("node") == c.message.to && !c.is_handled(); });
    add(registry, "state_then", [](Claim c) { return c.said.node("node") == c.message.to && c.is_handled(); });
    add(registry, "not_checked", [](Claim c) { return c.is_handled(); });
    add(registry, "empty_log", [](Claim c) { return c.before().log.last_index() == 0; });
    add(registry, "log_ends", [](Claim c) { return c.before().log.last_index() == c.index(); });
    add(registry, "no_entry", [](Claim c) { return c.before().log.last_index() < c.index(); });
    add(registry, "in_snapshot", [](Claim c) { return c.before().snapshot.last_index() >= c.index(); });
    add(registry, "entry_term", [](Claim c) {
        // A leader may append a configuration and commit it in one step.
        const bool is_leaders_new_entry =
            c.before().role == raft::Role::Leader && c.index() > c.before().log.last_index();
        const raft::Log& log = (is_leaders_new_entry ? c.after() : c.before()).log;
        return c.index() <= log.last_index() && log.term_at(c.index()) == c.said.number("term");
    });
    add(registry, "last_entry", [](Claim c) {
        return c.before().log.last_position() == raft::LogPosition{c.said.number("term"), c.index()};
    });
    add(registry, "replaces_log",
        [](Claim c) { return c.after().log == std::get<raft::InstallSnapshot>(c.message.body).snapshot.covered(); });
    add(registry, "outdated", [](Claim c) {
        const raft::Index prev = std::get<raft::AppendEntriesReply>(c.message.body).prev_log_index;
        return prev + 1 != c.before().next_index[c.message.from] || prev <= c.before().match_index[c.message.from];
    });
    add(registry, "no_entries*", [](Claim c) { return c.request().entries.empty(); });
    add(registry, "carries", [](Claim c) {
        return c.first() == c.request().prev_log_index + 1 && c.said.number("count") == c.request().entries.size();
    });
    add(registry, "removes", [](Claim c) {
        return c.first() == raft::first_difference(c.before().log, c.after().log) &&
               c.last() == c.before().log.last_index();
    });
    add(registry, "appends", [](Claim c) {
        return c.first() == raft::first_difference(c.before().log, c.after().log) &&
               c.last() == c.after().log.last_index();
    });
    add(registry, "commit_limited", [](Claim c) {
        return c.is_handled() && c.after().commit_index < c.request().leader_commit &&
               c.after().commit_index >= raft::acknowledged_by(c.observed.step->sent.back().body).value();
    });
    add(registry, "last_leader", [](Claim c) { return c.said.node("node") == c.before().leader; });
    add(registry, "asks_pre_votes", [](Claim c) { return is_pre_candidate(c.before()); });
    add(registry, "asks_no_pre_votes", [](Claim c) { return !is_pre_candidate(c.before()); });
    add(registry, "of_old_members", [](Claim c) { return has_judged(c, raft::Fact::OldMembers); });
    add(registry, "of_new_members", [](Claim c) { return has_judged(c, raft::Fact::NewMembers); });
    add(registry, "counted", has_counted);
    add(registry, "votes", is_tally);
}

// The card borrows other texts from events and facts, which have sources of their own.
void check_card(Moment& moment, const history::History& history, const history::MessageJourney& journey,
                const Observed& observed, const sim::World& world) {
    const MessageCard card = app::message_card_of(journey, history, world, Moment::catalog());
    std::string text = card.title + card.state_header + card.outcome + raft::join(card.flaws, " ");
    for (const MessageCard::Row& row : card.rows)
        text += raft::join(row.fields, " ") + raft::join(row.state, " ");
    for (const Phrase& phrase : phrases_in(text)) {
        if (phrase.key.starts_with("opened.")) moment.check_frame(phrase, text, {.world = &world, .detail = observed});
    }
}

void check_cards(Moment& moment) {
    const history::Run& run = moment.session().run();
    for (const Observed& observed : varied_messages(moment.past())) {
        const history::MessageJourney journey = history::journey_of(run, 0, observed.sent.id).value();
        check_card(moment, run.history(0), journey, observed, moment.world());
        // The recording has kept the worlds around the sending, which saves a replay.
        const sim::Time sent = observed.sent.sent;
        for (const sim::Time until :
             {sent - 1, observed.landing == nullptr ? moment.now() : observed.landing->at - 1}) {
            const std::span<const Event> earlier = moment.past().between(0, until);
            const auto last = std::find_if(earlier.rbegin(), earlier.rend(),
                                           [&](const Event& event) { return event.world && event.at != sent; });
            if (last != earlier.rend()) check_card(moment, run.history(0), journey, observed, *last->world);
        }
    }
}

void check_cards_of_trace(Moment& moment) {
    if (moment.seed() != 1) return;
    const auto trace =
        std::get<file::Scenario>(file::read_trace(R"({ "event": "cluster", "nodes": ["a", "b"] }
{ "at": 1, "node": "a", "event": "message_sent", "message": 1, "to": "b", "type": "RequestVote", "term": 1 }
{ "at": 2, "node": "a", "event": "message_sent", "message": 2, "to": "b", "type": "AppendEntries", "term": 2, )"
                                                  R"("prev_log_index": 0, "prev_log_term": 0, "leader_commit": 0 }
{ "at": 9, "event": "message_delivered", "message": 1 })"));
    history::Run run(trace.config);
    const sim::World& world = run.at(trace.until.value());
    const Recording recording = record(trace.config, {}, world.now);
    for (const auto& [id, observed] : observe(recording))
        check_card(moment, run.history(0), history::journey_of(run, 0, id).value(), observed, world);
}

const Registration kMessageCards([](Registry& registry) {
    registry.labels({"opened.fields", "opened.entries", "opened.prev", "opened.last", "opened.sentence", "opened.let_*",
                     "opened.open_*", "opened.spoken_*"});
    // These are questions, which claim nothing. Their answers are verdicts.
    registry.labels({"opened.despite_transfer", "opened.has_lease", "opened.has_majority", "opened.hears_no_leader",
                     "opened.is_new_request", "opened.is_of_this_term", "opened.is_on_majority", "opened.may_read",
                     "opened.may_campaign", "opened.is_leader", "opened.is_candidate", "opened.is_for_this_election"});
    registry.general_texts({"opened.start", "opened.nothing_to_open", "opened.cannot_follow"});
    add_outcomes(registry);
    add_states(registry);
    registry.source("card of a message", check_cards);
    registry.source("card of a message in a trace", check_cards_of_trace);
});

// --- The verdicts and the variables ---

bool has_verdict(const MessageCard& card, Verdict verdict) {
    return std::ranges::count(card.rows, verdict, &MessageCard::Row::verdict) > 0;
}

// Each variable on the card has its true values, and each that the step has changed is on the card.
void expect_true_variables(const MessageCard& card, const raft::Node& before, const raft::Node& after) {
    std::vector<std::string> states;
    for (const MessageCard::Row& row : card.rows)
        states.insert(states.end(), row.state.begin(), row.state.end());
    const auto expect = [&](const std::string& name, std::uint64_t from, std::uint64_t to, bool is_required) {
        const auto shown =
            std::ranges::find_if(states, [&](const std::string& state) { return state.starts_with(name); });
        if (shown == states.end()) {
            EXPECT_TRUE(from == to || !is_required) << name;
        } else {
            EXPECT_EQ(*shown, name + " " + std::to_string(from) + (from == to ? "" : " → " + std::to_string(to)));
        }
    };
    const raft::NodeId sender = card.message.from;
    if (sender == raft::kClientSide) return;
    for (const std::string& state : states) {
        if (!state.starts_with("votedFor")) continue;
        EXPECT_THAT(state, testing::StartsWith("votedFor " + app::node_name(before.voted_for, marker_catalog())));
        EXPECT_THAT(state, testing::EndsWith(app::node_name(after.voted_for, marker_catalog())));
    }
    const bool keeps_role = before.role == after.role;
    const std::string subscript = std::string("[") + raft::name_of(sender) + "]";
    expect("currentTerm", before.current_term, after.current_term, /*is_required=*/true);
    expect("commitIndex", before.commit_index, after.commit_index, keeps_role);
    expect("nextIndex" + subscript, before.next_index[sender], after.next_index[sender], keeps_role);
    expect("matchIndex" + subscript, before.match_index[sender], after.match_index[sender], keeps_role);
}

// Returns whether the row's condition holds or its action was taken. It reads only the node's states and messages, and
// returns nullopt if they do not show that.
std::optional<bool> true_answer(const MessageCard::Row& row, const Step& step) {
    const raft::Node& before = step.before;
    const raft::Node& after = step.after();
    const raft::NodeId sender = step.message->from;
    const raft::Body& body = step.message->body;
    const std::string field = in_english(row.fields.front());
    if (field.starts_with("entr") || field == "no entries") return before.log != after.log;
    if (field == "Enough votes?") return after.role != before.role || after.current_term != before.current_term;
    if (field == "Is it from this term?") return after.commit_index > before.commit_index;
    if (field.starts_with("leaderCommit")) return after.commit_index > before.commit_index;
    if (field.starts_with("lastIncluded")) return after.snapshot != before.snapshot;
    if (field.starts_with("Is request")) return after.log != before.log;
    if (field == "Is it the leader?") return before.role == raft::Role::Leader;
    if (field == "Still a candidate?") return before.role == raft::Role::Candidate;
    if (field.starts_with("candidateId"))
        return before.voted_for == raft::kNobody || before.voted_for == sender ||
               after.current_term > before.current_term;
    if (field.starts_with("term") && !raft::is_reply(body) && !std::holds_alternative<raft::TimeoutNow>(body))
        return step.message->term >= before.current_term;
    if (field.starts_with("prevLogIndex") || field.starts_with("lastLogIndex"))
        return sim::summarize(step.sent.back().body).positive;
    if (before.role != after.role) return std::nullopt;
    if (field.starts_with("Majority for entry")) {
        const raft::Index index = phrases_in(row.fields.front()).at(0).number("index");
        const bool is_new_configuration = index > before.log.last_index();
        return (is_new_configuration ? after : before)
            .configuration.quorum(raft::nodes_storing(after, index))
            .is_reached();
    }
    if (field == "success false") return after.next_index[sender] < before.next_index[sender];
    if (field == "success true") return after.match_index[sender] > before.match_index[sender];
    return std::nullopt;
}

void expect_agreement(const MessageCard& card, const Step& step) {
    expect_true_variables(card, step.before, step.after());

    // A card that names no flaw shows what a correct node would have done. A leader applies the rules of membership
    // changes after every step, whatever the message, so these stay as they are.
    raft::Node correct = step.before;
    correct.options.disabled_rules = correct.options.disabled_rules.intersection_with(raft::kMembershipGuards);
    correct.options.mistakes = {};
    raft::Effects effects;
    step.repeat(correct, effects);
    if (!card.flaws.empty()) {
        EXPECT_FALSE(step.before.options.is_correct_raft());
    } else {
        EXPECT_FALSE(has_verdict(card, Verdict::Flawed));
        EXPECT_TRUE(correct.log == step.after().log && correct.role == step.after().role &&
                    correct.commit_index == step.after().commit_index);
    }

    for (const MessageCard::Row& row : card.rows) {
        if (row.verdict == Verdict::Flawed || row.verdict == Verdict::NotChecked) continue;
        const bool is_positive = row.verdict == Verdict::Acted || row.verdict == Verdict::Passed;
        EXPECT_EQ(true_answer(row, step).value_or(is_positive), is_positive) << in_english(row.fields.front());
    }
    if (!card.comparison || std::holds_alternative<raft::InstallSnapshot>(card.message.body)) return;
    // A request for a vote or with entries is granted unless a check fails, and nothing is checked after that.
    const bool is_granted = !step.sent.empty() && sim::summarize(step.sent.back().body).positive;
    const auto is_checked = [](const MessageCard::Row& row) { return row.verdict != Verdict::NotChecked; };
    const MessageCard::Row& last_checked = *std::find_if(card.rows.rbegin(), card.rows.rend(), is_checked);
    bool has_failed = false;
    for (const MessageCard::Row& row : card.rows) {
        EXPECT_EQ(row.verdict == Verdict::NotChecked, has_failed);
        has_failed = has_failed || row.verdict == Verdict::Failed ||
                     (row.verdict == Verdict::Flawed && &row == &last_checked && !is_granted);
    }
    EXPECT_EQ(has_failed, !is_granted);
}

TEST(MessageCards, agree_with_the_receiver_and_have_no_verdict_before_the_landing) {
    std::set<std::size_t> types;
    std::set<Verdict> verdicts;
    std::uint64_t seed = 0;
    for (std::uint64_t number = 0; number < tests::run_count(100, 300); ++number) {
        sim::testing::VariedRun varied = sim::testing::varied_run(++seed);
        while (varied.config.options.is_correct_raft() != (number % 2 == 0))
            varied = sim::testing::varied_run(++seed);
        if (number % 3 == 0) varied.config.timing.back_up = raft::BackUp::Decrement;
        const Recording recording = record(varied.config, varied.inputs, varied.moment);
        history::Run run(varied.config, varied.inputs);
        run.at(varied.moment);
        for (const Observed& observed : varied_messages(recording)) {
            const history::MessageJourney journey = history::journey_of(run, 0, observed.sent.id).value();
            const auto card_at = [&](sim::Time at) {
                return app::message_card_of(journey, run.history(0), run.at(at), marker_catalog());
            };
            const sim::Time handled_at = observed.step == nullptr ? varied.moment + 1 : observed.step->world.now;
            if (handled_at == 0) continue; // there is no time before its landing
            const MessageCard early = card_at(handled_at - 1);
            SCOPED_TRACE("seed " + std::to_string(seed) + ", message " + std::to_string(early.id));
            types.insert(early.message.body.index());
            EXPECT_THAT(early.rows, testing::Each(testing::Field(&MessageCard::Row::verdict, Verdict::None)));
            EXPECT_TRUE(early.flaws.empty() && (!early.comparison || early.comparison->verdict == Verdict::None));
            if (observed.step == nullptr) continue;
            const raft::Node waiting = run.at(handled_at - 1).servers[observed.step->node].node;
            expect_true_variables(early, waiting, waiting);

            const MessageCard landed = card_at(handled_at);
            SCOPED_TRACE(in_english(app::spoken_text(landed, marker_catalog())));
            expect_agreement(landed, *observed.step);
            for (const MessageCard::Row& row : landed.rows)
                verdicts.insert(row.verdict);
        }
    }
    EXPECT_EQ(types.size(), std::variant_size_v<raft::Body>);
    EXPECT_EQ(verdicts.size(), static_cast<std::size_t>(Verdict::Flawed) + 1);
}

} // namespace
} // namespace app_tests::statements::message_cards
