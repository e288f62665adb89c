// The texts of the Code tab. ListingInPython checks which lines it lights, and their values.
#include <algorithm>

#include "app/play/code/coverage.h"
#include "app/play/panel_data/code_data.h"
#include "tests/app/interface.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements::code {
namespace {

constexpr sim::Time kLineSearchTime = 300 * sim::kMillisecond;

const app::CodeLibrary& library() {
    static const app::CodeLibrary kLibrary(assets());
    return kLibrary;
}

// The detail of a heading or a note.
struct ShownStep {
    raft::NodeId node = raft::kNobody;
    sim::Time at = 0;
};

// Returns whether a step of the shown node at the shown time satisfies `matches`.
bool has_step(const Context& context, const std::function<bool(const Step&)>& matches) {
    const auto& shown = context.detail<ShownStep>();
    return std::ranges::any_of(context.moment.past().steps, [&](const std::shared_ptr<const Step>& step) {
        return step->node == shown.node && step->world.now == shown.at && matches(*step);
    });
}

// Checks the tab at the moment and at a few stops before it.
void check_code_tab(Moment& moment) {
    app::Session& session = moment.session();
    const sim::Position end = session.position();
    app::CodeCache cache;
    std::optional<sim::Position> position = end;
    for (int i = 0; i < 4 && position; ++i, position = session.history().stops().before(*position)) {
        session.apply(app::GoTo{*position});
        const app::CodeData& code = cache.update(library(), session, nullptr, {}, Moment::catalog(), "en");
        const Subject subject{.detail = ShownStep{code.node, code.at.value_or(0)}};
        moment.check(code.heading, subject);
        // The rest of a note is the sentence of an event.
        if (!code.note.empty() && code.at) moment.check_frame(phrases_in(code.note).front(), code.note, subject);
    }
    session.apply(app::GoTo{end});
}

void add_heading_predicates(Registry& registry) {
    const auto about_step = [&](std::string_view key, bool (*matches)(const Phrase&, const Step&)) {
        registry.statement(key, [=](const Phrase& said, const Context& context) {
            return said.node("node") == context.detail<ShownStep>().node &&
                   has_step(context, [&](const Step& step) { return matches(said, step); });
        });
    };
    about_step("code.gets", [](const Phrase& said, const Step& step) {
        return step.message && step.message->from == said.node("peer") &&
               raft::name_of(step.message->body) == said.text("type");
    });
    about_step("code.gets_request",
               [](const Phrase&, const Step& step) { return step.message && step.message->from == raft::kClientSide; });
    about_step("code.election_timer", [](const Phrase&, const Step& step) {
        return step.timer_fired && step.before.role != raft::Role::Leader;
    });
    about_step("code.heartbeat_timer", [](const Phrase&, const Step& step) {
        return step.timer_fired && step.before.role == raft::Role::Leader;
    });
    registry.statement("code.starts", [](const Phrase&, const Context& context) {
        return context.detail<ShownStep>().at == 0 ||
               has_step(context, [](const Step& step) { return !step.message && !step.timer_fired; });
    });
}

// The session gets no inputs after the moment, so its search sees the same events as Moment::future().
void check_search_for_line(Moment& moment) {
    if (moment.seed() % 4 != 1) return; // searches take long
    app::Session session({.config = moment.run().config,
                          .inputs = sim::InputSequence(moment.run().inputs).until(moment.now()).to_vector()});
    session.set_playing(false);
    notice_after(session, app::GoTo{moment.now()});
    if (session.now() != moment.now()) return; // in manual mode, time ends at the last input
    const auto notice =
        notice_after(session, app::SeekForward{app::LineExecuted{"count.role", &library()}, true, kLineSearchTime});
    if (notice && notice->key.starts_with("sought.")) moment.check(app::text_of(*notice, Moment::catalog()));
}

bool nobody_becomes_leader(const Phrase&, const Context& context) {
    const auto events = context.moment.future().between(context.world.now + 1, context.world.now + kLineSearchTime);
    return std::ranges::none_of(events,
                                [](const Event& event) { return event.is(raft::NodeEventKind::BecomesLeader); });
}

// No node takes office in a step that the listing covers, and it does not cover all steps.
bool leaders_are_outside(const Phrase&, const Context& context) {
    const sim::InputSequence inputs = sim::InputSequence(context.moment.run().inputs).until(context.world.now);
    sim::Cursor cursor(context.moment.run().config);
    cursor.play(inputs, context.world.now);
    bool has_outside_step = false;
    bool has_covered_leader = false;
    app::StepRecorder recorder(cursor.world(), [&](app::NodeStep&& step) {
        if (app::outside_of(library().listing_for(step.after.options), step)) {
            has_outside_step = true;
        } else if (std::ranges::count(step.events, raft::NodeEventKind::BecomesLeader, &raft::NodeEvent::kind) > 0) {
            has_covered_leader = true;
        }
    });
    cursor.play(inputs, context.world.now + kLineSearchTime, recorder.listener());
    return has_outside_step && !has_covered_leader;
}

const Registration kCode([](Registry& registry) {
    registry.labels({"code.*", "code.bug_comment", "code.handles", "code.handles_request"});
    // These are about the listing, whatever the run.
    registry.general_texts({"code.line.*", "code.outside.*", "code.without_rule", "code.if_correct", "code.if_run"});
    add_heading_predicates(registry);
    registry.statement("sought.none_line", nobody_becomes_leader);
    registry.statement("sought.none_lit_line", leaders_are_outside);
    registry.source("the Code tab", check_code_tab);
    registry.source("search for a line", check_search_for_line);
});

} // namespace
} // namespace app_tests::statements::code
