#include "app/play/panel_data/panel_data.h"

#include "app/play/text/violation_labels.h"

namespace app {

PanelData panel_data(PanelDataCache& cache, const Session& session, const ViewState& view_state, const PanelView& view,
                     const render::Catalog& catalog, std::string_view language) {
    const history::History& history = session.history();
    const history::History& past = session.past().history();
    const sim::Time now = session.now();
    // A step is simulated before it is played. If it has extended the known history, the list hides the future events,
    // which would reveal its outcome.
    const StepPlayback* step = session.step();
    RowLimits limits = view.limits;
    if (step != nullptr && step->span().max == history.known_until()) limits.after = 0;
    PanelData data;
    data.caption = view.caption;
    data.events = &list_events(cache.events, past,
                               {.now = now,
                                .language = language,
                                .every_message = view_state.minor_events,
                                .expanded = view_state.expanded,
                                .limits = limits,
                                .paused = !session.playing() && !session.seek_target() && step == nullptr,
                                .world = &session.world(),
                                .whole_history = &history},
                               catalog);
    data.events_version = cache.events.version();
    data.timeline = render::timeline_of(history, view_state.visible_from, view_state.visible_to, &cache.messages);
    data.violation = violation_marks(past, session.world(), session.wrong_answer(), catalog);
    data.timeline_card =
        timeline_card(cache.timeline_card, session, view.hovered, view_state.visible_from, catalog, language);
    if (view_state.compared_branch) {
        data.comparison = &compare(cache.comparison, session, *view_state.compared_branch, catalog, language);
        data.comparison_timeline = render::timeline_of(session.run().history(*view_state.compared_branch),
                                                       view_state.visible_from, view_state.visible_to);
    }
    return data;
}

void add_tab_data(PanelData& data, const TabView& view, PanelDataCache& cache, const Session& session,
                  const ViewState& view_state, const render::Catalog& catalog, std::string_view language) {
    const std::optional<raft::NodeId> node = view_state.selected_node();
    switch (view.tab) {
        case Tab::Events:
        case Tab::Clients: break;
        case Tab::Safety: data.safety = &safety_data(cache.safety, session); break;
        case Tab::Why: {
            const std::uint64_t captioned_event =
                data.caption == nullptr || session.playing() ? 0 : data.caption->event;
            data.why = &why_data(cache.why, session, *data.events, view_state, language, catalog, captioned_event);
            data.trials = &cache.why.trials.results();
            data.trials_running = cache.why.trials.active();
            break;
        }
        case Tab::Node:
            if (node && session.world().servers[*node].node.role == raft::Role::Candidate)
                data.missing_votes = missing_votes(cache.why, session, *node, language, catalog);
            break;
        case Tab::Roles: data.roles = roles_data(session.past().history(), session.now(), node, catalog); break;
        case Tab::Code: {
            const CodeRequest request{
                .chosen_node = view_state.code_node,
                .line = view.is_arranged_by_user ? view_state.code_line : std::string(view.pointed_line),
                .is_pointed_at = !view.is_arranged_by_user,
                .selected_node = node,
                .shows_all = view_state.shows_all_code && view.is_arranged_by_user,
                .every_message = view_state.minor_events};
            const history::MessageJourney* message = data.message_card != nullptr ? cache.message.journey() : nullptr;
            data.code = &cache.code.update(view.code_library, session, message, request, catalog, language);
            data.code_version = cache.code.version();
            if (!view.is_arranged_by_user || (!view_state.has_rule_page() && !request.shows_all)) break;
            data.rules = rules_data(session.past().history(),
                                    {.now = session.now(),
                                     .node = node,
                                     .expanded = view_state.expanded_rule,
                                     .from = view_state.visible_from,
                                     .to = view_state.visible_to},
                                    catalog);
            break;
        }
    }
}

} // namespace app
