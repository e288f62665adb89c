# A file of events opens again: it says first which run it is of.
source "$(dirname "$0")/expectations.bash"
file=$scenarios/partition-and-heal.json

# The same run again, to the byte, also with another seed and another end.
expect 0 run "$file" --seed 7 --until 1500.25 --events events.jsonl --state state.json
expect 0 run events.jsonl --events again.jsonl --state again.json
same events.jsonl again.jsonl
same state.json again.json
"$program" run - --state piped.json <events.jsonl >.out || fail "events from a pipe are refused"
same state.json piped.json
expect 0 shot events.jsonl --at 900 --out shot.svg
expect 0 check events.jsonl

# Cut off anywhere after its first line it is the same run; of a huge one only that line is read.
head -n 3 events.jsonl >some.jsonl
truncate -s 3G some.jsonl
expect 0 run some.jsonl --state some.json
same state.json some.json

# Without that line it is not known which run they are of.
tail -n +2 events.jsonl >headless.jsonl
refused 'headless.jsonl: line 1: is an event that does not identify its run, expected the event "scenario"' \
    run headless.jsonl
finish
