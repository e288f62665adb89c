#include "app/play/panel_data/panel_data.h"

#include "app/play/text/violation_labels.h"

namespace app {

PanelData panel_data(PanelDataCache& cache, const Session& session, const ViewState& view_state, const PanelView& view,
                     const render::Catalog& catalog, std::string_view language) {
    const history::History& history = session.history();
    const sim::Time now = session.now();
    const bool panel_open = !view_state.tabs.empty() && (!view_state.panel_collapsed || view_state.panel_revealed);
    const auto is_open = [&](Tab tab) { return panel_open && view_state.tabs.or_first(view_state.tab) == tab; };
    // A step is simulated before it is played. If it has extended the known history, the list hides the future events,
    // which would reveal its outcome.
    const StepPlayback* step = session.step();
    RowLimits limits = view.limits;
    if (step != nullptr && step->span().max == history.known_until()) limits.after = 0;
    PanelData data;
    data.caption = view.caption;
    data.events = &list_events(cache.events, history,
                               {.now = now,
                                .language = language,
                                .every_message = view_state.minor_events,
                                .expanded = view_state.expanded,
                                .limits = limits,
                                .paused = !session.playing() && !session.seek_target() && step == nullptr,
                                .world = &session.world()},
                               catalog);
    data.events_version = cache.events.version();
    data.timeline = render::timeline_of(history, view_state.visible_from, view_state.visible_to, &cache.messages);
    data.violation = violation_marks(history, session.world(), session.wrong_answer(), catalog);
    data.timeline_card =
        timeline_card(cache.timeline_card, session, view.hovered, view_state.visible_from, catalog, language);
    if (is_open(Tab::Safety)) data.safety = &safety_data(cache.safety, session);
    if (is_open(Tab::Why)) {
        const std::uint64_t captioned_event = view.caption == nullptr || session.playing() ? 0 : view.caption->event;
        data.why = &why_data(cache.why, session, *data.events, view_state, language, catalog, captioned_event);
        data.trials = &cache.why.trials.results();
        data.trials_running = cache.why.trials.active();
    }
    const auto selected = view_state.selected_node();
    if (is_open(Tab::Node) && selected && session.world().servers[*selected].node.role == raft::Role::Candidate)
        data.missing_votes = missing_votes(cache.why, session, *selected, language, catalog);
    if (is_open(Tab::Rules)) {
        const auto node = view_state.selected_node();
        data.roles = roles_data(history, now, node, catalog);
        data.rules = rules_data(history,
                                {.now = now,
                                 .node = node,
                                 .expanded = view_state.expanded_rule,
                                 .from = view_state.visible_from,
                                 .to = view_state.visible_to},
                                catalog);
    }
    if (view_state.compared_branch) {
        data.comparison = &compare(cache.comparison, session, *view_state.compared_branch, catalog, language);
        data.comparison_timeline = render::timeline_of(session.run().history(*view_state.compared_branch),
                                                       view_state.visible_from, view_state.visible_to);
    }
    return data;
}

} // namespace app
