#!/usr/bin/env python3
"""Types the recipes of the pages that connect other programs: pipelines, events, errors, GitOps, settings and agents."""

import base64
import datetime
import http.server
import json
import os
import re
import ssl
import textwrap
import threading
import time
import unittest

from harness import SOURCE, wait_for
from harness.crypto import FOLDER, hashes, padding, rsa
from manual_pages import PageTest, Recipe, blocks_of, recipes_of

AUDIENCE = "https://broker.example.org"
SECRETS = {"shop/db": {"PASSWORD": "old", "DB_URL": "the-database"}, "shop/mail": {"SMTP_URL": "the-relay"},
           "shop/checkout/api": {"KEY": "old"}}
CTRL_C = "\x03"
CHANGE = "sbctl change shop/checkout/api --generate KEY --reason rotation -o json 2>/dev/null"


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


class ArgoCd(http.server.BaseHTTPRequestHandler):
    """Has one healthy application, whose pod has just been created."""

    def do_GET(self):
        application = {"metadata": {"name": "checkout", "namespace": "argocd"},
                       "spec": {"project": "payments", "destination": {"name": "prod-eu", "namespace": "shop"}},
                       "status": {"health": {"status": "Healthy"}, "sync": {"status": "Synced", "revision": "4be1f07"}}}
        pod = {"kind": "Pod", "name": "checkout-1", "health": {"status": "Healthy"},
               "createdAt": datetime.datetime.now(datetime.UTC).isoformat()}
        responses = {"applications": {"items": [application]}, "checkout": application, "resource-tree": {"nodes": [pod]}}
        body = json.dumps(responses[self.path.split("?")[0].split("/")[-1]]).encode()
        self.send_response(200 if self.headers["Authorization"] == "Bearer the-token" else 401)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class Site(PageTest):
    SERVER = {}

    def home_of(self, person, **more):
        return super().home_of(person, **more, **(self.SERVER if person == "operator" else {}))

    def setUp(self):
        super().setUp()
        self.open_site(ben="approver", dora="developer")
        self.add_store(SECRETS, provider="vault")

    def approve(self, count=1):
        """Returns an answer with which Ben approves the requests of a command that waits."""
        def approve_all(_):
            wait_for(lambda: len(self.sbctl_json("ben", "inbox")) == count, "Ben has the requests")
            for request in self.sbctl_json("ben", "inbox"):
                self.sbctl("ben", "request", "approve", request["id"])
        return [("Pending", approve_all)]

    def write_script(self, name, text):
        with open(f"{self.desk}/{name}", "w", encoding="utf-8") as script:
            script.write(f"#!/bin/sh\n{text}\n")
        os.chmod(f"{self.desk}/{name}", 0o755)


class Pipelines(Site):
    """Each trust gets the keys of this test, so that the server calls no real issuer."""

    SERVER = {"SB_PUBLIC_URL": AUDIENCE}

    def id_token(self, issuer, **claims):
        now = int(time.time())
        parts = ({"alg": "RS256", "kid": "1"}, {"iss": issuer, "aud": AUDIENCE, "sub": "job", "iat": now, "exp": now + 600, **claims})
        text = ".".join(base64url(json.dumps(part).encode()) for part in parts)
        return f"{text}.{base64url(self.key.sign(text.encode(), padding.PKCS1v15(), hashes.SHA256()))}"

    def run_job(self, heading, token):
        job = textwrap.dedent("\n".join(re.findall(r"(?m)^[ -]*(sbctl .*)", blocks_of("pipelines", heading, "yaml")[0])))
        before = self.stored("shop/db")["PASSWORD"]
        self.type(f"export SB_SERVICE_ACCOUNT=ci@example.org SB_ID_TOKEN={token}\n{job}", heading.split()[0], self.approve())
        self.assertNotEqual(self.stored("shop/db")["PASSWORD"], before)

    def test_documented_pipeline_commands_work(self):
        self.key = rsa.generate_private_key(65537, 2048)
        modulus = base64url(self.key.public_key().public_numbers().n.to_bytes(256, "big"))
        keys = json.dumps({"keys": [{"kty": "RSA", "kid": "1", "n": modulus, "e": "AQAB"}]})
        self.replaced = {"kubectl get --raw /openid/v1/jwks": f"echo '{keys}'", "deploy --issuer": "deploy --keys-file keys.json --issuer"}
        self.type("kubectl get --raw /openid/v1/jwks > keys.json")
        whoami = "SB_SERVICE_ACCOUNT=ci@example.org SB_ID_TOKEN={} sbctl whoami"

        self.follow_section("pipelines", "Log in without a stored token")
        issuer = "https://token.actions.githubusercontent.com"
        claims = {"repository_id": "456789", "ref": "refs/heads/main", "event_name": "push",
                  "workflow_ref": "acme/shop/.github/workflows/deploy.yml@refs/heads/main"}
        self.run_job("GitHub Actions", self.id_token(issuer, **claims))
        for claim, value in (("ref", "refs/heads/other"), ("event_name", "pull_request_target")):
            output = self.type(whoami.format(self.id_token(issuer, **{**claims, claim: value})), "stranger", exit_code=3)
            self.assertNotIn(value, output)
            self.assertIn(value, self.follow_section("pipelines", "If the login fails"))

        self.put("ci/deploy", {"TOKEN": "the-token"})
        self.type("sbctl job discover vault --wait")
        self.follow_section("pipelines", "Read without approval")
        self.write_script("deploy", 'echo "deploy has $TOKEN"')
        step = blocks_of("pipelines", "Read without approval", "yaml")[0].partition("run: ")[2]
        output = self.type(f"export SB_SERVICE_ACCOUNT=ci@example.org SB_ID_TOKEN={self.id_token(issuer, **claims)}\n{step}", "GitHub")
        self.assertIn("deploy has the-token", output)

        self.type("sbctl token revoke ci@example.org --all")
        self.follow_section("pipelines", "GitLab")
        self.run_job("GitLab", self.id_token("https://gitlab.com", project_id="42", ref="main", ref_protected="true"))

        self.follow_section("pipelines", "Kubernetes")
        token = self.id_token("https://kubernetes.default.svc", sub="system:serviceaccount:shop:deploy")
        output = self.type(f"umask 077; echo {token} >pod; SB_SERVICE_ACCOUNT=ci@example.org SB_ID_TOKEN_FILE=pod sbctl whoami", "pod")
        self.assertIn("ci@example.org", output)

        (create,) = recipes_of("pipelines", "Use an API token")
        self.assertIn("ci@example.org", self.follow(Recipe(create.commands + "sbctl whoami", create.shown)))

        # “Coding assistants”: a service account cannot vote, whatever its roles.
        self.type("sbctl user add bot@example.org --service; sbctl grant add bot@example.org developer --scope secret_ref_prefix=shop/; "
                  "sbctl grant add bot@example.org approver; sbctl token create bot@example.org assistant --token-file bot")
        self.write_script("deploy", 'echo "the assistant has $DB_URL"')
        assistant = "SB_TOKEN_FILE=bot sbctl"
        output = self.type(f"{assistant} run --secret shop/db --key DB_URL --reason tests -- ./deploy", "assistant", self.approve())
        self.assertIn("the assistant has the-database", output)
        request = json.loads(self.type(CHANGE, "dora"))["id"]
        self.assertIn("Service accounts cannot vote", self.type(f"{assistant} approve {request} --yes", "assistant", exit_code=None))
        self.sbctl("ben", "request", "approve", request)

        one, several = recipes_of("pipelines", "Run a command with secrets")
        self.write_script("psql", 'echo "psql has $PGPASSWORD"')
        self.write_script("deploy", 'echo "deploy has $DB_URL and $SMTP_URL"')
        self.replaced["-- psql"] = "-- ./psql"
        self.assertIn(f"psql has {self.stored('shop/db')['PASSWORD']}", self.follow(one, "dora", self.approve()))
        self.assertIn("deploy has the-database and the-relay", self.follow(several, "dora", self.approve(2)))


class OtherPages(Site):
    SERVER = {"SB_GITOPS_ENABLED": "true", "SB_OUTBOUND_ALLOW": "127.0.0.0/8,::1/128", "SB_WORKER_GITOPS_POLL_INTERVAL": "1s"}

    def start_argocd(self):
        self.type("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=argocd "
                  "-addext subjectAltName=IP:127.0.0.1 -keyout argocd.key -out argocd-ca.pem")
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(f"{self.desk}/argocd-ca.pem", f"{self.desk}/argocd.key")
        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), ArgoCd))
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        self.replaced["argocd.example.org"] = f"127.0.0.1:{server.server_address[1]}"

    def test_documented_api_settings_and_gitops_commands_work(self):
        self.replaced = {"https://broker.example.org": self.url}
        self.follow_section("errors", "Error codes")
        self.follow(*recipes_of("configuration", "Settings"), exit_code=2)
        self.type(f"ln -s {SOURCE}/docs")
        # The reference agent imports cryptography.
        self.replaced["python3 docs/"] = f"PYTHONPATH={FOLDER} python3 docs/"
        self.follow_section("agent-protocol", "The agent protocol")

        self.start_argocd()
        add, applications, mapping = recipes_of("gitops", "Setup")
        self.follow(add, typed_answers=[("oken", "the-token")])
        self.follow(applications)
        self.follow(mapping)

        # A new stream names its position first. The later streams go on from there.
        self.type("sbctl token create me events --token-file token", "dora")
        stream = f'curl --silent --no-buffer --header "Authorization: Bearer $(cat token)" {self.url}/api/v1/events'
        position = self.type(f"grep --max-count 1 ^id: < <({stream})", "dora").split()[1]
        request = json.loads(self.type(CHANGE, "dora"))["id"]
        self.sbctl("ben", "request", "approve", request)
        self.sbctl("dora", "request", "watch", request)

        self.replaced.update({"sbctl events": f"sbctl events --last-id {position}", "1f0c9a77": request})
        self.follow(*recipes_of("events", "The event stream"), "ben", [("request.transition", CTRL_C)], exit_code=None)
        output = self.type(f"grep --max-count 1 ^data:.*request.submit < <({stream} --header 'Last-Event-ID: {position}')", "dora")
        shown = blocks_of("events", "Read the stream from your own program", "text")[0].replace("{…}", "{}")
        self.assertEqual(*(json.loads(text.partition("data: ")[2]).keys() for text in (output, shown)))

        wait_for(lambda: "applied" in self.sbctl("dora", "request", "gitops", request), "the observation has a result")
        (result,) = recipes_of("gitops", "Check rollouts with Argo CD")
        self.follow(result, "dora")


if __name__ == "__main__":
    unittest.main(verbosity=2)
