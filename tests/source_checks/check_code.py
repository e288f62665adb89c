"""check_code.py BUILD [FILE…]: runs clang-tidy on all sources of this repository that BUILD compiles, or only on these files.

g++ checks the syntax of the tests too, because no other stage of CI gives them to it.

Both spend most of their time on headers, so they read the units of the unity build, and clang-tidy does not match system headers
(tidy_plugin.cpp). A file that has passed is checked again only if something that they read has changed.
"""

import concurrent.futures
import functools
import hashlib
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
# A needless copy in a test does no harm, and what GoogleTest's macros expand to looks longer than a line.
NOT_IN_TESTS = "-performance-*,-readability-braces-around-statements"
# An empty file for each fingerprint that has passed. All checkouts share them.
PASSED = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache", "raftarium-lint")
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


def join_unit(build, unit):
    """Copies the sources that a unit includes into one file, and returns its path. Some checks look only at the main file."""
    sources = re.findall(r'^#include "(.*)"', unit.read_text(encoding="utf-8"), re.MULTILINE)
    joined = unit.with_suffix(".joined.cpp")
    with joined.open("w", encoding="utf-8") as out:
        for source in sources:
            print(f'#line 1 "{os.path.relpath(os.path.realpath(source), build)}"', file=out)
            print(pathlib.Path(source).read_text(encoding="utf-8"), file=out)
    return str(joined)


def places_in(build, path):
    """For each line of a joined unit the place in the source that it comes from, and the sources."""
    places, sources = [], [str(path)]
    file, line = path, 1
    for text in pathlib.Path(path).read_text(encoding="utf-8").splitlines():
        places.append(f"{file}:{line}:")
        line += 1
        if found := LINE.match(text):
            line, file = int(found.group(1)), os.path.realpath(build / found.group(2))
            sources.append(file)
    return places, sources


def digest_of(path):
    return hashlib.sha256(pathlib.Path(path).read_bytes()).hexdigest()


def fingerprint(path, flags):
    """A hash of all that decides the verdict on a file, except where the checkout lies. None if the file does not preprocess."""
    listing = subprocess.run(["clang++", "-M", *flags, path], capture_output=True, text=True, check=False)
    if listing.returncode != 0:
        return None
    included = shlex.split(listing.stdout.replace("\\\n", " "))[1:]
    tools = [shutil.which("clang-tidy"), shutil.which("g++"), __file__, ROOT / "tests/source_checks/tidy_plugin.cpp"]
    settings = [file for folder in pathlib.Path(path).parents if (file := folder / ".clang-tidy").exists()]
    parts = [*flags, *included, *map(digest_of, [*tools, *settings, *included])]
    return hashlib.sha256("\n".join(parts).replace(str(ROOT), "").encode()).hexdigest()


def check(build, path, flags):
    """What clang-tidy or g++ says of a file; empty if all is well."""
    before = fingerprint(path, flags)
    if before and (PASSED / before).exists():
        return ""
    places, sources = places_in(build, path)
    is_test = ROOT / "tests" in pathlib.Path(sources[-1]).parents
    if is_test:
        gcc = subprocess.run(["g++", "-fsyntax-only", "-Wno-subobject-linkage", *flags, path],
                             cwd=build, capture_output=True, text=True, check=False)
        if gcc.returncode != 0:
            return gcc.stderr or f"{path}: g++ failed\n"
    checks = [f"--checks={NOT_IN_TESTS}"] if is_test else []
    result = subprocess.run(["clang-tidy", "--quiet", f"--load={build}/tests/libtidy_plugin.so", *checks, path, "--", *flags],
                            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, check=False)
    if result.returncode == 0:
        if before and before == fingerprint(path, flags):  # nobody has edited it meanwhile
            PASSED.mkdir(parents=True, exist_ok=True)
            (PASSED / before).touch()
        return ""
    output = re.sub(re.escape(path) + r":(\d+):", lambda found: places[int(found.group(1)) - 1], result.stdout)
    return output or f"{path}: clang-tidy failed\n"


def main():
    build = pathlib.Path(sys.argv[1]).resolve()
    wanted = [os.path.realpath(path) for path in sys.argv[2:]]
    work = {}
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        path = os.path.realpath(entry["file"])
        if "/sources_for_editors.dir/" in entry["command"]:
            continue
        if pathlib.Path(path).parent.name == "Unity" and build / "third_party" not in pathlib.Path(path).parents:
            path = join_unit(build, pathlib.Path(path))
            sources = places_in(build, path)[1]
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
        problems = "".join(pool.map(functools.partial(check, build), work, work.values()))
    print(problems, end="")
    return 1 if problems else 0


sys.exit(main())
