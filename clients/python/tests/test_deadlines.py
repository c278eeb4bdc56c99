"""The time that requests carry, on a computer whose clock is wrong and across delays."""

import asyncio
import threading
import time
import unittest
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler
from typing import Any
from unittest import mock

from fixtures import BID, SYMBOL, RelayedTest, bid, is_snapshot, open_orders
from scripted import Reply, refusal, scripted
from unidatum import AsyncClient, Client, ExchangeError

HOUR = 3600
KEY: dict[str, Any] = {"key": 1, "secret": "0" * 64, "timeout": 600}
DONE: Reply = 200, {"cancelled_orders": 0}
LOST = refusal(504, "IN_DOUBT")
SPARED: Reply = (401, {"error": {"code": "STALE_TIMESTAMP", "message": "", "cancelled_orders": 1, "spared_orders": 2}})
real_time = time.time


class WrongClockTest(RelayedTest):
    def test_trades_and_streams_although_the_clock_is_wrong_and_is_stepped(self) -> None:
        with mock.patch("time.time", lambda: real_time() + HOUR), mock.patch("time.time_ns", lambda: 0):
            self.assertTrue(is_snapshot(next(self.relayed.watch_account())))
            bid(self.relayed)
        # An exchange that took this cancel for a late one would spare the order.
        with mock.patch("time.time", lambda: real_time() - 60), mock.patch("time.time_ns", lambda: 0):
            self.assertEqual(self.relayed.cancel_all_orders(symbol=SYMBOL)["cancelled_orders"], 1)
        self.assertEqual(open_orders(), [])


class DeadlineTest(unittest.TestCase):
    """Time passes only when a test says so. It is counted in seconds from the start of the test."""

    def setUp(self) -> None:
        self.start, self.now, self.clock_error = int(real_time()), 0, 0
        self.attempts: list[tuple[str, float]] = []
        self.steps: list[Callable[[], Reply]] = []
        self.enterContext(mock.patch("time.time", lambda: self.start + self.now + self.clock_error))
        self.enterContext(mock.patch("time.time_ns", lambda: int(time.time()) * 10**9))
        self.enterContext(mock.patch("time.monotonic", lambda: self.now))
        self.enterContext(mock.patch("unidatum.request.back_off", return_value=0))
        self.url = self.enterContext(scripted(self.respond, lambda: self.start + self.now))
        self.client = self.enterContext(Client(self.url, **KEY))

    def respond(self, request: BaseHTTPRequestHandler) -> Reply:
        timestamp = int(request.headers["X-Timestamp"] or request.headers["X-Client-Time"] or 0)
        self.attempts.append((request.command, timestamp / 1000 - self.start))
        if self.steps:
            return self.steps.pop(0)()
        return refusal(401, "STALE_TIMESTAMP") if abs(self.now - self.attempts[-1][1]) > 10 else DONE

    def after(self, seconds: int, reply: Reply, clock_step: int = 0) -> None:
        def step() -> Reply:
            self.now += seconds
            self.clock_error += clock_step
            return reply

        self.steps.append(step)

    def test_sends_the_time_of_the_exchange_with_or_without_a_key(self) -> None:
        self.clock_error = 9
        bid(self.client)
        bid(self.enterContext(Client(self.url, test_account=1)))
        self.assertEqual(self.attempts, [("POST", 0), ("POST", 0)])

    def test_corrects_a_clock_that_stood_still_unnoticed(self) -> None:
        bid(self.client)
        self.start += HOUR
        self.clock_error = -HOUR
        bid(self.client)
        self.assertEqual(self.attempts, [("POST", 0), ("POST", -HOUR), ("POST", 0)])

    def test_cancels_again_if_a_wrong_time_has_spared_orders(self) -> None:
        self.client.get_time()
        self.start += 60
        self.clock_error = -60
        self.after(0, SPARED)
        self.after(0, (200, {"cancelled_orders": 2}))
        self.assertEqual(self.client.cancel_all_orders(symbol=SYMBOL), {"cancelled_orders": 3})
        self.assertEqual(self.attempts, [("DELETE", -60), ("DELETE", 0)])

    def test_fails_with_both_counts_if_a_delayed_cancel_has_spared_orders(self) -> None:
        from_release_0_6: Reply = (200, {"cancelled_orders": 1, "spared_orders": 2})
        for reply in SPARED, from_release_0_6:
            self.after(11, reply)
            with self.assertRaisesRegex(ExchangeError, "^STALE_TIMESTAMP") as raised:
                self.client.cancel_all_orders(symbol=SYMBOL)
            self.assertEqual((raised.exception.cancelled_orders, raised.exception.spared_orders), (1, 2))
        self.assertEqual(self.attempts, [("DELETE", 0), ("DELETE", 11)])

    def test_does_not_retry_for_longer_when_the_clock_is_set_back(self) -> None:
        self.after(8, LOST, clock_step=-8)
        self.after(8, LOST)
        self.assertRaisesRegex(ExchangeError, "^IN_DOUBT", bid, self.client)
        self.assertEqual(self.attempts, [("POST", 0), ("POST", 8)])

    def test_reports_a_late_order_as_not_placed(self) -> None:
        for reply in refusal(503, "EXPIRED_COMMAND"), refusal(401, "STALE_TIMESTAMP"):
            self.after(11, reply)
            self.assertRaisesRegex(ExchangeError, "^EXPIRED_COMMAND", bid, self.client)
        self.assertEqual(self.attempts, [("POST", 0), ("POST", 11)])

    def test_stays_in_doubt_when_a_retry_is_late(self) -> None:
        self.after(1, LOST)
        self.after(30, refusal(503, "EXPIRED_COMMAND"))
        self.assertRaisesRegex(ExchangeError, "^IN_DOUBT", bid, self.client)
        self.after(1, LOST)
        self.after(30, (200, {"results": [{"status": 503, "error": {"code": "EXPIRED_COMMAND"}}]}))
        self.assertEqual(self.client.send_batch(orders=[BID])["results"][0]["status"], 504)

    def test_retries_a_cancel_with_its_first_time(self) -> None:
        self.after(11, LOST)
        self.after(0, DONE)
        self.client.cancel_all_orders(symbol=SYMBOL)
        self.assertEqual(self.attempts, [("DELETE", 0), ("DELETE", 0)])

    def test_gives_a_late_kill_switch_a_new_time(self) -> None:
        self.after(11, LOST)
        self.client.kill_switch()
        self.assertEqual(self.attempts, [("POST", 0), ("POST", 0), ("POST", 11)])

    def test_keeps_an_order_behind_the_retry_of_an_earlier_cancel(self) -> None:
        on_the_way, is_decided = threading.Event(), threading.Event()

        def lose() -> Reply:
            on_the_way.set()
            is_decided.wait()
            return LOST

        def place() -> Reply:
            is_decided.set()
            return DONE

        async def sleep(_seconds: float) -> None:
            is_decided.set()

        self.steps += [lose, place]
        self.enterContext(mock.patch.object(self.client, "_sleep", sleep))
        with ThreadPoolExecutor() as pool:
            pool.submit(self.client.cancel_all_orders, symbol=SYMBOL)
            on_the_way.wait()
            bid(self.client)
        self.assertEqual([method for method, _ in self.attempts], ["DELETE", "DELETE", "POST"])

    def test_lets_an_order_age_while_it_waits_for_a_connection(self) -> None:
        async def send_two() -> list[object]:
            async with AsyncClient(self.url, **KEY) as client:
                await client.get_time()
                return await asyncio.gather(*(client.send_batch(orders=[BID]) for _ in "ab"), return_exceptions=True)

        self.after(11, DONE)
        with mock.patch("unidatum.async_session.MAX_CONNECTIONS", 1):
            _, waited = asyncio.run(send_two())
        self.assertRegex(str(waited), "^EXPIRED_COMMAND")
