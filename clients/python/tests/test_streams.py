"""How streams and logical connections start, break, stop and resume."""

import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from fixtures import BID, SYMBOL, RelayedTest, Update, bid, client, fill_of, is_snapshot, other, trade, until
from unidatum import api

PATIENCE = 120


def fills_through(stream: Iterator[Update], last: str) -> list[str]:
    return list(filter(None, map(fill_of, until(stream, lambda message: fill_of(message) == last))))


def next_cancelled(stream: Iterator[Update]) -> api.Order:
    orders = (message["order"] for message in stream if message["type"] == "account" and "order" in message)
    return next(order for order in orders if order["status"] == "cancelled")


class StreamTest(RelayedTest):
    def test_starts_at_the_call_and_continues_from_a_position(self) -> None:
        trade()
        with client.watch_account() as stream:
            traded = [trade(), trade()]
            self.assertEqual(fills_through(stream, traded[0]), traded[:1])
        self.assertEqual(list(stream), [])
        traded.append(trade())
        self.assertEqual(fills_through(self.relayed.watch_account(after=stream.position), traded[2]), traded[1:])
        self.assertEqual(next(self.relayed.watch_trades(SYMBOL, after=traded[1]))["trade_id"], traded[2])

    def test_starts_at_the_call_although_the_exchange_is_unreachable(self) -> None:
        self.relay.passes_request = lambda _: False
        stream = self.relayed.watch_account()
        missed = trade()
        self.relay.passes_request = lambda _: True
        next(stream)
        self.assertIn(missed, fills_through(stream, trade()))

    def test_delivers_more_trades_before_the_first_read_than_a_snapshot_holds(self) -> None:
        stream = self.relayed.watch_trades(SYMBOL)
        ask: api.BatchEntry = {"symbol": SYMBOL, "side": "sell", "type": "limit", "quantity": "0.001", "price": 100_000}
        other.send_batch(orders=[ask] * 60)
        order = client.place_order(symbol=SYMBOL, side="buy", type="limit", quantity="0.06", price=100_000)
        traded = [fill["trade_id"] for fill in order["fills"]]
        heard = until(stream, lambda one: one["trade_id"] == traded[-1])
        self.assertEqual([one["trade_id"] for one in heard][-len(traded) :], traded)

    def test_takes_a_new_snapshot_if_a_long_one_is_cut(self) -> None:
        for _ in range(33):
            client.send_batch(orders=[BID] * 64)
        self.relay.cut_at = b'"event":"order"'
        messages = (one for one in self.relayed.watch_account() if one["type"] == "account")
        self.assertIn("more_orders", next(messages))
        snapshot = next(one for one in messages if one["snapshot"])
        orders = snapshot["orders"] + [next(messages)["order"] for _ in range(snapshot["more_orders"])]
        self.assertEqual(len({order["order_id"] for order in orders}), 33 * 64)

    def test_reports_an_outage_and_gives_up_at_its_bound(self) -> None:
        notices = list[str]()
        stream = self.relayed.watch_account(
            on_disconnect=lambda error: notices.append(error.code), on_reconnect=lambda: notices.append("back")
        )
        until(stream, is_snapshot)
        impatient = self.relayed.watch_ticker(SYMBOL, reconnect_for=0)
        next(impatient)
        self.relay.cut()
        fills_through(stream, trade())
        fills_through(stream, trade())
        self.assertEqual((notices, stream.connected), (["UNREACHABLE", "back"], True))
        self.assert_fails("UNREACHABLE", lambda: list(impatient))

    def test_ends_a_waiting_stream_from_another_thread(self) -> None:
        streams = [self.relayed.watch_ticker(SYMBOL) for _ in range(2)]
        for stream in streams:
            next(stream)
        with ThreadPoolExecutor() as threads:
            readers = [threads.submit(lambda one: list(one), stream) for stream in streams]
            client.get_time()
            streams[0].close()
            readers[0].result(PATIENCE)
            self.assertFalse(readers[1].done())
            self.relayed.close()
            readers[1].result(PATIENCE)

    def test_keeps_the_book_order_by_order(self) -> None:
        books = self.relayed.watch_level3(SYMBOL, reconnect_for=60, on_disconnect=self.assert_not_a_checksum)
        next(books)
        other.place_order(symbol=SYMBOL, side="sell", type="limit", quantity=1, price=900_000)
        first, *_ = [bid(client, quantity=quantity) for quantity in (7, 9, 8)]
        until(books, lambda book: [entry[1] for entry in book["bids"][-3:]] == ["7", "9", "8"])
        client.cancel_order(first["order_id"])
        book = until(books, lambda one: ["0.01", "7"] not in [entry[:2] for entry in one["bids"]])[-1]
        self.assertEqual([entry[1] for entry in book["bids"][-2:]], ["9", "8"])

    def assert_not_a_checksum(self, error: Exception) -> None:
        self.assertNotIn("WRONG_CHECKSUM", str(error))

    def test_keeps_a_logical_connection_until_it_is_closed(self) -> None:
        back = threading.Event()
        with self.relayed.open_connection(grace_ms=300_000, on_reconnect=back.set) as connection:
            order = client.send_batch(orders=[BID], connection_id=connection.id)["results"][0]["order"]
            self.relay.cut()
            self.assertTrue(back.wait(PATIENCE))
            stream = self.relayed.watch_account()
            next(stream)
            self.assertEqual(client.get_order(order["order_id"])["status"], "new")
        self.assertEqual(next_cancelled(stream)["order_id"], order["order_id"])

    def test_stays_out_once_superseded_and_confirms_only_a_real_logout(self) -> None:
        first = self.relayed.open_connection(grace_ms=300_000)
        second = client.open_connection(grace_ms=300_000, connection_id=first.id)
        self.assertFalse(first.close())
        self.assertRegex(str(first.error), "^CONNECTION_SUPERSEDED")
        self.assert_fails(
            "CONNECTION_SUPERSEDED", lambda: self.relayed.send_batch(orders=[BID], connection_id=first.id)
        )
        self.assertTrue(second.close())

    def test_does_not_confirm_a_logout_that_never_arrived(self) -> None:
        connection = self.relayed.open_connection(grace_ms=0, reconnect_for=0)
        self.relay.passes_request = lambda _: False
        self.assertFalse(connection.close())
        self.assertIsNotNone(connection.error)

    def test_sends_a_warning_if_archived_fills_cannot_be_delivered(self) -> None:
        page = {"fills": [], "archived": {"from": "2024-01-01", "to": "2024-02-01"}}
        with mock.patch.object(self.relayed, "request", return_value=page):
            stream = self.relayed.watch_account(after="0")
            notice = until(stream, lambda message: message["type"] == "warning")[-1]
            self.assertRegex(str(notice.get("warning")), "^HISTORY_ARCHIVED.* 2024-01-01 to 2024-02-01")
            self.assertEqual(next(stream), {**notice, "warning": None})

    def test_reports_a_logical_connection_that_has_expired(self) -> None:
        expired = threading.Event()
        stream = self.enterContext(client.watch_account())
        next(stream)
        connection = self.relayed.open_connection(grace_ms=0, on_expired=expired.set)
        client.send_batch(orders=[BID], connection_id=connection.id)
        self.relay.passes_request = lambda _: False
        self.relay.cut()
        self.assertEqual(next_cancelled(stream)["cancel_reason"], "disconnect")
        self.relay.passes_request = lambda _: True
        self.assertTrue(expired.wait(PATIENCE))
