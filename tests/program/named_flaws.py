"""`check` names the rule that a flaw of `raftarium code` breaks, in at least 9 of 10 seeds in which the flaw acts.

A flaw acts if a node does something that the correct class does not do in the same state and for the same event. Doing
less does not count, because a trace cannot show that refusing or deferring is wrong.
"""

import concurrent.futures
import contextlib
import copy
import io
import os
import pathlib
import re
import subprocess
import sys
import types
import unittest

PROGRAM = str(pathlib.Path(sys.argv.pop(1)).resolve())
LONG = int(os.environ.get("RAFTARIUM_LONG", "0"))

# Each flaw has a seed in which it acts, and a mistake also has the rules that may name it.
DISABLED_RULES = {
    "step_down_on_higher_term": 1, "vote_only_in_current_term": 1, "vote_once_per_term": 1,
    "vote_only_if_up_to_date": 1, "count_only_current_votes": 20, "lead_with_majority": 1,
    "follow_leader_of_this_term": 1, "append_only_as_leader": 1, "append_only_from_current_term": 1,
    "append_only_if_previous_matches": 1, "remove_conflicts": 1, "count_only_current_replies": 13,
    "commit_only_on_majority": 1, "commit_only_current_term": 1,
}
MISTAKES = {
    "append_entries_clears_vote": (["vote_once_per_term"], 1),
    "vote_not_persisted": (["vote_once_per_term"], 1),
    "counts_votes_not_voters": (["lead_with_majority"], 1),
    "half_is_majority": (["lead_with_majority", "commit_only_on_majority"], 1),
    "length_before_term": (["vote_only_if_up_to_date"], 2),
    "check_ignores_term": (["append_only_if_previous_matches"], 1),
    "truncates_without_conflict": (["remove_conflicts"], 1),
    "commits_own_last_entry": (["commit_what_leader_committed"], 2),
    "match_index_from_own_log": (["match_what_is_acknowledged"], 1),
    "term_not_persisted": (["step_down_on_higher_term"], 1),
    "vote_not_cleared": (["step_down_on_higher_term"], 1),
    "counts_votes_as_follower": (["count_only_current_votes"], 7),
    "reply_term_ignored": (["count_only_current_votes", "count_only_current_replies"], 25),
}
# These only leave something out, so the cluster makes no progress.
OMISSIONS = ["start_election_on_timeout", "append_missing", "match_what_is_acknowledged"]


def load(*options):
    module = types.ModuleType(f"raft{len(sys.modules)}")
    sys.modules[module.__name__] = module  # dataclasses look for it
    text = subprocess.run([PROGRAM, "code", *options], capture_output=True, encoding="utf-8", check=True).stdout
    exec(compile(text, "raft.py", "exec"), module.__dict__)
    return module


class Recorder:
    """Stands in for the Server of a node, and notes the commands that the node applies."""

    def __init__(self, server=None, disk=None):
        self.server, self.disk, self.applied = server, server.disk if server else disk, []

    def apply(self, command):
        self.applied.append(command)
        if self.server:
            self.server.apply(command)

    def __getattr__(self, name):
        return getattr(self.server, name) if self.server else lambda *arguments: None


def does_more(before, flawed, correct, flawed_reply, correct_reply):
    def agrees(reply):
        return getattr(reply, "voteGranted", False) or getattr(reply, "success", False)

    is_same_term = flawed.currentTerm == before.currentTerm
    has_other_vote = flawed.votedFor != correct.votedFor and (
        flawed.votedFor != before.votedFor if is_same_term else flawed.votedFor is not None)
    both_lead = flawed.role == correct.role == "leader"
    return (has_other_vote
            or agrees(flawed_reply) and (not agrees(correct_reply) or flawed.role != correct.role
                                         or flawed.currentTerm != correct.currentTerm)
            or flawed.role == "leader" and "leader" not in (before.role, correct.role)
            or flawed.log.entries not in (before.log.entries, correct.log.entries)
            or agrees(flawed_reply) and flawed.log.entries != correct.log.entries
            and vars(flawed_reply) == vars(correct_reply)
            or flawed.commitIndex > correct.commitIndex
            or flawed.io.applied != correct.io.applied[:len(flawed.io.applied)]
            or both_lead and any(index > correct.matchIndex[peer] for peer, index in flawed.matchIndex.items()))


def play(options, seed):
    """Returns whether the flaw has acted, and what `check` says."""
    raft, reference = load(*options), load()
    acts = []
    voters = {}  # by candidate and term

    def compare_with_reference(name):
        handler = getattr(raft.Node, name)

        def compared(node, *arguments):
            if isinstance(node.io, Recorder):  # another handler has called this one
                return handler(node, *arguments)
            before, correct = (reference.Node.__new__(reference.Node) for _ in range(2))
            for twin in before, correct:
                twin.__dict__.update({key: copy.copy(value) for key, value in vars(node).items()}, log=node.log.copy())
            correct.io = Recorder(disk=raft.Disk())
            correct.votes = voters.setdefault((node.me, node.currentTerm), {node.me})
            correct_reply = getattr(correct, name)(*map(copy.copy, arguments))
            server, node.io = node.io, Recorder(node.io)
            reply = handler(node, *arguments)
            if does_more(before, node, correct, reply, correct_reply):
                acts.append(name)
            node.io = server
            return reply

        setattr(raft.Node, name, compared)

    for name in [name for name in vars(raft.Node) if name.startswith("on_")]:
        compare_with_reference(name)
    start = raft.Server.start

    def start_and_compare(server):
        before = getattr(server, "node", None)
        start(server)
        if before and (before.currentTerm, before.votedFor) != (server.node.currentTerm, server.node.votedFor):
            acts.append("start")

    raft.Server.start = start_and_compare
    if "half_is_majority" in options:
        raft.NAMES.pop()
    with contextlib.redirect_stdout(io.StringIO()) as trace:
        raft.Cluster(seed).play()
    checked = subprocess.run([PROGRAM, "check", "-"], input=trace.getvalue(), capture_output=True, encoding="utf-8")
    return bool(acts), checked.stdout


class NamedFlaws(unittest.TestCase):
    def test_names_the_rule_of_each_flaw_first(self):
        flaws = [(("--off", rule), [rule], seed) for rule, seed in DISABLED_RULES.items()]
        flaws += [(("--mistake", mistake), rules, seed) for mistake, (rules, seed) in MISTAKES.items()]
        with concurrent.futures.ProcessPoolExecutor(2) as pool:
            for options, rules, known_seed in flaws:
                with self.subTest(options):
                    seeds = sorted({known_seed, *range(1, 20 * LONG + 1)})
                    played = zip(seeds, pool.map(play, [options] * len(seeds), seeds))
                    verdicts = {seed: verdict for seed, (has_acted, verdict) in played if has_acted}
                    missed = {seed: verdict[:200] for seed, verdict in verdicts.items()
                              if not re.match(f"-: violated: ({'|'.join(rules)}) ", verdict)}
                    print(f"{options[1]}: named in {len(verdicts) - len(missed)} of {len(verdicts)} seeds")
                    self.assertIn(known_seed, verdicts)
                    self.assertLessEqual(10 * len(missed), len(verdicts), missed)

    def test_finds_that_an_omission_stops_all_progress(self):
        for rule in OMISSIONS:
            self.assertIn("-: violated: no_progress ", play(("--off", rule), 1)[1], rule)


if __name__ == "__main__":
    unittest.main()
