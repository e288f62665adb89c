// Python runs the listing on the steps of the engine; see run_listing.py.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <cstdio>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "app/play/code/coverage.h"
#include "app/play/code/execution.h"
#include "app/play/code/program_text.h"
#include "app/play/files/example_run.h"
#include "app/play/files/open_document.h"
#include "raft/check/schedules.h"
#include "raft/core/join.h"
#include "raft/raftarium/checked_run.h"
#include "tests/app/interface.h"
#include "tests/app/play/code/listing_variants.h"
#include "tests/sim/varied_run.h"
#include "tests/source_folder.h"
#include "tests/sweep.h"

namespace app_tests {
namespace listing_in_python {

using nlohmann::json;

std::string python_name(raft::NodeId node) {
    return sim::NodeNames().of(node);
}

json vote_json(raft::NodeId node) {
    return node == raft::kNobody ? json() : json(python_name(node));
}

std::string command_string(const raft::Command& command) {
    if (command.op == raft::Op::NoOp) return "no-op";
    return std::to_string(static_cast<int>(command.op)) + ":" + std::to_string(command.number);
}

json entries_json(const raft::EntryRange& entries) {
    json list = json::array();
    for (const raft::Entry& entry : entries)
        list.push_back(json::array({entry.term, command_string(entry.command)}));
    return list;
}

json names_json(raft::NodeSet nodes) {
    json list = json::array();
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (nodes.contains(node)) list.push_back(python_name(node));
    }
    return list;
}

json disk_json(const raft::Disk& disk) {
    return {{"currentTerm", disk.current_term},
            {"votedFor", vote_json(disk.voted_for)},
            {"log", entries_json(disk.log.entries())}};
}

// Has the votes and the indexes only in the roles in which the listing reads them.
json state_json(const raft::Node& node, const app::Listing& listing) {
    json state = disk_json({node.current_term, node.voted_for, node.log, {}});
    state["role"] = std::array{"follower", "candidate", "leader"}.at(static_cast<std::size_t>(node.role));
    state["commitIndex"] = node.commit_index;
    state["lastApplied"] = node.last_applied;
    if (node.role == raft::Role::Candidate || (node.role == raft::Role::Follower && listing.find("start.votes"))) {
        state["votes"] = names_json(node.votes_granted);
        if (listing.find("election.counter")) state["votes"] = node.votes_granted.size() + node.repeated_votes;
    }
    if (node.role != raft::Role::Leader) return state;
    state["nextIndex"] = state["matchIndex"] = json::object();
    for (raft::NodeId peer = 0; peer < node.options.nodes; ++peer) {
        if (peer == node.id || !node.configuration.contains(peer)) continue;
        state["nextIndex"][python_name(peer)] = node.next_index[peer];
        state["matchIndex"][python_name(peer)] = node.match_index[peer];
    }
    return state;
}

json message_json(const raft::Message& message) {
    json fields{{"type", raft::name_of(message.body)}, {"term", message.term}, {"to", python_name(message.to)}};
    if (const auto* request = std::get_if<raft::RequestVote>(&message.body)) {
        fields.update({{"candidateId", python_name(message.from)},
                       {"lastLogIndex", request->last_log_index},
                       {"lastLogTerm", request->last_log_term}});
    }
    if (const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body))
        fields["voteGranted"] = reply->vote_granted;
    if (const auto* request = std::get_if<raft::AppendEntries>(&message.body)) {
        fields.update({{"prevLogIndex", request->prev_log_index},
                       {"prevLogTerm", request->prev_log_term},
                       {"entries", entries_json(request->entries.entries())},
                       {"leaderCommit", request->leader_commit}});
    }
    if (const auto* reply = std::get_if<raft::AppendEntriesReply>(&message.body)) {
        fields.update({{"success", reply->success},
                       {"prevLogIndex", reply->success ? 0 : reply->prev_log_index}, // no leader reads it otherwise
                       {"matchIndex", reply->match_index},
                       {"lastLogIndex", reply->last_log_index},
                       {"conflictTerm", reply->conflict_term},
                       {"conflictIndex", reply->conflict_index}});
    }
    return fields;
}

void add_call(json& record, const app::NodeStep& step) {
    using Trigger = app::NodeStep::Trigger;
    json& arguments = record["arguments"] = json::array();
    if (step.trigger == Trigger::Start) {
        record["handler"] = "__init__";
    } else if (step.trigger == Trigger::Timer) {
        record["handler"] = step.before.role == raft::Role::Leader ? "on_heartbeat_timeout" : "on_election_timeout";
    } else if (const auto* request = std::get_if<raft::ClientRequest>(&step.message.body)) {
        record["handler"] = "on_command";
        arguments.push_back(command_string(request->command));
    } else {
        record["handler"] = "on_" + std::string(raft::name_of(step.message.body));
        record["from"] = python_name(step.message.from);
        if (raft::is_reply(step.message.body)) arguments.push_back(record["from"]);
        arguments.push_back(message_json(step.message));
    }
}

// `server` is the step's node, just after it.
void add_effects(json& record, const app::NodeStep& step, const sim::Server& server) {
    record["sent"] = json::array();
    for (const raft::Message& message : step.sent) {
        if (message.to != raft::kClientSide) record["sent"].push_back(message_json(message));
    }
    json& applied = record["effects"]["applied"] = json::array();
    for (const raft::NodeEvent& event : step.events) {
        if (event.kind == raft::NodeEventKind::Applies || event.kind == raft::NodeEventKind::AppliesWithoutEffect)
            applied.push_back(command_string(event.entry.command));
    }
    // A leader has no election timer. The listing leaves it to `io` to stop and start that.
    if (step.cause != 0 && step.before.role != raft::Role::Leader && step.after.role != raft::Role::Leader)
        record["effects"]["resets_timer"] = server.timer_cause == step.cause;
    record["disk"] = disk_json(server.disk);
}

struct TestRun {
    std::string name;
    sim::Config config;
    std::vector<sim::TimedInput> inputs;
    sim::Time until = 0;
};

// Feeds runs to one Python process. Its nodes keep their own state, except after a step that is outside the listing.
class PythonJudge {
  public:
    PythonJudge() {
        std::signal(SIGPIPE, SIG_IGN); // if Python ends early, agrees() says so
        const std::filesystem::path script = tests::source_folder() / "tests/app/play/code/run_listing.py";
        pipe_ = popen(("'" + tests::python_path().string() + "' -B '" + script.string() + "'").c_str(), "w");
    }
    PythonJudge(const PythonJudge&) = delete;
    PythonJudge& operator=(const PythonJudge&) = delete;
    ~PythonJudge() { agrees(); }

    void play(const TestRun& run) {
        write({{"run", run.name}});
        sim::Cursor cursor(run.config);
        known_.assign(cursor.world().servers.size(), {});
        const auto take = [&](app::NodeStep&& step) { add_step(step, cursor.world().servers[step.after.id]); };
        for (app::NodeStep& step : app::first_steps(cursor.world()))
            take(std::move(step));
        app::StepRecorder recorder(cursor.world(), take);
        cursor.play(sim::InputSequence(run.inputs), run.until, recorder.listener());
    }

    // Waits for Python, which prints the differences.
    bool agrees() { return pipe_ != nullptr && pclose(std::exchange(pipe_, nullptr)) == 0; }

    app::CodeLibrary library{assets()};
    std::set<std::string> executed_ids;
    std::set<std::string_view> outside; // the reasons that have occurred
    std::size_t step_count = 0;

  private:
    struct KnownNode {
        const app::Listing* listing = nullptr; // with which Python has its state; null if it does not
        raft::Disk disk = {};
    };

    void write(const json& record) {
        const std::string line = record.dump() + '\n';
        if (pipe_ != nullptr) std::fwrite(line.data(), 1, line.size(), pipe_);
    }

    std::size_t program_number(const app::Listing& listing) {
        const auto [found, is_new] = programs_.emplace(&listing, programs_.size());
        if (!is_new) return found->second;
        json rows = json::array();
        for (const app::CodeLine& line : listing.lines()) {
            if (!line.is_removed()) rows.push_back(line.rows.front());
        }
        write({{"text", app::program_text(listing, languages().get("en").catalog)}, {"rows", rows}});
        return found->second;
    }

    json lines_json(const app::Listing& listing, const app::NodeStep& step) {
        app::Execution execution = app::execution_of(listing, step, {});
        std::ranges::sort(execution, {}, &app::ExecutedLine::line);
        json lines = json::array();
        for (const app::ExecutedLine& executed : execution) {
            const app::CodeLine& line = listing.lines()[executed.line];
            const auto removed =
                std::ranges::count_if(listing.lines().first(executed.line), &app::CodeLine::is_removed);
            lines.push_back(json::array({executed.line - static_cast<std::size_t>(removed),
                                         executed.result ? json(*executed.result) : json(),
                                         app::condition_with_values(line, executed)}));
            executed_ids.insert(line.id);
        }
        return lines;
    }

    void add_step(const app::NodeStep& step, const sim::Server& server) {
        const raft::Node& node = step.after;
        const app::Listing& listing = library.listing_for(node.options);
        const KnownNode before = std::exchange(known_[node.id], {&listing, server.disk});
        if (const auto reason = app::outside_of(listing, step)) {
            outside.insert(app::name_of(*reason));
            if (*reason != app::Outside::Retry) known_[node.id].listing = nullptr;
            return;
        }
        json record{
            {"program", program_number(listing)}, {"at", step.at},
            {"node", python_name(node.id)},       {"peers", names_json(node.configuration.members.without({node.id}))},
            {"after", state_json(node, listing)}, {"lines", lines_json(listing, step)}};
        if (before.listing != &listing)
            record.update({{"before", state_json(step.before, listing)}, {"disk_before", disk_json(before.disk)}});
        add_call(record, step);
        add_effects(record, step, server);
        write(record);
        ++step_count;
    }

    std::FILE* pipe_ = nullptr;
    std::map<const app::Listing*, std::size_t> programs_;
    std::vector<KnownNode> known_;
};

TestRun varied(std::uint64_t seed) {
    sim::testing::VariedRun run = sim::testing::varied_run(seed);
    return {"varied run " + std::to_string(seed), run.config, run.inputs, run.moment + 500 * sim::kMillisecond};
}

// Returns a run with aimed faults in which nothing is outside the listing, with these flaws.
TestRun within_listing(std::uint64_t seed, const explore::Flaws& flaws) {
    constexpr sim::Time kMaxLength = 3 * sim::kSecond;
    check::Schedule schedule = check::random_schedule(seed);
    sim::Random random(sim::mix_bits(seed));
    sim::Config& config = schedule.config;
    config.options = {.nodes = config.options.nodes, .replicate = config.options.replicate};
    if (random.chance(30)) config.options.extensions = {raft::Rule::BeginTermWithNoOp};
    config.timing.disk = 0;
    config.timing.back_up = static_cast<raft::BackUp>(random.between(0, 2));
    std::erase_if(schedule.inputs, [](const sim::TimedInput& timed) {
        return std::visit(
            []<class Input>(const Input&) {
                return app::kIsAlternative<
                    Input, std::variant<sim::SetTiming, sim::SetOwnTimeout, sim::SetOwnDiskTime, sim::TakeSnapshot,
                                        sim::SetSnapshotEvery, sim::ChangeMembers, sim::TransferLeadership>>;
            },
            timed.input);
    });
    const std::string ids =
        raft::join(flaws, " and ", [](const auto& flaw) { return std::string(explore::id_of(flaw)); });
    return {"schedule " + std::to_string(seed) + " " + ids, explore::with_flaws(config, flaws), schedule.inputs,
            std::min(schedule.until, kMaxLength)};
}

// The stored counterexamples make sure that each flaw acts, and the examples that every line of every variant runs.
TEST(ListingInPython, does_what_the_engine_does_and_runs_the_lines_that_the_tab_lights) {
    PythonJudge python;
    const explore::Flaws flaws = python.library.expressible_flaws();
    for (std::uint64_t seed = 0; seed < tests::run_count(80, 1000); ++seed)
        python.play(
            within_listing(seed, seed % 2 == 0 ? explore::Flaws() : explore::Flaws{flaws[seed / 2 % flaws.size()]}));
    EXPECT_THAT(python.outside, testing::ElementsAre("retry"));
    for (const explore::Flaw& flaw : flaws) {
        const std::string id(explore::id_of(flaw));
        const auto path = assets() / "counterexamples" / (id + ".json");
        if (!std::filesystem::exists(path)) continue; // the flaw costs only time
        const auto scenario = std::get<file::Scenario>(app::load_scenario(path.string()));
        python.play({id, scenario.config, scenario.inputs, raftarium::end_of(scenario)});
    }
    for (const sim::Config& config : all_listing_variants(python.library)) {
        for (const app::CodeLine& line : python.library.listing_for(sim::effective_options(config)).lines()) {
            if (line.is_removed() || python.executed_ids.contains(line.id)) continue;
            const auto example = app::example_of_line(assets(), python.library, config, line.id);
            ASSERT_TRUE(example) << line.id;
            python.play({line.id, example->scenario.config, example->scenario.inputs, example->scenario.now->at});
            EXPECT_TRUE(python.executed_ids.contains(line.id)) << line.id;
        }
    }
    EXPECT_TRUE(python.agrees());
    RecordProperty("steps", static_cast<int>(python.step_count));
}

TEST(ListingInPython, agrees_wherever_it_claims_to_cover_a_step_of_a_run_with_extensions) {
    PythonJudge python;
    for (std::uint64_t seed = 0; seed < tests::run_count(60, 1000); ++seed)
        python.play(varied(seed));
    EXPECT_TRUE(python.agrees());
    EXPECT_THAT(python.outside, testing::IsSupersetOf({"slow_disk", "snapshot", "members", "transfer", "pre_vote"}));
    EXPECT_GT(python.step_count, 5000U);
    RecordProperty("steps", static_cast<int>(python.step_count));
}

TEST(ListingInPython, agrees_for_each_pair_of_flaws_that_it_can_combine) {
    PythonJudge python;
    const explore::Flaws flaws = python.library.expressible_flaws();
    std::uint64_t seed = 0;
    for (std::size_t first = 0; first < flaws.size(); ++first) {
        for (std::size_t second = first + 1; second < flaws.size(); ++second) {
            for (std::uint64_t i = 0; i < tests::run_count(1, 1); ++i) {
                ++seed;
                if (tests::is_long() || seed % 20 == 0)
                    python.play(within_listing(seed, {flaws[first], flaws[second]}));
            }
        }
    }
    EXPECT_TRUE(python.agrees());
    EXPECT_GT(python.step_count, 5000U);
}

} // namespace listing_in_python
} // namespace app_tests
