"""Starts and stops sb-server."""

import json
import re
import subprocess
from collections.abc import Callable, Mapping
from pathlib import Path

from .clients import call
from .deadline import DEADLINE_SECONDS, Result, wait_for
from .errors import ProgramError
from .paths import BIN
from .processes import kill, start, stop

JWT_SECRET = "0123456789abcdef" * 2
# `serve` needs these settings, whereas `dev` creates its own keys.
KEYS = {"SB_ENV": "dev", "SB_JWT_SECRET": JWT_SECRET, "SB_WRAP_MASTER_KEY": "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="}


class Server:
    """An sb-server on loopback, with its files in `folder`. Start it with `dev` or `serve`, and again after `stop` or `kill`.

    Without `port`, each start gets a new one.
    """

    process: subprocess.Popen
    url: str
    database_url: str
    # The users that `dev` has created, by role. Each has an `email` and a `password`.
    users: dict[str, dict[str, str]]

    def __init__(self, folder: str, *, programs: str = BIN, port: int = 0, name: str = "sb-server", start_seconds: float = DEADLINE_SECONDS) -> None:
        self.folder, self.program = folder, f"{programs}/sb-server"
        self.address, self.start_seconds = f"127.0.0.1:{port}", start_seconds
        self.output, self.log = Path(folder, f"{name}.out"), Path(folder, f"{name}.log")

    @property
    def port(self) -> int:
        return int(self.url.rpartition(":")[2])

    def dev(self, settings: Mapping[str, str]) -> "Server":
        """Starts `sb-server dev`, which has a private PostgreSQL in the subfolder `data`."""
        ready_file = Path(self.folder, "ready.json")
        ready_file.unlink(missing_ok=True)
        self._start(["dev", "--data-dir", f"{self.folder}/data", "--listen", self.address, "--ready-file", str(ready_file)], settings)
        self._wait_for(ready_file.exists, "the server is ready")
        ready = json.loads(ready_file.read_text(encoding="utf-8"))
        self.url, self.database_url = ready["url"], ready["database_url"]
        self.users = {user["role"]: user for user in ready["users"]}
        return self

    def serve(self, database_url: str, settings: Mapping[str, str]) -> "Server":
        """Starts `sb-server serve` on a migrated database, and waits until it listens."""
        self.database_url = database_url
        self._start(["serve"], {**KEYS, "DATABASE_URL": database_url, "API_ADDR": self.address, **settings})
        self.url = self._wait_for(lambda: re.search(r"listens on (\S+)\n", self.output.read_text(encoding="utf-8")), "the server listens")[1]
        return self

    def wait_until_ready(self) -> None:
        self._wait_for(lambda: call("GET", f"{self.url}/readyz")[0] == 200, "the server is ready")

    def check_running(self) -> None:
        if self.process.poll() is not None:
            raise ProgramError(f"sb-server exited with {self.process.returncode}:\n{self.read_log()}")

    def read_log(self) -> str:
        return self.log.read_text(encoding="utf-8", errors="replace")

    def stop(self) -> None:
        stop(self.process)

    def kill(self) -> None:
        kill(self.process)

    def _start(self, arguments: list[str], settings: Mapping[str, str]) -> None:
        with self.output.open("wb") as output:
            self.process = start([self.program, *arguments], settings, str(self.log), stdout=output)

    def _wait_for(self, condition: Callable[[], Result | None], what: str) -> Result:
        """Stops the server after a failure, because the caller can only register its cleanup once the start has returned."""
        def poll() -> Result | None:
            self.check_running()
            return condition()

        try:
            return wait_for(poll, lambda: f"{what}\n{self.read_log()}", self.start_seconds, pause=0.02)
        except BaseException:
            self.stop()
            raise
