#!/usr/bin/env python3
"""The OCI image with this build's packages.

Its programs do their work as an ordinary user with a read-only file system, with a PostgreSQL and an OpenBao on loopback.
"""

import glob
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

from package_fixture import BUILD, SOURCE, built_commit, make_packages, run

sys.path.insert(0, f"{SOURCE}/tests/stores")
from broker import free_port, until_told  # noqa: E402
from openbao import OpenBao, program  # noqa: E402

USER = 10001
PASSWORD = "a long enough password"
PEOPLE = {"admin": "ada@example.org", "approver": "ben@example.org", "developer": "dora@example.org"}
UNPRIVILEGED = ("--read-only", "--read-only-tmpfs=false", "--cap-drop", "all", "--security-opt", "no-new-privileges")


class Image(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.directory = tempfile.mkdtemp(prefix="sb-image-")
        cls.addClassCleanup(shutil.rmtree, cls.directory)
        # Other users read files in it.
        os.chmod(cls.directory, 0o755)
        cls.packages = f"{cls.directory}/packages"
        os.makedirs(cls.packages)
        made = make_packages("DEB", f"{cls.directory}/made", "-D", "CPACK_COMPONENTS_ALL=server;agent;cli")
        for path in made.values():
            shutil.copy(path, cls.packages)
        cls.digest = cls.build()
        (cls.archive,) = glob.glob(f"{cls.packages}/*.oci.tar")
        cls.podman("load", "--input", cls.archive)
        cls.image = json.loads(cls.podman("images", "--format", "json"))[0]["Names"][0]

    @classmethod
    def build(cls):
        """Returns the digest that scripts/image prints."""
        done = subprocess.run([f"{SOURCE}/scripts/image", cls.packages], stdout=subprocess.PIPE, text=True, check=True)
        return re.search(r"^sha256:\w+", done.stdout, re.M).group()

    @classmethod
    def podman_command(cls, *arguments):
        return ["podman", "--root", f"{cls.directory}/storage", "--runroot", f"{cls.directory}/run", "--runtime", "/usr/sbin/runc", *arguments]

    @classmethod
    def podman(cls, *arguments, given=None):
        done = subprocess.run(cls.podman_command(*arguments), input=given, text=True, capture_output=True, check=False)
        if done.returncode != 0:
            raise AssertionError(f"podman {' '.join(arguments)}: {done.returncode} {done.stdout} {done.stderr}")
        return done.stdout

    def options(self, settings, folder):
        """Returns the options of `podman run`. The folder is the only place where the container can write."""
        os.makedirs(f"{self.directory}/{folder}", mode=0o700, exist_ok=True)
        os.chown(f"{self.directory}/{folder}", USER, USER)
        return ["run", "--rm", "--interactive", *UNPRIVILEGED, "--network", "host", "--ulimit", "nofile=1024:1024", "--ulimit", "nproc=1000:1000",
                "--volume", f"{self.directory}/{folder}:/data", *(f"--env={name}={value}" for name, value in settings.items()), self.image]

    def once(self, settings, *command, given=None, folder="once"):
        return self.podman(*self.options(settings, folder), *command, given=given)

    def start(self, name, settings, *command):
        """Starts a container and returns the path of its log. SIGTERM must end it."""
        path = f"{self.directory}/{name}.log"
        with open(path, "w", encoding="utf-8") as log:
            process = subprocess.Popen(self.podman_command(*self.options(settings, name), *command), stdin=subprocess.DEVNULL,
                                       stdout=log, stderr=log)

        def stop():
            process.terminate()
            self.assertEqual(process.wait(60), 0, name)

        self.addCleanup(stop)
        return path

    def start_postgres(self):
        """Returns the address of a new PostgreSQL, without user and database."""
        data, port = f"{self.directory}/postgres", free_port()
        as_postgres = ("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups")
        programs = sorted(glob.glob("/usr/lib/postgresql/*/bin"))[-1]
        os.makedirs(data, mode=0o700)
        shutil.chown(data, "postgres", "postgres")
        run(*as_postgres, f"{programs}/initdb", "-D", data, "-U", "sb_owner", "-A", "trust", "-E", "UTF8", "--no-locale", cwd="/")
        with open(f"{self.directory}/postgres.log", "w", encoding="utf-8") as log:
            process = subprocess.Popen([*as_postgres, f"{programs}/postgres", "-D", data, "-c", f"port={port}", "-c", "listen_addresses=127.0.0.1",
                                        "-c", "unix_socket_directories="], stdout=log, stderr=log, cwd="/")

        def stop():
            process.terminate()
            process.wait()

        self.addCleanup(stop)
        until_told(f"{self.directory}/postgres.log", "database system is ready to accept connections")
        return f"127.0.0.1:{port}"

    def sbctl(self, role, *arguments, given=None):
        return self.once({"SB_SERVER": self.url, "XDG_RUNTIME_DIR": "/data"}, "sbctl", "-o", "json", *arguments, given=given, folder=role)

    def approved(self, *request, given=None):
        number = json.loads(self.sbctl("developer", "request", *request, "--justification", "a test", given=given))["id"]
        self.sbctl("approver", "request", "approve", number)
        self.sbctl("developer", "request", "watch", number)
        return number

    def test_the_first_request(self):
        os.makedirs(f"{self.directory}/bao")
        bao = OpenBao(program(f"{BUILD}/tests"), f"{self.directory}/bao")
        self.addCleanup(bao.stop)
        bao.must("POST", "sys/mounts/transit", {"type": "transit"})
        bao.must("POST", "transit/keys/secret-broker", {"type": "aes256-gcm96"})
        bao.must("POST", "sys/mounts/kv", {"type": "kv", "options": {"version": "2"}})
        database = self.start_postgres()
        owner = {"DATABASE_URL": f"postgresql://sb_owner@{database}/postgres"}
        run("psql", owner["DATABASE_URL"], "--command", "CREATE ROLE sb_app LOGIN")
        self.once(owner, "sb-server", "migrate", "--app-role", "sb_app")

        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        settings = {"API_ADDR": f"127.0.0.1:{port}", "DATABASE_URL": f"postgresql://sb_app@{database}/postgres", "SB_JWT_SECRET": 32 * "s",
                    "SB_KMS_BACKEND": "vault-transit", "SB_KMS_VAULT_ADDR": bao.url, "SB_KMS_VAULT_TOKEN": bao.token,
                    "SB_KMS_VAULT_KEY": "secret-broker", "SB_DRAIN_DELAY": "0s"}
        for role, email in PEOPLE.items():
            self.once(settings, "sb-server", "user", "add", "--email", email, "--role", role, "--password-stdin", given=PASSWORD)
        log = self.start("server", settings)
        until_told(log, self.url)
        for role, email in PEOPLE.items():
            self.sbctl(role, "login", email, "--password-stdin", given=PASSWORD)

        self.sbctl("admin", "agent", "create", "one", "--provider", "vault", "--identity-file", "/data/identity.json")
        os.makedirs(f"{self.directory}/agent")
        shutil.move(f"{self.directory}/admin/identity.json", f"{self.directory}/agent/identity.json")
        self.start("agent", {"SB_CP_ENDPOINT": self.url, "SB_INSECURE_TRANSPORT": "true", "SB_IDENTITY_FILE": "/data/identity.json",
                             "SB_LOCAL_ADDR": f"127.0.0.1:{free_port()}", **bao.settings()}, "sb-agent")
        self.approved("patch", "vault", "app/db", "--value-stdin", "PASSWORD", given="first")
        self.assertEqual(bao.secret("app/db")[0], {"PASSWORD": "first"})
        number = self.approved("read", "vault", "app/db", "--key", "PASSWORD")
        self.assertIn("first", self.sbctl("developer", "reveal", number, "--key", "PASSWORD"))

    def test_the_same_packages_give_the_same_image(self):
        before = run("sha256sum", self.archive)
        self.assertEqual(self.build(), self.digest)
        self.assertEqual(run("sha256sum", self.archive), before)

    def test_labels(self):
        settings = json.loads(self.podman("image", "inspect", self.image))[0]["Config"]
        labels = {name.rpartition(".")[2]: value for name, value in settings["Labels"].items()}
        self.assertEqual(labels["version"], run("dpkg-deb", "--field", glob.glob(f"{self.packages}/*server*.deb")[0], "Version").strip())
        self.assertEqual(labels["revision"], built_commit())
        self.assertEqual(settings["User"], f"{USER}:{USER}")
        self.assertNotIn("Entrypoint", settings)
        self.assertEqual(settings["Cmd"], ["sb-server", "serve"])

    def test_content(self):
        mounted = self.podman("image", "mount", self.image).strip()
        self.addCleanup(self.podman, "image", "unmount", "--all")
        found = run("find", mounted, "-type", "f", "-printf", "%m /%P\n")
        for pattern in (r"^[2-7]\d{3} .*", r".*/(?:gcc|cc|apt-get)$", r".*\.log$", r".*\.deb$", r".*_Packages$"):
            self.assertEqual(re.findall(pattern, found, re.M), [])
        for name in ("server", "agent", "cli"):
            self.assertIn(f"/usr/share/doc/secret-broker-{name}/sbom.spdx.json\n", found)


if __name__ == "__main__":
    if os.geteuid() != 0:
        print("needs root, for containers")
        sys.exit(77)
    unittest.main(verbosity=2)
