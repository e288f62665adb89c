"""docs/events.schema.json says what events look like: all that the program tells of the shipped scenarios is valid by it, and so
is what docs/events.md and a trace of another program show."""

import json
import pathlib
import re
import subprocess
import sys

import jsonschema

schema = json.loads(pathlib.Path("docs/events.schema.json").read_text(encoding="utf-8"))
jsonschema.Draft202012Validator.check_schema(schema)
read = jsonschema.Draft202012Validator(schema)
written = jsonschema.Draft202012Validator(schema["$defs"]["written"])
failures = 0


def check(validator, line, where):
    global failures
    for error in validator.iter_errors(json.loads(line)):
        print(f"{where}: {error.json_path}: {error.message}: {line[:300]}")
        failures += 1


# Lines that differ only in their numbers are as valid as each other.
seen = set()
count = 0
for scenario in sorted(pathlib.Path("assets/scenarios").glob("*.json")):
    run = subprocess.run([sys.argv[1], "run", scenario, "--events", "-"], capture_output=True, encoding="utf-8")
    assert run.returncode == (1 if scenario.stem == "stale-read" else 0), (scenario, run.stderr)
    for line in run.stdout.splitlines():
        count += 1
        shape = re.sub(r"(?<=[ \[])\d+(\.\d+)?(?=[,\] ])", "0", line)
        if shape not in seen:
            seen.add(shape)
            check(read, line, scenario)
            check(written, line, scenario)
assert count > 10_000, count

for trace in sorted(pathlib.Path("tests/file/traces").glob("*.jsonl")):
    for line in trace.read_text(encoding="utf-8").splitlines():
        check(read, line, trace.name)
page = pathlib.Path("docs/events.md").read_text(encoding="utf-8")
for block in re.findall(r"```json\n(.*?)```", page, re.DOTALL):
    for line in re.sub(r",\n\s+", ", ", block).splitlines():
        check(read, line, "events.md")

wrong = ['{"node": "A", "role": "boss"}', '{"event": "cluster"}', '{"role": "leader"}', '{"event": "wins", "node": "A"}']
for line in wrong:
    assert not read.is_valid(json.loads(line)), line
assert not written.is_valid({"at": 1, "node": "A", "event": "becomes_leader", "term": 1})

print(f"{count} events of {len(seen)} shapes, {failures} failures")
sys.exit(failures > 0)
