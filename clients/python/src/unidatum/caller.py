"""Turns the arguments of a generated method into requests."""

from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import quote, urlencode

from .base_session import BaseSession
from .errors import ExchangeError
from .operation_options import Options, applying
from .values import as_text

OMITTED: Any = ...
"""The default of an argument that may be left out, but must not be None."""

ORDER_IDS = ("order_id", "client_order_id")


@dataclass
class Call:
    method: str
    template: str
    path: dict[str, Any] = field(default_factory=dict)
    query: dict[str, Any] = field(default_factory=dict)
    headers: dict[str, Any] = field(default_factory=dict)
    body: dict[str, Any] = field(default_factory=dict)
    repeatable: bool = True
    read_only: bool = False
    places_orders: bool = False
    not_null: tuple[str, ...] = ()
    is_wanted: Callable[[], bool] = lambda: True
    on_archived: Callable[[dict[str, str]], object] = lambda _: None

    async def send(self, session: BaseSession) -> Any:
        path = self.template.format(**{name: _segment(name, value) for name, value in self.path.items()})
        query = {name: as_text(value, name) for name, value in _given(self.query).items()}
        # Dropping an id or a filter would cancel more orders, unless the other id still names just one.
        if not any(name in query for name in ORDER_IDS):
            for name in self.not_null:
                if self.query[name] is None:
                    raise ExchangeError("INVALID_PARAMETER", f"{name} is None, so nothing was sent")
        if query:
            path += f"?{urlencode(query, quote_via=quote)}"
        body = _given(self.body) if self.body else None
        headers = {name: as_text(value, name) for name, value in _given(self.headers).items()}
        options = Options(
            read_only=self.read_only,
            places_orders=self.places_orders,
            reads_own_writes="min_sequence" in self.query and "min_sequence" not in query,
            is_wanted=self.is_wanted,
        )
        with applying(self.method, path, options):
            return await session.call_request(self.method, path, body, headers, self.repeatable)

    async def page(self, session: BaseSession) -> Any:
        page = await self.send(session)
        # A loop over the rows would not notice that some are missing.
        if "warning" in page:
            raise ExchangeError("HISTORY_UNAVAILABLE", page["warning"], 503)
        return page

    async def rows(self, session: BaseSession, name: str) -> AsyncIterator[Any]:
        cursor = "before" if "before" in self.query and self.query.get("after") is None else "after"
        while True:
            page = await self.page(session)
            if "archived" in page:
                self.on_archived(page["archived"])
            for row in page[name]:
                yield row
            # Streams catch up from the id of their last row, which may be archived although nothing was missed.
            if "archived" in page and self.query.get("from") is not None:
                period = f"{page['archived']['from']} to {page['archived']['to']}"
                raise ExchangeError("HISTORY_ARCHIVED", f"the history from {period} is archived", 410)
            if f"next_{cursor}" not in page:
                return
            self.query[cursor] = page[f"next_{cursor}"]


async def candles(session: BaseSession, query: dict[str, Any]) -> AsyncIterator[Any]:
    """Candles have no cursor, so each page begins just after the start of the last candle."""
    while True:
        page = (await Call("GET", "/api/v1/candles", query=query).page(session))["candles"]
        for candle in page:
            yield candle
        if len(page) < query["limit"] or not page[-1]["closed"]:
            return
        query["from"] = datetime.fromisoformat(page[-1]["start"]) + timedelta(milliseconds=1)


def _given(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value is not None and value is not OMITTED}


def _segment(name: str, value: object) -> str:
    # Without its id, cancelling one order would be cancelling many.
    if value is None or (text := as_text(value, name)) in ("", ".", ".."):
        raise ExchangeError("INVALID_PARAMETER", f"{name} is missing")
    return quote(text, safe="")
