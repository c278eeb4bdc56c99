"""A name whose first address belongs to a host without power."""

import asyncio
import socket
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from typing import Any
from unittest import mock
from urllib.parse import urlsplit

from fixtures import SYMBOL, RelayedTest, T
from unidatum import AsyncClient, Client

SILENT, LIVE = "127.0.0.2", "127.0.0.1"
BACKLOG = 1
# The client's own timeout does not expire within a test.
TIMEOUT_SECONDS = 600
PATIENCE_SECONDS = 30


class SilentAddressTest(RelayedTest):
    def setUp(self) -> None:
        super().setUp()
        port = urlsplit(self.relay.url).port or 0
        self.url = f"http://localhost:{port}"
        self.calls = self.enterContext(ThreadPoolExecutor(1))
        # Linux ignores requests to a port whose backlog is full.
        self.enterContext(socket.create_server((SILENT, port), backlog=BACKLOG))
        for _ in range(BACKLOG + 1):
            self.enterContext(socket.create_connection((SILENT, port)))
        resolve = socket.getaddrinfo

        def resolve_to_both(host: Any, service: Any, *arguments: Any, **options: Any) -> Any:
            hosts = [SILENT, LIVE] if host in ("localhost", b"localhost") and service == port else [host]
            return [entry for each in hosts for entry in resolve(each, service, *arguments, **options)]

        self.enterContext(mock.patch("socket.getaddrinfo", resolve_to_both))

    def result_of(self, call: Callable[[], T]) -> T:
        return self.calls.submit(call).result(PATIENCE_SECONDS)

    def test_sends_a_request_to_the_next_address(self) -> None:
        client = self.enterContext(closing(Client(self.url, timeout=TIMEOUT_SECONDS)))
        self.assertEqual(self.result_of(lambda: client.cancel_orders(symbol=SYMBOL))["cancelled_orders"], 0)

    def test_opens_a_stream_at_the_next_address(self) -> None:
        client = self.enterContext(closing(Client(self.url, timeout=TIMEOUT_SECONDS)))
        self.assertEqual(self.result_of(lambda: next(client.watch_ticker(SYMBOL)))["type"], "ticker")

    def test_does_both_with_asyncio(self) -> None:
        async def use() -> tuple[int, str]:
            async with AsyncClient(self.url, timeout=TIMEOUT_SECONDS) as client:
                response = await client.cancel_orders(symbol=SYMBOL)
                return response["cancelled_orders"], (await anext(client.watch_ticker(SYMBOL)))["type"]

        self.assertEqual(self.result_of(lambda: asyncio.run(use())), (0, "ticker"))
