"""run_listing.py < STEPS: runs the listing on the steps of the engine, and reports the first difference of each run.

listing_in_python_test.cpp writes the steps, one JSON object per line. This script knows Python and the names of the
listing's variables, but nothing about Raft.
"""

import ast
import json
import sys
import types

OPERATORS = {ast.Lt: "<", ast.Gt: ">", ast.LtE: "<=", ast.GtE: ">=", ast.Eq: "==", ast.NotEq: "!=", ast.NotIn: "not in",
             ast.Or: "or", ast.And: "and"}
MAX_REPORTS = 10


def printed(value):
    return f"({', '.join(map(printed, value))})" if isinstance(value, tuple) else str(value)


def compiled(expression):
    return compile(ast.Expression(expression), "<condition>", "eval")


def parts_of(test):
    """Returns the operands of a condition as code, with the operators between them as text."""
    if isinstance(test, ast.BoolOp):
        left, right = test.values
        return [*parts_of(left), OPERATORS[type(test.op)], *parts_of(right)]
    if isinstance(test, ast.Compare):
        return [compiled(test.left), OPERATORS[type(test.ops[0])], compiled(test.comparators[0])]
    return []


class Program:
    """A variant of the listing. The statements of its class Node are numbered in the order of the file."""

    def __init__(self, number, text, first_rows):
        self.name = f"listing_{number}"
        self.module = sys.modules[self.name] = types.ModuleType(self.name)
        exec(compile(text, self.name, "exec"), vars(self.module))
        node = next(item for item in ast.parse(text).body if isinstance(item, ast.ClassDef) and item.name == "Node")
        statements = sorted((item for item in ast.walk(node) if isinstance(item, ast.stmt) and item is not node),
                            key=lambda item: item.lineno)
        self.rows = [text.splitlines()[statement.lineno - 1] for statement in statements]
        assert self.rows == first_rows, "the program and Python divide the class into different statements"
        self.statement_at = {}
        self.conditions = {}
        for number, statement in enumerate(statements):
            last_row = statement.lineno if hasattr(statement, "body") else statement.end_lineno
            self.statement_at.update({row: number for row in range(statement.lineno, last_row + 1)})
            if isinstance(statement, (ast.If, ast.While)):
                self.conditions[number] = compiled(statement.test), parts_of(statement.test)

    def trace(self, call):
        """Returns the result of the call, and [statement, result, values] for each statement that it has run."""
        executed = {}

        def on_event(frame, event, _):
            if frame.f_code.co_filename != self.name or frame.f_lineno not in self.statement_at:
                return None
            number = self.statement_at[frame.f_lineno]
            entry = executed.setdefault(number, [number, None, ""])
            if event == "line" and number in self.conditions and entry[1] is not True:
                test, parts = self.conditions[number]
                scopes = frame.f_globals, frame.f_locals
                entry[1] = bool(eval(test, *scopes))
                entry[2] = " ".join(part if isinstance(part, str) else printed(eval(part, *scopes)) for part in parts)
            return on_event

        sys.settrace(on_event)
        try:
            return call(), sorted(executed.values())
        finally:
            sys.settrace(None)

    def log_of(self, entries):
        return self.module.Log(self.module.Entry(*entry) for entry in entries)

    def disk_of(self, fields):
        return self.module.Disk(fields["currentTerm"], fields["votedFor"], self.log_of(fields["log"]))

    def message_of(self, fields):
        kind = getattr(self.module, fields["type"])
        message = kind(**{name: fields[name] for name in kind.__dataclass_fields__})
        message.term = fields["term"]
        if "entries" in fields:
            message.entries = self.log_of(fields["entries"]).entries
        return message


class Io:
    def __init__(self, disk):
        self.disk, self.node = disk, None
        self.clear()

    def clear(self):
        self.sent, self.applied, self.resets_timer = [], [], False

    def send(self, peer, message):
        self.sent.append({"to": peer, "type": type(message).__name__, "term": self.node.currentTerm, **vars(message)})

    def apply(self, command):
        self.applied.append(command)

    def reset_election_timer(self):
        self.resets_timer = True


def plain(value):
    """Returns the value as it would come back from JSON."""
    if isinstance(value, set):
        return sorted(value)
    if isinstance(value, (list, tuple)):
        return [plain(item) for item in value]
    return plain(value.entries) if hasattr(value, "entries") else value


def loaded_node(program, step):
    """Returns a node in the state that the engine had before the step."""
    io = Io(program.disk_of(step["disk_before"]))
    io.node = program.module.Node(step["node"], step["peers"], io)
    vars(io.node).update(step["before"])
    io.node.log = program.log_of(io.node.log)
    if isinstance(step["before"].get("votes"), list):
        io.node.votes = set(io.node.votes)
    return io.node


def differences(program, nodes, step):
    name, handler = step["node"], step["handler"]
    if handler == "__init__":
        io = Io(program.disk_of(step["disk"]))
        io.node, lines = program.trace(lambda: program.module.Node(name, step["peers"], io))
        nodes[name] = io.node
    else:
        if "before" in step:
            nodes[name] = loaded_node(program, step)
        io = nodes[name].io
        io.clear()
        arguments = [program.message_of(item) if isinstance(item, dict) else item for item in step["arguments"]]
        reply, lines = program.trace(lambda: getattr(io.node, handler)(*arguments))
        if reply is not None:
            io.send(step["from"], reply)

    if lines != step["lines"]:
        for side, own, other in ("Python", lines, step["lines"]), ("the tab", step["lines"], lines):
            yield from (f"only {side}: {program.rows[line[0]].strip()} {line[1:]}" for line in own if line not in other)
    for holder, expected in (io.node, step["after"]), (io.disk, step["disk"]), (io, step["effects"]):
        for key, value in expected.items():
            if plain(getattr(holder, key)) != value:
                yield f"{type(holder).__name__}.{key} is {plain(getattr(holder, key))}, but the engine has {value}"
    # The engine's replies have fields that only some variants of the listing have.
    sent = [{key: plain(value) for key, value in message.items()} for message in io.sent]
    if len(sent) != len(step["sent"]) or any(own != {key: other[key] for key in own}
                                             for own, other in zip(sent, step["sent"])):
        yield f"it sends {sent}, but the engine sends {step['sent']}"


def main():
    programs, nodes, run, failures = [], {}, None, 0
    for line in sys.stdin:
        record = json.loads(line)
        if "text" in record:
            programs.append(Program(len(programs), record["text"], record["rows"]))
        elif "run" in record:
            nodes, run = {}, record["run"]
        elif run is not None and failures < MAX_REPORTS:
            found = list(differences(programs[record["program"]], nodes, record))
            if found:
                print(f"{run}, {record['node']}.{record['handler']} at {record['at']} µs:", *found, sep="\n    ")
                run, failures = None, failures + 1
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
