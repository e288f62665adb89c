#include "app/practice/setup_form.h"

#include <charconv>

#include "app/practice/assumed_cluster.h"
#include "raft/file/text/name_text.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/disk_check.h"
#include "raft/sim/presets.h"
#include "render/scene/format.h"

namespace app {
namespace {

std::string name_problem_key(file::NameProblem problem) {
    using enum file::NameProblem;
    switch (problem) {
        case NoLetter: return "situation.name_without_letter";
        case TooLong: return "situation.name_too_long";
        case Character: return "situation.name_with_sign";
        case Letters: return "situation.name_is_letter";
        case Keyword: return "situation.name_is_keyword";
        case Repeated: break;
    }
    return "situation.name_repeated";
}

class SetupReader {
  public:
    explicit SetupReader(const SetupForm& form) : form_(form) {}

    std::variant<Setup, SetupProblem> read() && {
        sim::Config& config = setup_.scenario.config;
        config = form_.base.config;
        config.options.nodes = static_cast<std::uint8_t>(form_.node_count);
        config.names = form_.names();
        setup_.cluster.assumed_entries = form_.assumed_entries;
        check_names();
        for (raft::NodeId node = 0; node < form_.node_count; ++node)
            read_node(node);
        if (const auto delay = read_duration(form_.delay, Field::Delay, {})) config.timing.latency = *delay;
        for (const auto& [ends, link] : form_.links) {
            if (ends.second < form_.node_count) read_link(ends, link);
        }
        if (form_.base.loss_percent > 0) add_input(sim::Loss{form_.base.loss_percent, {}, {}});
        if (problem_) return *problem_;
        setup_.state = state_of(setup_.cluster);
        fill_initial_state();
        return std::move(setup_);
    }

  private:
    using Field = SetupProblem::Field;

    void fail(Field field, NodePair nodes, Notice notice) {
        if (!problem_) problem_ = SetupProblem{field, nodes.first, nodes.second, std::move(notice)};
    }

    // All inputs form one action, and so one row of the events.
    void add_input(const sim::Input& input) {
        std::vector<sim::TimedInput>& inputs = setup_.scenario.inputs;
        inputs.push_back({.at = 0, .input = input, .same_action = !inputs.empty()});
    }

    void check_names() {
        std::vector<std::string> earlier;
        for (raft::NodeId node = 0; node < form_.node_count; ++node) {
            const std::string name = setup_.scenario.config.names.of(node);
            if (const auto problem = file::find_name_problem(name, earlier))
                fail(Field::Name, {node, 0}, {.key = name_problem_key(*problem), .values = {}});
            earlier.push_back(name);
        }
    }

    std::optional<sim::Range> read_duration(const std::string& text, Field field, NodePair nodes) {
        if (file::normalize_text(text).empty()) return std::nullopt;
        const sim::Time min = field == Field::Timeout ? sim::kMillisecond : 0;
        const std::optional<sim::Range> range = parse_duration(text, min);
        if (!range) fail(field, nodes, {.key = "situation.bad_time", .values = {{"min", render::milliseconds(min)}}});
        return range;
    }

    // Returns nullopt for an empty text.
    std::optional<std::uint64_t> read_number(const std::string& typed, std::uint64_t max, Field field,
                                             raft::NodeId node) {
        const std::string text = file::normalize_text(typed);
        if (text.empty()) return std::nullopt;
        std::uint64_t number = 0;
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
        if (error != std::errc{} || end != text.data() + text.size() || number > max) {
            fail(field, {node, 0},
                 {.key = field == Field::Term ? "situation.bad_term" : "situation.bad_commit_index", .values = {}});
        }
        return number;
    }

    void read_node(raft::NodeId node) {
        const NodeForm& fields = form_.nodes[node];
        practice::LogRow& row = setup_.cluster.logs.emplace_back();
        const std::optional<practice::TypedLogs> log = read_log_field(fields.log);
        if (!log) return fail(Field::Log, {node, 0}, {.key = "situation.bad_log", .values = {}});
        row = {.terms = log->logs[0].terms,
               .current_term = read_number(fields.term, practice::kMaxTerm, Field::Term, node),
               .is_down = !fields.is_up};
        row.terms.insert(row.terms.begin(), static_cast<std::size_t>(form_.assumed_entries), 1);
        setup_.cluster.commands.push_back(log->commands[0]);
        const bool is_leader = fields.is_leader && fields.is_up;
        if (is_leader && !setup_.cluster.leader) setup_.cluster.leader = node;
        constexpr raft::Index kMaxIndex = practice::kMaxFirstIndex + practice::kMaxEntries;
        setup_.cluster.states.push_back(
            {is_leader, read_number(fields.commit_index, kMaxIndex, Field::CommitIndex, node)});
        if (const auto timeout = read_duration(fields.timeout, Field::Timeout, {node, 0}))
            add_input(sim::SetOwnTimeout{node, *timeout});
        if (!fields.is_up) add_input(sim::Kill{node});
    }

    void read_link(NodePair ends, const LinkForm& link) {
        const auto [a, b] = ends;
        if (const auto delay = read_duration(link.delay, Field::LinkDelay, ends))
            add_input(sim::Latency{*delay, a, b, /*both=*/true});
        if (!link.is_cut) return;
        add_input(sim::Cut{a, b});
        setup_.cluster.logs[a].cut_off_from.insert(b);
        setup_.cluster.logs[b].cut_off_from.insert(a);
    }

    void fill_initial_state() {
        sim::Config& config = setup_.scenario.config;
        sim::Config cluster = practice::cluster_in(setup_.state);
        config.disks = std::move(cluster.disks);
        config.initial_states = std::move(cluster.initial_states);
        practice::use_typed_commands(config, setup_.cluster);
        raft::NodeSet known_votes;
        for (raft::NodeId node = 0; node < form_.node_count; ++node) {
            const std::optional<raft::NodeId> vote = form_.nodes[node].vote;
            config.disks[node].voted_for = vote.value_or(raft::kNobody);
            if (vote) known_votes.insert(node);
        }
        sim::complete_votes(config, known_votes);
    }

    const SetupForm& form_;
    Setup setup_;
    std::optional<SetupProblem> problem_;
};

} // namespace

SetupForm::SetupForm(Cluster cluster) : base(std::move(cluster)), node_count(base.config.options.nodes) {
    sim::Timing& timing = base.config.timing;
    if (timing.latency == sim::Timing().latency) timing.latency = sim::kLatencyOfSetUp;
    if (timing.back_up == sim::Timing().back_up) timing.back_up = raft::BackUp::Decrement;
}

SetupForm SetupForm::with_base(Cluster cluster) const {
    SetupForm form = *this;
    form.base = SetupForm(std::move(cluster)).base;
    form.node_count = form.base.config.options.nodes;
    return form;
}

sim::NodeNames SetupForm::names() const {
    std::vector<std::string> given(node_count);
    for (std::size_t node = 0; node < node_count; ++node)
        given[node] = file::normalize_text(nodes[node].name);
    return sim::NodeNames(given);
}

void SetupForm::fill_from(const practice::TypedLogs& typed) {
    const sim::NodeNames typed_names = file::closest_names(typed.labels);
    node_count = typed.logs.size();
    assumed_entries = typed.assumed_entries;
    for (NodeForm& fields : nodes)
        fields = {.timeout = fields.timeout};
    for (raft::NodeId node = 0; node < node_count; ++node) {
        const practice::LogRow& row = typed.logs[node];
        const practice::Terms terms(row.terms.begin() + static_cast<std::ptrdiff_t>(assumed_entries), row.terms.end());
        NodeForm& fields = nodes[node];
        if (!typed.labels.empty()) fields.name = typed_names.of(node);
        if (!terms.empty()) fields.log = practice::write_entries(terms, typed.commands[node]);
        if (row.current_term) fields.term = std::to_string(*row.current_term);
        fields.is_up = !row.is_down;
        const practice::VolatileState& state = typed.states[node];
        fields.is_leader = state.is_leader;
        if (state.commit_index) fields.commit_index = std::to_string(*state.commit_index);
    }
}

std::variant<Setup, SetupProblem> read_setup_form(const SetupForm& form) {
    return SetupReader(form).read();
}

std::optional<practice::TypedLogs> read_log_field(const std::string& text) {
    auto parsed = practice::read_typed_logs("A: " + text);
    auto* typed = std::get_if<practice::TypedLogs>(&parsed);
    const bool has_only_entries = typed != nullptr && typed->logs == practice::Logs{{typed->logs[0].terms}} &&
                                  typed->labels.empty() && typed->ignored.empty() && typed->assumed_entries == 0 &&
                                  !practice::ClusterState{typed->logs, typed->states}.has_states();
    return has_only_entries ? std::optional(std::move(*typed)) : std::nullopt;
}

} // namespace app
