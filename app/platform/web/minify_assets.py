#!/usr/bin/env python3
"""minify_assets.py SOURCE TARGET: copies the JSON assets for the page, without their white space."""

import pathlib
import re
import shutil
import sys

# Users save these files, or see their lines.
VERBATIM_FOLDERS = {"templates", "traces"}
STRING_OR_SPACE = re.compile(rb'("(?:[^"\\]|\\.)*")|\s+')


def main(source: pathlib.Path, target: pathlib.Path) -> None:
    shutil.rmtree(target, ignore_errors=True)
    shutil.copytree(source, target, ignore=shutil.ignore_patterns("*.md"))
    for path in target.rglob("*.json"):
        if path.relative_to(target).parts[0] not in VERBATIM_FOLDERS:
            path.write_bytes(STRING_OR_SPACE.sub(lambda match: match[1] or b"", path.read_bytes()))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]))
