#!/usr/bin/env python3
"""minify_assets.py SOURCE TARGET: copies the JSON assets for the page, without white space and the authors' checks."""

import json
import pathlib
import re
import shutil
import sys

# Users save these files, or see their lines.
VERBATIM_FOLDERS = {"templates", "traces"}
# The key "expect" of these files only serves to check them, which the tests of the desktop program do.
CHECKED_FILES = ("lessons/*.json", "exam/situations.json", "faq/*.json")
STRING_OR_SPACE = re.compile(rb'("(?:[^"\\]|\\.)*")|\s+')


def without_checks(members: list[tuple[str, object]]) -> dict[str, object]:
    return {key: value for key, value in members if key != "expect"}


def main(source: pathlib.Path, target: pathlib.Path) -> None:
    shutil.rmtree(target, ignore_errors=True)
    shutil.copytree(source, target, ignore=shutil.ignore_patterns("*.md"))
    for pattern in CHECKED_FILES:
        for path in target.glob(pattern):
            content = json.loads(path.read_bytes(), object_pairs_hook=without_checks)
            path.write_text(json.dumps(content, ensure_ascii=False), encoding="utf-8")
    for path in target.rglob("*.json"):
        if path.relative_to(target).parts[0] not in VERBATIM_FOLDERS:
            path.write_bytes(STRING_OR_SPACE.sub(lambda match: match[1] or b"", path.read_bytes()))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]))
