"""Logical connections: the exchange cancels their orders when the program is gone for longer than a grace period."""

import asyncio
import contextlib
import json
import secrets
import threading
from collections.abc import Callable
from typing import Self

from websockets.exceptions import WebSocketException

from . import blocking
from .base_session import BaseSession
from .errors import ExchangeError, is_superseded
from .feed import Feed, Message
from .link import Link
from .subscription import LOGGER, StreamOptions, Subscription


class ConnectionFeed(Feed):
    def __init__(self, session: BaseSession, connection_id: str | int | None, grace_ms: int) -> None:
        # The id is chosen here, so that a lost response does not leave a second connection behind.
        self.id = str(connection_id or 1 + secrets.randbelow(10**15))
        super().__init__(session, "connection", cancel_on_disconnect=True, connection_id=self.id, grace_ms=grace_ms)

    def greet(self, welcome: Message) -> list[Message]:
        return [self.authentication(welcome) | self.parameters]

    def accepts(self, message: Message) -> bool:
        return message["type"] in ("authenticated", "logged_out")


class BaseConnection:
    def __init__(
        self, feed: ConnectionFeed, link: Link, on_expired: Callable[[], object] | None, options: StreamOptions
    ) -> None:
        self.id = feed.id
        """Pass it as `connection_id` with each order that belongs to this connection."""
        self.error: Exception | None = None
        """Why the connection has ended, unless the exchange has confirmed its logout."""
        self._link, self._on_expired, self._timeout = link, on_expired, feed.session.timeout
        self._subscription = Subscription(feed, link, options)
        self._messages = self._subscription.items()
        self._is_closing = self._is_logged_out = False
        self._holders = feed.session.holders

    @property
    def warning(self) -> str | None:
        """Set while the gateway's heartbeats say that it is behind the cluster or has lost it."""
        return self._subscription.warning

    @property
    def connected(self) -> bool:
        return self._subscription.connected

    async def _authenticate(self) -> None:
        if await anext(self._messages, None) is None:
            raise ConnectionAbortedError("the client was closed")
        self._holders[self.id] = self

    async def _keep_open(self) -> None:
        try:
            async for message in self._messages:
                if message["type"] == "logged_out":
                    # Without the id, the socket no longer held the connection, and nothing was cancelled.
                    self._is_logged_out = "connection_id" in message
                    self._link.stop()
                elif self._is_closing:
                    await self._log_out()
                elif not message["resumed"]:
                    LOGGER.warning("connection %s had expired, so its orders were cancelled", self.id)
                    if self._on_expired:
                        self._on_expired()
        except Exception as error:
            self.error = error
            LOGGER.error("connection %s has ended: %s", self.id, error)
        finally:
            self._link.stop()
            if self._holders.get(self.id) is self and not is_superseded(self.error):
                self._holders.pop(self.id, None)

    def _finish_closing(self) -> bool:
        self._link.stop()
        if not self._is_logged_out and not self.error:
            self.error = ExchangeError("IN_DOUBT", "the logout was not confirmed: the orders may still be open", 504)
            LOGGER.error("connection %s has ended: %s", self.id, self.error)
        return self._is_logged_out

    async def _log_out(self) -> None:
        self._is_closing = True
        # Without a socket, the next one sends it; failing that, the grace period cancels the orders.
        if self.connected:
            with contextlib.suppress(OSError, WebSocketException):
                await self._link.send(json.dumps({"type": "logout"}))


class Connection(BaseConnection):
    """A background thread keeps it open, and runs its callbacks."""

    _keeper: threading.Thread | None = None

    def open(self) -> Self:
        blocking.run(self._authenticate())
        keeper = threading.Thread(target=lambda: blocking.run(self._keep_open()), name="unidatum", daemon=True)
        keeper.start()
        self._keeper = keeper
        return self

    def close(self) -> bool:
        """Logs out. Returns whether the exchange has confirmed that the orders are cancelled; if not, see `error`."""
        blocking.run(self._log_out())
        if self._keeper and self._keeper is not threading.current_thread():
            self._keeper.join(self._timeout)
        return self._finish_closing()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class AsyncConnection(BaseConnection):
    """A background task keeps it open, and runs its callbacks."""

    _keeper: asyncio.Task[None] | None = None

    async def open(self) -> Self:
        await self._authenticate()
        self._keeper = asyncio.create_task(self._keep_open())
        return self

    async def aclose(self) -> bool:
        """Logs out. Returns whether the exchange has confirmed that the orders are cancelled; if not, see `error`."""
        await self._log_out()
        if self._keeper and not self._keeper.done():
            await asyncio.wait([self._keeper], timeout=self._timeout)
            self._keeper.cancel()
        return self._finish_closing()

    close = aclose

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()
