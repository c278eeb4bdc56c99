"""One WebSocket subscription that outlives its connections."""

import json
import logging
import time
from collections.abc import AsyncIterator, Callable
from typing import Any, TypedDict

from websockets.exceptions import WebSocketException

from .errors import ExchangeError
from .feed import Feed, Message
from .link import Link
from .request import back_off

LOGGER = logging.getLogger("unidatum")
TRANSIENT = {
    "CANNOT_RESUME",
    "HISTORY_LOST",
    "IN_DOUBT",
    "INTERNAL",
    "MARKET_DATA_UNAVAILABLE",
    "NO_LEADER",
    "OVERLOADED",
    "RATE_LIMITED",
    "SEQUENCE_NOT_REACHED",
    "SHUTTING_DOWN",
    "STALE_TIMESTAMP",
    "STARTING",
}


class StreamOptions(TypedDict, total=False):
    reconnect_for: float
    """Seconds without a connection after which the stream fails; by default, the client's setting."""
    on_disconnect: Callable[[ExchangeError], object]
    """Called once per outage: what the stream delivered is now stale. By default, a warning is logged."""
    on_reconnect: Callable[[], object]


class Subscription:
    def __init__(self, feed: Feed, link: Link, options: StreamOptions) -> None:
        if unknown := options.keys() - StreamOptions.__optional_keys__:
            raise TypeError(f"a stream has no option {min(unknown)}")
        self.feed, self.link, self._options = feed, link, options
        feed.is_wanted = lambda: not link.stopped.is_set()
        self.warning: str | None = None
        """From the latest heartbeat."""
        self._is_live = False
        self._down_since: float | None = None
        self._failures = 0

    @property
    def connected(self) -> bool:
        return self._is_live and self.feed.is_wanted()

    async def items(self) -> AsyncIterator[Any]:
        """Yields what the feed makes of the messages, until the link is stopped."""
        while self.feed.is_wanted():
            try:
                message = await self._receive(connect=True)
                while True:
                    if message["type"] == "subscribed" or message.get("cancel_on_disconnect"):
                        self._on_established()
                    if self.feed.accepts(message):
                        self._is_live = True
                        async for item in self.feed.read(message):
                            yield item
                    message = await self._receive()
            except ExchangeError as error:
                failure = error
            finally:
                self._is_live = False
                self.link.disconnect()
            if self.feed.is_wanted():
                await self.link.sleep(self._delay_after(failure))

    async def _receive(self, connect: bool = False) -> Message:
        try:
            if connect:
                await self.link.connect()
            message: Message = json.loads(await self.link.receive())
            if message["type"] == "welcome":
                for request in self.feed.greet(message):
                    await self.link.send(json.dumps(request))
        except (OSError, EOFError, WebSocketException) as cause:
            raise ExchangeError("UNREACHABLE", f"no stream from {self.feed.session.url}: {cause}") from cause
        if message["type"] in ("welcome", "heartbeat"):
            self._on_health(message.get("warning"))
        if message["type"] == "error":
            raise ExchangeError(message["code"], message["message"])
        return message

    def _on_health(self, warning: str | None) -> None:
        if warning and warning != self.warning:
            LOGGER.warning("the gateway of the %s stream warns: %s", self.feed.channel, warning)
        self.warning = warning

    def _on_established(self) -> None:
        was_down = self._down_since is not None
        self._is_live, self._down_since, self._failures = True, None, 0
        if was_down and (on_reconnect := self._options.get("on_reconnect")):
            on_reconnect()

    def _delay_after(self, error: ExchangeError) -> float:
        """Returns the seconds until the next connection, or raises the error if there is to be none."""
        if not error.transient and error.code not in TRANSIENT:
            raise error
        # After a restore, the exchange may never reach the sequence again.
        if error.code in ("CANNOT_RESUME", "SEQUENCE_NOT_REACHED"):
            self.feed.parameters.pop("from_sequence", None)
        if self._down_since is None:
            self._down_since = time.monotonic()
            if on_disconnect := self._options.get("on_disconnect"):
                on_disconnect(error)
            else:
                LOGGER.warning("the %s stream is disconnected: %s", self.feed.channel, error)
        left = self._down_since + self._options.get("reconnect_for", self.feed.session.reconnect_for) - time.monotonic()
        if left <= 0:
            raise error
        self._failures += 1
        return min(left, back_off(self._failures - 1))
