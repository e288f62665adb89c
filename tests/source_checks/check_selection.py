#!/usr/bin/env python3
"""check_selection.py ROOT: checks that `./dev test -R NAME` builds what it runs, and no more (select_programs.py)."""

import pathlib
import subprocess
import sys
import tempfile

FILES = {
    "core/election_test.cpp": "TEST(Election, needs_a_majority) {}\n",
    "app/ui/menu_test.cpp": "TEST_F(Menu,\n       opens) {}\n",
    "lesson/shipped_test.cpp": "TEST_P(Shipped, opens) {}\nINSTANTIATE_TEST_SUITE_P(Lessons, Shipped, names());\n",
    "CTestTestfile.cmake": "add_test(program.shot true)\nadd_test(lesson.Lessons/Shipped.opens/walkthrough true)\n",
}
TARGETS_BY_ARGUMENTS = {
    "": "all",
    "-E app": "all",
    "-R needs_a_majority": "core_tests",
    "-V --tests-regex ^app\\.Menu\\.opens$": "app_tests",
    "-R opens": "app_tests lesson_tests",
    "-R Election|shot": "core_tests program_tests",
    "-R walkthrough": "lesson_tests",
    "-R figure_8": "all",
    "-R core.Election": "core_tests",
}
# With these a parameter of the tests in lesson/ might match too, and the user must be told that they are left out.
LEAVE_OUT_LESSONS = {"-R needs_a_majority", "-R Election|shot"}


def main(root):
    wrong = 0
    with tempfile.TemporaryDirectory() as folder:
        for name, text in FILES.items():
            path = pathlib.Path(folder, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, encoding="utf-8")
        for arguments, expected in TARGETS_BY_ARGUMENTS.items():
            command = [sys.executable, root / "tests/select_programs.py", folder, folder, *arguments.split()]
            result = subprocess.run(command, capture_output=True, text=True, check=True)
            targets = result.stdout.strip()
            if targets != expected:
                wrong += 1
                print(f"./dev test {arguments} builds {targets}, expected {expected}")
            elif ("lesson" in result.stderr) != (arguments in LEAVE_OUT_LESSONS):
                wrong += 1
                print(f"./dev test {arguments} gives the wrong notice: {result.stderr!r}")
    print(f"selection: {wrong} of {len(TARGETS_BY_ARGUMENTS)} are wrong")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1] if len(sys.argv) > 1 else ".").resolve()))
