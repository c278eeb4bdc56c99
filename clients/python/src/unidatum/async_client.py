"""The generated operations, and the streams, for asyncio."""

from collections.abc import AsyncIterator, Callable
from operator import index
from typing import Any, Unpack

from . import api
from .account_feed import AccountFeed
from .async_operations import AsyncOperations
from .caller import candles
from .connection import AsyncConnection, ConnectionFeed
from .feed import Feed
from .link import AsyncLink
from .market_feeds import BookFeed, TradeFeed
from .stream import AsyncStream
from .subscription import StreamOptions, Subscription


class AsyncClient(AsyncOperations):
    """A method for each operation of openapi.yaml, and streams that reconnect by themselves."""

    def iter_candles(
        self,
        symbol: str,
        *,
        interval: api.Interval = "1m",
        from_: api.Moment = 0,
        to: api.Moment | None = None,
        limit: int = 1000,
    ) -> AsyncIterator[api.Candle]:
        """The candles of all pages, oldest first. `limit` is the size of a page."""
        query = {"symbol": symbol, "interval": interval, "from": from_, "to": to, "limit": limit}
        return candles(self, query)

    def watch_ticker(self, symbol: str, **options: Unpack[StreamOptions]) -> AsyncStream[api.TickerMessage]:
        return self._watch(Feed(self, "ticker", symbol=symbol), options)

    def watch_candles(
        self, symbol: str, interval: api.Interval = "1m", **options: Unpack[StreamOptions]
    ) -> AsyncStream[api.CandlesMessage]:
        return self._watch(Feed(self, "candles", symbol=symbol, interval=interval), options)

    def watch_trades(
        self, symbol: str, *, after: str | int | None = None, **options: Unpack[StreamOptions]
    ) -> AsyncStream[api.Trade]:
        """The latest trades, or all since the position or trade id `after`; then each new one, once and in order."""
        return self._watch(TradeFeed(self, symbol, after), options)

    def watch_order_book(
        self, symbol: str, depth: int = 20, **options: Unpack[StreamOptions]
    ) -> AsyncStream[api.OrderbookMessage]:
        """The whole order book after each change, best price first, verified by its checksum."""
        return self._watch(BookFeed(self, "orderbook", symbol=symbol, depth=index(depth)), options)

    def watch_level3(self, symbol: str, **options: Unpack[StreamOptions]) -> AsyncStream[api.Level3Message]:
        """The best 1,000 orders of each side after each change, in the order in which they trade."""
        return self._watch(BookFeed(self, "level3", symbol=symbol), options)

    def watch_account(
        self, *, after: str | int | None = None, **options: Unpack[StreamOptions]
    ) -> AsyncStream[api.AccountMessage | api.WarningMessage]:
        """A snapshot, the fills since this call or since the position or trade id `after`, then each change once.

        If it cannot resume after a disconnect, a new snapshot follows, and then the fills that were missed.
        """
        return self._watch(AccountFeed(self, after), options)

    async def open_connection(
        self,
        *,
        grace_ms: int = 5000,
        connection_id: str | int | None = None,
        on_expired: Callable[[], object] | None = None,
        **options: Unpack[StreamOptions],
    ) -> AsyncConnection:
        """Opens or resumes a logical connection. `on_expired` is called if it reopens after its grace period."""
        feed = ConnectionFeed(self, connection_id, index(grace_ms))
        connection = AsyncConnection(feed, AsyncLink(self), on_expired, options)
        self._resources.add(connection)
        return await connection.open()

    def _watch(self, feed: Feed, options: StreamOptions) -> AsyncStream[Any]:
        stream: AsyncStream[Any] = AsyncStream(Subscription(feed, AsyncLink(self), options))
        self._resources.add(stream)
        self._starting_streams.add(stream.starting)
        stream.starting.add_done_callback(self._starting_streams.discard)
        return stream
