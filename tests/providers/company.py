"""Secret Broker with an identity provider, and people who log in there with `sbctl` and a browser."""

import json
import os
import subprocess

from broker import Broker
from harness import BIN, DEADLINE_SECONDS, home, sbctl, start, wait_for

CLIENT = "secret-broker"
SECRET = "secret-of-the-client"


class Company:
    def __init__(self, directory, url, issuer, **settings):
        self.directory = directory
        self.settings = {"SB_PUBLIC_URL": url, "SB_OIDC_ISSUER": issuer, "SB_OIDC_CLIENT_ID": CLIENT, "SB_OIDC_CLIENT_SECRET": SECRET,
                         **settings}
        self.broker = Broker(directory, "vault", int(url.rpartition(":")[2]), **self.settings)
        # Stands for the command that opens a browser. It leaves the address for the test.
        with open(f"{directory}/xdg-open", "w", encoding="utf-8") as opener:
            opener.write("#!/bin/sh\necho \"$1\" >\"$XDG_RUNTIME_DIR/opened\"\n")
        os.chmod(f"{directory}/xdg-open", 0o755)

    def stop(self):
        self.broker.stop()

    def person(self, name):
        """Returns the environment of a person's `sbctl`."""
        return home(f"{self.directory}/home-{name}", SB_SERVER=self.broker.url, DISPLAY=":0", PATH=f"{self.directory}:{os.environ['PATH']}")

    def browse(self, name, visit, *command):
        """Runs a command of `sbctl` that opens a browser. Returns its exit code, its output, and what `visit` returned."""
        environment = self.person(name)
        opened = f"{environment['XDG_RUNTIME_DIR']}/opened"
        if os.path.exists(opened):
            os.remove(opened)
        program = start([f"{BIN}/sbctl", *command], environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        wait_for(lambda: os.path.exists(opened) and os.path.getsize(opened) or program.poll() is not None, "sbctl opens the browser")
        if program.poll() is not None:
            raise AssertionError(program.communicate()[0])
        with open(opened, encoding="utf-8") as file:
            page = visit(file.read().strip())
        output, _ = program.communicate(timeout=DEADLINE_SECONDS)
        return program.returncode, output, page

    def whoami(self, name):
        """Returns the person's account, or None after the end of the login."""
        done = sbctl("-o", "json", "whoami", env=self.person(name), code=None)
        return json.loads(done.stdout) if done.returncode == 0 else None
