"""Connects to whichever address of a name answers first, since a host without power refuses no connection."""

import http.client
import os
import selectors
import socket
import time
from typing import Any

# An address has this head start over the next one, as in RFC 8305. It may still win later, so slow links work.
HEAD_START_SECONDS = 0.25


def dial(host: str, port: int, timeout: float | None) -> socket.socket:
    """Returns a socket with this timeout, as socket.create_connection does, or raises the last attempt's error."""
    untried = list(socket.getaddrinfo(host, port, type=socket.SOCK_STREAM))
    failure = OSError(f"{host} has no address")
    deadline = None
    with selectors.DefaultSelector() as selector:
        try:
            while untried or selector.get_map():
                if untried:
                    family, _, _, _, address = untried.pop(0)
                    try:
                        attempt = _begin(family, address)
                    except OSError as error:
                        failure = error
                        continue
                    selector.register(attempt, selectors.EVENT_WRITE, attempt)
                    deadline = None if timeout is None else time.monotonic() + timeout
                remaining = None if deadline is None else deadline - time.monotonic()
                finished = selector.select(HEAD_START_SECONDS if untried else remaining)
                if not finished and not untried:
                    raise TimeoutError("timed out")
                for key, _ in finished:
                    connection: socket.socket = key.data
                    selector.unregister(connection)
                    code = connection.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
                    if code == 0:
                        connection.settimeout(timeout)
                        return connection
                    connection.close()
                    failure = OSError(code, os.strerror(code))
        finally:
            for key in selector.get_map().values():
                key.data.close()
    raise failure


def _begin(family: int, address: Any) -> socket.socket:
    attempt = socket.socket(family, socket.SOCK_STREAM)
    try:
        attempt.setblocking(False)
        attempt.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        attempt.connect(address)
    except BlockingIOError:
        pass
    except OSError:
        attempt.close()
        raise
    return attempt


class HttpConnection(http.client.HTTPConnection):
    """A direct connection, without a proxy."""

    def connect(self) -> None:
        self.sock = dial(self.host, self.port, self.timeout)


class HttpsConnection(http.client.HTTPSConnection, HttpConnection):
    """The first base class adds TLS to the socket that the second one opens."""
