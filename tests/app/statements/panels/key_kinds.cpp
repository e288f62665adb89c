// The texts of panels, pictures, menus and dialogs that claim nothing about a run.
#include "tests/app/statements/statement.h"

namespace app_tests::statements::panels {
namespace {

// The groups that are mostly statements are listed key by key, so that a new key in them needs a decision.
void add_labels(Registry& registry) {
    registry.labels({"card.*", "cluster.*", "file.*", "film.*", "slides.*", "language.*", "menu.*", "steps.*",
                     "until.*", "panel.*", "picture.time"});
    registry.general_texts({"point.*"});
    registry.labels({"lecture.*", "place.*", "topic.*", "section.*", "kind.*", "course.*", "teach.*", "find.*",
                     "practice_exam.*", "idea.*", "save_lesson.*", "storage.*", "web_page.*"});
    registry.labels({"find.section", "find.step_of"});
    registry.labels({"app.bring_back", "app.client", "app.client_n", "app.no", "app.nobody", "app.own_future",
                     "app.product", "app.seed", "app.stop_here", "app.the_leader", "app.unnamed", "app.yes"});
    registry.labels({"chapter.between", "client.another", "client.answer", "client.before", "client.begin_load",
                     "client.end_load", "client.end_loads", "client.number", "client.put_all_away", "client.put_away",
                     "client.repeat", "client.request", "client.show_all", "client.since"});
    registry.labels({"compared.end", "compared.go_on", "compared.leader", "compared.more", "compared.values"});
    registry.labels({"facts.entry_n", "facts.link_n", "facts.moment", "facts.node_n", "facts.on_disk", "facts.outcome",
                     "facts.snapshot_n", "facts.state", "facts.load"});
    registry.labels({"faults.drop_in_flight", "faults.duplicates", "faults.everybody_alone",
                     "faults.followers_in_minority", "faults.heal", "faults.kill_*", "faults.latency",
                     "faults.leader_alone", "faults.leader_in_minority", "faults.loss", "faults.move_node*",
                     "faults.partition", "faults.random", "faults.restart_all", "faults.split_vote", "faults.two_*"});
    registry.labels(
        {"futures.compare_button", "futures.delete", "futures.first", "futures.new_name", "futures.title*"});
    registry.labels(
        {"hand.does*", "hand.drops*", "hand.ends*", "hand.next", "hand.others*", "hand.plays*", "hand.waits"});
    registry.labels({"logs.commit", "logs.match", "logs.next", "logs.term", "logs.value", "logs.vote"});
    registry.labels({"logs.index", "logs.earlier", "logs.later", "logs.name_*", "logs.show_logs", "logs.committed"});
    registry.labels({"node.answer", "node.being_written", "node.client", "node.covered", "node.follower",
                     "node.followers", "node.in_memory", "node.last_request", "node.log", "node.needed", "node.on_disk",
                     "node.parts", "node.sessions", "node.votes", "node.written", "node.written_next"});
    registry.labels(
        {"roles.why", "rules.next", "rules.play_with*", "rules.previous", "rules.watch", "rules.without", "setup.*"});
    registry.labels({"spoken.close", "spoken.decrease", "spoken.done", "spoken.empty", "spoken.file", "spoken.holds",
                     "spoken.unknown", "spoken.violated", "spoken.increase", "spoken.messages", "spoken.next",
                     "spoken.open", "spoken.plot", "spoken.previous", "spoken.setup", "spoken.sweep", "spoken.terms"});
    registry.labels({"spoken.choices", "spoken.lesson_end", "spoken.log_of", "spoken.not_selected", "spoken.selected"});
    registry.labels({"spoken.answer", "spoken.keys_*", "spoken.match_of", "spoken.no_node", "spoken.term_of"});
    registry.labels({"stage.later_entries", "stage.more_clients", "stage.more_entries", "stage.heal", "stage.term",
                     "stage.value", "timeline.all_messages", "timeline.seconds"});
}

void add_general_texts(Registry& registry) {
    // About Raft, and the legends of pictures.
    registry.general_texts({"term.*", "roles.adopts_term", "roles.all_begin", "roles.finds_leader*", "roles.restarts",
                            "roles.stands*", "roles.wins", "setup.lease_needs", "setup.pre_vote_alone", "setup.rule",
                            "means.request", "means.round", "means.append.entries", "means.append_reply.success",
                            "means.install.part", "means.install.parts"});
    // About the shipped scenarios and lessons, which have tests of their own.
    registry.general_texts({"scenario.*", "lesson.*", "classic.*"});
    // About the sample traces and the ways to open one, and what a node's silence can mean in any trace.
    registry.general_texts({"trace.etcd", "trace.last*", "trace.open*", "trace.paste*", "trace.recipe*",
                            "trace.silent.means", "trace.two-leaders", "trace.yours"});
    // About the user's gesture, about the labels of a picture, and what a situation needs that was not found.
    registry.general_texts({"gesture.*", "timeline.and_more", "faults.why_*", "faults.random.help"});
    // About the program, its files and its view.
    registry.general_texts({"help.*", "error.*", "keys.*", "spoken.types*", "sought.select_first", "compared.act_there",
                            "compared.on_its_way", "futures.shown", "timeline.no_heartbeats", "timeline.only_of"});
    registry.general_texts({"app.changed_meanwhile", "app.written_by_hand", "app.copied*", "app.exported",
                            "app.first_of", "app.keyboard", "app.looks_ahead", "app.no_key_yet",
                            "app.plays_differently", "app.run_is_full", "app.saved", "app.way"});
    registry.general_texts({"keys.why_bookmark_led", "keys.why_bookmark_taken", "keys.why_choice",
                            "keys.why_compare_led", "keys.why_fastest", "keys.why_first_step", "keys.why_lesson*",
                            "keys.why_no_message", "keys.why_no_panel", "keys.why_no_question",
                            "keys.why_not_presenting", "keys.why_one_successor", "keys.why_redo", "keys.why_select*",
                            "keys.why_slowest", "keys.why_still*", "keys.why_undo"});
}

void add_reasons_of_commands(Registry& registry) {
    // A new reason why a command is unavailable would match the general texts "keys.*". This longer wildcard
    // makes it fail until it is registered itself.
    registry.statement("keys.why_*", [](const Phrase&, const Context&) { return false; });
}

const Registration kKeyKinds([](Registry& registry) {
    add_labels(registry);
    add_general_texts(registry);
    add_reasons_of_commands(registry);
});

} // namespace
} // namespace app_tests::statements::panels
