#!/usr/bin/env python3
"""copy_scripts.py TARGET SCRIPT...: copies the scripts without indents and comment lines. Line numbers stay."""

import pathlib
import re
import sys

# No script has a string of several lines.
INDENT_OR_COMMENT_LINE = re.compile(rb"^ *(//.*$)?", re.MULTILINE)


def main(target: pathlib.Path, scripts: list[pathlib.Path]) -> None:
    for script in scripts:
        (target / script.name).write_bytes(INDENT_OR_COMMENT_LINE.sub(b"", script.read_bytes()))


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]), [pathlib.Path(name) for name in sys.argv[2:]])
