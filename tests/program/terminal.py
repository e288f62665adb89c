"""A command that takes long shows its progress on a terminal and erases it; otherwise standard error stays empty.
The command is kept waiting by an output that nobody reads, so nothing depends on the speed of the machine."""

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
    problems = [problem for problem, holds in checks.items() if not holds]
    print(*problems, sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
