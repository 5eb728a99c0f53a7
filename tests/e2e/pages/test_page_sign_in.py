#!/usr/bin/env python3
"""Types the recipes of docs/sign-in.md that need neither an identity provider nor a mail server."""

import json
import re
import unittest

from manual_pages import PASSWORD, PageTest, recipes_of, section_of

TEMPORARY = "passed on by telephone"
CHOSEN = "chosen after the reset"


def twice(password):
    return [("New password: ", password), ("New password again: ", password)]


class SignIn(PageTest):
    def try_login(self, person, password, exit_code=0):
        return self.type(f"sbctl login {person}@example.org --password-stdin <<<'{password}'", person, exit_code=exit_code)

    def replace_temporary_password(self, person):
        self.type("sbctl whoami", person, exit_code=3)
        self.try_login(person, PASSWORD, exit_code=3)
        self.try_login(person, TEMPORARY)
        self.type("! sbctl request list", person)
        self.sbctl(person, "passwd", "--password-stdin", typed=f"{TEMPORARY}\n{CHOSEN}\n")
        self.try_login(person, CHOSEN)
        self.type("sbctl request list", person)

    def forgotten_password(self):
        (reset,) = recipes_of("sign-in", "Reset a password")
        self.follow(reset, typed_answers=twice(TEMPORARY))
        self.replace_temporary_password("ben")

    def locked_out(self):
        for _ in range(5):
            self.try_login("ben", "not the password", exit_code=3)
        self.type(f"! sbctl login ben@example.org --password-stdin <<<'{CHOSEN}'", "ben")
        self.follow_section("sign-in", "Unlock an account")
        self.try_login("ben", CHOSEN)

    def password_of_the_administrator(self):
        add, reset = recipes_of("sign-in", "If no administrator can log in")
        with open(f"{self.folder}/ready.json", encoding="utf-8") as ready:
            database = json.load(ready)["database_url"]
        once = re.search(r"at the first login: (\S+)", self.type(f'export DATABASE_URL="{database}"\n{add.commands}', "root")).group(1)
        login = "Password for admin2@example.org: "
        self.follow(reset, "admin2", [(login, once), ("Current password: ", once), *twice(PASSWORD), (login, PASSWORD), *twice(TEMPORARY)])
        self.replace_temporary_password("ada")

    def somebody_leaves(self):
        self.add_store({"app/db": {"PASSWORD": "old"}})
        disable, report = re.findall(r"(?m)^   (sbctl .*)", section_of("sign-in", "When someone leaves"))

        def change(person, value):
            request = self.sbctl_json(person, "request", "patch", "file", "app/db", *value, "--reason", "new", typed="Dora knows this")["id"]
            self.sbctl("ben", "request", "approve", request)
            self.sbctl(person, "request", "watch", request)

        change("dora", ("--value-stdin", "PASSWORD"))
        self.type(disable, "admin2")
        self.type("sbctl whoami", "dora", exit_code=3)
        self.assertRegex(self.type(report, "admin2", exit_code=1), "app/db +PASSWORD")
        change("admin2", ("--generate", "PASSWORD"))
        self.type(report, "admin2")

    def test_documented_commands_work(self):
        self.open_site(ben="approver", dora="developer")
        self.forgotten_password()
        self.locked_out()
        self.password_of_the_administrator()
        self.somebody_leaves()


if __name__ == "__main__":
    unittest.main(verbosity=2)
