"""A trial of the built programs, on which tests type blocks of the manual without packages and systemd.

The machine's directories are below a temporary one. PostgreSQL has the access rules of Debian's package, so this needs root.
"""

import glob
import os
import re
import shlex
import shutil
import socket
import subprocess
import tempfile
import unittest

from harness import BIN, DEADLINE_SECONDS, free_port, wait_for
from manual_pages import PASSWORD, blocks_of

DIRECTORIES = ("/etc/secret-broker", "/etc/ssl", "/var/backups", "/root")

# What the packages, systemd and a person at the terminal would do. `systemctl` asks the test, which owns the programs.
PRELUDE = r"""
set -e
touch "$HOME/shell"; . "$HOME/shell"; trap 'export -p >"$HOME/shell"' EXIT
systemctl() { echo "$*" >&0; read -r; }
install() { command install $(sed -E 's/--(owner|group) \S+//g' <<<"$*"); }
sb-server() { command sb-server "$@" --env-file "$MACHINE/etc/secret-broker/server.env" --service-user root; }
sbctl() { if [ "$1" = login ]; then command sbctl "$@" --password-stdin <<<"$PASSWORD"; else command sbctl "$@" </dev/null; fi; }
"""


class TrialTest(unittest.TestCase):
    """Each test has a new trial, in which Ada and Ben are logged in."""

    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="sbm-")
        cls.addClassCleanup(place.cleanup)
        shutil.chown(place.name, "postgres")
        programs = max(glob.glob("/usr/lib/postgresql/*/bin"))
        as_postgres = ("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "--pdeathsig", "QUIT")
        subprocess.run([*as_postgres, f"{programs}/initdb", "-D", "data", "--auth-local=peer", "--auth-host=scram-sha-256", "--no-locale",
                        "--no-sync"], cwd=place.name, check=True, stdout=subprocess.DEVNULL)
        cls.postgres = {"PGHOST": place.name, "PGPORT": str(free_port())}
        server = subprocess.Popen([*as_postgres, f"{programs}/postgres", "-D", "data", "-k", place.name, "-p", cls.postgres["PGPORT"],
                                   "-c", "listen_addresses=127.0.0.1", "-c", "fsync=off"], cwd=place.name, stderr=subprocess.DEVNULL)
        cls.addClassCleanup(server.wait)
        cls.addClassCleanup(server.terminate)
        wait_for(lambda: subprocess.run([f"{programs}/pg_isready", "-q"], env=cls.postgres, check=False).returncode == 0, "PostgreSQL runs")

    def setUp(self):
        place = tempfile.TemporaryDirectory(prefix="sbm-")
        self.addCleanup(place.cleanup)
        self.machine, self.services = place.name, {}
        # What a reader replaces in the pages.
        self.replaced = {}
        for directory in DIRECTORIES:
            os.makedirs(self.machine + directory)
        self.append("/etc/secret-broker/agent.env", f"SB_AGENT_PRIVATE_KEY_FILE={self.machine}/agent/agent.key\n")
        address = f"127.0.0.1:{free_port()}"
        self.addCleanup(self.end_trial)
        self.type(f"API_ADDR={address} SB_DRAIN_DELAY=0s SB_WORKER_NOTIFICATIONS_INTERVAL=100ms "
                  'sb-server init --trial ada@example.org --password-stdin <<<"$PASSWORD"')
        self.append("/etc/secret-broker/agent.env", "SB_LOCAL_ADDR=127.0.0.1:0\nSB_CLAIM_INTERVAL=100ms\n")
        self.type("systemctl start sb-server sb-agent")
        self.address = address
        self.log_in()

    def log_in(self):
        for person in ("ada", "ben"):
            self.type(f"export SB_SERVER=http://{self.address}; sbctl login {person}@example.org", person)

    def end_trial(self):
        self.systemctl("stop", "sb-agent", "sb-server")
        for database in self.sql("SELECT datname FROM pg_database WHERE datname !~ '^(postgres|template.|secret_broker)$'").split():
            self.sql(f"DROP DATABASE {database}")
        self.assertEqual(self.type(blocks_of("install", "Ending the trial")[0]), "")

    def sql(self, statement, database="postgres"):
        return self.type(f"cd /; runuser -u postgres -- psql --no-align --tuples-only --command {shlex.quote(statement)} {database}")

    def append(self, path, text):
        with open(self.machine + path, "a", encoding="utf-8") as file:
            file.write(text)

    def systemctl(self, verb, *arguments):
        for unit in (word for word in arguments if not word.startswith("-")):
            if verb != "start" and unit in self.services:
                self.services[unit].terminate()
                self.services.pop(unit).wait()
            if verb in ("start", "restart") and unit not in self.services:
                self.start(unit)

    def start(self, unit):
        """Returns when the program reports that it is ready, as systemd does."""
        notices, log = f"{self.machine}/notices", f"{self.machine}/{unit}.log"
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as listener, open(log, "a+", encoding="utf-8") as output:
            listener.bind(notices)
            listener.settimeout(DEADLINE_SECONDS)
            self.services[unit] = subprocess.Popen(
                ["bash", "-c", f'set -a; . "$0"; exec {BIN}/{unit} {"serve" if unit == "sb-server" else ""}',
                 f"{self.machine}/etc/secret-broker/{unit.removeprefix('sb-')}.env"],
                env={"NOTIFY_SOCKET": notices, "LANG": "C.UTF-8"}, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
            try:
                while b"READY=1" not in listener.recv(4096):
                    pass
            except socket.timeout:
                output.seek(0)
                self.fail(f"{unit} does not start:\n{output.read()}")
            finally:
                os.remove(notices)

    def type(self, commands, person="ada", exit_code=0):
        """Runs commands in /root, in a shell that keeps the person's variables. Returns what they print."""
        for example, real in self.replaced.items():
            commands = commands.replace(example, real)
        commands = re.sub("|".join(DIRECTORIES), lambda found: self.machine + found.group(), commands)
        home = f"{self.machine}/{person}"
        os.makedirs(home, mode=0o700, exist_ok=True)
        environment = {**self.postgres, "PATH": f"{BIN}:/usr/sbin:{os.environ['PATH']}", "HOME": home, "XDG_RUNTIME_DIR": home, "LANG": "C.UTF-8",
                       "MACHINE": self.machine, "PASSWORD": PASSWORD}
        ours, theirs = socket.socketpair()
        with ours, tempfile.TemporaryFile("w+", encoding="utf-8") as output:
            with theirs:
                shell = subprocess.Popen(["bash", "--norc", "-c", PRELUDE + commands], env=environment, cwd=f"{self.machine}/root",
                                         stdin=theirs, stdout=output, stderr=output)
            for line in ours.makefile(encoding="utf-8"):
                self.systemctl(*line.split())
                ours.sendall(b"\n")
            shell.wait()
            output.seek(0)
            printed = output.read().replace(self.machine, "")
        self.assertEqual(shell.returncode, exit_code, f"{commands}\n{printed}")
        return printed
