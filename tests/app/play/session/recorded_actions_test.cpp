// An input group remains one undo step after its run is saved and reopened.
#include <gtest/gtest.h>

#include "app/play/session/session.h"
#include "tests/milliseconds.h"

namespace {

using app::Session;

Session session_with_leader() {
    Session session(file::Scenario{});
    session.set_playing(false);
    session.apply(app::GoTo{600 * kMs});
    return session;
}

Session reopen(const Session& session) {
    Session reopened(std::get<file::Scenario>(file::read_scenario(file::write_scenario(session.scenario()))));
    reopened.make_undoable();
    reopened.set_playing(false);
    reopened.apply(app::GoToEnd{});
    return reopened;
}

// Returns the number of inputs that remain after each undo.
std::vector<std::size_t> counts_after_each_undo(Session& session) {
    std::vector<std::size_t> counts;
    while (session.undo_history().can_undo()) {
        session.apply(app::Undo{});
        counts.push_back(session.run().inputs(session.branch()).size());
    }
    return counts;
}

TEST(RecordedActions, two_kills_one_after_the_other_are_two_steps) {
    Session session = session_with_leader();
    session.apply(app::ApplyInputs{sim::Kill{1}});
    session.apply(app::ApplyInputs{sim::Kill{2}});
    Session reopened = reopen(session);
    EXPECT_EQ(counts_after_each_undo(session), (std::vector<std::size_t>{1, 0}));
    EXPECT_EQ(counts_after_each_undo(reopened), (std::vector<std::size_t>{1, 0}));
}

TEST(RecordedActions, two_nodes_that_are_killed_together_are_one_step) {
    Session session = session_with_leader();
    session.apply(app::ApplyInputs{sim::Kill{3}});
    session.apply(app::ApplyInputs{std::vector<sim::Input>{sim::Kill{3}, sim::Kill{1}, sim::Kill{2}}});
    Session reopened = reopen(session);
    EXPECT_EQ(counts_after_each_undo(session), (std::vector<std::size_t>{1, 0}));
    EXPECT_EQ(counts_after_each_undo(reopened), (std::vector<std::size_t>{1, 0}));
}

TEST(RecordedActions, are_flagged_in_the_events_and_on_the_timeline) {
    Session session = session_with_leader();
    session.apply(app::ApplyInputs{sim::Kill{3}});
    session.apply(app::ApplyInputs{std::vector<sim::Input>{sim::Kill{1}, sim::Kill{2}}});
    std::vector<bool> in_events;
    for (const auto& [page, record] : session.history().events(600 * kMs, 600 * kMs)) {
        if (record.kind == history::Record::Kind::Input) in_events.push_back(record.is(history::Record::kSameAction));
    }
    EXPECT_EQ(in_events, (std::vector{false, false, true}));
    std::vector<bool> in_marks;
    for (const history::Mark& mark : session.history().outline().marks()) {
        if (mark.kind == history::Mark::Kind::ByUser) in_marks.push_back(mark.same_action);
    }
    EXPECT_EQ(in_marks, in_events);
}

} // namespace
