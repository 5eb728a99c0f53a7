#!/usr/bin/env python3
"""Types the example request of docs/model.md."""

import unittest

from manual_pages import PageTest, recipes_of


class Model(PageTest):
    def test_example_request_follows_documented_steps(self):
        self.open_site(ben="", carl="", dora="developer")
        self.add_store({"shop/prod/db": {"USER": "shop", "PASSWORD": "old"}}, provider="vault", name="eu")
        self.look_up_keys("shop/prod/db")
        self.follow_section("model", "How Secret Broker works")
        change, explain, approve, watch = recipes_of("model", "One request, step by step")
        self.follow(change, "dora", typed_answers=[("PASSWORD: ", "the new value"), ("PASSWORD again: ", "the new value")])
        self.follow(explain, "dora")
        self.assertNotIn("the new value", self.follow(approve, "ben"))
        self.follow(watch, "dora")
        self.assertEqual(self.stored("shop/prod/db"), {"USER": "shop", "PASSWORD": "the new value"})

        for spelling in ("show eu:shop/prod/db", "show vault/eu:shop/prod/db", "policy simulate vault shop/prod/db --store eu",
                         "policy simulate vault shop/prod/db --cluster eu"):
            self.assertIn("shop/prod approvers", self.type(f"sbctl {spelling}"))

        # A change creates a secret, and removing its last key does not delete it.
        for change, values in (("--generate A", ["A"]), ("--remove A", [])):
            request = self.sbctl_json("dora", "request", "patch", "vault", "shop/prod/new", *change.split(), "--reason", "x")["id"]
            self.sbctl("ben", "approve", request)
            self.sbctl("dora", "request", "watch", request)
            self.assertEqual(list(self.stored("shop/prod/new")), values)


if __name__ == "__main__":
    unittest.main(verbosity=2)
