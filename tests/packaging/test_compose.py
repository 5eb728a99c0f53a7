#!/usr/bin/env python3
"""packaging/compose/compose.yaml, as Docker Compose reads it."""

import json
import os
import subprocess
import tempfile
import unittest

from broker import Broker
from conda import installed
from harness import BIN, BUILD, SOURCE
from package_fixture import settings_in_docs

COMPOSE = installed(f"{BUILD}/tests", "docker-compose-5.5.1", "docker-compose=5.5.1")
IMAGE = "registry.example.org/secret-broker:1"


def config(**variables):
    return subprocess.run([f"{COMPOSE}/docker-compose", "--file", f"{SOURCE}/packaging/compose/compose.yaml", "config", "--format", "json"],
                          env={"PATH": os.environ["PATH"], "HOME": "/nonexistent", **variables}, capture_output=True, text=True, check=False)


class Compose(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        done = config(SB_IMAGE=IMAGE)
        if done.returncode != 0:
            raise AssertionError(done.stderr)
        cls.services = json.loads(done.stdout)["services"]

    def test_the_image_is_required(self):
        self.assertIn("must be set to the image built by scripts/image", config().stderr)

    def test_only_this_machine_can_connect(self):
        ports = [port for service in self.services.values() for port in service.get("ports", [])]
        self.assertEqual([(port["host_ip"], port["target"]) for port in ports], [("127.0.0.1", 8080)])

    def test_broker_services_are_read_only_and_drop_all_capabilities(self):
        ours = {name: service for name, service in self.services.items() if service["image"] == IMAGE}
        self.assertEqual(set(ours), {"keys", "server", "people", "agent"})
        for name, service in ours.items():
            self.assertTrue(service["read_only"], name)
            self.assertEqual(service["cap_drop"], ["ALL"], name)
        self.assertEqual([name for name, service in ours.items() if "user" in service], ["keys"])

    def test_links_lead_to_the_published_port(self):
        (port,) = self.services["server"]["ports"]
        self.assertEqual(self.services["server"]["environment"]["SB_PUBLIC_URL"], f"http://{port['host_ip']}:{port['published']}")

    def test_people_service_creates_users_and_agent(self):
        """Runs the script of the service `people` with this build's programs."""
        with tempfile.TemporaryDirectory(prefix="compose-") as directory:
            broker = Broker(directory, "vault")
            try:
                with open(f"{directory}/password", "w", encoding="utf-8") as file:
                    file.write("a long enough password\n")
                command = [word.replace("/trial/", f"{directory}/") for word in self.services["people"]["command"]]
                environment = {"PATH": f"{BIN}:{os.environ['PATH']}", "XDG_RUNTIME_DIR": directory, "SB_SERVER": broker.url,
                               "DATABASE_URL": broker.server.database_url}
                # Each `docker compose up` runs it.
                for _ in range(2):
                    subprocess.run(command, env=environment, check=True)
                users = json.loads(broker.sbctl("admin", "user", "list"))
                (agent,) = json.loads(broker.sbctl("admin", "agent", "list"))
            finally:
                broker.stop()
        self.assertLessEqual({"Ada", "Ben"}, {user["display_name"] for user in users})
        self.assertEqual(agent["scope"]["clusters"], [self.services["agent"]["environment"]["SB_CLUSTER_NAME"]])

    def test_settings_used_by_services_are_documented(self):
        for name in ("server", "agent"):
            known, secrets = settings_in_docs(f"sb-{name}")
            self.assertLessEqual(set(self.services[name]["environment"]), known | {f"{secret}_FILE" for secret in secrets})


if __name__ == "__main__":
    unittest.main(verbosity=2)
