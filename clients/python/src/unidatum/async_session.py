"""A session for asyncio."""

import asyncio
import ssl
import weakref
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, Protocol, Self

from .base_session import MAX_IDLE_SECONDS, BaseSession, Response
from .errors import ExchangeError
from .operation_options import options_for
from .request import Request

# It is imported on first use, so that Client works where httpx is not installed.
if TYPE_CHECKING:
    import httpx

MAX_CONNECTIONS = 100
# Only requests that reduce risk may use these.
RESERVED_CONNECTIONS = 100


class Closeable(Protocol):
    async def aclose(self) -> object: ...


class AsyncSession(BaseSession):
    """The tasks of one event loop may share one. Cancelling a task ends the retries of its request."""

    _http: "httpx.AsyncHTTPTransport | None"
    _loop: asyncio.AbstractEventLoop | None
    _connections: asyncio.Semaphore
    _resources: weakref.WeakSet[Closeable]
    _starting_streams: set[asyncio.Task[None]]

    async def request(
        self,
        method: str,
        path: str,
        body: Mapping[str, object] | None = None,
        headers: Mapping[str, str] | None = None,
        repeatable: bool = True,
    ) -> Any:
        """Returns the response's JSON or text. Unless `repeatable`, it is not sent again once it may have arrived."""
        return await self._perform(Request(method, path, body, headers, repeatable, **options_for(method, path)))

    async def call_request(self, *arguments: Any) -> Any:
        return await self.request(*arguments)

    async def _repeat(self, request: Request) -> Any:
        if request.can_fill and self._starting_streams:
            # A stream that was opened before this order must not take the order's fill for its starting point.
            await asyncio.wait(self._starting_streams)
        try:
            return await super()._repeat(request)
        except asyncio.CancelledError as cancellation:
            if request.changes:
                cancellation.add_note(request.advice)
            raise

    async def _attempt(self, request: Request, min_sequence: int) -> Any:
        if request.effect.reduces_risk:
            return await super()._attempt(request, min_sequence)
        # Requests wait here rather than in the transport's pool, where a later cancel could not stop them.
        self._transport()
        connections = self._connections
        try:
            async with asyncio.timeout(self.timeout):
                await connections.acquire()
        except TimeoutError as cause:
            raise ExchangeError("UNREACHABLE", f"all connections to {self.url} are busy") from cause
        try:
            return await super()._attempt(request, min_sequence)
        finally:
            connections.release()

    async def aclose(self) -> None:
        """Ends streams, logical connections and requests. A later call connects again."""
        self._times_closed += 1
        await asyncio.gather(*(resource.aclose() for resource in list(self._resources)))
        http, self._http = self._http, None
        if http and self._loop is asyncio.get_running_loop():
            await http.aclose()

    close = aclose

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    def _reset_process_state(self) -> None:
        super()._reset_process_state()
        self._http = self._loop = None
        self._resources = weakref.WeakSet()
        self._starting_streams = set()

    async def _sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def _transmit(self, method: str, path: str, body: bytes | None, headers: dict[str, str]) -> Response:
        import httpx

        timeouts = {"timeout": httpx.Timeout(self.timeout).as_dict()}
        request = httpx.Request(method, self.url + path, content=body, headers=headers, extensions=timeouts)
        try:
            response = await self._transport().handle_async_request(request)
            try:
                return Response(response.status_code, dict(response.headers), await response.aread())
            finally:
                await response.aclose()
        except (httpx.ConnectError, httpx.ConnectTimeout, httpx.PoolTimeout, httpx.ProxyError) as cause:
            raise ExchangeError("UNREACHABLE", f"cannot connect to {self.url}: {cause!r}") from cause
        except (httpx.RequestError, OSError) as cause:
            raise ExchangeError("UNREACHABLE", f"no response from {self.url}: {cause!r}", 504) from cause

    def _transport(self) -> "httpx.AsyncHTTPTransport":
        import httpx

        # Connections belong to their event loop, and each asyncio.run() has a new one.
        if self._http is None or self._loop is not asyncio.get_running_loop():
            self._connections = asyncio.Semaphore(MAX_CONNECTIONS)
            most = MAX_CONNECTIONS + RESERVED_CONNECTIONS
            limits = httpx.Limits(max_connections=most, keepalive_expiry=MAX_IDLE_SECONDS)
            self._http = httpx.AsyncHTTPTransport(verify=ssl.create_default_context(), limits=limits, proxy=self.proxy)
            self._loop = asyncio.get_running_loop()
        return self._http
