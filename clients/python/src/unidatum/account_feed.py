"""An account's events across connections, with each fill exactly once."""

import contextlib
import re
from collections.abc import AsyncIterator, Callable
from datetime import datetime
from typing import Any

from .base_session import BaseSession
from .caller import Call
from .errors import ExchangeError
from .feed import Feed, Message

FILLS = "/api/v1/account/fills"


class AccountFeed(Feed):
    """A position is a trade id, followed by the orders whose fills of that trade were delivered; none means all.

    The trade id alone would not do: in an auction, an account can be on both sides of one trade.
    """

    def __init__(self, session: BaseSession, after: str | int | None) -> None:
        super().__init__(session, "account")
        if after is not None and not re.fullmatch(r"[0-9]+(:[0-9]+)*", str(after)):
            raise ValueError("after must be a stream's position or a trade id")
        self.origin = self.position = None if after is None else str(after)
        self._sequence = 0
        self._seen: set[str] = set()
        self._snapshot_parts_left = 0
        self._warning: str | None = None
        # Only a stored position can be old enough to lie in an archived period.
        self._may_be_archived = after is not None
        self._notices: list[str | None] = []

    async def start(self) -> None:
        # One attempt only, since orders wait for it. If it fails, the time of opening serves instead.
        with contextlib.suppress(ExchangeError):
            await self._find_origin(None, lambda: False)

    def greet(self, welcome: Message) -> list[Message]:
        if "from_sequence" not in self.parameters:
            self._seen.clear()
        return [self.authentication(welcome), *super().greet(welcome)]

    async def read(self, message: Message) -> AsyncIterator[Any]:
        if message["type"] == "warning" or message["snapshot"]:
            self._warning = message.get("warning")
        if message["type"] == "warning":
            yield message
            return
        await self._find_origin(self.opened_at, self.is_wanted)
        if self._is_repeated(message):
            return
        head = {key: message[key] for key in ("type", "channel", "account", "sequence")}
        if message["snapshot"]:
            # The stream can resume only once the whole snapshot and the missed fills have been delivered.
            self.parameters.pop("from_sequence", None)
            self._snapshot_parts_left = 1 + message.get("more_orders", 0)
        if "fill" not in message or self._advance(message["fill"]):
            yield message
        if self._snapshot_parts_left:
            self._snapshot_parts_left -= 1
            if self._snapshot_parts_left:
                return
            async for fill in self._fills_since_position():
                for notice in self._take_notices(message["account"]):
                    yield notice
                if self._advance(fill):
                    yield head | {"snapshot": False, "event": "fill", "fill": fill}
            for notice in self._take_notices(message["account"]):
                yield notice
        self.parameters["from_sequence"] = self._sequence

    async def _find_origin(self, before: datetime | None, is_wanted: Callable[[], bool]) -> None:
        if self.position is None:
            call = Call("GET", FILLS, query={"limit": 1, "to": before, "min_sequence": None}, is_wanted=is_wanted)
            fills = (await call.page(self.session))["fills"]
            self.origin = self.position = fills[0]["trade_id"] if fills else "0"

    def _is_repeated(self, message: Message) -> bool:
        """Resuming repeats the messages of the last event."""
        text = repr(message)
        if text in self._seen:
            return True
        if message["snapshot"] or message["sequence"] != self._sequence:
            self._sequence = message["sequence"]
            self._seen.clear()
        self._seen.add(text)
        return False

    def _fills_since_position(self) -> AsyncIterator[Any]:
        trade, *orders = str(self.position).split(":")
        query = {"after": int(trade) - 1 if orders else trade, "min_sequence": self._sequence}
        call = Call("GET", FILLS, query=query, is_wanted=self.is_wanted, on_archived=self._on_archived)
        return call.rows(self.session, "fills")

    def _on_archived(self, period: dict[str, str]) -> None:
        if self._may_be_archived:
            self._may_be_archived = False
            # The gateway's own warning follows, since programs pause until a warning is cleared.
            text = f"HISTORY_ARCHIVED: any fills from {period['from']} to {period['to']} cannot be delivered"
            self._notices = [text, self._warning]

    def _take_notices(self, account: str) -> list[Message]:
        notices, self._notices = self._notices, []
        return [{"type": "warning", "channel": "account", "account": account, "warning": text} for text in notices]

    def _advance(self, fill: Message) -> bool:
        """Moves the position past a fill. Returns False if it was past it already."""
        trade, *orders = str(self.position).split(":")
        if int(fill["trade_id"]) > int(trade):
            self.position = f"{fill['trade_id']}:{fill['order_id']}"
        elif fill["trade_id"] == trade and orders and fill["order_id"] not in orders:
            self.position = f"{self.position}:{fill['order_id']}"
        else:
            return False
        return True
