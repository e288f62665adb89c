"""The manual agrees with the repository: docs/lessons.md lists exactly the shipped lessons and scenarios, README.md
counts them correctly, and every relative link, anchor and picture leads somewhere. The guides are short, and call
controls by the names that they have on the screen."""

import collections
import pathlib
import re
import sys
import urllib.parse

README = pathlib.Path("README.md")
CATALOGUE = pathlib.Path("docs/lessons.md")
GUIDES = sorted(pathlib.Path("docs/guides").glob("*.md"))
PAGES = [README, pathlib.Path("HACKING.md"), pathlib.Path("CHANGELOG.md"), pathlib.Path("assets/lessons/README.md"),
         pathlib.Path("assets/code/README.md"), *sorted(pathlib.Path("docs").glob("*.md")), *GUIDES]
# It has the links that a released README or program gives.
RELEASED_LINKS = pathlib.Path("tests/program/released_links.md")
MAX_GUIDE_WORDS = 1000  # five minutes of reading


def prose(page):
    """Returns the text of a page without its code blocks."""
    return re.sub(r"^```.*?^```", "", page.read_text(encoding="utf-8"), flags=re.MULTILINE | re.DOTALL)


def anchors(page):
    """Returns the anchors that GitHub gives the headings of a page. A repeated heading gets -1, -2 and so on."""
    headings = re.findall(r"^#+ +(.*?) *$", prose(page), re.MULTILINE)
    counts = collections.Counter(re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings)
    return {f"{name}-{repeat}" if repeat else name for name, count in counts.items() for repeat in range(count)}


def link_problems(page):
    text = re.sub(r"`[^`]*`", "code", prose(page))
    for target in re.findall(r"!\[\s*\]\(([^)\s]*)", text):
        yield f"{page}: the picture {target} has no alt text"
    for target in re.findall(r"\]\(([^)\s]*)", text):
        url = urllib.parse.urlsplit(target)
        if url.scheme:
            continue
        path = page.parent / urllib.parse.unquote(url.path) if url.path else page
        if not path.exists():
            yield f"{page}: the link {target} leads to no file"
        elif url.fragment and path.suffix == ".md" and url.fragment not in anchors(path):
            yield f"{page}: the link {target} leads to no heading"


def catalogue_problems(kind):
    """Compares the ids in one section of the catalogue with the files in assets/. `kind` names both."""
    # A name with a second dot, such as walkthrough.de.json, is a translation.
    shipped = {path.stem for path in pathlib.Path("assets", kind).glob("*.json") if "." not in path.stem}
    section = prose(CATALOGUE).partition(f"\n## {kind.capitalize()}\n")[2].partition("\n## ")[0]
    listed = collections.Counter(re.findall(r"^\|[^|]*\| `([^`]*)` \|", section, re.MULTILINE))
    for name in sorted(shipped - listed.keys()):
        yield f"{CATALOGUE}: there is no row for assets/{kind}/{name}.json"
    for name, count in listed.items():
        if name not in shipped:
            yield f"{CATALOGUE}: assets/{kind}/{name}.json is listed, but does not exist"
        elif count > 1:
            yield f"{CATALOGUE}: assets/{kind}/{name}.json is listed {count} times"
    if not re.search(rf"\b{len(shipped)}\s+{kind}\b", prose(README)):
        yield f'{README}: expected it to say "{len(shipped)} {kind}"'


def guide_problems():
    """In a guide, bold text is the name of a control, a card or a chapter."""
    assets = "".join(path.read_text(encoding="utf-8") for path in pathlib.Path("assets").rglob("*.json"))
    first_links = re.findall(r"\]\((docs/[^)]*\.md)", prose(README))[:len(GUIDES)]
    for guide in GUIDES:
        words = prose(guide).split()
        if len(words) > MAX_GUIDE_WORDS:
            yield f"{guide}: it has {len(words)} words, expected at most {MAX_GUIDE_WORDS}"
        for name in re.findall(r"\*\*(.*?)\*\*", " ".join(words)):
            if f'"{name}"' not in assets:
                yield f"{guide}: nothing on the screen is called {name}"
        if guide.as_posix() not in first_links:
            yield f"{README}: expected a link to {guide} before those to the reference"


def main():
    problems = [*catalogue_problems("lessons"), *catalogue_problems("scenarios"), *guide_problems()]
    for page in [*PAGES, RELEASED_LINKS]:
        problems += link_problems(page)
    print(*problems, f"manual: {len(problems)} problems in {len(PAGES)} pages", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
