# A run that another program told opens like any file, is judged, and can be handed on.
source "$(dirname "$0")/expectations.bash"
trace=$source/assets/traces/etcd.jsonl

expect 0 run "$trace" --state state.json --events events.jsonl
has .out "etcd raft 3.4: partition and heal: "
has .out "D  leader     term 2  commit 6"
has .out "10 of 11 properties held as far as the trace reports (it has too little data for stored_before_sent)"
has state.json '"op": "no-op"'
expect 0 run "$trace" --until 1600 --state -
has .out '"cut": [["A", "B"]'
expect 0 shot "$trace" --at 1600 --out shot.svg
has shot.svg "etcd raft 3.4"
"$program" run - --state piped.json <"$trace" >.out || fail "a told run from a pipe is refused"
same state.json piped.json

# What comes of it opens again, and gives the same.
expect 0 run events.jsonl --state again.json --events again.jsonl
same state.json again.json
same events.jsonl again.jsonl

# Two leaders of one term; another entry committed.
sed 's/{"at":1500,"first":5/{"at":1500,"node":3,"role":"leader"}\n&/' "$trace" >two.jsonl
expect 1 run two.jsonl
has .out "violated: lead_with_majority at 1500 ms"
has .out "; election_safety at 1500 ms"
sed '/{"at":1505.5,/s/x=3/x=9/' "$trace" >other.jsonl
expect 1 check other.jsonl

# Four lines are enough.
printf '%s\n' '{"event": "cluster", "nodes": [1, 2, 3]}' '{"node": 2, "role": "candidate", "term": 1}' \
    '' '{"node": 2, "role": "leader"}' >short.jsonl
expect 0 run short.jsonl
has .out "B  leader     term 1"
expect 1 check short.jsonl
has .out "required, but not judged: election_safety"
expect 0 check short.jsonl --require none
has .out "too little data for election_safety, leader_append_only, log_matching, "
has .out "answers to clients were not checked"

printf '%s\n' '{"event": "cluster", "nodes": 2}' '{"node": "A", "role": "leader"}' '{"node": "B", "role": "leader"}' >no-terms.jsonl
expect 1 check no-terms.jsonl
has .out ": nothing could be judged"
expect 0 run no-terms.jsonl
has .out "A  leader     term ?"
expect 0 shot no-terms.jsonl --at 2 --out no-terms.svg
! grep -qi "term 0" no-terms.svg || fail "an unknown term is drawn as 0"

# Commit indexes are checked against the logs that the trace reports, and only against those.
trace_of() { printf '%s\n' '{"event": "cluster", "nodes": 3}' '{"node": "A", "role": "leader", "term": 1, "log": [1, 1]}' "$@" >commit.jsonl; }
trace_of '{"node": "A", "commit": 2}'
expect 0 check commit.jsonl --require node_in_order
trace_of '{"node": "B", "term": 1, "log": []}' '{"node": "A", "commit": 2}'
expect 0 check commit.jsonl
trace_of '{"node": "B", "term": 1, "log": []}' '{"node": "C", "term": 1, "log": [1]}' '{"node": "A", "commit": 2}'
expect 1 check commit.jsonl
has .out "stored_by_majority is undecided at 4 ms"
printf '%s\n' '{"node": "B", "log": []}' '{"node": "C", "log": [1]}' >>commit.jsonl
expect 1 check commit.jsonl
has .out "violated: stored_by_majority"
echo '{"node": "B", "log": [1, 1]}' >>commit.jsonl # reported late, as with clocks that differ
expect 0 check commit.jsonl
trace_of '{"node": "B", "term": 1, "log": [1]}' '{"node": "B", "commit": 2}'
expect 0 check commit.jsonl
trace_of '{"node": "B", "term": 1, "log": [1], "commit": 2}'
expect 1 check commit.jsonl
has .out "its commit index is beyond the end of its log"
trace_of '{"node": "A", "commit": 2}' '{"node": "A", "commit": 1}'
expect 1 check commit.jsonl
has .out "its commit index decreased without a restart"
trace_of '{"node": "A", "commit": 2}' '{"event": "kill", "node": "A"}' '{"event": "restart", "node": "A"}' '{"node": "A", "commit": 0}'
expect 0 check commit.jsonl --require node_in_order

# Leaders and votes without terms contradict nothing.
printf '%s\n' '{"event": "cluster", "nodes": [1, 2, 3]}' '{"node": 1, "role": "leader", "voted_for": 1}' \
    '{"node": 2, "role": "leader"}' '{"node": 1, "role": "follower", "voted_for": 2}' >termless.jsonl
expect 0 run termless.jsonl

# A vote counts even if its candidate reports nothing.
printf '%s\n' '{"event": "cluster", "nodes": 3}' \
    '{"event": "message_delivered", "type": "RequestVote", "from": "B", "to": "A", "term": 7}' \
    '{"node": "A", "term": 7, "voted_for": "B"}' >voter.jsonl
expect 0 explain voter.jsonl --at 2 --why-not voted --node A --candidate B
has .out "A has voted for B"

echo '{"node": 4, "role": "leader"}' >>short.jsonl
refused 'short.jsonl: line 5: node: is 4, expected one of the nodes 1, 2, 3' run short.jsonl
refused 'short.jsonl: line 5: node: is 4, expected one of the nodes 1, 2, 3' shot short.jsonl --at 1 --out x.svg
(head -n 1 "$trace" && head -c 300000 /dev/zero | tr '\0' '[') >deep.jsonl
refused 'deep.jsonl: line 2: ' run deep.jsonl
finish
