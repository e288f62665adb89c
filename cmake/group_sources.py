#!/usr/bin/env python3
"""group_sources.py ROOT OUT MAX_LINES [EDITED…], with lines "TARGET;FILE;FILE…" as input

Compiling spends most of its time on templates that every source instantiates again. So neighbouring folders of a target are compiled
as one file in OUT, up to MAX_LINES lines. This writes these files, and prints the CMake commands that add them to the targets. The
EDITED sources are compiled alone.

Grouping changes what a source means in one way only: it sees the overloads in headers that others of its group include. `./dev release`
compiles without groups. Two sources share a group only if no private name of one occurs in the other, nor in a header that only the
other includes. A test declares nothing for other files, so it gets a namespace of its own instead.
"""

import functools
import os
import pathlib
import re
import sys

NOT_CODE = re.compile(r'//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])+\'', re.DOTALL)
INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
DIRECTIVE = re.compile(r"^(?:\s*#|RAFTARIUM_ABI_).*$", re.MULTILINE)
NAME = re.compile(r"[A-Za-z_]\w*")
# Types and constants wherever they stand, functions where they are called: a variable may have the name of another file's function.
NAME_THAT_COUNTS = re.compile(r"(?<![\w.])(?<!->)(?:k?[A-Z]\w*|[a-z_]\w*(?=\())")
MEMBER_OF_TYPE = re.compile(r"\b([A-Z]\w*)(?:::\w+)+")
USING = re.compile(r"\busing ([\w:]+);")
ALIAS = re.compile(r"^using (\w+) = (.*);", re.MULTILINE)
PRIVATE = re.compile(r"(using|static|constexpr|namespace)\b|const\b[^(=]*(=|$)")
BRACE_OR_END = re.compile(r"[{};]")
BRACE = re.compile(r"[{}]")
IN_BRACKETS = re.compile(r"<[^<>]*>|\[[^\[\]]*\]")
TYPE = re.compile(r"\b(?:struct|class|enum class|enum|union|concept|using) (\w+)")
NAMED_NAMESPACE = re.compile(r"^namespace [\w:]+ \{", re.MULTILINE)


class Source:
    def __init__(self, root, path, build):
        self.path = path
        self.line_marker = f'#line 1 "{os.path.relpath(path, build)}"\n'  # relative, so that the compiler cache serves every checkout
        self.text = pathlib.Path(path).read_text(encoding="utf-8").rstrip("\n") + "\n"
        self.lines = self.text.count("\n")
        code = DIRECTIVE.sub("", NOT_CODE.sub(" ", self.text))
        declarations = find_declarations(code)
        self.private_names = {name for name, is_private in declarations.items() if is_private}
        self.using = {name.split("::")[-1]: name for name in USING.findall(code)}
        self.aliases = set(ALIAS.findall(code))
        self.headers = headers_of(root, self.text)
        known = set(declarations).union(*(names_in(root, header) for header in self.headers))
        code = MEMBER_OF_TYPE.sub(r"\1 ", code)
        self.names = set(NAME_THAT_COUNTS.findall(code)) | known.intersection(NAME.findall(code))
        # Macros reach beyond a namespace, and an operator is used without its name.
        self.stands_alone = "operator" in self.private_names or re.search(r"^#(?!include\b)", self.text, re.MULTILINE)
        self.is_test = path.endswith("_test.cpp")

    def fits(self, other, root):
        if self.stands_alone or other.stands_alone or self.is_test != other.is_test:
            return False
        return self.is_test or (self.leaves_alone(other, root) and other.leaves_alone(self, root))

    def leaves_alone(self, other, root):
        """Whether no private name of this source means something else in the other, or in headers that only the other includes."""
        repeated = {name for name, _ in self.aliases & other.aliases}  # C++ allows that
        if (self.private_names - repeated) & other.names or \
                any(name in other.private_names or other.using.get(name, meant) != meant for name, meant in self.using.items()):
            return False
        private = self.private_names.union(self.using)
        return all(private.isdisjoint(names_in(root, header)) for header in other.headers - self.headers)


def find_declarations(code):
    """The names that code declares outside of functions and types, and whether only this file can use them."""
    names = {}
    nameless = []  # for each open namespace, whether it has no name
    position = 0
    while found := BRACE_OR_END.search(code, position):
        head = code[position:found.start()].strip()
        position = found.end()
        if found.group() == "}":
            nameless = nameless[:-1]
        elif found.group() == "{" and re.match(r"(inline )?namespace\b", head):
            nameless.append(head == "namespace")
        else:
            if not USING.match(head + ";") and not re.match(r"using (enum|namespace) ", head):
                names |= {name: any(nameless) or bool(PRIVATE.match(head)) for name in declared_name(head)}
            if found.group() == "{":
                position = after_body(code, position)
    return names


def declared_name(head):
    while (shorter := IN_BRACKETS.sub("", head)) != head:
        head = shorter
    head = re.split(r"[(=]", head)[0]
    found = TYPE.search(head)
    names = found.groups() if found else re.findall(r"(?:^|[ *&])([A-Za-z_]\w*)\s*$", head)
    return set(names) - {"static_assert"}


def after_body(code, position):
    depth = 1
    while depth > 0 and (found := BRACE.search(code, position)):
        depth += 1 if found.group() == "{" else -1
        position = found.end()
    return position


@functools.cache
def names_in(root, header):
    code = (root / header).read_text(encoding="utf-8")
    return frozenset(find_declarations(DIRECTIVE.sub("", NOT_CODE.sub(" ", code))))


@functools.cache
def headers_of(root, text):
    """The headers of this repository that a text includes, directly or not."""
    headers = set()
    for header in INCLUDE.findall(text):
        if (root / header).is_file():  # others are generated
            headers |= {header} | headers_of(root, (root / header).read_text(encoding="utf-8"))
    return frozenset(headers)


def batches_of(sources, max_lines):
    """Lists of sources, by the name of their first. They hold whole folders, so that an edit rarely moves a source to another."""
    batches, batch = {}, []
    for folder in sorted({os.path.dirname(source.path) for source in sources}):
        added = [source for source in sources if os.path.dirname(source.path) == folder]
        if not batch or sum(source.lines for source in batch + added) > max_lines:
            batch = batches[f"{os.path.basename(folder)}_{pathlib.Path(added[0].path).stem}"] = []
        batch += added
    return batches


def groups_of(sources, root):
    groups = []
    for source in sources:
        group = next((group for group in groups if all(source.fits(other, root) for other in group)), [])
        if not group:
            groups.append(group)
        group.append(source)
    return groups


def text_in_group(source, number):
    """A test gets a namespace of its own, inside of each that has a name. Its includes stay outside."""
    if not source.is_test:
        return source.line_marker + source.text
    includes = source.line_marker + re.sub(r"^(?!#include).*$", "", source.text, flags=re.MULTILINE)
    rest = re.sub(r"^#include.*$", "", source.text, flags=re.MULTILINE)
    own = f"namespace source_{number} {{"
    if not NAMED_NAMESPACE.search(rest):
        return f"{includes}{own}\n{source.line_marker}{rest}}}\n"
    rest = NAMED_NAMESPACE.sub(rf"\g<0> {own}", rest)
    rest = re.sub(r"^} // namespace \w", r"} \g<0>", rest, flags=re.MULTILINE)
    return includes + source.line_marker + rest


def main(root, out, max_lines, *edited):
    root, out = pathlib.Path(root), pathlib.Path(out)
    out.mkdir(exist_ok=True)
    written = set()
    for line in sys.stdin.read().splitlines():
        target, *paths = line.split(";")
        compiled = [path for path in paths if path in edited]
        for name, batch in batches_of([Source(root, path, out.parent) for path in paths], int(max_lines)).items():
            for number, group in enumerate(groups_of([source for source in batch if source.path not in edited], root), 1):
                if len(group) > 1:
                    written.add(file := out / f"{target}-{name}-{number}.cpp")
                    text = "".join(text_in_group(source, index) for index, source in enumerate(group))
                    if not file.exists() or file.read_text(encoding="utf-8") != text:  # or it would be compiled again
                        file.write_text(text, encoding="utf-8")
                compiled.append(file.as_posix() if len(group) > 1 else group[0].path)
        print(*(f'target_sources({target} PRIVATE "{path}")' for path in compiled), sep="\n")
    for file in set(out.glob("*.cpp")) - written:
        file.unlink()


if __name__ == "__main__":
    main(*sys.argv[1:])
