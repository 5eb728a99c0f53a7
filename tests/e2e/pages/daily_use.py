"""Steps that the tests of the pages for requesters, approvers and auditors share."""

import csv
import json

from manual_pages import PageTest

VALUE = "correct-horse-7"


def entering(key):
    return [(f"Value for {key}: ", VALUE), (f"Value for {key} again: ", VALUE)]


class DailyUse(PageTest):
    """Dora requests, Ben approves, and Ana has no role."""

    def open_shop(self):
        """Starts a site whose Vault `eu` has eight secrets. The last two are old, and have not been discovered yet."""
        self.open_site(dora="developer", ben="approver")
        self.add_store({"shop/db": {"USER": "shop", "PASSWORD": "old"},
                        **{f"shop/{name}": {"A": "1"} for name in ("stripe", "ca", "pay", "prod/db", "prod/tls")}}, "vault", "eu")
        for name, days in (("kafka", 400), ("sms", 86)):
            self.order_vault("eu", "put", f"kv/data/shop/prod/{name}", json.dumps({"A": "1"}), days)

    def newest(self):
        return self.sbctl_json("ada", "request", "list")[0]["id"]

    def carry_out(self, request=None):
        request = request or self.newest()
        self.sbctl("ben", "approve", request, "--yes")
        self.sbctl("dora", "request", "watch", request)

    def approve_when_asked(self):
        """Returns an answer for a command that waits for its approval."""
        def approve(_output):
            self.sbctl("ben", "approve", self.newest())
        return ("1 approval is needed.", approve)

    def change(self, secret, *options, typed=None):
        self.sbctl("dora", "change", secret, *options, "--reason", "The old one was in a log", "--yes", typed=typed)
        return self.newest()

    def reveal(self, secret):
        self.sbctl("dora", "request", "read", "vault", secret, "--key", "PASSWORD", "--reason", "incident 4711")
        self.carry_out()
        self.sbctl("dora", "reveal", self.newest())

    def protect_production(self):
        self.sbctl("ada", "protect", "shop/prod/", "--approver", "ben@example.org", "--production", "--yes")

    def discover(self):
        self.sbctl("ada", "job", "discover", "vault", "--wait")

    def rows_of(self, name):
        with open(f"{self.desk}/{name}", encoding="utf-8-sig") as file:
            return list(csv.DictReader(file))
