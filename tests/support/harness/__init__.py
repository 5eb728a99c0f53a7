"""Shared by all Python tests and benchmarks: starts the real programs, calls them, and waits for them."""

from .clients import call, home, sbctl
from .database import PASSWORD, Database, psql
from .deadline import DEADLINE_SECONDS, PATIENT_SERVER, wait_for, wait_for_log
from .errors import ProgramError
from .paths import BIN, BUILD, SOURCE
from .ports import free_port
from .processes import kill, run, start, stop
from .samples import sample
from .server import JWT_SECRET, KEYS, Server

__all__ = ["BIN", "BUILD", "DEADLINE_SECONDS", "JWT_SECRET", "KEYS", "PASSWORD", "PATIENT_SERVER", "SOURCE", "Database", "ProgramError", "Server",
           "call", "free_port", "home", "kill", "psql", "run", "sample", "sbctl", "start", "stop", "wait_for", "wait_for_log"]
