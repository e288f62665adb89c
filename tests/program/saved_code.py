"""`raftarium code` saves a program that needs only Python's standard library, and whose trace `check` judges."""

import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

PROGRAM = str(pathlib.Path(sys.argv.pop(1)).resolve())
CHANGES = pathlib.Path("assets/code/changes.txt").read_text(encoding="utf-8")
LESSON = pathlib.Path("assets/lessons/raft-in-code.json").read_text(encoding="utf-8")
SEEDS = range(1, 101 if int(os.environ.get("RAFTARIUM_LONG", "0")) else 6)


def raftarium(*arguments, given=None):
    return subprocess.run([PROGRAM, *arguments], input=given, capture_output=True, encoding="utf-8")


def python(text, *arguments):
    """Runs a program without any installed package."""
    return subprocess.run([sys.executable, "-I", "-S", "-", *arguments], input=text, capture_output=True,
                          encoding="utf-8")


def ids_after(heading):
    """Returns the names of the sections of changes.txt that follow one of its headings."""
    return re.findall(r"^\[(\w+)\]$", CHANGES.split(f"# ----- {heading} -----")[1].split("# -----")[0], re.MULTILINE)


class SavedCode(unittest.TestCase):
    def code(self, *options):
        saved = raftarium("code", *options)
        self.assertEqual(saved.returncode, 0, saved.stderr)
        return saved.stdout

    def verdict(self, text, *seed):
        played = python(text, *map(str, seed))
        self.assertEqual((played.returncode, played.stderr), (0, ""))
        return raftarium("check", "-", given=played.stdout)

    def test_passes_the_check(self):
        text = self.code()
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            for seed, verdict in zip(SEEDS, pool.map(lambda seed: self.verdict(text, seed), SEEDS)):
                self.assertEqual(verdict.returncode, 0, f"seed {seed}: {verdict.stdout}{verdict.stderr}")

    def test_fails_it_with_the_default_seed_once_the_vote_ignores_the_log(self):
        deleted, count = re.subn(r" +if theirs < ours:\n.*\n", "", self.code())
        self.assertEqual(count, 1)
        for text in (deleted, self.code("--off", "vote_only_if_up_to_date")):
            verdict = self.verdict(text)
            self.assertEqual(verdict.returncode, 1)
            self.assertIn("leader_completeness", verdict.stdout)

    def test_plays_the_same_run_for_a_seed_and_another_for_the_next(self):
        text = self.code()
        first, again, second = (python(text, seed).stdout.partition("\n")[2] for seed in ("7", "7", "8"))
        self.assertTrue(first == again and first != second)
        self.assertIn("SEED is a whole number", python(text, "seven").stderr)

    def test_each_variant_marks_its_bug_and_writes_a_trace_that_can_be_judged(self):
        variants = [("--off", rule) for rule in ids_after("Disabled rules")]
        variants += [("--mistake", mistake) for mistake in ids_after("Mistakes")]
        self.assertGreater(len(variants), 30)
        for variant in variants:
            with self.subTest(variant):
                text = self.code(*variant)
                self.assertIn("# BUG", text)
                if len(SEEDS) < 100:
                    text = text.replace("DURATION = 10_000", "DURATION = 1_000")
                verdict = self.verdict(text)
                self.assertIn(verdict.returncode, (0, 1), verdict.stderr)

    def test_gives_the_mistake_about_half_of_the_nodes_a_cluster_in_which_it_matters(self):
        text = self.code("--mistake", "half_is_majority")
        self.assertTrue(any("violated" in self.verdict(text, seed).stdout for seed in range(1, 21)))

    def test_runs_with_chinese_comments(self):
        self.assertEqual(self.verdict(self.code("--lang", "zh")).returncode, 0)

    def test_refuses_what_it_cannot_write_and_keeps_the_old_file(self):
        refusals = {
            "": "already exists",
            "--off nonsense": "vote_once_per_term",
            "--mistake nonsense": "length_before_term",
            "--off append_request_once": "vote_once_per_term",
            "--off vote_only_if_up_to_date --mistake length_before_term": "changes the same lines",
        }
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, "raft.py")
            path.write_text("mine")
            for options, expected in refusals.items():
                refused = raftarium("code", "--out", str(path), *options.split())
                self.assertEqual((refused.returncode, refused.stderr.count("\n")), (2, 1), options)
                self.assertIn(expected, refused.stderr)
            self.assertEqual(path.read_text(), "mine")

    def test_a_lesson_cannot_point_at_an_unknown_line(self):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, "lesson.json")
            path.write_text(LESSON.replace("vote.taken", "vote.tkaen"), encoding="utf-8")
            checked = raftarium("lesson", "check", str(path))
        self.assertNotEqual(checked.returncode, 0)
        self.assertIn("vote.tkaen", checked.stdout + checked.stderr)


if __name__ == "__main__":
    unittest.main()
