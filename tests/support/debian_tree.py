"""Clean Debian trees, made with debootstrap. Needs root.

A tree is created once per release from this machine's apt mirror. It's kept as a tarball under build/clean-tree, together with the
packages that apt has downloaded.
"""

import os
import re
import shutil
import subprocess
import tempfile

from harness import SOURCE

CACHE = f"{SOURCE}/build/clean-tree"
# Packages for a machine with a database and with the key service of transit_server.py.
BASE_PACKAGES = ("systemd-sysv", "postgresql", "adduser", "python3")
# The machine has no logins and no message bus.
MASKED = ("console-getty.service", "getty@.service", "getty-static.service", "systemd-logind.service")
# Downloads in a tree need the same root certificates as on this machine, for example those of a company's proxy.
LOCAL_CERTIFICATES = "/usr/local/share/ca-certificates"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
ENVIRONMENT = ("env", "-i", f"PATH={PATH}", "HOME=/root", "LC_ALL=C.UTF-8", "DEBIAN_FRONTEND=noninteractive")


def sources_of_this_machine(template):
    """Returns a line for each Debian archive in this machine's apt configuration, in the format of `apt-get indextargets`."""
    return subprocess.run(["apt-get", "indextargets", "--format", template, "Created-By: Packages", "Origin: Debian", "Component: main"],
                          check=True, capture_output=True, text=True).stdout


def mirror_of_this_machine():
    """Returns the URI of the main Debian archive."""
    found = [uri for uri in sources_of_this_machine("$(REPO_URI)").split() if "security" not in uri]
    return found[0] if found else "http://deb.debian.org/debian/"


def in_tree(tree, script):
    """Runs bash in the tree before it is booted, with this machine's network.

    Child processes end with it.
    """
    shutil.copy("/etc/resolv.conf", f"{tree}/etc/resolv.conf")
    os.makedirs(f"{CACHE}/apt", exist_ok=True)
    mounts = ('mount -t proc proc "$0/proc" && mount -t tmpfs tmpfs "$0/dev/shm" && '
              'mount -t devpts -o newinstance,ptmxmode=0666 devpts "$0/dev/pts" && mount --bind "$0/dev/pts/ptmx" "$0/dev/ptmx" && '
              'mount --bind "$1" "$0/var/cache/apt/archives" && shift && exec chroot "$0" "$@"')
    return output_of("unshare", "--mount", "--pid", "--fork", "--kill-child", "--", "bash", "-c", mounts, tree, f"{CACHE}/apt", *ENVIRONMENT,
                     "bash", "-euc", script)


def output_of(*command):
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        raise AssertionError(f"exit {done.returncode} of {command[-1]}:\n{done.stdout}")
    return done.stdout


def start_no_services(tree):
    """Prevents packages in the tree from starting their services during installation."""
    with open(f"{tree}/usr/sbin/policy-rc.d", "w", encoding="ascii") as policy:
        policy.write("#!/bin/sh\nexit 101\n")
    os.chmod(f"{tree}/usr/sbin/policy-rc.d", 0o755)


def tarball(suite):
    """Returns the path of a tarball with a clean tree of the release. Creates it on first use."""
    path = f"{CACHE}/{suite}.tar"
    if os.path.exists(path):
        return path
    os.makedirs(CACHE, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=CACHE) as tree:
        # Other users than root need access to the root directory of the tree.
        os.chmod(tree, 0o755)
        output_of("debootstrap", "--variant=minbase", "--force-check-gpg", suite, tree, mirror_of_this_machine())
        start_no_services(tree)
        # A tree is thrown away, so dpkg need not wait for the disk.
        with open(f"{tree}/etc/dpkg/dpkg.cfg.d/unsafe-io", "w", encoding="ascii") as setting:
            setting.write("force-unsafe-io\n")
        if suite == "testing":
            # The index of testing is valid for a week, and a mirror can be older. apt still checks its signature.
            with open(f"{tree}/etc/apt/apt.conf.d/old-index", "w", encoding="ascii") as setting:
                setting.write('Acquire::Check-Valid-Until "false";\n')
        in_tree(tree, f"apt-get update && apt-get install --yes --no-install-recommends {' '.join(BASE_PACKAGES)} && "
                      f"systemctl mask {' '.join(MASKED)}")
        os.remove(f"{tree}/usr/sbin/policy-rc.d")
        output_of("tar", "--create", "--directory", tree, "--file", f"{path}.new", ".")
    os.rename(f"{path}.new", path)
    return path


def release_here():
    """Returns the release of this machine, because the packages are built for it."""
    with open("/etc/os-release", encoding="utf-8") as facts:
        return re.search(r"^VERSION_CODENAME=(\S+)$", facts.read(), re.M).group(1)


def new_tree(suite):
    """Returns the path of a fresh tree, which the caller must delete."""
    source = tarball(suite)
    tree = tempfile.mkdtemp(prefix=f"{suite}-", dir=CACHE)
    output_of("tar", "--extract", "--directory", tree, "--file", source)
    shutil.copytree(LOCAL_CERTIFICATES, f"{tree}{LOCAL_CERTIFICATES}", dirs_exist_ok=True)
    return tree
