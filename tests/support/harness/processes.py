"""Runs programs in a clean environment."""

import os
import re
import subprocess
from collections.abc import Mapping, Sequence
from typing import Any

from .deadline import DEADLINE_SECONDS
from .errors import ProgramError

# The only variables that programs inherit. The last one keeps them away from the metadata service of a cloud machine.
INHERITED = re.compile(r"PATH|\w+SAN_OPTIONS|AWS_EC2_METADATA_DISABLED")


def clean_environment(env: Mapping[str, str] | None) -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items() if INHERITED.fullmatch(name)}
    return {**inherited, "LANG": "C.UTF-8", **(env or {})}


def start(command: Sequence[str], env: Mapping[str, str] | None = None, log: str | None = None, **options: Any) -> subprocess.Popen:
    """Starts a program in the background. Its output replaces the file `log`, unless the options for Popen redirect it.

    The kernel kills the program when the calling thread ends, so it cannot outlive a test that crashes or times out.
    """
    if log:
        with open(log, "wb") as file:
            return start(command, env, None, **{"stdout": file, "stderr": file, **options})
    options.setdefault("stdin", subprocess.DEVNULL)
    return subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *command], env=clean_environment(env), **options)


def stop(process: subprocess.Popen) -> None:
    """Sends SIGTERM and waits. A program that ignores it is killed, and fails the test."""
    process.terminate()
    try:
        process.wait(DEADLINE_SECONDS)
    except subprocess.TimeoutExpired:
        kill(process)
        raise


def kill(process: subprocess.Popen) -> None:
    process.kill()
    process.wait()


def run(command: Sequence[str], env: Mapping[str, str] | None = None, *, typed: str | None = None, code: int | None = 0,
        timeout: float | None = DEADLINE_SECONDS, **options: Any) -> subprocess.CompletedProcess[str]:
    """Runs a program with `typed` as its input, and captures its output. It must exit with `code`, unless that is None."""
    done = subprocess.run(command, env=clean_environment(env), input=typed, stdin=subprocess.DEVNULL if typed is None else None,
                          capture_output=True, encoding="utf-8", timeout=timeout, check=False, **options)
    if code not in (None, done.returncode):
        raise ProgramError(f"{' '.join(command)} exited with {done.returncode}, not {code}:\n{done.stdout}{done.stderr}")
    return done
