// `raftarium explain`: why something happened in a run, or why something did not happen.
#include <algorithm>

#include "app/cli/event_limit.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/cli/why_report.h"
#include "app/framework/text/short_text.h"
#include "app/play/files/open_document.h"
#include "raft/core/join.h"
#include "raft/file/text/name_text.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"

namespace app {
namespace {

struct ExplainOptions {
    std::string file;
    sim::Time at = 0;
    std::optional<std::size_t> why_not; // index in why::kClaimNames; nullopt: explain the newest event
    std::optional<std::string> node;
    std::optional<std::string> candidate;
    std::optional<raft::Index> entry;
    std::optional<raft::ClientId> client;
    std::optional<sim::MessageId> message;
    std::string language = "en"; // language code
    std::uint64_t max_events = kMaxHistoryEvents;
};

std::string claim_names() {
    return raft::join(why::kClaimNames, ", ");
}

std::size_t as_claim_index(const Argument& argument) {
    const auto* found = std::ranges::find(why::kClaimNames, argument.text);
    if (found == why::kClaimNames.end()) argument.reject("one of " + claim_names());
    return static_cast<std::size_t>(found - why::kClaimNames.begin());
}

// Returns nullopt if the option is not given.
std::optional<raft::NodeId> node_of_option(const char* option, const std::optional<std::string>& name,
                                           const sim::World& world) {
    if (!name) return std::nullopt;
    // What a trace calls a node comes first, even if the program shows another name for it.
    const sim::Capabilities capabilities(world);
    for (raft::NodeId node = 0; node < world.node_count() && !name->empty(); ++node) {
        if (*name == capabilities.original_name(node) || *name == capabilities.label(node)) return node;
    }
    const sim::NodeNames& names = world.config.names;
    if (const auto node = file::find_node(*name, raft::kMaxNodes, file::names_as_typed(names))) return node;
    throw OptionError{option, "is \"" + file::printable(*name) + "\", expected a node, " +
                                  file::expected_nodes(world.node_count(), names)};
}

// Clamps a number that is too large to an id that no client can have.
raft::ClientId as_client(const Argument& argument) {
    return static_cast<raft::ClientId>(std::min<std::uint64_t>(as_unsigned(argument), sim::kMaxClientId + 1));
}

// The subject of a claim. Defaults: the leader, its newest entry, a candidate, and a waiting client.
struct ClaimSubject {
    const sim::World& world;
    const ExplainOptions& options;
    std::optional<raft::NodeId> given_node = node_of_option("--node", options.node, world);
    std::optional<raft::NodeId> given_candidate = node_of_option("--candidate", options.candidate, world);

    raft::NodeId node() const { return given_node.value_or(sim::leader_even_if_paused(world).value_or(0)); }
    raft::Index entry() const {
        if (options.entry) return *options.entry;
        return node() < world.servers.size() ? sim::log_of(world.servers[node()]).last_index() : 0;
    }
    raft::NodeId candidate() const {
        if (given_candidate) return *given_candidate;
        const auto is_candidate = [](const sim::Server& server) {
            return server.up && server.node.role == raft::Role::Candidate;
        };
        const auto found = std::ranges::find_if(world.servers, is_candidate);
        return found == world.servers.end() ? raft::kNobody : found->node.id;
    }
    raft::ClientId client() const {
        if (options.client) return *options.client;
        const auto waiting = std::ranges::find(world.clients, sim::Client::State::Waiting, &sim::Client::state);
        if (waiting != world.clients.end()) return waiting->id;
        return world.clients.empty() ? 0 : world.clients.front().id;
    }
};

// Returns the claim that a leader of an old term has stepped down, for the first such leader that has not. Returns
// nullopt if there is none.
std::optional<why::Claim> old_leader_claim(const sim::World& world) {
    for (const sim::Server& server : world.servers) {
        const why::Claim claim = why::HasSteppedDown{server.node.id};
        if (why::is_applicable(claim, world) && !why::is_true(claim, world)) return claim;
    }
    return std::nullopt;
}

// Plays the session up to --at. It may stop earlier in manual mode, or at the end of an imported trace.
void seek(Session& session, const ExplainOptions& options) {
    session.set_max_events(history::Run::kUnlimited);
    session.set_playing(false);
    // A trace moves the lines of time 0 to the first microsecond.
    session.apply(
        GoTo{sim::Capabilities(session.world()).can_simulate() ? options.at : std::max<sim::Time>(options.at, 1)});
    const sim::Time goal = session.seek_target().value_or(session.now());
    const sim::InputSequence inputs = session.run().inputs(session.branch());
    EventLimit limit("--at", options.max_events);
    while (true) {
        limit.check(session.history().newest(), inputs, goal);
        if (!session.seek_target()) return;
        show_playing(session.now(), goal);
        session.tick(0); // continues the seek
    }
}

// Returns the error message for a question that cannot be asked about this world.
std::string inapplicable_claim_message(const why::Claim& claim, const sim::World& world, sim::Time at) {
    const std::string moment = seconds_text(at);
    if (!sim::Capabilities(world).knows_all_events()) {
        return "asks for more than the trace reports at " + moment +
               ", expected a question about the terms, votes or logs that it reports";
    }
    const bool needs_rules =
        std::holds_alternative<why::IsSafe>(claim) || std::holds_alternative<why::SurvivesFailure>(claim);
    if (needs_rules && !world.config.options.is_correct_raft()) {
        return "asks about a guarantee of Raft, which does not apply with a disabled rule, "
               "a mistake or a disk that has lost data, expected another question";
    }
    if (std::holds_alternative<why::HasVote>(claim)) {
        return "has_vote needs a current leader, and a node that is a member or is being added, "
               "which is not the case at " +
               moment + ", expected another node or moment";
    }
    if (std::holds_alternative<why::Arrives>(claim)) {
        return "asks about a message that is not in flight at " + moment +
               " (it has arrived, was lost, or is not sent yet), expected one that `run --state` lists under messages";
    }
    if (std::holds_alternative<why::HasSteppedDown>(claim)) {
        return "asks about a leader of an old term, but there is none at " + moment +
               ", expected another question or moment";
    }
    if (std::holds_alternative<why::HasLeadersLog>(claim)) {
        return "asks about the leader's log, but there is no current leader at " + moment +
               ", expected another question or moment";
    }
    return "refers to something that does not exist at " + moment +
           ", expected a node that is up, or an entry, client or message that exists then";
}

int explain_run(const ExplainOptions& options) {
    const auto loaded_languages = load_languages_requiring(options.language);
    if (const int* code = std::get_if<int>(&loaded_languages)) return *code;
    show_reading(options.file);
    auto loaded = load_scenario(options.file);
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(options.file, *problem);
    report_notes(options.file, std::get<file::Scenario>(loaded).config);
    Session session(std::get<file::Scenario>(loaded));
    const Language& language =
        std::get<Languages>(loaded_languages).get(options.language, session.world().config.names);
    seek(session, options);
    show_progress("explaining");

    const ClaimSubject subject{session.world(), options};
    if (subject.node() >= session.world().node_count()) {
        return report_bad_usage("--node", "is not in this cluster of " + std::to_string(session.world().node_count()) +
                                              ", expected one of its nodes");
    }
    std::optional<why::Claim> claim;
    if (options.why_not) {
        claim = why::make_claim(*options.why_not, {.node = subject.node(),
                                                   .candidate = subject.candidate(),
                                                   .index = subject.entry(),
                                                   .client = subject.client(),
                                                   .message = options.message.value_or(0)});
    }
    if (claim && !options.node && std::holds_alternative<why::HasSteppedDown>(*claim)) {
        claim = old_leader_claim(session.world()).value_or(*claim);
    }
    if (claim && !why::is_applicable(*claim, session.world())) {
        return report_bad_usage("--why-not", inapplicable_claim_message(*claim, session.world(), options.at));
    }
    std::optional<render::Target> selected;
    if (options.node) selected = render::NodeTarget{subject.node()};
    return print(text_of(why_report(session, claim, selected, language), language.catalog), kExitSuccess);
}

} // namespace

void add_explain(Subcommand& program) {
    Subcommand& command = program.add_subcommand("explain", "Explain why something happened in a run, or why not",
                                                 {{kExitSuccess, "the question was answered"}});
    auto& options = command.make_options<ExplainOptions>();
    command.parser().add_option("FILE", options.file, "A scenario or a trace; - is standard input")->required();
    command.option("--at", "MS", "The moment, in simulated ms", options.at, as_time)->required();
    command.option("--why-not", "WHAT",
                   "Explain why this is not true: " + claim_names() + " (default: explain the latest event)",
                   options.why_not, as_claim_index);
    command.option("--node", "NODE", "The node to ask about (default: the leader)", options.node);
    command.option("--entry", "N", "The log entry to ask about (default: the last)", options.entry, as_unsigned);
    command.option("--candidate", "NODE", "The candidate, for --why-not voted", options.candidate);
    command.option("--client", "N", "The client, for --why-not answered", options.client, as_client);
    command.option("--message", "N", "The message number, for --why-not arrived", options.message, as_unsigned);
    command.option("--lang", "LANG", "en, zh … (default: en)", options.language);
    add_max_events_option(command, options.max_events);
    command.set_handler([&](const MediaBackend&) { return explain_run(options); });
}

} // namespace app
