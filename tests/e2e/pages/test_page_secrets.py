#!/usr/bin/env python3
"""Types the recipes of docs/secrets.md and docs/stores.md, and checks what they claim."""

import json
import unittest

from daily_use import DailyUse
from manual_pages import recipes_of


class Secrets(DailyUse):
    def test_the_page(self):
        self.open_site(dora="developer", ben="approver")
        self.add_store({"shop/db": {"USER": "shop", "PASSWORD": "old"},
                        **{f"shop/{name}": {"A": "1"} for name in ("stripe", "ca", "pay", "prod/db", "prod/tls")}}, "vault", "eu")
        for name, days in (("kafka", 400), ("sms", 86)):
            self.order_vault("eu", "put", f"kv/data/shop/prod/{name}", json.dumps({"A": "1"}), days)
        self.follow(recipes_of("secrets", "Discovery")[0])
        self.follow_section("secrets", "Find a secret", "dora")
        self.follow_section("stores", "Stores", "dora")
        self.follow(*recipes_of("secrets", "Keys"), "dora", exit_code=1)
        self.assertEqual(self.sbctl_json("ada", "request", "list"), [])
        self.reveal("shop/db")
        self.follow_section("secrets", "History")

        self.protect_production()
        self.change("shop/prod/kafka", "--generate", "A")
        self.follow_section("secrets", "Due dates")
        self.assertIn("[Production]", self.type("sbctl request list"))

        find, acknowledge, ignore = recipes_of("secrets", "Changes outside")
        self.follow(ignore)
        for name in ("db", "tls"):
            self.put(f"shop/prod/{name}", {"A": "2"})
        self.discover()
        self.assertNotIn("shop/prod/tls", self.follow(find))
        self.follow(acknowledge)
        self.assertNotIn("shop/prod/db", self.type(find.commands))

        self.follow_section("secrets", "How often")
        self.follow_section("stores", "Renaming a store")
        self.assertRegex(self.type("sbctl store list"), "vault +prod-eu +1 +8 +kv +6 h")
        self.carry_out(self.change("eu:shop/db", "--generate", "PASSWORD"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
