#!/usr/bin/env python3
"""Small runs in which a false sentence lies close at hand: `raftarium explain` says the true one.

explained.txt has the cases. Its first lines say how they are written.
"""
import json
import pathlib
import subprocess
import sys

# The fields that the words after the name of an input stand for; the last one takes the rest.
FIELDS = {
    "cut": ["from", "to"], "mend": ["from", "to"], "request": ["client", "to", "op"], "members": ["members"],
    "load": ["client", "per_second", "to", "op"], "hand_over": ["to"], "clock": ["node", "percent"],
    "loss": ["percent"], "duplicate": ["percent"], "snapshot_every": ["count"],
}


def value_of(text):
    try:
        return json.loads(text)
    except ValueError:
        return text


def keys_of(words):
    return {key: value_of(text) for key, text in (word.split("=") for word in words if "=" in word)}


def input_of(words):
    at, name, *rest = (word for word in words if "=" not in word)
    if name == "joint":
        return input_of([at, "members", *rest, "one_at_a_time=false"])
    fields = FIELDS.get(name, ["node"])
    texts = " ".join(rest).split(maxsplit=len(fields) - 1)
    own = {"groups": rest} if name == "partition" else dict(zip(fields, map(value_of, texts)))
    return {"at": value_of(at), "do": name, **own, **keys_of(words)}


def scenario_of(line):
    cluster, *inputs = (part.split() for part in line.split(";"))
    scenario = {"raftarium": 9, "timing": {}, "inputs": [input_of(words) for words in inputs]}
    for key, value in keys_of(cluster).items():
        of_timing = key.endswith("_ms") or key in ("max_entries", "back_up")
        is_list = key in ("additions", "rules_off")
        (scenario["timing"] if of_timing else scenario)[key] = value.split(",") if is_list else value
    return json.dumps(scenario)


def main():
    wrong = 0
    for number, line in enumerate(pathlib.Path(__file__).with_suffix(".txt").read_text("utf-8").splitlines(), 1):
        kind, _, text = line.partition(" ")
        if kind == "run":
            scenario = scenario_of(text)
        elif kind == "ask":
            command = [sys.argv[1], "explain", "-", *text.split()]
            answer = subprocess.run(command, input=scenario, stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout
        elif kind in ("+", "-") and (text in answer) != (kind == "+"):
            wrong += 1
            print(f"explained.txt: line {number}: {'lacks' if kind == '+' else 'says'} “{text}”:\n{answer}")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
