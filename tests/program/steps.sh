# raftarium steps: the stops of a run, or the steps of a lesson, as a list and as slides.
# shellcheck source=tests/program/expectations.bash
source "$(dirname "$0")/expectations.bash"
unset DISPLAY WAYLAND_DISPLAY

# The leader crashes at the very time of its win.
echo '{"raftarium": 9, "nodes": ["S1", "S2", "S3"], "timing": {"latency_ms": [10, 10]}, "until": 40, "inputs": [
    {"at": 1, "do": "timeout", "node": "S1"}, {"at": 21, "do": "kill", "node": "S1"}]}' >run.json
expect 0 steps run.json
has .out "  4    0.021 s  S1 becomes the leader of term 1."
has .out "  5    0.021 s  S1 crashes."
expect 0 steps run.json --json --from 21 --to 21
python3 -c 'import json; steps = json.load(open(".out"))
assert [(step["step"], step["at"], step.get("actions")) for step in steps] == [(1, 21, 0), (2, 21, None)], steps
assert steps[1]["caption"] == "S1 crashes." and steps[0]["note"], steps' || fail "the JSON differs"
# A time from the list finds its step, although it is rounded.
sed 's/"at": 21,/"at": 21.003,/' run.json >later.json
expect 0 steps later.json --from 21 --to 21
has .out "0.021 s  S1 crashes."
expect 0 steps run.json --lang zh
has .out "领导者"

expect 0 steps run.json --out slides/new --format SVG --theme dark --size 800x600
[ "$(find slides/new -name '*.svg' | wc -l)" = "$(grep -c ' s  ' .out)" ] || fail "not one picture for each step"
has slides/new/004.svg 'width="800"'
has slides/new/004.svg ">Leader<"
has slides/new/005.svg ">Down<"
expect 0 steps run.json --out slides/new --format svg --to 21
has .err "006.svg was there before"
expect 0 steps run.json --out slides.zip --format svg
python3 -c 'import zipfile; assert b"<svg" in zipfile.ZipFile("slides.zip").read("005.svg")' || fail "the archive differs"
expect 0 steps run.json --from 2 --to 3 --out empty.zip --format svg
has .err "there is no step between --from and --to"
[ ! -e empty.zip ] || fail "an archive without pictures was written"

# A violation is named once, at its step.
cat >two-leaders.jsonl <<END
{"event": "cluster", "nodes": ["A", "B", "C"]}
{"at": 60, "node": "A", "role": "leader", "term": 1}
{"at": 80, "node": "C", "role": "leader", "term": 1}
END
expect 0 steps two-leaders.jsonl
has .out 'Violation at 0.080 s: “Election Safety”.'
named_steps() { python3 -c 'import json; print(*(step["at"] for step in json.load(open(".out")) if "violation" in step))'; }
expect 0 steps two-leaders.jsonl --json
[ "$(named_steps)" = 80 ] || fail "the violation is named at $(named_steps)"
expect 0 steps "$source/assets/counterexamples/leader_reads_locally.json"
[ "$(grep -c "Violation.*Stale read" .out)" = 1 ] || fail "the stale read is not named once: $(cat .out)"
# Here an action gives the time of the violation a second step.
echo '{"raftarium": 9, "nodes": 3, "rules_off": ["vote_once_per_term"], "timing": {"latency_ms": [10, 10]}, "until": 40, "inputs": [
    {"at": 1, "do": "timeout", "node": "A"}, {"at": 1, "do": "timeout", "node": "B"}, {"at": 21, "do": "kill", "node": "C"}]}' >twice.json
expect 0 steps twice.json --from 21 --to 21
[ "$(grep -c "Violation.*Election Safety" .out)" = 1 ] || fail "the violation is not named once: $(cat .out)"

lesson=$source/assets/lessons/vote-refused.json
expect 0 steps "$lesson" --beats 2-3 --out lesson --format svg
[ "$(wc -l <.out)" = 2 ] || fail "not two steps: $(cat .out)"
expect 0 shot "$lesson" --beat 3 --out shot.svg
same shot.svg lesson/002.svg

# Each of the 600 actions is a step.
python3 -c 'import json; print(json.dumps({"raftarium": 9, "until": 100000000, "inputs":
    [{"at": 1 + i, "do": ["kill", "restart"][i % 2], "node": "A"} for i in range(600)]}))' >long.json
refused "long.json: steps: are more than 500, expected at most 500: choose a part with --from and --to" steps long.json --out many
[ ! -e many ] || fail "a refused command has left a folder"
expect 0 steps long.json --from 100 --to 109
refused "--from: is after --to" steps run.json --from 2 --to 1
refused "--beats: is given with a scenario" steps run.json --beats 1
refused "--to: is given with a lesson" steps "$lesson" --to 5
refused "run.json: writing: " steps run.json --out run.json --format svg

echo '{"lecture": 1, "items": []}' >plan.json
refused "plan.json: line 1: begins a lecture plan" steps plan.json
refused "plan.json: line 1: begins a lecture plan" check plan.json

finish
