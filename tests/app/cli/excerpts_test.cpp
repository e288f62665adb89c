// People paste some lines from the middle of a log. Wherever it is cut, the excerpt is opened, explained and drawn, or
// refused clearly.
#include <gmock/gmock.h>

#include <set>

#include "app/cli/picture_subject.h"
#include "app/cli/why_report.h"
#include "app/system/file_system.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"
#include "raft/raftarium/checked_run.h"
#include "raft/sim/imported_trace.h"
#include "tests/app/interface.h"
#include "tests/source_folder.h"
#include "tests/sweep.h"

namespace app_tests::excerpts {
namespace {

struct Log {
    const char* path;
    bool is_healthy = true;
    bool keeps_header = false; // without its first line, every excerpt would be refused
};

std::ostream& operator<<(std::ostream& out, const Log& log) {
    return out << log.path;
}

void expect_explained(const app::Session& session, const std::optional<why::Claim>& claim) {
    const app::Language& english = languages().get("en");
    const std::string text = app::text_of(app::why_report(session, claim, std::nullopt, english), english.catalog);
    EXPECT_FALSE(text.empty());
    for (const char* unfilled :
         {"{node", "{peer", "{term", "trace.no", "event.", "answer.no", "because.", "safety.", " ,"})
        EXPECT_THAT(text, testing::Not(testing::HasSubstr(unfilled)));
}

void expect_usable(const file::Scenario& scenario, const Log& log) {
    app::Session session(scenario);
    for (const sim::Time at : {std::min<sim::Time>(1, *scenario.until), *scenario.until / 2, *scenario.until}) {
        seek_to(session, at);
        expect_explained(session, std::nullopt);
        if (why::is_applicable(why::HasLeader{}, session.world())) expect_explained(session, why::HasLeader{});
    }
    for (raft::NodeId node = 0; node < session.world().node_count(); ++node) {
        for (const why::Claim& claim : why::false_claims(sim::NodeTarget{node}, session.world()))
            expect_explained(session, claim);
    }
    if (log.is_healthy) {
        EXPECT_TRUE(session.history().violations().empty())
            << raftarium::describe(session.history().verdict(), session.run().config());
    }
    app::PictureSubject subject{
        .name = "", .run = history::Run(scenario.config), .at = *scenario.until, .focus = {}, .narration = ""};
    const render::View view = app::view_of(app::PictureStyle(), languages().get("en").catalog, subject.speed);
    std::set<std::string> texts;
    for (const render::Scene& scene : app::picture_of(subject, subject.run.at(subject.at), view, {})) {
        for (const render::Shape& shape : scene.shapes) {
            if (const auto* text = std::get_if<render::Text>(&shape)) texts.insert(text->text);
        }
    }
    for (raft::NodeId node = 0; node < session.world().node_count(); ++node)
        EXPECT_TRUE(texts.contains({raft::name_of(node)}));
}

class Excerpts : public testing::TestWithParam<Log> {};

TEST_P(Excerpts, are_usable_or_refused_wherever_the_log_is_cut) {
    const Log& log = GetParam();
    const auto whole = std::get<std::string>(app::read_whole_file((tests::source_folder() / log.path).string()));
    const std::vector<std::string_view> lines = file::split_at(whole, '\n');
    std::set<std::string> opened; // many excerpts differ only in lines that are skipped
    const auto try_lines = [&](std::size_t first, std::size_t count) {
        SCOPED_TRACE(std::to_string(count) + " lines from line " + std::to_string(first + 1));
        const std::string header = log.keeps_header && first > 0 ? std::string(lines.front()) + '\n' : "";
        const auto parsed = raftarium::parse_run(header + raft::join(std::span(lines).subspan(first, count), "\n"));
        if (const auto* problem = std::get_if<file::Problem>(&parsed)) {
            EXPECT_THAT(problem->message, testing::HasSubstr("expected"));
            EXPECT_THAT(problem->location, testing::Not(testing::HasSubstr("after conversion"))) << problem->message;
            return;
        }
        const auto& scenario = std::get<file::Scenario>(parsed);
        if (opened.insert(scenario.config.imported->text).second) expect_usable(scenario, log);
    };
    constexpr std::size_t kLength = 30;
    for (std::size_t cut = 0; cut < lines.size() && !HasFailure(); cut += tests::by_size(7U, 1U)) {
        try_lines(cut, 1);
        try_lines(cut, std::min(kLength, lines.size() - cut));
        if (cut < 2 * kLength) try_lines(0, cut + 1);
    }
    EXPECT_GT(opened.size(), 3U);
}

INSTANTIATE_TEST_SUITE_P(
    Logs, Excerpts,
    testing::Values(Log{"tests/file/traces/etcd-json/m1.log"}, Log{"tests/file/traces/etcd-json/m2.log"},
                    Log{"tests/file/traces/etcd-json/m3.log"}, Log{"tests/file/traces/etcd-json/m4.log"},
                    Log{"tests/file/traces/etcd-text/m1.log"}, Log{"tests/file/traces/etcd-text/m2.log"},
                    Log{"tests/file/traces/etcd-text/m3.log"}, Log{"tests/file/traces/etcd-text/m4.log"},
                    Log{.path = "tests/file/traces/etcd-3.5/m1.log", .is_healthy = false},
                    Log{"tests/file/traces/etcd-3.5/m2.log"}, Log{"tests/file/traces/etcd-3.5/m3.log"},
                    Log{.path = "tests/file/traces/etcd-restore/m1.log", .is_healthy = false},
                    Log{.path = "tests/file/traces/etcd-restore/m2.log", .is_healthy = false},
                    Log{.path = "tests/file/traces/etcd-restore/m3.log", .is_healthy = false},
                    Log{"tests/file/traces/etcd-members.jsonl"}, Log{"tests/file/traces/dslogs.log"},
                    Log{"tests/file/traces/tlc.txt"}, Log{.path = "assets/traces/etcd.jsonl", .keeps_header = true}));

} // namespace
} // namespace app_tests::excerpts
