"""Every flag of the command line does something: FLAGS has for each of them two command lines of which the first uses it, and
which answer differently. A flag that --help knows and FLAGS lacks is a failure, too. Only --force is left to subcommands.py,
which tries it on every output."""

import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys
import tempfile

PROGRAM = str(pathlib.Path(sys.argv[1]).resolve())
STORY = str(pathlib.Path("assets/scenarios/story.json").resolve())
EXPERIMENT = str(pathlib.Path("assets/experiments/bad-link.json").resolve())
LOGS = str(pathlib.Path("tests/file/traces/two-logs.log").resolve())
TRACE = str(pathlib.Path("assets/traces/etcd.jsonl").resolve())
FAQ = str(pathlib.Path("assets/faq/beyond.json").resolve())
HOMEWORK = str(pathlib.Path("tests/compatibility/practice/assignment.json").resolve())
TRIALS = str(pathlib.Path("tests/compatibility/lab/trials/reads.csv").resolve())
CANVAS = str(pathlib.Path("tests/program/downloads/canvas.csv").resolve())
MOODLE = str(pathlib.Path("tests/program/downloads/moodle.csv").resolve())
KOREAN = str(pathlib.Path("tests/program/downloads/korean.csv").resolve())
HAND_INS = str(pathlib.Path("tests/compatibility/practice/hand-ins").resolve())
GRADED = "mark HOMEWORK HAND_INS --gradebook MOODLE --filled a.csv"
FILLED = "mark HOMEWORK LOGS --gradebook CANVAS --filled a.csv"
BLANK_PAGE = str(pathlib.Path("app/platform/web/index.html").resolve())
NO_THREADS = "--threads 0" # ends with 2

FLAGS = {
    "--help": ("--help", "--version"),
    "--version": ("--version", "--help"),
    "--man": ("--man", "--help"),
    "--icon": ("--icon", "--help"),
    "--picture": ("--picture first.png", "--version"),
    "--beat": ("--beat 3 --picture a.png", "--picture a.png"),
    "--at": ("STORY --at 900 --picture a.png", "STORY --at 0 --picture a.png"),
    "--lang": ("--lang zh --picture a.png", "--lang en --picture a.png"),
    "--theme": ("EXPERIMENT --theme dark --picture a.png", "EXPERIMENT --theme light --picture a.png"),
    "--present": ("--present --picture a.png", "--picture a.png"),
    "run --help": ("run --help", "--help"),
    "run --until": ("run STORY --until 700", "run STORY"),
    "run --seed": ("run STORY --seed 3", "run STORY"),
    "run --state": ("run STORY --state -", "run STORY"),
    "run --events": ("run STORY --events events.jsonl", "run STORY"),
    "run --shiviz": ("run STORY --shiviz log.txt", "run STORY"),
    "run --max-events": ("run STORY --max-events 10", "run STORY"),
    "shot --help": ("shot --help", "--help"),
    "shot --at": ("shot STORY --out - --at 900", "shot STORY --out - --at 0"),
    "shot --beat": ("shot walkthrough --out - --beat 3", "shot walkthrough --out - --beat 1"),
    "shot --out": ("shot STORY --at 0 --out a.svg", "--version"),
    "shot --size": ("shot STORY --at 0 --out - --size 640x480", "shot STORY --at 0 --out -"),
    "shot --theme": ("shot STORY --at 0 --out - --theme dark", "shot STORY --at 0 --out -"),
    "shot --lang": ("shot STORY --at 0 --out - --lang zh", "shot STORY --at 0 --out -"),
    "shot --present": ("shot STORY --at 0 --out - --present", "shot STORY --at 0 --out -"),
    "shot --max-events": ("shot STORY --at 900 --out - --max-events 10", "shot STORY --at 900 --out -"),
    "steps --help": ("steps --help", "--help"),
    "steps --from": ("steps STORY --from 500", "steps STORY"),
    "steps --to": ("steps STORY --to 500", "steps STORY"),
    "steps --beats": ("steps walkthrough --beats 2-3", "steps walkthrough"),
    "steps --json": ("steps STORY --json", "steps STORY"),
    "steps --lang": ("steps STORY --lang zh", "steps STORY"),
    "steps --out": ("steps STORY --to 0 --format svg --out .", "steps STORY --to 0 --format svg"),
    "steps --format": ("steps STORY --to 0 --out . --format svg", "steps STORY --to 0 --out ."),
    "steps --size": ("steps STORY --to 0 --format svg --out . --size 640x480", "steps STORY --to 0 --format svg --out ."),
    "steps --theme": ("steps STORY --to 0 --format svg --out . --theme dark", "steps STORY --to 0 --format svg --out ."),
    "steps --present": ("steps STORY --to 0 --format svg --out . --present", "steps STORY --to 0 --format svg --out ."),
    "steps --max-events": ("steps STORY --to 9000 --max-events 10", "steps STORY --to 9000"),
    "film --help": ("film --help", "--help"),
    "film --from": ("film STORY --to 20 --size 320x240 --out a.gif --from 10", "film STORY --to 20 --size 320x240 --out a.gif"),
    "film --to": ("film STORY --to 20 --size 320x240 --out a.gif", "film STORY --to 10 --size 320x240 --out a.gif"),
    "film --beats": ("film walkthrough --beats 1-2 --size 320x240 --out a.gif", "film walkthrough --beats 2 --size 320x240 --out a.gif"),
    "film --speed": ("film STORY --to 20 --size 320x240 --out a.gif --speed 1/10", "film STORY --to 20 --size 320x240 --out a.gif"),
    "film --slow-elections": ("film STORY --from 150 --to 180 --size 320x240 --out a.gif --slow-elections", "film STORY --from 150 --to 180 --size 320x240 --out a.gif"),
    "film --captions": ("film STORY --from 150 --to 180 --size 320x240 --out a.gif --captions", "film STORY --from 150 --to 180 --size 320x240 --out a.gif"),
    "film --slow-motion": ("film STORY --from 150 --to 180 --size 320x240 --out a.gif --slow-motion", "film STORY --from 150 --to 180 --size 320x240 --out a.gif"),
    "film --out": ("film STORY --to 20 --size 320x240 --out a.gif", "--version"),
    "film --size": ("film STORY --to 20 --size 640x480 --out a.gif", "film STORY --to 20 --size 320x240 --out a.gif"),
    "film --theme": ("film STORY --to 20 --size 320x240 --out a.gif --theme dark", "film STORY --to 20 --size 320x240 --out a.gif"),
    "film --lang": ("film STORY --to 20 --size 320x240 --out a.gif --lang zh", "film STORY --to 20 --size 320x240 --out a.gif"),
    "film --present": ("film STORY --to 20 --size 320x240 --out a.gif --present", "film STORY --to 20 --size 320x240 --out a.gif"),
    "film --max-events": ("film STORY --to 900 --out a.gif --max-events 10", "film STORY --to 20 --size 320x240 --out a.gif"),
    "explain --help": ("explain --help", "--help"),
    "explain --at": ("explain STORY --at 900", "explain STORY --at 0"),
    "explain --why-not": ("explain STORY --at 3800 --why-not committed", "explain STORY --at 3800"),
    "explain --node": ("explain STORY --at 3800 --why-not leader --node A", "explain STORY --at 3800 --why-not leader --node D"),
    "explain --entry": ("explain STORY --at 3800 --why-not committed --node B --entry 1",
                        "explain STORY --at 3800 --why-not committed --node B"),
    "explain --candidate": ("explain STORY --at 3800 --why-not voted --node A --candidate C",
                            "explain STORY --at 3800 --why-not voted --node A --candidate B"),
    "explain --client": ("explain STORY --at 3930 --why-not answered --client 2", "explain STORY --at 3930 --why-not answered --client 1"),
    "explain --message": ("explain STORY --at 170 --why-not arrived --message 2", "explain STORY --at 170 --why-not arrived --message 3"),
    "explain --lang": ("explain STORY --at 900 --lang zh", "explain STORY --at 900"),
    "explain --max-events": ("explain STORY --at 900 --max-events 10", "explain STORY --at 900"),
    "check --max-events": ("check STORY --max-events 10", "check STORY"),
    "check --require": ("check TRACE --require stored_before_sent", "check TRACE"),
    "check --help": ("check --help", "--help"),
    "check --schedules": ("check --schedules 2", "check --schedules 3"),
    "check --seed": ("check --schedules 2 --seed 5", "check --schedules 2"),
    "check --off": ("check --schedules 200 --off vote_once_per_term", "check --schedules 2"),
    "check --out": ("check --schedules 200 --off vote_once_per_term --out small.json", "check --schedules 200 --off vote_once_per_term"),
    "convert --help": ("convert --help", "--help"),
    "convert --from": ("convert LOGS --from etcd", "convert LOGS"),
    "convert --out": ("convert LOGS --out raft.jsonl", "convert LOGS"),
    "lesson --help": ("lesson --help", "--help"),
    "lesson check --help": ("lesson check --help", "--help"),
    "lesson new --help": ("lesson new --help", "--help"),
    "lesson print --help": ("lesson print --help", "--help"),
    "lesson print --html": ("lesson print timing --html", "lesson print timing"),
    "lesson print --out": ("lesson print timing --out timing.txt", "lesson print timing"),
    "lesson print --lang": ("lesson print walkthrough --lang zh", "lesson print walkthrough"),
    "find --help": ("find --help", "--help"),
    "find --lang": ("find paxos --lang zh", "find paxos"),
    "find --json": ("find paxos --json", "find paxos"),
    "find --check": ("find --check FAQ", "find FAQ"),
    "code --help": ("code --help", "--help"),
    "code --out": ("code --out raft.py", "code"),
    "code --off": ("code --off remove_conflicts", "code"),
    "code --mistake": ("code --mistake length_before_term", "code"),
    "code --lang": ("code --lang zh", "code"),
    "explore --help": ("explore --help", "--help"),
    "explore --terms": ("explore --log 0 --terms 2", "explore --log 0 --terms 1"),
    "explore --log": ("explore --terms 1 --log 1", "explore --log 0 --terms 1"),
    "explore --nodes": ("explore --log 0 --terms 1 --nodes 2", "explore --log 0 --terms 1"),
    "explore --crashes": ("explore --log 0 --terms 1 --crashes", "explore --log 0 --terms 1"),
    "explore --changes": ("explore --log 0 --terms 1 --changes", "explore --log 0 --terms 1"),
    "explore --lang": ("explore --log 0 --terms 1 --lang zh", "explore --log 0 --terms 1"),
    "explore --seconds": ("explore --log 9 --terms 9 --seconds 1", "explore --log 0 --terms 1"),
    "explore --memory": ("explore --log 9 --terms 9 --memory 10", "explore --log 0 --terms 1"),
    "explore --off": ("explore --off vote_once_per_term", "explore --log 0 --terms 1"),
    "explore --mistake": ("explore --off vote_once_per_term --mistake half_is_majority --nodes 4",
                          "explore --off vote_once_per_term --nodes 4"),
    "explore --fault": ("explore --off vote_once_per_term --fault lost_vote", "explore --off vote_once_per_term"),
    "explore --out": ("explore --off vote_once_per_term --out a.json", "explore --off vote_once_per_term"),
    "explore --goal": ('explore --goal {"leader":"B"}', 'explore --goal {"leader":"A"}'),
    "explore --at": ('explore STORY --goal {"leader":"B"} --at 0', 'explore STORY --goal {"leader":"B"} --at 300'),
    "explore --table": ("explore --table", "explore --log 0 --terms 1"),
    "logs --help": ("logs --help", "--help"),
    "logs --json": ("logs 1 1 --json", "logs 1 1"),
    "logs --nodes": ("logs 1 1 --nodes 2", "logs 1 1"),
    "logs --out": ("logs 1 1 --out a.json", "logs 1 1"),
    "logs --lang": ("logs 1 1 --lang zh", "logs 1 1"),
    "mark --help": ("mark --help", "--help"),
    "mark --json": ("mark HOMEWORK LOGS --json", "mark HOMEWORK LOGS"),
    "mark --out": ("mark HOMEWORK LOGS --out a.csv", "mark HOMEWORK LOGS"),
    "mark --lang": ("mark HOMEWORK LOGS --lang zh", "mark HOMEWORK LOGS"),
    "mark --decimal-comma": ("mark HOMEWORK LOGS --decimal-comma", "mark HOMEWORK LOGS"),
    "mark --feedback": ("mark HOMEWORK LOGS --feedback a.zip", "mark HOMEWORK LOGS"),
    "mark --gradescope": ("mark HOMEWORK LOGS --gradescope a.json", "mark HOMEWORK LOGS"),
    "mark --gradebook": ("mark HOMEWORK LOGS --gradebook CANVAS", "mark HOMEWORK LOGS"),
    "mark --filled": (FILLED, "mark HOMEWORK LOGS --gradebook CANVAS"),
    "mark --encoding": ("mark HOMEWORK KOREAN --encoding euc-kr", "mark HOMEWORK KOREAN"),
    "mark --replace-grades": (GRADED + " --replace-grades", GRADED),
    "mark --column": (FILLED + " --column Raft", FILLED),
    "worksheet --help": ("worksheet --help", "--help"),
    "worksheet --variants": ("worksheet HOMEWORK --variants 2", "worksheet HOMEWORK"),
    "worksheet --out": ("worksheet HOMEWORK --out a.html", "worksheet HOMEWORK"),
    "worksheet --key": ("worksheet HOMEWORK --key a.html", "worksheet HOMEWORK"),
    "worksheet --lang": ("worksheet HOMEWORK --lang zh", "worksheet HOMEWORK"),
    "page --help": ("page --help", "--help"),
    "page --out": ("page HOMEWORK --out a.html", "page HOMEWORK --out -"),
    "lab --help": ("lab --help", "--help"),
    "lab --trials": ("lab reads --trials 2", "lab reads --trials 1"),
    "lab --trial": ("lab reads --trial 2", "lab reads --trial 1"),
    "lab --print": ("lab reads --print", "lab reads --trials 1"),
    "lab --from": ("lab reads --from TRIALS", "lab reads --trials 1"),
    "lab --threads": (f"lab reads {NO_THREADS}", "lab reads --trials 1"), # any valid number must give the same
}
# With --trial, a setting changes the answer only if it changes the run.
for base, options in {
    "reads --trials 1": ["--first-trial 2", "--sweep reads", "--json", "--csv a.csv", "--out a.svg", "--lang zh"],
    "reads --trials 1 --out -": ["--size 800x600", "--theme dark", "--present"],
    "failover --trial 1 --out -": [
        "--preset etcd", "--nodes 3", "--election 100-200", "--heartbeat 20", "--latency 9", "--loss 5", "--disk 1", "--pre-vote",
        "--check-quorum", "--disregard-candidates", "--no-op", "--send-while-writing", "--reads lease", "--replicate heartbeat",
        "--back-up term", "--start followers", "--logs different", "--down 1", "--slow 1", "--regions 2", "--bad-loss 5", "--limit 1"],
    "writes --trial 1 --out - --slow 1 --regions 2 --bad-loss 5": [
        "--slow-by 1", "--distance 1", "--leader-region 2", "--bad-node leader", "--bad-links incoming"],
    "timeouts --trial 1 --out -": ["--uptime 2s", "--downtime 9s", "--duration 1s", "--deadline 1"],
}.items():
    FLAGS |= {f"lab {option.split()[0]}": (f"lab {base} {option}", f"lab {base}") for option in options}
BREAKS = "--off vote_once_per_term" # ends with 1, for a property of Raft was broken
UNJUDGED = "--require stored_before_sent" # ends with 1, because no trace reports disks
GIVES_UP = "explore --log 9 --terms 9" # ends with 3, because the search reaches a limit
TOO_FEW = "--max-events 10" # ends with 2, for the run has more


def answer(line, display, cache):
    """What the program writes: to standard output and to files."""
    with tempfile.TemporaryDirectory() as folder:
        alone = {name: value for name, value in os.environ.items() if name not in ("WAYLAND_DISPLAY", "DBUS_SESSION_BUS_ADDRESS")}
        here = alone | {"DISPLAY": display, "LIBGL_ALWAYS_SOFTWARE": "1", "HOME": folder, "XDG_CONFIG_HOME": folder + "/.config",
                        "XDG_STATE_HOME": folder + "/.state", "XDG_CACHE_HOME": cache, "RAFTARIUM_PAGE": BLANK_PAGE}
        words = [{"STORY": STORY, "FAQ": FAQ, "LOGS": LOGS, "HOMEWORK": HOMEWORK, "TRIALS": TRIALS, "CANVAS": CANVAS,
                  "MOODLE": MOODLE, "HAND_INS": HAND_INS, "EXPERIMENT": EXPERIMENT, "TRACE": TRACE,
                  "KOREAN": KOREAN}.get(word, word)
                 for word in line.split(" ")]
        done = subprocess.run([PROGRAM, *words], cwd=folder, env=here, capture_output=True, check=False)
        if done.returncode != (1 if BREAKS in line or UNJUDGED in line else 2 if TOO_FEW in line or NO_THREADS in line
                               else 3 if GIVES_UP in line else 0):
            return f"ended with {done.returncode}: {done.stderr.decode()}"
        return done.stdout, [path.read_bytes() for path in sorted(pathlib.Path(folder).glob("*.*")) if path.is_file()]


def flags_of(command):
    """Those that its help lists, and those of the commands below it."""
    told = subprocess.run([PROGRAM, *command, "--help"], check=True, capture_output=True, encoding="utf-8").stdout
    flags = {" ".join([*command, flag]) for flag in re.findall(r"^ +(?:-\w,\s*)?(--[\w-]+)", told, re.MULTILINE)}
    _, _, below = told.lower().partition("subcommands:\n") # newer releases of CLI11 print the heading in capitals
    for name in re.findall(r"^  (\w+) ", below, re.MULTILINE):
        flags |= flags_of([*command, name])
    return flags


def main():
    listed = {flag for flag in flags_of([]) if not flag.endswith(" --force")}
    problems = [f"FLAGS lacks {flag}, which --help lists" for flag in sorted(listed - FLAGS.keys())]
    hidden = {"--man", "--icon", "--picture"}
    problems += [f"--help does not list {flag}" for flag in sorted(FLAGS.keys() - listed - hidden)]

    told, tells = os.pipe()
    with subprocess.Popen(["Xvfb", "-screen", "0", "1280x720x24", "-noreset", "-displayfd", str(tells)], pass_fds=[tells],
                          stderr=subprocess.DEVNULL) as server:
        os.close(tells)
        display = ":" + os.read(told, 16).decode().strip()
        # The runs share a cache, because Mesa would otherwise compile its shaders for each of them.
        with tempfile.TemporaryDirectory() as cache, concurrent.futures.ThreadPoolExecutor() as pool:
            lines = sorted({line for both in FLAGS.values() for line in both})
            answers = dict(zip(lines, pool.map(lambda line: answer(line, display, cache), lines)))
        server.terminate()
    problems += [f"{line} {told}" for line, told in answers.items() if isinstance(told, str)]
    problems += [f"{flag} changes nothing: {both[0]}" for flag, both in FLAGS.items() if answers[both[0]] == answers[both[1]]]
    print("\n".join(problems))
    return len(problems) > 0


if __name__ == "__main__":
    sys.exit(main())
