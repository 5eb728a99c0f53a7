#!/usr/bin/env python3
"""What the server knows about secrets, with real programs and each kind of store. The argument names a class."""

import datetime
import json
import os
import random
import tempfile
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from aws import Aws, AwsParameters
from broker import Broker
from cluster import Kubernetes, programs
from google_secrets import FakeClouds
from harness import BUILD, wait_for
from openbao import OpenBao, program

SEED = int(os.environ.get("SB_TEST_SEED", "1"))


def in_seconds(seconds):
    return (datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=seconds)).strftime("%Y-%m-%dT%H:%M:%SZ")


class SecretLifecycle:
    """The tests. A class for a store adds `start_store`, which returns the agent's settings, and `put`, `values` and `delete`."""

    name = "day"
    mount = None
    shop = "shop/"
    keeps_versions = False

    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="life-")
        cls.addClassCleanup(place.cleanup)
        cls.directory = f"{place.name}/store"
        os.makedirs(cls.directory, mode=0o700)
        settings = cls.start_store()
        cls.put(f"{cls.shop}db", {"DB_USER": "shop", "DB_PASSWORD": "old"})
        cls.broker = Broker(place.name, cls.provider, SB_RATE_LIMIT="0")
        cls.addClassCleanup(cls.broker.stop)
        cls.call = cls.broker.call
        project = cls.call("admin", "POST /projects", {"name": "shop"})["id"]
        environment = cls.call("admin", "POST /environments", {"project_id": project, "name": "prod", "type": "prod"})["id"]
        cls.call("admin", f"PUT /environments/{environment}/targets", {"targets": [{"provider_type": cls.provider, "secret_ref_prefix": cls.shop}]})
        cls.call("admin", f"PUT /environments/{environment}/watch", {"outside_changes": True})
        for agent in ("first", "second"):
            cls.broker.agent(agent, SB_CLUSTER_NAME=cls.name, **settings)
        # Nobody starts this discovery. It is the baseline for changes outside.
        wait_for(lambda: any("last_discovery_at" in store for store in cls.call("admin", "GET /stores")), "the store is discovered")
        cls.first_listed = cls.listed()

    @classmethod
    def listed(cls, query=""):
        return {secret["secret_ref"]: secret for secret in cls.call("developer", f"GET /secrets?limit=1000&{query}")["items"]}

    def discover(self, **more):
        store = {"cluster_name": self.name} if self.name else {}
        job = self.call("admin", "POST /jobs", {"job_type": "discover", "payload": {"target_provider_type": self.provider, **store, **more}})["id"]
        self.assertEqual(self.ended("admin", f"/jobs/{job}")["status"], "succeeded")

    def ended(self, role, path):
        def end():
            now = self.call(role, f"GET {path}")
            return now["status"] not in ("queued", "claimed", "approved") and now

        return wait_for(end, f"{path} ends", pause=0.02)

    def submit(self, ref, route="", **more):
        """Names neither the store nor a mount."""
        return self.call("developer", f"POST /requests{route}",
                         {"target_provider_type": self.provider, "target_secret_ref": ref, "justification": "a test", **more})

    def approve(self, request):
        self.call("approver", f"POST /requests/{request['id']}/approve", {})

    def carry_out(self, request, status="executed"):
        self.approve(request)
        ended = self.ended("developer", f"/requests/{request['id']}")
        self.assertEqual(ended["status"], status, ended)
        return ended

    def with_known_keys(self, request):
        def shown():
            now = self.call("approver", f"GET /requests/{request['id']}")
            return "known_at" in now.get("key_changes", {}) and now

        return wait_for(shown, "an agent tells the keys")

    def details(self, secret):
        return self.call("developer", f"GET /secrets/{secret}/details")

    def history(self, secret):
        return [entry["kind"] for entry in self.call("developer", f"GET /secrets/{secret}/history")][::-1]

    def changed_outside(self, start):
        return sorted(ref for ref in self.listed("changed_outside=true") if ref.startswith(start))

    def change_by_hand(self, ref, values):
        self.put(ref, values)

    def test_secret_is_tracked_through_changes_and_due_dates(self):
        (store,) = self.call("admin", "GET /stores")
        self.assertEqual((store["name"], store.get("default_mount")), (self.name or "default", self.mount))
        self.assertEqual(self.first_listed[f"{self.shop}db"]["cluster_name"], self.name or "default")
        secret = self.first_listed[f"{self.shop}db"]["id"]

        misspelt = self.with_known_keys(self.submit(f"{self.shop}db", key_values={"DB_PASWORD": "new"}))
        self.assertEqual((misspelt["status"], misspelt["secret_id"]), ("pending", secret))
        self.assertIn("similar_key", misspelt["warnings"])
        (key,) = misspelt["key_changes"]["keys"]
        self.assertEqual((key["state"], key["similar_key"]), ("new", "DB_PASSWORD"))
        self.call("approver", f"POST /requests/{misspelt['id']}/reject", {"reason": "misspelt"})

        request = self.submit(f"{self.shop}db", key_values={"DB_PASSWORD": "new", "PORT": "5432"})
        self.assertNotIn("similar_key", request.get("warnings", []))
        change = self.carry_out(request)
        done = change["key_changes"]
        self.assertEqual({key["key_name"]: key["state"] for key in done["keys"]}, {"DB_PASSWORD": "replaced", "PORT": "new"})
        self.assertEqual((done["is_result"], done["other_key_count"]), (True, 1))
        self.assertIn("Added as new keys: “PORT”.", change["note"])
        self.carry_out(self.submit(f"{self.shop}db", "/read", target_keys=["DB_PASSWORD"]))
        history, keys = ["changed", "read"], ["DB_PASSWORD", "DB_USER", "PORT"]
        if self.keeps_versions:
            self.carry_out(self.call("developer", f"POST /requests/{change['id']}/undo", {"justification": "back"}))
            history, keys = history + ["undone"], keys[:2]
        else:
            self.call("developer", f"POST /requests/{change['id']}/undo", {"justification": "back"}, status=409)
        self.discover()
        self.assertEqual(self.history(secret), history)
        self.assertEqual([key["name"] for key in self.details(secret)["keys"]], keys)
        self.assertEqual(sorted(self.values(f"{self.shop}db")), keys)

        self.change_by_hand(f"{self.shop}db", {"DB_USER": "shop", "DB_PASSWORD": "by hand"})
        self.discover()
        self.assertEqual(self.history(secret), history + ["changed_outside"])
        self.assertEqual(self.changed_outside(f"{self.shop}db"), [f"{self.shop}db"])

        request = self.submit(f"{self.shop}db", key_values={"DB_PASSWORD": "newer"}, due_at=in_seconds(3))
        self.assertIn("changed_outside", request["warnings"])
        self.assertEqual(self.listed(f"due_before={in_seconds(3600)}"), {})
        self.carry_out(request)
        wait_for(lambda: f"{self.shop}db" in self.listed(f"due_before={in_seconds(0)}"), "the secret comes due")
        self.assertEqual(self.details(secret)["due_source"], "own_date")

    def test_a_change_does_not_recreate_secret_deleted_meanwhile(self):
        self.put(f"{self.shop}lost", {"K": "old", "OTHER": "1"})
        request = self.with_known_keys(self.submit(f"{self.shop}lost", key_values={"K": "new"}))
        self.assertEqual(request["key_changes"]["keys"][0]["state"], "replaced")
        self.delete(f"{self.shop}lost")
        self.assertIn("was deleted", self.carry_out(request, "failed")["failure_reason"])
        self.assertIsNone(self.values(f"{self.shop}lost"))
        self.assertEqual(self.details(request["secret_id"])["state"], "missing")
        again = self.submit(f"{self.shop}lost", key_values={"K": "new"})
        self.assertIn("this change will create it", self.with_known_keys(again)["key_changes"]["summary_text"])
        self.carry_out(again)
        self.assertEqual(self.values(f"{self.shop}lost"), {"K": "new"})
        self.assertEqual(self.details(request["secret_id"])["state"], "present")


class BusyLife(SecretLifecycle):
    """Adds the test that takes longest."""

    def test_changes_during_discovery_are_not_flagged_as_outside_changes(self):
        print(f"SB_TEST_SEED={SEED}")
        chance = random.Random(SEED)
        # The first change of each creates it. Some repeat a value, which makes no new version.
        changes = [(f"{self.shop}busy{chance.randrange(12)}", str(chance.randrange(9))) for _ in range(200)]
        is_over = threading.Event()

        def write(writer):
            # Each writer has its own key, because a change fails if a later one writes the same key first.
            for ref, value in changes[writer::4]:
                self.carry_out(self.submit(ref, key_values={f"K{writer}": value}))

        def discover():
            count = 0
            while not is_over.is_set():
                self.discover()
                count += 1
            return count

        with ThreadPoolExecutor(1) as lister, ThreadPoolExecutor(4) as writers:
            discoveries = lister.submit(discover)
            try:
                list(writers.map(write, range(4)))
            finally:
                is_over.set()
        print(f"{discoveries.result()} discoveries")
        self.assertGreater(discoveries.result(), 3)
        self.discover()
        jobs = self.call("admin", "GET /jobs?limit=1000")
        self.assertEqual(len({job["claimed_by"] for job in jobs if job["job_type"] == "patch" and "claimed_by" in job}), 2)
        self.assertEqual(self.changed_outside(f"{self.shop}busy"), [])
        self.assertLessEqual({ref for ref, _ in changes}, set(self.listed("status=present")))
        # These secrets are watched.
        self.change_by_hand(changes[0][0], {"K0": "by hand"})
        self.discover()
        self.assertEqual(self.changed_outside(f"{self.shop}busy"), [changes[0][0]])


class InFiles(SecretLifecycle, unittest.TestCase):
    provider = "file"
    name = ""

    @classmethod
    def start_store(cls):
        os.makedirs(f"{cls.directory}/shop")
        return {"SB_FILE_ROOT": cls.directory}

    @classmethod
    def put(cls, ref, values):
        with open(f"{cls.directory}/{ref}.json", "w", encoding="utf-8") as file:
            json.dump(values, file)

    def values(self, ref):
        if not os.path.exists(f"{self.directory}/{ref}.json"):
            return None
        with open(f"{self.directory}/{ref}.json", encoding="utf-8") as file:
            return json.load(file)

    def delete(self, ref):
        os.remove(f"{self.directory}/{ref}.json")

    def test_many_or_unusual_keys_do_not_block_requests(self):
        for ref, keys, known in (("shop/many", [f"K{number}" for number in range(1001)], []),
                                 ("shop/odd", ["K1", "a\0b", "a\nb", "", "x" * 600, "ü🔑"], ["K1", "ü🔑"])):
            self.put(ref, dict.fromkeys(keys, "old"))
            change = self.carry_out(self.submit(ref, key_values={"K1": "new"}))
            self.assertEqual(self.values(ref)["K1"], "new")
            self.assertEqual([key["name"] for key in self.details(change["secret_id"])["keys"]], known)
            self.assertEqual(change.get("key_changes", {}).get("other_key_count"), 5 if known else None)


class InBusyFiles(BusyLife, InFiles):
    pass


class InOpenBao(BusyLife, unittest.TestCase):
    provider = "vault"
    mount = "team"
    keeps_versions = True

    @classmethod
    def start_store(cls):
        cls.bao = OpenBao(program(f"{BUILD}/tests"), cls.directory)
        cls.addClassCleanup(cls.bao.stop)
        cls.bao.must("POST", "sys/mounts/team", {"type": "kv", "options": {"version": "2"}})
        wait_for(lambda: cls.bao.call("GET", "team/config")[0] == 200, "the mount is ready")
        cls.bao.policy("agent", {"team/data/*": "create read update patch", "team/metadata/*": "list read"})
        return {"SB_VAULT_ADDR": cls.bao.url, "SB_VAULT_TOKEN": cls.bao.new_token("agent"), "SB_VAULT_KV_MOUNT": "team"}

    @classmethod
    def put(cls, ref, values):
        cls.bao.must("POST", f"team/data/{ref}", {"data": values})

    def values(self, ref):
        status, response = self.bao.call("GET", f"team/data/{ref}")
        return None if status == 404 else response["data"]["data"]

    def delete(self, ref):
        self.bao.must("DELETE", f"team/data/{ref}")

    def test_a_sealed_store_does_not_mark_secret_as_missing(self):
        self.put("shop/sealed", {"K": "old"})
        self.discover()
        secret = self.listed()["shop/sealed"]["id"]
        self.bao.seal()
        self.addCleanup(wait_for, lambda: not any("trouble" in agent for agent in self.call("admin", "GET /stores")[0]["agents"]), "the store works")
        self.addCleanup(self.bao.unseal)
        self.call("developer", f"POST /secrets/{secret}/refresh")
        (job,) = [job for job in self.call("admin", "GET /jobs?limit=1000") if job.get("secret_id") == secret]
        self.assertIn("sealed", self.ended("admin", f"/jobs/{job['id']}")["error"])
        self.assertEqual((self.details(secret)["state"], self.details(secret)["keys"]), ("present", []))


class InAws(BusyLife, unittest.TestCase):
    provider = "aws-sm"
    keeps_versions = True

    @classmethod
    def start_store(cls):
        cls.aws = Aws(f"{BUILD}/tests", cls.directory)
        cls.addClassCleanup(cls.aws.stop)
        return cls.aws.settings()

    @classmethod
    def put(cls, ref, values):
        cls.aws.must("CreateSecret", Name=ref, SecretString=json.dumps(values))

    def change_by_hand(self, ref, values):
        # Listings of AWS can lag, so a change counts only if it is dated after the last report. moto has whole seconds.
        time.sleep(1)
        # After a label was moved, a plain PutSecretValue leaves two current versions in moto.
        current = self.aws.labels(ref)["AWSCURRENT"]
        new = self.aws.must("PutSecretValue", SecretId=ref, SecretString=json.dumps(values), VersionStages=["by-hand"])["VersionId"]
        self.aws.must("UpdateSecretVersionStage", SecretId=ref, VersionStage="AWSCURRENT", MoveToVersionId=new, RemoveFromVersionId=current)

    def values(self, ref):
        status, response = self.aws.call("GetSecretValue", SecretId=ref)
        return json.loads(response["SecretString"]) if status == 200 else None

    def delete(self, ref):
        self.aws.must("DeleteSecret", SecretId=ref, ForceDeleteWithoutRecovery=True)

    def test_a_whole_value_change_replaces_all_keys(self):
        self.put("shop/file", {"id": "old"})
        request = self.submit("shop/file", key_values={"value": '{"key": "new"}'}, target_provider_config={"wholeValue": True})
        self.assertEqual([key["state"] for key in self.carry_out(request)["key_changes"]["keys"]], ["replaced"])
        self.assertEqual([key["name"] for key in self.details(request["secret_id"])["keys"]], ["key"])


class InAwsParams(BusyLife, unittest.TestCase):
    provider = "aws-params"
    shop = "/shop/"
    keeps_versions = True

    @classmethod
    def start_store(cls):
        cls.aws = AwsParameters(f"{BUILD}/tests", cls.directory)
        cls.addClassCleanup(cls.aws.stop)
        return cls.aws.settings()

    @classmethod
    def put(cls, ref, values):
        cls.aws.put(ref, json.dumps(values))

    def values(self, ref):
        return json.loads(self.aws.value(ref) or "null")

    def delete(self, ref):
        self.aws.must("DeleteParameter", Name=ref)


class InFakeCloud(BusyLife):
    shop = "shop-"
    keeps_versions = True

    @classmethod
    def start_store(cls):
        cls.fakes = FakeClouds()
        cls.addClassCleanup(cls.fakes.stop)
        with open(f"{cls.directory}/ca.pem", "w", encoding="utf-8") as file:
            file.write(cls.fakes.facts["azure"]["certificate"])
        return {**cls.fakes.facts[cls.cloud]["settings"], "SB_AZURE_CA_FILE": file.name}

    @classmethod
    def put(cls, ref, values):
        cls.fakes.order(cls.cloud, "put", ref, json.dumps(values))

    def values(self, ref):
        return json.loads(self.fakes.order(self.cloud, "get", ref)[0] or "null")

    def delete(self, ref):
        self.fakes.order(self.cloud, "delete", ref)


class InGoogle(InFakeCloud, unittest.TestCase):
    cloud = "google"
    provider = "gcp-sm"


class InAzure(InFakeCloud, unittest.TestCase):
    cloud = "azure"
    provider = "azure-kv"

    def change_by_hand(self, ref, values):
        # A listing does not tell the order of the versions of one second.
        time.sleep(1)
        self.put(ref, values)

    def test_a_discovery_by_prefix_marks_only_deleted_secret_as_missing(self):
        for ref in ("Part-gone", "Part-stays", "other"):
            self.put(ref, {"K": "old"})
        self.discover()
        self.delete("part-gone")
        self.discover(scope="PART-")
        self.assertLessEqual({"part-stays", "other"}, set(self.listed("status=present")))
        self.assertIn("part-gone", self.listed("status=missing"))


class InKubernetes(BusyLife, unittest.TestCase):
    provider = "kubernetes"

    @classmethod
    def start_store(cls):
        cls.cluster = Kubernetes(programs(f"{BUILD}/tests"), cls.directory)
        cls.addClassCleanup(cls.cluster.stop)
        for namespace in ("shop", "other"):
            cls.cluster.kubectl("create", "namespace", namespace)
        return {"SB_KUBERNETES_CONFIG": cls.cluster.admin, "SB_KUBERNETES_NAMESPACES": "shop"}

    @classmethod
    def put(cls, ref, values):
        if cls.cluster.create(ref, values) != 201:
            raise AssertionError(f"{ref} cannot be created. It has {cls.cluster.secret(ref)}")

    def change_by_hand(self, ref, values):
        self.assertEqual(self.cluster.change(ref, values), 200)

    def values(self, ref):
        return self.cluster.secret(ref) and self.cluster.values(ref)

    def delete(self, ref):
        self.assertEqual(self.cluster.delete(ref), 200)

    def test_a_secret_in_unlisted_namespace_is_not_marked_missing(self):
        secret = self.carry_out(self.submit("other/db", key_values={"K": "new"}))["secret_id"]
        self.discover()
        self.assertEqual(self.details(secret)["state"], "present")

    def test_a_secret_that_another_tool_replaces_keeps_its_keys(self):
        """`kubectl replace --force` deletes the Secret and creates it a moment later."""
        chance = random.Random(SEED)
        refs = [f"shop/replaced{number}" for number in range(60)]
        for ref in refs:
            self.put(ref, {"K": "old", "OTHER": "1"})
        self.discover()
        failed = 0
        for ref in refs:
            request = self.submit(ref, key_values={"K": "new"})
            approval = threading.Timer(chance.uniform(0, 0.1), self.approve, [request])
            approval.start()
            time.sleep(0.08)
            self.delete(ref)
            time.sleep(0.05)
            # This fails if the agent has created the Secret meanwhile.
            self.put(ref, {"K": "old", "OTHER": "2"})
            approval.join()
            ended = self.ended("developer", f"/requests/{request['id']}")
            self.assertEqual(self.values(ref)["OTHER"], "2")
            if ended["status"] != "executed":
                self.assertRegex(ended["failure_reason"], "was deleted|someone changed the secret in the store")
                self.assertEqual(self.values(ref)["K"], "old")
                failed += 1
        print(f"SB_TEST_SEED={SEED}: {failed} of {len(refs)} changes found no Secret, or its replacement")


if __name__ == "__main__":
    unittest.main(verbosity=2)
