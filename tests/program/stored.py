"""Commands answer as they did about every file in tests/compatibility: answers.txt in each of its folders says how. A code
stands for itself, what other programs read for its hash, and of a file that is refused the place is named."""

import concurrent.futures
import difflib
import hashlib
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile

PROGRAM = str(pathlib.Path(sys.argv[1]).resolve())
FOLDERS = pathlib.Path("tests/compatibility").resolve()
CORRECTED = (FOLDERS / "corrected.txt").read_text(encoding="utf-8").split()


def call(folder, *arguments, given=None):
    return subprocess.run([PROGRAM, *map(str, arguments)], cwd=folder, input=given, capture_output=True, check=False)


def hash_of(output):
    return hashlib.sha256(output).hexdigest()[:16]


def code_of(done, name, must_answer=True):
    """The exit code; of bad input also where in the file it is wrong."""
    if done.returncode != 2:
        return str(done.returncode) if done.stdout or not must_answer else f"{done.returncode} without an answer"
    said = done.stderr.decode()
    if said.count("\n") != 1 or not said.startswith(f"raftarium: {name}: "):
        return "2 " + said
    return "2 at " + said.split(": ")[2]


def as_version_1(head):
    """Version 1 has no "same_action"."""
    return re.sub(rb'"raftarium": ?\d+', lambda key: re.sub(rb"\d+", b"1", key[0]), re.sub(rb', ?"same_action": ?true', b"", head), count=1)


def events_of(folder, events):
    """The first line holds the run as a scenario, which must play the same again. The table has the hash of that line if it was
    written in version 1."""
    head, _, rest = events.partition(b"\n")
    if call(folder, "run", "-", "--events", "-", given=events).stdout != events:
        return f"does not open {hash_of(rest)}"
    table = folder / "answers.txt"
    hashes = f"{hash_of(as_version_1(head))} {hash_of(rest)}"
    return hashes if table.exists() and hashes in table.read_text(encoding="utf-8") else f"opens {hash_of(rest)}"


def log_of(shiviz):
    """What ShiViz takes for the log: in a file two lines of settings come first, which the first versions left out."""
    return shiviz.split(b"\n", 2)[2]


def about_scenario(folder, name):
    with tempfile.TemporaryDirectory() as kept:
        kept = pathlib.Path(kept)
        done = call(folder, "run", name, "--state", kept / "state", "--events", kept / "events", "--shiviz", kept / "shiviz")
        yield "run", code_of(done, name)
        if done.returncode != 2:
            yield "state", hash_of((kept / "state").read_bytes())
            yield "events", events_of(folder, (kept / "events").read_bytes())
            yield "shiviz", hash_of(log_of((kept / "shiviz").read_bytes()))
    if b'"checkpoints"' not in (folder / name).read_bytes(): # whether check looks at them is left open
        yield "check", code_of(call(folder, "check", name), name)
    yield "explain", code_of(call(folder, "explain", name, "--at", "250"), name)
    yield "shot", code_of(call(folder, "shot", name, "--at", "250", "--out", "-"), name)


def about_lesson(folder, name):
    yield "lesson check", code_of(call(folder, "lesson", "check", name), name, must_answer=False)
    yield "lesson print", code_of(call(folder, "lesson", "print", name), name)
    yield "shot", code_of(call(folder, "shot", name, "--beat", "1", "--out", "-"), name)
    for translation in sorted(folder.glob(name.replace(".json", ".*.json"))):
        language = translation.suffixes[0][1:]
        yield f"in {language}", code_of(call(folder, "lesson", "print", name, "--lang", language), name)


def answers(folder, path):
    name = path.relative_to(folder).as_posix()
    about = about_lesson if b'"chapters"' in path.read_bytes() else about_scenario
    return "".join(f"{name}: {question}: {answer}\n" for question, answer in about(folder, name))


def played_files(folder):
    """Not tables, links and settings, nor the translations of lessons."""
    return [path for path in [*folder.glob("*.*"), *folder.glob("kept/last*.json")]
            if path.suffix not in (".txt", ".links") and b'"language"' not in path.read_bytes()]


def main():
    failed = 0
    for folder in sorted(path for path in FOLDERS.iterdir() if path.is_dir()):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            told = "".join(pool.map(lambda path: answers(folder, path), sorted(played_files(folder))))
        table = folder / "answers.txt"
        if not table.exists() and os.environ.get("RAFTARIUM_WRITE_GOLDENS"):
            table.write_text(told, encoding="utf-8")
        expected, answered = (
            [line for line in text.splitlines() if f"{folder.name}/{line.split(':')[0]}" not in CORRECTED]
            for text in (table.read_text(encoding="utf-8"), told))
        for line in difflib.unified_diff(expected, answered, str(table), "the program", n=0, lineterm=""):
            failed = 1
            print(line)
    return failed


if __name__ == "__main__":
    sys.exit(main())
