"""No file of 100 bytes takes more than 100 MiB, whichever program reads it. Nor does one with a long key."""

import base64
import itertools
import os
import resource
import signal
import socket
import subprocess
import unittest

from harness import BIN
from programs import ProgramTest

MIB = 1024 * 1024
IDENTITY = {"SB_AGENT_ID": "11111111-1111-4111-8111-111111111111", "SB_AGENT_SECRET": "s" * 43}


def nested(first, rest):
    """Returns as many levels as fit. Each repeats the level before it."""
    text = f"[&a {first}"
    for before, name in itertools.pairwise("abcdefghijklmnop"):
        more = f",&{name} " + rest.replace("*", "*" + before)
        if len(text + more) >= 100:
            break
        text += more
    return (text + "]").encode()


FILES = {
    "leading comma": b",\n",
    "comma after JSON": b'{"a": 1},\n',
    "comma in a later document": b"a: 1\n---\n,\n",
    "aliases": nested("[x,x,x]", "[*,*,*]"),
    "merges": nested("{a: 1}", "{<<: [*,*]}"),
    "list in itself": b"stores: &a [*a,*a]\nplaces: *a\n",
    "merge of itself": b"&a {<<: *a, stores: [*a]}",
    "brackets": b"[" * 100,
    "huge number": b'{"version": 1e999999999, "keys": [99999999999999999999]}',
    "variables in themselves": b"A=${A}${A}${A}${A}\nB=${A}${A}${B}\n",
    "huge length": b"ssh-ed25519 " + base64.b64encode(b"\x7f\xff\xff\xffssh-ed25519"),
    "huge length in PEM": b"-----BEGIN CERTIFICATE-----\nMIR/////MIR/////\n-----END CERTIFICATE-----\n",
}
assert all(len(content) <= 100 for content in FILES.values())
# The place of each value has the key. This still fits into a lock file.
FILES["many values below a long key"] = b'{"' + b"k" * 100_000 + b'":[' + b",".join([b"1"] * 75_000) + b"]}"


def write_private(path, content):
    with open(path, "wb", opener=lambda name, flags: os.open(name, flags, 0o600)) as file:
        file.write(content)


def measure(command, environment, last_words):
    """Runs a program until it ends or has printed `last_words`. Returns its output and its most memory in bytes."""
    def limit():
        # The cap protects the machine. It is higher than the limit, because it also counts the unused stacks of threads.
        resource.setrlimit(resource.RLIMIT_DATA, (200 * MIB, 200 * MIB))

    with subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          errors="replace", preexec_fn=limit) as process:
        output = ""
        while last_words not in output and (line := process.stdout.readline()):
            output += line
        os.kill(process.pid, signal.SIGKILL)
        return output, os.wait4(process.pid, 0)[2].ru_maxrss * 1024


class ParserMemoryLimits(ProgramTest):
    def setUp(self):
        super().setUp()
        # It refuses every connection.
        closed = self.enterContext(socket.socket())
        closed.bind(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{closed.getsockname()[1]}"
        self.file = f"{self.folder}/small"

    def check(self, program, *arguments, message, person="somebody", **settings):
        """Each error must contain `message`, which shows that the program got as far as the file."""
        for name, content in FILES.items():
            with self.subTest(name, arguments=arguments):
                write_private(self.file, content)
                output, used = measure([f"{BIN}/{program}", *arguments], self.home_of(person, **settings), message)
                self.assertLess(used, 100 * MIB, output[:500])
                self.assertIn(message, output)
                self.assertNotIn("bad_alloc", output)

    def check_sbctl(self, *arguments, message="small"):
        write_private(f"{self.folder}/token", b"sbt_" + b"a" * 43)
        self.check("sbctl", *arguments, message=message, SB_SERVER=self.url, SB_TOKEN_FILE=f"{self.folder}/token")

    def check_agent(self, *arguments, message, **settings):
        self.check("sb-agent", *arguments, message=message, SB_CP_ENDPOINT=self.url, SB_INSECURE_TRANSPORT="true", SB_LOCAL_ADDR="127.0.0.1:0",
                   SB_AGENT_PRIVATE_KEY=base64.b64encode(bytes(range(32))).decode(), **settings)

    def test_configuration_file_stays_within_memory_limit(self):
        self.check_sbctl("diff", "-f", self.file)

    def test_lock_file_stays_within_memory_limit(self):
        self.check_sbctl("lock", "add", self.file)

    def test_env_file_stays_within_memory_limit(self):
        self.check_sbctl("request", "patch", "file", "db", "--justification", "j", "--env-file", self.file)

    def test_audit_mirror_and_trust_keys_stay_within_memory_limit(self):
        self.start_server()
        self.log_in("admin")
        self.sbctl("admin", "user", "add", "ci@example.org", "--service")
        self.check("sbctl", "audit", "mirror", self.file, message="small", person="admin", SB_SERVER=self.url)
        self.check("sbctl", "trust", "add", "ci@example.org", "deploy", "--issuer", "https://issuer.example", "--claim", "repository_id=1",
                   "--keys-file", self.file, message="key", person="admin", SB_SERVER=self.url)

    def test_stores_file_stays_within_memory_limit(self):
        self.check_agent(message="SB_STORES_FILE", SB_STORES_FILE=self.file, **IDENTITY)

    def test_kubeconfig_stays_within_memory_limit(self):
        self.check_agent(message="The kubeconfig", SB_KUBERNETES_CONFIG=self.file, **IDENTITY)

    def test_identity_file_stays_within_memory_limit(self):
        self.check_agent(message="SB_IDENTITY_FILE", SB_IDENTITY_FILE=self.file)

    def test_ca_file_stays_within_memory_limit(self):
        self.check_agent(message="SB_CP_CA_FILE", SB_CP_CA_FILE=self.file, **IDENTITY)


if __name__ == "__main__":
    unittest.main()
