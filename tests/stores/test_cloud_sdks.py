#!/usr/bin/env python3
"""The official SDKs of Google and Azure judge our fakes. They log in, write and read there beside the real agent."""

import base64
import datetime
import json
import os
import sys
import tempfile
import unittest
import urllib.parse

from broker import Broker
from google_secrets import FakeClouds
from harness import BUILD, wait_for
from harness.pypi import make_importable

make_importable(f"{BUILD}/tests", "google-cloud-secret-manager==2.34.0", "google-auth==2.63.9",
                "azure-keyvault-secrets==4.12.1", "azure-identity==1.27.1")


def stay_on_loopback(event, arguments):
    """The SDKs have addresses of their own."""
    if event == "socket.getaddrinfo" and arguments[0] != "127.0.0.1":
        raise AssertionError(f"a call to {arguments[0]}")


sys.addaudithook(stay_on_loopback)
os.environ["no_proxy"] = "*"

from azure.core.exceptions import ResourceNotFoundError  # noqa: E402
from azure.identity import WorkloadIdentityCredential  # noqa: E402
from azure.keyvault.secrets import SecretClient  # noqa: E402
from google.api_core import exceptions  # noqa: E402
from google.auth import identity_pool  # noqa: E402
from google.auth.transport.requests import Request  # noqa: E402
from google.cloud import secretmanager_v1 as secrets  # noqa: E402
from google.cloud.secretmanager_v1.services.secret_manager_service.transports import SecretManagerServiceRestTransport  # noqa: E402
from google.oauth2 import credentials, service_account  # noqa: E402


class Judge:
    """A class for a cloud adds `agent_settings`."""

    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="sdks-")
        cls.addClassCleanup(place.cleanup)
        cls.directory = place.name
        cls.fakes = FakeClouds()
        cls.addClassCleanup(cls.fakes.stop)
        cls.facts = cls.fakes.facts[cls.cloud]
        cls.broker = Broker(place.name, cls.provider)
        cls.addClassCleanup(cls.broker.stop)
        _, probe = cls.broker.agent("agent", **cls.agent_settings())
        wait_for(lambda: probe("/readyz")[0] == 200, "the agent is ready")

    @classmethod
    def saved(cls, name, text):
        with open(os.open(f"{cls.directory}/{name}", os.O_WRONLY | os.O_CREAT, 0o600), "w", encoding="utf-8") as file:
            file.write(text)
        return f"{cls.directory}/{name}"

    def patch(self, *change):
        ended = self.broker.ended(self.broker.patch(*change))
        self.assertEqual(ended["status"], "executed", ended)

    def posts(self, part, by_agent):
        """Returns the bodies that the agent or the SDK has sent to paths with this part."""
        found = [call["body"] for call in self.fakes.calls(self.cloud)
                 if call["body"] and part in call["target"] and call["user_agent"].startswith("secret-broker/") == by_agent]
        self.assertTrue(found, part)
        return found

    def form(self, part, by_agent):
        return dict(urllib.parse.parse_qsl(self.posts(part, by_agent)[-1]))


class ByGoogle(Judge, unittest.TestCase):
    cloud = "google"
    provider = "gcp-sm"
    parent = "projects/shop-prod"
    scopes = ["https://www.googleapis.com/auth/cloud-platform"]

    @classmethod
    def agent_settings(cls):
        return {**cls.facts["settings"], "SB_GCP_REPLICAS": "us-east1",
                "GOOGLE_APPLICATION_CREDENTIALS": cls.saved("key.json", json.dumps(cls.facts["key_file"]))}

    def client_of(self, login):
        login.refresh(Request())
        # With the login itself, the client would ask Google for the boundary of its access.
        return secrets.SecretManagerServiceClient(transport=SecretManagerServiceRestTransport(
            host=self.facts["settings"]["SB_GCP_ENDPOINT"], credentials=credentials.Credentials(login.token)))

    def setUp(self):
        self.sdk = self.client_of(service_account.Credentials.from_service_account_info(self.facts["key_file"], scopes=self.scopes))

    def create(self, name):
        return self.sdk.create_secret(parent=self.parent, secret_id=name, secret={"replication": {"automatic": {}}}).name

    def test_agent_and_sdk_read_each_others_writes(self):
        name = self.create("both")
        self.sdk.add_secret_version(parent=name, payload={"data": b'{"A":"old","B":1}'})
        self.patch("both", "A", "new")
        newest = self.sdk.access_secret_version(name=f"{name}/versions/latest")
        self.assertEqual((newest.name, newest.payload.data), (f"{name}/versions/2", b'{"A":"new","B":1}'))
        self.assertEqual(self.sdk.get_secret_version(name=newest.name).state, secrets.SecretVersion.State.ENABLED)

    def test_the_bodies_sent_by_agent_pass_strict_sdk_parser(self):
        self.patch("made", "value", "123456789")
        payload = secrets.AddSecretVersionRequest.from_json(self.posts("made:addVersion", by_agent=True)[-1]).payload
        self.assertEqual((payload.data, payload.data_crc32c), (b"123456789", 0xE3069283))
        made = secrets.Secret.from_json(self.posts("secretId=made", by_agent=True)[-1])
        self.assertEqual([replica.location for replica in made.replication.user_managed.replicas], ["us-east1"])

    def test_sdk_understands_pagination_and_errors_of_fake_server(self):
        names = {self.create(f"page{number}") for number in range(7)}
        self.assertLessEqual(names, {secret.name for secret in self.sdk.list_secrets(parent=self.parent)})
        name = min(names)
        self.assertRaises(exceptions.Conflict, self.create, "page0")
        self.assertRaises(exceptions.NotFound, self.sdk.access_secret_version, name=f"{name}/versions/latest")
        self.sdk.add_secret_version(parent=name, payload={"data": b"123456789", "data_crc32c": 0xE3069283})
        self.assertRaises(exceptions.BadRequest, self.sdk.add_secret_version, parent=name, payload={"data": b"other", "data_crc32c": 0xE3069283})

    def test_the_agent_signs_same_jwt_claims_as_sdk(self):
        def signed(by_agent):
            # The path of an exchange ends with the same word.
            forms = [dict(urllib.parse.parse_qsl(body)) for body in self.posts("/token", by_agent)]
            assertion = next(form["assertion"] for form in forms if "assertion" in form)
            header, claims = (json.loads(base64.urlsafe_b64decode(part + "==")) for part in assertion.split(".")[:2])
            return header, {**claims, "iat": 0, "exp": 0}

        self.assertEqual(signed(by_agent=True), signed(by_agent=False))

    def test_the_agent_exchanges_a_token_as_the_sdk_does(self):
        account = self.facts["external_account"]
        self.client_of(identity_pool.Credentials.from_info(account, scopes=self.scopes)).list_secrets(parent=self.parent)
        agent, probe = self.broker.agent("federated", **{**self.agent_settings(),
                                                         "GOOGLE_APPLICATION_CREDENTIALS": self.saved("external.json", json.dumps(account))})
        self.addCleanup(agent.wait)
        self.addCleanup(agent.terminate)
        wait_for(lambda: probe("/readyz")[0] == 200 and any("/v1/token" in call["target"] and call["user_agent"].startswith("secret-broker/")
                                                            for call in self.fakes.calls("google")), "the agent has logged in")
        self.assertEqual(self.form("/v1/token", by_agent=True), self.form("/v1/token", by_agent=False))


class ByAzure(Judge, unittest.TestCase):
    cloud = "azure"
    provider = "azure-kv"

    @classmethod
    def agent_settings(cls):
        return {**cls.facts["settings"], "SB_AZURE_CLIENT_SECRET": "", "SB_AZURE_CA_FILE": cls.saved("ca.pem", cls.facts["certificate"]),
                "AZURE_FEDERATED_TOKEN_FILE": cls.saved("token", "assertion")}

    def setUp(self):
        settings = self.agent_settings()
        url, trust = settings["SB_AZURE_VAULT_URL"], {"connection_verify": settings["SB_AZURE_CA_FILE"]}
        login = WorkloadIdentityCredential(tenant_id=settings["AZURE_TENANT_ID"], client_id=settings["AZURE_CLIENT_ID"], authority=url,
                                           token_file_path=settings["AZURE_FEDERATED_TOKEN_FILE"], disable_instance_discovery=True, **trust)
        self.addCleanup(login.close)
        self.sdk = SecretClient(url, login, api_version="7.4", verify_challenge_resource=False, **trust)
        self.addCleanup(self.sdk.close)

    def test_agent_and_sdk_read_each_others_writes(self):
        end = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=30)
        old = self.sdk.set_secret("Both", '{"A":"old","B":1}', tags={"team": "shop"}, content_type="application/json", expires_on=end)
        self.patch("both", "A", "new")
        new = self.sdk.get_secret("BOTH")
        self.assertEqual((new.name, new.value), ("Both", '{"A":"new","B":1}'))
        self.assertEqual((new.properties.tags["team"], new.properties.content_type), ("shop", "application/json"))
        self.assertAlmostEqual(new.properties.expires_on, end, delta=datetime.timedelta(minutes=10))
        self.assertEqual(self.sdk.get_secret("both", old.properties.version).value, old.value)
        self.assertCountEqual([version.version for version in self.sdk.list_properties_of_secret_versions("both")],
                              [old.properties.version, new.properties.version])
        ours, theirs = (json.loads(self.posts("/secrets/Both", by_agent)[-1]) for by_agent in (True, False))
        self.assertEqual((ours.keys(), ours["attributes"].keys()), (theirs.keys(), theirs["attributes"].keys()))

    def test_sdk_understands_pagination_and_errors_of_fake_server(self):
        names = {self.sdk.set_secret(f"page{number}", "x").name for number in range(30)}
        self.assertLessEqual(names, {secret.name for secret in self.sdk.list_properties_of_secrets()})
        self.assertRaises(ResourceNotFoundError, self.sdk.get_secret, "none")

    def test_the_agent_logs_in_as_the_sdk_does(self):
        self.sdk.set_secret("login", "x")
        self.patch("login", "value", "y")
        theirs = self.form("/token", by_agent=False)
        theirs.pop("claims", None)
        self.assertEqual(self.form("/token", by_agent=True), theirs)


if __name__ == "__main__":
    unittest.main(verbosity=2)
