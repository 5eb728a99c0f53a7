"""Finds the nodes of a plan that have read too many rows. It counts rows, so a busy machine makes no difference."""

import json
import re
from typing import NamedTuple

HISTORY = {"access_requests", "sync_jobs", "secret_wraps", "approvals", "audit_events"}
ACCESS = {"user_roles", "group_roles", "scim_members", "user_identities"}
# Of a watched table, by one node in all its loops.
MAX_READ = 10_000
# Of any table or join.
MAX_DISCARDED = 100_000
# auto_explain indents every further line of an entry with a tab.
ENTRY = re.compile(rb" plan:\n(\t\{\n.*?\n\t\})\n", re.DOTALL)


class Finding(NamedTuple):
    statement: str
    # The type of the node, if it reads no table.
    table: str
    rows: int


class Excuse(NamedTuple):
    # A part of the statement, with single spaces. ^ stands for its beginning, and $ for its end.
    statement: str
    # Separated by commas.
    tables: str
    reason: str
    # The default is enough to read any table once, but not once for each row of another.
    max_rows: int = 100_000

    def covers(self, finding):
        return self.statement in f"^{finding.statement}$" and finding.table in self.tables.split(", ") and finding.rows <= self.max_rows


def plans_in(log):
    """Returns the complete plans in these bytes of PostgreSQL's log, and the bytes behind them."""
    entries = list(ENTRY.finditer(log))
    return [json.loads(entry[1]) for entry in entries], log[entries[-1].end():] if entries else log


def findings_of(plan):
    statement = re.sub(r"^PREPARE \w+ AS ", "", " ".join(plan["Query Text"].split()))

    def visit(node, outer_table):
        kind = node["Node Type"]
        # The scan of an index for a bitmap does not name its table.
        table = node.get("Relation Name", outer_table if kind.startswith("Bitmap") else kind)
        discarded = round(sum(rows for name, rows in node.items() if name.startswith("Rows Removed by")) * node["Actual Loops"])
        read = round(node["Actual Rows"] * node["Actual Loops"]) + discarded
        if discarded > MAX_DISCARDED or table in HISTORY | ACCESS and read > MAX_READ:
            yield Finding(statement, table, read)
        for inner in node.get("Plans", []):
            yield from visit(inner, table)

    return list(visit(plan["Plan"], None))
