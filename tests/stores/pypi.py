"""Installs packages from PyPI, once per build."""

import fcntl
import os
import shutil
import subprocess
import sys


def installed(directory, name, *packages):
    """Returns the directory with these packages, for PYTHONPATH. Ends the test as skipped if PyPI cannot be reached."""
    place = f"{directory}/{name}"
    os.makedirs(directory, exist_ok=True)
    # Several tests use the same packages.
    with open(f"{place}.lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(place):
            shutil.rmtree(f"{place}.part", ignore_errors=True)
            done = subprocess.run([sys.executable, "-m", "pip", "install", "--quiet", "--only-binary=:all:", "--target", f"{place}.part", *packages],
                                  check=False)
            if done.returncode != 0:
                print(f"{packages[0]} cannot be fetched from PyPI")
                sys.exit(77)
            os.rename(f"{place}.part", place)
    return place


def make_importable(directory, name, *packages):
    """Installs packages that the test itself imports. Their folder only exists once the test runs, so CMake cannot put it in PYTHONPATH."""
    sys.path.insert(0, installed(directory, name, *packages))
