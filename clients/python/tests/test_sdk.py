"""Requests, pages and streams in ordinary use."""

import uuid
from contextlib import closing
from decimal import Decimal

from fixtures import BID, SYMBOL, RelayedTest, bid, client, fill_of, is_snapshot, open_orders, other, trade, until
from unidatum import Client


class SdkTest(RelayedTest):
    def test_signs_a_query_as_it_is_sent_and_reads_its_own_writes(self) -> None:
        name, requests = f"a+b &c=/'%{uuid.uuid4().hex[:8]}", list[bytes]()
        order = bid(self.relayed, name, Decimal("1E+1"))

        def record(request: bytes) -> bool:
            requests.append(request)
            return True

        self.relay.passes_request = record
        found = self.relayed.list_orders(client_order_id=name, from_="2020-01-01")["orders"]
        self.assertEqual([(one["order_id"], one["quantity"]) for one in found], [(order["order_id"], "10")])
        self.assertIn(f"min_sequence={order['sequence']} ".encode(), requests[0])
        self.assertIn("trade_id", client.download_fills(from_="2100-01-01"))

    def test_gives_errors_their_codes(self) -> None:
        self.assert_fails("UNKNOWN_SYMBOL", lambda: client.get_ticker("NO/USD"))
        self.assert_fails("UNKNOWN_SYMBOL", lambda: next(client.watch_ticker("NO/USD")))
        self.assert_fails("INVALID_PARAMETER", lambda: client.cancel_order("", symbol=SYMBOL))
        with closing(Client(key=client.key, secret="0" * 64)) as stranger:
            self.assert_fails("INVALID_SIGNATURE", stranger.get_balance)

    def test_places_an_order_once_although_its_responses_are_lost(self) -> None:
        passes = iter([False, False])
        self.relay.passes_response = lambda _: next(passes, True)
        order = bid(self.relayed)
        self.assertEqual(open_orders(), [order["order_id"]])

    def test_treats_unsent_and_doubtful_requests_differently(self) -> None:
        impatient = Client(self.relay.url, retry_for=0)
        self.relay.passes_response = lambda _: False
        self.assert_fails("IN_DOUBT", lambda: bid(impatient))
        self.relay.close()
        self.assert_fails("UNREACHABLE", lambda: bid(impatient))

    def test_reads_all_pages_in_both_directions(self) -> None:
        ids = [result["order"]["order_id"] for result in client.send_batch(orders=[BID] * 5)["results"]]
        self.assertEqual((open_orders("0"), open_orders()), (ids, ids[::-1]))

    def test_delivers_each_fill_once_whether_or_not_the_stream_can_resume(self) -> None:
        stream = self.enterContext(closing(self.relayed.watch_account()))
        heard, traded = until(stream, is_snapshot), list[str]()

        def trade_and_hear() -> None:
            traded.append(trade())
            heard.extend(until(stream, lambda message: fill_of(message) == traded[-1]))

        trade_and_hear()
        self.relay.cut()
        trade_and_hear()
        self.assertEqual(sum(map(is_snapshot, heard)), 1)
        self.assertEqual(len(set(map(repr, heard))), len(heard))
        self.relay.cut()
        # More messages than the gateway keeps.
        for _ in range(5):
            client.send_batch(orders=[BID] * 64)
        client.cancel_orders(symbol=SYMBOL)
        trade_and_hear()
        trade_and_hear()
        self.assertEqual(sum(map(is_snapshot, heard)), 2)
        self.assertEqual(list(filter(None, map(fill_of, heard))), traded)

    def test_keeps_the_order_book_and_the_trades_across_a_disconnect(self) -> None:
        books = self.enterContext(closing(self.relayed.watch_order_book(SYMBOL, 1000)))
        trades = self.enterContext(closing(self.relayed.watch_trades(SYMBOL)))
        first = trade()
        until(trades, lambda one: one["trade_id"] == first)
        next(books)
        self.relay.cut()
        second = trade()
        heard = until(trades, lambda one: one["trade_id"] == second)
        self.assertGreater(min(int(one["trade_id"]) for one in heard), int(first))
        until(books, lambda book: book["snapshot"])
        other.replace_quotes(SYMBOL, bids=[("0.09", 1), ("0.1", 2)], asks=[(900_000, 1), (1_000_000, 3)])
        book = until(books, lambda one: ["1000000", "3"] in one["asks"] and ["0.09", "1"] in one["bids"])[-1]
        self.assertEqual((book["snapshot"], book["bids"][-2], book["asks"][-2]), (False, ["0.1", "2"], ["900000", "1"]))
