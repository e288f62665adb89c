"""Every subcommand works with its default options, so that the sanitizers see what users run. Its help lists its own
exit codes, and each of its outputs is guarded. A subcommand or output that a table here lacks is a failure."""

import concurrent.futures
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
import zipfile

PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
# The command lines find these in their folder.
INPUTS = {
    "run.json": "assets/scenarios/first-election.json",
    "lesson.json": "assets/lessons/vote-refused.json",
    "experiment.json": "assets/experiments/reads.json",
    "homework.json": "tests/compatibility/practice/assignment.json",
    "class.txt": "tests/compatibility/practice/hand-ins/class.txt",
    "book.csv": "tests/program/downloads/moodle.csv",
    "server.log": "tests/file/traces/two-logs.log",
}
INPUTS = {name: pathlib.Path(path).read_bytes() for name, path in INPUTS.items()}
INPUTS |= {"logs.txt": b"S1: 1 1\nS2: 1\nS3: 1\n", "one.txt": INPUTS["class.txt"].split()[0]}
# The web version may not be built.
ENVIRONMENT = os.environ | {"RAFTARIUM_PAGE": str(pathlib.Path("app/platform/web/index.html").resolve())}

# For each subcommand: the codes that its help lists, and command lines with their codes. They set only what is
# required, or keeps the work short. Whatever can paint several pictures does.
DEFAULTS = {
    "run": ("0 1 2", {"run run.json": 0}),
    "shot": ("0 1 2", {"shot run.json --at 200 --out a.png": 0}),
    "steps": ("0 1 2", {"steps log-repair --beats 4-5 --out a.zip": 0, "steps run.json --to 200 --out slides": 0}),
    "film": ("0 1 2", {"film run.json --to 5 --out a.webm": 0}),
    "explain": ("0 2", {"explain run.json --at 200": 0}),
    "check": ("0 1 2", {"check run.json": 0, "check --off vote_once_per_term": 1}),
    "explore": ("0 1 2 3 130", {"explore --off vote_once_per_term": 1}),
    "code": ("0 2", {"code": 0}),
    "find": ("0 1 2", {"find paxos": 0}),
    "lab": ("0 2", {"lab": 0, "lab reads --trials 20 --out a.png": 0}),
    "convert": ("0 2", {"convert server.log": 0}),
    "lesson check": ("0 1 2", {"lesson check lesson.json": 0}),
    "lesson new": ("0 2", {"lesson new a.json": 0}),
    "lesson print": ("0 1 2", {"lesson print lesson.json": 0, "lesson print lesson.json --html": 0}),
    "logs": ("0 2", {"logs logs.txt": 0}),
    "mark": ("0 2", {"mark homework.json class.txt": 0}),
    "worksheet": ("0 2", {"worksheet homework.json": 0}),
    "page": ("0 2", {"page lesson.json --out a.html": 0}),
}

# Command lines that end with an output, by the format that they write.
FILM = "film run.json --to 1 --size 320x240 --out a"
OUTPUTS = {
    "state": ["run run.json --state a"],
    "events": ["run run.json --events a"],
    "shiviz": ["run run.json --shiviz a"],
    "png": ["shot run.json --at 0 --size 320x240 --out a.png"],
    "svg": ["shot lesson.json --beat 1 --out a.svg", "lab experiment.json --trials 1 --out a.svg"],
    "slides": ["steps run.json --to 0 --format svg --out a.zip"],
    "gif": [FILM + ".gif"],
    "webm": [FILM + ".webm"],
    "scenario": ["check --off vote_once_per_term --out a", 'explore run.json --at 0 --goal {"leader":"B"} --out a',
                 "logs logs.txt --out a", "lab experiment.json --trial 1 --out a"],
    "program": ["code --out a"],
    "trials": ["lab experiment.json --trials 1 --csv a"],
    "trace": ["convert server.log --out a"],
    "lesson": ["lesson new a"],
    "printed lesson": ["lesson print lesson.json --out a"],
    "handout": ["lesson print lesson.json --html --out a"],
    "marks": ["mark homework.json one.txt --out a", "mark homework.json one.txt --lang zh --decimal-comma --out a"],
    "marks as JSON": ["mark homework.json one.txt --json --out a"],
    "feedback": ["mark homework.json one.txt --feedback a.zip"],
    "gradebook": ["mark homework.json one.txt --gradebook book.csv --filled a"],
    "gradescope": ["mark homework.json one.txt --gradescope a"],
    "worksheets": ["worksheet homework.json --out a"],
    "key": ["worksheet homework.json --key a"],
    "page": ["page lesson.json --out a"],
}
# The formats that one type of file can hold. Every output is tried on the others of its group.
LOOKALIKES = [{"state", "events", "scenario", "trace", "lesson", "marks as JSON", "gradescope"},
              {"trials", "marks", "gradebook"}, {"handout", "worksheets", "key", "page"}, {"slides", "feedback"},
              {"shiviz", "program", "printed lesson"}]


def help_of(command):
    return subprocess.check_output([PROGRAM, *command.split(), "--help"], encoding="utf-8")


def subcommands(command=""):
    _, _, listed = help_of(command).lower().partition("subcommands:\n")
    names = [f"{command} {name}".strip() for name in re.findall(r"^  (\w+) ", listed, re.MULTILINE)]
    return [leaf for name in names for leaf in subcommands(name)] or [command]


class Folder(tempfile.TemporaryDirectory):
    """Has the INPUTS."""

    def __enter__(self):
        self.path = pathlib.Path(self.name)
        for name, contents in INPUTS.items():
            (self.path / name).write_bytes(contents)
        return self

    def run(self, line):
        return subprocess.run([PROGRAM, *line.split()], cwd=self.path, env=ENVIRONMENT, capture_output=True)

    def files(self):
        return {path: path.read_bytes() for path in self.path.rglob("*") if path.is_file()}


def in_parallel(function, items):
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        return list(pool.map(function, items))


class Subcommands(unittest.TestCase):
    def test_each_works_with_its_defaults(self):
        self.assertEqual(sorted(subcommands()), sorted(DEFAULTS))

        def check(case):
            line, code = case
            with Folder() as folder:
                done = folder.run(line)
                self.assertEqual(done.returncode, code, (line, done.stderr))
                self.assertNotIn(b"Sanitizer", done.stderr, line)  # it exits with 1, as a violation does
                if line.startswith("steps"):
                    if "a.zip" in line:
                        shutil.unpack_archive(folder.path / "a.zip", folder.path / "slides")
                    pictures = {path.read_bytes() for path in (folder.path / "slides").iterdir()}
                    self.assertGreater(len(pictures), 1, line)
                    self.assertTrue(all(picture.startswith(b"\x89PNG") for picture in pictures), line)

        in_parallel(check, [case for _, lines in DEFAULTS.values() for case in lines.items()])

    def test_the_help_and_the_manual_page_list_the_exit_codes_of_each(self):
        sections = subprocess.check_output([PROGRAM, "--man"], encoding="utf-8").split("\n.SS ")
        sections = dict(section.split("\n", 1) for section in sections)
        for command, (codes, _) in DEFAULTS.items():
            for text in help_of(command), sections[command]:
                self.assertEqual(re.findall(r"^Exit code (\d+)", text, re.MULTILINE), codes.split(), command)

    def test_each_output_option_is_tried(self):
        for command in subcommands():
            tried = {line.split()[-2] for lines in OUTPUTS.values() for line in lines if line.startswith(command)}
            for option in re.findall(r"(--[\w-]+) +(?:OUT|DIR|FOLDER)\b", help_of(command)):
                self.assertIn(option, tried, command)
            if "--force" in help_of(command):
                self.assertTrue(tried, command)

    def assert_refused(self, folder, line, reason):
        before = folder.files()
        done = folder.run(line)
        self.assertEqual((done.returncode, done.stdout), (2, b""), line)
        self.assertRegex(done.stderr.decode(), rf"\Araftarium: a[.\w]*: writing: {reason}.*, expected .*\n\Z", line)
        self.assertTrue(folder.files() == before, line)

    def try_output(self, line):
        """Returns what the command line writes."""
        with Folder() as folder:
            output = folder.path / line.split()[-1]
            code = 1 if line.startswith("check") else 0
            for name in INPUTS.keys() & line.split():
                os.link(folder.path / name, output)
                self.assert_refused(folder, line + " --force", "would replace an input")
                output.unlink()
            output.write_text("My notes\n", encoding="utf-8")
            self.assert_refused(folder, line, "already exists and is not ")
            self.assertEqual(folder.run(line + " --force").returncode, code, line)
            first = output.stat().st_ino
            repeated = folder.run(line)
            self.assertEqual(repeated.returncode, code, (line, repeated.stderr))
            self.assertNotEqual(output.stat().st_ino, first, line)
            return output.read_bytes()

    def test_an_output_replaces_only_its_own_format_unless_it_is_forced_and_never_an_input(self):
        lines = [line for lines in OUTPUTS.values() for line in lines]
        written = dict(zip(lines, in_parallel(self.try_output, lines)))

        def try_on_lookalike(pair):
            line, other = (OUTPUTS[name][0] for name in pair)
            with Folder() as folder:
                (folder.path / line.split()[-1]).write_bytes(written[other])
                self.assert_refused(folder, line, "(already exists and is not|holds more than) ")

        in_parallel(try_on_lookalike, [(a, b) for group in LOOKALIKES for a in group for b in group if a != b])

    def test_a_zip_file_with_anything_else_stays(self):
        for line in OUTPUTS["slides"] + OUTPUTS["feedback"]:
            with Folder() as folder:
                folder.run(line)
                with zipfile.ZipFile(folder.path / "a.zip", "a") as archive:
                    archive.writestr("answers.html", INPUTS["one.txt"])
                self.assert_refused(folder, line, r"holds more than .* \(answers.html\)")


unittest.main()
