"""Starts the real programs, each as a user with an empty home directory.

Only ports, directories and timeouts are set, so that tests can run in parallel.
"""

import json
import os
import re
import sys
import tempfile
import unittest

from harness import BIN, PATIENT_SERVER, Server, sbctl, start, stop
from harness.dev_instance import copy_instance


def unwrapped(shown):
    """Joins the rows of each message that sbctl has wrapped at a terminal."""
    return re.sub(r"(?m)^sbctl: .*(?:\n {7}\S.*)+", lambda message: message.group().replace("\n" + 7 * " ", " "), shown)


class ProgramTest(unittest.TestCase):
    """A test with a server of its own. `people` has its users by role."""

    server_settings = PATIENT_SERVER
    # Without a port, the server picks one.
    server_port = 0
    needs_first_start = False

    def setUp(self):
        folder = tempfile.TemporaryDirectory()  # pylint: disable=consider-using-with
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.url, self.database_url, self.people = None, None, {}

    def home_of(self, person, **more):
        """Returns the environment of a new user, with empty home and runtime directories."""
        home = f"{self.folder}/{person}"
        os.makedirs(f"{home}/run", mode=0o700, exist_ok=True)
        kept = {name: os.environ[name] for name in ("PATH", "DISPLAY", "DBUS_SESSION_BUS_ADDRESS", "QT_LINUX_ACCESSIBILITY_ALWAYS_ON")
                if name in os.environ}
        return {**kept, "HOME": home, "XDG_RUNTIME_DIR": f"{home}/run", "LANG": "C.UTF-8", **more}

    def start(self, program, *arguments, env):
        process = start([f"{BIN}/{program}", *arguments], env, f"{self.folder}/{program}.log", cwd=env["HOME"])
        self.addCleanup(stop, process)
        return process

    def show_logs(self, *programs):
        """Prints what the programs have written, for a test that fails."""
        for program in programs:
            with open(f"{self.folder}/{program}.log", encoding="utf-8", errors="replace") as log:
                print(log.read(), file=sys.stderr)

    def sbctl(self, person, *arguments, typed=None):
        return sbctl(*arguments, env=self.home_of(person, SB_SERVER=self.url), typed=typed).stdout

    def sbctl_json(self, person, *arguments, typed=None):
        return json.loads(self.sbctl(person, "-o", "json", *arguments, typed=typed))

    def start_server(self):
        if not self.needs_first_start:
            copy_instance(self.folder)
        self.server = Server(self.folder, port=self.server_port).dev(self.home_of("operator", **self.server_settings))
        self.addCleanup(self.server.stop)
        self.url, self.database_url, self.people = self.server.url, self.server.database_url, self.server.users

    def log_in(self, *roles):
        """Logs these users in to sbctl."""
        for role in roles:
            self.sbctl(role, "login", self.people[role]["email"], "--password-stdin", typed=self.people[role]["password"])

    def start_agent(self, *flags, **settings):
        """Starts an agent for the files in the folder `secrets`. The first call creates its identity, which needs the administrator's login."""
        identity = f"{self.folder}/identity.json"
        if not os.path.exists(identity):
            self.sbctl("admin", "agent", "create", "first", "--provider", "file", "--store", settings.get("SB_CLUSTER_NAME") or "default",
                       "--identity-file", identity)
        os.makedirs(f"{self.folder}/secrets", exist_ok=True)
        return self.start("sb-agent", *flags, env=self.home_of(
            "agent", SB_CP_ENDPOINT=self.url, SB_INSECURE_TRANSPORT="true", SB_IDENTITY_FILE=identity,
            SB_AGENT_PRIVATE_KEY_FILE=f"{self.folder}/agent/agent.key", SB_FILE_ROOT=f"{self.folder}/secrets", SB_LOCAL_ADDR="127.0.0.1:0",
            **settings))

    def write_secret(self, path, values):
        file = f"{self.folder}/secrets/{path}.json"
        os.makedirs(os.path.dirname(file), exist_ok=True)
        with open(file, "w", encoding="utf-8") as stored:
            json.dump(values, stored)

    def secret(self, path):
        """Returns the keys and values of a secret."""
        with open(f"{self.folder}/secrets/{path}.json", encoding="utf-8") as stored:
            return json.load(stored)
