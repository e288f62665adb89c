# A correct Raft is not accused because of what a crash lost or a member guessed, and a broken one does not pass.
# shellcheck source=tests/program/expectations.bash
source "$(dirname "$0")/expectations.bash"
cp -r "$source"/tests/file/traces/verdicts/* .

# check_variant CODE FILE SED_SCRIPT: checks a changed copy of the file.
check_variant() {
    sed "$3" "$2" >"variant-$2"
    ! cmp -s "$2" "variant-$2" || fail "$3 does not change $2"
    expect "$1" check "variant-$2"
}

# A crash loses a snapshot.
expect 0 check lost-snapshot.jsonl
check_variant 0 lost-snapshot.jsonl 's/"snapshot":0,//'
check_variant 0 lost-snapshot.jsonl '/"at":901/i {"at":900,"node":"n2","event":"timer_fires"}\n{"at":900,"node":"n2","leader":"n1"}'
check_variant 1 lost-snapshot.jsonl '/"at":901/s/"op":"b"/"op":"x"/'
has .out "violated: log_matching"
check_variant 0 lost-snapshot.jsonl '/"at":950/a {"at":960,"node":"n2","commit":1}'
check_variant 1 lost-snapshot.jsonl '/"at":950/a {"at":960,"node":"n2","role":"candidate"}\n{"at":970,"node":"n2","commit":1}'
has .out "its commit index decreased without a restart"
check_variant 0 lost-snapshot.jsonl 's/"snapshot":0,//; s/"snapshot":2.*/"snapshot":3,"log":[]}/'
expect 0 check conflict-after-restart.jsonl
expect 1 check applies-after-install.jsonl
has .out "its applied index decreased"
expect 0 run slow-disk-snapshot.json --events own.jsonl
check_variant 0 own.jsonl '1c {"event":"cluster","nodes":["A","B","C"]}'

# A snapshot replaces a stale entry. In a trace that lists only changes, the same line may also commit that entry.
expect 0 check snapshot-by-first.jsonl
check_variant 1 snapshot-by-first.jsonl '/"at":420/s/,"first".*/}/'
has .out "state_machine_safety is undecided"
check_variant 1 snapshot-by-first.jsonl '/"at":410/a {"at":415,"node":"n3","first":2,"log":[]}'
has .out "state_machine_safety is undecided"
check_variant 1 snapshot-by-first.jsonl '/"at":500/s/"first".*/"first":1,"log":[{"term":1,"op":"stale"}]}/'
has .out "; state_machine_safety at"

# The etcd library wrote this trace, through a logger that omits snapshots. Node 1 installs one in line 26.
expect 1 check unreported-snapshot.jsonl
has .out 'state_machine_safety is undecided'
has .out 'may have installed a snapshot without writing "snapshot"'
check_variant 0 unreported-snapshot.jsonl '26s/}$/,"snapshot":4,"log":null}/'
check_variant 1 unreported-snapshot.jsonl '26,39{/"node":1,/d}; 40s/}$/,"first":5,"log":[{"term":2,"op":"x"}]}/'
has .out 'log_matching is undecided'
# It has committed stale entries if it lists their indexes again, or if the logger does report snapshots.
check_variant 1 unreported-snapshot.jsonl '28s/}$/,"first":4,"log":[{"term":1,"op":"old"}]}/'
has .out "; state_machine_safety at"
check_variant 1 unreported-snapshot.jsonl '25s/}$/,"snapshot":4}/'
has .out "violated: state_machine_safety"

# An old etcd takes the sender of a response for the leader.
expect 0 check false-violation.log --require none
expect 0 run false-violation.log
has .out "B  leader     term 7, as A reports"
! grep -q "led term 7" .out || fail "the guess is shown: $(cat .out)"
check_variant 1 false-violation.log 's/MsgAppResp/MsgApp/'
has .out "election_safety is undecided"
cat false-violation.log - >rivals.log <<END
Jun 04 10:00:08 host2 etcd[100]: b2b2b2b2b2b2b2b2 became leader at term 7
Jun 04 10:00:08 host3 etcd[100]: c3c3c3c3c3c3c3c3 became leader at term 7
END
expect 1 check rivals.log
has .out "violated: election_safety"
expect 1 check confirmed-hearsay.jsonl
has .out "violated: election_safety"

for prefix in '' 'logs/m1.log:' 'etcd-1  | '; do
    sed "s,^,$prefix," line-numbers.log >prefixed.log
    expect 0 run prefixed.log
    has .out "10000 ms"
done

for question in "some_leader" "leader --node C"; do
    read -ra words <<<"$question"
    expect 0 explain stale-member --at 5000 --why-not "${words[@]}"
    has .out "A and B each refused C"
    has .out "ends with entry 40 of term 5"
done
expect 0 explain stale-member --at 1000 --why-not some_leader
! grep -q refused .out || fail "a later refusal is quoted: $(cat .out)"

# The key "state" is the role only if its value is one.
expect 1 check state-key-once.jsonl
has .out "violated: election_safety"
check_variant 0 state-key-once.jsonl 's/"n3", "state"/"n1", "state"/'
check_variant 0 state-key-once.jsonl 's/"state": "leader"/"state": "follower"/'
check_variant 0 state-key-once.jsonl 's/"state": "leader"/"state": "busy"/'

expect 1 check pings.log
head -1 .err >.first
has .first "lead term 2: S0, S1"
has .err "4 of 10 lines were understood"
has .err "6 lines were not understood"
finish
