// The explorer never denies a run that the simulator has played. The runs here use none of the explorer's moves.
#include <gtest/gtest.h>

#include "raft/check/verdict.h"
#include "raft/explore/explorer.h"
#include "tests/sim/varied_run.h"
#include "tests/sweep.h"

namespace explore {
namespace {

// Plays a random run of a small cluster with random options and flaws, one input at a time.
class RandomWalk {
  public:
    explicit RandomWalk(std::uint64_t seed) : random_(sim::mix_bits(seed)), config_(random_config()) {
        while (inputs_.size() < 150 && !is_broken()) {
            const bool may_stop_early = inputs_.size() >= 6 && flaws_.empty();
            if (may_stop_early && random_.chance(3)) break;
            play(random_input());
        }
    }

    bool is_broken() const { return judge_.verdict().is_broken(); }
    file::Scenario scenario() const { return {.config = config_, .inputs = inputs_}; }

    // Returns a request to search for the run's violation or final state, starting a few inputs before the end. Its
    // bounds are the narrowest that allow those inputs.
    Request search_request() {
        std::size_t first = inputs_.size();
        for (auto count = random_.between(2, 7); count > 0 && first > 0 && is_searched_input(first - 1); --count)
            --first;
        Request request{.flaws = flaws_,
                        .from = Moment{config_, inputs_, worlds_[first].now},
                        .terms = 1,
                        .log = 0,
                        .crashes = false,
                        .accepts_stalls = false};
        for (const sim::World& world : std::span(worlds_).subspan(first)) {
            for (const sim::Server& server : world.servers) {
                request.terms = std::max(*request.terms, server.node.current_term);
                request.log = std::max(*request.log, server.node.log.last_index());
            }
        }
        for (const sim::TimedInput& timed : std::span(inputs_).subspan(first)) {
            if (std::holds_alternative<sim::Kill>(timed.input)) request.crashes = true;
            request.changes |= std::holds_alternative<sim::ChangeMembers>(timed.input);
        }
        if (!is_broken()) request.goal = goal_between(worlds_[first], world());
        return request;
    }

  private:
    const sim::World& world() const { return worlds_.back(); }
    NodeId any_node() { return static_cast<NodeId>(random_.between(0, config_.options.nodes - 1)); }
    auto pick(const auto& list) { return list[static_cast<std::size_t>(random_.between(0, std::ssize(list) - 1))]; }

    sim::Config random_config() {
        sim::Config config{.seed = random_.next()};
        raft::Options& options = config.options;
        options.nodes = pick(std::array<std::uint8_t, 5>{2, 3, 3, 3, 4});
        if (random_.chance(70)) options.replicate = raft::Replicate::AtOnce;
        if (random_.chance(15)) options.snapshot_every = 1;
        if (random_.chance(30)) options.snapshot_parts = 2;
        if (random_.chance(10)) options.initial_members = raft::NodeSet::first(options.nodes - 1);
        while (random_.chance(35))
            options.extensions.insert(pick(raft::kExtensions).rule);
        if (options.extensions.contains(raft::Rule::ReadByLease))
            options.extensions.insert(raft::Rule::DisregardCandidates);
        if (random_.chance(25)) config.timing.max_entries = 1;
        if (random_.chance(25)) config.timing.back_up = raft::BackUp::ByTerm;
        if (random_.chance(15)) config.timing.disk = 5 * sim::kMillisecond;
        if (random_.chance(80)) config.time_mode = sim::TimeMode::Manual;
        if (random_.chance(10)) {
            config.disks.assign(options.nodes, {.current_term = 2, .voted_for = 0});
            config.disks[0].log.append(raft::entry_of_term(2));
            config.disks[1].log.append(raft::entry_of_term(1));
        }
        for (auto count = random_.chance(75) ? random_.between(1, 4) : 0; count > 0; --count)
            toggle(flaws_, pick(all_flaws()));
        return with_flaws(config, flaws_);
    }

    sim::Input random_input() {
        std::vector<sim::Choice> pending = sim::choices(world());
        std::erase_if(pending, std::not_fn(sim::is_in_progress));
        if (!pending.empty() && random_.chance(70)) {
            const sim::Input input = random_.chance(60) ? pending.back().input : pick(pending).input;
            const auto* delivery = std::get_if<sim::Deliver>(&input);
            if (delivery == nullptr || sim::find_message(world(), delivery->message)->lost || random_.chance(80))
                return input;
            return random_.chance(70) ? sim::Input(sim::Drop{delivery->message}) : sim::Copy{delivery->message};
        }
        const sim::Server& server = world().servers[any_node()];
        const NodeId id = server.node.id;
        std::vector<sim::StorageFault> faults = storage_faults_of(flaws_);
        faults.push_back(sim::StorageFault::None);
        if (!server.up) return sim::Restart{id, pick(faults)};
        if (server.paused) return sim::Resume{id};
        if (random_.chance(server.node.role == raft::Role::Leader ? 60 : 5)) {
            const raft::Op op = pick(std::array{raft::Op::Set, raft::Op::Add, raft::Op::Get});
            return sim::Request{sim::free_client(world()), id, {op, has_number(op) ? random_.between(1, 3) : 0}};
        }
        if (random_.chance(55)) return sim::FireTimer{id};
        raft::NodeSet members = sim::configuration_of(world()).members;
        if (members.contains(id) && members.size() > 1) {
            members.remove(id);
        } else {
            members.insert(id);
        }
        return pick(std::vector<sim::Input>{
            sim::Kill{id}, sim::Kill{id}, sim::Pause{id}, sim::Isolate{id}, sim::Heal{}, sim::Heal{}, sim::Retry{1},
            sim::TakeSnapshot{id}, sim::TransferLeadership{id}, sim::ChangeMembers{members, random_.chance(80)}});
    }

    void play(const sim::Input& input) {
        sim::World next = world();
        sim::advance(next, next.now + random_.between(1, 20) * sim::kMillisecond, judge_);
        inputs_.push_back({next.now, input});
        sim::apply(next, input, judge_);
        worlds_.push_back(std::move(next));
    }

    // Returns false if input `i` is of a kind that the explorer does not search, as its verdicts state.
    bool is_searched_input(std::size_t i) const {
        const sim::Input& input = inputs_[i].input;
        const auto* change = std::get_if<sim::ChangeMembers>(&input);
        return (change == nullptr || change->one_at_a_time) && !std::holds_alternative<sim::TakeSnapshot>(input) &&
               !std::holds_alternative<sim::TransferLeadership>(input);
    }

    // Returns a condition that describes some part of the world.
    lesson::Condition fact_about(const sim::World& world) {
        const sim::Server& server = world.servers[any_node()];
        const raft::Node& node = server.node;
        lesson::NodesAre nodes{.group = {.named = {node.id}}};
        if (random_.chance(20))
            nodes.group.kind = static_cast<lesson::Group::Kind>(random_.between(1, 4)); // any kind but Named
        const raft::Index last = node.log.last_index();
        switch (random_.between(0, 13)) {
            case 0: nodes.up = server.up; break;
            case 1: nodes.paused = server.paused; break;
            case 2: nodes.role = node.role; break;
            case 3: nodes.term = node.current_term; break;
            case 4: nodes.voted_for = node.voted_for; break;
            case 5: nodes.value = node.machine.value; break;
            case 6: nodes.commit = node.commit_index; break;
            case 7: nodes.min_last_index = last; break;
            case 8: nodes.votes = node.votes_granted.size(); break;
            case 9: nodes.log = lesson::NodesAre::Log{{node.log.entries().begin(), node.log.entries().end()}}; break;
            case 10:
                nodes.has_entry = lesson::NodesAre::HasEntry{std::max<raft::Index>(last, 1),
                                                             last > 0 ? node.log.at(last) : raft::entry_of_term(1)};
                break;
            case 11: return lesson::RoleCount{node.role, static_cast<int>(random_.between(0, 2))};
            case 12: return lesson::LogsAgree{{lesson::Group::Kind::All, {}}};
            default: return lesson::LinksAre{{raft::NodeSet::first(world.node_count())}};
        }
        return nodes;
    }

    // Returns a goal that holds at `end`. Its first part is false at `start`, as are most of the others.
    lesson::Condition goal_between(const sim::World& start, const sim::World& end) {
        lesson::AllOf goal;
        const auto size = random_.between(1, 4);
        for (int tries = 0; tries < 100 && std::ssize(goal.parts) < size; ++tries) {
            lesson::Condition fact = fact_about(random_.chance(50) ? start : end);
            if (!lesson::holds(fact, {end, {}})) fact = lesson::Not{{fact}};
            if (!lesson::holds(fact, {start, {}}) || (!goal.parts.empty() && random_.chance(3)))
                goal.parts.push_back(fact);
        }
        return goal;
    }

    sim::Random random_;
    Flaws flaws_;
    sim::Config config_;
    std::vector<sim::TimedInput> inputs_;
    std::vector<sim::World> worlds_{sim::make_world(config_)}; // before each input, and at the end
    check::Judge judge_{worlds_.front()};
};

TEST(Completeness, a_run_that_was_played_is_never_proved_impossible) {
    const std::uint64_t runs = tests::run_count(200, 2000);
    // These count the findings of only those searches that could have ended with a proof.
    std::uint64_t violations = 0;
    std::uint64_t goals = 0;
    for (std::uint64_t seed = 1, run = 0; run < runs; ++seed) {
        RandomWalk walk(seed);
        // Violations are rare, so every fourth run skips seeds until it has one.
        if (run % 4 == 0 && !walk.is_broken()) continue;
        ++run;
        const Request request = walk.search_request();
        Explorer explorer(request);
        const bool may_prove = !explorer.proof_gap();
        const int max_turns = may_prove ? 100 : 2;
        for (int turn = 0; turn < max_turns && !explorer.finding(); ++turn)
            explorer.advance(1);
        EXPECT_NE(explorer.status(), Explorer::Status::Proved)
            << "seed " << seed << ", from " << request.from->at << " µs of\n"
            << file::write_scenario(walk.scenario());
        EXPECT_TRUE(may_prove || explorer.coverage().empty()) << "seed " << seed;
        if (may_prove && explorer.finding() && explorer.finding()->move_count > 0) {
            if (request.goal) {
                ++goals;
            } else {
                ++violations;
            }
        }
    }
    RecordProperty("violations", std::to_string(violations));
    RecordProperty("goals", std::to_string(goals));
    EXPECT_GT(violations, runs / 20);
    EXPECT_GT(goals, runs / 10);
}

TEST(Completeness, a_run_that_begins_with_committed_entries_is_searched_from_its_start) {
    const auto read = file::read_scenario(R"({"raftarium": 9, "nodes": 3, "leader": "A", "commit_index": {"A": 1},
        "disks": {"A": {"log": [1]}, "B": {"log": [1]}}})");
    const auto result_with = [&](const Flaws& flaws) {
        Explorer explorer({.flaws = flaws,
                           .from = Moment{std::get<file::Scenario>(read).config, {}, 0},
                           .terms = 2,
                           .log = 1,
                           .accepts_stalls = false});
        for (int turn = 0; turn < 1000 && explorer.status() == Explorer::Status::Running; ++turn)
            explorer.advance(100'000);
        return explorer.status();
    };
    EXPECT_EQ(result_with({}), Explorer::Status::Proved);
    EXPECT_EQ(result_with({raft::Rule::VoteOnlyIfUpToDate}), Explorer::Status::Found);
}

} // namespace
} // namespace explore
