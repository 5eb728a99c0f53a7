"""One server behind Debian's HAProxy, with packaging/examples/haproxy.cfg except for its addresses and TLS."""

import re
import signal
import subprocess
import unittest
from pathlib import Path

import programs
from harness import BIN, DEADLINE_SECONDS, SOURCE, call, free_port, kill, start, stop, wait_for

EXAMPLE = Path(SOURCE, "packaging/examples/haproxy.cfg")


def get(port, path):
    status, body = call("GET", f"http://127.0.0.1:{port}{path}")
    return status, body.decode()


class BehindHaproxy(programs.ProgramTest):
    # A job that a stopped agent has got would outlast the test.
    server_settings = {**programs.ProgramTest.server_settings, "SB_TRUSTED_PROXIES": "127.0.0.1", "SB_JOB_LEASE": "10m"}

    def setUp(self):
        super().setUp()
        self.server_port = free_port()
        self.start_server()
        self.port, self.log = free_port(), Path(self.folder, "haproxy.log")
        text = EXAMPLE.read_text(encoding="utf-8")
        for line, instead in (("(user|group|chroot|server server-[23]) .*", ""), ("bind .*", f"bind 127.0.0.1:{self.port}\noption httplog"),
                              ("server server-1 .*", f"server server-1 127.0.0.1:{self.server_port}"), ("(log stdout .*) notice", r"\1 info")):
            text, count = re.subn(f"(?m)^    {line}$", instead, text)
            self.assertTrue(count, line)
        Path(self.folder, "haproxy.cfg").write_text(text, encoding="utf-8")
        self.addCleanup(kill, start(["/usr/sbin/haproxy", "-db", "-f", f"{self.folder}/haproxy.cfg"], log=str(self.log)))
        wait_for(lambda: get(self.port, "/routez")[0] == 200, "HAProxy serves")
        self.url = f"http://127.0.0.1:{self.port}"
        self.log_in("admin", "approver")
        self.values = {f"K{number:03}": f"value-{number}" for number in range(100)}
        self.write_secret("db", self.values)
        self.agent = self.start_agent()

    def request(self, kind, *more):
        return self.sbctl_json("admin", "request", kind, "file", "db", "--reason", "test", *more)["id"]

    def reveals(self, status):
        return len(re.findall(rf"/-?\d+ {status} .*/reveals ", self.log.read_text(encoding="utf-8")))

    def test_reveal_survives_server_restart(self):
        request, file = self.request("read"), Path(self.folder, ".env")
        self.sbctl("approver", "request", "approve", request)
        self.sbctl("admin", "request", "watch", request)
        with subprocess.Popen(["psql", "-XqAt", self.database_url], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as database:
            # The lock holds the reveal up, however fast it is.
            print("BEGIN; SELECT key_name FROM secret_wraps WHERE key_name = 'K050' FOR UPDATE;", file=database.stdin, flush=True)
            self.assertEqual(database.stdout.readline(), "K050\n")
            reveal = start([f"{BIN}/sbctl", "reveal", request, "--out", file], self.home_of("admin", SB_SERVER=self.url))
            self.addCleanup(kill, reveal)
            waiting = "FROM pg_locks WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid)) AND NOT granted"

            def ask(query):
                print(query, file=database.stdin, flush=True)
                return database.stdout.readline().strip()
            wait_for(lambda: ask(f"SELECT count(*) {waiting};") == "1", "the reveal waits")
            reveal.send_signal(signal.SIGSTOP)
            self.assertEqual(ask(f"SELECT pg_terminate_backend(pid) {waiting};"), "t")
            wait_for(lambda: self.reveals("5.."), "the first attempt fails")
        failed = self.reveals(503)
        self.server.stop()
        reveal.send_signal(signal.SIGCONT)
        wait_for(lambda: self.reveals(503) > failed, "HAProxy refuses a reveal")
        self.server.dev(self.home_of("operator", **self.server_settings))
        self.assertEqual(reveal.wait(DEADLINE_SECONDS), 0)
        self.assertEqual(dict(line.split("=") for line in file.read_text(encoding="utf-8").splitlines()), self.values)

    def test_server_redirect_body_has_text_that_clients_recognize(self):
        status, text = get(self.port, "//healthz")
        self.assertEqual(status, 308)
        self.assertRegex(text, "^Behind a proxy, a path must not")

    def test_a_stopped_agent_gets_no_job(self):
        request = self.request("patch", "--generate", "K000")
        wait_for(lambda: "db" in self.sbctl("admin", "secrets"), "the agent has listed its secrets")
        wait_for(lambda: "\nsb_http_waiting_calls 1\n" in get(self.server_port, "/metrics")[1], "the agent waits for a job")
        stop(self.agent)
        self.sbctl("approver", "request", "approve", request)
        self.start_agent()
        wait_for(lambda: self.secret("db") != self.values, "the agent writes")


if __name__ == "__main__":
    unittest.main()
