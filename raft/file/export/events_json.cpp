#include "raft/file/export/events_json.h"

#include <algorithm>
#include <optional>

#include <nlohmann/json.hpp>

#include "raft/file/export/message_json.h"
#include "raft/file/import/trace_json.h"
#include "raft/file/scenario/config_json.h"
#include "raft/file/scenario/input_json.h"
#include "raft/file/scenario/scenario.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/splitter.h"

namespace file::inline abi {

// --- The header ---

namespace {

constexpr std::string_view kHeaderEvent = "scenario"; // the event's name, and also the key that holds the scenario

const JsonValue* find_member(const JsonValue& value, std::string_view key) {
    const auto* object = std::get_if<JsonValue::Object>(&value.value);
    if (object == nullptr) return nullptr;
    const auto found = std::ranges::find(*object, key, &JsonMember::key);
    return found == object->end() ? nullptr : &found->value;
}

} // namespace

std::string write_events_header(const Scenario& scenario, sim::Time until) {
    Scenario flattened = scenario;
    flattened.inputs = current_inputs(scenario);
    flattened.branches.clear();
    flattened.current_branch = 0;
    flattened.until = until;
    Json object{{"at", 0},
                {"n", 0},
                {"node", nullptr},
                {"event", kHeaderEvent},
                {"term", nullptr},
                {"rule", nullptr},
                {"why", Json::object()},
                {kHeaderEvent, Json::parse(write_scenario(flattened))},
                {"cause", nullptr}};
    return one_line(object) + "\n";
}

bool is_event(std::string_view text) {
    // This cheap check rules out most other files without parsing.
    const std::size_t last = text.find_last_not_of(" \r\n,");
    if (last == std::string_view::npos || text.front() != '{' || text[last] != '}' || starts_like_scenario(text))
        return false;
    const auto parsed = parse_json(text);
    const auto* value = std::get_if<JsonValue>(&parsed);
    return value != nullptr && find_member(*value, "event") != nullptr;
}

std::variant<Scenario, Problem> read_events_header(std::string_view text) {
    const auto parsed = parse_json(first_event(text));
    if (const auto* problem = std::get_if<Problem>(&parsed)) return *problem;
    const JsonValue* scenario = find_member(std::get<JsonValue>(parsed), kHeaderEvent);
    if (scenario != nullptr) return read_scenario(*scenario, std::string(kHeaderEvent));
    return Problem{"line 1",
                   "is an event that does not identify its run, expected the event \"scenario\", with which "
                   "raftarium run --events begins, or " +
                       std::string(kTraceHint)};
}

// --- Events ---

namespace {

Json why_json(const raft::Judgement& decision) {
    Json object = Json::object();
    for (const raft::FactValue& fact : decision.used_facts()) {
        object.emplace(raft::name_of(fact.fact()), is_node_fact(fact.fact())
                                                       ? node_json(static_cast<raft::NodeId>(fact.value()))
                                                       : Json(fact.value()));
    }
    return object;
}

Json undone_json(const sim::UnsavedState& unsaved) {
    Json object = Json::object();
    const auto add_nonzero = [&](std::string_view name, std::uint64_t number) {
        if (number != 0) object.emplace(name, number);
    };
    add_nonzero("term", unsaved.term);
    if (unsaved.voted_for != raft::kNobody) object.emplace("voted_for", node_json(unsaved.voted_for));
    add_nonzero("entries_from", unsaved.first);
    add_nonzero("entries_to", unsaved.last);
    add_nonzero("back_from", unsaved.restored_first);
    add_nonzero("back_to", unsaved.restored_last);
    add_nonzero("messages", unsaved.messages);
    return object;
}

// Adds the common fields from "term" on, followed by the fields specific to the kind of event.
struct AddFields {
    Json& object;
    const sim::World& world;
    raft::NodeId node;

    void add_without_rule(std::optional<raft::Term> term) const {
        object.emplace("term", term ? Json(*term) : Json());
        object.emplace("rule", nullptr);
        object.emplace("why", Json::object());
    }
    std::optional<raft::Term> term_of_node() const {
        if (node >= world.servers.size()) return std::nullopt;
        return world.servers[node].node.current_term;
    }

    void operator()(const sim::NodeActed& acted) const {
        const raft::NodeEvent& event = acted.event;
        object.emplace("term", event.term);
        object.emplace("rule", acted.has_rule ? Json(raft::info(event.reason.rule).id) : Json());
        object.emplace("why", why_json(event.reason));
        if (acted.has_rule) object.emplace("held", event.reason.held);
        if (!event.ignored.empty()) object.emplace("ignored", rules_json(event.ignored));
        if (event.peer < raft::kMaxNodes) object.emplace("peer", node_json(event.peer));
        if (event.index != 0) object.emplace("index", event.index);
        if (event.first != 0) object.emplace("first", event.first);
        if (event.repeated) object.emplace("again", true);
        if (acted.waits_for_disk) object.emplace("waits_for_disk", true);
        if (event.refused_by) object.emplace("refused_by", raft::info(*event.refused_by).id);
        if (raft::info(event.kind).is(raft::NodeEventInfo::HasEntry)) add_entry(event.entry);
        const bool has_result =
            event.kind == raft::NodeEventKind::Applies || event.kind == raft::NodeEventKind::AnswersRead;
        if (has_result) object.emplace("result", event.result);
    }

    void add_entry(const raft::Entry& entry) const {
        object.emplace("op", write_command(entry.command));
        object.emplace("entry_term", entry.term);
        object.emplace("client", entry.client);
        object.emplace("request", entry.request);
    }

    void operator()(const sim::MessageEvent& event) const {
        const sim::InFlight& in_flight = event.in_flight;
        add_without_rule(in_flight.message.term);
        object.emplace("message", in_flight.id);
        add_envelope(object, in_flight.message);
        object.emplace("sent", time_json(in_flight.sent));
        object.emplace("due", time_json(in_flight.due));
        if (in_flight.lost) object.emplace("lost", true);
        if (event.lost_by != sim::LostBy::Nothing) {
            object.emplace("lost_by", name_of(event.lost_by));
        }
        if (in_flight.duplicate) object.emplace("duplicate", true);
        add_body(object, in_flight.message);
    }

    void operator()(const sim::DiskWritten& event) const {
        add_without_rule(event.term);
        object.emplace("index", event.last_index);
        object.emplace("voted_for", node_json(event.voted_for));
    }
    void operator()(const sim::TimerFiredEvent& event) const {
        add_without_rule(term_of_node());
        object.emplace("timer", event.timer == raft::Timer::Election ? "election" : "heartbeat");
        if (event.manual) object.emplace("by_hand", true);
    }

    void operator()(const sim::ClientEvent& event) const {
        const bool ended = event.kind >= sim::ClientEvent::Kind::Done;
        add_without_rule(std::nullopt);
        object.emplace("client", event.client);
        object.emplace("request", event.request);
        object.emplace("op", write_command(event.command));
        object.emplace(ended ? "by" : "to", node_json(event.node));
        if (event.kind == sim::ClientEvent::Kind::Done) object.emplace("result", event.result);
    }

    // If the input names a single node, the event's "node" field already holds it.
    void operator()(const sim::InputApplied& input_event) const {
        add_without_rule(term_of_node());
        add_input_fields(object, input_event.input, world.node_count());
        if (input_event.unsaved.any()) object.emplace("undone", undone_json(input_event.unsaved));
    }
};

} // namespace

std::string write_event(const sim::World& world, const sim::TraceEvent& event) {
    Json object{{"at", time_json(event.at)},
                {"n", event.number},
                {"node", node_json(event.node)},
                {"event", sim::name_of(event)}};
    std::visit(AddFields{object, world, event.node}, event.payload);
    object.emplace("cause", event.cause == 0 ? Json() : Json(event.cause));
    return one_line(object) + "\n";
}

} // namespace file::inline abi
