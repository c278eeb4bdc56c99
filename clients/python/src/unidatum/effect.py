"""What a request does to an account's risk, and which earlier requests it makes obsolete."""

import re
from functools import lru_cache
from typing import Any
from urllib.parse import parse_qsl, unquote

ORDERS = "/api/v1/orders"
QUOTES = "/api/v1/quotes/"
KILL_SWITCH = "/api/v1/account/kill-switch"
TIMER = "/api/v1/account/cancel-all-after"
WITHDRAWALS = "/api/v1/account/withdrawals/"

# Labels such as "order ETHUSD buy" describe what a request sets up. A cancel names the label of what it ends.
ANY_ORDER = "order"
MAX_CACHED_LABELS = 1024


class Effect:
    def __init__(self, method: str, target: str, body: dict[str, Any]) -> None:
        self.reduces_risk = False
        self.is_sweeping = False
        """Whether it succeeds even if what it ends has yet to arrive, unlike a cancel that names its order."""
        self._sets: set[str] = set()
        self._ends: set[str] = set()
        path, _, query = target.partition("?")
        parameters = dict(parse_qsl(query)) if query else {}
        if path.startswith(QUOTES) and method in ("PUT", "DELETE"):
            self._read_quotes(_market(unquote(path.removeprefix(QUOTES))), body)
        elif path.startswith(ORDERS) and method == "DELETE":
            self._read_cancel(path, parameters)
        elif method == "POST" and path in (ORDERS, f"{ORDERS}/oco", f"{ORDERS}/batch"):
            self._read_orders(body)
        elif path.startswith(WITHDRAWALS) and method == "DELETE":
            self.reduces_risk = True
        elif method == "POST" and path == KILL_SWITCH:
            self.reduces_risk, self._ends = True, {ANY_ORDER}
        elif method == "POST" and path == TIMER:
            self.reduces_risk = self.is_sweeping = True
            self._sets = {f"timer {parameters.get('sub_account')} {parameters.get('firm') == 'true'}"}
            self._ends = self._sets
        # A client's orders always belong to its own account.
        if "sub_account" in parameters and path != TIMER:
            self._ends = set()

    @property
    def is_cancel(self) -> bool:
        """Whether it only ends things, so that the exchange executes it however late it comes."""
        return self.reduces_risk and not self._sets

    @property
    def ends_anything(self) -> bool:
        return bool(self._ends)

    def ends(self, earlier: "Effect") -> bool:
        """Whether the earlier request would undo this one if it arrived later."""
        return not self._ends.isdisjoint(earlier._sets)

    def _read_quotes(self, market: str, body: dict[str, Any]) -> None:
        if body.get("bids") or body.get("asks"):
            self._sets = {f"quotes {market}", *_labels(market, "buy"), *_labels(market, "sell")}
        else:
            self.reduces_risk = self.is_sweeping = True
            self._ends = {f"quotes {market}"}

    def _read_cancel(self, path: str, parameters: dict[str, str]) -> None:
        self.reduces_risk = True
        # An order whose id is known has been placed, so its request can only be replayed.
        if "client_order_id" in parameters:
            self._ends = {f"id {parameters['client_order_id']}"}
        elif path == ORDERS and "order_id" not in parameters:
            self.is_sweeping = True
            self._ends = {_label(_market(parameters.get("symbol", "")), parameters.get("side", ""))}

    def _read_orders(self, body: dict[str, Any]) -> None:
        entries = body.get("orders", [body])
        entries = [entry for entry in entries if isinstance(entry, dict)] if isinstance(entries, list) else []
        operations = [str(entry.get("op") or "new").lower() for entry in entries]
        self.reduces_risk = set(operations) == {"cancel"}
        for entry, operation in zip(entries, operations, strict=True):
            ids = {f"id {entry[name]}" for name in ("client_order_id", "stop_client_order_id") if entry.get(name)}
            if operation == "cancel":
                self._ends |= ids
            elif operation != "amend":
                self._sets |= ids | _labels(str(entry.get("symbol")), str(entry.get("side")))


def _market(symbol: str) -> str:
    return re.sub("[^A-Z0-9]", "", symbol.upper())


def _label(market: str, side: str) -> str:
    """An empty market or side stands for any."""
    return f"order {market} {side.lower()}" if market or side else ANY_ORDER


@lru_cache(MAX_CACHED_LABELS)
def _labels(symbol: str, side: str) -> frozenset[str]:
    return frozenset(_label(one, other) for one in (_market(symbol), "") for other in (side, ""))
