"""A standby node in front of the fake Vault. It passes writes on, and can serve outdated reads."""

import threading
from dataclasses import dataclass
from http.server import ThreadingHTTPServer

from agents import Call
from harness import call


@dataclass
class Lag:
    # By path.
    responses: dict
    # How many of the secret's writes these responses reflect.
    position: int
    reads_left: int


class VaultCall(Call):
    do_PATCH = do_LIST = Call.relay


class Standby(ThreadingHTTPServer):
    """It catches up after a number of stale reads instead of a time, so that a scenario runs the same way on every machine."""

    def __init__(self, vault):
        super().__init__(("127.0.0.1", 0), VaultCall)
        self.vault, self.lags = vault, {}
        # The lags behind the stale reads so far, by secret.
        self.served = {}
        # Runs once, between an agent's read and its write.
        self.before_write = None
        threading.Thread(target=self.serve_forever, args=(0.2,), daemon=True).start()

    def close(self):
        self.shutdown()
        self.server_close()

    def agent_settings(self):
        return self.vault.agent_settings() | {"SB_VAULT_ADDR": f"http://127.0.0.1:{self.server_port}"}

    def fall_behind(self, secret, reads):
        paths = [f"/v1/{secret.mount}/{part}/{secret.ref}" for part in ("data", "metadata")]
        responses = {path: call("GET", self.vault.url + path, None, {"X-Vault-Token": self.vault.token}) for path in paths}
        self.lags[secret] = Lag(responses, len(secret.writes), reads)

    def take(self, method, path, body, headers):
        if method in ("POST", "PUT", "PATCH") and "/data/" in path and self.before_write:
            interruption, self.before_write = self.before_write, None
            interruption()
        if method == "PATCH":
            headers["Content-Type"] = "application/merge-patch+json"
        response = call(method, self.vault.url + path, body or None, headers)
        for secret, lag in list(self.lags.items()):
            if method == "GET" and lag.reads_left and lag.responses.get(path, response) != response:
                lag.reads_left -= 1
                self.served[secret] = lag
                return lag.responses[path]
        return response
