#!/usr/bin/env python3
"""check_texts.py ROOT: checks that the catalog has no unused key, and that English texts use one word for a crash.

The program composes many keys, as in "rule." + id + ".says". A key therefore counts as used if it can be put together
from string literals of the sources, and ids of the course and of the listing. This finds a text whose key, prefix, id
or suffix has been removed. It does not prove that any code joins those particular parts; for statements,
app.Statements checks that.
"""

import json
import pathlib
import re
import sys

SOURCE_FOLDERS = ("raft", "render", "app")
SEPARATORS = "._"
# The glossary shows every "term." key, and app.Catalog compares the "scenario." keys with the scenario files.
LISTED_AT_RUN_TIME = ("term.", "scenario.")
OTHER_WORDS_FOR_CRASH = re.compile(
    r"\b(kill(s|ed|ing)?|dies?|died|dead(?! end)|(is|are|was|were|be)\]? stopped|stopped (node|server|leader)s?)\b",
    re.IGNORECASE)


def string_literals(root):
    files = [root / "assets/course.json"]
    for folder in SOURCE_FOLDERS:
        files += [file for file in (root / folder).rglob("*") if file.suffix in (".h", ".cpp")]
    literals = set()
    for file in files:
        code = re.sub(r"(?m)(^|\s)//.*", "", file.read_text(encoding="utf-8"))
        literals.update(re.findall(r'"([\w.-]+)"', code))
    # Each line of the listing has a text under its id.
    for file in "raft.py", "changes.txt":
        literals.update(re.findall(r"  #: ([\w.]+)", (root / "assets/code" / file).read_text(encoding="utf-8")))
    return literals


def can_compose(text, literals):
    """Returns whether the text is a sequence of literals that meet at separators."""
    if text in literals:
        return True
    splits = [i for i in range(1, len(text)) if text[i - 1] in SEPARATORS or text[i] in SEPARATORS]
    return any(text[:i] in literals and can_compose(text[i:], literals) for i in splits)


def unused_keys(catalog, literals):
    # With a bare "_", almost any name could be composed of common words. Only the "sought." keys are joined by one.
    parts = (literals - {"_"}) | {"sought.earlier_", "sought.none_"}
    for key in catalog:
        if key in parts or key.startswith(LISTED_AT_RUN_TIME):
            continue
        # The first part must name the key's family, dot included.
        splits = range(key.index(".") + 1, len(key))
        if not any(key[:i] in parts and can_compose(key[i:], parts) for i in splits):
            yield key


def english_texts(value):
    """Yields every string under a key "en" in a JSON value."""
    if isinstance(value, dict):
        if isinstance(value.get("en"), str):
            yield value["en"]
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from english_texts(item)


def main(root):
    root = pathlib.Path(root)
    catalog = json.loads((root / "assets/i18n/en.json").read_text(encoding="utf-8"))
    problems = [f"en.json: {key}: no source uses this key" for key in unused_keys(catalog, string_literals(root))]

    texts = [(f"en.json: {key}", text) for key, text in catalog.items()]
    for file in sorted((root / "assets").rglob("*.json")):
        texts += [(file.name, text) for text in english_texts(json.loads(file.read_text(encoding="utf-8")))]
    if len(texts) == len(catalog):
        problems.append("assets: no English text was found")
    for location, text in texts:
        without_placeholders = re.sub(r"\{\w+\}", "", text)
        if found := OTHER_WORDS_FOR_CRASH.search(without_placeholders):
            problems.append(f'{location}: says "{found[0]}", but a node "crashes" and then "is down"')

    for problem in problems:
        print(problem)
    print(f"texts: {len(texts)} checked, problems: {len(problems)}")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1] if len(sys.argv) > 1 else "."))
