"""Keeps all threads of the real sb-agent busy at once: jobs, store probes, Vault's token renewal and the log.

Under TSan, a race changes the agent's exit code.
"""

import os
import signal
import unittest
from pathlib import Path

from harness import BIN, DEADLINE_SECONDS, SOURCE, wait_for
from released_server import DatabaseTest
from stores import Vault

CONCURRENCY = 4
NAMES = [f"db{number}" for number in range(2 * CONCURRENCY)]


class AgentThreads(DatabaseTest):
    def setUp(self):
        super().setUp()
        self.install(BIN)
        self.start(BIN, SB_RATE_LIMIT="0", SB_JOB_LEASE="30s")
        self.log_in("admin", "approver", "developer")

    def start_agent_for(self, provider, settings):
        self.provider = provider
        agent = self.create_agent(provider)
        self.agent = self.start_process([f"{BIN}/sb-agent"], "agent", {
            "SB_CP_ENDPOINT": f"http://127.0.0.1:{self.port}", "SB_INSECURE_TRANSPORT": "true", "SB_AGENT_ID": agent["id"],
            "SB_AGENT_SECRET": agent["agent_secret"], "SB_LOCAL_ADDR": "127.0.0.1:0", "SB_CLAIM_CONCURRENCY": str(CONCURRENCY),
            "SB_CLAIM_INTERVAL": "100ms", "SB_HEARTBEAT_INTERVAL": "1s", "SB_SHUTDOWN_GRACE": "1s", "TSAN_OPTIONS": self.tsan_options(),
            **settings})

    def tsan_options(self):
        """TSan reads only one file of suppressions, the last that its options name."""
        both = Path(self.folder, "suppressions.txt")
        both.write_bytes(b"".join(Path(SOURCE, "cmake", name).read_bytes() for name in ("tsan_suppressions.txt", "tsan_agent_suppressions.txt")))
        return f"{os.environ.get('TSAN_OPTIONS', '')}:suppressions={both}"

    def start_agent_for_vault(self):
        self.vault = Vault(self.folder)
        self.addCleanup(self.vault.close)
        self.start_agent_for("vault", self.vault.agent_settings())

    def log(self):
        return Path(self.folder, "agent.log").read_text(encoding="utf-8")

    def approved(self, **body):
        requests = [self.submit(name, target_provider_type=self.provider, **body) for name in NAMES]
        return [self.approve(request) for request in requests]

    def write_and_read(self):
        self.wait_until_executed(*self.approved(key_values={"FIRST": "one"}))
        self.wait_until_executed(*self.approved(target_keys=["FIRST"]))

    def claims(self, condition="true"):
        return int(self.sql(f"SELECT count(*) FROM sync_jobs WHERE status = 'claimed' AND {condition}"))

    def assert_agent_exits_cleanly(self):
        self.agent.terminate()
        self.assertEqual(self.agent.wait(DEADLINE_SECONDS), 0, self.log())

    def test_parallel_jobs_on_files(self):
        os.mkdir(f"{self.folder}/secrets")
        self.start_agent_for("file", {"SB_FILE_ROOT": f"{self.folder}/secrets"})
        self.write_and_read()
        self.assert_agent_exits_cleanly()

    def test_parallel_jobs_survive_a_sealed_vault(self):
        self.start_agent_for_vault()
        self.write_and_read()
        self.vault.set_away(True)
        requests = self.approved(key_values={"SECOND": "two"})
        wait_for(lambda: "sealed" in self.log(), "the agent notices the outage")
        self.vault.set_away(False)
        self.wait_until_executed(*requests)
        self.assert_agent_exits_cleanly()

    def test_leases_are_renewed_and_jobs_are_stopped_while_vault_hangs(self):
        self.start_agent_for_vault()
        self.write_and_read()
        self.vault.process.send_signal(signal.SIGSTOP)
        self.approved(key_values={"SECOND": "two"})
        wait_for(lambda: self.claims("claim_expires_at > claimed_at + interval '35 seconds'"), "a lease is renewed")
        self.assert_agent_exits_cleanly()


if __name__ == "__main__":
    unittest.main(verbosity=2)
