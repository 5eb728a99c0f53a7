"""The company's server, and calls to its public API."""

import json

from harness import PATIENT_SERVER, ProgramError, Server, call, wait_for

SETTINGS = {
    "SB_RATE_LIMIT": "0",
    # Nothing may lapse only because the machine is slow.
    "SB_JOB_LEASE": "15m", "SB_WORKER_AGENTS_STALE_AFTER": "24h", "SB_KMS_TIMEOUT": "1m", **PATIENT_SERVER,
    # This is also the pace of the periodic work on stores, for which some steps wait.
    "SB_WORKER_DISCOVER_INTERVAL": "500ms",
}


class CompanyServer(Server):
    """`tokens` has the login of each person."""

    def __init__(self, database, folder, tokens, settings=None, port=0):
        super().__init__(folder, port=port)
        self.database, self.tokens, self.settings = database, tokens, SETTINGS | (settings or {})

    def start(self):
        self.serve(self.database.url(), self.settings).wait_until_ready()

    @property
    def is_running(self):
        return self.process.poll() is None

    def send(self, method, path, body=None, headers=None):
        """Returns the status and the bytes of the response. A server that is down counts as 503."""
        status, text = call(method, self.url + path, body, headers)
        return (status, text) if status else (503, b"")

    def call(self, headers, route, body=None):
        """Returns the status and the JSON of the response. Repeats the call while the server is too busy."""
        method, path = route.split(" ")

        def attempt():
            self.check_running()
            response = self.send(method, f"/api/v1{path}", body, headers)
            return response[0] != 503 and response
        status, text = wait_for(attempt, f"the server responds to {route}", pause=0.5)
        if status >= 500:
            raise ProgramError(f"{route} has failed with {status}: {text.decode()}")
        return status, json.loads(text) if text else None

    def attempt(self, person, route, body=None):
        """Makes a call that the server may refuse. Returns the response and the refusal, one of which is None."""
        status, response = self.call({"Authorization": f"Bearer {self.tokens[person]}"}, route, body)
        return (response, None) if status < 300 else (None, response)

    def ask(self, person, route, body=None):
        response, refusal = self.attempt(person, route, body)
        if refusal:
            raise ProgramError(f"{route} was refused: {refusal}")
        return response

    def queued_jobs(self):
        """Returns the jobs that wait for an agent, without the discoveries that the server starts by its clock."""
        return [job for job in self.ask("admin", "GET /jobs?status=queued") if not job["is_automatic"]]

    def await_store_sweep(self):
        """Returns when the periodic work on stores has begun anew, and ended."""
        def sweeps():
            lines = self.send("GET", "/metrics")[1].decode().splitlines()
            return sum(float(line.split()[-1]) for line in lines if line.startswith("sb_sweeper_runs_total{") and 'task="stores"' in line)
        enough = sweeps() + 2
        wait_for(lambda: sweeps() >= enough, "the server has swept its stores", pause=0.35)
