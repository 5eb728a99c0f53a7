#!/usr/bin/env python3
"""`sbctl copy` keeps every JSON type between each pair of stores. The result is read with the store's own client or API."""

import itertools
import json
import os
import tempfile
import unittest

import test_secret_lifecycle as stores
from broker import Broker
from harness import BUILD, home, run, wait_for
from openbao import program

VALUES = {"DEBUG": False, "PORT": 587, "RATIO": -0.25, "NOTHING": None, "HOSTS": ["a", 1, None], "LIMITS": {"z": {"b": True}, "a": "1"},
          "PIN": "587", "WORD": "false", "LIST_AS_TEXT": '["a"]', "TEXT": "a b\n", "EMPTY": ""}
# Each key has another type than in VALUES.
OLD_VALUES = {"DEBUG": "true", "PORT": "587", "NOTHING": "null", "HOSTS": {}, "PIN": 587, "WORD": False, "LIST_AS_TEXT": ["a"], "STAYS": 1}


def held_by(store, values):
    """Kubernetes holds only text."""
    if store.provider != "kubernetes":
        return values
    return {key: value if isinstance(value, str) else json.dumps(value, separators=(",", ":")) for key, value in values.items()}


def comparable(store, values):
    """Python considers False equal to 0, so this returns JSON. Vault sorts the fields of objects, which shows in the text that Kubernetes gets."""
    if store.provider == "kubernetes" and "LIMITS" in values:
        values = values | {"LIMITS": json.dumps(json.loads(values["LIMITS"]), sort_keys=True)}
    return json.dumps(values, sort_keys=True, indent=0)


class CopyTypes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="types-")
        cls.addClassCleanup(place.cleanup)
        cls.broker = Broker(place.name, None, SB_RATE_LIMIT="0")
        cls.addClassCleanup(cls.broker.stop)
        cls.stores = {}
        for store in (stores.InFiles, stores.InOpenBao, stores.InAws, stores.InAwsParams, stores.InAzure, stores.InGoogle, stores.InKubernetes):
            store.directory = f"{place.name}/{store.provider}"
            os.makedirs(store.directory, mode=0o700)
            cls.addClassCleanup(store.doClassCleanups)
            settings = store.start_store()
            cls.broker.provider = store.provider
            cls.broker.agent(store.provider, SB_CLUSTER_NAME=f"my-{store.provider}", **settings)
            cls.stores[store.provider] = store()
        wait_for(lambda: sum("last_discovery_at" in store for store in cls.broker.call("admin", "GET /stores")) == len(cls.stores), "discoveries end")
        (workflow,) = cls.broker.call("admin", "GET /workflows")
        cls.broker.sbctl("admin", "workflow", "update", workflow["name"], "--min-approvers", "0", "--yes")

    def copy(self, source, name, destination, new_name):
        self.broker.sbctl("admin", "copy", f"my-{source.provider}:{source.shop}{name}", f"my-{destination.provider}:{destination.shop}{new_name}",
                          "--reason", "move", "--yes", "--wait")

    def read(self, store, name):
        # Unless it's asked for the current version, moto ignores that the agent has moved that label.
        if store.provider == "aws-sm":
            return json.loads(store.aws.value(store.shop + name))
        if store.provider != "vault":
            return store.values(store.shop + name)
        environment = home(store.directory, BAO_ADDR=store.bao.url, BAO_TOKEN=store.bao.token)
        done = run([program(f"{BUILD}/tests"), "kv", "get", "-format=json", "-mount=team", store.shop + name], environment)
        return json.loads(done.stdout)["data"]["data"]

    def test_every_json_type_is_kept(self):
        for store in self.stores.values():
            store.put(f"{store.shop}source", held_by(store, VALUES))
        for (source, destination), old in itertools.product(itertools.product(self.stores.values(), repeat=2), ({}, OLD_VALUES)):
            name = f"{'old' if old else 'new'}-from-{source.provider}"
            with self.subTest(name=name, destination=destination.provider):
                if old:
                    destination.put(destination.shop + name, held_by(destination, old))
                self.copy(source, "source", destination, name)
                self.assertEqual(comparable(destination, self.read(destination, name)),
                                 comparable(destination, held_by(destination, old | held_by(source, VALUES))))

    def test_a_number_that_vault_would_round_is_copied_as_a_string(self):
        source, vault = self.stores["aws-sm"], self.stores["vault"]
        source.put(f"{source.shop}ids", {"ID": 1234567890123456789, "IDS": [1, 9007199254740993], "PORT": 587})
        self.copy(source, "ids", vault, "ids")
        self.assertEqual(self.read(vault, "ids"), {"ID": "1234567890123456789", "IDS": "[1,9007199254740993]", "PORT": 587})

    def test_a_new_parameter_gets_the_type_of_its_source(self):
        store = self.stores["aws-params"]
        for kind in ("String", "StringList", "SecureString"):
            store.aws.put(f"/shop/{kind}", "a,b", Type=kind)
            self.copy(store, kind, store, f"{kind}-copy")
            created = store.aws.must("GetParameter", Name=f"/shop/{kind}-copy", WithDecryption=True)["Parameter"]
            self.assertEqual((created["Type"], created["Value"]), (kind, "a,b"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
