"""Installs packages from PyPI on first use."""

import fcntl
import hashlib
import os
import shutil
import subprocess
import sys
import sysconfig


def installed(cache: str, *pins: str) -> str:
    """Returns a folder in `cache` that contains these packages, for use in PYTHONPATH. Each pin has the form NAME==VERSION.

    Raises CalledProcessError if they can't be installed, so that a package without a wheel for this Python fails the test.
    """
    # Compiled modules only work with the Python version that they were installed for.
    digest = hashlib.sha256(repr((sysconfig.get_config_var("SOABI"), pins)).encode()).hexdigest()
    folder = f"{cache}/{pins[0].replace('==', '-')}-{digest[:8]}"
    os.makedirs(cache, exist_ok=True)
    # Tests that run in parallel may need the same packages.
    with open(f"{folder}.lock", "w", encoding="utf-8") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not os.path.exists(folder):
            partial = f"{folder}.part"
            if os.path.exists(partial):
                shutil.rmtree(partial)
            subprocess.run([sys.executable, "-m", "pip", "install", "--quiet", "--root-user-action=ignore", "--only-binary=:all:",
                            "--target", partial, *pins], stdout=sys.stderr, check=True)
            os.rename(partial, folder)
    return folder


def make_importable(cache: str, *pins: str) -> str:
    """Installs packages that the caller itself imports, and returns their folder. They take precedence over any that are already installed."""
    folder = installed(cache, *pins)
    sys.path.insert(0, folder)
    return folder
