#!/usr/bin/env python3
"""check_length.py ROOT: checks that no source file has more than MOST_LINES lines, so that each has one subject."""

import pathlib
import sys

MOST_LINES = 600
FOLDERS = ("raft", "render", "app", "tests", "bench", "cmake", "third_party")
CODE = {".h", ".cpp", ".py", ".sh", ".bash", ".cmake"}


def main(root):
    root = pathlib.Path(root)
    too_long = files = 0
    for folder in FOLDERS:
        for file in sorted((root / folder).rglob("*")):
            if file.suffix not in CODE and file.name != "CMakeLists.txt":
                continue
            files += 1
            lines = len(file.read_text(encoding="utf-8").splitlines())
            if lines > MOST_LINES:
                too_long += 1
                print(f"{file.relative_to(root).as_posix()}: {lines} lines, at most {MOST_LINES} are allowed")
    print(f"lengths: {too_long} of {files} files are too long")
    return 1 if too_long or not files else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1] if len(sys.argv) > 1 else "."))
