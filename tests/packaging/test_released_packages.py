#!/usr/bin/env python3
"""The packages of each release are set up by their own manual, get data, and are upgraded to today's with apt."""

import json
import os
import shutil
import sys
import tempfile
import unittest

from debian_machine import DebianMachine
from harness import SOURCE
from package_fixture import cached, commands_in, make_packages, run
from released.builds import COMPONENTS, RELEASES, packages_of, skip_without

PASSWORD = "a long enough password"
PEOPLE = {"ada": "admin", "ben": "approver", "dora": "developer"}


def page_of(commit, name):
    """Returns a page of the release's manual, or an empty text."""
    path = f"docs/{name}.md"
    return run("git", "-C", SOURCE, "show", f"{commit}:{path}") if run("git", "-C", SOURCE, "ls-tree", commit, path) else ""


class ReleasedPackages(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        directory = tempfile.mkdtemp(prefix="sb-upgrade-")
        cls.addClassCleanup(shutil.rmtree, directory)
        cls.today = make_packages("DEB", directory, *COMPONENTS).values()

    def sbctl(self, person, command):
        return self.machine.run(f"mkdir -p --mode 0700 /run/{person}; XDG_RUNTIME_DIR=/run/{person} sbctl {command}")

    def submit(self, command):
        return json.loads(self.sbctl("dora", f"request {command} --justification upgrade -o json 2>/dev/null"))["id"]

    def execute(self, request):
        self.sbctl("ben", f"request approve {request}")
        self.sbctl("dora", f"request watch {request}")
        return request

    def sql(self, query):
        return self.machine.run(f'cd /; runuser -u postgres -- psql --no-align --tuples-only secret_broker --command "{query}"').split()

    def add_user(self, person, account):
        self.machine.run(f"cd /; runuser -u {account} -- env DATABASE_URL=dbname=secret_broker sb-server user add "
                         f"--email {person}@example.org --role {PEOPLE[person]} --password-stdin <<<'{PASSWORD}'")

    def log_in(self, *people):
        for person in people:
            self.sbctl(person, f"login {person}@example.org --password-stdin <<<'{PASSWORD}'")

    def set_up_by_hand(self, manual):
        """For releases before 0.3.0. Returns the agent's folder."""
        self.machine.run("cd /; " + "".join(commands_in(manual, "First run")[:2]))
        for person in PEOPLE:
            self.add_user(person, "secret-broker")
        self.log_in(*PEOPLE)
        self.machine.run("cd /root; export XDG_RUNTIME_DIR=/run/ada; " + "".join(commands_in(manual, "An agent")))
        return "/srv/secrets"

    def set_up_trial(self, manual):
        """The trial creates Ada, Ben and an agent. Returns the agent's folder."""
        (commands,) = commands_in(manual, "First run")
        _, init, _ = commands.splitlines()
        self.machine.run(f"{init} --password-stdin <<<'{PASSWORD}'")
        self.add_user("dora", "postgres")
        self.log_in(*PEOPLE)
        return "/var/lib/secret-broker-agent/secrets"

    def set_up(self, release):
        """Returns the agent's folder."""
        self.machine = DebianMachine()
        self.addCleanup(self.machine.end)
        for folder, packages in (("old", packages_of(release)), ("new", self.today)):
            for path in packages:
                self.machine.put(path, f"/root/{folder}/{os.path.basename(path)}")
            self.machine.fetch(f"/root/{folder}/*.deb")
        self.machine.boot()
        self.machine.run("apt-get install --yes --no-install-recommends /root/old/*.deb")
        manual = page_of(RELEASES[release].commit, "install")
        return self.set_up_trial(manual) if manual else self.set_up_by_hand(page_of(RELEASES[release].commit, "operations"))

    def upgrade_from(self, release):
        secrets = self.set_up(release)
        self.execute(self.submit("patch file app/db --value-stdin PASSWORD <<<'from before'"))
        unseen = self.execute(self.submit("read file app/db --key PASSWORD"))
        waiting = self.submit("patch file app/db --value-stdin PASSWORD <<<'across the upgrade'")
        events = self.sql("SELECT id FROM audit_events")
        settings = self.machine.run("sha256sum /etc/secret-broker/{server.env,agent.env,identity.json}")

        version = cached("CMAKE_PROJECT_VERSION")
        output = self.machine.run(f"apt-get install --yes --no-install-recommends --only-upgrade /root/new/*_{version}_*.deb </dev/null")
        self.assertIn("3 upgraded", output)
        self.assertRegex(output, r"Applied \d+ migrations")
        self.assertNotRegex(output, "conffile|unable to delete")
        self.assertEqual(self.machine.run("sha256sum /etc/secret-broker/{server.env,agent.env,identity.json}"), settings)
        self.assertEqual(self.machine.run("systemctl is-active sb-server sb-agent").split(), ["active", "active"])
        self.assertNotIn("FAIL", self.machine.run("sb-server doctor"))

        # With the logins from before.
        self.assertEqual(self.sbctl("dora", f"reveal {unseen} --key PASSWORD").strip(), "from before")
        self.execute(waiting)
        self.assertIn("across the upgrade", self.machine.run(f"cat {secrets}/app/db.json"))
        self.assertLessEqual(set(events), set(self.sql("SELECT id FROM audit_events")))
        self.assertEqual([name.split("+")[0] for name in self.sql("SELECT agent_version FROM agents")], [version])
        self.log_in("ada")

    def test_upgrade_from_each_release_works(self):
        for release in RELEASES:
            with self.subTest(release):
                self.upgrade_from(release)
            self.doCleanups()


if __name__ == "__main__":
    if os.geteuid() != 0:
        print("needs root, for trees and namespaces of its own")
        sys.exit(77)
    skip_without(*RELEASES)
    unittest.main(verbosity=2)
