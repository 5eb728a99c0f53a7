"""A clean Debian machine: a debootstrap tree with systemd in separate namespaces.

Needs root. The machine has no network.
"""

import fcntl
import os
import pty
import shutil
import subprocess
import termios

from debian_tree import ENVIRONMENT, in_tree, new_tree, output_of, release_here
from harness import wait_for

# The script creates the mounts that systemd expects and then starts systemd. All processes end with
# the namespaces.
BOOT = r"""
set -e
tree=$1
ip link set lo up
mount --bind "$tree" "$tree"
mount -t proc proc "$tree/proc"
mount -t sysfs -o ro sysfs "$tree/sys"
mount -t tmpfs tmpfs "$tree/run"
mount -t tmpfs tmpfs "$tree/tmp"
mount -t tmpfs -o mode=1777 tmpfs "$tree/dev/shm"
# The systemd of testing knows only the second version of cgroups.
if [ -e /sys/fs/cgroup/cgroup.controllers ] || [ "$2" = testing ]; then
    mount -t cgroup2 cgroup2 "$tree/sys/fs/cgroup"
else
    mount -t tmpfs -o mode=755 cgroup "$tree/sys/fs/cgroup"
    mkdir "$tree/sys/fs/cgroup/systemd" "$tree/sys/fs/cgroup/unified"
    mount -t cgroup -o none,name=systemd,xattr cgroup "$tree/sys/fs/cgroup/systemd"
    mount -t cgroup2 cgroup2 "$tree/sys/fs/cgroup/unified"
fi
export container=lxc
# Not chroot: a process with another root than its mount namespace may make no user namespace, as PrivateUsers= does.
cd "$tree"
mkdir -p .outside
pivot_root . .outside
umount --lazy /.outside
rmdir /.outside
exec /lib/systemd/systemd </dev/null >/dev/null 2>&1
"""


class DebianMachine:
    def __init__(self, suite=None):
        suite = suite or release_here()
        self.tree = new_tree(suite)
        self._suite = suite
        self._outer = None
        self._init = None

    def fetch(self, *packages):
        """Downloads the dependencies of packages, given by name or by path in the tree.

        Call it before boot().
        """
        in_tree(self.tree, f"apt-get update && apt-get install --yes --no-install-recommends --download-only {' '.join(packages)} && "
                           "mkdir -p /var/cache/fetched && cp /var/cache/apt/archives/*.deb /var/cache/fetched/")

    def boot(self):
        self._outer = subprocess.Popen(
            ["unshare", "--mount", "--pid", "--fork", "--cgroup", "--uts", "--ipc", "--net", "--kill-child", "--",
             "bash", "-c", BOOT, "boot", self.tree, self._suite],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.STDOUT)
        wait_for(self._has_booted, "the machine has booted", seconds=180, pause=0.5)
        self.run("cp /var/cache/fetched/*.deb /var/cache/apt/archives/")

    def _has_booted(self):
        if self._outer.poll() is not None:
            raise AssertionError("the machine does not boot")
        children = subprocess.run(["pgrep", "--parent", str(self._outer.pid)], capture_output=True, text=True, check=False).stdout.split()
        self._init = children[0] if children else None
        if not self._init:
            return False
        state = subprocess.run([*self._entering(), "systemctl", "is-system-running"], capture_output=True, text=True, check=False)
        return state.stdout.strip() in ("running", "degraded")

    def network(self):
        """Returns the path of the machine's network namespace."""
        return f"/proc/{self._init}/ns/net"

    def _entering(self):
        return ["nsenter", "--target", self._init, "--mount", "--pid", "--uts", "--ipc", "--net", "--cgroup", "--root",
                "--wd", *ENVIRONMENT]

    def run(self, script):
        """Runs bash as root on the machine and returns the output.

        Raises AssertionError if the script fails.
        """
        return output_of(*self._entering(), "bash", "-euo", "pipefail", "-c", script)

    def fails(self, script):
        """Runs a script that must fail and returns its output."""
        done = subprocess.run([*self._entering(), "bash", "-euo", "pipefail", "-c", script], stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False)
        if done.returncode == 0:
            raise AssertionError(f"this worked: {script}\n{done.stdout}")
        return done.stdout

    def run_at_terminal(self, script, typed_answers):
        """Runs a script that asks questions at its terminal.

        `typed_answers` holds pairs of a question and the text to type, in order. In place of the text, a function can get the output so far.
        If it returns None, nothing is typed. Returns the output.
        """
        ours, theirs = pty.openpty()
        process = subprocess.Popen(
            [*self._entering(), "bash", "-euo", "pipefail", "-c", script], stdin=theirs, stdout=theirs, stderr=theirs,
            start_new_session=True, preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0))
        os.close(theirs)
        output, consumed, remaining = "", 0, list(typed_answers)
        with os.fdopen(ours, "r+b", buffering=0) as terminal:
            while True:
                try:
                    output += terminal.read(4096).decode(errors="replace")
                except OSError:
                    # The script has closed the terminal.
                    break
                if remaining and remaining[0][0] in output[consumed:]:
                    consumed = len(output)
                    typed_answer = remaining.pop(0)[1]
                    typed = typed_answer(output) if callable(typed_answer) else typed_answer
                    if typed is not None:
                        terminal.write(f"{typed}\n".encode())
        if process.wait() != 0 or remaining:
            raise AssertionError(f"exit {process.returncode} of {script}, {len(remaining)} questions did not come:\n{output}")
        return output

    def put(self, path, target):
        """Copies a file into the tree."""
        os.makedirs(os.path.dirname(f"{self.tree}{target}"), exist_ok=True)
        shutil.copy(path, f"{self.tree}{target}")

    def end(self):
        if self._outer:
            self._outer.kill()
            self._outer.wait()
        shutil.rmtree(self.tree, ignore_errors=True)
