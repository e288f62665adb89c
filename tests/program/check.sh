# raftarium check: the properties of Raft in scenarios and in random fault schedules.
source "$(dirname "$0")/expectations.bash"

expect 1 check "$scenarios"/*.json
[ "$(wc -l <.out)" = "$(ls "$scenarios"/*.json | wc -l)" ] || fail "check does not say a line for each file"
has .out "stale-read.json: violated: not_linearizable at 700 ms (event 226, client 1): 5 for GET"
[ "$(grep -vc 'all 11 properties held' .out)" = 1 ] || fail "another shipped scenario breaks a property"

# What the disks held before the run is no surprise to a client.
disks='"A": {"log": ["1: SET 5", "1: ADD 2"]}, "B": {"log": ["1: SET 5"]}'
get='{"at": 0, "do": "timeout", "node": "A"}, {"at": 300, "do": "request", "client": 1, "to": "leader", "op": "GET"}'
echo "{\"raftarium\": 1, \"nodes\": 3, \"disks\": {$disks}, \"inputs\": [$get], \"until\": 3000}" >disks.json
expect 0 run disks.json --events -
has .out '"op": "GET", "by": "A", "result": 7'
expect 0 check disks.json

expect 0 check --schedules 50 --seed 7
has .out "50 schedules from seed 7: all 11 properties held"
mv .out first
expect 0 check --schedules 50 --seed 7
same first .out
expect 0 check --schedules 0
has .out "nothing was played"

# What breaks without a rule is shown as small as it can be made, and breaks again when it is played.
expect 1 check --off vote_once_per_term
has .out "minimized: "
expect 1 check --off vote_once_per_term --out small.json
has .out "violated: "
[ "$(grep -c '"at"' small.json)" -le 6 ] || fail "the counterexample is not small"
expect 1 check small.json
has .out "violated: "
expect 1 check --off vote_once_per_term --out -
mv .out again.json
same small.json again.json
# Without this guard a cluster may also stall, but a lost entry is the better counterexample. The rule prevents it.
expect 1 check --off commit_before_change --out lost.json
has .out "it passes with all rules enabled"
expect 1 check lost.json
has .out "violated: leader_completeness"
grep -v '"rules_off"' lost.json >kept.json
expect 0 check kept.json
expect 1 check --off heartbeat_when_due
has .out "the cluster does not recover"
expect 0 check --off append_request_once --schedules 20
expect 2 check --off gravity
has .err "--off"
expect 2 check --off vote_once_per_term "$scenarios/story.json"
finish
