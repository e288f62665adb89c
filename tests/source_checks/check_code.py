"""check_code.py BUILD [FILE…]: runs clang-tidy on all sources of this repository that BUILD compiles, or only on these files.

clang-tidy spends most of its time on headers, so it reads sources in groups (cmake/group_sources.py), and does not match
system headers (tidy_plugin.cpp).
"""

import concurrent.futures
import functools
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
# A needless copy in a test does no harm, and what GoogleTest's macros expand to looks longer than a line.
NOT_IN_TESTS = "-performance-*,-readability-braces-around-statements"
LINE = re.compile(r'#line (\d+) "(.*)"')


def compile_flags(entry):
    """The options of a compile command, without compiler, files and precompiled headers."""
    flags = []
    words = iter(shlex.split(entry["command"])[1:])
    for word in words:
        if word in ("-o", "-Xclang", "-include"):
            next(words)
        elif word not in ("-c", "-Winvalid-pch", entry["file"]):
            flags.append(word)
    return flags


def places_in(path):
    """For each line of a group the place in the source that it comes from, and the sources."""
    places, sources = [], [str(path)]
    file, line = path, 1
    for text in pathlib.Path(path).read_text(encoding="utf-8").splitlines():
        places.append(f"{file}:{line}:")
        line += 1
        if found := LINE.match(text):
            line, file = int(found.group(1)), found.group(2)
            sources.append(file)
    return places, sources


def check(plugin, path, flags):
    """What clang-tidy says of a file; empty if all is well."""
    places, sources = places_in(path)
    checks = [f"--checks={NOT_IN_TESTS}"] if ROOT / "tests" in pathlib.Path(sources[-1]).parents else []
    result = subprocess.run(["clang-tidy", "--quiet", f"--load={plugin}", *checks, path, "--", *flags], stdout=subprocess.PIPE,
                            stderr=subprocess.DEVNULL, text=True, check=False)
    if result.returncode == 0:
        return ""
    output = re.sub(re.escape(path) + r":(\d+):", lambda found: places[int(found.group(1)) - 1], result.stdout)
    return output or f"{path}: clang-tidy failed\n"


def main():
    build = pathlib.Path(sys.argv[1]).resolve()
    wanted = [os.path.realpath(path) for path in sys.argv[2:]]
    work = {}
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        path = os.path.realpath(entry["file"])
        if build / "groups" in pathlib.Path(path).parents:
            sources = places_in(path)[1]
        elif ROOT in pathlib.Path(path).parents and not {build, ROOT / "third_party", ROOT / ".cache"} & {*pathlib.Path(path).parents}:
            sources = [path]
        else:
            continue
        for checked in [path] if not wanted else [one for one in wanted if one in sources]:
            work[checked] = compile_flags(entry)
    if unknown := [path for path in wanted if path not in work]:
        print(f"{unknown[0]}: no target compiles this file")
        return 1
    work = dict(sorted(work.items(), key=lambda item: -os.path.getsize(item[0])))  # so that no core waits for the last one
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        problems = "".join(pool.map(functools.partial(check, build / "tests/libtidy_plugin.so"), work, work.values()))
    print(problems, end="")
    return 1 if problems else 0


sys.exit(main())
