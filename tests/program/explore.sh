# raftarium explore: proofs within bounds, counterexamples, and goals.
# shellcheck source=tests/program/expectations.bash
source "$(dirname "$0")/expectations.bash"

expect 0 explore --nodes 3 --terms 2 --log 1 --crashes
has .out "Proved within these bounds: nothing breaks in"
has .out "3 nodes, terms ≤ 2, log ≤ 1, with crashes"

# What it finds is an ordinary scenario, which passes with the rule.
expect 1 explore --off vote_once_per_term --out broken.json
has .out "Election Safety is violated"
has .out "shortest"
expect 1 check broken.json
grep -v '"rules_off"' broken.json >kept.json
expect 0 check kept.json
expect 1 explore --mistake leader_reads_locally --out stale.json
expect 1 check stale.json
has .out "not_linearizable"
expect 1 explore --fault lost_entry --out -
has .out '"fault": "lost_entry"'
expect 1 explore --mistake commit_scan_stops
has .out "The cluster is stuck"

expect 0 explore "$scenarios/story.json" --at 400 --goal '{"leader": "E"}' --out goal.json
has .out "E wins term"
expect 0 check goal.json
expect 1 explore --terms 1 --log 0 --nodes 3 --goal '{"leaders": 2}'
has .out "Proved within these bounds: none of"

expect 3 explore --nodes 3 --terms 6 --log 4 --memory 10
has .out "memory limit"
has .out "Nothing breaks in any run of up to"
expect 3 explore --seconds 1
has .out "Not found within the time limit"

# The search cannot reach the counterexample of this flaw. A harmless flaw has none.
expect 3 explore --off count_only_current_replies --off vote_only_in_current_term --memory 10
has .out "Not found"
has .err "/counterexamples/count_only_current_replies.json"
[ "$(wc -l <.err)" = 1 ] || fail "not one counterexample is named: $(cat .err)"

for bad in "--off gravity" "--off empty_disk" "--mistake vote_once_per_term" "--nodes 10" "--terms 0" "--at 5" "--goal {"; do
    read -ra words <<<"$bad"
    expect 2 explore "${words[@]}"
    has .err "${words[0]}"
done

expect 0 explore --table
same "$source/docs/counterexamples.md" .out
finish
