#!/usr/bin/env python3
"""Types docs/notifications.md, with a receiver of its own in place of Slack. test_manual.py has the mail server."""

import base64
import hmac
import http.server
import json
import ssl
import subprocess
import threading
import unittest

from harness import wait_for
from manual_pages import PageTest, recipes_of

WEBHOOK_SECRET = "a secret of at least 24 bytes"


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.messages.append((self.path, self.headers, self.rfile.read(int(self.headers["Content-Length"])).decode()))
        self.send_response_only(200)
        self.send_header("Content-Length", "0")
        self.end_headers()


class Notifications(PageTest):
    def home_of(self, person, **more):
        if person == "operator":
            more |= {"SB_WEBHOOK_SECRET": WEBHOOK_SECRET, "SB_OUTBOUND_ALLOW": "127.0.0.1/32", "SB_OUTBOUND_CA_FILE": f"{self.folder}/tls.crt",
                     "SB_WORKER_NOTIFICATIONS_INTERVAL": "100ms"}
        return super().home_of(person, **more)

    def start_receiver(self):
        subprocess.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=receiver "
                       "-addext subjectAltName=IP:127.0.0.1 -keyout tls.key -out tls.crt".split(), cwd=self.folder, check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(f"{self.folder}/tls.crt", f"{self.folder}/tls.key")
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver))
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        server.messages = self.messages = []
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        return f"https://127.0.0.1:{server.server_port}"

    def received(self, path, text):
        """Waits for a message, and returns its headers and body."""
        def matching():
            return [(headers, body) for to, headers, body in self.messages if to == path and text in body]
        wait_for(matching, lambda: f"{path} gets “{text}”, and not only {self.messages}")
        return matching()[0]

    def assert_has_members(self, body, example):
        self.assertLessEqual(set(json.loads(example.commands)["data"]), set(json.loads(body)["data"]))

    def test_documented_commands_work(self):
        receiver = self.start_receiver()
        self.open_site()
        self.add_store({"shop/prod/db": {"A": "1"}})
        self.replaced = {"https://hooks.slack.com/services/…": f"{receiver}/slack", "https://host/path": f"{receiver}/hook"}
        self.type("sbctl project create shop; sbctl environment create shop prod --type prod; "
                  "sbctl environment set-targets shop/prod --target provider_type=file,secret_ref_prefix=shop/prod/")
        _settings, update = recipes_of("notifications", "Notifications")
        self.follow(update._replace(commands=f"{update.commands.strip()} --notify webhook:{receiver}/hook"))
        self.type("sbctl change shop/prod/db --generate A --reason 'the private reason'")
        _headers, chat = self.received("/slack", "shop/prod/db")
        self.assertIn("[Production]", chat)
        headers, body = self.received("/hook", "request.submitted")
        self.assertNotIn("the private reason", chat + body)
        self.assert_has_members(body, *recipes_of("notifications", "Webhooks"))

        secret = self.follow_section("notifications", "Verify a webhook", "operator").strip()
        signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.{body}".encode()
        signature = hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), signed, "sha256")
        self.assertEqual(headers["webhook-signature"], f"v1,{base64.b64encode(signature).decode()}")

        self.type(f"sbctl environment set-watch shop/prod --max-age 90d --outside-changes --notify webhook:{receiver}/watch")
        self.put("shop/prod/db", {"A": "changed in the store"})
        self.type("sbctl job discover file")
        _headers, body = self.received("/watch", "secrets.changed_outside")
        self.assertEqual([(each["secret_ref"], each["state"]) for each in json.loads(body)["data"]["secrets"]], [("shop/prod/db", "changed")])


if __name__ == "__main__":
    unittest.main(verbosity=2)
