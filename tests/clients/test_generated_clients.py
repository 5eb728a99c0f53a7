#!/usr/bin/env python3
"""Clients from openapi-generator for Go and Java compile and work with the server.

They are generated from an older API description, so the server's responses contain members that they
do not know. The generator comes from PyPI, and the clients' libraries from Maven Central and the Go
module proxy, all with fixed versions.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest

from harness import BIN, BUILD, PATIENT_SERVER, Server
from harness.pypi import installed

HERE = os.path.dirname(os.path.abspath(__file__))
GENERATOR = "openapi-generator-cli==7.29.0"
CLASSPATH = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath"


def run(*command, **more):
    """Returns the command's output. An error includes the text of standard error."""
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, check=False, timeout=1800, **more)
    if done.returncode != 0:
        raise AssertionError(f"{' '.join(command)}: {done.stdout[-4000:]}{done.stderr[-4000:]}")
    return done.stdout


def of_an_older_server(document):
    """Returns the description without `may_decide`, a member that was added to requests later."""
    for name in ("AccessRequest", "AccessRequestWithApprovals"):
        schema = document["components"]["schemas"][name]
        del schema["properties"]["may_decide"]
        schema["required"].remove("may_decide")
    return document


class GeneratedClients(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.place = tempfile.mkdtemp(prefix="sb-clients-")
        cls.addClassCleanup(shutil.rmtree, cls.place, ignore_errors=True)
        os.chmod(cls.place, 0o755)
        cls.generator = installed(f"{BUILD}/tests", GENERATOR)
        with open(f"{cls.place}/openapi.json", "w", encoding="utf-8") as file:
            json.dump(of_an_older_server(json.loads(run(f"{BIN}/sb-server", "openapi"))), file)
        cls.start_server()

    @classmethod
    def start_server(cls):
        server = Server(cls.place).dev(PATIENT_SERVER)
        cls.addClassCleanup(server.stop)
        cls.environment = {**os.environ, "SB_SERVER": server.url}
        for user in server.users.values():
            cls.environment[f"{user['role'].upper()}_EMAIL"] = user["email"]
            cls.environment[f"{user['role'].upper()}_PASSWORD"] = user["password"]

    def generate(self, language, *options):
        client = f"{self.place}/{language}"
        run(f"{self.generator}/bin/openapi-generator-cli", "generate", "--input-spec", f"{self.place}/openapi.json",
            "--generator-name", language, "--output", client, *options, env={**os.environ, "PYTHONPATH": self.generator})
        return client

    def needs(self, *programs):
        for program in programs:
            if not shutil.which(program):
                self.skipTest(f"{program} is not installed")

    def test_go_client_works_against_server(self):
        self.needs("java", "go")
        client = self.generate("go", "--additional-properties=packageName=sb", "--git-host=example.org", "--git-user-id=sb", "--git-repo-id=sb")
        run("go", "mod", "edit", "-module", "example.org/sb", cwd=client)
        os.mkdir(f"{client}/program")
        shutil.copy(f"{HERE}/main.go", f"{client}/program")
        shutil.rmtree(f"{client}/test", ignore_errors=True)
        output = run("go", "run", "./program", cwd=client, env={**self.environment, "GOFLAGS": "-mod=mod", "GOTOOLCHAIN": "local"})
        self.assertEqual(output, "true 409 not_pending\n")

    def test_java_client_works_against_server(self):
        self.needs("java", "javac", "mvn")
        client = self.generate("java")
        shutil.copy(f"{HERE}/Main.java", f"{client}/src/main/java")
        try:
            run("mvn", "--batch-mode", "--quiet", CLASSPATH, "-Dmdep.outputFile=classpath", cwd=client)
        except AssertionError as failure:
            self.skipTest(f"Maven cannot get what the client is built on: {failure}")
        with open(f"{client}/classpath", encoding="utf-8") as file:
            classpath = file.read().strip()
        sources = [f"{folder}/{name}" for folder, _, names in os.walk(f"{client}/src/main/java") for name in names if name.endswith(".java")]
        run("javac", "-nowarn", "-d", f"{client}/classes", "-classpath", classpath, *sources)
        output = run("java", "-classpath", f"{client}/classes:{classpath}", "Main", env=self.environment)
        self.assertEqual(output, "true 409 not_pending\n")


if __name__ == "__main__":
    outcome = unittest.main(exit=False).result
    if not outcome.wasSuccessful():
        sys.exit(1)
    # A run with skipped tests does not count as passed.
    sys.exit(77 if outcome.skipped else 0)
