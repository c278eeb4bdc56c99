"""A session whose calls block. Needs nothing but the standard library."""

import http.client
import selectors
import threading
import time
import weakref
from collections.abc import Mapping
from typing import Any, Protocol, Self
from urllib.parse import urlsplit

from . import blocking
from .base_session import MAX_IDLE_SECONDS, BaseSession, Response
from .dialer import HttpConnection, HttpsConnection
from .errors import ExchangeError
from .operation_options import options_for
from .proxy import login_headers
from .request import Request

# These need one system call, where epoll and kqueue need four. Windows has no poll.
OneShotSelector = getattr(selectors, "PollSelector", selectors.SelectSelector)


class Closeable(Protocol):
    def close(self) -> object: ...


class Session(BaseSession):
    """Threads and forked processes may share one. Without a key it acts for a development exchange's test account."""

    def request(
        self,
        method: str,
        path: str,
        body: Mapping[str, object] | None = None,
        headers: Mapping[str, str] | None = None,
        repeatable: bool = True,
    ) -> Any:
        """Returns the response's JSON or text. Unless `repeatable`, it is not sent again once it may have arrived."""
        request = Request(method, path, body, headers, repeatable, **options_for(method, path))
        return blocking.run(self._perform(request))

    async def call_request(self, *arguments: Any) -> Any:
        return self.request(*arguments)

    def close(self) -> None:
        """Ends streams, logical connections and retries. A later call connects again."""
        with self._lock:
            self._times_closed += 1
            resources: list[Closeable] = [*self._resources, *(connection for connection, _ in self._idle)]
            self._idle.clear()
        for resource in resources:
            resource.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _reset_process_state(self) -> None:
        super()._reset_process_state()
        # This releases only the child's descriptors; the parent's connections stay open.
        for connection, _ in getattr(self, "_idle", []):
            connection.close()
        self._idle: list[tuple[http.client.HTTPConnection, float]] = []
        self._resources = weakref.WeakSet[Closeable]()

    def _own(self, resource: Closeable) -> None:
        with self._lock:
            self._resources.add(resource)

    def _can_end(self, request: Request) -> bool:
        # A signal handler runs on top of its thread's call, which continues only after the handler has returned.
        return request.thread != threading.get_ident()

    async def _sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    async def _transmit(self, method: str, path: str, body: bytes | None, headers: dict[str, str]) -> Response:
        connection = self._idle_connection() or self._connect()
        try:
            connection.request(method, urlsplit(self.url).path + path, body, headers)
            response = connection.getresponse()
            content = response.read()
        except (OSError, http.client.HTTPException) as cause:
            connection.close()
            raise ExchangeError("UNREACHABLE", f"no response from {self.url}: {cause}", 504) from cause
        if not response.will_close:
            with self._lock:
                self._idle.append((connection, time.time()))
        return Response(response.status, {name.lower(): value for name, value in response.getheaders()}, content)

    def _idle_connection(self) -> http.client.HTTPConnection | None:
        while True:
            with self._lock:
                if not self._idle:
                    return None
                connection, since = self._idle.pop()
            # Outside the lock, since a system call lets the other threads run, and they would all wait for the lock.
            if time.time() - since < MAX_IDLE_SECONDS and not _is_closed_by_peer(connection):
                return connection
            connection.close()

    def _connect(self) -> http.client.HTTPConnection:
        address = urlsplit(self.url)
        connection: http.client.HTTPConnection
        if self.proxy:
            kind = http.client.HTTPSConnection if address.scheme == "https" else http.client.HTTPConnection
            proxy = urlsplit(self.proxy)
            connection = kind(proxy.hostname or "", proxy.port or 80, timeout=self.timeout)
            connection.set_tunnel(address.netloc, headers=login_headers(self.proxy))
        elif address.scheme == "https":
            connection = HttpsConnection(address.netloc, timeout=self.timeout)
        else:
            connection = HttpConnection(address.netloc, timeout=self.timeout)
        try:
            connection.connect()
        except (OSError, http.client.HTTPException) as cause:
            connection.close()
            raise ExchangeError("UNREACHABLE", f"cannot connect to {self.url}: {cause}") from cause
        return connection


def _is_closed_by_peer(connection: http.client.HTTPConnection) -> bool:
    """An idle connection has nothing to read but its end."""
    with OneShotSelector() as selector:
        selector.register(connection.sock, selectors.EVENT_READ)
        return bool(selector.select(0))
