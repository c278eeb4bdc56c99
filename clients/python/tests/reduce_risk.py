"""The Python SDK's part of RiskReductionTest in tests/api, whose SdkProcess describes the lines on stdin."""

import sys
import threading
from collections.abc import Callable

from unidatum import Client, ExchangeError
from unidatum.base_session import Response

SYMBOL = "DEC/USD"
printing = threading.Lock()


class Trader(Client):
    def __init__(self, url: str, account: str) -> None:
        super().__init__(url, test_account=account, timeout=60)
        self.has_sent = threading.Event()

    async def _transmit(self, method: str, path: str, body: bytes | None, headers: dict[str, str]) -> Response:
        self.has_sent.set()
        return await super()._transmit(method, path, body, headers)


CALLS: dict[str, Callable[[Client], object]] = {
    "TIME": lambda client: client.get_time(),
    "ORDER": lambda client: client.place_order(symbol=SYMBOL, side="buy", type="limit", quantity=1, price=10),
    "QUOTE": lambda client: client.replace_quotes(SYMBOL, bids=[[10, 1]], asks=[]),
    "CANCEL": lambda client: client.cancel_order_by_client_id("target"),
    "CANCEL_BATCH": lambda client: client.send_batch(orders=[{"op": "cancel", "client_order_id": "target"}]),
    "MASS_CANCEL": lambda client: client.cancel_all_orders(symbol="DEC-USD"),
    "EMPTY_QUOTE": lambda client: client.replace_quotes(SYMBOL, bids=[], asks=[]),
    "KILL_SWITCH": lambda client: client.kill_switch(),
    "TIMER": lambda client: client.cancel_all_after(timeout_ms=3_600_000),
}


def report(*words: str) -> None:
    with printing:
        print(*words, flush=True)


def call(trader: Trader, account: str, name: str) -> None:
    try:
        CALLS[name](trader)
        report(account, name, "accepted")
    except ExchangeError as error:
        report(account, name, error.code)


traders: dict[str, Trader] = {}
for line in sys.stdin:
    url, account, name = line.split()
    trader = traders.setdefault(account, Trader(url, account))
    trader.has_sent.clear()
    threading.Thread(target=call, args=(trader, account, name), daemon=True).start()
    if name in ("ORDER", "QUOTE"):
        trader.has_sent.wait()
    report(account, f"{name}_STARTED", "yes")
