#!/usr/bin/env python3
"""check_includes.py ROOT: checks that each #include follows the order of the folders, and each namespace its folder.

A folder may include only folders below it. Below app/, the code may not use a clock, threads, files, random numbers or hash
tables, so that a run gives the same bytes everywhere. The CMake targets follow the same order, but they do not notice an
include of a header that needs no linking.
"""

import pathlib
import re
import sys

# Each folder, and the folders that it may include besides itself.
ENGINE = ["raft/core", "raft/step_check", "raft/sim"]
FILE = ["raft/file/text", "raft/file/scenario", "raft/file/import", "raft/file/export"]
WHY = ["raft/why", "raft/why/causes", "raft/why/safety", "raft/why/story", "raft/why/answers", "raft/why/what_if"]
# These build scenes. They do without render/paint, and so without Dear ImGui.
RENDER = ["render/scene", "render/logs", "render/stage", "render/timeline", "render/figures"]
BELOW_RENDER = ["raft/core", "raft/sim", "raft/history", "third_party/fonts"]
MAY_INCLUDE = {
    **{folder: ENGINE[:position] for position, folder in enumerate(ENGINE)},
    **{folder: ["raft/core", "raft/sim", *FILE[:position]] for position, folder in enumerate(FILE)},
    "raft/check": ENGINE,
    "raft/history": ["raft/core", "raft/sim", "raft/check"],
    **{folder: ["raft/core", "raft/sim", "raft/check", "raft/history", *WHY[:position]] for position, folder in enumerate(WHY)},
    "raft/lesson": ["raft/core", "raft/sim", "raft/check", "raft/history", "raft/why", "raft/file"],
    "raft/lab": ["raft/core", "raft/sim", "raft/file", "raft/lesson"],
    "raft/explore": ["raft/core", "raft/sim", "raft/check", "raft/history", "raft/why", "raft/file", "raft/lesson"],
    "raft/practice": ["raft/core", "raft/sim", "raft/check", "raft/history", "raft/file", "raft/lesson", "raft/explore"],
    "raft/raftarium": ["raft/core", "raft/sim", "raft/check", "raft/file", "raft/explore", "raftarium"],
    **{folder: [*BELOW_RENDER, *RENDER[:position]] for position, folder in enumerate(RENDER)},
    "render/paint": [*BELOW_RENDER, "render/scene", "third_party/imgui"],
}
# The folders of app/ as in the table of docs/architecture.md, and the others of them that each may include.
BASE = ["app/system", "app/framework", "app/play"]
APP = {
    **{folder: BASE[:position] for position, folder in enumerate(BASE)},
    "app/lab": BASE,
    "app/homework/assignment": ["app/system"],
    "app/practice": [*BASE, "app/homework/assignment"],
    "app/homework": [*BASE, "app/practice"],
    "app/teach": BASE,
    "app/pages": BASE,
    "app/program": ["app/system", "app/framework"],
    "app/platform": [*BASE, "app/program"],
    "app/cli": [*BASE, "app/lab", "app/practice", "app/homework"],
}
# The subfolders of app/play, from the lowest to the highest. Each may include those before it.
PLAY = ["text", "code", "session", "panel_data", "lesson", "commands", "files",
        "ui/shared", "ui/side_panel", "ui/stage", "ui/timeline", "ui/dialogs", "ui/lesson", "ui", "ui/feature"]
for position, subfolder in enumerate(PLAY):
    APP[f"app/play/{subfolder}"] = APP["app/play"] + [f"app/play/{lower}" for lower in PLAY[:position]]
for folder_of_app, lower_folders in APP.items():
    MAY_INCLUDE[folder_of_app] = ["raft", "render", "third_party/fonts", "third_party/imgui", *lower_folders]
# The folders that draw with Dear ImGui. No other folder may include them.
SCREENS = [f"{folder}/ui" for folder in APP] + ["app/pages"]
UI = [*SCREENS, "app/program", "app/platform"]
SYSTEM = ["app/system/os", "app/platform/desktop/os"]
UPWARD_INCLUDES = {
    # A scenario may embed a trace, and a trace is opened as a scenario.
    ("raft/file/scenario/scenario.cpp", "raft/file/import/trace_json.h"),
    # The program reads its first file or link before it has a window, and so before the features are set up.
    ("app/program/startup.cpp", "app/play/files/open_link.h"),
    ("app/program/startup.cpp", "app/play/files/start_actions.h"),
}

# Standard headers that only app/ may include.
ONLY_IN_APP = {"thread", "random", "fstream", "iostream", "filesystem", "unordered_map", "unordered_set",
               "cstdio", "ctime", "mutex", "atomic", "future"}
# Headers of libraries (a file or its first folder), and the folders that may include them.
LIBRARIES = {
    "imgui.h": ["render/paint", *UI],
    "imgui_internal.h": ["render/paint", *UI],
    "imgui_stdlib.h": UI,
    "imgui_impl_opengl3.h": ["render/paint", "app/platform"],
    "imgui_impl_glfw.h": ["app/platform"],
    "GLFW": ["app/platform"],
    "glad": ["app/platform"],
    "png.h": ["render/paint"],
    "stb": ["render/paint"],
    "utf8": ["raft/core"],
    "minizip": ["app/system"],
    "pugixml.hpp": ["app/system"],
    "yaml.h": ["app/homework"],
    "zlib.h": ["app/system"],
    "emscripten.h": ["app/platform/web"],
    "emscripten": ["app/platform/web"],
    "GLES3": ["app/platform"],
    "nlohmann": ["raft/file", "app"],
    "CLI": ["app"],
    "fmt": ["app"],
}
INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]')
# The releases of Dear ImGui 1.92 order the arguments of these functions differently.
DIFFERS_BY_RELEASE = re.compile(r"(?:\.|->)(AddRect|AddPolyline|PathStroke)\(")
NAMESPACE = re.compile(r"^namespace (\w+)")
COMPILER_EXTENSION = re.compile(r"\b__(builtin|int128|attribute|extension)")
READS_CLOCK = re.compile(r"\b(system|steady|high_resolution)_clock\b") # the calendar of <chrono> is allowed everywhere
ASKS_IF_IMPORTED = re.compile(r"(?:\.|->)imported\b")
NAMES_MISTAKE = re.compile(r"\bMistake::|using enum raft::Mistake\b")
MAY_ASK_IF_IMPORTED = ["raft/sim", "raft/check", "raft/file"]


def namespace_of(path):
    """The namespace of a file: raft for raft/core, the folder's name elsewhere in raft/, else render or app."""
    top, folder = path.split("/")[:2]
    return folder if top == "raft" and folder != "core" else top


def is_in(path, folders):
    return any(path.startswith(folder + "/") for folder in folders)


def folder_of(path):
    """The innermost folder of MAY_INCLUDE that contains the path, or None."""
    return max((folder for folder in MAY_INCLUDE if is_in(path, [folder])), key=len, default=None)


def problem_of_include(path, bracket, header):
    """What is wrong with an include in the file `path`, or None."""
    folder = folder_of(path)
    if folder is None:
        return None if path == "app/main.cpp" else "move this file into a folder that docs/architecture.md lists"
    if bracket == "<" and header in ONLY_IN_APP and not is_in(path, ["app"]):
        return f"only app/ may include <{header}>"
    users = LIBRARIES.get(header) or LIBRARIES.get(header.split("/")[0])
    if users and not is_in(path, users):
        return f"only {', '.join(users)} may include this library"
    # The headers of the C++ library have no extension, so any other one that no library above owns is a system's.
    is_of_system = (bracket == "<" and not users and "." in header) or header == "app/system/os/windows.h"
    if is_of_system and not is_in(path, SYSTEM):
        return f"only {' and '.join(SYSTEM)} may include a header of the operating system"
    if header == "raft/history/replay.h" and is_in(path, ["render", *SCREENS]):
        return "drawing a frame may not replay the run"
    if bracket == "<" or users or (path, header) in UPWARD_INCLUDES:
        return None
    if "/" not in header:
        return "write the path from the root of the repository"
    if is_in(header, UI) and not is_in(path, UI):
        return "only the code that draws with Dear ImGui may include such code"
    allowed = [folder, *MAY_INCLUDE[folder]]
    if not is_in(header, allowed):
        return f"{folder} may include only {', '.join(allowed)}"
    # A folder also contains its subfolders, which may be above it.
    if folder in MAY_INCLUDE.get(folder_of(header), []):
        return f"{folder_of(header)} is above {folder}"
    return None


def problems_of_names(root):
    """A line for each file of app/ whose name another file has too. An editor's tabs could not tell the two apart."""
    files = [file for folder in ("raft", "render", "app") for file in sorted((root / folder).rglob("*"))
             if file.suffix in (".h", ".cpp")]
    first_of_name = {}
    for file in files:
        first = first_of_name.setdefault(file.name, file)
        if first != file and file.is_relative_to(root / "app"):
            yield f"{file.relative_to(root)}: choose another name, because there is {first.relative_to(root)}"


def main(root):
    root = pathlib.Path(root)
    problems = files = 0
    for folder in ("raft", "render", "app"):
        for file in sorted((root / folder).rglob("*")):
            if file.suffix not in (".h", ".cpp"):
                continue
            files += 1
            path = file.relative_to(root).as_posix()
            lines = file.read_text(encoding="utf-8").splitlines()
            for number, line in enumerate(lines, 1):
                include = INCLUDE.match(line)
                problem = include and problem_of_include(path, *include.groups())
                if DIFFERS_BY_RELEASE.search(line):
                    problem = "call the function of third_party/imgui/outlines.h, which fits every release of Dear ImGui"
                if (namespace := NAMESPACE.match(line)) and "=" not in line and namespace[1] != namespace_of(path):
                    problem = f"the namespace of this folder is {namespace_of(path)}"
                if namespace and folder == "raft" and namespace[1] != "raftarium" and "::inline abi" not in line:
                    problem = f"write namespace {namespace[1]}::inline abi, or a user's symbols may collide with ours"
                if line.startswith("namespace") and line.endswith(" {") and f"}} // {line[:-2]}" not in lines[number:]:
                    problem = "repeat this in a comment after the closing brace"
                if READS_CLOCK.search(line) and folder != "app":
                    problem = "only app/ may read a clock"
                if ASKS_IF_IMPORTED.search(line) and not is_in(path, MAY_ASK_IF_IMPORTED):
                    problem = "ask sim::Capabilities what the run knows and allows"
                if NAMES_MISTAKE.search(line) and not is_in(path, ["raft/core"]):
                    problem = "read the mistake's row in kMistakes (raft/core/mistakes.h) instead of naming it"
                if COMPILER_EXTENSION.search(line) and folder == "raft":
                    problem = "the library is standard C++, so that MSVC compiles it"
                if problem:
                    problems += 1
                    print(f"{path}:{number}: {line.strip()}: {problem}")
    for problem in problems_of_names(root):
        problems += 1
        print(problem)
    print(f"includes: {problems} problems in {files} files")
    return 1 if problems or not files else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1] if len(sys.argv) > 1 else "."))
