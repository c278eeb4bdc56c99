"""A cancel that overtakes an order whose request is slow."""

import signal
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPResponse
from http.server import BaseHTTPRequestHandler
from unittest import mock

from scripted import Reply, scripted
from unidatum import Client, ExchangeError

SYMBOL = "ETH/USD"


class OvertakingTest(unittest.TestCase):
    def setUp(self) -> None:
        self.on_the_way, self.may_arrive = threading.Event(), threading.Event()
        self.arrives_after_cancel = True
        self.open_orders = 1
        self.keys: set[str] = set()
        self.enterContext(mock.patch("unidatum.base_session.MAX_CANCEL_WAIT_SECONDS", 0))
        self.client = self.enterContext(Client(self.enterContext(scripted(self.respond)), test_account=1, timeout=60))
        self.client.get_time()
        self.pool = self.enterContext(ThreadPoolExecutor())
        self.addCleanup(self.may_arrive.set)

    def respond(self, request: BaseHTTPRequestHandler) -> Reply:
        if request.command != "DELETE":
            self.on_the_way.set()
            self.may_arrive.wait()
            self.open_orders += 1
            return 200, {}
        cancelled = 0
        if (key := request.headers["Idempotency-Key"]) not in self.keys:
            self.keys.add(key)
            cancelled, self.open_orders = self.open_orders, 0
        if self.arrives_after_cancel:
            self.may_arrive.set()
        return 200, {"cancelled_orders": cancelled}

    def test_cancels_the_order_after_all(self) -> None:
        self.pool.submit(self.client.place_order, symbol=SYMBOL, side="buy", type="limit", quantity=1, price=1)
        self.on_the_way.wait()
        self.assertEqual(self.client.cancel_all_orders(symbol=SYMBOL)["cancelled_orders"], 2)
        self.assertEqual(self.open_orders, 0)

    def test_withdraws_the_quotes_after_all(self) -> None:
        quoted = self.pool.submit(self.client.request, "PUT", "/api/v1/quotes/ETH-USD", {"bids": [[1, 1]]})
        self.on_the_way.wait()
        self.client.withdraw_quotes(SYMBOL)
        quoted.result()
        self.assertEqual(self.open_orders, 0)

    def test_does_not_wait_for_the_call_that_a_signal_handler_has_interrupted(self) -> None:
        responses = []
        previous = signal.signal(signal.SIGUSR1, lambda *_: responses.append(self.client.cancel_all_orders()))
        self.addCleanup(signal.signal, signal.SIGUSR1, previous)
        for_order, for_cancel = self.client._connect(), self.client._connect()
        get_response = for_order.getresponse

        # The caller raises the signal itself, because one that arrives just before a thread blocks does not wake it.
        def interrupt() -> HTTPResponse:
            self.on_the_way.wait()
            signal.raise_signal(signal.SIGUSR1)
            return get_response()

        self.enterContext(mock.patch.object(for_order, "getresponse", interrupt))
        self.enterContext(mock.patch.object(self.client, "_connect", side_effect=[for_order, for_cancel]))
        self.client.place_order(symbol=SYMBOL, side="buy", type="limit", quantity=1, price=1)
        self.assertEqual(responses, [{"cancelled_orders": 1}])

    def test_raises_in_doubt_if_the_order_is_still_in_flight(self) -> None:
        self.arrives_after_cancel = False
        self.pool.submit(self.client.place_order, symbol=SYMBOL, side="buy", type="limit", quantity=1, price=1)
        self.on_the_way.wait()
        # The order's connection keeps its long timeout. The cancel's response is mocked, since it would time out.
        self.client.timeout = 0
        with (
            mock.patch.object(self.client, "_repeat", mock.AsyncMock(return_value={})),
            self.assertRaisesRegex(ExchangeError, "^IN_DOUBT"),
        ):
            self.client.cancel_all_orders(symbol=SYMBOL)
