#!/usr/bin/env python3
"""Everyday tasks in the console by keyboard alone.

Each task checks its keys and its result. The order matters: one console does them all.
tests/console edits a role and a rule, and finds an event, by keyboard.
"""

import os
import pathlib
import unittest

import desktop
import keyboard
import programs
from harness import wait_for

CONFIGURATION = """
projects:
  - name: shop
    environments:
      - {name: dev, type: dev, targets: [{provider_type: file, secret_ref_prefix: shop/dev/}]}
      - name: prod
        type: prod
        targets: [{provider_type: file, secret_ref_prefix: shop/prod/}]
policies:
  - name: development
    workflow: standard
    priority: 200
    selector: {environment: dev}
  - name: production
    workflow: standard
    selector: {environment: prod, provider_type: file}
grants:
  - role: approver
    users: [zoe@example.org]
    scope: {environment: prod}
"""
SECRETS = ("shop/prod/database", "shop/prod/mail", "shop/prod/payment")


class ConsoleKeys(programs.ProgramTest):
    def setUp(self):
        super().setUp()
        self.start_server()
        self.log_in("admin", "approver", "developer")
        self.sbctl("admin", "user", "add", "zoe@example.org", "--name", "Zoe")
        self.sbctl("admin", "apply", "--yes", "-f", "/dev/stdin", typed=CONFIGURATION)
        for path in SECRETS:
            self.write_secret(path, {"PASSWORD": "rose"})
        self.start_agent(SB_CLUSTER_NAME="eu-1")
        self.sbctl("admin", "job", "discover", "file")
        # Until a store works and a folder is protected, the overview begins with the first steps.
        wait_for(lambda: SECRETS[-1] in self.sbctl("admin", "secret", "list"), "the secrets are discovered")
        self.changes = [self.sbctl_json("developer", "request", "patch", "file", path, "--value-stdin", "PASSWORD",
                                        "--justification", "rotation", typed="tulip")["id"] for path in SECRETS[:2]]
        self.screen = desktop.Desktop()
        self.addCleanup(self.screen.close)
        self.keys = keyboard.Keyboard(self.screen)
        home = self.home_of("person")
        # On a busy machine, the usual 10 s can pass between a copy and its paste.
        settings = pathlib.Path(home["HOME"], ".config/secret-broker/console.ini")
        settings.parent.mkdir(parents=True)
        settings.write_text("[General]\nclipboard_seconds=300\n")
        self.console = self.start("sb-console", env=home)

    def test_everyday_tasks_work_with_keyboard(self):
        try:
            self.start_to_inbox()
            self.approve()
            self.find_and_approve()
            request = self.ask_for_a_known_secret()
            self.sbctl("approver", "request", "approve", request)
            self.copy_the_value()
            self.see_who_may_approve_for_production()
            self.add_an_agent()
        except BaseException:
            self.show_logs("sb-console", "sb-agent")
            raise
        self.assertIsNone(self.console.poll(), "the console ended by itself")

    def start_to_inbox(self):
        keys = self.keys
        with keys.task("First start to inbox", "Return Tab Return Return"):
            keys.wait_at("Server address")
            keys.type(self.url)
            keys.press("Return")
            keys.wait_at("Email")
            keys.type(self.people["admin"]["email"])
            keys.press("Tab")
            keys.type(self.people["admin"]["password"])
            keys.press("Return")
            # An administrator starts at the overview.
            keys.wait_at("Open inbox")
            keys.press("Return")
            keys.wait_at("Inbox")

    def approve(self):
        keys = self.keys
        self.screen.find("Approve", desktop.BUTTONS)
        with keys.task("Approve", "a Return"):
            keys.press("a")
            keys.wait_at("Approve", "Approve this request?")
            self.screen.check_place("Approve this request?")
            keys.press("Return")
            keys.wait_at("Inbox")
        done = [each["id"] for each in self.sbctl_json("developer", "request", "list") if each["status"] != "pending"]
        self.assertEqual(len(done), 1)
        self.assertIn("executed", self.sbctl("developer", "request", "watch", done[0]))
        self.changes.remove(done[0])

    def find_and_approve(self):
        keys = self.keys
        waiting = self.sbctl_json("developer", "request", "show", self.changes[0])["target_secret_ref"]
        with keys.task("Find and approve", "ctrl+f Return a Return"):
            keys.press("ctrl+f")
            keys.type(waiting.rsplit("/", maxsplit=1)[-1])
            keys.press("Return", "a")
            keys.wait_at("Approve", "Approve this request?")
            keys.press("Return")
            keys.wait_at("Inbox")
        self.assertIn("executed", self.sbctl("developer", "request", "watch", self.changes[0]))
        for path in SECRETS[:2]:
            self.assertEqual(self.secret(path), {"PASSWORD": "tulip"})

    def ask_for_a_known_secret(self):
        keys = self.keys
        with keys.task("Ask for a known secret", "ctrl+n alt+d Return alt+a ctrl+Return"):
            keys.press("ctrl+n")
            keys.wait_at("Secret")
            self.screen.check_place("Create request")
            keys.press("alt+d")
            keys.type("payment")
            self.screen.find("Press Enter to choose the selected secret, or type a full path.", ("label",))
            keys.press("Return", "alt+a")
            keys.type("customers cannot pay")
            keys.press("ctrl+Return")
            keys.wait_at("Inbox")
        request, = self.sbctl_json("admin", "request", "list", "--status", "pending")
        self.assertEqual((request["type"], request["target_provider_type"], request["target_secret_ref"], request["target_scope"]["environment"]),
                         ("read", "file", "shop/prod/payment", "prod"))
        return request["id"]

    def copy_the_value(self):
        keys = self.keys
        self.screen.find("Reveal values", desktop.BUTTONS)
        with keys.task("Copy a value", "Return Return"):
            keys.press("Return")
            keys.wait_at("Copy")
            self.screen.check_place("Reveal values")
            keys.press("Return")
            self.screen.find("copied", ("label",))
        keys.press("shift+Tab", "shift+Tab", "Return")
        keys.wait_at("Hide")
        # The first Esc hides the value.
        keys.press("Escape", "Escape")
        keys.wait_at("Inbox")
        keys.press("ctrl+f", "ctrl+v")
        wait_for(lambda: self.screen.text("Quick filter for Inbox") == "rose",
                 lambda: f"the filter has the copied value, not “{self.screen.text('Quick filter for Inbox')}”")

    def see_who_may_approve_for_production(self):
        keys = self.keys
        with keys.task("Who may approve for production", "ctrl+k Return"):
            keys.press("ctrl+k")
            keys.wait_at("Search", "Search")
            keys.type("go rules")
            keys.press("Return")
            keys.wait_at("In order")
            keys.type("prod")
            # Only for production, Zoe is one of them.
            wait_for(lambda: "Admin, Approver, Zoe" in self.names_on_screen(),
                     lambda: f"the approvers are on the screen, not only {self.names_on_screen()}")

    def names_on_screen(self):
        return [name for _, name, _ in self.screen.controls() if name]

    def add_an_agent(self):
        keys = self.keys
        secrets = f"{self.folder}/secrets"
        with keys.task("Add an agent", "ctrl+6 alt+a Tab Return ctrl+c Escape"):
            keys.press("ctrl+6")
            keys.wait_at("Stores")
            self.screen.find("Add agent", desktop.BUTTONS)
            keys.press("alt+a")
            keys.wait_at("Name")
            self.screen.check_place("Add an agent to store “eu-1”")
            keys.type("second")
            keys.press("Tab")
            keys.wait_at("Directory")
            keys.type(secrets)
            keys.press("Return")
            keys.wait_at("Copy")
            self.screen.check_place("Start agent “second”")
            keys.press("ctrl+c")
            self.screen.find("Done", desktop.BUTTONS, "Start agent “second”")
            keys.press("Escape")
            keys.wait_at("Stores")
        # The token is only drawn. A paste shows it to the test.
        keys.press("ctrl+f", "ctrl+v")
        copied = wait_for(lambda: self.screen.text("Quick filter for Stores"), "the filter has the copied file")
        token = copied.split("SB_ENROLLMENT_TOKEN=")[1].split()[0]
        self.start("sb-agent", env=self.home_of(
            "second", SB_CP_ENDPOINT=self.url, SB_INSECURE_TRANSPORT="true", SB_ENROLLMENT_TOKEN=token, SB_CLUSTER_NAME="eu-1",
            SB_IDENTITY_FILE=f"{self.folder}/second/identity.json", SB_AGENT_PRIVATE_KEY_FILE=f"{self.folder}/second/agent.key",
            SB_FILE_ROOT=secrets, SB_LOCAL_ADDR="127.0.0.1:0"))

        def agents_of_stores():
            return {store["name"]: sorted(agent["name"] for agent in store["agents"]) for store in self.sbctl_json("admin", "store", "list")}

        wait_for(lambda: agents_of_stores() == {"eu-1": ["first", "second"]},
                 lambda: f"both agents serve the store, not {agents_of_stores()}")


if __name__ == "__main__":
    desktop.inside_a_session(os.path.abspath(__file__))
    unittest.main()
