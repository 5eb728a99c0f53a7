#!/usr/bin/env python3
"""Three everyday jobs with several secrets each take one command, and few confirmations and messages.

The folders have two approvers, and each request needs one approval. People work at a terminal, and vote once they've been notified.
"""

import collections
import http.server
import re
import ssl
import tempfile
import threading
import unittest
from pathlib import Path

from aws import AwsParameters
from broker import Broker
from google_secrets import FakeClouds
from harness import BIN, BUILD, home, psql, run, wait_for
from mail_sink import MailSink
from terminal import Terminal

QUESTION = r"\[[yY]/[nN]\] "
SETTINGS = [f"SETTING_{number}" for number in range(12)]
Cost = collections.namedtuple("Cost", "confirmations emails chat_messages")


class Chat(http.server.ThreadingHTTPServer):
    """Receives Slack messages. The server only sends them over TLS."""

    def __init__(self, directory):
        super().__init__(("127.0.0.1", 0), ChatMessage)
        self.messages, self.certificate = [], f"{directory}/chat.crt"
        run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2", "-subj", "/CN=chat",
             "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", f"{directory}/chat.key", "-out", self.certificate])
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.certificate, f"{directory}/chat.key")
        self.socket = tls.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop(self):
        self.shutdown()
        self.server_close()


class ChatMessage(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.messages.append(self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


class Rotation:
    """A store has a `provider`, the `prefix` of its production secrets, and the `folder` that users type for them."""

    def setUp(self):
        self.directory = self.enterContext(tempfile.TemporaryDirectory(prefix="set-jobs-"))
        agent_settings = self.start_store()
        self.mail, self.chat = MailSink(), Chat(self.directory)
        self.addCleanup(self.mail.stop)
        self.addCleanup(self.chat.stop)
        # The message about an approval is only dropped if an agent writes within three notification intervals.
        self.broker = Broker(self.directory, self.provider, **self.mail.settings, SB_OUTBOUND_ALLOW="127.0.0.1/32",
                             SB_OUTBOUND_CA_FILE=self.chat.certificate, SB_WORKER_NOTIFICATIONS_INTERVAL="5s")
        self.addCleanup(self.broker.stop)
        self.broker.agent("cloud", **agent_settings)
        wait_for(lambda: self.broker.call("admin", "GET /stores"), "the agent has reported its store")
        self.confirmations = 0

    def protect(self, *prefixes):
        """Discovers the store's secrets, and gives each folder its approvers and channels. The first folder is production."""
        self.broker.sbctl("admin", "job", "discover", self.provider, "--store", "day", "--wait")
        approvers = [word for role in ("approver", "admin") for word in ("--approver", self.broker.users[role]["email"])]
        for prefix in prefixes:
            self.broker.sbctl("admin", "protect", prefix, *approvers, "--yes", *(["--production"] if prefix == prefixes[0] else []))
        channels = ["email:approvers", "email:requester", f"slack:https://127.0.0.1:{self.chat.server_port}/hook"]
        for workflow in self.broker.call("admin", "GET /workflows"):
            self.broker.call("admin", f"PUT /workflows/{workflow['id']}", workflow | {"notification_channels": channels, "max_access_seconds": 14400})

    def type(self, role, *words):
        environment = home(f"{self.directory}/{role}", SB_SERVER=self.broker.url, PATH="/usr/bin:/bin", LANG="C.UTF-8", TERM="dumb")
        terminal = Terminal([f"{BIN}/sbctl", *words], environment, self.directory)
        self.addCleanup(terminal.stop)
        return terminal

    def finish(self, terminal):
        """Confirms each question until the command has succeeded. Returns its output."""
        confirmed = 0
        while True:
            for _ in re.findall(QUESTION, terminal.output)[confirmed:]:
                terminal.type("y\n")
                confirmed += 1
            if not terminal.read():
                break
        self.assertEqual(terminal.end(), 0, terminal.output)
        self.confirmations += confirmed
        return terminal.output

    def await_messages(self):
        wait_for(lambda: psql(self.broker.server.database_url, "SELECT count(*) FROM notification_outbox WHERE finished_at IS NULL") == "0",
                 "all messages have been sent", pause=0.5)

    def approve(self, names):
        """Waits until the approvers have been notified of a set for these secrets, and approves it. Returns its ID."""
        def inbox():
            requests = self.broker.call("approver", "GET /requests?may_decide=true")
            return requests if len(requests) == len(names) else None
        members = wait_for(inbox, "the set is in the approver's inbox", pause=0.5)
        self.assertCountEqual([member["target_secret_ref"] for member in members], names)
        self.await_messages()
        shown = self.finish(self.type("approver", "approve", members[0]["set_id"][:8]))
        before_the_vote = re.split(QUESTION, shown)[0]
        self.assertEqual([name for name in names if not re.search(rf"{name}\b", before_the_vote)], [])
        return members[0]["set_id"]

    def cost(self):
        self.await_messages()
        return Cost(self.confirmations, self.mail.count, len(self.chat.messages))

    def check_cost(self, target, sets):
        """Both approvers and the chat hear of each set. A message about revealed values is dropped, so there may be fewer than the target."""
        cost = self.cost()
        print(cost, *self.chat.messages, sep="\n")
        self.assertEqual(cost.confirmations, target.confirmations)
        self.assertIn(cost.emails, range(2 * sets, target.emails + 1))
        self.assertIn(cost.chat_messages, range(sets, target.chat_messages + 1))

    def test_rotating_user_name_and_password_needs_one_confirmation(self):
        names = [self.name_of("DB_USER"), self.name_of("DB_PASSWORD")]
        for name in names:
            self.put(name, "old")
        self.protect(self.prefix)
        change = self.type("developer", "change", self.folder, "DB_USER", "DB_PASSWORD", "--reason", "OPS-1")
        values = {"DB_USER": "shop_2", "DB_PASSWORD": "Xk4-tulip-9Qz"}
        for key, value in values.items():
            for prompt in (rf"{key}: $", r"again: $"):
                change.wait_for_output(rf"(?s){key}.*{prompt}" if "again" in prompt else prompt)
                change.type(f"{value}\n")
        self.assertIn("Nothing is written until both secrets are approved.", self.finish(change))
        self.assertEqual([self.value(name) for name in names], ["old", "old"])
        set_id = self.approve(names)
        self.assertIn("2 of 2 secrets were written.", self.finish(self.type("developer", "request", "watch", set_id[:8])))
        self.assertEqual([self.value(name) for name in names], list(values.values()))
        self.assertEqual(self.cost(), Cost(confirmations=1, emails=3, chat_messages=2))


class InAwsParams(Rotation, unittest.TestCase):
    provider, prefix, folder = "aws-params", "/shop/prod/", "/shop/prod/"

    def start_store(self):
        aws = AwsParameters(f"{BUILD}/tests", self.directory)
        self.addCleanup(aws.stop)
        self.put, self.value = aws.put, aws.value
        return aws.settings()

    def name_of(self, key):
        return self.prefix + key

    def test_promoting_twelve_settings_to_prod_needs_two_confirmations(self):
        sources, targets = ([f"/shop/{stage}/{key}" for key in SETTINGS] for stage in ("staging", "prod"))
        for source, target in zip(sources, targets):
            self.put(source, f"from {source}")
            self.put(target, "old")
        self.protect(self.prefix, "/shop/staging/")
        copy = self.type("developer", "copy", "/shop/staging/", "/shop/prod/", *SETTINGS, "--reason", "OPS-2")
        self.approve(sources)
        self.finish(copy)
        self.assertEqual({self.value(target) for target in targets}, {"old"})
        set_id = self.approve(targets)
        self.assertIn("12 of 12 secrets were written.", self.finish(self.type("developer", "request", "watch", set_id[:8])))
        self.assertEqual([self.value(target) for target in targets], [f"from {source}" for source in sources])
        self.check_cost(Cost(confirmations=2, emails=6, chat_messages=4), sets=2)

    def test_running_a_command_with_twelve_parameters_needs_one_confirmation(self):
        for key in SETTINGS:
            self.put(self.name_of(key), f"value of {key}")
        self.protect(self.prefix)
        words = "run", "--secret", self.folder, "--all", "--for", "4h", "--reason", "OPS-3", "--", "sh", "-c", "env >environment"
        file, expected = Path(self.directory, "environment"), [f"{key}=value of {key}" for key in SETTINGS]
        service = self.type("developer", *words)
        self.approve([self.name_of(key) for key in SETTINGS])
        self.finish(service)
        self.assertCountEqual(re.findall(r"(?m)^SETTING.*", file.read_text(encoding="utf-8")), expected)
        self.check_cost(Cost(confirmations=1, emails=3, chat_messages=2), sets=1)

        # During the timed access, a restart needs nobody.
        first = self.cost()
        file.unlink()
        self.finish(self.type("developer", *words))
        self.assertCountEqual(re.findall(r"(?m)^SETTING.*", file.read_text(encoding="utf-8")), expected)
        self.assertEqual(self.cost(), first)


class InFakeCloud(Rotation):
    prefix, folder = "prod-", "prod-*"

    def start_store(self):
        self.fakes = FakeClouds()
        self.addCleanup(self.fakes.stop)
        certificate = Path(self.directory, "azure.pem")
        certificate.write_text(self.fakes.facts["azure"]["certificate"], encoding="utf-8")
        return {**self.fakes.facts[self.cloud]["settings"], "SB_AZURE_CA_FILE": str(certificate)}

    def name_of(self, key):
        return self.prefix + key.lower().replace("_", "-")

    def put(self, name, value):
        self.fakes.order(self.cloud, "put", name, value)

    def value(self, name):
        return self.fakes.order(self.cloud, "get", name)[0]


class InAzure(InFakeCloud, unittest.TestCase):
    cloud, provider = "azure", "azure-kv"


class InGoogle(InFakeCloud, unittest.TestCase):
    cloud, provider = "google", "gcp-sm"


if __name__ == "__main__":
    unittest.main(verbosity=2)
