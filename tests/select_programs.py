#!/usr/bin/env python3
"""select_programs.py TESTS BUILD [CTEST_ARGUMENT…]: prints the targets that ctest needs with these arguments.

ctest knows the tests of a program only after it is built, so the pattern of -R is also matched against the sources in
the folder TESTS. The parameters at the end of some names are not in the sources. If nothing matches, the pattern may
mean one of them, and all targets are needed. Otherwise a line on standard error names the programs that were
not searched.
"""

import argparse
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

TEST = re.compile(r"^TEST(_F|_P)?\(\s*(\w+),\s*(\w+)\)", re.MULTILINE)
INSTANTIATION = re.compile(r"^INSTANTIATE_TEST_SUITE_P\(\s*(\w+),\s*(\w+),", re.MULTILINE)


def names_in_sources(tests: pathlib.Path) -> Iterator[str]:
    """Yields the names as ctest has them, without parameters."""
    for path in tests.glob("*/**/*_test.cpp"):
        folder = path.relative_to(tests).parts[0]
        text = path.read_text(encoding="utf-8")
        instantiations = INSTANTIATION.findall(text)
        for kind, suite, name in TEST.findall(text):
            if kind == "_P":
                yield from (f"{folder}.{prefix}/{suite}.{name}/" for prefix, of in instantiations if of == suite)
            else:
                yield f"{folder}.{suite}.{name}"


def folder_of(name: str) -> str:
    return name.partition(".")[0]


def known_folders(build: str, pattern: str) -> set[str]:
    """Returns the folders of the matching tests that ctest knows already."""
    command = ["ctest", "--test-dir", build, "-C", "shards", "--show-only", "-R", pattern]
    listing = subprocess.run(command, stdout=subprocess.PIPE, encoding="utf-8", check=False).stdout
    return set(re.findall(r"^ *Test +#\d+: ([a-z]+)(?:\.|_tests_NOT_BUILT)", listing, re.MULTILINE))


def targets_for(tests: str, build: str, *arguments: str) -> list[str]:
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("-R", "--tests-regex", dest="pattern")
    pattern = parser.parse_known_args(arguments)[0].pattern
    if pattern is None:
        return ["all"]
    try:
        matches = re.compile(pattern).search
    except re.error as error:
        sys.exit(f"dev: -R '{pattern}': expected a regular expression: {error}")
    names = list(names_in_sources(pathlib.Path(tests)))
    folders = {folder_of(name) for name in names if matches(name)} | known_folders(build, pattern)
    if not folders:
        return ["all"]
    with_parameters = {folder_of(name) for name in names if name.endswith("/")}
    built = {folder for folder in with_parameters if pathlib.Path(build, "tests", f"{folder}_tests").exists()}
    unbuilt = ", ".join(sorted(with_parameters - built - folders))
    begins_with_folder = folder_of(pattern).strip("^\\") in folders  # "core.Election" means no other folder
    if unbuilt and not begins_with_folder:
        print(f"dev: -R does not search the parameters of tests that are not built yet: {unbuilt}", file=sys.stderr)
    return [f"{folder}_tests" for folder in sorted(folders)]


if __name__ == "__main__":
    print(*targets_for(*sys.argv[1:]))
