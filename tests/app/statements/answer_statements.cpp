// The questions "why not?", their outcomes, the changes that help, and inputs without effect.
#include "tests/app/statements/answer_statements.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "app/framework/text/short_text.h"
#include "app/play/text/why_not_text.h"
#include "raft/sim/choices.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/present_reasons.h"
#include "tests/app/statements/flaw_effects.h"
#include "tests/why/answers/all_claims.h"

namespace app_tests::statements {
namespace {

using raft::NodeId;
using raft::Role;

// Decides whether a claim holds in `world`. The question was put in `asked`, which may belong to another branch.
struct Holds {
    const sim::World& asked;
    const sim::World& world;

    const raft::Node& node(NodeId id) const { return world.servers[id].node; }
    bool leads(NodeId id) const { return world.servers[id].up && node(id).role == Role::Leader; }
    // Returns whether the node's log has the entry at or before `up_to`. `index` is the entry's index in `asked`.
    // In another branch, a client's entry may have another index. But if one of the two rules below is disabled, it may
    // be at several indexes, and then its index must match too.
    bool has_entry(NodeId id, raft::Index up_to, const raft::Entry& entry, raft::Index index) const {
        const raft::Log& log = node(id).log;
        const bool by_index =
            entry.client == 0 || world.config.options.disabled_rules.has_any(
                                     {raft::Rule::AppendRequestOnce, raft::Rule::AppendOnlyIfPreviousMatches});
        for (raft::Index i = 1; i <= std::min(up_to, log.last_index()); ++i) {
            if (log.at(i) == entry && (!by_index || i == index)) return true;
        }
        return false;
    }
    const raft::Entry& asked_entry(NodeId id, raft::Index index) const {
        return sim::log_of(asked.servers[id]).at(index);
    }
    bool any_node(auto matches) const {
        return std::ranges::any_of(world.servers, [&](const sim::Server& server) { return matches(server.node.id); });
    }

    // Returns whether the node leads and no leader has a later term. In correct Raft, it also needs a majority that has
    // not moved on to a later term.
    bool is_current_leader(NodeId id) const {
        const bool is_newest =
            !any_node([&](NodeId other) { return leads(other) && node(other).current_term > node(id).current_term; });
        raft::NodeSet not_in_later_term;
        for (const sim::Server& server : world.servers) {
            if (server.node.current_term <= node(id).current_term) not_in_later_term.insert(server.node.id);
        }
        return leads(id) && is_newest &&
               (node(id).configuration.quorum(not_in_later_term).is_reached() ||
                world.config.options.broken_rules().has_any(
                    {raft::Rule::StepDownOnHigherTerm, raft::Rule::AppendOnlyFromCurrentTerm,
                     raft::Rule::CountOnlyCurrentReplies, raft::Rule::CommitOnlyOnMajority}));
    }

    bool operator()(const why::Committed& claim) const {
        return any_node([&](NodeId id) {
            return has_entry(id, node(id).commit_index, asked_entry(claim.node, claim.index), claim.index);
        });
    }
    bool operator()(const why::KnowsCommitted& claim) const {
        return world.servers[claim.node].up &&
               has_entry(claim.node, node(claim.node).commit_index, asked_entry(claim.node, claim.index), claim.index);
    }
    bool operator()(const why::Leads& claim) const { return leads(claim.node); }
    bool operator()(const why::HasSteppedDown& claim) const { return !leads(claim.node); }
    bool operator()(const why::HasLeader&) const {
        return any_node([&](NodeId id) { return leads(id) && !world.servers[id].paused; });
    }
    bool operator()(const why::VotesFor& claim) const {
        return node(claim.node).voted_for == claim.candidate &&
               node(claim.node).current_term >= asked.servers[claim.candidate].node.current_term;
    }
    bool operator()(const why::HasLeadersLog& claim) const {
        return any_node([&](NodeId id) {
            const bool has_rival = any_node([&](NodeId other) {
                return other != id && leads(other) && node(other).current_term == node(id).current_term;
            });
            return is_current_leader(id) && !has_rival && node(id).log == sim::log_of(world.servers[claim.node]);
        });
    }
    bool operator()(const why::IsUpToDate& claim) const {
        // With a rule disabled, the node may have applied another entry at that index.
        // And if no log has the entry any more, a later one with its index and term is another entry.
        const bool has_same_entry = &world == &asked || (sim::Commitments(asked).log() != nullptr &&
                                                         has_committed_entry(node(claim.node).log, asked));
        return has_same_entry && node(claim.node).last_applied >= asked.committed.index;
    }
    bool operator()(const why::IsAnswered& claim) const {
        const sim::Client* client = sim::find_client(world, claim.client);
        const raft::RequestNumber request = sim::find_client(asked, claim.client)->request;
        const auto is_done = [&](const auto& past) {
            return past.request == request && past.state == sim::Client::State::Done;
        };
        return client != nullptr && (is_done(*client) || std::ranges::any_of(client->recent.past, is_done));
    }
    // Of two leaders of one term, "the leader" is the one that inputs go to.
    bool operator()(const why::HasVote& claim) const {
        return any_node([&](NodeId id) {
            const auto running = sim::current_leader(world);
            const bool is_rival = running && running != id && node(*running).current_term == node(id).current_term;
            return is_current_leader(id) && !is_rival && node(id).configuration.contains(claim.node);
        });
    }
    bool operator()(const why::Arrives& claim) const { return world.network.find(claim.message) == nullptr; }
    // tests/why/safety checks the analysis of all futures. These are its consequences that one world shows.
    bool operator()(const why::IsSafe& claim) const {
        const sim::EntryId id{claim.index, asked_entry(claim.node, claim.index).term};
        return any_node([&](NodeId other) { return sim::contains_entry(world.servers[other].disk.log, id); });
    }
    bool operator()(const why::SurvivesFailure&) const { return elects_after_failures(world, 1); }
};

bool holds(const Context& context, const sim::World& world) {
    return std::visit(Holds{context.world, world}, context.detail<Asked>().claim);
}

// Returns whether the message of an Arrives claim will be delivered. Returns true for any other claim.
bool is_delivered(const Context& context) {
    const auto* arrives = std::get_if<why::Arrives>(&context.detail<Asked>().claim);
    return arrives == nullptr || std::ranges::any_of(context.moment.future().events, [&](const Event& event) {
               const auto* message = event.as<Transmitted>();
               return message != nullptr && message->kind == sim::MessageEvent::Kind::Delivered &&
                      message->in_flight.id == arrives->message;
           });
}

bool held_in_past(const Context& context) {
    return holds(context, context.world) || std::ranges::any_of(context.moment.past().steps, [&](const auto& step) {
               return holds(context, step->world);
           });
}

// Returns whether the claim holds at the stated time in the branch of the outcome. It tests after each event of that
// time, because a node may gain a role and lose it again in the same instant.
bool comes_true(const Phrase& said, const Context& context) {
    const auto& asked = context.detail<Asked>();
    bool held = false;
    const auto listen = [&](const sim::World& world, const sim::TraceEvent& event) {
        // With a rule disabled, a node may vote without adopting the candidate's term.
        const auto* votes = std::get_if<why::VotesFor>(&asked.claim);
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        const bool is_vote = votes != nullptr && acted != nullptr && event.node == votes->node &&
                             acted->event.kind == raft::NodeEventKind::GrantsVote &&
                             acted->event.peer == votes->candidate;
        held = held || (event.at == asked.reached && (is_vote || holds(context, world)));
    };
    sim::Cursor cursor(context.moment.run().config);
    cursor.play(sim::InputSequence(asked.inputs), asked.reached, listen);
    const bool has_time =
        said.has("time") ? said.text("time") == app::seconds_text(asked.reached) : asked.reached == context.world.now;
    // Another branch may have committed fewer entries before the newest one.
    const bool is_other_past = std::holds_alternative<why::IsUpToDate>(asked.claim) && asked.has_other_past;
    return has_time && is_delivered(context) && (held || holds(context, cursor.world()) || is_other_past);
}

// Returns whether the claim stays false without further inputs. Only the last step of each instant counts.
bool stays_false(const Phrase&, const Context& context) {
    if (std::holds_alternative<why::Arrives>(context.detail<Asked>().claim)) return !is_delivered(context);
    const auto& steps = context.moment.future().steps;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const bool ends_moment = i + 1 == steps.size() || steps[i + 1]->world.now > steps[i]->world.now;
        if (ends_moment && holds(context, steps[i]->world)) return false;
    }
    return true;
}

// Checks the sentences that answer "why not?". Findings are the changes that would make the claim true.
void check_answer(Moment& moment, const why::Claim& claim, bool with_findings) {
    const sim::World& world = moment.world();
    const history::Run& run = moment.session().run();
    const history::BranchTime position = moment.session().past().end;
    const sim::InputSequence inputs = run.inputs(position.branch);
    Asked asked{.claim = claim, .inputs = inputs.until(world.now).to_vector()};
    const auto check = [&](const std::string& text) { moment.check(text, {.detail = asked}); };
    if (why::is_true(claim, world)) {
        const app::AnswerText text = app::true_claim_text(claim, world, Moment::catalog());
        check(text.title + text.details);
        return;
    }
    const why::Answer answer = why::answer_to(run, position, claim);
    asked.reached = answer.reached.value_or(0);
    const auto present = why::present_reasons(run, position, world, claim, answer);
    const bool is_about_all_futures =
        std::holds_alternative<why::IsSafe>(claim) || std::holds_alternative<why::SurvivesFailure>(claim);
    EXPECT_EQ(present.empty(), is_about_all_futures) << why::name_of(claim);
    Recording branch;
    std::set<std::string> checked;
    // Without the present reasons, an answer also has the sentences that they replace.
    for (const auto& leading_reasons : {present, {}}) {
        const app::AnswerText text = app::answer_text(claim, leading_reasons, answer, world,
                                                      /*omits_inputs=*/moment.seed() % 2 == 0, Moment::catalog());
        const auto check_once = [&](const std::string& sentence) {
            if (checked.insert(sentence).second) check(sentence);
        };
        asked.branch = nullptr;
        for (const std::string& sentence : {text.title, text.details, text.because, text.outcome})
            check_once(sentence);
        for (const app::ReasonText& reason : text.reasons) {
            const Phrase said = phrases_in(reason.text).front();
            if (said.key.starts_with("answer.")) check_once(reason.text); // a timing warning has a source of its own
            if (said.key != "answer.if_timer_fired") continue;
            // The reasons after this one describe the future in which that timer fires.
            const std::vector<sim::Input> fire = inputs_of_election(world, said.node("node"));
            if (branch.events.empty()) branch = record_future(world, why::kTrialDuration, fire);
            asked.branch = &branch;
        }
    }
    if (!with_findings) return;
    why::WhatIf what_if(run, position, claim, answer);
    while (!what_if.advance(run, 1'000'000)) {
    }
    for (const why::Finding& finding : what_if.findings()) {
        asked.inputs = why::inputs_of(finding.variation, inputs);
        asked.reached = *finding.reached;
        asked.has_other_past = finding.kind != why::Finding::Kind::Now;
        const std::string tried = app::finding_text(finding, claim, inputs, world, Moment::catalog());
        moment.check_frame(phrases_in(tried).front(), tried, {.detail = asked});
        moment.check_part(phrases_in(tried).front().phrase("outcome"), tried, {.detail = asked});
    }
}

// Asks one true and one false claim of each kind.
void check_answers(Moment& moment) {
    std::vector<why::Claim> claims = why_tests::all_claims(moment.world());
    sim::Random random(moment.seed());
    using TypeAndTruth = std::pair<std::size_t, bool>; // the index in the variant why::Claim, and whether it is true
    std::map<TypeAndTruth, why::Claim> chosen;
    std::map<TypeAndTruth, int> seen;
    for (const why::Claim& claim : claims) {
        const TypeAndTruth kind(claim.index(), why::is_true(claim, moment.world()));
        // Reservoir sampling gives each claim of a kind the same chance.
        if (random.between(0, seen[kind]) == 0) chosen.insert_or_assign(kind, claim);
        ++seen[kind];
    }
    for (const auto& [kind, claim] : chosen) {
        // Each seed searches for helpful changes for only one type of claim.
        const bool with_findings = (moment.seed() + kind.first) % std::variant_size_v<why::Claim> == 0;
        check_answer(moment, claim, with_findings);
    }
    // A random choice seldom asks about a vote across a link that fails in only one direction.
    for (const why::Claim& claim : claims) {
        const auto* vote = std::get_if<why::VotesFor>(&claim);
        if (vote == nullptr || moment.world().servers[vote->candidate].node.role == Role::Follower) continue;
        const sim::Network& network = moment.world().network;
        if (network.link(vote->candidate, vote->node).cut != network.link(vote->node, vote->candidate).cut)
            check_answer(moment, claim, /*with_findings=*/false);
    }
    for (const sim::Server& server : moment.world().servers) {
        if (server.node.role != Role::Candidate) continue;
        // Nor does it often ask about a candidate, whose obstacles are the most varied.
        check_answer(moment, why::Leads{server.node.id}, /*with_findings=*/false);
        const auto missing = why::missing_votes(moment.session().run(), moment.session().past().end, server.node.id);
        for (const app::ReasonText& reason : app::reason_texts(missing, moment.world(), Moment::catalog()))
            moment.check(reason.text, {.detail = Asked{.claim = why::Leads{server.node.id}}});
    }
}

// Each input that has no effect is checked in the world that it meets.
void check_idle_inputs(Moment& moment) {
    const sim::InputSequence inputs = sim::InputSequence(moment.run().inputs).until(moment.now());
    sim::Cursor cursor(moment.run().config);
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        cursor.play(inputs.first(i), inputs[i].at);
        const bool is_last_of_its_time = inputs.count_until(inputs[i].at) == i + 1;
        if (inputs[i].same_action || !is_last_of_its_time) continue;
        if (const auto idle = why::newest_input_if_idle(moment.session().run(), {0, inputs[i].at})) {
            moment.check(app::idle_input_text(*idle, Moment::catalog()),
                         {.world = &cursor.world(), .detail = inputs[i].input});
        }
    }
}

void add_idle_inputs(Registry& registry) {
    // Registers a statement that is true if the input changes nothing and the stated reason holds.
    const auto idle = [&](std::string_view key, auto reason_holds) {
        registry.statement(key, [reason_holds](const Phrase& said, const Context& context) {
            sim::World after = context.world;
            sim::apply(after, context.detail<sim::Input>());
            return after == context.world &&
                   reason_holds(context.world, context.world.servers[said.has("node") ? said.node("node") : 0]);
        });
    };
    using World = const sim::World&;
    using Server = const sim::Server&;
    idle("idle.no_leader", [](World world, Server) { return !sim::current_leader(world); });
    idle("idle.stopped", [](World, Server server) { return !server.up; });
    idle("idle.paused", [](World, Server server) { return server.paused; });
    idle("idle.not_member", [](World world, Server server) {
        const auto leader = sim::current_leader(world);
        return !server.node.configuration.contains(server.node.id) ||
               (leader && !world.servers[*leader].node.configuration.contains(server.node.id));
    });
    idle("idle.already_leader", [](World, Server server) { return server.node.role == Role::Leader; });
    idle("idle.nothing_applied",
         [](World, Server server) { return server.node.last_applied <= server.node.snapshot.last_index(); });
    idle("idle.nothing_to_change", [](World, Server) { return true; });
    registry.statement("idle.no_message", [](const Phrase&, const Context& context) {
        const auto is_gone = [&](const auto& input) {
            if constexpr (requires { input.message; })
                return sim::find_message(context.world, input.message) == nullptr;
            return false;
        };
        return std::visit(is_gone, context.detail<sim::Input>());
    });
    registry.rare({"idle.*"});
}

const Registration kAnswers([](Registry& registry) {
    registry.source("why not", check_answers);
    registry.source("inputs without effect", check_idle_inputs);
    add_idle_inputs(registry);
    registry.labels({"ask.configuration", "ask.entry", "answer.if_you_wait", "answer.without_inputs"});
    registry.general_texts({"ask.safe.assumes"});
    registry.rare_in_one_form({"answer.*", "because.*", "trace.answer.*"});
    for (const auto& [key, text] : marker_catalog().all()) {
        if (!key.starts_with("ask.")) continue;
        if (key.ends_with(".then") || key.ends_with(".by_now")) registry.statement(key, comes_true);
        if (key.ends_with(".not_within")) registry.statement(key, stays_false);
    }
    // A question presupposes that the claim is false. The two about all futures do not.
    registry.labels({"ask.safe.why_not", "ask.survives_failure.why_not"});
    registry.statements({"ask.accepted.why_not", "ask.answered.why_not", "ask.arrived.why_not", "ask.committed.why_not",
                         "ask.committed.why_not_known", "ask.known_committed.why_not",
                         "ask.known_committed.why_not_yet", "ask.leader.why_not", "ask.some_leader.why_not",
                         "ask.stepped_down.why_not", "ask.up_to_date.why_not", "ask.voted.why_not"},
                        [](const Phrase&, const Context& context) { return !holds(context, context.world); });
    registry.statement("ask.has_vote.why_not", [](const Phrase& said, const Context& context) {
        return !context.world.servers[*sim::leader_even_if_paused(context.world)].node.configuration.contains(
            said.node("node"));
    });
    registry.statements({"ask.accepted.so", "ask.answered.so", "ask.has_vote.so", "ask.known_committed.so",
                         "ask.known_committed.so_without_rules", "ask.leader.so", "ask.some_leader.so",
                         "ask.stepped_down.so", "ask.up_to_date.so", "ask.safe.so"},
                        [](const Phrase&, const Context& context) { return holds(context, context.world); });
    registry.statements({"ask.committed.so", "ask.committed.so_without_rules"},
                        [](const Phrase&, const Context& context) { return held_in_past(context); });
    registry.statement("ask.voted.so", [](const Phrase& said, const Context& context) {
        const std::vector<raft::Disk>& disks = context.moment.run().config.disks;
        const bool is_on_initial_disk = !disks.empty() && disks[said.node("node")].voted_for == said.node("peer");
        return is_on_initial_disk || std::ranges::any_of(context.moment.past().steps, [&](const auto& step) {
                   return step->node == said.node("node") && step->after().voted_for == said.node("peer");
               });
    });
    registry.statements(
        {"ask.leader.so_over", "ask.some_leader.so_over"}, [](const Phrase& said, const Context& context) {
            raft::NodeSet not_in_later_term;
            for (const sim::Server& server : context.world.servers) {
                if (server.node.current_term <= said.number("number")) not_in_later_term.insert(server.node.id);
            }
            const raft::Node& leader = context.world.servers[said.node("node")].node;
            return leader.role == Role::Leader && !leader.configuration.quorum(not_in_later_term).is_reached();
        });
    registry.statement("ask.up_to_date.so_equal", [](const Phrase& said, const Context& context) {
        const auto& steps = context.moment.past().steps;
        const raft::Options& options = context.world.config.options;
        const bool has_no_witness = options.disabled_rules.contains(raft::Rule::ApplyWhatIsCommitted) ||
                                    (may_replace_committed(options) && !options.disabled_rules.empty());
        return !holds(context, context.world) &&
               (has_no_witness || std::ranges::any_of(steps, [&](const auto& step) {
                    return step->after().last_applied == context.world.committed.index &&
                           step->after().machine.value == context.world.servers[said.node("node")].node.machine.value;
                }));
    });
    registry.statement("ask.survives_failure.so", [](const Phrase& said, const Context& context) {
        return elects_after_failures(context.world, static_cast<int>(said.number("number")));
    });
    registry.statement("ask.about_entry", [](const Phrase& said, const Context& context) {
        return context.detail<Asked>().entry(context.world) == sim::EntryId{said.number("index"), said.number("term")};
    });
    registry.statement("ask.about_members", [](const Phrase& said, const Context& context) {
        const auto running = std::ranges::count_if(
            context.world.servers, [](const sim::Server& server) { return server.up && !server.paused; });
        const bool all_nodes_are_members = std::cmp_equal(said.number("size"), context.world.node_count());
        return said.number("needed") == said.number("size") / 2 + 1 &&
               (all_nodes_are_members ? std::cmp_equal(said.number("count"), running)
                                      : std::cmp_less_equal(said.number("count"), running));
    });
    registry.rare({"answer.can_lead_after_update", "answer.can_lead_after_append", "answer.can_lead_after_overwrite",
                   "answer.loss_undecided", "answer.stale_match_index", "answer.change_waits.*",
                   "answer.confirmations.final", "answer.counts_nobody", "answer.followers", "answer.no_lease",
                   "answer.only_one_heard", "answer.pre_votes", "answer.refused.follow_leader_of_this_term",
                   "answer.reply_dropped", "answer.reply_undone", "answer.too_slow", "ask.survives_failure.then",
                   "ask.up_to_date.by_now", "ask.voted.by_now"});
});

} // namespace

sim::EntryId Asked::entry(const sim::World& world) const {
    const auto of_claim = [&](const auto& about) {
        if constexpr (requires { about.index; })
            return sim::EntryId{about.index, sim::log_of(world.servers[about.node]).term_at(about.index)};
        return world.committed;
    };
    return std::visit(of_claim, claim);
}

bool has_committed_entry(const raft::Log& log, const sim::World& world) {
    const raft::Log* committed = sim::Commitments(world).log();
    const raft::Index index = world.committed.index;
    return sim::contains_entry(log, world.committed) && (committed == nullptr || log.at(index) == committed->at(index));
}

bool elects_after_failures(const sim::World& world, int failures) {
    const auto link_works = [&](NodeId a, NodeId b) {
        return a == b || (!world.network.link(a, b).cut && world.network.link(a, b).loss_percent < 100);
    };
    const auto last_term_and_index = [](const sim::Server& server) {
        return std::pair(server.node.log.last_term(), server.node.log.last_index());
    };
    const auto writes_outlast_timeout = [&](const sim::Server& candidate, NodeId voter) {
        if (!sim::has_own_disk_times(world) || world.config.time_mode == sim::TimeMode::Manual) return false;
        const NodeId node = candidate.node.id;
        const auto write_and_send = [&](NodeId from, NodeId to) {
            const sim::Range* own = world.network.latency(from, to);
            return sim::disk_time(world, from) + (own != nullptr ? *own : world.config.timing.latency).min;
        };
        const sim::Time fastest =
            voter == node ? sim::disk_time(world, node) : write_and_send(node, voter) + write_and_send(voter, node);
        return sim::to_node_time(candidate, fastest) > sim::election_timeout(world, node).max;
    };
    // Tries each subset of the nodes as the failed ones.
    for (unsigned bits = 0; bits < 1U << world.node_count(); ++bits) {
        const raft::NodeSet failed(static_cast<std::uint16_t>(bits));
        const auto runs = [&](const sim::Server& server) {
            return server.up && !server.paused && !failed.contains(server.node.id);
        };
        const auto can_win = [&](const sim::Server& candidate) {
            raft::NodeSet votes;
            for (const sim::Server& voter : world.servers) {
                if (writes_outlast_timeout(candidate, voter.node.id)) continue;
                const bool is_linked =
                    link_works(candidate.node.id, voter.node.id) && link_works(voter.node.id, candidate.node.id);
                if (runs(voter) && is_linked && last_term_and_index(voter) <= last_term_and_index(candidate))
                    votes.insert(voter.node.id);
            }
            return runs(candidate) && sim::has_timer(candidate) &&
                   candidate.node.configuration.quorum(votes).is_reached();
        };
        if (failed.size() == failures && std::ranges::none_of(world.servers, can_win)) return false;
    }
    return true;
}

std::vector<sim::Input> inputs_of_election(sim::World world, NodeId node) {
    std::vector<sim::Input> inputs{sim::FireTimer{node}};
    if (world.config.time_mode == sim::TimeMode::Timed) return inputs;
    const sim::MessageId first = world.network.next_id();
    const auto is_part_of_election = [&](const sim::Choice& choice) {
        const auto* deliver = std::get_if<sim::Deliver>(&choice.input);
        if (deliver == nullptr) return sim::is_in_progress(choice);
        const raft::Message& message = sim::find_message(world, deliver->message)->message;
        return std::get<sim::MessageId>(deliver->message) >= first &&
               ((message.from == node && name_of(message.body).ends_with("Vote")) ||
                (message.to == node && name_of(message.body).ends_with("VoteReply")));
    };
    while (true) {
        sim::apply(world, inputs.back());
        const std::vector<sim::Choice> choices = sim::choices(world);
        const auto next = std::ranges::find_if(choices, is_part_of_election);
        if (next == choices.end()) break;
        inputs.push_back(next->input);
    }
    inputs.emplace_back(sim::SetTimeMode{sim::TimeMode::Timed});
    return inputs;
}

} // namespace app_tests::statements
