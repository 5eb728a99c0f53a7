#!/usr/bin/env python3
"""A delete and its undo, with real programs and an agent that has exactly the rights of the manual. The argument names a class."""

import fnmatch
import http.server
import json
import os
import re
import tempfile
import threading
import unittest

from aws import Aws
from broker import Broker
from harness import BUILD, wait_for
from openbao import OpenBao, program

VALUES = {"USER": "shop", "PASSWORD": "tulip", "PORT": 5432}


def page(name):
    with open(f"{os.path.dirname(os.path.abspath(__file__))}/../../docs/{name}.md", encoding="utf-8") as file:
        return file.read()


def policy_in(name, heading):
    """Returns the statements of the first IAM policy after a heading."""
    return json.loads(re.search(rf"(?s)# {heading}\n.*?```json\n(.*?)```", page(name))[1])["Statement"]


class Delete:
    """The tests. A class for a store adds `start_store`, which returns the agent's settings, and `put` and `read`."""

    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="delete-")
        cls.addClassCleanup(place.cleanup)
        cls.directory = f"{place.name}/store"
        os.makedirs(cls.directory, mode=0o700)
        settings = cls.start_store()
        cls.broker = Broker(place.name, cls.provider, SB_RATE_LIMIT="0")
        cls.addClassCleanup(cls.broker.stop)
        cls.call = cls.broker.call
        cls.broker.agent("agent", **settings)
        wait_for(lambda: any("last_discovery_at" in store for store in cls.call("admin", "GET /stores")), "the store is discovered")

    def discover(self):
        payload = {"target_provider_type": self.provider, "cluster_name": "day"}
        job = self.call("admin", "POST /jobs", {"job_type": "discover", "payload": payload})["id"]
        wait_for(lambda: self.call("admin", f"GET /jobs/{job}")["status"] == "succeeded", "the discovery ends")
        self.assertEqual(self.call("admin", f"GET /jobs/{job}")["result"]["not_listed"], 0)

    def known(self, ref):
        """Creates a secret that the server knows."""
        self.put(ref, {"PASSWORD": "older"})
        self.put(ref, VALUES)
        self.discover()
        return ref

    def ask_to_delete(self, ref, role="developer"):
        body = {"target_provider_type": self.provider, "target_secret_ref": ref, "justification": "retired", "deletes_secret": True}
        return self.call(role, "POST /requests", body)

    def carry_out(self, request, status="executed"):
        self.call("approver", f"POST /requests/{request['id']}/approve", {"deletes_secret": True} if request.get("deletes_secret") else {})
        ended = self.broker.ended(request["id"])
        self.assertEqual(ended["status"], status, ended)
        return ended

    def undo(self, delete, status="executed"):
        return self.carry_out(self.call("developer", f"POST /requests/{delete['id']}/undo", {"justification": "still in use"}), status)

    def state_of(self, request):
        self.discover()
        return self.call("developer", f"GET /secrets/{request['secret_id']}/details")["state"]

    def test_an_application_reads_the_same_values_after_the_undo(self):
        ref = self.known("shop/old")
        delete = self.carry_out(self.ask_to_delete(ref))
        self.assertIsNone(self.read(ref))
        self.assertEqual(self.state_of(delete), "missing")
        self.undo(delete)
        self.assertEqual(self.read(ref), VALUES)
        self.assertEqual(self.state_of(delete), "present")
        # No discovery has taken either job for a change outside.
        last, before, *_ = self.call("developer", f"GET /secrets/{delete['secret_id']}/history")
        self.assertTrue(last.get("restores_secret") and before.get("deletes_secret"), (last, before))

    def test_another_developer_finds_the_delete_and_undoes_it(self):
        ref = self.known("shop/needed")
        delete = self.ask_to_delete(ref, "admin")
        self.call("approver", f"POST /requests/{delete['id']}/approve", {"deletes_secret": True})
        wait_for(lambda: self.call("admin", f"GET /requests/{delete['id']}")["status"] == "executed", "the secret is deleted")
        self.call("developer", f"GET /requests/{delete['id']}", status=404)
        command = json.loads(self.broker.sbctl("developer", "show", ref))["keys_text"].partition("run: sbctl ")[2]
        self.carry_out(json.loads(self.broker.sbctl("developer", *command.split(), "--reason", "still in use")))
        self.assertEqual(self.read(ref), VALUES)

    def test_a_write_after_the_request_makes_the_delete_fail(self):
        ref = self.known("shop/busy")
        request = self.ask_to_delete(ref)
        self.put(ref, {"PASSWORD": "newer"})
        self.assertIn("has changed since the request", self.carry_out(request, "failed")["failure_reason"])
        self.assertEqual(self.read(ref), {"PASSWORD": "newer"})

    def test_a_change_after_delete_either_fails_or_blocks_restore(self):
        ref = self.known("shop/again")
        delete = self.carry_out(self.ask_to_delete(ref))
        change = self.broker.ended(self.broker.patch(ref, "K", "new"))
        if self.provider == "aws-sm":
            self.assertIn("Undo the request", change["failure_reason"])
            self.undo(delete)
            self.assertEqual(self.read(ref), VALUES)
        else:
            self.assertEqual(change["status"], "executed")
            refusal = self.call("developer", f"POST /requests/{delete['id']}/undo", {"justification": "still in use"}, 409)
            self.assertIn("A restore never replaces an existing secret", refusal["detail"])
            self.assertEqual(self.read(ref), {"K": "new"})


class InFiles(Delete, unittest.TestCase):
    provider = "file"

    @classmethod
    def start_store(cls):
        os.mkdir(f"{cls.directory}/shop")
        return {"SB_FILE_ROOT": cls.directory}

    def put(self, ref, values):
        with open(f"{self.directory}/{ref}.json", "w", encoding="utf-8") as file:
            json.dump(values, file)

    def read(self, ref):
        try:
            with open(f"{self.directory}/{ref}.json", encoding="utf-8") as file:
                return json.load(file)
        except FileNotFoundError:
            return None


class InOpenBao(Delete, unittest.TestCase):
    provider = "vault"

    @classmethod
    def start_store(cls):
        cls.bao = OpenBao(program(f"{BUILD}/tests"), cls.directory)
        cls.addClassCleanup(cls.bao.stop)
        cls.bao.must("POST", "sys/mounts/kv", {"type": "kv", "options": {"version": "2"}})
        wait_for(lambda: cls.bao.call("POST", "kv/data/first", {"data": {}})[0] == 200, "the mount is ready")
        cls.policy = re.search(r"(?s)policy write secret-broker-agent - <<'END'\n(.*?)END", page("tutorial")).group(1)
        cls.allow(cls.policy)
        cls.token = cls.bao.new_token("agent")
        return {"SB_VAULT_ADDR": cls.bao.url, "SB_VAULT_TOKEN": cls.token}

    @classmethod
    def allow(cls, policy):
        cls.bao.must("PUT", "sys/policies/acl/agent", {"policy": policy})

    def put(self, ref, values):
        self.bao.must("POST", f"kv/data/{ref}", {"data": values})

    def read(self, ref):
        status, response = self.bao.call("GET", f"kv/data/{ref}")
        self.assertIn(status, (200, 404))
        return response["data"]["data"] if status == 200 else None

    def test_each_missing_capability_is_reported(self):
        self.addCleanup(self.allow, self.policy)
        ref = self.known("shop/rights")
        self.allow(self.policy.replace("kv/delete/", "other/"))
        self.assertIn(f"“update” capability on path “kv/delete/{ref}”", self.carry_out(self.ask_to_delete(ref), "failed")["failure_reason"])
        self.allow(self.policy.replace("kv/undelete/", "other/"))
        delete = self.carry_out(self.ask_to_delete(ref))
        self.assertIn(f"“update” capability on path “kv/undelete/{ref}”", self.undo(delete, "failed")["failure_reason"])
        self.allow(self.policy)
        self.undo(delete)
        self.assertEqual(self.read(ref), VALUES)

    def test_the_agent_policy_forbids_permanent_deletion(self):
        self.put("shop/safe", VALUES)
        self.assertEqual(self.bao.call("POST", "kv/destroy/shop/safe", {"versions": [1]}, self.token)[0], 403)
        self.assertEqual(self.bao.call("DELETE", "kv/metadata/shop/safe", None, self.token)[0], 403)

    def test_a_restore_undeletes_only_the_deleted_version(self):
        ref = self.known("shop/leaked")
        self.bao.must("POST", f"kv/delete/{ref}", {"versions": [1]})
        self.undo(self.carry_out(self.ask_to_delete(ref)))
        self.assertEqual(self.bao.secret(ref), (VALUES, 2))
        self.assertIsNone(self.read(f"{ref}?version=1"))

    def test_a_restore_does_not_replace_secret_created_outside(self):
        ref = self.known("shop/taken")
        restore = self.call("developer", f"POST /requests/{self.carry_out(self.ask_to_delete(ref))['id']}/undo", {"justification": "back"})
        self.put(ref, {"K": "new"})
        self.assertIn("A different secret now has this name", self.carry_out(restore, "failed")["failure_reason"])
        self.assertEqual(self.read(ref), {"K": "new"})

    def test_a_destroyed_version_cannot_be_restored(self):
        ref = self.known("shop/destroyed")
        delete = self.carry_out(self.ask_to_delete(ref))
        self.bao.must("POST", f"kv/destroy/{ref}", {"versions": [2]})
        self.assertIn("no longer available in the store", self.undo(delete, "failed")["failure_reason"])

    def test_the_delete_fails_for_recreated_secret_with_same_version(self):
        ref = self.known("shop/twin")
        request = self.ask_to_delete(ref)
        self.bao.must("DELETE", f"kv/metadata/{ref}")
        for _ in range(2):
            self.put(ref, {"K": "new"})
        self.assertIn("version 2, but that version was written at a different time", self.carry_out(request, "failed")["failure_reason"])
        self.assertEqual(self.read(ref), {"K": "new"})


class PolicyGate(http.server.ThreadingHTTPServer):
    """Passes on to moto what the IAM statements allow. moto itself understands neither these resources nor these conditions."""

    def __init__(self, aws, statements):
        super().__init__(("127.0.0.1", 0), GateCall)
        self.aws, self.statements = aws, statements

    def allows(self, operation, body):
        name = body.get("SecretId", body.get("Name"))
        resource = f"arn:aws:secretsmanager:eu-central-1:111122223333:secret:{name}-AbCdEf" if name else "*"
        tests = {"Bool": lambda given, limit: json.dumps(given) == limit, "NumericLessThan": lambda given, limit: given < int(limit)}

        def applies(statement):
            actions = statement["Action"] if isinstance(statement["Action"], list) else [statement["Action"]]
            conditions = [(tests[test], key.partition(":")[2], limit)
                          for test, keys in statement.get("Condition", {}).items() for key, limit in keys.items()]
            return (f"secretsmanager:{operation}" in actions and fnmatch.fnmatchcase(resource, statement["Resource"])
                    and all(key in body and test(body[key], limit) for test, key, limit in conditions))

        return {statement["Effect"] for statement in self.statements if applies(statement)} == {"Allow"}


class GateCall(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        operation, body = self.headers["X-Amz-Target"].partition(".")[2], json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        is_allowed = self.server.allows(operation, body)
        status, response = self.server.aws.call(operation, **body) if is_allowed else (400, {"__type": "AccessDeniedException"})
        text = json.dumps(response).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_):
        pass


class InAws(Delete, unittest.TestCase):
    provider = "aws-sm"

    @classmethod
    def start_store(cls):
        cls.aws = Aws(f"{BUILD}/tests", cls.directory)
        cls.addClassCleanup(cls.aws.stop)
        cls.for_changes, cls.for_deletes = policy_in("agents", "AWS Secrets Manager"), policy_in("reference/stores", "Deleting in AWS")
        cls.gate = PolicyGate(cls.aws, cls.for_changes + cls.for_deletes)
        threading.Thread(target=cls.gate.serve_forever, daemon=True).start()
        cls.addClassCleanup(cls.gate.server_close)
        cls.addClassCleanup(cls.gate.shutdown)
        return {**cls.aws.settings(), "SB_AWS_ENDPOINT": f"http://127.0.0.1:{cls.gate.server_port}"}

    def put(self, ref, values):
        if self.aws.call("CreateSecret", Name=ref, SecretString=json.dumps(values))[0] != 200:
            self.aws.must("PutSecretValue", SecretId=ref, SecretString=json.dumps(values))

    def read(self, ref):
        status, response = self.aws.call("GetSecretValue", SecretId=ref)
        self.assertIn(status, (200, 400))
        return json.loads(response["SecretString"]) if status == 200 else None

    def test_a_missing_iam_permission_is_reported(self):
        self.addCleanup(setattr, self.gate, "statements", self.gate.statements)
        self.gate.statements = self.for_changes
        ref = self.known("shop/rights")
        self.assertIn("secretsmanager:DeleteSecret", self.carry_out(self.ask_to_delete(ref), "failed")["failure_reason"])
        self.assertEqual(self.read(ref), VALUES)

    def test_the_agent_policy_forbids_shortening_recovery_window(self):
        for more in ({"ForceDeleteWithoutRecovery": True}, {"RecoveryWindowInDays": 7}):
            self.assertFalse(self.gate.allows("DeleteSecret", {"SecretId": "shop/safe", **more}))

    def test_a_secret_with_replicas_is_not_deleted(self):
        ref = self.known("shop/everywhere")
        self.aws.must("ReplicateSecretToRegions", SecretId=ref, AddReplicaRegions=[{"Region": "eu-west-1"}])
        self.assertIn("has replicas", self.carry_out(self.ask_to_delete(ref), "failed")["failure_reason"])
        self.assertEqual(self.read(ref), VALUES)


if __name__ == "__main__":
    unittest.main(verbosity=2)
