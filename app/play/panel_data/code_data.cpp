#include "app/play/panel_data/code_data.h"

#include <algorithm>
#include <tuple>

#include "app/framework/text/short_text.h"
#include "app/play/code/coverage.h"
#include "app/play/code/line_search.h"
#include "app/play/code/program_text.h"
#include "app/play/text/caption_text.h"
#include "raft/history/decision.h"
#include "raft/lesson/texts.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

using CodeMoment = CodeCache::Moment;

// A node that resumes after a long pause may handle far more messages at once.
constexpr std::size_t kMaxReplayedEvents = 10'000;

// --- The moment ---

// Returns the time whose steps the tab shows, or -1 for the start of the run. That is the latest stop, unless the user
// has come to rest at some other event.
sim::Time time_of_code(const Session& session, bool every_message) {
    const history::History& history = session.past().history();
    // While a step is being played, the tab keeps what it showed before.
    const sim::Time now = session.step() != nullptr ? session.step()->span().min : session.now();
    if (history.first_event_at(now + 1) == 1) return -1;
    const sim::Time latest = history.event_before(now + 1);
    const bool is_manual = session.world().config.time_mode == sim::TimeMode::Manual;
    if (is_manual || (!session.playing() && (latest == now || every_message))) return latest;
    return history.stops().interval_at(now).from;
}

CodeMoment code_moment_at(const PastOfRun& past, sim::Time at) {
    const history::History& history = past.history();
    const history::Stops::Contents stop = at < 0 ? history::Stops::Contents() : history.stops().contents_at(at);
    CodeMoment moment{.stop_events = stop.events};
    if (at >= 0) {
        const sim::Time from = stop.events.empty() ? at : history.event(stop.events.front()).record.at;
        moment.has_too_many_events = history.events(from, at).size() > kMaxReplayedEvents;
        if (moment.has_too_many_events) return moment;
        moment.steps = steps_between(past.run, past.end.branch, {from, at});
    }
    std::erase_if(moment.steps, [&](const NodeStep& step) {
        const bool is_of_stop = std::ranges::any_of(stop.events, [&](auto event) { return step.has_event(event); });
        return !is_of_stop && (step.at != at || step.cause < stop.action);
    });
    if (at <= 0 && moment.steps.empty() && stop.action == 0)
        moment.steps = first_steps(sim::make_world(past.run.config()));
    return moment;
}

// Returns the index in the step of the stop's event, if it has one.
std::optional<std::size_t> stop_event_in(const NodeStep& step, const CodeMoment& moment) {
    for (const std::uint64_t event : moment.stop_events) {
        if (step.has_event(event)) return event - step.first_event;
    }
    return std::nullopt;
}

// Returns null if there is no step.
const NodeStep* chosen_step(const CodeLibrary& library, const CodeMoment& moment, const CodeRequest& request) {
    const auto rank = [&](const NodeStep& step) {
        const raft::NodeId node = step.after.id;
        return std::tuple(
            request.chosen_node == node, !request.line.empty() && executes_line(library, step, request.line),
            request.selected_node == node, stop_event_in(step, moment).has_value(), !step.events.empty(), step.at);
    };
    const auto best = std::ranges::max_element(moment.steps, {}, rank);
    return best == moment.steps.end() ? nullptr : &*best;
}

// --- Texts ---

std::string message_heading(std::string_view key, const raft::Message& message, const render::Catalog& catalog) {
    const std::string node = node_name(message.to, catalog);
    if (message.from == raft::kClientSide) return catalog.fill(std::string(key) + "_request", {{"node", node}});
    return catalog.fill(
        key, {{"node", node}, {"type", raft::name_of(message.body)}, {"peer", node_name(message.from, catalog)}});
}

std::string step_heading(const NodeStep& step, const render::Catalog& catalog) {
    if (step.trigger == NodeStep::Trigger::Message) return message_heading("code.gets", step.message, catalog);
    const std::string node = node_name(step.after.id, catalog);
    if (step.trigger == NodeStep::Trigger::Start) return catalog.fill("code.starts", {{"node", node}});
    if (step.trigger != NodeStep::Trigger::Timer) return {};
    const bool is_leader = step.before.role == raft::Role::Leader;
    return catalog.fill(is_leader ? "code.heartbeat_timer" : "code.election_timer", {{"node", node}});
}

std::string outside_text(Outside outside, const render::Catalog& catalog) {
    return std::string(catalog.get("code.outside." + std::string(name_of(outside))));
}

// Says what the step involves that the listing lacks, and what the engine has done instead.
std::string outside_note(Outside outside, const NodeStep& step, const history::History& history,
                         const render::Catalog& catalog) {
    std::string note = outside_text(outside, catalog);
    const std::optional<history::Decision> decision = history::decision_of(step.events, step.judgements);
    if (!decision) return note;
    const Caption caption = caption_of_event(history, history.event(step.first_event + decision->position), catalog);
    for (const std::string& sentence : {caption.text, caption.note}) {
        if (!sentence.empty()) note.append(catalog.get("language.sentence_separator")).append(sentence);
    }
    return lesson::strip_markup(note);
}

// --- The data ---

class CodeDataBuilder {
  public:
    CodeDataBuilder(const CodeLibrary& library, const Session& session, const Listing& current_listing,
                    const render::Catalog& catalog)
        : library_(library), session_(session), catalog_(catalog), data_{.listing = &current_listing} {}

    void add_note(std::string note) { data_.note = std::move(note); }

    void add_moment(const CodeMoment& moment, const CodeRequest& request) {
        const NodeStep* step = chosen_step(library_, moment, request);
        if (step == nullptr) return add_note(text(moment.has_too_many_events ? "code.too_many" : "code.no_step"));
        for (const NodeStep& other : moment.steps)
            data_.nodes.insert(other.after.id);
        add_step(*step, stop_event_in(*step, moment));
    }

    void add_message(const history::MessageJourney& journey, bool has_ended) {
        const raft::Message& message = journey.in_flight.message;
        if (message.to == raft::kClientSide) return add_note(text("code.to_client"));
        if (has_ended && journey.handling) return add_step(step_of(journey), std::nullopt);
        data_.node = message.to;
        data_.heading = message_heading("code.handles", message, catalog_);
        handler_ = handler_of(message.body);
        const std::optional<Outside> outside = outside_of(message.body);
        add_note(outside ? outside_text(*outside, catalog_) : text(has_ended ? "code.not_received" : "code.not_yet"));
    }

    CodeData build(const CodeRequest& request) && {
        const Listing& listing = *data_.listing;
        data_.selected_line = listing.find_line_or_flaw(request.line);
        if (request.is_pointed_at && data_.selected_line) data_.deciding_line = data_.selected_line;
        // The handler comes first, and then the methods that it has called.
        std::vector<std::size_t> methods;
        const auto add_method = [&](std::size_t line) {
            const std::size_t method = listing.method_of(line);
            if (std::ranges::count(methods, method) == 0) methods.push_back(method);
        };
        if (const auto handler = listing.find(handler_)) add_method(*handler);
        for (const ExecutedLine& executed : data_.execution)
            add_method(executed.line);
        if (data_.selected_line && !request.shows_all &&
            std::ranges::count(methods, listing.method_of(*data_.selected_line)) == 0) {
            // The tab scrolls to the selected line, so the step's heading would stand above the wrong method.
            methods = {listing.method_of(*data_.selected_line)};
            const bool is_changed = listing.lines()[*data_.selected_line].change != CodeLine::Change::None;
            if (!data_.heading.empty()) data_.heading = text(is_changed ? "code.changed_method" : "code.other_method");
            data_.nodes = {};
            data_.at.reset();
        }
        if (request.shows_all || methods.empty()) {
            methods.clear();
            for (std::size_t line = 0; line < listing.lines().size(); ++line)
                add_method(line);
        }
        for (const std::size_t method : methods) {
            for (std::size_t line = method; line < listing.end_of_method(method); ++line)
                data_.lines.push_back(line);
        }
        if (const auto current = data_.current_line()) {
            data_.explanation = explanation_of(*current);
            data_.can_get_wrong = !library_.flaws_of(listing.lines()[*current]).empty();
        }
        return std::move(data_);
    }

  private:
    std::string text(std::string_view key) const { return std::string(catalog_.get(key)); }

    // A sentence such as "The vote is written to disk" is true only if its line runs, and if no flaw defeats it.
    std::string explanation_of(std::size_t index) const {
        const CodeLine& line = data_.listing->lines()[index];
        const bool is_skipped = !data_.execution.empty() && find_executed(data_.execution, index) == nullptr;
        const sim::Config correct = explore::with_flaws(session_.world().config, {});
        const Listing& correct_listing = library_.listing_for(sim::effective_options(correct));
        const bool has_flaw = std::ranges::any_of(
            data_.listing->lines(), [](const CodeLine& other) { return other.change != CodeLine::Change::None; });
        std::string sentence = sentence_of(line, catalog_);
        if (has_flaw && line.change != CodeLine::Change::Added && correct_listing.find(line.id)) {
            sentence = catalog_.fill("code.if_correct", {{"sentence", sentence}});
        } else if (is_skipped) {
            sentence = catalog_.fill("code.if_run", {{"sentence", sentence}});
        }
        if (!is_skipped && !line.is_removed()) return sentence;
        return text(line.is_removed() ? "code.removed" : "code.not_run") + text("language.sentence_separator") +
               sentence;
    }

    // `event` is the index of the one that the deciding line is to explain.
    void add_step(const NodeStep& step, std::optional<std::size_t> event) {
        const Listing& listing = library_.listing_for(step.after.options);
        data_.listing = &listing;
        data_.node = step.after.id;
        data_.at = step.at;
        data_.heading = step_heading(step, catalog_);
        handler_ = handler_of(step);
        if (const std::optional<Outside> outside = outside_of(listing, step))
            return add_note(outside_note(*outside, step, session_.past().history(), catalog_));
        data_.execution = execution_of(listing, step, catalog_.names());
        if (data_.execution.empty()) return; // an edited asset may lack the handler
        data_.deciding_line = deciding_line(listing, step, data_.execution, event);
    }

    const CodeLibrary& library_;
    const Session& session_;
    const render::Catalog& catalog_;
    CodeData data_;
    std::string_view handler_; // the id of its first line
};

} // namespace

raft::Options listing_options(const sim::World& world) {
    return sim::Capabilities(world).knows_all_rules() ? sim::effective_options(world.config) : figure_2_options();
}

const CodeData& CodeCache::update(const CodeLibrary& library, const Session& session,
                                  const history::MessageJourney* message, const CodeRequest& request,
                                  const render::Catalog& catalog, std::string_view language) {
    const PastOfRun past = session.past();
    const bool knows_steps = sim::Capabilities(session.world()).knows_all_rules();
    const Listing& listing = library.listing_for(listing_options(session.world()));
    const bool has_ended = message != nullptr && session.now() >= message->ended_at;
    sim::Time at = has_ended ? message->ended_at : -1;
    if (message == nullptr && knows_steps) at = time_of_code(session, request.every_message);
    const MomentKey moment{past.identity(), at, past.history().first_event_at(at + 1)};
    const sim::MessageId id = message != nullptr ? message->in_flight.id : 0;
    return data_.get({moment, id, &listing, request, std::string(language)}, [&] {
        CodeDataBuilder builder(library, session, listing, catalog);
        if (library.problem()) {
            builder.add_note(*library.problem());
        } else if (!knows_steps) {
            builder.add_note(std::string(catalog.get("code.other_program")));
        } else if (message != nullptr) {
            builder.add_message(*message, has_ended);
        } else {
            builder.add_moment(moment_.get(moment, [&] { return code_moment_at(past, at); }), request);
        }
        return std::move(builder).build(request);
    });
}

} // namespace app
