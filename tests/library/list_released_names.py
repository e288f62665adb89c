#!/usr/bin/env python3
"""Prints the headers and public names of a copy of the library, for released_names.cpp.

No test runs this script, because the list is closed. It was generated on Debian 12, with python3-clang 14:

    mkdir release && git archive 01c05ddb raft include | tar -x -C release
    tests/library/list_released_names.py release > tests/library/released/names.inc
"""
import os
import re
import sys
from pathlib import Path

from clang.cindex import AccessSpecifier, AvailabilityKind, CursorKind, Index, TypeKind

CLASSES = (CursorKind.STRUCT_DECL, CursorKind.CLASS_DECL, CursorKind.CLASS_TEMPLATE)
TYPES = (*CLASSES, CursorKind.ENUM_DECL, CursorKind.TYPE_ALIAS_DECL)
TEMPLATE_PARAMETERS = (CursorKind.TEMPLATE_TYPE_PARAMETER, CursorKind.TEMPLATE_NON_TYPE_PARAMETER)

# The members of a class template are checked on one instance, which has this argument.
TEMPLATE_ARGUMENTS = {"Bounded": "int", "DrawCounts": "1", "Interner": "int", "Keyword": "int", "NodeOrLeader": "int",
                      "SharedList": "int"}


def children(cursor, *kinds):
    return [child for child in cursor.get_children() if child.kind in kinds]


def tokens(cursor):
    return [token.spelling for token in cursor.get_tokens()]


def is_public(cursor):
    return cursor.access_specifier not in (AccessSpecifier.PRIVATE, AccessSpecifier.PROTECTED)


class Scope:
    """A namespace or a class. The list is compiled inside the namespaces, but outside the classes."""

    def __init__(self, namespace, class_name="", replacements=None):
        self.namespace = namespace
        self.class_name = class_name
        self.replacements = replacements or {}  # for names that are visible only inside the class

    def qualify(self, name):
        return f"{self.class_name}::{name}" if self.class_name else name

    def spell(self, clang_type):
        text = clang_type.spelling.replace("raftarium_abi::", "")
        text = re.sub(r"(?<![\w:])\w+", lambda word: self.replacements.get(word[0], word[0]), text)
        for template, argument in TEMPLATE_ARGUMENTS.items():
            text = text.replace(f"{template}::", f"{template}<{argument}>::")
        return re.sub(rf"(?<![\w:]){self.namespace}::", "", text)

    def enter(self, record):
        inner = Scope(self.namespace, self.spell(record.type) or self.qualify(record.spelling), dict(self.replacements))
        for parameter in children(record, *TEMPLATE_PARAMETERS):
            argument = TEMPLATE_ARGUMENTS[record.spelling]
            inner.class_name += f"<{argument}>"
            inner.replacements[parameter.spelling] = argument
        for member in children(record, *TYPES, CursorKind.VAR_DECL):
            inner.replacements[member.spelling] = inner.qualify(member.spelling)
        return inner


def list_function(function, scope):
    name = function.spelling
    parameters = children(function, CursorKind.PARM_DECL)
    types = [scope.spell(parameter.type) for parameter in parameters]
    required_count = sum("=" not in tokens(parameter) for parameter in parameters)
    arguments = [f"value<{parameter_type}>()" for parameter_type in types]

    if function.kind == CursorKind.CONSTRUCTOR:
        if function.semantic_parent.is_abstract_record():
            return
        for count in sorted({required_count, len(types)}):
            yield f"CONSTRUCTOR({', '.join([scope.class_name, *types[:count]])})"
        if required_count == 1 and function.is_converting_constructor():
            yield f"CONVERSION({types[0]}, {scope.class_name})"
        return

    if function.kind == CursorKind.FUNCTION_DECL and scope.class_name:
        # A friend has no address, because only argument-dependent lookup finds it.
        yield f"CALL({name}({', '.join(arguments)}))"
        return

    is_method = scope.class_name and not function.is_static_method()
    callee = f"value<{scope.class_name} &>().{name}" if is_method else scope.qualify(name)
    all_tokens = tokens(function)
    if "auto" in all_tokens[:all_tokens.index("(")]:
        # A deduced type may differ between standard libraries.
        yield f"CALL({callee}({', '.join(arguments)}))"
    elif is_method:
        yield f"METHOD({scope.class_name}, {name}, {scope.spell(function.type)})"
    else:
        yield f"FUNCTION({callee}, {scope.spell(function.type)})"
    if required_count < len(arguments):
        yield f"CALL({callee}({', '.join(arguments[:required_count])}))"


def list_fields(record, scope):
    fields = children(record, CursorKind.FIELD_DECL)
    has_constructor_or_base = children(record, CursorKind.CONSTRUCTOR, CursorKind.CXX_BASE_SPECIFIER)
    is_aggregate = fields and all(map(is_public, fields)) and not has_constructor_or_base
    has_offsets = all(field.type.kind != TypeKind.LVALUEREFERENCE for field in fields)
    previous = None
    for field in filter(is_public, fields):
        if is_aggregate and has_offsets and previous:
            yield f"NEXT_FIELD({scope.class_name}, {previous}, {field.spelling}, {scope.spell(field.type)})"
        else:
            yield f"FIELD({scope.class_name}, {field.spelling}, {scope.spell(field.type)})"
        previous = field.spelling
    if is_aggregate:
        yield f"AGGREGATE({scope.class_name}, {', '.join(scope.spell(field.type) for field in fields)})"


def list_class(record, outer):
    scope = outer.enter(record)
    yield f"TYPE({scope.class_name})"
    yield from list_fields(record, scope)
    for member in record.get_children():
        if member.kind == CursorKind.FRIEND_DECL:
            for function in children(member, CursorKind.FUNCTION_DECL):
                yield from list_function(function, scope)
        elif is_public(member):
            yield from list_declaration(member, scope)


def list_enum(enum, scope):
    name = scope.qualify(enum.spelling).removesuffix("::")  # an enum may be anonymous
    for enumerator in children(enum, CursorKind.ENUM_CONSTANT_DECL):
        number = enumerator.enum_value
        if enum.enum_type.get_canonical().kind == TypeKind.UCHAR:
            number %= 256  # libclang takes std::uint8_t for a signed type
        yield f"ENUMERATOR({name}::{enumerator.spelling}, {number})"


def describe_constant(constant, scope):
    name = scope.qualify(constant.spelling)
    canonical = constant.type.get_canonical()
    if canonical.spelling.startswith("const std::array<"):
        element = scope.spell(canonical.get_template_argument_type(0)).replace("basic_string_view<char>", "string_view")
        return f"TABLE({name}, {element})"
    return f"CONSTANT({name}, {scope.spell(constant.type)})"


def list_template(template, scope):
    if template.spelling.startswith("<deduction guide") or template.spelling in ("", scope.class_name):
        return  # these and constructors have no name
    if scope.class_name:
        yield f"MEMBER_NAME({scope.class_name}, {template.spelling})"
    else:
        yield f"NAME({scope.namespace}::{template.spelling})"


def list_declaration(cursor, scope):
    name = scope.qualify(cursor.spelling)
    if cursor.availability == AvailabilityKind.NOT_AVAILABLE:  # deleted
        return
    match cursor.kind:
        case CursorKind.CLASS_TEMPLATE if cursor.spelling not in TEMPLATE_ARGUMENTS:
            yield from list_template(cursor, scope)
        case CursorKind.FUNCTION_TEMPLATE | CursorKind.UNEXPOSED_DECL:  # the latter are concepts and variable templates
            yield from list_template(cursor, scope)
        case kind if kind in CLASSES and cursor.is_definition():
            yield from list_class(cursor, scope)
        case CursorKind.FUNCTION_DECL | CursorKind.CXX_METHOD | CursorKind.CONVERSION_FUNCTION | CursorKind.CONSTRUCTOR:
            yield from list_function(cursor, scope)
        case CursorKind.CXX_BASE_SPECIFIER:
            yield f"CONVERSION({scope.class_name} *, {scope.spell(cursor.type)} *)"
        case CursorKind.ENUM_DECL:
            yield from list_enum(cursor, scope)
        case CursorKind.TYPE_ALIAS_DECL:
            yield f"ALIAS({name}, {scope.spell(cursor.underlying_typedef_type)})"
        case CursorKind.USING_DECLARATION:
            yield f"NAME({scope.namespace}::{name})"
        case CursorKind.VAR_DECL:
            yield describe_constant(cursor, scope)


def list_namespace(namespace, name):
    for cursor in namespace.get_children():
        if cursor.kind != CursorKind.NAMESPACE:
            # A member that is defined outside its class is listed with the class.
            if cursor.semantic_parent is None or cursor.semantic_parent.kind not in CLASSES:
                yield from list_declaration(cursor, Scope(name))
        elif cursor.spelling == "raftarium_abi":
            yield from list_namespace(cursor, name)
        elif cursor.spelling != "detail":
            yield f"namespace {cursor.spelling} {{"
            yield from list_namespace(cursor, f"{name}::{cursor.spelling}")
            yield "}"


def main():
    os.chdir(sys.argv[1])
    headers = sorted(Path().glob("**/*.h"))
    source = "".join(f'#include "{header}"\n' for header in headers)
    unit = Index.create().parse("all.cpp", ["-std=c++20", "-I.", "-Iinclude"], [("all.cpp", source)])
    if unit.diagnostics:
        sys.exit(str(unit.diagnostics[0]))

    # Each header comes after those that it includes, so a name cannot move to a later header unnoticed.
    lines_by_header = {}
    for namespace in children(unit.cursor, CursorKind.NAMESPACE):
        header = Path(namespace.location.file.name)
        if header in headers and (lines := list(list_namespace(namespace, namespace.spelling))):
            lines_by_header.setdefault(header, []).extend([f"namespace {namespace.spelling} {{", *lines, "}"])
    for header in headers:
        lines_by_header.setdefault(header, [])

    print("// The released headers and names, generated by ../list_released_names.py. This list must not be edited.")
    print("// ../released_names.cpp explains the notation.")
    for header, lines in lines_by_header.items():
        print(f'\n#include "{str(header).removeprefix("include/")}"', *lines, sep="\n")


if __name__ == "__main__":
    main()
