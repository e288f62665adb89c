# "Safe", "held" and "proved" are true at the edges, and come with what they assume.
# shellcheck source=tests/program/expectations.bash
source "$(dirname "$0")/expectations.bash"
cp "$source"/tests/program/verdicts/*.json .

lacks() { ! grep -qF -- "$2" "$1" || fail "$1 has \"$2\": $(cat "$1")"; }

# --- Safe ---

expect 0 explain two-safes.json --at 5 --why-not safe --node A --entry 1
has .out "Yes: other leaders, first A, could overwrite newer entries with older ones. Then B could be elected"
expect 0 explain safe-entry-lost.json --at 18 --why-not safe --node A --entry 1
has .out "Entry 1 of term 1. Any node"
has .out "C could first append an entry as the leader of term 2"
expect 0 logs "1 @3" "1 @3" "- @2"
has .out "cluster of 3, in which no message is in flight"
has .out "all running nodes have just restarted"
has .out "if C still led term 2"
expect 0 logs "2 3 4" "2 5" "2 5"
has .out "Entry 2 of term 5 is safe"
has .out "entry 2 of term 3 conflicts with a safe entry, so it will be lost, along with all that follow it"
expect 0 logs "1 1 3 3" "1 1 4" --nodes 2
has .out "No. "
has .out "In a cluster of 3, where the other logs are empty, the answer is Yes"
expect 0 logs "1 2" "1 2" "1 3"
has .out "must appear in some log, the answer is No"
expect 0 logs "1 2" "1 2" "1 2" "1" "1 3"
has .out "leads term 4"
has .out "E wins term 5"
expect 0 logs --json "3 3" "3 4" "1" "1"
has .out '"possible": false'

# --- Held ---

expect 1 check run-stale-read-deposed.json
verdict=$(sed 's/^[^ ]* //' .out)
has .out "violated: not_linearizable"
expect 1 run run-stale-read-deposed.json
has .out "$verdict"
lacks .out "held"
expect 0 explain run-stale-read-deposed.json --at 1400
has .out "Stale read"

expect 1 check too-many-orders.json
has .out "undecided"
expect 1 run "$source/assets/counterexamples/vote_once_per_term.json"
has .out "; election_safety at"

expect 0 explain follower-with-empty-disk.json --at 3000 --why-not accepted --node B
has .out "never backs up below matchIndex, because Raft assumes that a disk keeps what its node has acknowledged. A new leader would repair the log"
expect 2 explain follower-with-empty-disk.json --at 3000 --why-not safe --node A --entry 1
has .err "a disk that has lost data"

# --- Proved ---

expect 0 explore --terms 1 --log 1 --goal '{"not":{"nodes":"A","value":0}}'
has .out "Moves: 6."
expect 3 explore --terms 1 --log 1 --goal '{"nodes":"A","paused":true}'
has .out "does not cover every run for this goal"
lacks .out "Proved"
expect 3 explore disregard.json --at 480 --goal '{"leaders":2}' --terms 2 --log 0
has .out "depend on elapsed time"
lacks .out "Proved"
expect 1 explore candidate-wins-too-before.json --changes --crashes --terms 1 --log 3
has .out "Election Safety is violated"
has .out "Moves: 1."
expect 1 explore late-election-before.json --terms 3 --log 2
has .out "Leader Completeness is violated"
has .out "Moves: 1."
expect 1 explore "$source/assets/counterexamples/vote_once_per_term.json" --terms 1 --log 0
has .out "already broken"
expect 0 explore explore-read-index-proof.json --terms 1 --log 1 --memory 10
has .out "Proved within these bounds"
has .out "or the results of ReadIndex"
expect 1 explore explore-read-index-proof.json --off commit_only_current_term --terms 4 --log 1 --memory 100
has .out "Leader Completeness is violated"

# --- Rules that look dispensable ---

expect 1 check candidate-wins-too-5.json
has .out "election_safety"
expect 0 run add-dead-server.json
has .out "A  leader     term 1  commit 1 "
expect 1 run stale-reply-three-nodes.json
finish
