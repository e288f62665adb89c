# raftarium lab.
# shellcheck source=tests/program/expectations.bash
source "$(dirname "$0")/expectations.bash"

expect 0 lab
for file in "$source"/assets/experiments/*.json; do has .out "$(basename "$file" .json) "; done

# Any number of threads, and any split into parts, gives the same bytes.
job=(lab failover --election "150-155,150-300" --logs different)
expect 0 "${job[@]}" --trials 90 --threads 1 --json --csv one.csv --out one.svg
mv .out one.json
has one.json '"election_ms": [150, 155]'
has one.json '"p99": null'
expect 0 "${job[@]}" --trials 90 --threads 7 --json --csv seven.csv --out seven.svg
mv .out seven.json
for first in 1 31 61; do expect 0 "${job[@]}" --trials 30 --first-trial $first --csv part$first.csv; done
expect 0 lab failover --from part61.csv part1.csv part31.csv --json --csv parts.csv --out parts.svg
mv .out parts.json
for file in {seven,parts}.{json,csv,svg}; do same "$file" "one.${file#*.}"; done
expect 0 lab failover --from part1.csv part61.csv
has .err "trials 31 to 60 are missing"

# A row of the CSV file is a run.
expect 0 lab failover --logs different --trial 17 --out run.json --json
has .out "\"value\": $(grep ',150,300,.*,17,' one.csv | awk -F, '{ print $(NF - 1) }'),"
expect 0 check run.json

expect 0 lab failover --heartbeat 50 --pre-vote off --preset etcd --trials 1 --json
has .out '"election_ms": [1000, 1900], "heartbeat_ms": 50'
has .out '"pre_vote": false, "check_quorum": true'

expect 0 lab writes --sweep nodes --slow 3 --trials 1
has .err "left out the values for which --slow is 3"
expect 0 lab failover --nodes 2 --heartbeat 1000 --trials 1
has .out "A follower may time out although its leader is up"
has .out "No majority of the nodes is up"

# A result has a note if it is not what its settings suggest.
expect 0 lab failover --loss 100 --limit 2s --trials 1
has .out "no vote request arrived"
expect 0 lab failover --preset hashicorp --trials 1
has .out "a real Nomad took about 2.2 s"
expect 0 lab failover --preset etcd --election 1000 --trials 1 --json
has .err "enter 1000-1900"
expect 0 lab writes --regions 3 --leader-region 3 --election 150-300 --heartbeat 50 --distance 30,40 --trials 6 --csv far.csv
has .out "In 6 of the 6 trials, the intended leader had been replaced"
expect 0 lab writes --from far.csv --json
has .out '"other_leader": 6'
has .err "In 6 of the 12 trials"
expect 0 lab bad-link --bad-node leader --bad-loss 60 --check-quorum on --pre-vote on --duration 1s --trials 20
has .out "may depend on the length of a trial"

refused '--logs: is different, expected equal' lab split-votes --logs different
refused '--sweep: is preset, but' lab failover --sweep preset --pre-vote off --out plot.svg
refused '--election: "300-150" is not understood' lab failover --election 300-150
refused '--down: is 3, expected at most 2' lab failover --nodes 3 --down 3
refused '--duration: is 3600000, expected at most' lab timeouts --heartbeat 1 --duration 3600s
refused '--trials: gives 2000000 trials' lab failover --nodes 3,5 --trials 1000000
refused '--out: would have 10 curves' lab failover --loss "$(seq -s, 10)" --out plot.svg
refused 'nowhere/trials.csv: writing' lab timeouts --trials 1000000 --csv nowhere/trials.csv
refused 'one.csv: writing: would replace an input' lab failover --from one.csv --csv one.csv
refused 'one.csv: line 2: experiment is "failover"' lab writes --from one.csv
refused '--nodes: is given with --from' lab failover --from one.csv --nodes 3
refused 'lab: "fail" is not understood' lab fail

# Stored experiments and trials mean what they meant when they were written.
stored=$source/tests/compatibility/lab
for file in "$stored"/trials/*.csv; do
    experiment=$(basename "$file" .csv)
    [ ! -f "$stored/experiments/$experiment.json" ] || experiment=$stored/experiments/$experiment.json
    expect 0 lab "$experiment" --nodes 3,5 --trials 5 --csv now.csv
    corrected=$stored-warm-up/trials/$(basename "$file")
    if [ ! -f "$corrected" ]; then
        same now.csv "$file"
        continue
    fi
    # Trials of the earlier method still open, stay marked as such, and are not merged with new ones.
    same now.csv "$corrected"
    expect 0 lab "$experiment" --from "$file" --csv again.csv
    has .out "measured by an earlier method"
    same again.csv "$file"
    refused 'now.csv: method: would mix trials of the earlier and the current method' lab "$experiment" --from "$file" now.csv
done

finish
