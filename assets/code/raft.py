#!/usr/bin/env python3
"""Raft as in Figure 2 of the extended paper (Ongaro and Ousterhout), on a small simulated network.

    python3 raft.py > trace.jsonl      plays five nodes, with crashes and partitions
    raftarium trace.jsonl              shows the run
    raftarium check trace.jsonl        judges it

A number after the file's name is the seed, and each seed gives another run. Change any line of
the class Node, and see what breaks. Some bugs show only in one run of many.
"""

from __future__ import annotations

import heapq
import json
import random
import sys
from dataclasses import dataclass, field
from typing import Callable, Iterable, NamedTuple

# ----- The log and the disk -----


class Entry(NamedTuple):
    term: int
    command: str


class Log:
    """A list of entries. As in the paper, the first one has index 1."""

    def __init__(self, entries: Iterable[Entry] = ()) -> None:
        self.entries = list(entries)

    def __getitem__(self, index: int) -> Entry:
        return self.entries[index - 1]

    @property
    def lastIndex(self) -> int:
        return len(self.entries)

    @property
    def lastTerm(self) -> int:
        return self.entries[-1].term if self.entries else 0

    def term_at(self, index: int) -> int | None:
        """Returns 0 for index 0, and None if the log ends before the index."""
        if index > self.lastIndex:
            return None
        return self[index].term if index > 0 else 0

    def entries_after(self, index: int) -> list[Entry]:
        return self.entries[index:]

    def append(self, entry: Entry) -> None:
        self.entries.append(entry)

    def delete_from(self, index: int) -> None:
        del self.entries[index - 1:]

    def copy(self) -> Log:
        return Log(self.entries)  #: log.end


@dataclass
class Disk:
    """What survives a crash."""

    currentTerm: int = 0
    votedFor: str | None = None
    log: Log = field(default_factory=Log)


# ----- The messages -----


class Message:
    term = 0  # the sender's currentTerm, which Server.send fills in


@dataclass
class RequestVote(Message):
    candidateId: str
    lastLogIndex: int
    lastLogTerm: int


@dataclass
class RequestVoteReply(Message):
    voteGranted: bool


@dataclass
class AppendEntries(Message):
    prevLogIndex: int
    prevLogTerm: int | None
    entries: list[Entry]
    leaderCommit: int


@dataclass
class AppendEntriesReply(Message):
    """Replies can be late or repeated, so each says which request it answers."""

    success: bool
    prevLogIndex: int = 0  # after a mismatch: that of the request
    matchIndex: int = 0  # after a success: the last entry that equals the leader's  #: reply.fields


# ----- Raft -----


class Node:  #: node
    def __init__(self, me: str, peers: list[str], io: Server) -> None:  #: start
        self.me, self.peers, self.io = me, peers, io  #: start.names
        self.majority = (len(peers) + 1) // 2 + 1  #: start.majority
        self.currentTerm = io.disk.currentTerm  #: start.term
        self.votedFor = io.disk.votedFor  #: start.vote
        self.log = io.disk.log.copy()  #: start.log
        self.commitIndex = self.lastApplied = 0  #: start.commit
        self.role = "follower"  #: start.role
        self.io.reset_election_timer()  #: start.timer

    def persist(self) -> None:  #: persist
        self.io.disk.currentTerm = self.currentTerm  #: persist.term
        self.io.disk.votedFor = self.votedFor  #: persist.vote
        self.io.disk.log = self.log.copy()  #: persist.log

    def adopt_term(self, term: int) -> None:  #: adopt
        self.currentTerm = term  #: adopt.term
        self.votedFor = None  #: adopt.vote
        self.role = "follower"  #: adopt.role
        self.persist()  #: adopt.persist

    def on_election_timeout(self) -> None:  #: election
        self.role = "candidate"  #: election.role start_election_on_timeout
        self.currentTerm += 1  #: election.term
        self.votedFor = self.me  #: election.vote
        self.votes = {self.me}  #: election.votes
        self.persist()  #: election.persist
        self.io.reset_election_timer()  #: election.timer
        for peer in self.peers:  #: election.each
            self.io.send(peer, RequestVote(  #: election.send
                self.me, self.log.lastIndex, self.log.lastTerm))
        self.count_votes()  #: election.count

    def on_RequestVote(self, m: RequestVote) -> Message:  #: vote
        if m.term > self.currentTerm:  #: vote.higher step_down_on_higher_term
            self.adopt_term(m.term)  #: vote.adopt
        if m.term < self.currentTerm:  #: vote.stale vote_only_in_current_term
            return RequestVoteReply(voteGranted=False)  #: vote.refuse_stale
        if self.votedFor not in (None, m.candidateId):  #: vote.taken vote_once_per_term
            return RequestVoteReply(voteGranted=False)  #: vote.refuse_taken
        theirs = (m.lastLogTerm, m.lastLogIndex)  #: vote.theirs
        ours = (self.log.lastTerm, self.log.lastIndex)  #: vote.ours
        if theirs < ours:  #: vote.outdated vote_only_if_up_to_date
            return RequestVoteReply(voteGranted=False)  #: vote.refuse_outdated
        self.votedFor = m.candidateId  #: vote.record
        self.persist()  #: vote.persist
        self.io.reset_election_timer()  #: vote.timer
        return RequestVoteReply(voteGranted=True)  #: vote.grant

    def on_RequestVoteReply(self, peer: str, m: RequestVoteReply) -> None:  #: tally
        if m.term > self.currentTerm:  #: tally.higher step_down_on_higher_term
            return self.adopt_term(m.term)  #: tally.adopt
        if self.role != "candidate" or m.term != self.currentTerm:  #: tally.stale count_only_current_votes
            return  #: tally.ignore
        if m.voteGranted:  #: tally.granted
            self.votes.add(peer)  #: tally.add
            self.count_votes()  #: tally.count

    def count_votes(self) -> None:  #: count
        if len(self.votes) < self.majority:  #: count.too_few lead_with_majority
            return  #: count.wait
        self.role = "leader"  #: count.role
        last = self.log.lastIndex  #: count.last
        self.nextIndex = {p: last + 1 for p in self.peers}  #: count.next
        self.matchIndex = {p: 0 for p in self.peers}  #: count.match
        self.on_heartbeat_timeout()  #: count.heartbeat

    def on_command(self, command: str) -> None:  #: command
        if self.role != "leader":  #: command.role append_only_as_leader
            return  #: command.refuse
        self.log.append(Entry(self.currentTerm, command))  #: command.append
        self.persist()  #: command.persist
        self.advance_commit(self.log.lastIndex)  #: command.commit

    def on_heartbeat_timeout(self) -> None:  #: heartbeat
        for peer in self.peers:  #: heartbeat.each heartbeat_when_due
            self.replicate(peer)  #: heartbeat.send

    def replicate(self, peer: str) -> None:  #: replicate
        prev = self.nextIndex[peer] - 1  #: replicate.prev
        self.io.send(peer, AppendEntries(  #: replicate.send
            prevLogIndex=prev,
            prevLogTerm=self.log.term_at(prev),
            entries=self.log.entries_after(prev),
            leaderCommit=self.commitIndex))

    def on_AppendEntries(self, m: AppendEntries) -> Message | None:  #: append
        if m.term > self.currentTerm:  #: append.higher step_down_on_higher_term
            self.adopt_term(m.term)  #: append.adopt
        if m.term < self.currentTerm:  #: append.stale append_only_from_current_term
            return AppendEntriesReply(success=False)  #: append.reject_stale
        if self.role == "candidate":  #: append.candidate follow_leader_of_this_term
            self.role = "follower"  #: append.concede
        self.io.reset_election_timer()  #: append.timer
        index = m.prevLogIndex  #: append.index
        if self.log.term_at(index) != m.prevLogTerm:  #: append.mismatch append_only_if_previous_matches
            return AppendEntriesReply(False, m.prevLogIndex)  #: append.reject_mismatch
        for entry in m.entries:  #: append.each
            index += 1  #: append.next
            if self.log.term_at(index) not in (None, entry.term):  #: append.conflict remove_conflicts
                self.log.delete_from(index)  #: append.delete
            if index > self.log.lastIndex:  #: append.missing append_missing
                self.log.append(entry)  #: append.store
        self.persist()  #: append.persist
        if m.leaderCommit > self.commitIndex:  #: append.news commit_what_leader_committed
            self.commit(min(m.leaderCommit, index))  #: append.commit
        return AppendEntriesReply(True, matchIndex=index)  #: append.accept

    def on_AppendEntriesReply(self, peer: str, m: AppendEntriesReply) -> None:  #: ack
        if m.term > self.currentTerm:  #: ack.higher step_down_on_higher_term
            return self.adopt_term(m.term)  #: ack.adopt
        if self.role != "leader" or m.term != self.currentTerm:  #: ack.stale count_only_current_replies
            return  #: ack.ignore
        if m.success:  #: ack.success
            if m.matchIndex > self.matchIndex[peer]:  #: ack.news match_what_is_acknowledged
                self.matchIndex[peer] = m.matchIndex  #: ack.match
                self.nextIndex[peer] = self.matchIndex[peer] + 1  #: ack.next
                self.advance_commit(self.matchIndex[peer])  #: ack.commit
        elif m.prevLogIndex == self.nextIndex[peer] - 1:  #: ack.latest back_up_on_mismatch
            if m.prevLogIndex > self.matchIndex[peer]:  #: ack.unmatched
                self.nextIndex[peer] -= 1  #: ack.decrement
                self.replicate(peer)  #: ack.retry

    def advance_commit(self, stored: int) -> None:  #: advance
        if stored <= self.commitIndex:  #: advance.known
            return  #: advance.done
        n = self.commitIndex + 1  #: advance.first
        if self.copies(n) < self.majority:  #: advance.too_few commit_only_on_majority
            return  #: advance.wait
        while self.copies(n + 1) >= self.majority:  #: advance.further
            n += 1  #: advance.next
        if self.log.term_at(n) == self.currentTerm:  #: advance.own_term commit_only_current_term
            self.commit(n)  #: advance.commit

    def copies(self, index: int) -> int:  #: copies
        ends = [self.log.lastIndex, *self.matchIndex.values()]  #: copies.ends
        return sum(end >= index for end in ends)  #: copies.count

    def commit(self, index: int) -> None:  #: commit
        self.commitIndex = max(self.commitIndex, index)  #: commit.index
        while self.commitIndex > self.lastApplied:  #: commit.pending apply_what_is_committed
            self.lastApplied += 1  #: commit.next
            self.io.apply(self.log[self.lastApplied].command)  #: commit.apply


# ----- The world around the nodes. Times are in milliseconds. -----

NAMES = ["A", "B", "C", "D", "E"]
DURATION = 10_000  # of the faults
CALM = 3_500  # after them, so that the trace shows whether the cluster recovers
ELECTION_TIMEOUT = (150, 300)
HEARTBEAT_INTERVAL = 50
LATENCY = (5, 20)
LATENCY_IF_SLOW = (50, 400)
SLOW = LOST = REPEATED = 0.03  # the share of the messages


class Server:
    """The machine of one node: its disk, its timers and its end of the network."""

    def __init__(self, name: str, cluster: Cluster) -> None:
        self.name, self.cluster = name, cluster
        self.disk = Disk()
        self.timer = 0  # counts the resets, so that an earlier timer does nothing
        self.reported: dict[str, object] = {}

    def start(self) -> None:
        self.is_up = True
        self.node = Node(self.name, [name for name in NAMES if name != self.name], self)
        self.report()

    def crash(self) -> None:
        self.is_up = False
        self.reported = {}
        self.cluster.write(event="kill", node=self.name)

    # Node calls the next three.

    def send(self, peer: str, message: Message) -> None:
        message.term = self.node.currentTerm
        self.cluster.outbox.append((self.name, peer, message))

    def apply(self, command: str) -> None:
        """A real server would run the command now, and answer its client."""
        self.report()  # a bug may replace the entry before the step ends

    def reset_election_timer(self) -> None:
        self.timer += 1
        timer = self.timer

        def expire() -> None:
            if timer == self.timer and self.node.role != "leader":
                self.node.on_election_timeout()

        self.cluster.later(ELECTION_TIMEOUT, lambda: self.run(expire))

    # The cluster calls the rest.

    def run(self, handler: Callable[[], None]) -> None:
        """Lets the node take one step. Its messages leave once the trace has its new state."""
        if not self.is_up:
            return
        was_leader = self.node.role == "leader"
        handler()
        if was_leader and self.node.role != "leader":
            self.reset_election_timer()  # a leader has none
        self.report()
        self.cluster.transmit()

    def receive(self, peer: str, m: Message) -> None:
        reply = None
        if isinstance(m, RequestVote):
            reply = self.node.on_RequestVote(m)
        elif isinstance(m, RequestVoteReply):
            self.node.on_RequestVoteReply(peer, m)
        elif isinstance(m, AppendEntries):
            reply = self.node.on_AppendEntries(m)
        elif isinstance(m, AppendEntriesReply):
            self.node.on_AppendEntriesReply(peer, m)
        if reply is not None:
            self.send(peer, reply)

    def tick(self) -> None:
        if self.node.role == "leader":
            self.run(self.node.on_heartbeat_timeout)
        self.cluster.later((HEARTBEAT_INTERVAL, HEARTBEAT_INTERVAL), self.tick)

    def report(self) -> None:
        node = self.node
        state: dict[str, object] = {
            "term": node.currentTerm, "role": node.role, "voted_for": node.votedFor,
            "log": entries_for_trace(node.log.entries), "commit": node.commitIndex, "applied": node.lastApplied}
        if node.role == "leader":
            state.update(match=dict(node.matchIndex), next=dict(node.nextIndex))
        if state != self.reported:
            self.cluster.write(node=self.name, **state)
        self.reported = state


class Cluster:
    """The clock, the network, a client, and the faults."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.now = 0.0
        self.agenda: list[tuple[float, int, Callable[[], None]]] = []  # a heap
        self.actions = self.messages = self.commands = 0  # how many there have been
        self.outbox: list[tuple[str, str, Message]] = []
        self.cut_off: list[str] = []  # the smaller side of a partition
        self.servers = {name: Server(name, self) for name in NAMES}
        self.write(event="cluster", name=f"raft.py, seed {seed}", nodes=NAMES)

    def play(self) -> None:
        for server in self.servers.values():
            server.start()
            self.later((0, HEARTBEAT_INTERVAL), server.tick)
        self.later((300, 400), self.submit)
        self.later((500, 700), self.disturb)
        self.later((DURATION, DURATION), self.repair)
        while self.now < DURATION + CALM:
            self.now, _, action = heapq.heappop(self.agenda)
            action()
        self.write(event="end")

    def later(self, delay: tuple[int, int], action: Callable[[], None]) -> None:
        self.actions += 1
        heapq.heappush(self.agenda, (self.now + self.random.uniform(*delay), self.actions, action))

    def write(self, **line: object) -> None:
        print(json.dumps({"at": round(self.now, 3), **line}))

    def transmit(self) -> None:
        for sender, receiver, message in self.outbox:
            for _ in range(2 if self.random.random() < REPEATED else 1):
                self.carry(sender, self.servers[receiver], message)
        self.outbox.clear()

    def carry(self, sender: str, receiver: Server, message: Message) -> None:
        self.messages += 1
        line = {"message": self.messages, "from": sender, "to": receiver.name, **message_for_trace(message)}
        self.write(event="message_sent", **line)

        def arrive() -> None:
            if (sender in self.cut_off) != (receiver.name in self.cut_off):
                self.write(event="message_lost", lost_by="cut", **line)
            elif not receiver.is_up:
                self.write(event="message_lost", lost_by="stopped", **line)
            elif self.random.random() < LOST:
                self.write(event="message_lost", lost_by="chance", **line)
            else:
                self.write(event="message_delivered", **line)
                receiver.run(lambda: receiver.receive(sender, message))

        self.later(LATENCY_IF_SLOW if self.random.random() < SLOW else LATENCY, arrive)

    def pick_server(self) -> Server:
        """Returns a leader more often than any other server."""
        servers = list(self.servers.values())
        leaders = [server for server in servers if server.is_up and server.node.role == "leader"]
        return self.random.choice(leaders if leaders and self.random.random() < 0.7 else servers)

    def submit(self) -> None:
        self.commands += 1
        server = self.pick_server()
        server.run(lambda: server.node.on_command(f"SET {self.commands}"))
        self.later((50, 300), self.submit)

    def disturb(self) -> None:
        if self.now >= DURATION:
            return
        server = self.pick_server()
        if self.random.random() < 0.5:
            if server.is_up:
                server.crash()
                self.later((5, 600), lambda: self.restart(server))
        elif self.cut_off:
            self.cut_off = []
            self.write(event="heal")
        else:
            self.cut_off = sorted({server.name, self.random.choice(NAMES)})
            self.write(event="partition", groups=[self.cut_off, [n for n in NAMES if n not in self.cut_off]])
        self.later((50, 500), self.disturb)

    def restart(self, server: Server) -> None:
        if not server.is_up:
            self.write(event="restart", node=server.name)
            server.start()

    def repair(self) -> None:
        self.cut_off = []
        self.write(event="heal")
        for server in self.servers.values():
            self.restart(server)


def entries_for_trace(entries: list[Entry]) -> list[object]:
    return [{"term": entry.term, "op": entry.command} for entry in entries]


def message_for_trace(message: Message) -> dict[str, object]:
    """Returns the fields of a message, with prevLogTerm as prev_log_term, and so on."""
    fields: dict[str, object] = {"type": type(message).__name__}
    for name, value in vars(message).items():
        key = "".join("_" + letter.lower() if letter.isupper() else letter for letter in name)
        fields[key] = entries_for_trace(value) if name == "entries" else value
    return fields


if __name__ == "__main__":
    arguments = sys.argv[1:] or ["1"]  #: main.arguments
    if len(arguments) > 1 or not arguments[0].isdecimal():
        sys.exit("usage: python3 raft.py [SEED] > trace.jsonl, where SEED is a whole number")
    Cluster(int(arguments[0])).play()
