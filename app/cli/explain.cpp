#include "app/cli/explain.h"

#include <algorithm>

#include "app/cli/command_line.h"
#include "app/cli/language.h"
#include "app/cli/report.h"
#include "app/cli/why_report.h"
#include "app/files/open_document.h"
#include "app/text/short_text.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"

namespace app {
namespace {

// The subject of a claim. Defaults: the leader, its newest entry, a candidate, and a waiting client.
struct ClaimSubject {
    const sim::World& world;
    const ExplainOptions& options;

    raft::NodeId node() const { return options.node.value_or(sim::leader_even_if_paused(world).value_or(0)); }
    raft::Index entry() const {
        if (options.entry) return *options.entry;
        return node() < world.servers.size() ? sim::log_of(world.servers[node()]).last_index() : 0;
    }
    raft::NodeId candidate() const {
        if (options.candidate) return *options.candidate;
        const auto is_candidate = [](const sim::Server& server) {
            return server.up && server.node.role == raft::Role::Candidate;
        };
        const auto found = std::ranges::find_if(world.servers, is_candidate);
        return found == world.servers.end() ? raft::kNobody : found->node.id;
    }
    raft::ClientId client() const {
        if (options.client) return *options.client;
        const auto waiting = std::ranges::find(world.clients, sim::Client::State::Waiting, &sim::Client::state);
        return waiting != world.clients.end() ? waiting->id : world.clients.empty() ? 0 : world.clients.front().id;
    }
};

// A claim about a leader of an old term that has not stepped down, if there is one.
std::optional<why::Claim> old_leader_claim(const sim::World& world) {
    for (const sim::Server& server : world.servers) {
        const why::Claim claim = why::HasSteppedDown{server.node.id};
        if (why::is_applicable(claim, world) && !why::is_true(claim, world)) return claim;
    }
    return std::nullopt;
}

} // namespace

int explain_run(const ExplainOptions& options) {
    const auto loaded_languages = languages_with(options.language);
    if (const int* code = std::get_if<int>(&loaded_languages)) return *code;
    const Language& language = *std::get<Languages>(loaded_languages).find(options.language);
    auto loaded = load_scenario(options.file);
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(options.file, *problem);
    Session session(std::get<file::Scenario>(loaded));
    session.set_max_events(kMaxCommandEvents);
    session.set_playing(false);
    session.apply(GoTo{options.at});
    while (session.goal())
        session.tick(0);
    // Time may also end early without the event limit being reached: in manual mode, and in an imported trace.
    if (session.now() < options.at && session.run().full()) return report_event_limit("--at");

    if (options.node && *options.node >= session.world().node_count()) {
        return report_bad_usage("--node", "is not in this cluster of " + std::to_string(session.world().node_count()) +
                                              ", expected one of its nodes");
    }
    std::optional<why::Claim> claim;
    if (options.why_not) {
        const ClaimSubject subject{session.world(), options};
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
        if (!sim::Capabilities(session.world()).knows_all_events()) {
            return report_bad_usage("--why-not", "asks for more than the file tells at " + seconds_text(options.at) +
                                                     ", expected a question about terms, votes or logs that it tells");
        }
        const bool needs_rules =
            std::holds_alternative<why::IsSafe>(*claim) || std::holds_alternative<why::SurvivesFailure>(*claim);
        if (needs_rules && !session.world().config.options.disabled_rules.empty()) {
            return report_bad_usage("--why-not",
                                    "asks what Raft promises, but a rule is switched off and it promises "
                                    "nothing, expected another question");
        }
        if (std::holds_alternative<why::HasVote>(*claim)) {
            return report_bad_usage(
                "--why-not",
                "asks about a server that is to join, but no leader of a present term is asked for that at " +
                    seconds_text(options.at) + ", expected another node or moment");
        }
        if (std::holds_alternative<why::Arrives>(*claim)) {
            return report_bad_usage("--why-not", "asks about a message that is not on its way at " +
                                                     seconds_text(options.at) +
                                                     " (it has arrived, is lost, or is not sent yet), expected one "
                                                     "that `run --state` lists under messages");
        }
        const bool about_old_leader = std::holds_alternative<why::HasSteppedDown>(*claim);
        if (about_old_leader || std::holds_alternative<why::HasLeadersLog>(*claim)) {
            return report_bad_usage(
                "--why-not",
                std::string(about_old_leader
                                ? "asks about a leader of an old term, but there is none"
                                : "asks about the log of the leader, but no node leads a term that is not over") +
                    " at " + seconds_text(options.at) + ", expected another question or moment");
        }
        return report_bad_usage("--why-not",
                                "speaks of something that is not there at " + seconds_text(options.at) +
                                    ", expected a running node, or an entry, client or message of that moment");
    }
    std::optional<render::Target> selected;
    if (options.node) selected = render::NodeTarget{*options.node};
    return print(text_of(why_report(session, claim, selected, language), language.catalog), kExitSuccess);
}

} // namespace app
