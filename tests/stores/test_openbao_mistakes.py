#!/usr/bin/env python3
"""Usual mistakes in connecting a real OpenBao: each names its cause, and its correction is enough."""

import json
import tempfile
import unittest

from broker import Broker
from harness import BIN, BUILD, run, wait_for
from openbao import OpenBao, program


class Mistakes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="mistakes-")
        cls.addClassCleanup(place.cleanup)
        cls.bao = OpenBao(program(f"{BUILD}/tests"), place.name)
        cls.addClassCleanup(cls.bao.stop)
        cls.bao.must("POST", "sys/namespaces/team")
        for space in ("", "team/"):
            cls.bao.must("POST", f"{space}sys/mounts/secret", {"type": "kv", "options": {"version": "2"}})
            wait_for(lambda at=space: cls.bao.call("POST", f"{at}secret/data/pay/db", {"data": {"K": "old"}})[0] == 200, "the mount is ready")
            cls.bao.must("PUT", f"{space}sys/policies/acl/reader", {"policy": 'path "secret/*" { capabilities = ["read", "list"] }'})
            cls.bao.must("POST", f"{space}sys/auth/approle", {"type": "approle"})
            cls.bao.must("POST", f"{space}auth/approle/role/agent", {"token_policies": "reader"})

    def setUp(self):
        # Each test has its own server, because a store's default mount is no longer corrected automatically once any target names it.
        place = tempfile.TemporaryDirectory(prefix="mistakes-")
        self.addCleanup(place.cleanup)
        self.broker = Broker(place.name, "vault")
        self.addCleanup(self.broker.stop)

    def role(self, space=""):
        return {"SB_VAULT_APPROLE_ROLE_ID": self.bao.must("GET", f"{space}auth/approle/role/agent/role-id")["data"]["role_id"],
                "SB_VAULT_APPROLE_SECRET_ID": self.bao.must("POST", f"{space}auth/approle/role/agent/secret-id")["data"]["secret_id"]}

    def start(self, name, health, **settings):
        """Starts the agent of a store, and waits for its health. Returns the agent and the health's text."""
        agent, _ = self.broker.agent(name, **{"SB_CLUSTER_NAME": name, "SB_VAULT_ADDR": self.bao.url, "SB_VAULT_KV_MOUNT": "secret", **settings})
        (text,) = wait_for(lambda: [store["health_text"] for store in self.broker.call("admin", "GET /stores")
                                    if (store["name"], store["health"]) == (name, health)], f"the store is {health}", pause=0.5)
        return agent, text

    def fault_of(self, name, **settings):
        agent, text = self.start(name, "failing", **settings)
        agent.terminate()
        agent.wait()
        return text

    def test_a_wrong_mount_is_reported(self):
        self.assertIn("SB_VAULT_KV_MOUNT", self.fault_of("mount", SB_VAULT_TOKEN=self.bao.token, SB_VAULT_KV_MOUNT="kv"))
        self.assertEqual(self.start("mount", "working", SB_VAULT_TOKEN=self.bao.token)[1], "1 secret found.")

    def test_a_wrong_secret_id_and_locked_role_are_reported(self):
        role = self.role()
        self.assertRegex(self.fault_of("role", **role | {"SB_VAULT_APPROLE_SECRET_ID": "wrong"}), r"Retrying at \d")
        self.start("role", "working", **role)
        # Another program locks the role.
        for _ in range(5):
            self.bao.call("POST", "auth/approle/login", {"role_id": role["SB_VAULT_APPROLE_ROLE_ID"], "secret_id": "wrong"})
        self.assertIn("sys/locked-users", self.fault_of("locked", **role))

    def test_a_missing_namespace_is_reported(self):
        token = self.bao.must("POST", "team/auth/token/create", {"policies": ["reader"]})["auth"]["client_token"]
        self.assertIn("set SB_VAULT_NAMESPACE", self.fault_of("team-token", SB_VAULT_TOKEN=token))
        self.assertIn("set SB_VAULT_NAMESPACE", self.fault_of("team-role", **self.role("team/")))
        self.start("team-role", "working", SB_VAULT_NAMESPACE="team", **self.role("team/"))
        for space in ("", "team"):
            output = run([f"{BIN}/sb-server", "doctor"], code=None, env={
                "DATABASE_URL": self.broker.server.database_url, "API_ADDR": "127.0.0.1:0", "SB_KMS_BACKEND": "vault-transit",
                "SB_KMS_VAULT_KEY": "broker", "SB_KMS_VAULT_ADDR": self.bao.url, "SB_KMS_VAULT_TOKEN": token,
                "SB_KMS_VAULT_NAMESPACE": space}).stdout
            self.assertRegex(output, r"FAIL +kms .*update capability on that path\." + ("\n" if space else ".*set SB_KMS_VAULT_NAMESPACE"))

    def test_a_token_without_write_access_reports_missing_capability(self):
        self.start("reader", "working", SB_VAULT_TOKEN=self.bao.new_token("reader"))
        for secret, capability in (("pay/db", "update"), ("pay/new", "create")):
            request = self.broker.approved("patch", "vault", secret, "--store", "reader", "--value-stdin", "K", given="new")
            self.assertIn(f"“{capability}” capability on path “secret/data/{secret}”", self.broker.ended(request)["failure_reason"])

    def test_a_token_limited_to_one_folder_works_once_targets_are_set(self):
        self.bao.must("POST", "sys/mounts/shared", {"type": "kv", "options": {"version": "2"}})
        wait_for(lambda: self.bao.call("POST", "shared/data/pay/db", {"data": {"K": "old"}})[0] == 200, "the mount is ready")
        self.bao.policy("folder", {f"{mount}/metadata/pay/*": "list read" for mount in ("secret", "shared")})
        self.assertIn("secret/metadata/*", self.start("folder", "failing", SB_VAULT_TOKEN=self.bao.new_token("folder"))[1])
        targets = [{"provider_type": "vault", "cluster_name": "folder", "kv_mount": mount, "secret_ref_prefix": "pay/"}
                   for mount in ("secret", "shared")]
        self.broker.sbctl("admin", "apply", "--yes", "-f", "-", given=json.dumps(
            {"projects": [{"name": "pay", "environments": [{"name": "live", "targets": targets}]}]}))
        (store,) = wait_for(lambda: [store for store in self.broker.call("admin", "GET /stores")
                                     if (store["name"], store["secret_count"]) == ("folder", 2)],
                            "both folders are discovered", pause=0.5)
        self.assertEqual(store["health"], "working")
        self.assertNotIn("403", store["discovery_note"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
