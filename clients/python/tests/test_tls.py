"""The blocking client's streams over TLS, against a server of their own."""

import asyncio
import contextlib
import json
import multiprocessing
import os
import queue
import ssl
import subprocess
import sys
import threading
import unittest
from itertools import islice
from typing import Any
from unittest import mock

from unidatum import Client, ExchangeError
from websockets.asyncio.server import Server, ServerConnection, serve
from websockets.exceptions import ConnectionClosed

PATIENCE = 60
CERTIFICATE = os.environ["TEST_CERTIFICATE"]


class TlsStreamTest(unittest.TestCase):
    def setUp(self) -> None:
        self.connections = queue.Queue[ServerConnection]()
        self.loop = asyncio.new_event_loop()
        self.addCleanup(self.loop.close)
        server = self.loop.run_until_complete(self.listen())
        thread = threading.Thread(target=self.loop.run_until_complete, args=[server.wait_closed()], daemon=True)
        thread.start()
        self.addCleanup(thread.join, PATIENCE)
        self.addCleanup(lambda: self.loop.call_soon_threadsafe(server.close))
        self.enterContext(mock.patch.dict(os.environ, SSL_CERT_FILE=CERTIFICATE, no_proxy="*"))
        self.url = f"https://localhost:{next(iter(server.sockets)).getsockname()[1]}"
        self.client = self.enterContext(Client(self.url, timeout=PATIENCE, reconnect_for=0))

    async def listen(self) -> Server:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.minimum_version = ssl.TLSVersion.TLSv1_3
        context.load_cert_chain(CERTIFICATE, os.environ["TEST_CERTIFICATE_KEY"])
        return await serve(self.respond, "127.0.0.1", 0, ssl=context)

    async def respond(self, connection: ServerConnection) -> None:
        """Sends as many tickers as the symbol says."""
        with contextlib.suppress(ConnectionClosed):
            await connection.send(json.dumps({"type": "welcome", "time": "2027-01-01T00:00:00Z"}))
            count = int(json.loads(await connection.recv())["symbol"])
            for sequence in range(count):
                await connection.send(json.dumps({"type": "ticker", "channel": "ticker", "sequence": sequence}))
            self.connections.put(connection)
            await connection.wait_closed()

    def on_server(self, coroutine: Any) -> Any:
        return asyncio.run_coroutine_threadsafe(coroutine, self.loop).result(PATIENCE)

    def test_uses_a_connection_from_one_thread(self) -> None:
        """A second thread makes about one connection in a hundred hang, too few for a test to rely on."""
        threads = set[int]()

        def recording(method: Any) -> Any:
            def call(tls: ssl.SSLSocket | ssl.SSLObject, *arguments: Any) -> Any:
                if not tls.server_side:
                    threads.add(threading.get_ident())
                return method(tls, *arguments)

            return call

        for kind, name in (
            (ssl.SSLSocket, "recv"),
            (ssl.SSLSocket, "send"),
            (ssl.SSLObject, "read"),
            (ssl.SSLObject, "write"),
        ):
            self.enterContext(mock.patch.object(kind, name, recording(getattr(kind, name))))
        with self.client.watch_ticker("1") as stream:
            next(stream)
        self.on_server(self.connections.get(timeout=PATIENCE).wait_closed())
        self.assertEqual(len(threads), 1)

    def test_connects_at_the_first_attempt_every_time(self) -> None:
        for _ in range(100):
            with self.client.watch_ticker("1") as stream:
                self.assertEqual(next(stream)["sequence"], 0)

    def test_refuses_an_unknown_certificate(self) -> None:
        del os.environ["SSL_CERT_FILE"]
        with self.assertRaisesRegex(ExchangeError, "^UNREACHABLE.*CERTIFICATE_VERIFY_FAILED"):
            next(self.client.watch_ticker("1", on_disconnect=lambda _: None))

    def test_delivers_all_that_came_before_a_disconnect(self) -> None:
        stream = self.client.watch_ticker("1000", on_disconnect=lambda _: None)
        sequences = [ticker["sequence"] for ticker in islice(stream, 995)]
        self.on_server(self.connections.get(timeout=PATIENCE).close())
        with self.assertRaisesRegex(ExchangeError, "^UNREACHABLE"):
            for ticker in stream:
                sequences.append(ticker["sequence"])
        self.assertEqual(sequences, list(range(1000)))

    def test_answers_a_ping_while_nobody_reads(self) -> None:
        async def ping(connection: ServerConnection) -> float:
            return await (await connection.ping())

        with self.client.watch_ticker("1") as stream:
            next(stream)
            self.assertLess(self.on_server(ping(self.connections.get(timeout=PATIENCE))), PATIENCE)

    def test_gives_a_forked_child_connections_of_its_own(self) -> None:
        def in_child() -> None:
            inherited.close()
            next(self.client.watch_ticker("1"))

        inherited = self.client.watch_ticker("1")
        next(inherited)
        child = multiprocessing.get_context("fork").Process(target=in_child, daemon=True)
        child.start()
        child.join(PATIENCE)
        self.assertEqual(child.exitcode, 0)
        ticker = {"type": "ticker", "channel": "ticker", "sequence": 7}
        self.on_server(self.connections.get(timeout=PATIENCE).send(json.dumps(ticker)))
        self.assertEqual(next(inherited), ticker)

    def test_connects_after_the_main_thread_has_ended_and_exits_without_a_warning(self) -> None:
        program = """if True:
            import sys, threading, unidatum
            def read():
                threading.main_thread().join()
                print(next(stream)["sequence"])
            stream = unidatum.Client(sys.argv[1]).watch_ticker("1")
            threading.Thread(target=read).start()"""
        command = [sys.executable, "-W", "error", "-c", program, self.url]
        result = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE)
        self.assertEqual((result.stdout, result.stderr), ("0\n", ""))
