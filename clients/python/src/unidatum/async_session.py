"""A session for asyncio."""

import asyncio
import weakref
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, Protocol, Self

from .base_session import BaseSession, Response
from .errors import ExchangeError
from .operation_options import options_for
from .request import Request

# It is imported on first use, so that Client works where aiohttp is not installed.
if TYPE_CHECKING:
    from .async_transport import AsyncTransport

MAX_CONNECTIONS = 100
# Only requests that reduce risk may use these.
RESERVED_CONNECTIONS = 100


class Closeable(Protocol):
    async def aclose(self) -> object: ...


class AsyncSession(BaseSession):
    """The tasks of one event loop may share one. Cancelling a task ends the retries of its request."""

    _http: "AsyncTransport | None"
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
        await self._transport()
        connections = self._connections
        try:
            async with asyncio.timeout(self.timeout if connections.locked() else None):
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
        if http and http.serves_running_loop:
            await http.aclose()

    close = aclose

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    def _reset_process_state(self) -> None:
        super()._reset_process_state()
        self._http = None
        self._resources = weakref.WeakSet()
        self._starting_streams = set()

    async def _sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def _transmit(self, method: str, path: str, body: bytes | None, headers: dict[str, str]) -> Response:
        transport = await self._transport()
        return await transport.transmit(method, path, body, headers, self.timeout)

    async def _transport(self) -> "AsyncTransport":
        # Connections belong to their event loop, and each asyncio.run() has a new one.
        if self._http is None or not self._http.serves_running_loop:
            from .async_transport import AsyncTransport

            self._connections = asyncio.Semaphore(MAX_CONNECTIONS)
            self._http = AsyncTransport(self.url, self.proxy, MAX_CONNECTIONS + RESERVED_CONNECTIONS)
            await self._http.close_when_abandoned()
        return self._http
