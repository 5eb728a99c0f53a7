"""The secret stores, as somebody with a login there uses them. Both kinds have the same methods."""

import json
import os
import subprocess
import time

from harness import BIN, kill, start, wait_for

FAKE_VAULT = os.environ.get("SB_FAKE_VAULT", f"{BIN}/../tests/sb_fake_vault")
DAY = 24 * 3600
# Linux dates files by this clock, which ticks every few milliseconds. Python has no name for it.
CLOCK_REALTIME_COARSE = 5


def await_tick():
    """Stores cut their times, so a write would otherwise seem older than a request that was submitted just before it."""
    end = time.time() + 0.001
    wait_for(lambda: time.clock_gettime(CLOCK_REALTIME_COARSE) > end, "the clock has advanced", pause=0.001)


class Vault:
    def __init__(self, _folder):
        self.process = start([FAKE_VAULT], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.url, self.token = json.loads(self.process.stdout.readline())

    def close(self):
        self.process.stdin.close()
        self.process.stdout.close()
        kill(self.process)

    def order(self, verb, secret=None, *arguments):
        print(json.dumps([verb, f"{secret.mount}/data/{secret.ref}" if secret else "", *arguments]), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def agent_settings(self):
        return {"SB_VAULT_ADDR": self.url, "SB_VAULT_TOKEN": self.token}

    def read(self, secret):
        """Returns the values, or None, and a number that each write changes."""
        text, version = self.order("get", secret)
        return json.loads(text) if text else None, version

    def write(self, secret, values, days_ago=0):
        await_tick()
        self.order("put", secret, json.dumps(values), days_ago)

    def delete(self, secret):
        self.order("delete", secret)

    def undelete(self, secret):
        self.order("undelete", secret)

    def destroy(self, secret):
        self.order("delete-metadata", secret)

    def label(self, secret):
        self.order("label", secret, json.dumps({"checked": str(time.time())}))

    def set_away(self, is_away):
        self.order("seal", None, is_away)

    def allow_listing(self, is_allowed):
        self.order("allow-listing", None, is_allowed)


class Directory:
    def __init__(self, folder):
        self.root = self.place = folder
        os.makedirs(f"{folder}/shop")

    def close(self):
        """The directory goes with the folder of its company."""

    def file_of(self, secret):
        return f"{self.place}/{secret.ref}.json"

    def agent_settings(self):
        return {"SB_FILE_ROOT": self.root}

    def read(self, secret):
        if not os.path.exists(self.file_of(secret)):
            return None, 0
        with open(self.file_of(secret), encoding="utf-8") as file:
            return json.load(file), os.stat(file.fileno()).st_mtime_ns

    def write(self, secret, values, days_ago=0):
        await_tick()
        with open(self.file_of(secret), "w", encoding="utf-8") as file:
            json.dump(values, file)
        # The clock of a file system is too coarse to tell two quick writes apart.
        os.utime(self.file_of(secret), ns=(time.time_ns() - days_ago * DAY * 10**9,) * 2)

    def delete(self, secret):
        os.rename(self.file_of(secret), f"{self.file_of(secret)}.away")

    def undelete(self, secret):
        file = self.file_of(secret)
        os.rename(f"{os.path.dirname(file)}/.deleted-{secret.deleted_by.id}" if secret.deleted_by else f"{file}.away", file)

    def destroy(self, secret):
        os.remove(self.file_of(secret))

    def label(self, secret):
        os.chmod(self.file_of(secret), 0o640)

    def set_away(self, is_away):
        place = f"{self.root}.away" if is_away else self.root
        os.rename(self.place, place)
        self.place = place


BACKENDS = {"vault": Vault, "file": Directory}
