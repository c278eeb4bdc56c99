"""Against the exchange at EXCHANGE_URL, for EXCHANGE_KEY; it trades with the test account OTHER_ACCOUNT."""

import os
import unittest
from collections.abc import Callable, Iterator
from contextlib import closing
from typing import TypeVar

from relay import Relay
from unidatum import Client, ExchangeError, api

T = TypeVar("T")
Update = api.AccountMessage | api.WarningMessage
SYMBOL = "ETH/USD"
# Below all asks, so it rests.
BID: api.BatchEntry = {"symbol": SYMBOL, "side": "buy", "type": "limit", "quantity": 1, "price": "0.01"}
client, other = Client(), Client(test_account=os.environ["OTHER_ACCOUNT"])


def bid(by: Client, name: str | None = None, quantity: api.Amount = 1) -> api.Order:
    return by.place_order(
        symbol=SYMBOL, side="buy", type="limit", quantity=quantity, price="0.01", client_order_id=name
    )


def trade() -> str:
    other.place_order(symbol=SYMBOL, side="sell", type="limit", quantity="0.001", price=100_000)
    order = client.place_order(symbol=SYMBOL, side="buy", type="limit", quantity="0.001", price=100_000)
    # Waits for the history, where a stream that is opened next looks up its starting point.
    client.list_fills(limit=1)
    return order["fills"][-1]["trade_id"]


def until(stream: Iterator[T], is_last: Callable[[T], bool]) -> list[T]:
    messages = [next(stream)]
    while not is_last(messages[-1]):
        messages.append(next(stream))
    return messages


def fill_of(message: Update) -> str | None:
    return message["fill"]["trade_id"] if message["type"] == "account" and "fill" in message else None


def is_snapshot(message: Update) -> bool:
    return message["type"] == "account" and message["snapshot"]


def open_orders(after: str | None = None) -> list[str]:
    return [order["order_id"] for order in client.iter_orders(symbol=SYMBOL, status="open", limit=2, after=after)]


class RelayedTest(unittest.TestCase):
    def setUp(self) -> None:
        self.relay = self.enterContext(closing(Relay(client.url)))
        self.relayed = self.enterContext(closing(Client(self.relay.url)))
        # Otherwise the first response that a test loses would be the one with the exchange's time.
        self.relayed.get_time()
        for one in client, other:
            self.addCleanup(one.cancel_orders, symbol=SYMBOL)

    def assert_fails(self, code: str, action: Callable[[], object]) -> ExchangeError:
        with self.assertRaises(ExchangeError) as caught:
            action()
        self.assertEqual(caught.exception.code, code)
        return caught.exception
