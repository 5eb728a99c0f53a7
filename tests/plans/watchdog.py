"""Measures the server's memory during a call, and stops a server that uses far too much memory or CPU time."""

import contextlib
import ctypes
import mmap
import os
import select

from harness import BUILD, ProgramError

MIB = 1024 * 1024
# The Helm chart's limit.
MAX_HEAP = 512 * MIB
MAX_SECONDS = 30


class Runaway(Exception):
    """The server crashed or had to be stopped. It's running again."""


class Meter(ctypes.Structure):
    """See heap_meter.cpp."""

    _fields_ = [(name, ctypes.c_int64) for name in ("used", "peak", "limit")]


class Watchdog:
    def __init__(self, stage):
        self.stage, self.server = stage, stage.server
        path = os.path.join(self.server.directory, "heap")
        with open(path, "w+b") as file:
            file.truncate(ctypes.sizeof(Meter))
            self.meter = Meter.from_buffer(mmap.mmap(file.fileno(), 0))
        self.meter.limit = MAX_HEAP
        self.server.settings |= {"LD_PRELOAD": f"{BUILD}/tests/libsb_test_heap_meter.so", "HEAP_METER_FILE": path}
        self.server.restart()
        if self.meter.used <= 0:
            raise ProgramError("The server didn't load the heap meter. Build the target sb_test_heap_meter.")
        # The most memory that the last call used at once, in bytes.
        self.memory = 0

    def wait_for_response(self, connection):
        """Limits CPU time rather than waiting time, so that a busy machine makes no difference."""
        start = sum(self.stage.cpu())
        while not select.select([connection], [], [], 1)[0]:
            if sum(self.stage.cpu()) - start > MAX_SECONDS:
                self.restart()
                raise Runaway(f"the server was stopped after {MAX_SECONDS} CPU seconds")

    @contextlib.contextmanager
    def watching(self):
        self.meter.peak = before = self.meter.used
        try:
            yield
        except ConnectionError as error:
            is_full = self.meter.peak > MAX_HEAP
            self.restart()
            raise Runaway(f"the server was stopped at {MAX_HEAP // MIB} MiB" if is_full else f"the connection broke: {error}") from None
        self.memory = self.meter.peak - before

    def restart(self):
        self.server.measured.kill()
        # PostgreSQL would finish the statement that it's running.
        self.stage.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'sb_app' AND state <> 'idle'")
        self.server.restart(**self.server.overrides)
        self.stage.begin()
