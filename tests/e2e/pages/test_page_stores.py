#!/usr/bin/env python3
"""Types the recipes of docs/stores.md, and checks what it claims."""

import json
import unittest

from daily_use import DailyUse
from harness import wait_for
from manual_pages import blocks_of, recipes_of

OLD = {"PASSWORD": "old"}


class Stores(DailyUse):
    def test_documented_commands_work(self):
        self.open_shop()
        self.sbctl("ada", "job", "discover", "vault", "--store", "eu", "--wait")
        self.follow_section("stores", "Stores", "dora")

        self.sbctl("ada", "store", "set-discovery", "vault", "eu", "--interval", "6h")
        self.follow_section("stores", "Rename a store")
        self.assertRegex(self.type("sbctl store list"), "vault +prod-eu +1 +8 +kv +6 h")
        self.carry_out(self.change("eu:shop/db", "--generate", "PASSWORD"))

    def open_two_mounts(self):
        self.open_site(dora="developer", ben="approver")
        self.add_store({"billing/db": OLD}, "vault", "eu")
        self.order_vault("eu", "put", "team/data/billing/db", json.dumps(OLD))

    def wait_for_secret(self, name):
        wait_for(lambda: name in self.type("sbctl secret list"), f"{name} is discovered")

    def test_documented_commands_for_several_mounts_work(self):
        self.open_two_mounts()
        discover, protect, change = recipes_of("stores", "Several mounts")
        self.follow(discover)
        self.order_vault("eu", "put", "team/data/billing/later", json.dumps(OLD))
        self.follow(protect)
        self.wait_for_secret("team//billing/later")

        self.follow(change, "dora")
        self.assertIn("[Production]", self.type("sbctl request list"))
        self.carry_out()
        self.assertNotEqual(json.loads(self.order_vault("eu", "get", "team/data/billing/db")), OLD)
        self.assertEqual(self.stored("billing/db"), OLD)
        self.assertIn("team//billing/db", self.type("sbctl change billing/db --kv-mount team --generate PASSWORD --reason new --yes"))
        self.assertIn("1 approval from any approver", self.type("sbctl show billing/db"))

    def test_discover_targets_setting_finds_secrets_in_other_mount(self):
        (targets,) = blocks_of("stores", "Several mounts", "json")
        self.server_settings = {**self.server_settings, "SB_DISCOVER_TARGETS_JSON": targets, "SB_WORKER_DISCOVER_INTERVAL": "1s"}
        self.open_two_mounts()
        self.wait_for_secret("team//billing/db")


if __name__ == "__main__":
    unittest.main(verbosity=2)
