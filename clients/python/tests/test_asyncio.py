"""What is particular to AsyncClient; it shares the rest with Client."""

import asyncio
import threading
import unittest
from collections.abc import AsyncIterator
from unittest import mock

from fixtures import BID, SYMBOL, RelayedTest, Update, fill_of, other, trade
from scripted import Reply, refusal, scripted
from unidatum import AsyncClient, ExchangeError


async def next_fill(stream: AsyncIterator[Update]) -> str | None:
    async for message in stream:
        if trade_id := fill_of(message):
            return trade_id
    return None


class AsyncClientTest(RelayedTest, unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        self.client = await self.enterAsyncContext(AsyncClient(self.relay.url))
        await self.client.get_time()

    async def test_places_concurrent_orders_once_although_a_response_is_lost(self) -> None:
        passes, names = iter([False]), [f"a+b &c=/'%{i}" for i in range(5)]
        self.relay.passes_response = lambda _: next(passes, True)
        await asyncio.gather(*(self.client.send_batch(orders=[BID | {"client_order_id": name}]) for name in names))
        await self.client.cancel_order_by_client_id(names.pop())
        left = [one["client_order_id"] async for one in self.client.iter_orders(symbol=SYMBOL, status="open", limit=2)]
        self.assertCountEqual(left, names)
        self.assertEqual((await self.client.get_quotes(SYMBOL))["symbol"], SYMBOL)

    async def test_treats_unsent_and_doubtful_requests_differently(self) -> None:
        impatient = await self.enterAsyncContext(AsyncClient(self.relay.url, retry_for=0))
        self.relay.passes_response = lambda _: False
        with self.assertRaisesRegex(ExchangeError, "^IN_DOUBT"):
            await impatient.send_batch(orders=[BID])
        self.relay.close()
        with self.assertRaisesRegex(ExchangeError, "^UNREACHABLE"):
            await impatient.send_batch(orders=[BID])

    async def test_lets_a_cancel_pass_the_orders_that_wait_for_a_connection(self) -> None:
        arrived, cancelled = asyncio.Event(), asyncio.Event()
        requests: list[bytes] = []

        async def respond(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            requests.append((await reader.read(65536)).split()[0])
            (cancelled if requests[-1] == b"DELETE" else arrived).set()
            await cancelled.wait()
            writer.write(b"HTTP/1.1 200 OK\r\nConnection: close\r\n")
            writer.write(b"Content-Type: application/json\r\nContent-Length: 2\r\n\r\n{}")
            await reader.read()
            writer.close()

        server = await asyncio.start_server(respond, "127.0.0.1", 0)
        self.addCleanup(server.close)
        self.enterContext(mock.patch("unidatum.async_session.MAX_CONNECTIONS", 1))
        self.enterContext(mock.patch("unidatum.clock.ExchangeClock.is_trusted", True))
        async with AsyncClient(f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}", timeout=60) as client:
            sent, waiting = (asyncio.create_task(client.send_batch(orders=[BID])) for _ in range(2))
            await arrived.wait()
            await client.cancel_all_orders(symbol=SYMBOL)
            await sent
            with self.assertRaisesRegex(ExchangeError, "^PASSED_OVER"):
                await waiting
        self.assertEqual(requests, [b"POST", b"DELETE", b"DELETE"])

    async def test_names_the_order_of_a_cancelled_call(self) -> None:
        arrived = threading.Event()

        def respond(_: object) -> Reply:
            arrived.set()
            return refusal(504, "IN_DOUBT")

        async with AsyncClient(self.enterContext(scripted(respond))) as client:
            sending = asyncio.create_task(client.send_batch(orders=[BID]))
            await asyncio.to_thread(arrived.wait)
            sending.cancel()
            with self.assertRaises(asyncio.CancelledError) as caught:
                await sending
        self.assertIn("client_order_id sdk-", caught.exception.__notes__[0])

    async def test_streams_from_the_call_across_a_timeout_and_a_disconnect_until_closed(self) -> None:
        other.place_order(symbol=SYMBOL, side="sell", type="limit", quantity="0.001", price=100_000)
        stream = self.client.watch_account()
        order = await self.client.place_order(symbol=SYMBOL, side="buy", type="limit", quantity="0.001", price=100_000)
        self.assertEqual(await next_fill(stream), order["fills"][0]["trade_id"])
        with self.assertRaises(TimeoutError):
            await asyncio.wait_for(next_fill(stream), 0.01)
        self.relay.cut()
        self.assertEqual(trade(), await next_fill(stream))
        waiting = asyncio.create_task(next_fill(stream))
        await self.client.get_time()
        await self.client.close()
        self.assertIsNone(await waiting)
