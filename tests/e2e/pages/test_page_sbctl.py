#!/usr/bin/env python3
"""Types the recipes of docs/sbctl.md and the first ones of docs/approving.md, and checks what they claim."""

import unittest

from daily_use import VALUE, DailyUse, entering
from manual_pages import PASSWORD, recipes_of


class Sbctl(DailyUse):
    def test_documented_commands_work(self):
        self.open_site(dora="developer", ben="approver")
        self.add_store({path: {"PASSWORD": "old"} for path in ("shop/db", "shop/stripe", "shop/prod/db", "app/db")}, "vault", "eu")
        self.protect_production()
        login, daily = recipes_of("sbctl", "Everyday commands")
        self.replaced["https://broker.example.org"] = self.url
        self.follow(login, typed_answers=[("assword", PASSWORD)])

        find, show, change, read, run = daily.commands.splitlines()
        reason = ("Reason (your team may see it): ", "rotation")
        self.assertIn("shop/stripe", self.type(find, "dora"))
        self.look_up_keys("shop/db")
        self.assertIn("PASSWORD", self.type(show, "dora"))
        self.type(change, "dora", [*entering("PASSWORD"), reason])
        self.carry_out()
        self.assertIn(f"PASSWORD={VALUE}", self.type(read, "dora", [reason, self.approve_when_asked()]))
        self.type("printf '#!/bin/sh\\necho deployed with $PASSWORD' >deploy; chmod +x deploy")
        self.assertIn(f"deployed with {VALUE}", self.type(run, "dora", [reason, self.approve_when_asked()]))

        self.change("shop/prod/db", "--value-stdin", "PASSWORD", typed=VALUE)
        self.follow_section("approving", "Approving", "ben")

        (piped,) = recipes_of("sbctl", "Values")
        before = self.newest()
        self.type(f"generate-password() {{ printf half; false; }}\n{piped.commands}", "dora", exit_code=1)
        self.assertEqual(self.newest(), before)
        self.type(f"generate-password() {{ echo 'a $whole value'; }}\n{piped.commands}", "dora")
        self.carry_out()

        self.sbctl("dora", "request", "read", "vault", "app/db", "--reason", "deployment")
        self.replaced["d68d11b5"] = self.newest()
        self.carry_out()
        (load,) = recipes_of("sbctl", "Revealed values")
        self.assertIn("a $whole value\n", self.type(f"{load.commands}printenv PASSWORD", "dora"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
