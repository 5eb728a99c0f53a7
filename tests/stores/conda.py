"""Installs programs from conda-forge, once per build."""

import fcntl
import os
import shutil
import subprocess
import sys
from pathlib import Path


def installed(directory, name, *packages):
    """Returns the directory with the programs of these packages. Ends the test as skipped if they cannot be fetched."""
    place = f"{directory}/{name}"
    os.makedirs(directory, exist_ok=True)
    # Several tests use the same programs.
    with open(f"{place}.lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        # Some packages record their prefix, so they can't be moved into place afterwards.
        if not os.path.exists(f"{place}/complete"):
            if not shutil.which("micromamba"):
                print(f"{name} cannot be fetched from conda-forge: micromamba is not installed")
                sys.exit(77)
            shutil.rmtree(place, ignore_errors=True)
            done = subprocess.run(["micromamba", "create", "--yes", "--quiet", "--prefix", place, "--override-channels",
                                   "--channel", "conda-forge", *packages], check=False)
            if done.returncode != 0:
                print(f"{name} cannot be fetched from conda-forge")
                sys.exit(77)
            Path(place, "complete").touch()
    return f"{place}/bin"
