"""A command that takes long shows its progress on a terminal and erases it; otherwise standard error stays empty.
The command is kept waiting by an output that nobody reads, so nothing depends on the speed of the machine.
On a terminal, `check` also begins with a plain verdict."""

import os
import pty
import re
import select
import subprocess
import sys

COMMAND = [sys.argv[1], "run", "assets/scenarios/story.json", "--until", "20000", "--events", "-"]


def read_terminal(terminal, until):
    """Returns what was written until `until` matches, the other end was closed, or nothing has come for a minute."""
    text = b""
    while not re.search(until, text) and select.select([terminal], [], [], 60)[0]:
        try:
            part = os.read(terminal, 4096)
        except OSError:
            break
        if not part:
            break
        text += part
    return text


def visible_line(text):
    line = b""
    for part in text.split(b"\r"):
        line = part + line[len(part):]
    return line.strip()


def begins_with_verdict(arguments, verdict):
    """Returns whether only a terminal gets the verdict, before any note and with the same exit code."""
    command = [sys.argv[1], "check", *arguments]
    piped = subprocess.run(command, capture_output=True, check=False)
    terminal, program_end = pty.openpty()
    code = subprocess.call(command, stdout=program_end, stderr=program_end)
    first_line = visible_line(read_terminal(terminal, rb"\n").split(b"\n")[0])
    return first_line.startswith(verdict) and verdict not in piped.stdout and code == piped.returncode


def main():
    try:
        terminal, program_end = pty.openpty()
    except OSError:
        print("this system has no pseudo-terminals")
        return 77
    with subprocess.Popen(COMMAND, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as piped, \
            subprocess.Popen(COMMAND, stdout=subprocess.PIPE, stderr=program_end) as watched:
        os.close(program_end)
        shown = read_terminal(terminal, rb"s\r")
        events = watched.communicate()[0]
        rest = read_terminal(terminal, rb"\n")
        piped_events, errors = piped.communicate()
    checks = {
        f"no progress is shown: {shown!r}": re.fullmatch(rb"playing: \d+%, \d+ s", visible_line(shown)),
        f"the line is not erased: {rest!r}": visible_line(shown + rest) == b"" and b"\n" not in rest,
        f"a pipe receives {errors!r}": errors == b"",
        "the line changes the result": events == piped_events and watched.returncode == piped.returncode == 0,
    }
    for arguments, verdict in [
        (["assets/counterexamples/vote_once_per_term.json"], b"A violation was found in"),
        (["tests/file/traces/verdicts/lost-snapshot.jsonl"], b"No violation was found in"),
        (["tests/file/traces/verdicts/pings.log"], b"There is too little data to judge"),
        (["--schedules", "1"], b"No violation was found."),
    ]:
        checks[f"check {arguments} does not begin with {verdict!r}"] = begins_with_verdict(arguments, verdict)
    problems = [problem for problem, holds in checks.items() if not holds]
    print(*problems, sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
