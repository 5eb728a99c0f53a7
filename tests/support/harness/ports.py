"""Ports for servers that need their address before they start."""

import atexit
import socket


def free_port() -> int:
    """Returns a loopback port. It stays bound until the test ends, so the kernel gives it to no other test. The server needs SO_REUSEADDR."""
    holder = socket.socket()
    atexit.register(holder.close)
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(("127.0.0.1", 0))
    return holder.getsockname()[1]
