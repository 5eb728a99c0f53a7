#!/usr/bin/env python3
"""Types the recipes of docs/secrets.md, and checks what it claims."""

import unittest

from daily_use import DailyUse
from manual_pages import recipes_of


class Secrets(DailyUse):
    def test_documented_commands_work(self):
        self.open_shop()
        self.follow(recipes_of("secrets", "Discovery")[0])
        self.look_up_keys("shop/db")
        self.follow_section("secrets", "Find a secret", "dora")
        self.follow(*recipes_of("secrets", "Keys"), "dora", exit_code=1)
        self.assertEqual(self.sbctl_json("ada", "request", "list"), [])
        self.reveal("shop/db")
        self.follow_section("secrets", "History")

        self.protect_production()
        self.change("shop/prod/kafka", "--generate", "A")
        self.follow_section("secrets", "Due dates")
        self.assertIn("[Production]", self.type("sbctl request list"))

        find, acknowledge, ignore = recipes_of("secrets", "Outside changes")
        self.follow(ignore)
        for name in ("db", "tls"):
            self.put(f"shop/prod/{name}", {"A": "2"})
        self.discover()
        self.assertNotIn("shop/prod/tls", self.follow(find))
        self.follow(acknowledge)
        self.assertNotIn("shop/prod/db", self.type(find.commands))

        self.follow_section("secrets", "Change the schedule")
        self.assertRegex(self.type("sbctl store list"), "vault +eu +1 +8 +kv +6 h")


if __name__ == "__main__":
    unittest.main(verbosity=2)
