"""The packages and programs of earlier releases. The console is built apart, because few tests need it.

Each release is built from its commit once, and kept in build/released-packages. This needs the history of the repository.
"""

import collections
import fcntl
import glob
import os
import shutil
import subprocess
import sys
import tempfile

from harness import SOURCE

CACHE = f"{SOURCE}/build/released-packages"
# The preset is the one that builds the release fastest.
Release = collections.namedtuple("Release", "commit preset")
RELEASES = {"0.1.0": Release("14022555", "dev"), "0.2.0": Release("67ef07c3", "quick"), "0.3.0": Release("1518a748", "quick"),
            "0.4.0": Release("a93c65a4", "quick"), "0.5.0": Release("ffe9fe51", "quick"), "0.6.0": Release("3765ec95", "quick"),
            "0.7.0": Release("4cf85b10", "quick"), "0.8.0": Release("b9c972b5", "quick"), "0.9.0": Release("f2a08fdb", "quick")}
LAST_RELEASE = list(RELEASES)[-1]
COMPONENTS = ("-D", "CPACK_COMPONENTS_ALL=server;agent;cli")


def must_run(*command):
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        raise AssertionError(f"exit {done.returncode} of {' '.join(command)}:\n{done.stdout}")


def skip_without(*versions):
    """Ends the test as skipped unless this clone has these releases."""
    for version in versions:
        if subprocess.run(["git", "-C", SOURCE, "cat-file", "-e", RELEASES[version].commit], check=False).returncode:
            print(f"the commit of {version} is not in this clone")
            sys.exit(77)


def unpack_sources(version, folder):
    must_run("git", "-C", SOURCE, "archive", "--output", f"{folder}/sources.tar", RELEASES[version].commit)
    must_run("tar", "--extract", "--directory", folder, "--file", f"{folder}/sources.tar")


def build(version, source, target):
    """Builds a target of the release's sources. Returns the folder of the build."""
    preset = RELEASES[version].preset
    folder = f"{source}/build/{preset}"
    # A release may need libraries that today's sources do not, such as Qt Charts.
    must_run(f"{source}/scripts/install-packages")
    # The presets of 0.3.0 to 0.5.0 name this version.
    must_run(f"{SOURCE}/scripts/install-packages", "clang-22")
    must_run("cmake", "-S", source, "--preset", preset, "-DSB_BUILD_TESTS=OFF", "-DSB_BUILD_BENCHMARKS=OFF")
    must_run("cmake", "--build", folder, "--target", target)
    return folder


def built_once(target, create):
    """Returns the folder, which `create` fills if it's missing. Tests that need it at the same time wait for the first one."""
    os.makedirs(os.path.dirname(target), exist_ok=True)
    with open(f"{target}.lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(target):
            os.makedirs(f"{target}.new", exist_ok=True)
            create(f"{target}.new")
            os.rename(f"{target}.new", target)
    return target


def packages_of(version):
    """Returns the paths of the release's Debian packages."""
    def create(folder):
        with tempfile.TemporaryDirectory(prefix="sb-released-") as source:
            unpack_sources(version, source)
            must_run("sed", "--in-place", "/^ *sb_package(console /d", f"{source}/packaging/CMakeLists.txt")
            built = build(version, source, "package_files")
            must_run("cpack", "--config", f"{built}/CPackConfig.cmake", "-G", "DEB", "-B", folder, *COMPONENTS)
        shutil.rmtree(f"{folder}/_CPack_Packages")

    return glob.glob(built_once(f"{CACHE}/{RELEASES[version].commit}", create) + "/*.deb")


def console_of(version):
    """Returns the path of the release's sb-console."""
    def create(folder):
        with tempfile.TemporaryDirectory(prefix="sb-released-") as source:
            unpack_sources(version, source)
            shutil.copy(f"{build(version, source, 'sb-console')}/bin/sb-console", folder)

    return built_once(f"{CACHE}/{RELEASES[version].commit}-console", create) + "/sb-console"


def programs_of(version):
    """Returns the folder with the release's sb-server, sb-agent and sbctl."""
    packages = packages_of(version)

    def create(folder):
        for package in packages:
            must_run("dpkg-deb", "--extract", package, folder)

    return built_once(f"{CACHE}/{RELEASES[version].commit}/unpacked", create) + "/usr/bin"
