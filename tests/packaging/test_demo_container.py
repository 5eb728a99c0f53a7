#!/usr/bin/env python3
"""Types the container command of docs/try.md, with podman and a clean Debian testing. It builds the programs once more."""

import json
import os
import pty
import re
import shlex
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest
import urllib.request

from debian_tree import LOCAL_CERTIFICATES, output_of, tarball
from harness import DEADLINE_SECONDS, SOURCE, free_port, wait_for

# With slirp4netns, the host gets no bridge and no firewall rule. podman's own limits can be above those of the host.
OPTIONS = ("--pull never --network slirp4netns --ulimit nofile=4096:4096 --ulimit nproc=1000:1000 "
           f"--volume {LOCAL_CERTIFICATES}:{LOCAL_CERTIFICATES}:ro")


def call(url, body=None, token=None):
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
    request = urllib.request.Request(url, None if body is None else json.dumps(body).encode(), headers)
    with urllib.request.urlopen(request, timeout=DEADLINE_SECONDS) as response:
        return json.load(response)


class DemoContainer(unittest.TestCase):
    def type_the_line(self, port):
        """Returns the process and its terminal."""
        directory = tempfile.mkdtemp(prefix="sb-demo-")
        self.addCleanup(shutil.rmtree, directory)
        shutil.copytree(SOURCE, f"{directory}/clone", symlinks=True, ignore=lambda path, names: {"build"} if path == SOURCE else set())
        podman = "podman", "--root", f"{directory}/storage", "--runroot", f"{directory}/run", "--runtime", "/usr/sbin/runc"
        output_of(*podman, "import", tarball("testing"), "debian:testing")
        self.addCleanup(output_of, *podman, "rm", "--force", "--ignore", "demo")
        with open(f"{SOURCE}/docs/try.md", encoding="utf-8") as page:
            line = re.search(r"(?s)\n    docker run (.*?)\n\n", page.read())[1].replace("8080", str(port))
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        process = subprocess.Popen(f"exec {shlex.join(podman)} run --name demo {OPTIONS} {line}", shell=True, cwd=f"{directory}/clone",
                                   stdin=theirs, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.addCleanup(process.stdout.close)
        os.close(theirs)
        return process, ours

    def test_demo_request_can_be_approved_from_host(self):
        port = free_port()
        process, terminal = self.type_the_line(port)
        output = ""
        while "Ctrl+C" not in output:
            line = process.stdout.readline()
            self.assertTrue(line, "the demo has ended")
            print(line, end="", flush=True)
            output += line
        url, password = re.search(r"open (\S+) and sign in. The password for all users is (\S+)", output).groups()
        self.assertEqual(url, f"http://127.0.0.1:{port}")
        # A port that is open for all of the host's addresses would answer here, too.
        with self.assertRaises(ConnectionRefusedError):
            socket.create_connection(("127.0.0.2", port)).close()

        token = call(f"{url}/api/v1/auth/login", {"email": "ben@example.org", "password": password})["token"]
        request = f"{url}/api/v1" + re.search(rf"will complete this request: {url}(\S+)", output)[1]
        call(f"{request}/approve", {}, token)
        wait_for(lambda: call(request, token=token)["status"] == "executed", "the agent has written", pause=1)
        os.write(terminal, b"\x03")
        self.assertEqual(process.wait(DEADLINE_SECONDS), 130)


if __name__ == "__main__":
    if os.geteuid() != 0:
        print("needs root, for a tree of its own")
        sys.exit(77)
    unittest.main(verbosity=2)
