#!/usr/bin/env python3
"""Agents work through the standbys of a real three-node OpenBao with Raft. Standbys answer reads themselves, from data that lags behind."""

import base64
import itertools
import tempfile
import unittest

from broker import Broker
from harness import BUILD, wait_for
from openbao import OpenBao, program

# Only some jobs start soon enough after a write to get a stale read.
SECRETS = [f"shop/app-{number}" for number in range(30)]


class Standby(unittest.TestCase):
    def setUp(self):
        self.place = self.enterContext(tempfile.TemporaryDirectory(prefix="standby-"))
        self.active = self.start_node("active")
        self.active.must("POST", "sys/mounts/kv", {"type": "kv", "options": {"version": "2"}})
        for secret in SECRETS:
            wait_for(lambda secret=secret: self.active.call("POST", f"kv/data/{secret}", {"data": {"K": "old"}})[0] == 200, "the mount is ready")
        self.standbys = [self.start_node(name, self.active) for name in ("east", "west")]
        wait_for(lambda: [node["voter"] for node in self.active.must("GET", "sys/storage/raft/configuration")["data"]["config"]["servers"]]
                 == [True] * 3, "all three nodes vote", pause=0.5)
        for standby in self.standbys:
            self.await_stale_read(standby)
        self.broker = Broker(self.place, "vault", SB_RATE_LIMIT="0")
        self.addCleanup(self.broker.stop)

    def start_node(self, name, joins=None):
        node = OpenBao(program(f"{BUILD}/tests"), f"{self.place}/{name}", joins=joins)
        self.addCleanup(node.stop)
        return node

    @staticmethod
    def await_stale_read(standby):
        """The test would prove nothing if the standby forwarded reads."""
        def misses_own_write():
            written, read = standby.call("POST", "kv/data/probe", {"data": {"K": "probe"}}), standby.call("GET", "kv/data/probe")
            return written[0] == read[0] == 200 and read[1]["data"]["metadata"]["version"] < written[1]["data"]["version"]
        wait_for(misses_own_write, "the standby serves a stale read")

    def approved(self, route, secret, **more):
        body = {"target_provider_type": "vault", "target_secret_ref": secret, "justification": "a test", **more}
        request = self.broker.call("developer", route, body)["id"]
        self.broker.call("approver", f"POST /requests/{request}/approve", {})
        return request

    def revealed(self, request):
        wrap = self.broker.call("developer", f"GET /requests/{request}/wraps")[0]
        return base64.b64decode(self.broker.call("developer", f"POST /requests/{request}/wraps/{wrap['id']}/consume")["value"]).decode()

    def test_jobs_in_quick_succession_see_earlier_writes(self):
        # The jobs queue up as they would during an outage, so each starts as soon as the one before it has ended.
        reads = {}
        for secret, last in zip(SECRETS, itertools.cycle(("old", "newest"))):
            for value in ("new", last):
                self.approved("POST /requests", secret, key_values={"K": value})
            reads[secret] = last, self.approved("POST /requests/read", secret)
        for number, standby in enumerate(self.standbys):
            self.broker.agent(f"agent-{number}", SB_CLUSTER_NAME="", SB_CLAIM_CONCURRENCY="1", SB_CLAIM_INTERVAL="10ms", **standby.settings())
        wait_for(lambda: not self.broker.call("admin", "GET /requests?status=approved"), "all requests have ended", 600, pause=0.5)

        requests = self.broker.call("admin", "GET /requests?limit=1000")
        self.assertEqual([(request["status"], request.get("failure_reason")) for request in requests], [("executed", None)] * 3 * len(SECRETS))
        with self.subTest("both changes are written"):
            self.assertEqual({secret: self.active.secret(secret) for secret in SECRETS},
                             {secret: ({"K": last}, 3) for secret, (last, _) in reads.items()})
        with self.subTest("a read reveals the last change"):
            self.assertEqual({secret: self.revealed(read) for secret, (_, read) in reads.items()},
                             {secret: last for secret, (last, _) in reads.items()})
        with self.subTest("our own writes don't count as outside changes"):
            job = self.broker.call("admin", "POST /jobs", {"job_type": "discover", "payload": {"target_provider_type": "vault"}})["id"]
            wait_for(lambda: self.broker.call("admin", f"GET /jobs/{job}")["status"] == "succeeded", "the discovery has ended")
            listed = self.broker.call("admin", "GET /secrets?limit=1000")["items"]
            self.assertEqual({row["secret_ref"]: row.get("changed_outside_at") for row in listed if row["secret_ref"] in SECRETS},
                             dict.fromkeys(SECRETS))


if __name__ == "__main__":
    unittest.main(verbosity=2)
