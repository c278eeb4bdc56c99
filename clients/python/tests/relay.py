"""A network between a client and an exchange that a test can break."""

import contextlib
import socket
import threading
from collections.abc import Callable
from urllib.parse import urlsplit

Filter = Callable[[bytes], bool]


class Relay:
    """Bytes for which a filter says False are lost, and all connections with them."""

    def __init__(self, url: str) -> None:
        self.passes_request: Filter = lambda _: True
        self.passes_response: Filter = lambda _: True
        self.cut_at: bytes | None = None
        """The first response that has these bytes ends just before them, and its connection with it."""
        self._target = urlsplit(url)
        self._sockets: list[socket.socket] = []
        self._lock = threading.Lock()
        self._server = socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self._server.getsockname()[1]}"
        threading.Thread(target=self._accept, daemon=True).start()

    def cut(self) -> None:
        with self._lock:
            while self._sockets:
                with contextlib.suppress(OSError):
                    self._sockets.pop().shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        self._sockets.append(self._server)
        self.cut()
        self._server.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                near = self._server.accept()[0]
                try:
                    far = socket.create_connection((self._target.hostname, self._target.port or 80))
                except OSError:
                    near.close()
                    continue
                with self._lock:
                    self._sockets += [near, far]
                threading.Thread(target=self._serve, args=(near, far), daemon=True).start()

    def _serve(self, near: socket.socket, far: socket.socket) -> None:
        responses = threading.Thread(target=self._copy, args=(far, near, False), daemon=True)
        responses.start()
        self._copy(near, far, True)
        responses.join()
        # Only now, since a descriptor that is closed while a thread uses it may be given to another socket.
        with self._lock:
            near.close()
            far.close()

    def _copy(self, source: socket.socket, sink: socket.socket, is_request: bool) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                if not (self.passes_request if is_request else self.passes_response)(data):
                    return self.cut()
                if not is_request and (marker := self.cut_at) and marker in data:
                    self.cut_at = None
                    sink.sendall(data[: data.index(marker)])
                    break
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)
