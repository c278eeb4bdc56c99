"""Arguments as people write them, and requests that meet with failures."""

import asyncio
import multiprocessing
import os
import pickle
import uuid
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from fractions import Fraction
from functools import partial
from http.server import BaseHTTPRequestHandler
from typing import Any
from unittest import mock

from fixtures import BID, SYMBOL, RelayedTest, bid, client, open_orders, trade
from scripted import Reply, refusal, scripted
from unidatum import AsyncClient, Client, ExchangeError


def bid_named(name: str) -> str | None:
    return bid(client, name)["client_order_id"]


class Two:
    """An integer that is no int, as NumPy's are."""

    def __index__(self) -> int:
        return 2


class RequestTest(RelayedTest):
    def lose_one_response(self) -> None:
        passes = iter([False])
        self.relay.passes_response = lambda _: next(passes, True)

    def test_does_not_widen_a_cancel_by_a_missing_value(self) -> None:
        orders = [bid(client) for _ in range(4)]
        missing: Any = None
        self.assert_fails("INVALID_PARAMETER", lambda: client.cancel_orders(symbol=SYMBOL, client_order_id=missing))
        self.assert_fails("INVALID_PARAMETER", lambda: client.cancel_orders(symbol=SYMBOL, order_id=missing))
        self.assert_fails("INVALID_PARAMETER", lambda: client.cancel_order_by_client_id(missing, symbol=SYMBOL))
        self.assert_fails("INVALID_PARAMETER", lambda: client.cancel_all_orders(symbol=missing, side="buy"))
        self.assert_fails("INVALID_PARAMETER", lambda: client.kill_switch(sub_account=missing))
        client.cancel_order_by_client_id(str(orders[0]["client_order_id"]))
        client.cancel_orders(order_id=orders[1]["order_id"], client_order_id=missing)
        self.assertEqual(client.cancel_all_orders(symbol=SYMBOL, side="sell")["cancelled_orders"], 0)
        self.assertEqual(client.cancel_orders(symbol=SYMBOL, side=None)["cancelled_orders"], 2)

    def test_repeats_the_timer_a_test_order_and_the_kill_switch(self) -> None:
        doomed = self.enterContext(Client(self.relay.url, test_account=1024))
        doomed.get_time()
        self.lose_one_response()
        self.assertEqual(doomed.cancel_all_after(timeout_ms=0)["timeout_ms"], 0)
        self.lose_one_response()
        trial = self.relayed.test_order(symbol=SYMBOL, side="buy", type="limit", quantity=1, price="0.01")
        self.assertEqual(trial["status"], "new")
        self.lose_one_response()
        self.assertEqual(doomed.kill_switch()["status"], "blocked")

    def test_names_an_order_in_doubt_so_that_it_can_be_found_or_repeated(self) -> None:
        self.relay.passes_response = lambda _: False
        impatient = Client(self.relay.url, retry_for=0)
        error = self.assert_fails("IN_DOUBT", lambda: bid(impatient))
        self.assertTrue(error.request_id and error.client_order_id)
        (found,) = client.list_orders(client_order_id=error.client_order_id)["orders"]
        self.assertEqual(open_orders(), [found["order_id"]])

        error = self.assert_fails("IN_DOUBT", lambda: impatient.send_batch(orders=[BID, BID]))
        results = client.send_batch(orders=[BID, BID], idempotency_key=error.idempotency_key)["results"]
        self.assertEqual([one["order"]["client_order_id"] for one in results], error.client_order_ids)
        self.assertEqual(len(open_orders()), 3)

    def test_names_an_entry_in_doubt(self) -> None:
        with scripted(lambda _: (200, {"results": [{"status": 504, "error": {}}]})) as url:
            (result,) = Client(url, retry_for=0).send_batch(orders=[BID])["results"]
        self.assertRegex(result["error"]["client_order_id"], "^sdk-")

    def test_stops_retrying_when_closed_and_stays_in_doubt_after_a_rate_limit(self) -> None:
        replies = [refusal(504, "IN_DOUBT"), refusal(429, "RATE_LIMITED"), (201, {})]

        def respond(_: object) -> Reply:
            if len(replies) == 2:
                closing.close()
            return replies.pop(0)

        closing = Client(self.enterContext(scripted(respond)))
        self.assert_fails("IN_DOUBT", lambda: bid(closing))

    def test_stays_in_doubt_if_only_the_retry_of_a_payment_is_refused(self) -> None:
        lost, refused = refusal(504, "IN_DOUBT"), refusal(422, "INSUFFICIENT_BALANCE")
        replies: list[Reply] = []
        payer = Client(self.enterContext(scripted(lambda _: replies.pop(0))))
        for path, statuses, code in [
            ("/api/v1/account/withdrawals", [lost, refused], "IN_DOUBT"),
            ("/api/v1/account/transfers", [lost, refused], "IN_DOUBT"),
            ("/api/v1/account/withdrawals", [refused], "INSUFFICIENT_BALANCE"),
            ("/api/v1/orders", [lost, refused], "INSUFFICIENT_BALANCE"),
        ]:
            replies.extend(statuses)
            self.assert_fails(code, partial(payer.request, "POST", path, {}))

    def test_recovers_from_a_sequence_that_went_back(self) -> None:
        self.relayed.sequence = 2**52
        order = bid(self.relayed)
        self.assertGreaterEqual(self.relayed.get_balance()["sequence"], order["sequence"])

    def test_keeps_its_sequence_at_a_gateway_that_has_lost_the_leader(self) -> None:
        behind, stale = refusal(503, "SEQUENCE_NOT_REACHED"), (200, {"sequence": 5, "warning": "no leader"})
        url = self.enterContext(scripted(lambda request: behind if "min_sequence" in request.path else stale))
        reader = Client(url, retry_for=0)
        reader.sequence = 9
        self.assert_fails("SEQUENCE_NOT_REACHED", reader.get_balance)
        self.assertEqual(reader.sequence, 9)

    def test_fails_when_a_requested_period_is_archived(self) -> None:
        page = {"fills": [], "archived": {"from": "2024-01-01T00:00:00Z", "to": "2024-02-01T00:00:00Z"}}
        reader = Client(self.enterContext(scripted(lambda request: (200, page))))
        self.assertEqual(list(reader.iter_fills(after="0")), [])
        self.assert_fails("HISTORY_ARCHIVED", lambda: list(reader.iter_fills(from_="2024-01-01")))

    def test_works_in_forked_processes(self) -> None:
        client.get_time()
        names = [f"fork-{i}" for i in range(24)]
        with multiprocessing.get_context("fork").Pool(4) as pool:
            self.assertEqual(pool.map_async(bid_named, names).get(120), names)
            duplicate = pool.apply_async(bid_named, names[:1])
            error = self.assert_fails("DUPLICATE_CLIENT_ORDER_ID", lambda: duplicate.get(120))
        copy: ExchangeError = pickle.loads(pickle.dumps(error))
        self.assertEqual((copy.status, copy.client_order_id), (409, "fork-0"))

    def test_takes_ordinary_values(self) -> None:
        name, expiry = uuid.uuid4(), datetime.now(timezone(timedelta(hours=2))) + timedelta(hours=1)
        order = client.place_order(
            symbol=SYMBOL,
            side="buy",
            type="limit",
            quantity=Two(),
            price=Decimal(0.01),
            time_in_force="GTD",
            expire_time=expiry,
            client_order_id=name,
        )
        self.assertEqual((order["quantity"], order["price"]), ("2", "0.01"))
        self.assertEqual(datetime.fromisoformat(order["expire_time"]), expiry)
        self.assertEqual(len(client.list_orders(client_order_id=name, from_=date(2020, 1, 1), to=expiry)["orders"]), 1)
        self.assertEqual(Client(key=4711, secret="0" * 64).key, "4711")

    def test_refuses_numbers_that_it_would_have_to_change(self) -> None:
        cases: list[tuple[Any, str]] = [
            (float("nan"), "INVALID_FIELD"),
            (Decimal("Infinity"), "INVALID_FIELD"),
            (Decimal("1.000000001"), "INVALID_QUANTITY"),
            (Fraction(1, 3), "INVALID_QUANTITY"),
        ]
        for quantity, code in cases:
            self.assert_fails(code, partial(bid, client, None, quantity))

    def test_pages_through_candles(self) -> None:
        trade()
        candles = self.enterContext(client.watch_candles(SYMBOL, "1s"))
        starts = set[str]()
        while len(starts) < 3:
            starts.update(candle["start"] for candle in next(candles)["candles"])
        *wanted, end = [datetime.fromisoformat(min(starts)) + timedelta(seconds=i) for i in range(4)]
        paged = client.iter_candles(SYMBOL, interval="1s", from_=wanted[0], to=end, limit=2)
        self.assertEqual([datetime.fromisoformat(candle["start"]) for candle in paged], wanted)

    def test_tunnels_requests_and_streams_through_the_proxy(self) -> None:
        tunnels = []

        def refuse(request: BaseHTTPRequestHandler) -> Reply:
            tunnels.append((request.command, request.path, request.headers["Proxy-Authorization"]))
            return 403, None

        proxy = self.enterContext(scripted(refuse)).replace("//", "//me:pw@")
        host = self.relay.url.removeprefix("http://")
        with mock.patch.dict(os.environ, {"HTTPS_PROXY": proxy}, clear=True):
            proxied, awaited = Client(f"https://{host}", retry_for=0), AsyncClient(f"https://{host}", retry_for=0)
            os.environ["NO_PROXY"] = "127.0.0.1"
            self.assertIsNone(Client(f"https://{host}").proxy)
        self.assert_fails("UNREACHABLE", proxied.get_time)
        self.assert_fails("UNREACHABLE", lambda: asyncio.run(awaited.get_time()))
        self.assert_fails("UNREACHABLE", lambda: next(proxied.watch_ticker(SYMBOL, reconnect_for=0)))
        self.assertEqual(tunnels, [("CONNECT", host, "Basic bWU6cHc=")] * 3)
