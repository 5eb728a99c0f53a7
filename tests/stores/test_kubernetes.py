#!/usr/bin/env python3
"""Secret Broker with a real Kubernetes API server.

The agent has the account, the rights and the kubeconfig that docs/agents.md describes.
"""

import json
import os
import tempfile
import threading
import unittest

from broker import Broker
from cluster import Kubernetes, Webhook, programs
from harness import BUILD, SOURCE, wait_for

AUDIENCE = "https://broker.example.org"
MANIFESTS = f"{SOURCE}/packaging/kubernetes"


class BesideKubernetes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.place = tempfile.TemporaryDirectory(prefix="kubernetes-")
        cls.addClassCleanup(cls.place.cleanup)
        for part in ("cluster", "broker"):
            os.makedirs(f"{cls.place.name}/{part}")
        cls.cluster = Kubernetes(programs(f"{BUILD}/tests"), f"{cls.place.name}/cluster")
        cls.addClassCleanup(cls.cluster.stop)
        cls.cluster.kubectl("create", "namespace", "shop")
        cls.cluster.kubectl("apply", "--filename", f"{MANIFESTS}/agent.yaml", "--filename", f"{MANIFESTS}/discovery.yaml")
        cls.cluster.kubectl("--namespace", "shop", "create", "role", "new-secrets", "--verb", "create", "--resource", "secrets")
        cls.cluster.kubectl("--namespace", "shop", "create", "rolebinding", "new-secrets", "--role", "new-secrets",
                            "--serviceaccount", "secret-broker:secret-broker-agent")
        cls.broker = Broker(f"{cls.place.name}/broker", "kubernetes", SB_PUBLIC_URL=AUDIENCE)
        cls.addClassCleanup(cls.broker.stop)
        cls.cluster.kubectl("--namespace", "secret-broker", "create", "role", "renew-token", "--verb", "create",
                            "--resource", "serviceaccounts/token", "--resource-name", "secret-broker-agent")
        cls.cluster.kubectl("--namespace", "secret-broker", "create", "rolebinding", "renew-token", "--role", "renew-token",
                            "--serviceaccount", "secret-broker:secret-broker-agent")
        cls.config = cls.cluster.kubeconfig("agent", {"tokenFile": "token"})
        cls.put_token(cls.new_token(cls.cluster.admin))
        _, probe = cls.broker.agent("agent", SB_KUBERNETES_CONFIG=cls.config)
        cls.probe = staticmethod(probe)

    @classmethod
    def new_token(cls, config):
        return cls.cluster.kubectl("--kubeconfig", config, "--namespace", "secret-broker",
                                   "create", "token", "secret-broker-agent", "--duration", "24h").strip()

    @classmethod
    def put_token(cls, token):
        path = f"{cls.cluster.directory}/token"
        with open(f"{path}.new", "w", encoding="utf-8") as file:
            file.write(token + "\n")
        os.rename(f"{path}.new", path)

    def ended(self, number, status):
        ended = self.broker.ended(number)
        self.assertEqual(ended["status"], status, ended)
        return ended

    def job(self, number):
        jobs = json.loads(self.broker.sbctl("admin", "job", "list"))
        return next(job for job in jobs if job.get("request_id") == number)

    def test_a_pod_logs_in_with_service_account_token(self):
        """As docs/pipelines.md describes it."""
        keys = f"{self.place.name}/keys.json"
        with open(keys, "w", encoding="utf-8") as file:
            file.write(self.cluster.kubectl("get", "--raw", "/openid/v1/jwks"))
        issuer = json.loads(self.cluster.kubectl("get", "--raw", "/.well-known/openid-configuration"))["issuer"]
        self.broker.trust(issuer, "--claim", "sub=system:serviceaccount:shop:deploy", "--keys-file", keys)
        for account in ("deploy", "other"):
            self.cluster.kubectl("--namespace", "shop", "create", "serviceaccount", account)

        def token(*words):
            return self.cluster.kubectl("--namespace", "shop", "create", "token", *words).strip()

        self.assertEqual(self.broker.pipeline(token("deploy"), "whoami"), "aud")
        self.assertEqual(self.broker.pipeline(token("other", "--audience", AUDIENCE), "whoami"), "sub")
        made = self.broker.pipeline(token("deploy", "--audience", AUDIENCE), "request", "read", "kubernetes", "shop/pod", "--justification", "a test")
        self.assertEqual(made["pipeline_text"], "Requested by a pipeline running as “system:serviceaccount:shop:deploy”.")

    def test_the_agent_creates_changes_reads_and_discovers_secret(self):
        self.ended(self.broker.patch("shop/new", "K", "first"), "executed")
        self.assertEqual(self.cluster.secret("shop/new")["type"], "Opaque")
        # Another client changes another key.
        self.assertEqual(self.cluster.change("shop/new", {"other": "1"}), 200)
        ended = self.ended(self.broker.patch("shop/new", "K", "second"), "executed")
        self.assertEqual(self.cluster.values("shop/new"), {"K": "second", "other": "1"})
        self.assertEqual(ended["version_after"], self.cluster.secret("shop/new")["metadata"]["resourceVersion"])
        read = self.broker.approved("read", "kubernetes", "shop/new", "--key", "K")
        self.ended(read, "executed")
        self.assertIn("second", self.broker.reveal(read, "K"))
        discovery = json.loads(self.broker.sbctl("admin", "job", "discover", "kubernetes", "--cluster", "day"))["id"]
        wait_for(lambda: json.loads(self.broker.sbctl("admin", "job", "show", discovery))["status"] == "succeeded", "the discovery ends")
        self.assertIn("shop/new", self.broker.sbctl("admin", "secret", "list"))

    def test_a_secret_being_replaced_by_another_tool_is_still_patched(self):
        """`kubectl replace --force` deletes the Secret and creates it a moment later."""
        self.assertEqual(self.cluster.create("shop/replaced", {"K": "old", "other": "1"}, labels={"webhook": "replaced"}), 201)
        created = []

        def replace():
            # The agent's change is on its way.
            self.cluster.delete("shop/replaced")
            threading.Timer(0.5, lambda: created.append(self.cluster.create("shop/replaced", {"K": "old", "other": "2"}))).start()
            return True

        webhook = Webhook(self.cluster, "replaced", replace)
        self.ended(self.broker.patch("shop/replaced", "K", "new"), "executed")
        webhook.remove()
        self.assertEqual(created, [201])
        self.assertEqual(self.cluster.values("shop/replaced"), {"K": "new", "other": "2"})

    def test_a_secret_deleted_during_patch_is_not_recreated(self):
        self.assertEqual(self.cluster.create("shop/deleted", {"K": "old", "other": "1"}, labels={"webhook": "deleted"}), 201)
        webhook = Webhook(self.cluster, "deleted", lambda: self.cluster.delete("shop/deleted"))
        self.assertIn("was deleted", json.dumps(self.ended(self.broker.patch("shop/deleted", "K", "new"), "failed")))
        webhook.remove()
        self.assertIsNone(self.cluster.secret("shop/deleted"))

    def test_a_secret_deleted_while_job_is_queued_is_not_recreated(self):
        self.assertEqual(self.cluster.create("shop/waiting", {"K": "old", "other": "1"}, labels={"webhook": "waiting"}), 201)
        webhook = Webhook(self.cluster, "waiting", lambda: False)
        number = self.broker.patch("shop/waiting", "K", "new")
        wait_for(lambda: "“waiting.example.org”" in (self.job(number).get("note") or ""), "the job names the webhook")
        wait_for(lambda: self.job(number)["status"] == "queued", "the job waits between two claims")
        self.cluster.delete("shop/waiting")
        self.assertIn("was deleted", json.dumps(self.ended(number, "failed")))
        webhook.remove()
        self.assertIsNone(self.cluster.secret("shop/waiting"))

    def test_a_secret_pending_deletion_is_not_patched(self):
        self.assertEqual(self.cluster.create("shop/leaving", {"K": "old"}, finalizers=["example.org/test"]), 201)
        self.assertEqual(self.cluster.delete("shop/leaving"), 200)
        self.assertIn("deleting", json.dumps(self.ended(self.broker.patch("shop/leaving", "K", "new"), "failed")))

    def test_server_side_applied_secret_is_patched_with_note(self):
        manifest = json.dumps({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "applied", "namespace": "shop"},
                               "stringData": {"K": "old"}})
        apply = ("apply", "--server-side", "--filename", "-")
        self.cluster.kubectl(*apply, given=manifest)
        for value in ("new", "newer"):
            number = self.broker.patch("shop/applied", "K", value)
            self.ended(number, "executed")
            self.assertIn("“kubectl”", self.job(number)["note"])
            self.assertEqual(self.cluster.values("shop/applied"), {"K": value})

    def test_a_broken_webhook_delays_only_affected_secrets(self):
        # More jobs than the agent runs at once.
        refs = [f"shop/checked{number}" for number in range(6)]
        for ref in refs:
            self.assertEqual(self.cluster.create(ref, {"K": "old"}, labels={"webhook": "broken"}), 201)
        self.assertEqual(self.cluster.create("shop/free", {"K": "old"}), 201)
        webhook = Webhook(self.cluster, "broken", lambda: False)
        waiting = [self.broker.patch(ref, "K", "new") for ref in refs]
        wait_for(lambda: "“broken.example.org”" in (self.job(waiting[-1]).get("note") or ""), "the job names the webhook")
        self.assertEqual(self.broker.ended(self.broker.patch("shop/free", "K", "new"), 20)["status"], "executed")
        for number in waiting:
            self.assertEqual(self.broker.status(number)["status"], "approved")
        self.assertEqual(self.probe("/readyz")[0], 200)
        webhook.remove()
        for number, ref in zip(waiting, refs):
            self.ended(number, "executed")
            self.assertEqual(self.cluster.values(ref), {"K": "new"})

    def test_a_new_token_in_file_is_picked_up(self):
        self.assertEqual(self.cluster.create("shop/token", {"K": "old"}), 201)
        # The agent's account renews its token itself, while that is valid.
        self.put_token(self.new_token(self.config))
        self.ended(self.broker.patch("shop/token", "K", "first"), "executed")
        self.put_token("expired")
        number = self.broker.patch("shop/token", "K", "new")
        wait_for(lambda: self.probe("/readyz")[0] == 503, "the agent says that it cannot work")
        self.assertIn("rejected this agent's credentials", self.probe("/readyz")[1])
        self.assertEqual(self.broker.status(number)["status"], "approved")
        self.put_token(self.new_token(self.cluster.admin))
        self.ended(number, "executed")


if __name__ == "__main__":
    programs(f"{BUILD}/tests")
    unittest.main(verbosity=2)
