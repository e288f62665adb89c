// Several files, one for each process, are one run.
#include "raft/file/import/trace_files.h"

#include <gmock/gmock.h>

#include "tests/file/import/trace_helpers.h"

namespace file {
namespace {

using testing::ElementsAre;
using testing::StartsWith;

std::string trace_of(const std::string& nodes, const std::string& lines) {
    return R"({ "event": "cluster", "nodes": )" + nodes + " }\n" + lines;
}

Scenario imported(const std::vector<TraceFile>& files) {
    const auto result = import_files(files);
    if (const auto* failure = std::get_if<TraceFileProblem>(&result)) {
        ADD_FAILURE() << failure->problem.location << ": " << failure->problem.message;
        return {};
    }
    return std::get<ImportedRun>(result).scenario;
}

std::string import_error(const std::vector<TraceFile>& files) {
    const auto result = import_files(files);
    const auto* failure = std::get_if<TraceFileProblem>(&result);
    return failure == nullptr ? "was read"
                              : failure->file + ": " + failure->problem.location + ": " + failure->problem.message;
}

TEST(TraceFiles, are_merged_by_time_and_may_end_in_half_a_line) {
    const Scenario scenario = imported({{"a", trace_of("[1]", R"({ "at": 10, "node": 1, "role": "candidate", "term": 1 }
{ "at": 5000, "node": 1, "role": "leader" }
{ "at": 5001, "no)")},
                                        {"b", trace_of("[2, 1]", R"({ "at": 20, "node": 2, "term": 1 }
{ "at": 19, "node": 2, "voted_for": 1 })")}});
    EXPECT_THAT(events_in(scenario),
                ElementsAre("A starts_election", "B adopts_term", "B grants_vote", "A becomes_leader"));
}

TEST(TraceFiles, causes_stay_within_a_file_that_numbers_its_own_lines) {
    const auto file = [](const std::string& node) {
        return TraceFile{node, trace_of("2", R"({ "at": 1, "n": 1, "event": "timer_fires", "node": ")" + node + R"(" }
{ "at": 2, "n": 2, "cause": 1, "event": "starts_election", "term": 1, "node": ")" +
                                                 node + "\" }")};
    };
    const Scenario scenario = imported({file("A"), file("B")});
    std::vector<std::uint64_t> causes;
    const auto on_event = [&](const sim::World&, const sim::TraceEvent& event) { causes.push_back(event.cause); };
    sim::Cursor(scenario.config).play({}, *scenario.until, on_event);
    EXPECT_THAT(causes, ElementsAre(0, 0, 1, 2));
}

TEST(TraceFiles, problem_names_its_own_file_and_line) {
    const TraceFile first{"a", trace_of("2", "{ \"at\": 1, \"node\": \"A\" }\n{ \"at\": 9, \"node\": \"A\" }\n")};
    const auto error_with = [&](const std::string& line) { return import_error({first, {"b", trace_of("2", line)}}); };
    EXPECT_THAT(error_with(R"({ "at": 20, "node": "B", "role": "boss" })"), StartsWith("b: line 2: role: is \"boss\""));
    EXPECT_THAT(error_with(R"({ "node": "B" })"), StartsWith("b: line 2: at: is missing"));
    EXPECT_THAT(error_with(R"({ "at": 5, "node": "A" })"),
                StartsWith("b: line 2: reports node A at the same time as a"));
    const std::string etcd = R"({"name":"Ready","nid":"1","state":{"term":1}})";
    EXPECT_THAT(import_error({first, {"b", etcd}}), StartsWith("b: line 1: has a different format from a"));
    EXPECT_THAT(import_error({{"a", etcd + "\n{\"nid\":"}, {"b", etcd + "\n{\"nid\":\"2\",\"log\":\"x\"}"}}),
                StartsWith("b: line 2: log: is \"x\""));
}

} // namespace
} // namespace file
