#!/usr/bin/env python3
"""Types the recipes of docs/stores.md, and checks what it claims."""

import unittest

from daily_use import DailyUse


class Stores(DailyUse):
    def test_the_page(self):
        self.open_shop()
        self.sbctl("ada", "job", "discover", "vault", "--store", "eu", "--wait")
        self.follow_section("stores", "Stores", "dora")

        self.sbctl("ada", "store", "set-discovery", "vault", "eu", "--interval", "6h")
        self.follow_section("stores", "Renaming a store")
        self.assertRegex(self.type("sbctl store list"), "vault +prod-eu +1 +8 +kv +6 h")
        self.carry_out(self.change("eu:shop/db", "--generate", "PASSWORD"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
