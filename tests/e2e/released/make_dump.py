#!/usr/bin/env python3
"""Writes VERSION.sql and VERSION.json into this folder: a database that a released server has left with work that waits.

    export PYTHONPATH=tests/support:tests/e2e SB_SOURCE_DIR=$PWD SB_BINARY_DIR=RELEASED_PROGRAMS
    tests/support/with_postgres tests/e2e/released/make_dump.py VERSION
"""

import datetime
import json
import os
import re
import sys
import unittest

from harness import wait_for
from released_server import NEW as PROGRAMS, DatabaseTest

HERE = os.path.dirname(os.path.abspath(__file__))
VERSION = sys.argv.pop(1)


def in_minutes(minutes):
    return (datetime.datetime.now(datetime.UTC) + datetime.timedelta(minutes=minutes)).strftime("%Y-%m-%dT%H:%M:%SZ")


class MakeDump(DatabaseTest):
    def add_work_since_0_3(self, facts):
        facts["removal"] = self.approve(self.submit("removal", key_values={"OLD": {"remove": True}}))
        facts["scheduled"] = self.approve(self.submit("scheduled", key_values={"K": "later"}, not_before=in_minutes(90)))

        agent = facts["vault_agent"] = self.create_agent("vault")
        change = self.approve(self.submit("undone", target_provider_type="vault", key_values={"K": {"generate": {}}}))
        job = self.ask(200, "vault", f"POST /agents/{agent['id']}/jobs/claim", {"abilities": ["versions", "generate"]})
        self.ask(204, "vault", f"POST /agents/{agent['id']}/jobs/{job['id']}/complete",
                 {"status": "succeeded", "version_before": "1", "version_after": "2"}, {"X-Claim-Id": job["claim_id"]})
        facts["undo"] = self.approve(self.ask(201, "developer", f"POST /requests/{change}/undo", {"justification": "back"})["id"])

        self.ask(201, "approver", f"POST /requests/{facts['pending']}/comments", {"text": "Why?"})
        self.ask(200, "developer", f"POST /requests/{self.submit('withdrawn', key_values={'K': 'v'})}/cancel")
        self.grant("developer", "auditor", ends_at=in_minutes(90))

    def add_work_since_0_4(self, facts):
        agent = facts["named_agent"] = self.create_agent("aws-sm")
        self.ask(204, "aws-sm", f"POST /agents/{agent['id']}/heartbeat", {"stores": [{"provider_type": "aws-sm", "cluster_name": "eu"}]})
        facts["named"] = self.submit("shop/db", target_provider_type="aws-sm", cluster_name="eu", key_values={"K": "v"}, justification="Änderung")

        account = self.ask(201, "admin", "POST /users", {"email": "ci@example.org", "kind": "service"})["id"]
        self.grant("ci", "developer")
        self.ask(201, "admin", f"POST /users/{account}/trusts", {
            "name": "deploy", "issuer": "https://token.actions.githubusercontent.com",
            "claims": {"repository_id": ["456789"], "ref": ["refs/heads/main"]}})

    def add_work_since_0_5(self, facts):
        facts["invitation"] = self.ask(201, "admin", "POST /invitations", {"email": "new@example.org"})["url"].split("#")[1]
        self.ask(200, "admin", "POST /protections", {"folder": "eu:shop/prod/", "approvers": ["approver@example.org"], "anyway": True})
        facts["protected"] = self.submit("shop/prod/db", target_provider_type="aws-sm", cluster_name="eu", key_values={"K": "v"})
        store = self.sql("SELECT id FROM stores WHERE name = 'eu'")
        self.ask(200, "admin", f"PUT /stores/{store}/name", {"name": "europe"})
        self.ask(204, "file", f"POST /agents/{facts['agent']['id']}/heartbeat", {"stores": [{"provider_type": "file"}]})
        wait_for(lambda: not self.sql("SELECT id FROM access_requests WHERE store_id IS NULL AND status IN ('pending', 'approved')"),
                 "the open requests have their stores")

    def add_work_since_0_6(self, facts):
        agent = facts["deleting_agent"] = self.create_agent("azure-kv")
        jobs = f"POST /agents/{agent['id']}/jobs"
        report = facts["deleting_report"] = {"abilities": ["versions", "generate", "delete"], "stores": [{"provider_type": "azure-kv"}]}
        self.ask(204, "azure-kv", f"POST /agents/{agent['id']}/heartbeat", report)

        def carry_out(**result):
            while (job := self.ask(200, "azure-kv", f"{jobs}/claim", report))["job_type"] == "discover":
                pass
            self.ask(204, "azure-kv", f"{jobs}/{job['id']}/complete", {"status": "succeeded", **result}, {"X-Claim-Id": job["claim_id"]})

        for name in ("deleted", "retired"):
            self.approve(self.submit(name, target_provider_type="azure-kv", key_values={"K": {"generate": {}}}))
            carry_out(version_after="a1")
            facts[name] = self.submit(name, target_provider_type="azure-kv", deletes_secret=True)
        self.ask(200, "approver", f"POST /requests/{facts['deleted']}/approve", {"deletes_secret": True})
        carry_out(version_before="a1", secret={"exists": False})
        self.assertEqual(self.status_of(facts["deleted"]), "executed")

        self.headers["scim"] = {"Authorization": f"Bearer {self.ask(201, 'admin', 'POST /scim-tokens', {'name': 'provider'})['token']}"}
        self.ask(201, "admin", "POST /group-roles", {"group_name": "audit", "role_id": self.sql("SELECT id FROM roles WHERE name = 'auditor'")})
        facts["member"] = self.ask(201, "scim", "POST /scim/v2/Users", {"userName": "kim@example.org"})["id"]
        self.ask(201, "scim", "POST /scim/v2/Groups", {"displayName": "audit", "members": [{"value": facts["member"]}]})

    def add_work_since_0_11(self, facts):
        changes = [{"target_provider_type": "file", "target_secret_ref": secret, "justification": "test", "key_values": {"K": value}}
                   for secret, value in (("set/user", "shop"), ("set/password", "changeme"))]
        facts["set"] = [member["id"] for member in self.ask(201, "developer", "POST /request-sets", {"type": "patch", "requests": changes})]
        self.approve(facts["set"][0])

    def test_make_dump(self):
        self.install(PROGRAMS)
        self.start(PROGRAMS, SB_WORKER_NOTIFICATIONS_INTERVAL="1h")
        self.log_in("admin", "approver", "developer")
        self.edit_workflow(notification_channels=["email:approvers", "email:requester"])
        facts = {"agent": self.create_agent("file"),
                 "pending": self.submit("pending", key_values={"K": "typed"}),
                 "approved": self.approve(self.submit("approved", key_values={"K": "typed", "RANDOM": {"generate": {}}}))}
        for minor, add_work in ((3, self.add_work_since_0_3), (4, self.add_work_since_0_4), (5, self.add_work_since_0_5),
                                (6, self.add_work_since_0_6), (11, self.add_work_since_0_11)):
            if int(VERSION.split(".")[1]) >= minor:
                add_work(facts)
        self.stop(self.port)
        with open(f"{HERE}/{VERSION}.sql", "w", encoding="utf-8") as file:
            file.write(f"-- Written by the server of version {VERSION} with make_dump.py. Later versions must open it, so it never changes.\n")
            file.write(re.sub(r"\n\n+", "\n", self.dump()))
        with open(f"{HERE}/{VERSION}.json", "w", encoding="utf-8") as file:
            print(json.dumps(facts, indent=2), file=file)


if __name__ == "__main__":
    unittest.main()
