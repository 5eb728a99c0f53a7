#!/usr/bin/env python3
"""What docs/sbctl.md promises about revealed files: shells and .env libraries load the right values."""

import json
import unittest

from daily_use import DailyUse
from harness import BUILD
from harness.pypi import make_importable

make_importable(f"{BUILD}/tests", "python-dotenv==1.2.2")
import dotenv  # noqa: E402

PORTABLE = {"PLAIN": "a-b_1.2:3/4@5", "EMPTY": "", "DOLLAR": "pa$sw0rd", "BACKTICK": "`id`", "SPACES": " a  b ", "HASH": "a #b", "QUOTE": "it's",
            "QUOTES": 'say "a"', "BACKSLASH": r"C:\new\table", "BREAKS": "a\nb\n", "TAB": "a\tb", "LETTERS": "ä🔑", "MARK": "base64:AAAA",
            "TILDE": "~/a"}
# No quoting style gives these the same value in a shell and in every library.
SHELL_ONLY = {"BOTH": "it's$5", "REFERENCE": "a${PLAIN}", "SHARE": r"\\files\shop", "RETURN": "a\r\nb"}


class RevealedFiles(DailyUse):
    def test_shells_and_dotenv_load_the_stored_values(self):
        self.open_site(dora="developer", ben="approver")
        stored = PORTABLE | SHELL_ONLY
        self.add_store({"app/db": stored}, "vault", "eu")
        for options in ("", "-o env"):
            self.sbctl("dora", "request", "read", "vault", "app/db", "--reason", "deployment")
            self.carry_out()
            output = self.type(f"sbctl reveal {self.newest()} {options} --out .env", "dora")
            self.assertEqual({key for key in stored if f"value of {key} correctly" in output}, set(SHELL_ONLY))
            loaded = dotenv.dotenv_values(f"{self.desk}/.env")
            self.assertEqual({key: loaded[key] for key in PORTABLE}, PORTABLE)
            for shell in ("sh", "bash"):
                self.type(f"{shell} -c 'set -a; . ./.env; jq -n env >loaded.json'", "dora")
                with open(f"{self.desk}/loaded.json", encoding="utf-8") as file:
                    variables = json.load(file)
                self.assertEqual({key: variables[key] for key in stored}, stored)


if __name__ == "__main__":
    unittest.main(verbosity=2)
