"""The HTTP connections of one event loop."""

import asyncio
import ssl
import weakref
from collections.abc import AsyncIterator
from urllib.parse import quote

import aiohttp
from yarl import URL

from .base_session import MAX_IDLE_SECONDS, Response
from .dialer import HEAD_START_SECONDS
from .errors import ExchangeError
from .proxy import login_headers, without_login

NEVER_SENT = (aiohttp.ClientConnectorError, aiohttp.ConnectionTimeoutError, aiohttp.ClientHttpProxyError)
# The signature covers the path, so what is valid in a URL must arrive as it is.
URL_PUNCTUATION = "%/:?@!$&'()*+,;=[]"
# Connecting, sending, and waiting for the response.
STEPS = 3


class AsyncTransport:
    """Sends each request at most once, and follows no redirect."""

    def __init__(self, url: str, proxy: str | None, max_connections: int) -> None:
        self._url = str(URL(url))
        self._proxy_headers = login_headers(proxy) if proxy else None
        self._loop = asyncio.get_running_loop()
        self._downloads: set[aiohttp.ClientResponse] = set()
        # Each new connection asks the system's resolver, as those of Client and of streams do.
        connector = aiohttp.TCPConnector(
            ssl=ssl.create_default_context(),
            limit=max_connections,
            keepalive_timeout=MAX_IDLE_SECONDS,
            resolver=aiohttp.ThreadedResolver(),
            use_dns_cache=False,
            happy_eyeballs_delay=HEAD_START_SECONDS,
        )
        self._session = aiohttp.ClientSession(
            connector=connector,
            proxy=without_login(proxy) if proxy else None,
            headers={"Accept-Encoding": "identity"},
            cookie_jar=aiohttp.DummyCookieJar(),
            # A proxy may add long headers. This is the limit of http.client, which the blocking client uses.
            max_field_size=65_536,
            middlewares=[_without_resending],
        )

    async def close_when_abandoned(self) -> None:
        """Closes the connections once the transport is garbage or its loop ends. aiohttp would log an error instead."""
        _closers[self] = _closer(self._session)
        await anext(_closers[self])

    @property
    def serves_running_loop(self) -> bool:
        return self._loop is asyncio.get_running_loop() and not self._session.closed

    async def transmit(
        self, method: str, path: str, body: bytes | None, headers: dict[str, str], timeout: float
    ) -> Response:
        """Raises UNREACHABLE, with the status 504 if the request may have arrived."""
        try:
            # aiohttp has no timeout for sending. A timeout of None stays None.
            async with asyncio.timeout(timeout and STEPS * timeout):
                response = await self._session.request(
                    method,
                    URL(self._url + quote(path, URL_PUNCTUATION), encoded=True),
                    data=body,
                    headers=headers,
                    proxy_headers=self._proxy_headers,
                    allow_redirects=False,
                    timeout=aiohttp.ClientTimeout(connect=timeout, sock_read=timeout),
                )
            content = await self._read(response)
        except NEVER_SENT as cause:
            raise ExchangeError("UNREACHABLE", f"cannot connect to {self._url}: {cause}") from cause
        except (aiohttp.ClientError, OSError) as cause:
            reason = f"{type(cause).__name__} {cause}".strip()
            raise ExchangeError("UNREACHABLE", f"no response from {self._url}: {reason}", 504) from cause
        return Response(response.status, {name.lower(): value for name, value in response.headers.items()}, content)

    async def aclose(self) -> None:
        # aiohttp would leave their readers waiting for ever.
        for response in self._downloads:
            response.close()
        await self._session.close()

    async def _read(self, response: aiohttp.ClientResponse) -> bytes:
        if self._session.closed:
            response.close()
        self._downloads.add(response)
        try:
            return await response.read()
        finally:
            self._downloads.remove(response)


async def _without_resending(request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType) -> aiohttp.ClientResponse:
    """After these errors aiohttp would send a GET, PUT or DELETE again, and hide that it may have arrived before."""
    try:
        return await send(request)
    except NEVER_SENT:
        raise
    except (aiohttp.ClientOSError, aiohttp.ServerDisconnectedError) as cause:
        raise aiohttp.ClientConnectionError(str(cause)) from cause


async def _closer(session: aiohttp.ClientSession) -> AsyncIterator[None]:
    """An event loop finishes a suspended generator when the generator is dropped, and before the loop ends."""
    async with session:
        yield


# As an attribute of its transport, a closer could be collected in the same pass as its session, which is too late.
_closers = weakref.WeakKeyDictionary[AsyncTransport, AsyncIterator[None]]()
