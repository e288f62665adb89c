#!/usr/bin/env python3
"""check_scripts.py ROOT: runs the usual linter on each script of the repository, committed or not.

Python gets flake8 and, outside tests/, mypy in strict mode, which demands type annotations. Shell scripts get
shellcheck and JavaScript gets eslint. The scripts in unchecked_scripts.txt are older than this check and are exempt.
"""

import pathlib
import subprocess
import sys

EXEMPT_LIST = "tests/source_checks/unchecked_scripts.txt"
LANGUAGE_OF_SUFFIX = {".py": "python", ".sh": "shell", ".bash": "shell", ".js": "javascript", ".mjs": "javascript"}
LANGUAGE_OF_INTERPRETER = {"python3": "python", "bash": "shell", "sh": "shell", "node": "javascript"}
LINTERS = {
    "python": ["flake8", "--max-line-length=120"],
    "shell": ["shellcheck", "--external-sources", "--shell=bash", "--format=gcc"],
    "javascript": ["eslint", "--format=unix", "--no-eslintrc", "--config=tests/source_checks/eslint.json"],
}
TYPE_CHECKER = ["mypy", "--strict", "--cache-dir=/dev/null", "--no-error-summary"]


def language_of(path: pathlib.Path) -> str | None:
    """Returns the language of a script by its suffix or, if it has none, by its #! line."""
    if path.suffix:
        return LANGUAGE_OF_SUFFIX.get(path.suffix)
    first_line = path.read_bytes().partition(b"\n")[0].decode(errors="replace")
    if not first_line.startswith("#!"):
        return None
    names = [word.rpartition("/")[2] for word in first_line.split()]
    return next((LANGUAGE_OF_INTERPRETER[name] for name in names if name in LANGUAGE_OF_INTERPRETER), None)


def repository_files(root: pathlib.Path) -> list[str]:
    command = ["git", "-c", f"safe.directory={root}", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    listing = subprocess.run(command, cwd=root, check=True, stdout=subprocess.PIPE, text=True).stdout
    return sorted({name for name in listing.split("\0") if (root / name).is_file()})


def main(root: pathlib.Path) -> int:
    exempt = {line for line in (root / EXEMPT_LIST).read_text(encoding="utf-8").splitlines() if line[:1] not in "#"}
    files = repository_files(root)
    problems = 0
    for name in sorted(exempt.difference(files)):
        problems += 1
        print(f"{EXEMPT_LIST}: {name} does not exist, expected its line to be removed")
    scripts = {name: language for name in files if name not in exempt and (language := language_of(root / name))}
    for name, language in scripts.items():
        is_typed = language == "python" and not name.startswith("tests/")
        for command in [LINTERS[language], *([TYPE_CHECKER] if is_typed else [])]:
            problems += subprocess.run([*command, name], cwd=root, check=False).returncode != 0
    print(f"scripts: {problems} problems in {len(scripts)} files")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1] if len(sys.argv) > 1 else ".").resolve()))
