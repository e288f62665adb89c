#!/usr/bin/env python3
"""one_file.py FOLDER OUT: writes the page in FOLDER as a single HTML file, which also opens from a disk or a mail."""

import base64
import gzip
import pathlib
import re
import sys


def packed(contents: bytes) -> str:
    return base64.b64encode(gzip.compress(contents, 9, mtime=0)).decode("ascii")


def with_files(page: str, files: dict[str, str]) -> str:
    elements = "".join(f'<script type="text/plain" id="{name}">{text}</script>\n' for name, text in files.items())
    return page.replace("<!-- embedded files -->\n", elements, 1)


def main(folder, out):
    folder = pathlib.Path(folder)
    within = {name: packed((folder / name).read_bytes())
              for name in ("raftarium.wasm", "raftarium.data", "chinese.otf", "chinese-bold.otf")}
    page = (folder / "index.html").read_text(encoding="utf-8")

    def script(found):
        text = (folder / found[1]).read_text(encoding="utf-8").replace("</script", "<\\/script")
        return f"<script>\n{text}</script>"

    page = re.sub(r'<link rel="preload"[^>]*>\n', "", page)  # nothing to fetch
    page = re.sub(r'<p id="reading-links">.*\n', "", page)  # the folder reading/ does not come with the file
    # The files are embedded in the page, so read them only after everything that this needs has been parsed.
    begins = "<script>const program_files = open_program();</script>\n"
    page = page.replace(begins, "", 1).replace('<script src="page.js">', begins + '<script src="page.js">', 1)
    page = page.replace("</body>", '<script src="qrcode.js"></script>\n</body>', 1)  # links.js would fetch it
    page = re.sub(r'<script src="([\w.]+)"></script>', script, page)
    within["licences"] = (folder / "licences.txt").read_text(encoding="utf-8").replace("</script", "<\\/script")
    # From this copy and the embedded files, the page can write itself again: see blank_page() in page.js.
    skeleton = with_files(page, dict.fromkeys([*within, "skeleton.html"], ""))
    within["skeleton.html"] = packed(skeleton.encode())
    pathlib.Path(out).write_text(with_files(page, within), encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(*sys.argv[1:])
