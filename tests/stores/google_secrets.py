"""Google Secret Manager on loopback: the fake of tests/support, or the emulator drongo."""

import base64
import json
import subprocess
import sys
import urllib.request

from harness import BUILD, DEADLINE_SECONDS, free_port, home, start, stop, wait_for_log
from harness.pypi import installed


class FakeClouds:
    """The fakes of Google and Azure in one process (fake_clouds.cpp)."""

    def __init__(self):
        self.process = start([f"{BUILD}/tests/sb_fake_clouds"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.facts = json.loads(self.process.stdout.readline())

    def order(self, *words):
        print(json.dumps(words), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def calls(self, cloud):
        """Returns the calls that a fake has got so far."""
        return self.order(cloud, "calls")

    def stop(self):
        self.process.communicate()


class Drongo:
    """It has no login, and accepts every token."""

    def __init__(self, directory):
        packages = installed(f"{BUILD}/tests", "drongo==0.8.0")
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        self.process = start([sys.executable, "-u", "-m", "drongo.cli", "server", "--host", "127.0.0.1", "--port", str(port)],
                             home(directory, PYTHONPATH=packages), f"{directory}/drongo.log")
        wait_for_log(f"{directory}/drongo.log", f"listening on {self.url}")

    def stop(self):
        stop(self.process)


class Google:
    """Another client of the store that these settings of an agent name."""

    def __init__(self, settings):
        self.url = f"{settings['SB_GCP_ENDPOINT']}/v1/projects/{settings['SB_GCP_PROJECT']}/secrets"
        login = urllib.request.Request(f"http://{settings['GCE_METADATA_HOST']}/computeMetadata/v1/instance/service-accounts/default/token",
                                       headers={"Metadata-Flavor": "Google"})
        with urllib.request.urlopen(login, timeout=DEADLINE_SECONDS) as response:
            self.token = json.load(response)["access_token"]

    def call(self, path, body=None):
        request = urllib.request.Request(self.url + path, None if body is None else json.dumps(body).encode(),
                                         {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"})
        with urllib.request.urlopen(request, timeout=DEADLINE_SECONDS) as response:
            return json.load(response)

    def create(self, name, value=None, **members):
        self.call(f"?secretId={name}", {"replication": {"automatic": {}}, **members})
        if value:
            self.add(name, value)

    def add(self, name, value):
        self.call(f"/{name}:addVersion", {"payload": {"data": base64.b64encode(value).decode()}})

    def newest(self, name):
        """Returns the number and the value of the newest version."""
        response = self.call(f"/{name}/versions/latest:access")
        return int(response["name"].rpartition("/")[2]), base64.b64decode(response["payload"]["data"])
