#!/usr/bin/env python3
"""First start of the four programs, from an empty home directory and with default settings.

An administrator starts the server and creates an agent. A developer requests a new value with
sbctl. An approver signs in to the console and approves, and the value reaches the provider.
"""

import os
import unittest

import desktop
import programs
from harness import wait_for


class FirstStart(programs.ProgramTest):
    server_settings = {}
    needs_first_start = True

    def test_first_request_works_across_server_agent_cli_and_console(self):
        self.start_server()
        self.log_in("admin", "developer")
        self.start_agent()
        made = self.sbctl_json("developer", "request", "patch", "file", "shop/database", "--value-stdin", "PASSWORD",
                               "--justification", "first of all", typed="tulip")
        # If this warning arrived while the dialog is open, the approver would have to confirm again.
        wait_for(lambda: "unseen_secret" in self.sbctl_json("developer", "request", "show", made["id"]).get("warnings", []),
                 "the agent has looked for the secret")

        screen = desktop.Desktop()
        self.addCleanup(screen.close)
        console = self.start("sb-console", env=self.home_of("approver"))
        try:
            # The console knows no server yet, so it asks for the address.
            screen.fill("Server address", self.url)
            screen.press("Connect")
            approver = self.people["approver"]
            screen.fill("Email", approver["email"])
            screen.fill("Password", approver["password"])
            screen.press("Sign in")
            screen.press("Approve")
            screen.check_place("Approve this request?")
            screen.press("Approve", window="Approve this request?")
            self.assertIn("executed", self.sbctl("developer", "request", "watch", made["id"]))
        except BaseException:
            self.show_logs("sb-console", "sb-agent")
            raise
        self.assertIsNone(console.poll(), "the console ended by itself")
        self.assertEqual(self.secret("shop/database"), {"PASSWORD": "tulip"})


if __name__ == "__main__":
    desktop.inside_a_session(os.path.abspath(__file__))
    unittest.main()
