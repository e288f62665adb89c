# raftarium run --shiviz: a log with vector clocks.
source "$(dirname "$0")/expectations.bash"
file=$scenarios/partition-and-heal.json

expect 0 run "$file" --shiviz run.log --events events.jsonl
grep -qP '^client1 \{"client1":1\}$' run.log || fail "no clock of a client"
# ShiViz takes the first line of a file for the expression that finds an event, between ^ and $, and the second for one that
# separates runs.
python3 - <<'PY' || fail "ShiViz does not find each event in the file"
import json, re
expression, separator, text = open("run.log", encoding="utf-8").read().split("\n", 2)
assert separator == ""
found = re.findall("^" + expression.replace("(?<", "(?P<") + "$", text, re.MULTILINE)
assert 2 * len(found) == text.count("\n") > 1000
assert all(json.loads(clock)[host] > 0 for host, clock, _ in found)
PY
expect 0 run "$file" --shiviz -
same run.log .out
refused "./a.log: writing: is the output of both --events and --shiviz" run "$file" --events a.log --shiviz ./a.log
refused "-: writing: is the output of both --state and --shiviz" run "$file" --state - --shiviz -
cp "$file" mine.json
refused "mine.json: writing: would replace an input" run mine.json --shiviz mine.json
refused "/dev/full: writing: No space left on device" run "$file" --shiviz /dev/full --state state.json
finish
