# Situations from slides and exams on the command line: names, timeouts, delays, and logs in files.
# shellcheck source=tests/program/expectations.bash
# shellcheck disable=SC1111,SC1112 # the messages have these quotation marks
source "$(dirname "$0")/expectations.bash"
stored=$source/tests/compatibility/set-up

# wins FILE NODE MS: the run has one election that succeeds.
wins() {
    expect 0 run "$stored/$1" --events events.jsonl
    grep '"becomes_leader"' events.jsonl >winners.jsonl
    [ "$(wc -l <winners.jsonl)" = 1 ] || fail "$1 does not have one leader: $(cat winners.jsonl)"
    has winners.jsonl "\"node\": \"$2\""
    has winners.jsonl "\"at\": $3"
}

# People read the names, and programs the letters.
wins names.json B ""
has .out "S2  leader     term 1"
expect 0 explain "$stored/names.json" --at 400 --why-not leader --node s3
has .out "S3"
cp .out by-name.txt
expect 0 explain "$stored/names.json" --at 400 --why-not leader --node C
same .out by-name.txt
refused '--node: is "P1", expected a node, S1 S2 S3' explain "$stored/names.json" --at 400 --node P1
echo '{"raftarium": 9, "nodes": ["<b>", "x&y"]}' >markup.json
expect 0 shot markup.json --at 400 --out markup.svg
has markup.svg "&lt;b&gt;"
has markup.svg "x&amp;y"

wins own-timeouts.json A 140,
has .out "A  leader     term 1"
wins deliver-by-ends.json A 9,
expect 0 run "$stored/forced-timeouts.json"
has .out "C  leader     term 3"
wins delays-one-way.json B ""
wins delays-two-way.json C 155,
wins delays-both.json C 155,

# answers LINE…: gives the lines to `logs` as a file.
answers() {
    printf '%s\n' "$@" >logs.txt
    expect 0 logs logs.txt
}

answers "old: 2 2 5" "(a) 2 2" "(b) 2 2 5" "(c) 2" "(d) 2 3"
expect 0 logs logs.txt --out origin.json
has origin.json '"nodes": ["old", "(a)", "(b)", "(c)", "(d)"]'
refused "logs.txt: writing: would replace an input" logs logs.txt --out logs.txt
expect 0 logs "2 1" "1" "1" --out none.json
has .err "none.json: note: is not written"

answers "S1: 2 2 4" "S2: 2 2" "S3: 2 2 4" "S4: 2 (crashed)" "S5: 2"
has .out "S4 is down"
expect 0 logs logs.txt --json
has .out '"electable": { "A": ["A", "B", "C", "E"], "C": ["A", "B", "C", "E"] }, "safe": 2'

answers "S1: 1 a←4, 3 b←2" "S2: 1 a←4, 3 b←7" "S3: 1 a←4"
has .out "No. S1 and S2 have different commands at index 2 in term 3."
! grep -q safe .out || fail "impossible logs have safe entries: $(cat .out)"

answers "S1: 1 2 1" "S2: 1 2" "S3: 1"
has .out "No. In S1’s log the term decreases"
"$program" logs - <logs.txt >piped.txt
same .out piped.txt
: >empty.txt
for name in empty.txt missing.txt missing; do
    refused "$name: reading: " logs "$name"
done
refused "LOG: names a file" logs logs.txt "1 2"

answers "| i | 1 | 2 | 3 |" "|---|---|---|---|" "| S1 | 1 | 1 | 2 |" "| S2 | 1 | 1 | 3 |" "| S3 | 1 | | |"
has .out "Not used for the answers: “i 1 2 3”."
has .out "cluster of 3"
has .out "Yes. "

answers "index: 19 20 21 22" "S1: 3 3 4 4" "S2: 3 3 4" "S3: 3 3"
has .out "index 19 20 21 22"
has .out "Yes. "
has .out "Entry 21 of term 4 is safe"
has .out "S1’s entry 22 of term 4 can be lost"

# A given commitIndex changes the key "possible", and a leader does not.
answers "S1: 1 1 2 (commitIndex=3)" "S2: 1 1" "S3: 1 1"
has .out "No. S1 cannot have commitIndex 3: only S1 has that entry"
expect 0 logs logs.txt --json
has .out '"possible": false'
answers "S1 (leader): 1" "S2: 1 2" "S3: 1 2"
has .out "No. S1 cannot lead term 3"
expect 0 logs logs.txt --json
has .out '"possible": true'
has .out '"safe": 2'
has .out '"state_possible": false, "max_commit_index": null'

answers "K (leader, term 3): 1 3 3" "M: 1 3" "N: 1 1"
has .out "K leads term 3."
has .out "The commitIndex of K and M is at most 2. The commitIndex of N is at most 1."
! grep -q restarted .out || fail "a leader has just restarted: $(cat .out)"
expect 0 logs logs.txt --json --out origin.json
has .out '"leaders": { "A": 3 }, "state_possible": true, "max_commit_index": [2, 2, 1]'
expect 0 run origin.json
has .out "K  leader     term 3"

refused "LOG: reading: Log 2 repeats the label “S1”" logs $'S1: 2 2     S1: 2 2 4\nS2: 2 4     S2: 2 2 4\nS3: 2       S3: 2'

printf '%s\n' "Logs" "" "S1: 1 1 3" "S2: 1 1" "S3: 1 1 3" "stored: 3 3 2" >doubt.txt
refused "doubt.txt: reading: Line 6, “stored: 3 3 2”, may be a log or a remark. Begin the line with [log] or [remark]" logs doubt.txt
refused "doubt.txt: reading: 第 6 行“stored: 3 3 2”可能是日志，也可能是备注" logs doubt.txt --lang zh
sed '6s/^/[remark] /' doubt.txt >settled.txt
expect 0 logs settled.txt
has .out "cluster of 3"
expect 0 logs "1 2 3" "1 1 2" "1"
has .out "cluster of 3"
answers "leader: {Index:31 Term:4} {Index:32 Term:4} {Index:33 Term:6}" "follower: {Index:31 Term:4}"
has .out "prevLogIndex 31"
refused "LOG: reading: Log 2 has index 9 where index 7 is expected" logs "n1: {Index:7 Term:2} {Index:8 Term:2}" "n2: {Index:9 Term:2}"

finish
