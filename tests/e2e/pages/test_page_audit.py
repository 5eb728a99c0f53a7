#!/usr/bin/env python3
"""Types the recipes of docs/audit.md, and checks what they claim."""

import datetime
import json
import re
import unittest

from daily_use import DailyUse
from manual_pages import recipes_of, section_of


class Audit(DailyUse):
    def test_documented_commands_work(self):
        self.open_site(dora="developer", ben="approver", ana="auditor")
        self.add_store({"shop/db": {"PASSWORD": "old"}, "shop/prod/db": {"USER": "shop", "PASSWORD": "old"}}, "vault", "eu")
        self.protect_production()
        self.reveal("shop/db")
        self.carry_out(self.change("shop/prod/db", "--value-stdin", "USER", typed="typed"))
        self.carry_out(self.change("shop/prod/db", "--generate", "USER"))
        self.reveal("shop/prod/db")
        waiting = self.change("shop/prod/db", "--generate", "PASSWORD")
        self.follow_section("audit", "Audit", "ana")
        self.assertIn(waiting[:8], self.follow(*recipes_of("audit", "Known values"), "ana", exit_code=1))

        for command in re.findall(r"(?m)^\| .*\? \| `(.*?)`", section_of("audit", "Common questions")):
            self.type(command.replace(":ID", f":{waiting}").replace("ID", waiting), "ana")

        today = datetime.date.today()
        self.replaced = {"2026-07-01": str(today - datetime.timedelta(2)), "2026-10-01": str(today + datetime.timedelta(2))}
        # The page's line stands for the only one: the other read was outside production.
        self.assertEqual(self.follow_section("audit", "Reports", "ana").count("dora@example.org"), 1)
        self.assertIn("shop/prod approvers", [row["role"] for row in self.rows_of("access.csv")])
        self.assertEqual([row["secret"] for row in self.rows_of("requests.csv")], ["shop/prod/db"] * 4)
        self.assertEqual([row["type"] for row in self.rows_of("requests.csv") if row["revealed_at"]], ["read"])

        self.follow_section("audit", "Export", "ana")
        self.sbctl("ben", "reject", waiting, "--reason", "Not today", "--yes")
        # This export waits for events that are held back.
        whole = [json.loads(line) for line in self.sbctl("ana", "audit", "export").splitlines()]
        # The cursor survives log rotation, and a run without new events.
        for _ in range(3):
            self.type("cat audit.ndjson >> rotated.ndjson; : > audit.ndjson")
            self.follow(recipes_of("audit", "Export")[1], "ana")
        with open(f"{self.desk}/rotated.ndjson", encoding="utf-8") as file:
            exported = [json.loads(line) for line in file]
        self.assertEqual(exported[:len(whole)], whole)
        self.assertEqual(len({event["id"] for event in exported}), len(exported))
        self.follow(recipes_of("audit", "Keep a copy")[0], "ana")


if __name__ == "__main__":
    unittest.main(verbosity=2)
