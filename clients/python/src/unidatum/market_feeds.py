"""Public trades without gaps, and whole order books from their updates."""

import struct
import zlib
from collections.abc import AsyncIterator
from datetime import datetime
from typing import Any

from .base_session import BaseSession
from .caller import Call
from .errors import ExchangeError
from .feed import Feed, Message
from .values import DECIMALS

CHECKED_LEVELS = 100
TRADES_IN_SNAPSHOT = 50


class TradeFeed(Feed):
    def __init__(self, session: BaseSession, symbol: str, after: str | int | None) -> None:
        super().__init__(session, "trades", symbol=symbol)
        self.origin = self.position = None if after is None else str(int(after))

    async def read(self, message: Message) -> AsyncIterator[Any]:
        if gap := self._gap_before(message):
            call = Call("GET", "/api/v1/market/{symbol}/trades", self.parameters, gap, is_wanted=self.is_wanted)
            async for trade in call.rows(self.session, "trades"):
                self.position = trade["trade_id"]
                yield trade
        if self.position is None and not message["trades"]:
            self.origin = self.position = "0"
        for trade in message["trades"]:
            if int(trade["trade_id"]) > int(self.position or 0):
                self.position = trade["trade_id"]
                yield trade

    def _gap_before(self, message: Message) -> dict[str, Any] | None:
        """Returns the query for the trades that the socket may have left out."""
        if self.position is not None:
            return {"after": self.position} if message["snapshot"] or "missing_after" in message else None
        trades = message["trades"]
        if len(trades) >= TRADES_IN_SNAPSHOT and datetime.fromisoformat(trades[0]["time"]) >= self.opened_at:
            return {"after": "0", "from": self.opened_at}
        return None


class BookFeed(Feed):
    """For `orderbook`, whose entries are [price, quantity], and `level3`, whose entries add the order's public id."""

    def __init__(self, session: BaseSession, channel: str, **parameters: object) -> None:
        super().__init__(session, channel, **parameters)
        self._sides: dict[str, dict[tuple[int, int], list[str]]] = {"bids": {}, "asks": {}}

    async def read(self, message: Message) -> AsyncIterator[Any]:
        for side, entries in self._sides.items():
            if message["snapshot"]:
                entries.clear()
            for entry in message[side]:
                price = _units(entry[0])
                priority = (-price if side == "bids" else price, int(entry[2]) if len(entry) > 2 else 0)
                if entry[1] == "0":
                    entries.pop(priority, None)
                else:
                    entries[priority] = entry
            message[side] = [list(entries[priority]) for priority in sorted(entries)]
        if self._checksum(message) != message["checksum"]:
            # A new snapshot repairs a wrong update, so that error is transient.
            problem = f"the order book of {message['symbol']} does not match its checksum"
            raise ExchangeError("WRONG_CHECKSUM", problem, 0 if message["snapshot"] else 503)
        yield message

    def _checksum(self, book: Message) -> int:
        if self.channel == "orderbook":
            checked = book["bids"][:CHECKED_LEVELS] + book["asks"][:CHECKED_LEVELS]
            return zlib.crc32("|".join(map(":".join, checked)).encode())
        total = sum(
            zlib.crc32(struct.pack("<qqqB", abs(price), _units(entry[1]), public_id, side))
            for side, entries in enumerate(self._sides.values(), 1)
            for (price, public_id), entry in entries.items()
        )
        return total & 0xFFFF_FFFF


def _units(amount: str) -> int:
    whole, _, fraction = amount.partition(".")
    return int(whole + fraction.ljust(DECIMALS, "0"))
