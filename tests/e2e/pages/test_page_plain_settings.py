#!/usr/bin/env python3
"""The recipes of docs/plain-settings.md."""

import unittest

from daily_use import DailyUse
from manual_pages import recipes_of

PAGE = "plain-settings"
STAGING = {"API_URL": "https://staging.example.org", "DB_PASSWORD": "one", "LOG_LEVEL": "info", "SEARCH_KEY": "two", "TIMEOUT_MS": 5000}
PRODUCTION = {"API_URL": "https://example.org", "DB_PASSWORD": "three", "LOG_LEVEL": "info", "TIMEOUT_MS": 3000}


class PlainSettings(DailyUse):
    def test_documented_commands_work(self):
        self.open_site(ben="approver", dora="developer", eli="developer")
        self.add_store({"shop/staging/app": STAGING, "shop/prod/app": PRODUCTION}, "vault", "eu")
        self.follow_section(PAGE, "List the plain keys")
        self.look_up_keys("shop/prod/app")
        self.follow_section(PAGE, "See the values", "dora")
        (compare,) = recipes_of(PAGE, "Compare two environments")
        self.follow(compare, "dora", exit_code=1)

        copy, approve = recipes_of(PAGE, "Promote settings")
        self.follow(copy, "dora")
        self.follow(approve, "ben")
        self.sbctl("dora", "request", "watch", self.newest())
        self.assertEqual(self.stored("shop/prod/app"), PRODUCTION | {"TIMEOUT_MS": 5000})

        self.follow_section(PAGE, "Roll back a release", "eli")
        undo = self.newest()
        self.sbctl("ben", "approve", undo, "--yes")
        self.sbctl("eli", "request", "watch", undo)
        self.assertEqual(self.stored("shop/prod/app"), PRODUCTION)


if __name__ == "__main__":
    unittest.main(verbosity=2)
