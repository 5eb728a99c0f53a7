"""Converts the SQL statements of one call from PostgreSQL's log to a script for pgbench.

The baseline then runs the same SQL as the server, also after the server's SQL changes.
"""

import re

ENTRY = re.compile(r"^\S+ \S+ \S+ \[(?P<pid>\d+)\] (?P<kind>LOG|DETAIL):  (?P<text>.*)", re.S)
STATEMENT = re.compile(r"^statement: (?P<sql>.*)", re.S)
EXECUTED = re.compile(r"^EXECUTE \w+(?: \((?P<values>.*)\))?$", re.S)
PREPARED = re.compile(r"^prepare: PREPARE \w+ AS (?P<sql>.*)", re.S)
SETTING = re.compile(r"^SET (?!LOCAL)")
VALUE = re.compile(r"'(?:[^']|'')*'|[^', ]+")


def entries(log):
    """Returns [pid, kind, text] of each log entry. Continuation lines belong to the previous entry."""
    found = []
    for line in log.splitlines():
        match = ENTRY.match(line)
        if match:
            found.append([match["pid"], match["kind"], match["text"]])
        elif found:
            found[-1][2] += "\n" + line
    return found


def statements(log, needle):
    """Returns the statements of all connections that mention `needle`, in order, with their parameters inserted."""
    by_connection: dict[str, list[str]] = {}
    for pid, kind, text in entries(log):
        mine = by_connection.setdefault(pid, [])
        statement = STATEMENT.match(text)
        prepared = PREPARED.match(text)
        if kind == "LOG" and statement and not statement["sql"].startswith("PREPARE"):
            mine.append(statement["sql"])
        elif kind == "DETAIL" and prepared:
            # The text of the statement follows its execution.
            executed = EXECUTED.match(mine[-1])
            if not executed:
                raise SystemExit(f"PostgreSQL's log has a prepared statement without EXECUTE: {prepared['sql']}")
            values = VALUE.findall(executed["values"] or "")
            mine[-1] = re.sub(r"\$(\d+)", lambda one: values[int(one[1]) - 1], prepared["sql"])
    found = []
    for mine in by_connection.values():
        # A new connection sends its settings first.
        first = max((at + 1 for at, sql in enumerate(mine) if SETTING.match(sql)), default=0)
        if any(needle in sql for sql in mine):
            found += mine[first:]
    if not found:
        raise SystemExit(f"nothing in PostgreSQL's log mentions {needle}")
    return found


def script(found, variables=None):
    """Returns the statements in the form for pgbench. `variables` maps literals that change per run."""
    lines = []
    for sql in found:
        one = " ".join(sql.split()).rstrip(";")
        # pgbench would read a colon before a letter or digit as a variable.
        one = re.sub(r'(?<=["\w]):(?=[\w])', ": ", one)
        for literal, variable in (variables or {}).items():
            one = one.replace(f"'{literal}'", f":{variable}")
        lines.append(one)
    return lines
