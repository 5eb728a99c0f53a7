"""Slow clients, and the memory that the server needs for them."""

import contextlib
import itertools
import resource
import select
import socket

from harness import wait_for
from processes import cpu_seconds

# The Helm chart allows 512.
MAX_MIB = 384
# A server that uses less CPU time than this between two polls has nothing left to do.
POLL_SECONDS, IDLE_SECONDS = 0.1, 0.005


class Overload(Exception):
    """The server didn't cope."""


def peak_mib(server):
    """Returns the highest resident size since the server started. That includes memory which the allocator has kept."""
    with open(f"/proc/{server.pid}/status") as file:
        return next(int(line.split()[1]) for line in file if line.startswith("VmHWM:")) // 1024


def check_memory(server):
    if (peak := peak_mib(server)) >= MAX_MIB:
        raise Overload(f"the server took at least {peak} MiB")


def connect_slowly(port):
    connection = socket.socket()
    # As on a slow network, the kernel accepts only a little of the response.
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 1400)
    connection.connect(("127.0.0.1", port))
    return connection


@contextlib.contextmanager
def slow_clients(server, calls, count, expects_response=True):
    """Sends `count` calls at once, taking them from `calls` in turn, and never reads the responses. Yields once the server is idle."""
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    with contextlib.ExitStack() as stack:
        responses = select.poll()
        for call in itertools.islice(itertools.cycle(calls), count):
            connection = stack.enter_context(connect_slowly(server.port))
            responses.register(connection, select.POLLIN)
            # The server may drop a client that's still sending.
            with contextlib.suppress(ConnectionError):
                connection.sendall(call)
        used = [0.0]

        def is_idle():
            check_memory(server)
            used.append(cpu_seconds(server.pid))
            return used[-1] - used[-2] < IDLE_SECONDS and (not expects_response or len(responses.poll(0)) == count)

        wait_for(is_idle, "the server has responded to the crowd", pause=POLL_SECONDS)
        yield
        check_memory(server)
