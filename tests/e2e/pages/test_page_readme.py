#!/usr/bin/env python3
"""Types the README's terminal session."""

import unittest

from manual_pages import QUESTION, PageTest, recipes_of


class Readme(PageTest):
    def test_readme_example_changes_secret_value(self):
        self.open_site(ben="", carl="", dora="developer")
        self.add_store({"shop/prod/db": {"USER": "shop", "PASSWORD": "old"}}, provider="vault", name="eu")
        self.look_up_keys("shop/prod/db")
        self.type("sbctl protect shop/prod/ --approver ben@example.org --approver carl@example.org --production", typed_answers=[(QUESTION, "y")])
        change, approve = recipes_of("../README", "From the command line")
        self.follow(change, "dora", typed_answers=[("PASSWORD: ", "the new value"), ("PASSWORD again: ", "the new value")])
        self.assertNotIn("the new value", self.follow(approve, "ben"))
        # `type` puts the real ID in place of that of the page.
        self.type("sbctl request watch 1f0c9a77", "dora")
        self.assertEqual(self.stored("shop/prod/db"), {"USER": "shop", "PASSWORD": "the new value"})


if __name__ == "__main__":
    unittest.main(verbosity=2)
