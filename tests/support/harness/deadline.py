"""Waiting for a condition, with one deadline for all waits."""

import time
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

from .errors import ProgramError

# It only ends a hang. It does not check speed.
DEADLINE_SECONDS = 120
# These settings keep sb-server's SQL statements from timing out on a busy machine.
PATIENT_SERVER = {"PGOPTIONS": f"-c statement_timeout={DEADLINE_SECONDS}s"}

Result = TypeVar("Result")


def wait_for(condition: Callable[[], Result | None], what: str | Callable[[], str], seconds: float = DEADLINE_SECONDS, pause: float = 0.05) -> Result:
    """Polls `condition` until it returns a true value, and returns that value. If `what` is a function, it is only called after a timeout."""
    end = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > end:
            raise ProgramError(f"Timed out after {seconds} s waiting for: {what() if callable(what) else what}")
        time.sleep(pause)
    return result


def wait_for_log(path: str, text: str) -> None:
    wait_for(lambda: text in Path(path).read_text(encoding="utf-8", errors="replace"), f"“{text}” in {path}")
