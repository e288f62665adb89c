// Event texts are true. In random runs, with and without a disabled rule, each sentence is parsed and compared with the
// world, independently of the reasons that the engine gives.
#include <gtest/gtest.h>

#include <numeric>
#include <set>
#include <vector>

#include "app/text/event_text.h"
#include "tests/app/interface.h"
#include "tests/app/text/sentence_parser.h"
#include "tests/sim/random_scenario.h"

namespace app_tests {
namespace {

const render::Catalog& english() {
    return languages().get("en").catalog;
}

using Texts = std::vector<std::pair<std::string, std::string>>;

// Returns all texts of the catalog whose keys start with `prefix`.
Texts texts_of(std::string_view prefix) {
    Texts texts;
    for (const auto& [key, text] : english().all()) {
        if (key.starts_with(prefix)) texts.emplace_back(key, text);
    }
    return texts;
}

// Checks each sentence against the world while a run is played.
class SentenceChecker {
  public:
    explicit SentenceChecker(const sim::World& world) {
        for (const sim::Server& server : world.servers)
            before_.push_back(server.node);
        step_before_ = before_;
    }

    void operator()(const sim::World& world, const sim::TraceEvent& event) {
        history::Page page(event.number);
        page.write(world, event);
        const app::Sentence sentence = app::sentence_of(page, page.records().front(), world.node_count(), english());
        for (const std::string* text : {&sentence.title, &sentence.detail, &sentence.citation})
            EXPECT_EQ(text->find_first_of("{}"), std::string::npos) << *text;
        if (const auto* message = std::get_if<sim::MessageEvent>(&event.payload)) {
            if (message->kind == sim::MessageEvent::Kind::Delivered)
                delivered_.emplace(event.number, message->in_flight.message);
        } else if (std::get_if<sim::NodeActed>(&event.payload) != nullptr) {
            check_node_event(world, event, sentence);
        } else if (const auto* applied = std::get_if<sim::InputApplied>(&event.payload)) {
            if (std::holds_alternative<sim::Kill>(applied->input)) check_kill(world, event, sentence);
        }
        for (const sim::Server& server : world.servers)
            before_[server.node.id] = server.node;
        last_node_and_cause_ = {event.node, event.cause};
    }

    std::set<std::string> seen_keys;

  private:
    void check_node_event(const sim::World& world, const sim::TraceEvent& event, const app::Sentence& sentence) {
        // All events of a step are emitted after the step.
        if (last_node_and_cause_ != std::pair(event.node, event.cause)) step_before_[event.node] = before_[event.node];
        const auto message = delivered_.find(event.cause);
        const SentenceContext context{.world = world,
                                      .node = event.node,
                                      .before = step_before_[event.node],
                                      .message = message == delivered_.end() ? nullptr : &message->second};
        std::string reason = strip_suffixes(context, sentence.detail);
        compare(context, sentence.title, event_texts_, event_checks());
        compare(context, reason, reason.starts_with("the voter") ? refusals_ : reasons_, reason_checks());
    }

    void compare(const SentenceContext& context, const std::string& text, const Texts& texts,
                 const TextChecks& checks) {
        bool parsed = false;
        for (const auto& [key, pattern] : texts) {
            const auto text_check = checks.find(key);
            const auto values = text_check == checks.end() ? std::nullopt : parse_sentence(pattern, text);
            if (!values) continue;
            seen_keys.insert(key);
            if (text_check->second(context, *values)) return;
            parsed = true;
        }
        ADD_FAILURE() << (parsed ? "is false: " : "has no check: ") << text << " (node " << raft::name_of(context.node)
                      << " at " << context.world.now << ")";
    }

    // Removes and checks the suffixes of a reason: which rules are disabled, and what waits for a slow disk.
    std::string strip_suffixes(const SentenceContext& context, std::string text) {
        const auto strip = [&](std::string_view key, std::string_view suffix) {
            if (!text.ends_with(suffix)) return false;
            text.resize(text.size() - suffix.size());
            seen_keys.insert(std::string(key));
            return true;
        };
        for (const std::string_view key : {"why.not_on_disk", "why.not_sent"}) {
            const bool has_suffix = strip(key, english().get(key));
            EXPECT_TRUE(!has_suffix || has_pending_write(context)) << text;
        }
        for (std::size_t rule = 0; rule < raft::kFigure2RuleCount; ++rule) {
            const auto id = static_cast<raft::Rule>(rule);
            const raft::RuleSet set{id};
            const bool has_suffix = strip("why.ignored", app::ignored_text(set, english()));
            EXPECT_TRUE(!has_suffix || context.world.config.options.disabled_rules.contains(id)) << text;
        }
        return text;
    }

    static bool has_pending_write(const SentenceContext& context) {
        return std::ranges::any_of(context.world.writes,
                                   [&](const sim::DiskWrite& write) { return write.node == context.node; });
    }

    // A killed process loses what its memory had and its disk did not.
    void check_kill(const sim::World& world, const sim::TraceEvent& event, const app::Sentence& sentence) {
        const raft::Node& before = before_[event.node];
        const raft::Disk& disk = world.servers[event.node].disk;
        const auto mentions = [&](const std::string& part) {
            const bool found = sentence.detail.find(part) != std::string::npos;
            if (found) seen_keys.insert("undone");
            return found;
        };
        EXPECT_EQ(mentions("term " + std::to_string(before.current_term)), before.current_term != disk.current_term)
            << sentence.detail;
        const bool new_vote = before.voted_for != raft::kNobody &&
                              (before.current_term != disk.current_term || before.voted_for != disk.voted_for);
        EXPECT_EQ(mentions("its vote for"), new_vote) << sentence.detail;
        if (raft::is_on_disk(before, disk)) {
            EXPECT_EQ(sentence.detail.find("gone"), std::string::npos) << sentence.detail;
        } else {
            EXPECT_FALSE(sentence.detail.empty());
        }
    }

    const Texts event_texts_ = texts_of("event.");
    const Texts reasons_ = texts_of("why.");
    const Texts refusals_ = texts_of("refusal.");
    std::vector<raft::Node> before_;      // Each node as of the newest event.
    std::vector<raft::Node> step_before_; // Each node before its newest step.
    std::pair<raft::NodeId, std::uint64_t> last_node_and_cause_;
    std::map<std::uint64_t, raft::Message> delivered_; // by the number of the event
};

// Each rule is disabled in turn; in every third run none is.
sim::testing::RandomScenario scenario_for(std::uint64_t seed) {
    sim::testing::RandomScenario scenario = sim::testing::random_scenario(seed);
    if (seed % 4 == 0) scenario = sim::testing::with_snapshots(scenario, seed);
    sim::Random random(seed * 31 + 7);
    if (seed % 3 != 0)
        scenario.config.options.disabled_rules.insert(
            static_cast<raft::Rule>(seed / 3 * 2 % raft::kFigure2RuleCount + seed % 3 - 1));
    if (random.chance(50)) scenario.config.timing.disk = random.between(1, 30) * sim::kMillisecond;
    if (seed % 5 == 0) scenario.config.options.extensions.insert(raft::Rule::SendWhileWriting);
    for (int i = 0; i < 6; ++i) {
        const sim::Time at = random.between(0, sim::testing::kScenarioLength);
        scenario.inputs.push_back({at, sim::Request{static_cast<raft::ClientId>(random.between(1, 2)),
                                                    std::nullopt,
                                                    {raft::Op::Add, random.between(1, 9)}}});
    }
    for (int i = 0; i < 12 && seed % 5 == 0; ++i) {
        const auto to = static_cast<raft::NodeId>(random.between(0, scenario.config.options.nodes - 1));
        scenario.inputs.push_back({random.between(0, sim::testing::kScenarioLength), sim::TransferLeadership{to}});
    }
    std::ranges::stable_sort(scenario.inputs, {}, &sim::TimedInput::at);
    return scenario;
}

// Texts that random runs almost never produce: a request superseded by a later one of its client, conflicts that are
// kept while nothing is missing, a counted entry that no node stores. They have their own tests, or cannot occur.
const std::set<std::string, std::less<>> kRareKeys{
    "event.ignores_rule",
    "event.ignores_rule.follow_leader_of_this_term",
    "event.ignores_rule.remove_conflicts",
    "event.ignores_rule.step_down_on_higher_term",
    "event.recognises_old_request",
    "why.append_missing.failed.unmatched",
    "why.append_missing.held.unmatched",
    "why.append_only_if_previous_matches.held",
    "why.append_only_if_previous_matches.held.start",
    "why.append_request_once.failed.passed",
    "why.count_only_current_votes.failed.earlier",
    "why.commit_only_current_term.failed.none",
    "why.commit_only_current_term.failed.one",
    "why.commit_only_current_term.held.none",
    "why.lead_with_majority.failed",
    "why.step_down_on_higher_term.held.ignored",
};

TEST(EventText, is_true_in_random_runs) {
    std::set<std::string> seen;
    std::vector<std::uint64_t> seeds(200);
    std::iota(seeds.begin(), seeds.end(), 1);
    seeds.push_back(2330); // Entries are appended at a lower index than the leader has them.
    for (const std::uint64_t seed : seeds) {
        if (HasFailure()) break;
        const sim::testing::RandomScenario scenario = scenario_for(seed);
        sim::Cursor cursor(scenario.config);
        SentenceChecker checker(cursor.world());
        cursor.play(sim::InputSequence(scenario.inputs), sim::testing::kScenarioLength, checker);
        seen.merge(checker.seen_keys);
        if (HasFailure()) ADD_FAILURE() << "seed " << seed;
    }
    for (const TextChecks* checks : {&event_checks(), &reason_checks()}) {
        for (const auto& [key, text_check] : *checks)
            EXPECT_TRUE(seen.contains(key) || kRareKeys.contains(key)) << "never produced: " << key;
    }
    EXPECT_TRUE(seen.contains("undone"));
}

} // namespace
} // namespace app_tests
