#include "raft/file/scenario/input_json.h"

#include <algorithm>
#include <array>
#include <limits>
#include <span>
#include <utility>

#include <nlohmann/json.hpp>

#include "raft/core/join.h"
#include "raft/file/scenario/config_json.h"
#include "raft/file/scenario/format.h"
#include "raft/file/scenario/input_groups.h"
#include "raft/file/scenario/scenario.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/input_fields.h"
#include "raft/sim/input_group.h"
#include "raft/sim/trace.h"

namespace file::inline abi {

// --- Reading one input ---

namespace {

using raft::NodeId;

constexpr std::string_view kOtherNode = "a node other than \"from\"";
constexpr std::string_view kSameAsClusterName = "cluster";

struct ParsedInput {
    sim::TimedInput input;
    TimingChange timing; // for a "timing" input, whose full timing is only known once the inputs are sorted
};

// Assigns the nodes named by one element of "groups" to group `number`. A node that is already in a group is a problem.
void read_group(const Field& field, int nodes, std::uint8_t number, sim::Partition& partition,
                raft::NodeSet& assigned) {
    const std::string expected = "the names of one group's nodes, such as \"AB\"";
    const std::string names = field.name(expected);
    if (names.empty()) return field.reject(expected);
    const auto group = find_nodes(names, nodes, field.names());
    // A text that is not a group is read letter by letter, to find what is wrong with it.
    for (const char name : group ? raft::names_of(*group) : names) {
        const auto node = node_named(std::string_view(&name, 1), nodes);
        if (!node) return field.reject("only nodes, " + expected_nodes(nodes, field.names()));
        if (assigned.contains(*node)) {
            return field.problem().add(field.path(),
                                       field.names().of(*node) + " appears twice, expected each node in one group");
        }
        assigned.insert(*node);
        partition.group[*node] = number;
    }
}

// Renumbers the groups in the order of their first nodes, so that equal partitions compare equal.
void renumber_groups(sim::Partition& partition, int nodes) {
    const auto old = partition.group;
    std::uint8_t next = 0;
    for (int node = 0; node < nodes; ++node) {
        const auto i = static_cast<std::size_t>(node);
        const auto first = static_cast<std::size_t>(std::find(old.begin(), old.begin() + node, old[i]) - old.begin());
        const bool starts_group = first == i;
        partition.group[i] = starts_group ? next++ : partition.group[first];
    }
}

// Reads the groups of a partition. Each node that is not listed forms its own group.
void read_groups(const Field& field, int nodes, sim::Partition& partition) {
    raft::NodeSet assigned;
    constexpr std::string_view kExpected = "a list of groups such as [\"AB\", \"CDE\"]";
    const std::size_t count = field.list(kExpected).size();
    std::uint8_t number = 1;
    for (std::size_t i = 0; i < count && !field.problem().found(); ++i)
        read_group(field.element(i), nodes, number++, partition, assigned);
    for (std::size_t node = 0; node < static_cast<std::size_t>(nodes); ++node) {
        if (!assigned.contains(static_cast<NodeId>(node))) partition.group[node] = number++;
    }
    renumber_groups(partition, nodes);
}

// Reads one field of an input. The field's C++ type selects its syntax and its limits.
struct ReadField {
    const Fields& fields;
    int nodes;

    // Only an input for single links or for one node may give a duration as "cluster".
    bool follows_cluster(std::string_view name) const {
        const bool is_for_part = fields["from"].present() || fields["to"].present() || fields["node"].present();
        const auto* word = fields[name].present() ? std::get_if<std::string>(&fields[name].value()->value) : nullptr;
        return is_for_part && word != nullptr && is_same_name(*word, kSameAsClusterName);
    }

    void operator()(std::string_view name, NodeId& node) const {
        const Field field = fields[name];
        const std::string expected = "\"leader\" or a node, " + expected_nodes(nodes, field.names());
        const std::string text = field.name(expected);
        const auto named = find_node(text, nodes, field.names());
        if (!named && text != "leader") return field.reject(expected);
        node = named.value_or(sim::kTheLeader);
    }
    void operator()(std::string_view name, std::optional<NodeId>& node) const {
        if (fields[name].present()) (*this)(name, node.emplace());
    }
    void operator()(std::string_view name, sim::NodeOrLeader<std::optional<NodeId>> to) const {
        NodeId node = 0;
        (*this)(name, node);
        if (node != sim::kTheLeader) to.node = node;
    }
    void operator()(std::string_view name, bool& value) const {
        if (fields[name].present()) value = fields[name].boolean();
    }
    void operator()(std::string_view name, int& percent) const {
        percent = static_cast<int>(fields[name].integer(0, 100));
    }
    template <class Integer>
    void operator()(std::string_view name, sim::Bounded<Integer> bounded) const {
        if (bounded.is_optional && !fields[name].present()) return;
        bounded.number = static_cast<Integer>(fields[name].integer(bounded.min, bounded.max));
    }
    void operator()(std::string_view name, std::uint16_t& per_second) const {
        per_second = static_cast<std::uint16_t>(fields[name].integer(0, sim::kMaxLoadRate));
    }
    void operator()(std::string_view name, sim::MessageSelector& message) const {
        if (!fields["from"].present() && !fields["to"].present()) {
            message = fields[name].unsigned_integer(1, sim::kMaxMessageId);
            return;
        }
        if (fields[name].present())
            fields[name].reject(R"(either a message's number or "from" and "to", but not both)");
        auto& [from, to] = message.emplace<sim::OldestOnLink>();
        (*this)("from", from);
        (*this)("to", to);
        if (from == to) fields["to"].reject(kOtherNode);
    }
    void operator()(std::string_view name, sim::Time& time) const { time = fields[name].time(1, sim::kMaxTiming); }
    void operator()(std::string_view name, raft::ClientId& client) const {
        client = static_cast<raft::ClientId>(fields[name].integer(1, sim::kMaxClientId));
    }
    void operator()(std::string_view name, raft::Command& command) const {
        const auto parsed = parse_typed_command(fields[name].text(kCommandForms));
        if (!parsed) fields[name].reject(kCommandForms);
        command = parsed.value_or(raft::Command{});
    }
    void operator()(std::string_view name, raft::NodeSet& set) const {
        set = read_nodes(fields[name], nodes, "the names of the members, such as \"ABC\", of ");
    }
    void operator()(std::string_view name, sim::TimeMode& time_mode) const { time_mode = read_time_mode(fields[name]); }
    void operator()(std::string_view name, sim::StorageFault& fault) const {
        constexpr std::string_view kExpected = R"("empty_disk", "lost_vote" or "lost_entry")";
        if (!fields[name].present()) return;
        const auto named = raft::value_named<sim::StorageFault>(sim::kStorageFaultNames, fields[name].name(kExpected));
        if (!named) return fields[name].reject(kExpected);
        fault = *named;
    }
    void operator()(std::string_view name, sim::DurationOrCluster<std::optional<sim::Range>> range) const {
        if (!follows_cluster(name)) range.duration = fields[name].range(range.min, sim::kMaxTiming);
    }
    void operator()(std::string_view name, sim::DurationOrCluster<std::optional<sim::Time>> time) const {
        if (!follows_cluster(name)) time.duration = fields[name].time(time.min, sim::kMaxTiming);
    }
    void operator()(std::string_view name, std::array<std::uint8_t, raft::kMaxNodes>& group) const {
        sim::Partition partition;
        read_groups(fields[name], nodes, partition);
        group = partition.group;
    }
};

// What differs between the inputs of scenarios, of their older formats, and of the steps of lessons.
struct InputSyntax {
    int format = 1; // the file's version (format.h)
    std::string_view time_key = "at";
};

// Records a problem for a key that is neither in `own_keys` nor common to all inputs.
void allow_input_keys(const Fields& fields, std::span<const std::string_view> own_keys, InputSyntax syntax) {
    std::vector<std::string_view> keys{syntax.time_key, "do"};
    keys.insert(keys.end(), own_keys.begin(), own_keys.end());
    if (syntax.format > 1) keys.push_back(kSameAction);
    fields.allow_only(keys);
}

// The keys of an input of this kind.
template <class InputType>
std::vector<std::string_view> keys_of() {
    std::vector<std::string_view> keys;
    InputType input{};
    sim::each_field(input, [&](std::string_view name, const auto&) { keys.push_back(name); });
    if constexpr (requires { input.message; }) keys.insert(keys.begin() + 1, {"from", "to"}); // in place of the number
    return keys;
}

template <class InputType>
sim::Input read_input_of_kind(const Fields& fields, int nodes, InputSyntax syntax) {
    static const std::vector<std::string_view> kKeys = keys_of<InputType>();
    allow_input_keys(fields, kKeys, syntax);
    InputType input{};
    sim::each_field(input, ReadField{fields, nodes});
    if constexpr (requires { input.from == input.to; }) {
        // In some kinds of input, both nodes are optional. Two missing nodes compare equal, but are allowed.
        if (std::optional(input.from) == std::optional(input.to) && fields["to"].present())
            fields["to"].reject(kOtherNode);
    }
    if constexpr (std::is_same_v<InputType, sim::Restart>) {
        if (fields["count"].present() && input.fault != sim::StorageFault::LostEntry)
            fields["count"].reject(R"(a count only with "fault": "lost_entry")");
    }
    return input;
}

// Accepts the timing keys either directly in the input or nested in a "timing" object.
TimingChange read_timing_input(const Fields& fields, InputSyntax syntax) {
    if (const Field nested = fields["timing"]; nested.present()) {
        allow_input_keys(fields, std::array<std::string_view, 1>{"timing"}, syntax);
        const Fields inner(nested);
        inner.allow_only(kTimingKeys);
        return read_timing(inner);
    }
    std::vector<std::string_view> keys{"timing", "node"};
    keys.insert(keys.end(), kTimingKeys.begin(), kTimingKeys.end());
    allow_input_keys(fields, keys, syntax);
    return read_timing(fields);
}

// Reads a "timing" input that has a "node".
sim::Input read_own_timing(const Fields& fields, int nodes, InputSyntax syntax) {
    allow_input_keys(fields, std::array<std::string_view, 3>{"node", "election_ms", "disk_ms"}, syntax);
    const Field disk = fields["disk_ms"];
    if (!disk.present()) return read_input_of_kind<sim::SetOwnTimeout>(fields, nodes, syntax);
    if (fields["election_ms"].present())
        disk.reject(R"(a separate input, because this one sets the node's "election_ms")");
    return read_input_of_kind<sim::SetOwnDiskTime>(fields, nodes, syntax);
}

std::string expected_input_names() {
    std::vector<std::string_view> names;
    sim::any_input_kind([&]<class InputType>(const InputType*) {
        constexpr std::string_view kName = sim::InputSchema<InputType>::kName;
        if (std::ranges::count(names, kName) == 0) names.push_back(kName);
        return false; // go on to the next kind
    });
    return "one of " + raft::join(names, ", ");
}

// Problems are recorded through the field; the result is then meaningless.
ParsedInput read_input(const Field& field, int nodes, InputSyntax syntax) {
    const Fields fields(field);
    ParsedInput parsed;
    const Field kind = fields["do"];
    // The list of expected names is built only for an error, because that takes longer than reading the input.
    const bool is_text = kind.present() && std::holds_alternative<std::string>(kind.value()->value);
    const std::string name = is_text ? kind.name({}) : std::string();
    const auto read_if_named = [&]<class InputType>(const InputType*) {
        if (name != sim::InputSchema<InputType>::kName) return false;
        if constexpr (std::is_same_v<InputType, sim::SetTiming>) {
            parsed.timing = read_timing_input(fields, syntax);
            parsed.input.input = sim::SetTiming{};
        } else {
            parsed.input.input = read_input_of_kind<InputType>(fields, nodes, syntax);
        }
        return true;
    };
    if (name == sim::InputSchema<sim::SetTiming>::kName && fields["node"].present()) {
        parsed.input.input = read_own_timing(fields, nodes, syntax);
    } else if (!sim::any_input_kind(read_if_named)) {
        kind.reject(expected_input_names());
    }
    parsed.input.at = fields[syntax.time_key].time(0, sim::kLatest);
    if (fields[kSameAction].present()) parsed.input.same_action = fields[kSameAction].boolean();
    return parsed;
}

} // namespace

// --- Writing one input ---

namespace {

// Writes each group as a string of node names, in the order of their first nodes.
Json groups_json(const std::array<std::uint8_t, raft::kMaxNodes>& group, int nodes) {
    Json groups = Json::array();
    std::array<bool, raft::kMaxNodes> written{};
    const auto count = static_cast<std::size_t>(nodes);
    for (std::size_t first = 0; first < count; ++first) {
        if (written[first]) continue;
        std::string names;
        for (std::size_t node = first; node < count; ++node) {
            if (group[node] != group[first]) continue;
            names += raft::name_of(static_cast<raft::NodeId>(node));
            written[node] = true;
        }
        groups.push_back(names);
    }
    return groups;
}

struct AddInputField {
    Json& object;
    int nodes;
    bool default_flag; // the value of a Boolean field that is not written

    void operator()(std::string_view name, raft::NodeId node) const {
        object.emplace(name, node == sim::kTheLeader ? Json("leader") : node_json(node));
    }
    void operator()(std::string_view name, const std::optional<raft::NodeId>& node) const {
        if (node) (*this)(name, *node);
    }
    template <class MaybeNode>
    void operator()(std::string_view name, sim::NodeOrLeader<MaybeNode> to) const {
        (*this)(name, to.node.value_or(sim::kTheLeader));
    }
    template <class Integer>
    void operator()(std::string_view name, sim::Bounded<Integer> bounded) const {
        if (!bounded.is_optional || std::cmp_not_equal(bounded.number, bounded.min))
            object.emplace(name, bounded.number);
    }
    void operator()(std::string_view name, raft::NodeSet set) const { object.emplace(name, names_of(set)); }
    void operator()(std::string_view name, const sim::MessageSelector& message) const {
        if (const auto* link = std::get_if<sim::OldestOnLink>(&message)) {
            (*this)("from", link->from);
            (*this)("to", link->to);
        } else {
            object.emplace(name, std::get<sim::MessageId>(message));
        }
    }
    void operator()(std::string_view name, bool value) const {
        if (value != default_flag) object.emplace(name, value);
    }
    void operator()(std::string_view name, const std::array<std::uint8_t, raft::kMaxNodes>& group) const {
        object.emplace(name, groups_json(group, nodes));
    }
    void operator()(std::string_view name, const raft::Command& command) const {
        object.emplace(name, write_command(command));
    }
    void operator()(std::string_view name, const sim::Range& range) const { object.emplace(name, range_json(range)); }
    template <class MaybeDuration>
    void operator()(std::string_view name, sim::DurationOrCluster<MaybeDuration> field) const {
        if (field.duration) {
            (*this)(name, *field.duration);
        } else {
            object.emplace(name, kSameAsClusterName);
        }
    }
    void operator()(std::string_view, const sim::Timing& timing) const { add_complete_timing(object, timing); }
    void operator()(std::string_view name, const sim::Time& time) const { object.emplace(name, time_json(time)); }
    void operator()(std::string_view name, sim::TimeMode time_mode) const { object.emplace(name, name_of(time_mode)); }
    void operator()(std::string_view name, sim::StorageFault fault) const {
        if (fault != sim::StorageFault::None) object.emplace(name, sim::name_of(fault));
    }
    void operator()(std::string_view name, const std::integral auto& number) const { object.emplace(name, number); }
};

} // namespace

void add_input_fields(Json& object, const sim::Input& input, int nodes) {
    const bool is_one_way_by_default =
        std::holds_alternative<sim::Loss>(input) || std::holds_alternative<sim::Latency>(input);
    const AddInputField add{object, nodes, !is_one_way_by_default};
    std::visit([&](const auto& kind) { sim::each_field(kind, add); }, input);
}

std::string write_input(const sim::TimedInput& input, int nodes) {
    Json object{{"at", time_json(input.at)}, {"do", sim::name_of(input.input)}};
    add_input_fields(object, input.input, nodes);
    if (input.same_action) object.emplace(kSameAction, true);
    return one_line(object);
}

// --- Lists of inputs ---

namespace {

// Fills in the settings that each "timing" input omits, from the timing in effect before it.
void complete_timings(std::vector<ParsedInput>& inputs, sim::Timing& timing) {
    for (ParsedInput& parsed : inputs) {
        if (auto* input = std::get_if<sim::SetTiming>(&parsed.input.input))
            input->timing = parsed.timing.applied_to(timing);
        sim::update_timing(parsed.input.input, timing);
    }
}

std::vector<sim::TimedInput> sort_and_complete(std::vector<ParsedInput>&& parsed, sim::Timing& current_timing) {
    std::ranges::stable_sort(parsed, {}, [](const ParsedInput& input) { return input.input.at; });
    complete_timings(parsed, current_timing);
    std::vector<sim::TimedInput> inputs;
    inputs.reserve(parsed.size());
    for (ParsedInput& input : parsed)
        inputs.push_back(input.input);
    return inputs;
}

ParsedInput read_relative_input(const Field& field, int nodes) {
    const Fields fields(field);
    fields["after"].time(0, sim::kLatest);
    if (fields["at"].present()) fields["at"].reject("\"after\", a time since the step's start");
    return read_input(field, nodes, {kLessonFormat, "after"});
}

// The inputs of a group must be adjacent and have the same time.
void check_input_group(const std::vector<ParsedInput>& parsed, const Field& last_element) {
    const sim::TimedInput& input = parsed.back().input;
    if (!input.same_action) return;
    const bool has_time_of_previous = parsed.size() > 1 && parsed[parsed.size() - 2].input.at == input.at;
    if (has_time_of_previous) return;
    Fields(last_element)[kSameAction].reject("a preceding input with the same time");
}

template <class Read>
std::vector<sim::TimedInput> read_input_list(const Field& list, sim::Timing& current_timing, int format,
                                             const Read& read_element) {
    if (!list.present()) return {};
    const std::size_t count = list.list("a list of inputs").size();
    std::vector<ParsedInput> parsed;
    for (std::size_t i = 0; i < count && !list.problem().found(); ++i) {
        parsed.push_back(read_element(list.element(i)));
        check_input_group(parsed, list.element(i));
        list.problem().end_part();
    }
    std::vector<sim::TimedInput> inputs = sort_and_complete(std::move(parsed), current_timing);
    if (format == 1) guess_input_groups(inputs);
    return inputs;
}

} // namespace

std::vector<sim::TimedInput> read_inputs(const Field& list, int nodes, sim::Timing& current_timing, int format) {
    return read_input_list(list, current_timing, format,
                           [&](const Field& field) { return read_input(field, nodes, {format}); });
}

std::vector<sim::TimedInput> read_relative_inputs(const Field& list, int nodes, sim::Timing& current_timing) {
    return read_input_list(list, current_timing, kLessonFormat,
                           [nodes](const Field& field) { return read_relative_input(field, nodes); });
}

} // namespace file::inline abi
