"""Gives a clean Debian tree the tools that users are expected to have. No Debian release has all of them, so they come from conda-forge."""

import os
from pathlib import Path

from conda import installed
from debian_tree import output_of
from harness import BUILD
from prepare import remove_library_search_path

# Each tool has its own folder, so that the compiler and CMake can't find the libraries that come with another tool.
GCC = "gxx_impl_linux-64=16.2.0"
TOOLS = {"cmake=4.4.4": ("cmake", "cpack", "ctest"), "python=3.15.1": ("python3",), "nodejs=26.10.0": ("node", "npm")}


def copy_into(tree, package):
    """Returns the package's folder. It's the same inside the tree, because conda's packages record their location."""
    prefix = Path(installed(f"{BUILD}/tests", package.replace("=", "-"), package)).parent
    remove_library_search_path(prefix)
    output_of("cp", "--archive", "--parents", prefix, tree)
    return prefix


def install_toolchain(tree):
    on_path = Path(tree, "usr/local/bin")
    for package, programs in TOOLS.items():
        prefix = copy_into(tree, package)
        for program in programs:
            os.symlink(prefix / "bin" / program, on_path / program)
    prefix = copy_into(tree, GCC)
    for program in ("gcc", "g++"):
        # Use Debian's headers and libraries instead of conda's sysroot.
        (on_path / program).write_text(f'#!/bin/sh\nexec {prefix}/bin/x86_64-conda-linux-gnu-{program} --sysroot=/ "$@"\n', encoding="utf-8")
        (on_path / program).chmod(0o755)
    # conda's Python has its own root certificates, which lack those of a company's proxy.
    Path(tree, "etc/pip.conf").write_text("[global]\ncert = /etc/ssl/certs/ca-certificates.crt\n", encoding="utf-8")
