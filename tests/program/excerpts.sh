# Excerpts of logs and traces are read as their authors meant them, and nobody is accused without evidence.
# shellcheck source=tests/program/expectations.bash
source "$(dirname "$0")/expectations.bash"
cp "$source"/tests/file/traces/excerpts/* .

# why_no_vote SED_SCRIPT: asks about a variant of the refusal.
why_no_vote() {
    sed "$1" etcd-refusal-older-log.log >refusal.log
    expect 0 explain refusal.log --at 10 --why-not voted --node A --candidate B
}
why_no_vote ''
has .out "log ends with entry 31 of term 6 and the voter"
has .out "ends with entry 40 of term 7"
why_no_vote '1,2d' # only the log of the voter
has .out "entry 31 of term 6"
why_no_vote 's/MsgVote/MsgPreVote/; s/became candidate/became pre-candidate/'
has .out "entry 31 of term 6"
why_no_vote 's/vote: 0/vote: c/'
has .out "voted for C in term 8"
why_no_vote '3d; s/rejected\(.*\) term 8/ignored\1 term 7: lease is not expired (remaining ticks: 9)/'
has .out "a lease may not have expired"
why_no_vote '4d'
has .out "The trace does not report why."

for change in "10000 S1 S2" "20000 S1 S2, with the learner S4" "30000 S1 S2 S4"; do
    expect 0 explain etcd-remove-then-learner.log --at "${change%% *}"
    grep -qx "S1 uses the configuration ${change#* }" .out || fail "no change at $change: $(cat .out)"
    has .out "05-04 09:00:${change:0:2}.000"
done

for outage in shuts-down:stopped killed:silent; do
    log=etcd-leader-${outage%:*}.log
    expect 0 run "$log" --until 3999
    has .out "A  leader"
    expect 0 run "$log" --until 4000
    has .out "A  ${outage#*:}"
    expect 0 run "$log"
    has .out "A  ${outage#*:}"
    has .out "B  leader"
done
expect 0 explain "$source/tests/file/traces/etcd-json" --at 6000 --why-not some_leader
has .out "Because m2, which led term 2, is silent."
has .out "m2 = 9ae759b6c489c5b1"
expect 0 explain "$source/tests/file/traces/etcd-json" --at 6501
has .out "23:03:00.694  m2 falls silent"
# m3 asks for pre-votes in term 6, so it is no obstacle that another member is in that term too.
expect 0 explain "$source/tests/file/traces/etcd-json" --at 42706 --why-not some_leader
has .out "m3 has only its own pre-vote"
! grep -q "already in term" .out || fail "a pre-vote is said to fail because of the voter's term"

# A trace without commands.
cat >terms-only.jsonl <<END
{"event": "cluster", "nodes": ["A", "B", "C"]}
{"at": 1, "node": "B", "term": 1, "log": [1]}
{"at": 2, "node": "A", "term": 1, "role": "leader", "log": [1], "commit": 1}
{"at": 3, "node": "C", "term": 2, "role": "leader", "log": []}
END
expect 0 explain terms-only.jsonl --at 3
has .out "A committed a command from term 1 as entry 1."

# The log of a single member.
expect 0 explain etcd-members-before-term.log --at 1
has .out "a1 uses the configuration a1, with the learner b2"
expect 0 run etcd-one-follower.log
has .out "B  no data    led term 4, as A reports"
has .out "C  leader     term 5, as A reports"
has .out "too little data for election_safety"
expect 0 shot etcd-one-follower.log --at 20 --out follower.svg
has follower.svg "Reported leader"
expect 0 explain etcd-lone-survivor.log --at 2000 --why-not some_leader
has .out "Because a1 has only its own pre-vote"
has .out "b2 and c3 have not replied"
expect 1 check etcd-lost-entries-panic.log
has .out "node a1): it has lost entries that it acknowledged"
expect 1 run etcd-lost-entries-panic.log
has .out "A  stopped"
# A trace does not distinguish a crash from a clean shutdown.
printf '%s\n' '{"event":"cluster","nodes":["A","B","C"]}' '{"at":100,"node":"A","event":"kill"}' >shutdown.jsonl
expect 0 run shutdown.jsonl
grep -q ', 1 event$' .out || fail "a single event is not counted in the singular"
expect 0 shot shutdown.jsonl --at 100 --out shutdown.svg
has shutdown.svg "A goes down"
expect 1 run etcd-restored-from-backup.log
has .out "violated: terms_only_grow"
has .out "it restarted in term 1, as after a restore"

expect 0 run dslogs-other-words.log
has .out "A  leader     term 1"
expect 0 run dslogs-leaders-in-term-0.log
has .out "A  leader     term 1"
has .out "B  leader     term 2"
has .out "C  leader     term 3"

expect 0 check etcd-newest-first.log dslogs-killed-instance.log stale-log-follower-commits.jsonl leader-log-one-line-late.jsonl
! grep -q undecided .out || fail "a doubt remains: $(cat .out)"

# verdict CODE FILE TEXT: a trace with a bug fails, whether it is given as a file or in a folder.
verdict() {
    mkdir "only-$2" && cp "$source/tests/file/traces/bugs/$2" "only-$2"
    for path in "only-$2" "only-$2/$2"; do
        expect "$1" check "$path"
        cat .out .err >.both
        has .both "$3"
    done
}
verdict 1 follower-drops-committed.jsonl "node C): it removed entry 1, which is committed"
verdict 1 commit-beyond-log.jsonl "node_in_order is undecided"
verdict 1 figure8-commit.jsonl "commits entry 1 of the earlier term 1"
verdict 1 diverge-command-key.jsonl "; log_matching at 8 ms"
verdict 1 misspelt-role.jsonl "violated: election_safety"
verdict 1 two-leaders-state-key.jsonl "violated: election_safety"
verdict 1 timer-lines-hide-two-leaders.log "violated: election_safety"
has .err "lead term 1: S0, S2"
! grep -q "2 tests" .err || fail "the lines before the title count as a test"
sed -i 's/"Role"/"rol"/' only-misspelt-role.jsonl/*
refused 'only-misspelt-role.jsonl: misspelt-role.jsonl: line 3: rol: looks misspelt' check only-misspelt-role.jsonl
expect 0 run only-misspelt-role.jsonl
has .err 'the key "rol" is ignored'
refused '--require: "log_maching" is not understood' check only-misspelt-role.jsonl --require log_maching
finish
