#!/usr/bin/env python3
"""Secret Broker with a real OpenBao server.

Approved requests are executed even if the store is down for a while.
"""

import json
import os
import tempfile
import time
import unittest
import urllib.parse

from broker import Broker
from harness import BUILD, DEADLINE_SECONDS, wait_for
from openbao import OpenBao, program


class BesideOpenBao(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        bao = program(f"{BUILD}/tests")
        cls.place = tempfile.TemporaryDirectory(prefix="openbao-")
        cls.addClassCleanup(cls.place.cleanup)
        os.makedirs(f"{cls.place.name}/bao")
        cls.bao = OpenBao(bao, f"{cls.place.name}/bao")
        cls.addClassCleanup(cls.bao.stop)
        cls.bao.must("POST", "sys/mounts/kv", {"type": "kv", "options": {"version": "2"}})
        cls.bao.must("POST", "sys/mounts/transit", {"type": "transit"})
        cls.bao.must("POST", "transit/keys/secret-broker")
        cls.bao.policy("transit", {"transit/datakey/plaintext/secret-broker": "update", "transit/decrypt/secret-broker": "update"})
        cls.bao.policy("agent", {"kv/data/*": "create read update patch", "kv/metadata/*": "list read",
                                 "kv/data/hr/*": "deny", "kv/metadata/hr/*": "deny"})
        wait_for(lambda: cls.bao.call("POST", "kv/data/app/db", {"data": {"USER": "shop", "PASSWORD": "old"}})[0] == 200, "the mount is ready")
        cls.bao.must("POST", "sys/auth/approle", {"type": "approle"})
        for role in ("agent", "transit"):
            cls.bao.must("POST", f"auth/approle/role/{role}", {"token_policies": role, "token_ttl": "20s", "token_max_ttl": "20s"})
        # The server's key service uses the same OpenBao. Its logins expire every 20 seconds.
        os.makedirs(f"{cls.place.name}/broker")
        cls.broker = Broker(f"{cls.place.name}/broker", "vault", SB_KMS_BACKEND="vault-transit", SB_KMS_VAULT_ADDR=cls.bao.url,
                            SB_KMS_VAULT_KEY="secret-broker", **cls.role("SB_KMS_VAULT_", "transit"))
        cls.addClassCleanup(cls.broker.stop)
        cls.token_file = f"{cls.place.name}/token"
        cls.put_token(cls.bao.new_token("agent"))
        cls.start_agent()

    @classmethod
    def start_agent(cls):
        cls.agent, probe = cls.broker.agent("by-token", SB_VAULT_ADDR=cls.bao.url, SB_VAULT_TOKEN_FILE=cls.token_file)
        cls.probe = staticmethod(probe)

    @classmethod
    def role(cls, prefix, name):
        """Returns the settings for a login with AppRole."""
        role_id = cls.bao.must("GET", f"auth/approle/role/{name}/role-id")["data"]["role_id"]
        secret_id = cls.bao.must("POST", f"auth/approle/role/{name}/secret-id")["data"]["secret_id"]
        return {f"{prefix}APPROLE_ROLE_ID": role_id, f"{prefix}APPROLE_SECRET_ID": secret_id}

    @classmethod
    def put_token(cls, token):
        with open(cls.token_file, "w", encoding="utf-8", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
            file.write(token + "\n")

    def executed(self, number, seconds=DEADLINE_SECONDS):
        ended = self.broker.ended(number, seconds)
        self.assertEqual(ended["status"], "executed", ended)

    def test_a_patch_writes_one_version_and_can_be_read_back(self):
        self.executed(self.broker.patch("app/db", "PASSWORD", "new"))
        values, version = self.bao.secret("app/db")
        self.assertEqual(values, {"USER": "shop", "PASSWORD": "new"})
        # Repeating the patch must not write a new version.
        self.executed(self.broker.patch("app/db", "PASSWORD", "new"))
        self.assertEqual(self.bao.secret("app/db")[1], version)
        read = self.broker.approved("read", "vault", "app/db", "--key", "PASSWORD")
        self.executed(read)
        self.assertIn("new", self.broker.reveal(read, "PASSWORD"))

    def test_names_with_special_characters_work(self):
        for name in ("signs/no#1", "signs/100%", "signs/why?version=1", "signs/back\\slash"):
            self.executed(self.broker.patch(name, "K", name))
            self.assertEqual(self.bao.secret(urllib.parse.quote(name)), ({"K": name}, 1))
        self.assertEqual(self.bao.must("LIST", "kv/metadata/signs")["data"]["keys"], ["100%", "back\\slash", "no#1", "why?version=1"])

    def test_a_removal_of_keys_can_be_undone(self):
        # Of a large secret, the agent sends only the changes.
        for name, rest in (("small", {}), ("large", {"LARGE": "x" * 5000})):
            before = {"PORT": 5432, "OLD": [{"a": None, "b": 1}], **rest}
            self.bao.must("POST", f"kv/data/app/{name}", {"data": before})
            change = self.broker.approved("patch", "vault", f"app/{name}", "--remove", "OLD", "--remove", "PORT", "--value-stdin", "NEW", given="y")
            self.executed(change)
            self.assertEqual(self.bao.secret(f"app/{name}"), ({"NEW": "y", **rest}, 2))
            self.executed(self.broker.approved("undo", change))
            self.assertEqual(self.bao.secret(f"app/{name}"), (before, 3))

    def test_an_undo_after_outside_change_requires_anyway_option(self):
        self.bao.must("POST", "kv/data/app/hand", {"data": {"K": "old"}})
        change = self.broker.patch("app/hand", "K", "new")
        self.executed(change)
        self.bao.must("POST", "kv/data/app/hand", {"data": {"K": "by hand"}})
        ended = self.broker.ended(self.broker.approved("undo", change))
        self.assertIn("would overwrite newer values", ended.get("failure_reason", ""), ended)
        self.executed(self.broker.approved("undo", change, "--anyway"))
        self.assertEqual(self.bao.secret("app/hand"), ({"K": "old"}, 4))

    def test_undo_of_new_secret_leaves_it_empty(self):
        change = self.broker.patch("app/made", "K", "v")
        self.executed(change)
        self.executed(self.broker.approved("undo", change))
        self.assertEqual(self.bao.secret("app/made"), ({}, 2))
        self.executed(self.broker.patch("app/made", "K", "again"))

    def test_undo_fails_if_previous_version_is_gone(self):
        self.bao.must("POST", "kv/data/app/lost", {"data": {"K": "old"}})
        change = self.broker.patch("app/lost", "K", "new")
        self.executed(change)

        def fails(why):
            before = self.bao.secret("app/lost")
            ended = self.broker.ended(self.broker.approved("undo", change, "--anyway"))
            self.assertIn(why, ended.get("failure_reason", ""), ended)
            self.assertNotIn("outcome", ended)
            self.assertEqual(self.bao.secret("app/lost"), before)

        self.bao.must("POST", "kv/delete/app/lost", {"versions": [1]})
        fails("has been deleted")
        self.bao.must("POST", "kv/destroy/app/lost", {"versions": [1]})
        fails("was destroyed")
        self.bao.must("POST", "kv/metadata/app/lost", {"max_versions": 1})
        self.bao.must("POST", "kv/data/app/lost", {"data": {"K": "newer"}})
        fails("is no longer available")

    def test_sealed_store_delays_patch_until_unsealed(self):
        # The server's keys are in the same store, so the request must be submitted before the store
        # is sealed.
        number = json.loads(self.broker.sbctl("developer", "request", "patch", "vault", "app/sealed", "--value-stdin", "K",
                                              "--justification", "a test", given="v"))["id"]
        self.bao.seal()
        self.broker.sbctl("approver", "request", "approve", number)
        wait_for(lambda: self.probe("/readyz")[0] == 503, "the agent says that it cannot work")
        self.assertIn("sealed", self.probe("/readyz")[1])
        self.assertEqual(self.broker.status(number)["status"], "approved")
        self.bao.unseal()
        self.executed(number)
        self.assertEqual(self.bao.secret("app/sealed")[0], {"K": "v"})
        wait_for(lambda: self.probe("/readyz")[0] == 200, "the agent is ready again")

    def test_a_revoked_token_delays_jobs_until_token_file_is_updated(self):
        with open(self.token_file, encoding="utf-8") as file:
            self.bao.must("POST", "auth/token/revoke", {"token": file.read().strip()})
        number = self.broker.patch("app/revoked", "K", "v")
        wait_for(lambda: self.probe("/readyz")[0] == 503, "the agent says that it cannot work")
        self.assertIn("SB_VAULT_TOKEN_FILE", self.probe("/readyz")[1])
        self.assertEqual(self.broker.status(number)["status"], "approved")
        self.put_token(self.bao.new_token("agent"))
        self.executed(number)
        self.assertEqual(self.bao.secret("app/revoked")[0], {"K": "v"})

    def test_a_secret_with_800_keys_can_be_patched(self):
        for part in (0, 400):
            self.bao.must("POST" if part == 0 else "PATCH", "kv/data/grown", {"data": {f"K{key:04}": "x" for key in range(part, part + 400)}})
        self.executed(self.broker.patch("grown", "K0001", "changed"))
        values, version = self.bao.secret("grown")
        self.assertEqual((len(values), values["K0001"], values["K0799"], version), (800, "changed", "x", 3))

    def test_exceeding_storage_size_limit_fails_patch(self):
        self.bao.must("POST", "kv/data/full", {"data": {"A": "x" * 600_000}})
        ended = self.broker.ended(self.broker.patch("full", "B", "y" * 600_000))
        self.assertEqual(ended["status"], "failed", ended)
        self.assertIn("too large for Vault", json.dumps(ended))

    def test_a_folder_denied_by_policy_is_skipped_in_discovery(self):
        self.bao.must("POST", "kv/data/hr/pay", {"data": {"K": "v"}})
        self.bao.must("POST", "kv/data/shop/web", {"data": {"K": "v"}})
        job = json.loads(self.broker.sbctl("admin", "job", "discover", "vault", "--cluster", "day"))["id"]

        def ended():
            now = json.loads(self.broker.sbctl("admin", "job", "show", job))
            return now if now["status"] not in ("queued", "claimed") else None

        done = wait_for(ended, "the discovery ends")
        self.assertEqual(done["status"], "succeeded", done)
        self.assertIn("hr/", done["note"])
        known = [secret["secret_ref"] for secret in json.loads(self.broker.sbctl("admin", "secret", "list"))["items"]]
        self.assertIn("shop/web", known)
        self.assertNotIn("hr/pay", known)

    def test_an_agent_with_approle_keeps_working_after_token_expiry(self):
        self.agent.terminate()
        self.agent.wait()
        process, probe = self.broker.agent("by-role", SB_VAULT_ADDR=self.bao.url, **self.role("SB_VAULT_", "agent"))
        wait_for(lambda: probe("/readyz")[0] == 200, "the agent is ready")
        self.executed(self.broker.patch("app/role", "K", "first"))
        # The agent's token expires after 20 seconds.
        time.sleep(22)
        self.executed(self.broker.patch("app/role", "K", "second"))
        self.assertEqual(self.bao.secret("app/role"), ({"K": "second"}, 2))
        process.terminate()
        process.wait()
        self.start_agent()


if __name__ == "__main__":
    unittest.main(verbosity=2)
