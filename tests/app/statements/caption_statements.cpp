// Captions are true: that of a stop about the events of its phase, and any other about the world at its time.
#include <algorithm>
#include <utility>

#include "app/framework/text/short_text.h"
#include "app/play/text/status_caption.h"
#include "app/play/text/stop_caption.h"
#include "raft/core/membership.h"
#include "raft/sim/cuts.h"
#include "tests/app/statements/caption_line.h"
#include "tests/app/statements/prepared_elections.h"

namespace app_tests::statements::captions {
namespace {

void check_caption(Moment& moment, const app::Caption& caption, const sim::World& world, sim::Time from) {
    const std::vector<Phrase> phrases = phrases_in(caption.text);
    if (phrases.size() != 1) throw std::logic_error("not one sentence: " + in_english(caption.text));
    const Phrase& sentence = phrases[0].key == "story.sentence" ? phrases[0].phrase("what") : phrases[0];
    // The other sentences are those of the event list, which have their own sources.
    if (sentence.key.starts_with("caption.")) moment.check(caption.text, {.world = &world, .detail = Captioned{from}});
    // The second line is about the second of two outcomes, and about the commit that changes the members.
    const Phrase* part = &sentence;
    if (sentence.key == "caption.two_outcomes") part = &sentence.phrase("second");
    if (sentence.key == "caption.commits_change") part = &sentence.phrase("first");
    const Phrase& headline = part->key == "story.sentence" ? part->phrase("what") : *part;
    const std::vector<Phrase> note = phrases_in(caption.note);
    if (!note.empty() && note[0].key.starts_with("caption."))
        moment.check(caption.note, {.world = &world, .detail = Captioned{from, &headline}});
}

// A caption replays the run, so only the last stops of a long one are checked.
void check_captions(Moment& moment) {
    constexpr std::size_t kMaxStops = 40;
    const history::History& history = moment.session().history();
    std::vector<sim::Time> stops;
    for (auto at = history.stops().before({moment.now() + 1, 0}); at && stops.size() < kMaxStops;
         at = history.stops().before({at->at, 0}))
        if (history.stops().has_event_at(at->at)) stops.push_back(at->at);
    std::ranges::reverse(stops);
    sim::Cursor cursor(moment.run().config);
    for (const sim::Time at : stops) {
        cursor.play(sim::InputSequence(moment.run().inputs), at);
        std::vector<history::Stops::Contents> parts = history.stops().topics_at(at);
        parts.push_back(history.stops().contents_at(at));
        sim::Time from = at;
        for (const history::Stops::Contents& part : parts) {
            if (!part.events.empty()) from = std::min(from, moment.past().event(part.events.front()).at);
        }
        check_caption(moment, app::caption_of_stop(moment.session().run(), {0, at}, Moment::catalog()), cursor.world(),
                      from);
        check_caption(moment, app::caption_of_cluster(history, cursor.world(), Moment::catalog()), cursor.world(), at);
    }
}

template <class Body>
std::ptrdiff_t count_sent(const Step& step) {
    return std::ranges::count_if(step.sent,
                                 [](const raft::Message& sent) { return std::holds_alternative<Body>(sent.body); });
}

bool candidates_log_suffices(const Step& step) {
    if (const auto* request = std::get_if<raft::RequestPreVote>(&step.message.value().body))
        return raft::LogPosition{request->last_log_term, request->last_log_index} >= step.before.log.last_position();
    const auto& request = std::get<raft::RequestVote>(step.message.value().body);
    return raft::LogPosition{request.last_log_term, request.last_log_index} >= step.before.log.last_position();
}

raft::Quorum known_copies(const raft::Node& leader, raft::Index index) {
    raft::NodeSet holders;
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (leader.match_index[node] >= index) holders.insert(node);
    }
    return leader.configuration.quorum(holders);
}

bool is_split_vote(const Line& line) {
    return std::ranges::any_of(line.world.servers, [&](const sim::Server& one) {
        const raft::Term term = one.node.current_term;
        std::string tallies;
        for (const sim::Server& server : line.world.servers) {
            if (server.node.role == Role::Candidate && server.node.current_term == term)
                tallies += std::to_string(server.node.votes_granted.size());
        }
        std::ranges::sort(tallies, std::greater{});
        const auto has_won = [&](const sim::Server& server) {
            return server.node.role == Role::Leader && server.node.current_term == term;
        };
        const bool was_won = is_decided_before_run(line.context.moment, term) ||
                             std::ranges::any_of(line.context.moment.past().steps, [&](const auto& step) {
                                 return has_won(step->world.servers[step->node]);
                             });
        return tallies.size() > 1 && tallies == line.said.text("votes") && !was_won &&
               line.never([&](const sim::World& future) { return std::ranges::any_of(future.servers, has_won); });
    });
}

void add_elections(Registry& registry) {
    using enum NodeEventKind;
    add(registry, {"caption.campaigns", "caption.campaigns.note", "caption.campaigns_again"}, [](const Line& line) {
        return line.acts(StartsElection, [](const Step& step) { return step.timer_fired && !step.waits_for_disk; });
    });
    add(registry, {"caption.rivals", "caption.rivals.note"}, [](const Line& line) {
        return line.each_acts(StartsElection, [](const Step& step) { return step.timer_fired; });
    });
    add(registry, {"caption.starts_election"}, [](const Line& line) { return line.each_acts(StartsElection); });
    add(registry, {"caption.won_pre_vote", "caption.got_timeout_now"}, [](const Line& line) {
        return line.each_acts(StartsElection, [&](const Step& step) {
            if (step.message && std::holds_alternative<raft::TimeoutNow>(step.message->body))
                return line.said.key == "caption.got_timeout_now";
            return line.said.key == "caption.won_pre_vote" &&
                   step.before.options.extensions.contains(raft::Rule::PreVote);
        });
    });
    add(registry, {"caption.votes"}, [](const Line& line) { return line.each_acts(GrantsVote); });
    add(registry, {"caption.votes.note"}, [](const Line& line) {
        return line.each_acts(GrantsVote, [](const Step& step) {
            const bool had_voted =
                step.before.current_term == step.message->term && step.before.voted_for != raft::kNobody;
            return !had_voted && candidates_log_suffices(step);
        });
    });
    add(registry, {"caption.refuses", "caption.refuses_briefly"},
        [](const Line& line) { return line.each_acts(RefusesVote); });
    add(registry, {"caption.would_not"}, [](const Line& line) { return line.each_acts(RefusesPreVote); });
    add(registry, {"caption.refuses.log"}, [](const Line& line) {
        return line.each_acts(RefusesVote, std::not_fn(candidates_log_suffices)) ||
               line.each_acts(RefusesPreVote, std::not_fn(candidates_log_suffices));
    });
    add(registry, {"caption.refuses.has_leader"}, [](const Line& line) {
        return line.each_acts(RefusesPreVote, [](const Step& step) {
            // With leases, a node that has just started must assume that it has promised one.
            return step.before.role == Role::Leader || step.before.leader != raft::kNobody ||
                   step.before.options.extensions.contains(raft::Rule::ReadByLease);
        });
    });
    add(registry, {"caption.refuses.voted"}, [](const Line& line) {
        return line.each_acts(RefusesVote, [](const Step& step) {
            return step.before.current_term == step.message->term && step.before.voted_for != raft::kNobody;
        });
    });
    add(registry, {"caption.outdated_term"}, [](const Line& line) {
        const auto is_outdated = [](const Step& step) { return step.message->term < step.before.current_term; };
        return line.each_acts(RefusesVote, is_outdated) || line.each_acts(RefusesPreVote, is_outdated) ||
               line.each_acts(RejectsEntries, is_outdated);
    });
    add(registry, {"caption.tally"}, [](const Line& line) {
        return line.node().role == Role::Candidate &&
               line.states(line.node().configuration.quorum(line.node().votes_granted));
    });
    add(registry, {"caption.tally.refused"},
        [](const Line& line) { return line.nodes() == line.node().votes_refused; });
    add(registry, {"caption.candidates"}, [](const Line& line) {
        return line.each(line.nodes(), [&](const raft::Node& node) {
            return node.role == Role::Candidate && node.current_term == line.number("term");
        });
    });
    add(registry, {"caption.votes_needed"}, [](const Line& line) {
        return std::ranges::any_of(line.world.servers, [&](const sim::Server& server) {
            return server.node.role == Role::Candidate && line.states(server.node.configuration.quorum({}));
        });
    });
    add(registry, {"caption.split_vote"}, is_split_vote);
    add(registry, {"caption.futile", "caption.futile.note", "caption.futile.pre_vote"}, [](const Line& line) {
        return line.each(line.nodes(), [&](const raft::Node& node) {
            const auto has_won = [&](const sim::World& future) {
                return future.servers[node.id].node.role == Role::Leader;
            };
            return !line.reach_of(node).is_reached() && (line.said.key != "caption.futile" || line.never(has_won));
        });
    });
    add(registry, {"caption.wins"}, [](const Line& line) { return line.acts(BecomesLeader); });
    add(registry, {"caption.wins_with_no_op"},
        [](const Line& line) { return line.acts(BecomesLeader) && line.acts(AppendsRequest); });
    add(registry, {"caption.wins.note"}, [](const Line& line) {
        return line.acts(BecomesLeader, [&](const Step& step) {
            const raft::Quorum votes = step.before.configuration.quorum(votes_counted(step));
            return votes.is_reached() && line.states(votes);
        });
    });
}

void add_leaders(Registry& registry) {
    using enum NodeEventKind;
    add(registry, {"caption.follow", "caption.all_follow"}, [](const Line& line) {
        return line.each_acts(AcceptsHeartbeat, [](const Step& step) {
            return step.world.servers[step.node].timer_armed == step.world.now;
        });
    });
    add(registry, {"caption.concedes", "caption.concedes.note"}, [](const Line& line) {
        return line.each_acts(StepsDown, [](const Step& step) {
            return step.before.role == Role::Candidate && step.message->term == step.before.current_term;
        });
    });
    add(registry, {"caption.adopts_term"}, [](const Line& line) { return line.each_acts(AdoptsTerm); });
    add(registry, {"caption.steps_down"}, [](const Line& line) {
        return line.acts(StepsDown, [](const Step& step) { return step.before.role == Role::Leader; });
    });
    add(registry, {"caption.steps_down.note"}, [](const Line& line) {
        return line.acts(StepsDown, [](const Step& step) { return step.message->term > step.before.current_term; });
    });
    add(registry, {"caption.steps_down_and_votes"},
        [](const Line& line) { return line.acts(StepsDown) && line.acts(GrantsVote); });
    add(registry, {"caption.leads"}, [](const Line& line) { return line.leads(); });
    add(registry, {"caption.sends_heartbeats"}, [](const Line& line) {
        return line.leads() && !line.world.servers[line.node().id].paused &&
               !line.node().options.disabled_rules.contains(raft::Rule::HeartbeatWhenDue);
    });
    add(registry, {"caption.leader_paused"},
        [](const Line& line) { return line.leads() && line.world.servers[line.node().id].paused; });
    add(registry, {"caption.under_load"}, [](const Line& line) {
        return line.leads() && std::ranges::any_of(line.world.clients,
                                                   [](const sim::Client& client) { return client.load.is_active(); });
    });
    add(registry, {"caption.leads_minority", "caption.old_leader_is_cut_off"},
        [](const Line& line) { return line.leads() && !line.reach_of(line.node()).is_reached(); });
    add(registry, {"caption.reaches_majority", "caption.reaches_minority"}, [](const Line& line) {
        const raft::Quorum reach = line.reach_of(line.node());
        return line.states(reach) && reach.is_reached() == (line.said.key == "caption.reaches_majority");
    });
    add(registry, {"caption.two_leaders"}, [](const Line& line) {
        return line.leads() && line.leads("peer", "other_term") && line.node().id != line.node("peer").id;
    });
    add(registry, {"caption.both_in_minorities"}, [](const Line& line) {
        return !line.reach_of(line.node()).is_reached() && !line.reach_of(line.node("peer")).is_reached();
    });
    add(registry, {"caption.one_member"},
        [](const Line& line) { return line.node().configuration.members.size() == 1; });
    add(registry, {"caption.several_leaders"}, [](const Line& line) {
        return line.nodes().size() > 1 &&
               line.each(line.nodes(), [](const raft::Node& node) { return node.role == Role::Leader; });
    });
    add(registry, {"caption.old_leader_is_unaware"},
        [](const Line& line) { return line.leads() && line.number("term") < line.number("other_term"); });
    add(registry, {"caption.no_leader", "caption.no_leader_yet"},
        [](const Line& line) { return !sim::leader_even_if_paused(line.world); });
    add(registry, {"caption.no_majority"}, [](const Line& line) {
        return std::ranges::none_of(line.world.servers, [&](const sim::Server& server) {
            return server.up && !server.paused && line.reach_of(server.node).is_reached();
        });
    });
}

bool sends_entries(const Line& line, raft::NodeId to, raft::Index first, raft::Index last) {
    return std::ranges::any_of(line.events(), [&](const Event& event) {
        const auto* sent = event.as<Transmitted>();
        if (sent == nullptr || sent->kind != sim::MessageEvent::Kind::Sent) return false;
        const raft::Message& message = sent->in_flight.message;
        const auto* request = std::get_if<raft::AppendEntries>(&message.body);
        return request != nullptr && message.from == line.node().id && message.to == to &&
               request->prev_log_index < first && request->prev_log_index + request->entries.size() >= last;
    });
}

bool appends(const Line& line, raft::Index index) {
    return line.acts(NodeEventKind::AppendsRequest, [&](const Step& step) {
        return step.before.log.last_index() < index && index <= step.after().log.last_index();
    });
}

void add_writes(Registry& registry) {
    using enum NodeEventKind;
    add(registry, {"caption.appends_several"},
        [](const Line& line) { return appends(line, line.first_entry()) && appends(line, line.last_entry()); });
    add(registry, {"caption.appends_and_sends"}, [](const Line& line) {
        const raft::Index index = line.number("index");
        return appends(line, index) && std::ranges::any_of(line.world.servers, [&](const sim::Server& to) {
                   return sends_entries(line, to.node.id, index, index);
               });
    });
    add(registry, {"caption.appends.note"}, [](const Line& line) {
        return line.node().commit_index < line.number("index") &&
               line.said.text("value") == std::to_string(line.node().machine.value);
    });
    add(registry, {"caption.appends.again", "caption.appends.redirected"}, [](const Line& line) {
        using Kind = sim::ClientEvent::Kind;
        const Kind kind = line.said.key.ends_with("again") ? Kind::Retries : Kind::Redirected;
        return line.acts(AppendsRequest, [&](const Step& step) {
            const raft::Entry entry = step.after().log.at(step.before.log.last_index() + 1);
            return std::ranges::any_of(line.context.moment.past().between(0, line.world.now), [&](const Event& event) {
                const auto* sent = event.as<sim::ClientEvent>();
                return sent != nullptr && sent->client == line.number("client") && sent->client == entry.client &&
                       sent->request == entry.request && sent->kind == kind && sent->node == step.node;
            });
        });
    });
    add(registry, {"caption.sends", "caption.sends_to_all"}, [](const Line& line) {
        return line.each(line.nodes("node"), [&](const raft::Node& to) {
            return sends_entries(line, to.id, line.first_entry(), line.last_entry());
        });
    });
    add(registry, {"caption.sends.down", "caption.sends.unreachable"}, [](const Line& line) {
        return line.each(line.nodes(), [&](const raft::Node& to) {
            const bool is_cut_off = !works(line.world.network.link(line.node().id, to.id));
            return !line.world.servers[to.id].up || (is_cut_off && line.said.key.ends_with("unreachable"));
        });
    });
    add(registry, {"caption.stores"}, [](const Line& line) {
        return line.each_acts(AppendsEntries, [&](const Step& step) {
            return step.before.log.last_index() + 1 == line.first_entry() &&
                   step.after().log.last_index() == line.last_entry();
        });
    });
    add(registry, {"caption.stores.note"}, [](const Line& line) { return line.each_acts(AppendsEntries); });
    add(registry, {"caption.commits", "caption.commits_and_answers", "caption.commits_and_answers_all"},
        [](const Line& line) {
            return line.acts(Commits, [&](const Step& step) {
                const std::ptrdiff_t answers = count_sent<raft::ClientReply>(step);
                if (line.said.key != "caption.commits" && (line.said.key.ends_with("all") ? answers < 2 : answers != 1))
                    return false;
                return step.before.commit_index < line.first_entry() && step.after().commit_index >= line.last_entry();
            });
        });
    add(registry,
        {"caption.members.joined", "caption.members.left", "caption.members.joining", "caption.members.leaving"},
        [](const Line& line) {
            const bool is_added = line.said.key.find(".join") != std::string::npos;
            return std::ranges::any_of(line.events(), [&](const Event& event) {
                if (!event.is(Commits)) return false;
                const Step& step = *event.as<Acted>()->step;
                const raft::Configuration old =
                    raft::configuration_at(step.before, step.before.commit_index).configuration;
                const raft::Configuration now =
                    raft::configuration_at(step.after(), step.after().commit_index).configuration;
                return now.is_joint() == line.said.key.ends_with("ing") && old != now &&
                       line.each(line.nodes(),
                                 [&](const raft::Node& node) { return now.members.contains(node.id) == is_added; });
            });
        });
    add(registry, {"caption.commits.note", "caption.commits.several"}, [](const Line& line) {
        return line.acts(Commits, [&](const Step& step) {
            const raft::Quorum copies = known_copies(step.after(), line.last_entry());
            return copies.is_reached() && line.states(copies);
        });
    });
    add(registry, {"caption.learn", "caption.learn_several", "caption.all_learn", "caption.all_learn_several"},
        [](const Line& line) {
            const auto learns = [&](const raft::Node& node) {
                return line.acts(node.id, LearnsCommit, [&](const Step& step) {
                    return step.before.commit_index < line.first_entry() &&
                           step.after().commit_index >= line.last_entry();
                });
            };
            if (line.said.has("nodes")) return line.each(line.nodes(), learns);
            return std::ranges::any_of(line.world.servers, [&](const sim::Server& leader) {
                return line.each(followers_of(leader.node), learns);
            });
        });
    add(registry, {"caption.learn.note"}, [](const Line& line) { return line.each_acts(LearnsCommit); });
    add(registry, {"caption.replicates"}, [](const Line& line) {
        return line.leads() && line.node().commit_index < line.number("index") &&
               line.node().log.last_index() == line.number("index");
    });
    add(registry, {"caption.copies"},
        [](const Line& line) { return line.states(known_copies(line.node(), line.node().log.last_index())); });
    add(registry, {"caption.cannot_commit", "caption.old_leader_is_stuck"}, [](const Line& line) {
        const raft::Node& leader = line.node();
        const raft::Index last = leader.log.last_index();
        return line.leads() && !line.reach_of(leader).is_reached() &&
               line.said.text("op") == app::command_text(leader.log.at(last).command) &&
               line.never([&](const sim::World& future) {
                   const raft::Node& later = future.servers[leader.id].node;
                   return later.current_term == leader.current_term && later.commit_index >= last;
               });
    });
    add(registry, {"caption.unaware_of_commit"}, [](const Line& line) {
        return line.node().commit_index < line.number("index") && line.number("index") <= line.world.committed.index;
    });
    add(registry, {"caption.old_entry", "caption.old_entry.note"}, [](const Line& line) {
        return line.leads() && line.node().commit_index < line.number("index") &&
               line.node().log.last_term() < line.node().current_term;
    });
}

// Checks {index}, {old_op} and {op}, as far as the line has them.
bool overwrites(const Line& line, const Step& step) {
    const raft::Log& old_log = step.before.log;
    const raft::Log& log = step.after().log;
    const raft::Index index = line.said.has("index") ? line.number("index") : old_log.last_index();
    if (term_at(log, index) == old_log.term_at(index) || term_at(log, index - 1) != old_log.term_at(index - 1))
        return false;
    return !line.said.has("op") || (line.said.text("old_op") == app::command_text(old_log.at(index).command) &&
                                    line.said.text("op") == app::command_text(log.at(index).command));
}

void add_repairs(Registry& registry) {
    using enum NodeEventKind;
    add(registry, {"caption.rejects"}, [](const Line& line) { return line.each_acts(RejectsEntries); });
    add(registry, {"caption.rejects.log"}, [](const Line& line) {
        return line.each_acts(RejectsEntries, [&](const Step& step) {
            const auto& request = std::get<raft::AppendEntries>(step.message->body);
            return request.prev_log_index == line.number("index") &&
                   request.prev_log_term == line.number("other_term") &&
                   term_at(step.before.log, request.prev_log_index) != request.prev_log_term;
        });
    });
    add(registry, {"caption.lost_acknowledged"}, [](const Line& line) {
        const raft::Node& leader = line.node();
        return line.leads() && line.each(line.nodes(), [&](const raft::Node& follower) {
            const auto damages_disk = [&](const sim::TimedInput& timed) {
                const auto* restart = std::get_if<sim::Restart>(&timed.input);
                return restart != nullptr && timed.at <= line.world.now && restart->node == follower.id &&
                       restart->fault != sim::StorageFault::None;
            };
            const auto goes_back = [&](const sim::World& future) {
                const raft::Node& later = future.servers[leader.id].node;
                return later.role == Role::Leader && later.current_term == leader.current_term &&
                       later.next_index[follower.id] <= follower.log.last_index() + 1;
            };
            return std::ranges::any_of(line.context.moment.run().inputs, damages_disk) &&
                   leader.match_index[follower.id] > follower.log.last_index() && line.never(goes_back);
        });
    });
    registry.rare_in_one_form({"caption.lost_acknowledged"}); // a test of its own requires both forms
    add(registry, {"caption.backs_up"}, [](const Line& line) {
        return line.each(line.nodes(), [&](const raft::Node& follower) {
            return line.acts(BacksUp, [&](const Step& step) {
                return step.message->from == follower.id &&
                       step.after().next_index[follower.id] == line.number("index");
            });
        });
    });
    add(registry, {"caption.replaces", "caption.removes"}, [](const Line& line) {
        return line.each_acts(RemovesConflict, [&](const Step& step) { return overwrites(line, step); });
    });
    add(registry, {"caption.steps_down_and_replaces", "caption.steps_down_and_removes"}, [](const Line& line) {
        return line.acts(StepsDown, [&](const Step& step) { return overwrites(line, step); });
    });
    add(registry, {"caption.replaces.note", "caption.removes.note"},
        [](const Line& line) { return line.world.config.options.is_correct_raft(); });
    add(registry, {"caption.logs_agree", "caption.all_logs_agree"}, [](const Line& line) {
        const raft::NodeSet nodes =
            line.said.has("nodes") ? line.nodes() : raft::NodeSet::first(line.world.node_count());
        return line.each(nodes, [&](const raft::Node& one) {
            return line.each(nodes, [&](const raft::Node& other) { return one.log == other.log; });
        });
    });
}

void add_faults(Registry& registry) {
    add(registry, {"caption.cut", "caption.cut_one_way", "caption.restored", "caption.restored_one_way"},
        [](const Line& line) {
            const bool is_cut = line.said.key.starts_with("caption.cut");
            const sim::Network& network = line.world.network;
            return network.link(line.node().id, line.node("peer").id).cut == is_cut &&
                   (line.said.key.ends_with("one_way") ||
                    network.link(line.node("peer").id, line.node().id).cut == is_cut);
        });
    add(registry, {"caption.cut_off"}, [](const Line& line) {
        return line.each(line.nodes(), [&](const raft::Node& node) {
            return std::ranges::all_of(line.world.servers, [&](const sim::Server& server) {
                const raft::NodeId other = server.node.id;
                return !line.said.nodes("others").contains(other) ||
                       (line.world.network.link(node.id, other).cut && line.world.network.link(other, node.id).cut);
            });
        });
    });
    add(registry, {"caption.groups"},
        [](const Line& line) { return line.number("groups") == sim::groups_of(line.world).count; });
    add(registry, {"caption.lost_in_cut"}, [](const Line& line) {
        return line.each(line.nodes(), [&](const raft::Node& node) {
            return std::ranges::any_of(line.world.network.in_flight(), [&](const sim::InFlight* message) {
                return message->message.to == node.id && message->lost && message->cut;
            });
        });
    });
    add(registry, {"caption.healed"}, [](const Line& line) { return sim::cuts_of(line.world) == sim::Cuts{}; });
    add(registry, {"caption.asks.down", "caption.sender_crashed"},
        [](const Line& line) { return !line.world.servers[line.node("peer").id].up; });
    add(registry, {"caption.left_behind", "caption.left_on_majority"}, [](const Line& line) {
        return line.each(line.nodes(), [&](const raft::Node& node) {
            for (raft::Index index = line.world.committed.index + 1; index <= node.log.last_index(); ++index) {
                if (line.said.text("op") == app::command_text(node.log.at(index).command)) return true;
            }
            return false;
        });
    });
    add(registry, {"caption.queues"}, [](const Line& line) {
        const sim::RequestQueue& queued =
            sim::find_client(line.world, static_cast<raft::ClientId>(line.number("client")))->queued;
        return !queued.empty() && line.said.text("op") == app::command_text(queued.requests().back().command);
    });
    add(registry, {"caption.several_clients"}, [](const Line& line) {
        const auto asks_now = [&](const sim::Client& client) { return client.since == line.world.now; };
        return std::cmp_less_equal(line.number("clients"), std::ranges::count_if(line.world.clients, asks_now));
    });
    add(registry, {"caption.waits_for_disk"}, [](const Line& line) {
        return std::ranges::any_of(line.events(), [](const Event& event) {
            return event.as<Acted>() != nullptr && event.as<Acted>()->step->waits_for_disk;
        });
    });
    add(registry, {"caption.disabled_rule"}, [](const Line& line) {
        return line.world.config.options.disabled_rules.contains(rule_named(line.said.phrase("name")));
    });
    add(registry, {"caption.mistake"}, [](const Line& line) {
        return line.world.config.options.mistakes.contains(mistake_named(line.said.phrase("name")));
    });
}

const Registration kCaptions([](Registry& registry) {
    registry.source("captions", check_captions);
    for (const auto add_group : {add_elections, add_leaders, add_writes, add_repairs, add_faults})
        add_group(registry);
    // The usual runs are too few for these. The test Stories has the first three.
    registry.rare({"caption.steps_down_and_replaces", "caption.refuses_briefly", "caption.would_not"});
    registry.rare_in_one_form({"caption.adopts_term"});
    // Parts of other texts, whose predicates read them.
    registry.labels({"caption.and", "caption.two_outcomes", "caption.commits_change", "caption.comma", "caption.to",
                     "caption.entry", "caption.two_entries", "caption.entries"});
    registry.general_texts({"caption.about.*", "caption.adopts_term.note", "caption.appends.configuration",
                            "caption.appends.read", "caption.appends_several.note", "caption.backs_up.note",
                            "caption.campaigns_again.note", "caption.follow.note", "caption.heartbeats.note",
                            "caption.joint", "caption.leader_crashed", "caption.logs_agree.note", "caption.one_vote",
                            "caption.pause.note", "caption.queues.note", "caption.restart.note", "caption.rings",
                            "caption.sends.note"});
    // The stage puts these on the messages that "caption.lost_in_cut" is about.
    registry.labels({"message.lost_in_cut", "message.lost_in_cut_brief"});
    registry.general_texts({"caption.several_clients.note", "caption.tally.note", "caption.under_load.note"});
});

} // namespace
} // namespace app_tests::statements::captions
