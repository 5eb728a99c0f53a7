#!/usr/bin/env python3
"""A restore of Secret Broker leaves the newer password in a real OpenBao. One agent runs all the time."""

import json
import tempfile
import unittest

from broker import Broker
from harness import BUILD, PASSWORD, PATIENT_SERVER, Database, free_port, wait_for
from openbao import OpenBao, program

SECRET = "shop/prod/db"


class ServedBroker(Broker):
    """`sb-server serve` with the PostgreSQL of tests/support/with_postgres. The database of `sb-server dev` would stop with its server."""

    def __init__(self, directory, database):
        self.database = database
        self.users = {role: {"email": f"{role}@example.org", "password": PASSWORD} for role in ("admin", "approver", "developer")}
        database.run_command("migrate")
        for role, user in self.users.items():
            database.add_user(user["email"], role)
        super().__init__(directory, "vault", free_port())

    def start_server(self, settings):
        self.server.serve(self.database.url(), settings | {"SB_DRAIN_DELAY": "0s"})


class Restored(unittest.TestCase):
    def setUp(self):
        place = tempfile.TemporaryDirectory(prefix="restored-")
        self.addCleanup(place.cleanup)
        self.place = place.name
        self.bao = OpenBao(program(f"{BUILD}/tests"), self.place)
        self.addCleanup(self.bao.stop)
        self.bao.must("POST", "sys/mounts/kv", {"type": "kv", "options": {"version": "2"}})
        wait_for(lambda: self.bao.call("POST", f"kv/data/{SECRET}", {"data": {"PASSWORD": "first"}})[0] == 200, "the mount is ready")
        self.database = Database()
        self.addCleanup(self.database.drop)
        self.broker = ServedBroker(self.place, self.database)
        self.addCleanup(self.broker.stop)
        self.broker.agent("vault", **self.bao.settings())
        wait_for(lambda: self.broker.call("admin", "GET /stores"), "the agent has reported its store")

    def ask(self, value):
        made = self.broker.sbctl("developer", "request", "patch", "vault", SECRET, "--value-stdin", "PASSWORD", "--reason", "a test", given=value)
        return json.loads(made)["id"]

    def carry_out(self, request):
        self.broker.sbctl("approver", "request", "approve", request)
        self.assertEqual(self.broker.ended(request)["status"], "executed")

    def test_database_restore_does_not_overwrite_newer_value(self):
        self.carry_out(self.ask("before the rule"))
        self.broker.sbctl("admin", "protect", "shop/prod/", "--approver", "approver@example.org", "--yes")
        # The change waits for the store at the backup, and runs afterwards.
        self.bao.seal()
        older, pending = self.ask("older"), self.ask("pending")
        self.broker.sbctl("approver", "request", "approve", older)
        self.database.run_command("backup", "--file", f"{self.place}/backup.dump")
        self.bao.unseal()
        self.assertEqual(self.broker.ended(older, 180)["status"], "executed")
        self.carry_out(pending)
        self.carry_out(self.ask("newer"))
        newer = self.bao.secret(SECRET)
        self.assertEqual(newer[0], {"PASSWORD": "newer"})

        self.broker.server.stop()
        self.database.run_command("restore", "--replace", "--file", f"{self.place}/backup.dump")
        self.broker.start_server(PATIENT_SERVER)
        self.broker.log_everybody_in()
        for request in (older, pending):
            ended = self.broker.ended(request, 180)
            self.assertEqual(self.bao.secret(SECRET), newer)
            self.assertEqual((ended["status"], ended["outcome"]), ("expired", "unknown"))
        self.carry_out(self.ask("newest"))
        self.assertEqual(self.bao.secret(SECRET), ({"PASSWORD": "newest"}, newer[1] + 1))


if __name__ == "__main__":
    unittest.main(verbosity=2)
