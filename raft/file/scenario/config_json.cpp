#include "raft/file/scenario/config_json.h"

#include <algorithm>
#include <array>
#include <bit>

#include <nlohmann/json.hpp>

#include "raft/file/scenario/initial_state_json.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/input.h"

namespace file::inline abi {

// --- Timing ---

namespace {

constexpr std::int64_t kMaxEntriesLimit = 1'000'000;
constexpr std::array<std::string_view, 3> kBackUpNames{"one", "term", "decrement"}; // in the order of raft::BackUp
constexpr std::string_view kExpectedBackUp = R"("decrement", "one" or "term")";

void add_timing(Json& object, const sim::Timing& timing, bool include_defaults) {
    object.emplace("election_ms", range_json(timing.election));
    object.emplace("heartbeat_ms", time_json(timing.heartbeat));
    object.emplace("latency_ms", range_json(timing.latency));
    if (include_defaults || timing.disk != 0) object.emplace("disk_ms", time_json(timing.disk));
    if (include_defaults || timing.max_entries != 0) object.emplace("max_entries", timing.max_entries);
    if (include_defaults || timing.back_up != raft::BackUp::ByOne)
        object.emplace("back_up", std::string(kBackUpNames[static_cast<std::size_t>(timing.back_up)]));
}

} // namespace

TimingChange read_timing(const Fields& fields) {
    TimingChange change;
    const Field election = fields["election_ms"];
    const Field heartbeat = fields["heartbeat_ms"];
    const Field latency = fields["latency_ms"];
    if (election.present()) change.election = election.range(sim::kMillisecond, sim::kMaxTiming);
    if (heartbeat.present()) change.heartbeat = heartbeat.time(sim::kMillisecond, sim::kMaxTiming);
    if (latency.present()) change.latency = latency.range(0, sim::kMaxTiming);
    const Field disk = fields["disk_ms"];
    if (disk.present()) change.disk = disk.time(0, sim::kMaxTiming);
    const Field max_entries = fields["max_entries"];
    const Field back_up = fields["back_up"];
    if (max_entries.present())
        change.max_entries = static_cast<std::uint32_t>(max_entries.integer(0, kMaxEntriesLimit));
    if (back_up.present()) {
        const auto name = std::ranges::find(kBackUpNames, back_up.name(kExpectedBackUp));
        if (name == kBackUpNames.end()) {
            back_up.reject(kExpectedBackUp);
        } else {
            change.back_up = static_cast<raft::BackUp>(name - kBackUpNames.begin());
        }
    }
    return change;
}

void add_timing(Json& object, const sim::Timing& timing) {
    add_timing(object, timing, false);
}

void add_complete_timing(Json& object, const sim::Timing& timing) {
    add_timing(object, timing, true);
}

Json range_json(const sim::Range& range) {
    return Json::array({time_json(range.min), time_json(range.max)});
}

// --- The whole configuration ---

namespace {

template <class Choice>
Choice read_choice(const Field& field, std::string_view first_name, Choice first, std::string_view second_name,
                   Choice second) {
    const std::string expected = in_quotes(first_name) + " or " + in_quotes(second_name);
    const std::string name = field.name(expected);
    if (name == first_name) return first;
    if (name != second_name) field.reject(expected);
    return second;
}

// `is_allowed` selects the rules that are valid in this list; `example` is one of them, for the error message.
raft::RuleSet read_rules(const Field& field, bool (*is_allowed)(raft::Rule), raft::Rule example) {
    raft::RuleSet rules;
    if (!field.present()) return rules;
    const std::size_t count = field.list("a list of rules").size();
    for (std::size_t i = 0; i < count; ++i) {
        const Field element = field.element(i);
        const std::string expected = "a rule's id such as " + in_quotes(raft::info(example).id);
        const std::optional<raft::Rule> rule = raft::find_rule(element.name(expected));
        if (rule && is_allowed(*rule)) {
            rules.insert(*rule);
        } else {
            element.reject(expected);
        }
    }
    return rules;
}

std::string expected_name(NameProblem problem) {
    switch (problem) {
        case NameProblem::NoLetter:
            return "a name with a letter, such as \"S1\": a number would read like a term or an index";
        case NameProblem::TooLong: return "a name of at most " + std::to_string(kMaxNameLength) + " characters";
        case NameProblem::Character: return "a name of printable characters without , | * # { }";
        case NameProblem::Letters:
            return "another name: the letters A to I stand for the nodes in their order, alone and in groups";
        case NameProblem::Keyword: return "another name: this word has a meaning of its own where a node is expected";
        case NameProblem::Repeated: break;
    }
    return "a name that differs from the others in more than letter case";
}

void read_node_count_or_names(const Field& field, sim::Config& config) {
    const auto* list = std::get_if<JsonValue::List>(&field.value()->value);
    if (list == nullptr) {
        config.options.nodes = static_cast<std::uint8_t>(field.integer(1, raft::kMaxNodes));
        return;
    }
    if (list->empty() || list->size() > raft::kMaxNodes)
        return field.problem().add(field.path(), "has " + std::to_string(list->size()) + " names, expected 1 to 9");
    std::vector<std::string> names;
    for (std::size_t i = 0; i < list->size(); ++i) {
        const Field element = field.element(i);
        const std::string name = normalize_text(element.text(expected_name(NameProblem::NoLetter)));
        if (const auto problem = find_name_problem(name, names)) return element.reject(expected_name(*problem));
        names.push_back(name);
    }
    config.options.nodes = static_cast<std::uint8_t>(names.size());
    config.names = sim::NodeNames(names);
}

raft::MistakeSet read_mistakes(const Field& field) {
    raft::MistakeSet mistakes;
    if (!field.present()) return mistakes;
    constexpr std::string_view kExpected = R"(a mistake's id such as "vote_not_persisted")";
    const std::size_t count = field.list("a list of mistakes").size();
    for (std::size_t i = 0; i < count; ++i) {
        const Field element = field.element(i);
        if (const auto mistake = raft::find_mistake(element.name(kExpected))) {
            mistakes.insert(*mistake);
        } else {
            element.reject(kExpected);
        }
    }
    return mistakes;
}

} // namespace

sim::TimeMode read_time_mode(const Field& field) {
    return read_choice(field, name_of(sim::TimeMode::Timed), sim::TimeMode::Timed, name_of(sim::TimeMode::Manual),
                       sim::TimeMode::Manual);
}

std::string_view name_of(sim::TimeMode time_mode) {
    return time_mode == sim::TimeMode::Manual ? "hand" : "timed";
}

sim::Config read_config(const Fields& fields) {
    sim::Config config;
    const Field nodes = fields["nodes"];
    const Field seed = fields["seed"];
    const Field timing = fields["timing"];
    if (nodes.present()) read_node_count_or_names(nodes, config);
    if (seed.present()) config.seed = seed.unsigned_integer(0);
    if (timing.present()) {
        const Fields timing_fields(timing);
        timing_fields.allow_only(kTimingKeys);
        config.timing = read_timing(timing_fields).applied_to(config.timing);
    }
    if (fields["pace"].present()) config.time_mode = read_time_mode(fields["pace"]);
    const Field replicate = fields["replicate"];
    if (replicate.present()) {
        config.options.replicate =
            read_choice(replicate, "heartbeat", raft::Replicate::Heartbeat, "at_once", raft::Replicate::AtOnce);
    }
    const Field snapshot_every = fields["snapshot_every"];
    if (snapshot_every.present()) {
        config.options.snapshot_every =
            static_cast<std::uint32_t>(snapshot_every.integer(0, sim::kMaxSnapshotInterval));
    }
    const Field snapshot_parts = fields["snapshot_parts"];
    if (snapshot_parts.present()) {
        config.options.snapshot_parts = static_cast<std::uint32_t>(snapshot_parts.integer(1, kMaxSnapshotParts));
    }
    config.options.disabled_rules =
        read_rules(fields["rules_off"], raft::can_be_disabled, raft::Rule::CommitOnlyCurrentTerm);
    config.options.mistakes = read_mistakes(fields["mistakes"]);
    config.options.extensions = read_rules(fields["additions"], raft::is_extension, raft::Rule::BeginTermWithNoOp);
    if (config.options.extensions.contains(raft::Rule::ReadByLease) &&
        !config.options.extensions.contains(raft::Rule::DisregardCandidates)) {
        fields["additions"].reject("\"disregard_candidates\" as well: a lease depends on it");
    }
    if (const Field members = fields["members"].with_names(config.names); members.present()) {
        const int servers = config.options.nodes;
        const raft::NodeSet initial_members =
            read_nodes(members, servers, "the names of the initial members, such as \"ABC\", of ");
        if (initial_members != raft::NodeSet::first(servers)) config.options.initial_members = initial_members;
    }
    if (const Field spare = fields["spare_servers"]; spare.present()) {
        // The clients know every initial member, and all servers before it.
        const int known = std::bit_width(raft::initial_members(config.options).bits());
        config.spare_servers = static_cast<std::uint8_t>(spare.integer(0, config.options.nodes - known));
    }
    read_initial_state(fields, config);
    return config;
}

raft::NodeSet read_nodes(const Field& field, int nodes, std::string_view expected) {
    const std::string expected_with_names = std::string(expected) + expected_nodes(nodes, field.names());
    const auto parsed = find_nodes(field.name(expected_with_names), nodes, field.names());
    if (!parsed) field.reject(expected_with_names);
    return parsed.value_or(raft::NodeSet());
}

Json node_count_or_names_json(const sim::Config& config) {
    if (config.names.are_letters() || config.imported) return config.options.nodes;
    Json names = Json::array();
    for (raft::NodeId node = 0; node < config.options.nodes; ++node)
        names.push_back(config.names.of(node));
    return names;
}

Json mistakes_json(raft::MistakeSet mistakes) {
    Json list = Json::array();
    for (const raft::MistakeInfo& mistake : raft::kMistakes) {
        if (mistakes.contains(mistake.mistake)) list.push_back(mistake.id);
    }
    return list;
}

Json rules_json(raft::RuleSet rules) {
    Json list = Json::array();
    for (const raft::RuleInfo& rule : raft::kAllRules) {
        if (rules.contains(rule.rule)) list.push_back(rule.id);
    }
    return list;
}

} // namespace file::inline abi
