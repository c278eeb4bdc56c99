"""The generated operations, and the streams."""

from collections.abc import Callable, Iterator
from operator import index
from typing import Any, Unpack

from . import api, blocking
from .account_feed import AccountFeed
from .caller import candles
from .connection import Connection, ConnectionFeed
from .feed import Feed
from .link import BlockingLink
from .market_feeds import BookFeed, TradeFeed
from .operations import Operations
from .stream import Stream
from .subscription import StreamOptions, Subscription


class Client(Operations):
    """A method for each operation of openapi.yaml, and streams that reconnect by themselves."""

    def iter_candles(
        self,
        symbol: str,
        *,
        interval: api.Interval = "1m",
        from_: api.Moment = 0,
        to: api.Moment | None = None,
        limit: int = 1000,
    ) -> Iterator[api.Candle]:
        """The candles of all pages, oldest first. `limit` is the size of a page."""
        query = {"symbol": symbol, "interval": interval, "from": from_, "to": to, "limit": limit}
        return blocking.iterate(candles(self, query))

    def watch_ticker(self, symbol: str, **options: Unpack[StreamOptions]) -> Stream[api.TickerMessage]:
        return self._watch(Feed(self, "ticker", symbol=symbol), options)

    def watch_candles(
        self, symbol: str, interval: api.Interval = "1m", **options: Unpack[StreamOptions]
    ) -> Stream[api.CandlesMessage]:
        return self._watch(Feed(self, "candles", symbol=symbol, interval=interval), options)

    def watch_trades(
        self, symbol: str, *, after: str | int | None = None, **options: Unpack[StreamOptions]
    ) -> Stream[api.Trade]:
        """The latest trades, or all since the position or trade id `after`; then each new one, once and in order."""
        return self._watch(TradeFeed(self, symbol, after), options)

    def watch_order_book(
        self, symbol: str, depth: int = 20, **options: Unpack[StreamOptions]
    ) -> Stream[api.OrderbookMessage]:
        """The whole order book after each change, best price first, verified by its checksum."""
        return self._watch(BookFeed(self, "orderbook", symbol=symbol, depth=index(depth)), options)

    def watch_level3(self, symbol: str, **options: Unpack[StreamOptions]) -> Stream[api.Level3Message]:
        """The best 1,000 orders of each side after each change, in the order in which they trade."""
        return self._watch(BookFeed(self, "level3", symbol=symbol), options)

    def watch_account(
        self, *, after: str | int | None = None, **options: Unpack[StreamOptions]
    ) -> Stream[api.AccountMessage | api.WarningMessage]:
        """A snapshot, the fills since this call or since the position or trade id `after`, then each change once.

        If it cannot resume after a disconnect, a new snapshot follows, and then the fills that were missed.
        """
        return self._watch(AccountFeed(self, after), options)

    def open_connection(
        self,
        *,
        grace_ms: int = 5000,
        connection_id: str | int | None = None,
        on_expired: Callable[[], object] | None = None,
        **options: Unpack[StreamOptions],
    ) -> Connection:
        """Opens or resumes a logical connection. `on_expired` is called if it reopens after its grace period."""
        feed = ConnectionFeed(self, connection_id, index(grace_ms))
        connection = Connection(feed, BlockingLink(self), on_expired, options)
        self._own(connection)
        return connection.open()

    def _watch(self, feed: Feed, options: StreamOptions) -> Stream[Any]:
        stream: Stream[Any] = Stream(Subscription(feed, BlockingLink(self), options))
        self._own(stream)
        return stream
