"""The packages and programs of earlier releases.

Each release is built from its commit once, and kept in build/released-packages. The releases only build with Debian's own compilers, so
this happens in a clean tree. It needs root and the history of the repository.
"""

import collections
import contextlib
import fcntl
import glob
import os
import shlex
import shutil
import subprocess
import sys
from functools import partial
from pathlib import Path

from debian_tree import in_tree, new_tree, output_of, release_here, sources_of_this_machine, start_no_services
from harness import SOURCE

CACHE = f"{SOURCE}/build/released-packages"
# The preset is the one that builds the release fastest.
Release = collections.namedtuple("Release", "commit preset")
RELEASES = {"0.1.0": Release("14022555", "dev"), "0.2.0": Release("67ef07c3", "quick"), "0.3.0": Release("1518a748", "quick"),
            "0.4.0": Release("a93c65a4", "quick"), "0.5.0": Release("ffe9fe51", "quick"), "0.6.0": Release("3765ec95", "quick"),
            "0.7.0": Release("4cf85b10", "quick"), "0.8.0": Release("b9c972b5", "quick"), "0.9.0": Release("f2a08fdb", "quick"),
            "0.10.0": Release("b565db59", "quick")}
LAST_RELEASE = list(RELEASES)[-1]
# Where the sources are inside the tree.
PLACE = "/usr/src/secret-broker"
COMPONENTS = ("-D", "CPACK_COMPONENTS_ALL=server;agent;cli")


def skip_without(*versions):
    """Ends the test as skipped unless these releases can be built."""
    if os.geteuid() != 0:
        print("needs root, to build earlier releases in a clean tree")
        sys.exit(77)
    for version in versions:
        if subprocess.run(["git", "-C", SOURCE, "cat-file", "-e", RELEASES[version].commit], check=False).returncode:
            print(f"the commit of {version} is not in this clone")
            sys.exit(77)


def unpack_sources(version, folder):
    output_of("git", "-C", SOURCE, "archive", "--output", f"{folder}/sources.tar", RELEASES[version].commit)
    output_of("tar", "--extract", "--directory", folder, "--file", f"{folder}/sources.tar")


@contextlib.contextmanager
def locked(path):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(f"{path}.lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def build(version, commands, files, folder):
    """Runs shell commands in the release's sources, and moves the files that match a pattern to `folder`.

    In the commands, `build TARGET` builds a target in the directory `out`.
    """
    # The trees share apt's cache, which only one apt can use at a time.
    with locked(f"{CACHE}/tree"), contextlib.ExitStack() as cleanup:
        tree = new_tree(release_here())
        cleanup.callback(shutil.rmtree, tree)
        start_no_services(tree)
        os.makedirs(f"{tree}{PLACE}")
        unpack_sources(version, f"{tree}{PLACE}")
        # The presets of 0.3.0 to 0.5.0 name Clang 22, which Debian 12 only has in its security updates.
        Path(tree, "etc/apt/sources.list").write_text(sources_of_this_machine("deb $(REPO_URI) $(RELEASE) main"), encoding="utf-8")
        in_tree(tree, f"""
            cd {PLACE}
            apt-get update
            apt-get install --yes --no-install-recommends $(grep -v '^#' scripts/packages.txt) clang-22 dpkg-dev file
            build() {{
                cmake --preset {RELEASES[version].preset} -B out -DSB_BUILD_TESTS=OFF -DSB_BUILD_BENCHMARKS=OFF
                cmake --build out --target "$1" --parallel {os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL", os.process_cpu_count())}
            }}
            {commands}""")
        for path in glob.glob(f"{tree}{PLACE}/{files}"):
            shutil.move(path, folder)


def built_once(target, create):
    """Returns the folder, which `create` fills if it's missing. Tests that need it at the same time wait for the first one."""
    with locked(target):
        if not os.path.exists(target):
            shutil.rmtree(f"{target}.new", ignore_errors=True)
            os.makedirs(f"{target}.new")
            create(f"{target}.new")
            os.rename(f"{target}.new", target)
    return target


def packages_of(version):
    """Returns the paths of the release's Debian packages."""
    commands = f"""
        sed --in-place '/^ *sb_package(console /d' packaging/CMakeLists.txt
        build package_files
        cpack --config out/CPackConfig.cmake -G DEB {shlex.join(COMPONENTS)}"""
    return glob.glob(built_once(f"{CACHE}/{RELEASES[version].commit}", partial(build, version, commands, "*.deb")) + "/*.deb")


def programs_of(version):
    """Returns the folder with the release's sb-server, sb-agent and sbctl."""
    packages = packages_of(version)

    def create(folder):
        for package in packages:
            output_of("dpkg-deb", "--extract", package, folder)

    return built_once(f"{CACHE}/{RELEASES[version].commit}/unpacked", create) + "/usr/bin"
