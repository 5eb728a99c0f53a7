#!/usr/bin/env python3
"""The real programs behind Debian's nginx, with its defaults and with packaging/examples/nginx.conf.

Each case works, or fails with a message that names the cause.
"""

import http.client
import json
import os
import re
import socket
import ssl
import subprocess
import unittest

import programs
from harness import BIN, SOURCE, free_port, kill, start, wait_for

EXAMPLE = f"{SOURCE}/packaging/examples/nginx.conf"
AUDIT_ROWS = 60_000
# Their report has more than nginx's default limit of 1 MiB.
SECRETS = 1_500
LARGE_VALUE = "v" * 800_000


def is_open(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class BehindNginx(programs.ProgramTest):
    def setUp(self):
        super().setUp()
        self.port, self.trust, self.proxies = free_port(), {}, {"SB_TRUSTED_PROXIES": "127.0.0.1"}
        self.certificate, self.key = f"{self.folder}/secret-broker.crt", f"{self.folder}/secret-broker.key"

    def home_of(self, person, **more):
        tls = {"SB_TLS_CERT_FILE": self.certificate, "SB_TLS_KEY_FILE": self.key} if self.trust else {}
        own = {"operator": {**self.proxies, **tls}, "agent": {}}
        return super().home_of(person, **own.get(person, self.trust), **more)

    def use_tls(self):
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-subj", "/CN=broker.example.org",
                        "-addext", "subjectAltName=DNS:broker.example.org,IP:127.0.0.1", "-keyout", self.key, "-out", self.certificate],
                       check=True, capture_output=True)
        os.symlink(self.certificate, f"{self.folder}/secret-broker-servers.crt")
        self.trust = {"SB_CA_FILE": self.certificate}

    def start_nginx(self, site, scheme="http"):
        """From now on, all programs call the server through nginx."""
        places = "".join(f"{kind}_temp_path {self.folder}/{kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        with open(f"{self.folder}/nginx.conf", "w", encoding="utf-8") as file:
            file.write(f"daemon off; master_process off; pid {self.folder}/nginx.pid; error_log stderr; events {{}}\n"
                       f"http {{ access_log {self.folder}/access.log; {places}\n{site}\n}}\n")
        self.addCleanup(kill, start(["/usr/sbin/nginx", "-e", "stderr", "-c", file.name]))
        wait_for(lambda: is_open(self.port), "nginx listens")
        self.url = f"{scheme}://127.0.0.1:{self.port}"
        self.log_in("admin")

    def start_with(self, directives):
        self.start_server()
        self.start_nginx(f"server {{ listen 127.0.0.1:{self.port}; location / {{ proxy_pass {self.url}; {directives} }} }}")

    def start_bare(self, directives=""):
        """Nothing tells the server that there is a proxy."""
        self.proxies = {}
        self.start_with(directives)

    def start_with_example(self):
        self.use_tls()
        self.start_server()
        with open(EXAMPLE, encoding="utf-8") as example:
            site = example.read().replace("/etc/nginx/", f"{self.folder}/")
        site, servers = re.subn(r"10\.0\.0\.\d:8443", self.url.removeprefix("https://"), site)
        site, listeners = re.subn(r"listen 443 ", f"listen 127.0.0.1:{self.port} ", site)
        self.assertEqual((servers, listeners), (3, 1))
        self.start_nginx(site, "https")

    def sql(self, text):
        with open(f"{self.folder}/ready.json", encoding="utf-8") as ready:
            database = json.load(ready)["database_url"].replace("sb_app@", "sb_owner@")
        return subprocess.run(["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", database, "-c", text], check=True, capture_output=True,
                              text=True).stdout.strip()

    def ended_job(self, kind):
        """Returns the status and the error of the only job of this type that a user has caused."""
        ended = f"SELECT status, error FROM sync_jobs WHERE job_type = '{kind}' AND NOT is_automatic AND status IN ('succeeded', 'failed')"
        return wait_for(lambda: self.sql(ended), f"the {kind} job ends")

    def check_discovery(self):
        for number in range(SECRETS):
            self.write_secret(f"{'a' * 240}/{'b' * 240}/{'c' * 240}/{number}", {"K": "v"})
        self.sbctl("admin", "job", "discover", "file")
        self.assertEqual(self.ended_job("discover"), "succeeded|")
        self.assertEqual(self.sql("SELECT count(*) FROM secrets WHERE status = 'present'"), str(SECRETS))

    def read_large_value(self):
        self.write_secret("large", {"K": LARGE_VALUE})
        self.log_in("developer", "approver")
        made = self.sbctl_json("developer", "request", "read", "file", "large", "--justification", "a large value")
        self.sbctl("approver", "request", "approve", made["id"])
        return self.ended_job("read")

    def check_exports(self):
        """A whole export ends with 0. One that the server cannot finish does not. This breaks the server."""
        self.sql(f"""INSERT INTO audit_events (actor, action, resource, status, correlation_id)
                     SELECT 'system', 'job.claim', 'job:' || n, 'success', gen_random_uuid() FROM generate_series(1, {AUDIT_ROWS}) n""")
        whole = self.sbctl("admin", "audit", "export", "--limit", "1000")
        self.assertEqual(len([json.loads(line) for line in whole.splitlines()]), 1000)
        with subprocess.Popen([f"{BIN}/sbctl", "audit", "export"], env=self.home_of("admin", SB_SERVER=self.url),
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as export:
            self.assertIn("position", export.stdout.readline())
            self.sql("ALTER TABLE audit_events RENAME TO lost_events")
            rows, stderr = export.stdout.read(), export.stderr.read()
        self.assertLess(len(rows.splitlines()), AUDIT_ROWS - 1)
        self.assertEqual(export.returncode, 7, stderr)
        self.assertIn("--cursor", stderr)

    def test_default_config_works_except_for_large_values(self):
        self.start_bare()
        self.start_agent(SB_CLUSTER_NAME="files")
        with self.subTest("discovery"):
            self.check_discovery()
        with self.subTest("large value"):
            self.assertRegex(self.read_large_value(), r"^failed\|.*proxy.*client_max_body_size")
        self.check_exports()

    def test_default_config_with_upstream_tls_fails_export_with_hint(self):
        self.use_tls()
        self.start_bare()
        export = subprocess.run([f"{BIN}/sbctl", "audit", "export"], env=self.home_of("admin", SB_SERVER=self.url),
                                capture_output=True, text=True, check=False)
        self.assertNotEqual(export.returncode, 0)
        self.assertEqual(export.stdout, "")
        self.assertIn("proxy_http_version 1.1", export.stderr)

    def test_exports_work_with_only_proxy_http_version_added(self):
        self.use_tls()
        self.start_bare("proxy_http_version 1.1;")
        self.check_exports()

    def test_claims_and_exports_work_with_15_second_proxy_timeout(self):
        self.use_tls()
        self.start_with("proxy_set_header X-Forwarded-For $remote_addr; proxy_read_timeout 15s;")
        self.start_agent()

        def idle_claim():
            """An earlier one gets the discovery of the new store."""
            with open(f"{self.folder}/access.log", encoding="utf-8") as log:
                return re.search(r'/jobs/claim HTTP/1.1" (?!200)(\d+)', log.read())
        with self.subTest("idle claim"):
            self.assertEqual(wait_for(idle_claim, "a claim ends")[1], "204")
        self.check_exports()

    def test_example_config_works_and_blocks_metrics(self):
        self.start_with_example()
        self.start_agent(SB_CLUSTER_NAME="files", SB_CP_CA_FILE=self.certificate)
        self.check_discovery()
        self.assertEqual(self.read_large_value(), "succeeded|")
        for path, status in (("/routez", 200), ("/metrics", 404), ("//metrics", 308), ("/%6Detrics/", 404)):
            caller = http.client.HTTPSConnection("127.0.0.1", self.port, context=ssl.create_default_context(cafile=self.certificate))
            self.addCleanup(caller.close)
            caller.request("GET", path)
            self.assertEqual(caller.getresponse().status, status, path)
        self.check_exports()


if __name__ == "__main__":
    unittest.main()
