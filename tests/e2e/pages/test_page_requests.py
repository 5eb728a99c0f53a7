#!/usr/bin/env python3
"""Types the recipes of docs/requests.md and its reference, and the last one of docs/approving.md, and checks what they claim."""

import base64
import subprocess
import unittest

from daily_use import VALUE, DailyUse, entering
from manual_pages import recipes_of


class Requests(DailyUse):
    def test_documented_commands_work(self):
        self.open_site(dora="developer", ben="approver", ana="")
        self.add_store({"shop/db": {"USER": "shop", "PASSWORD": "old", "OLD_PASSWORD": "older"}, "shop/pay": {"API_KEY": "test"},
                        "shop/old": {"A": "1"}, "dev/a": {"A": "1"}, "dev/b": {"A": "1"}}, "vault", "eu")
        for part in (self.change_and_read, self.copy, self.create_and_remove, self.delete_and_restore, self.correct_and_undo,
                     self.timed_access, self.several_at_once, self.binary_file, self.rejection, self.ask_a_colleague, self.change_later):
            part()

    def change_and_read(self):
        change, approve, watch = recipes_of("requests", "Change a value")
        self.look_up_keys("shop/db")
        self.follow(change, "dora", entering("PASSWORD"))
        self.follow(approve, "ben")
        self.follow(watch, "dora")
        self.assertEqual(self.stored("shop/db"), {"USER": "shop", "PASSWORD": VALUE, "OLD_PASSWORD": "older"})
        read, without_waiting = recipes_of("requests", "Read a value")
        self.follow(read, "dora", [self.approve_when_asked()])
        self.follow(without_waiting, "dora")
        self.type("sbctl request cancel 7c3d91e4", "dora")
        self.follow_section("reference/requests", "Redact a reason or comment")
        self.assertNotIn("rotation", self.type("sbctl show 1f0c9a77"))

    def copy(self):
        self.follow(*recipes_of("requests", "Copy values"), "dora", [self.approve_when_asked()])
        self.carry_out()
        self.assertEqual(self.stored("shop/replica"), {"USER": "shop", "PASSWORD": VALUE})

    def create_and_remove(self):
        self.follow_section("requests", "Create a secret", "dora")
        self.carry_out()
        self.assertEqual(list(self.stored("shop/cache")), ["PASSWORD"])
        self.carry_out(self.change("shop/cache", "--remove", "PASSWORD"))
        self.assertEqual(self.stored("shop/cache"), {})

        waiting = self.change("shop/cache", "--generate", "A")
        self.order_vault("eu", "delete-metadata", "kv/data/shop/cache")
        # Right after its own write, an agent takes a missing secret for a replica that's behind, and waits.
        subprocess.run(["psql", "-Xq", self.database_url, "-c", "UPDATE access_requests SET finished_at = finished_at - interval '3 minutes' "
                        "WHERE effective_ref = 'shop/cache'"], check=True)
        self.sbctl("ben", "approve", waiting)
        self.type(f"sbctl request watch {waiting}", "dora", exit_code=1)
        self.assertIn("shop/cache", self.type("sbctl secrets --status missing"))
        self.carry_out(self.change("shop/cache", "--generate", "A"))
        self.assertEqual(list(self.stored("shop/cache")), ["A"])

        self.follow_section("requests", "Remove keys", "dora")
        self.carry_out()
        self.assertEqual(self.stored("shop/db"), {"USER": "shop", "PASSWORD": VALUE})

    def delete_and_restore(self):
        delete, approve, undo = recipes_of("requests", "Delete a secret")
        self.follow(delete, "dora")
        self.follow(approve, "ben")
        self.sbctl("dora", "request", "watch", self.newest())
        self.assertIn("shop/old", self.type("sbctl secrets --status missing"))
        self.replaced = {undo.commands.split()[3]: self.newest(), **self.replaced}
        self.follow(undo, "dora")
        self.carry_out()
        self.assertEqual(self.stored("shop/old"), {"A": "1"})

    def correct_and_undo(self):
        before = self.stored("shop/db")
        self.replaced["1f0c9a77"] = self.change("shop/db", "--value-stdin", "PASSWORD", typed="typed-only-once")
        comment, correct = recipes_of("requests", "Comment on or correct a request")
        self.follow(comment, "ben")
        self.follow(correct, "dora")
        self.carry_out()
        self.assertEqual(self.stored("shop/db")["PASSWORD"], "typed-only-once")
        self.follow_section("requests", "Undo a change", "dora")
        self.carry_out()
        self.assertEqual(self.stored("shop/db"), before)

        # Nobody was warned of a value that is newer than the undo.
        change = self.change("shop/db", "--generate", "PASSWORD")
        self.carry_out(change)
        undo = f"sbctl request undo {change} --reason back"
        self.type(undo, "dora")
        self.put("shop/db", {**before, "PASSWORD": "newer"})
        self.sbctl("ben", "approve", self.newest(), "--yes")
        self.type(f"sbctl request watch {self.newest()}", "dora", exit_code=1)
        self.assertEqual(self.stored("shop/db")["PASSWORD"], "newer")
        self.type(f"{undo} --anyway", "dora")
        self.carry_out()
        self.assertEqual(self.stored("shop/db"), before)

    def timed_access(self):
        allow, ask, reveal, end = recipes_of("requests", "Timed access")
        self.put("shop/prod/db", {"PASSWORD": VALUE})
        self.discover()
        self.look_up_keys("shop/prod/db")
        self.protect_production()
        self.follow(allow)
        self.follow(ask, "dora", [self.approve_when_asked()])
        self.follow(reveal, "dora")
        self.put("shop/prod/db", {"PASSWORD": "of-that-moment"})
        self.assertIn("PASSWORD=of-that-moment", self.type(reveal.commands, "dora"))
        self.follow(end, "dora")
        self.type(f"! {reveal.commands}", "dora")

    def several_at_once(self):
        self.type("sbctl environment create shop dev --type dev; "
                  "sbctl environment set-targets shop/dev --target provider_type=vault,kv_mount=kv,secret_ref_prefix=dev/ --yes")
        self.replaced["741e50f4"], other = (self.change(secret, "--generate", "A") for secret in ("dev/a", "dev/b"))
        self.follow_section("approving", "Approve several requests at once", "ben")
        self.sbctl("dora", "request", "watch", other)

    def binary_file(self):
        keystore = bytes(range(256))
        with open(f"{self.desk}/keystore.p12", "wb") as file:
            file.write(keystore)
        self.put("shop/tls", {"KEYSTORE": "old"})
        self.discover()
        self.follow_section("reference/requests", "Binary files", "dora")
        self.carry_out()
        self.assertEqual(base64.b64decode(self.stored("shop/tls")["KEYSTORE"], validate=True), keystore)

    def rejection(self):
        request = self.change("shop/tls", "--generate", "KEYSTORE")
        self.sbctl("ben", "reject", request, "--reason", "That is no keystore")
        self.assertIn("That is no keystore", self.type(f"sbctl show {request}", "dora"))
        self.assertIn("You cannot correct this request", self.type(f"! sbctl request correct {request} --reason again", "dora"))

    def ask_a_colleague(self):
        ask, enter = recipes_of("requests", "Ask someone else for a value")
        self.follow(ask, "dora")
        self.follow(enter, "ana", entering("API_KEY"))
        self.carry_out()
        self.assertEqual(self.stored("shop/pay"), {"API_KEY": VALUE})

    def change_later(self):
        self.follow_section("requests", "Schedule a change", "dora")
        self.assertRegex(self.type(f"sbctl approve {self.newest()} --yes", "ben"), r"1 value will be written on Sat \S+ 22:00 UTC")


if __name__ == "__main__":
    unittest.main(verbosity=2)
