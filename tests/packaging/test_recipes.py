#!/usr/bin/env python3
"""The recipes of the manual and of packaging/ set up agents that serve only their store, and store no administrator's token."""

import re
import unittest

from harness import SOURCE


def text_of(path):
    with open(f"{SOURCE}/{path}", encoding="utf-8") as file:
        return file.read()


def recipes():
    """Returns the texts that create an agent, by their heading."""
    found = {"Compose": text_of("packaging/compose/compose.yaml")}
    for page in ("agents", "containers", "install", "tutorial"):
        for section in re.split(r"(?m)^## ", text_of(f"docs/{page}.md")):
            found[f"{page}: {section.splitlines()[0]}"] = section
    found["agents: Kubernetes"] += text_of("packaging/kubernetes/agent.yaml")
    return {name: text for name, text in found.items() if re.search(r"(?m)^ *sbctl agent create", text)}


class Recipes(unittest.TestCase):
    def test_examples_limit_agent_to_its_configured_store(self):
        self.assertGreaterEqual(len(recipes()), 5)
        for name, text in recipes().items():
            named = re.findall(r"SB_CLUSTER_NAME(?:=|: |\s+value: )([\w-]+)", text)
            for command in re.findall(r"(?m)^ *sbctl agent create .*", text):
                with self.subTest(name, command=command):
                    limit = re.search(r"--store (\S+)", command)
                    self.assertTrue(limit and limit.group(1) in named, named)

    def test_examples_except_compose_connect_agent_over_tls(self):
        for name, text in recipes().items():
            if name != "Compose":
                with self.subTest(name):
                    self.assertRegex(text, r"SB_CP_ENDPOINT(?:=|: |\s+value: )https://")
                    self.assertNotRegex(text, r"(?m)^ *SB_INSECURE_TRANSPORT")

    def test_examples_do_not_use_readers_own_vault_token(self):
        for page in ("agents", "containers", "install", "tutorial"):
            self.assertNotRegex(text_of(f"docs/{page}.md"), r"\$\{?VAULT_TOKEN")


if __name__ == "__main__":
    unittest.main(verbosity=2)
