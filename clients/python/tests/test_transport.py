"""What AsyncClient's HTTP library must not do by itself. These tests need no exchange."""

import asyncio
import gc
import subprocess
import sys
import unittest
from collections.abc import Awaitable, Callable
from unittest import mock

from scripted import scripted
from unidatum import AsyncClient, ExchangeError
from unidatum.effect import Effect

Respond = Callable[[asyncio.StreamWriter], Awaitable[object]]
IN_FLIGHT = 32
# More turns of the event loop than a response needs to reach its caller.
TURNS_PER_RESPONSE = 6


async def reply(writer: asyncio.StreamWriter, status: str = "200 OK", header: str = "Server: test") -> None:
    writer.write(f"HTTP/1.1 {status}\r\n{header}\r\n".encode())
    writer.write(b"Content-Type: application/json\r\nContent-Length: 2\r\n\r\n{}")


async def hang_up(writer: asyncio.StreamWriter) -> None:
    writer.close()


class TransportTest(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        self.respond: Respond = reply
        self.heads: list[str] = []
        self.connections: list[asyncio.StreamWriter] = []
        self.disconnected = asyncio.Event()
        server = await asyncio.start_server(self.serve, "127.0.0.1", 0)
        self.addCleanup(server.close)
        self.enterContext(mock.patch("unidatum.clock.ExchangeClock.is_trusted", True))
        self.url = f"http://localhost:{server.sockets[0].getsockname()[1]}"
        self.client = await self.enterAsyncContext(AsyncClient(self.url, test_account=1, timeout=60, retry_for=0))

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.connections.append(writer)
        try:
            while True:
                self.heads.append((await reader.readuntil(b"\r\n\r\n")).decode())
                await self.respond(writer)
        except (asyncio.IncompleteReadError, asyncio.CancelledError, ConnectionError):
            self.disconnected.set()
            writer.close()

    async def test_sends_a_request_once_although_its_connection_is_lost(self) -> None:
        for method in "POST", "PUT", "DELETE":
            self.respond = reply
            await self.client.request("GET", "/")
            self.respond = hang_up
            with self.assertRaisesRegex(ExchangeError, "^IN_DOUBT"):
                await self.client.request(method, "/")
        self.assertEqual([head.split()[0] for head in self.heads], ["GET", "POST", "GET", "PUT", "GET", "DELETE"])

    async def test_follows_no_redirect(self) -> None:
        self.respond = lambda writer: reply(writer, "307 Temporary Redirect", f"Location: {self.url}/elsewhere")
        with self.assertRaisesRegex(ExchangeError, "^HTTP_307"):
            await self.client.request("POST", "/")
        self.assertEqual(len(self.heads), 1)

    async def test_keeps_no_cookie(self) -> None:
        self.respond = lambda writer: reply(writer, header="Set-Cookie: session=1")
        await self.client.request("GET", "/")
        await self.client.request("GET", "/")
        self.assertNotIn("Cookie", self.heads[1])

    async def test_sends_a_path_as_it_is_signed(self) -> None:
        await self.client.request("GET", "/a%2Fb%41?c=%3A%2F+d&e=f g")
        self.assertEqual(self.heads[0].split()[1], "/a%2Fb%41?c=%3A%2F+d&e=f%20g")

    async def test_gives_up_on_a_server_that_neither_reads_nor_responds(self) -> None:
        self.respond = lambda _: asyncio.Event().wait()
        await self.client._transport()
        self.client.timeout = 0.1
        for body in None, {"text": "x" * 20_000_000}:
            with self.assertRaisesRegex(ExchangeError, "^(IN_DOUBT|UNREACHABLE)"):
                await self.client.request("POST", "/", body)

    async def test_ends_a_call_at_any_step_when_it_is_closed(self) -> None:
        responded = asyncio.Event()

        async def respond_in_part(writer: asyncio.StreamWriter) -> None:
            writer.write(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{")
            responded.set()

        self.respond = respond_in_part
        for turns in range(TURNS_PER_RESPONSE):
            responded.clear()
            call = asyncio.create_task(self.client.request("POST", "/"))
            await responded.wait()
            for _ in range(turns):
                await asyncio.sleep(0)
            await self.client.close()
            with self.assertRaisesRegex(ExchangeError, "^IN_DOUBT"):
                await asyncio.wait_for(call, 30)

    async def test_sends_orders_side_by_side_without_comparing_them(self) -> None:
        all_have_arrived = asyncio.Barrier(IN_FLIGHT)

        async def respond(writer: asyncio.StreamWriter) -> None:
            await all_have_arrived.wait()
            await reply(writer)

        self.respond = respond
        with mock.patch.object(Effect, "ends") as ends:
            for _ in range(2):
                await asyncio.gather(*(self.client.request("POST", "/api/v1/orders") for _ in range(IN_FLIGHT)))
        self.assertEqual((len(self.connections), ends.call_count), (IN_FLIGHT, 0))

    async def test_closes_the_connections_of_a_forgotten_client(self) -> None:
        forgotten: list[object] = [client := AsyncClient(self.url)]
        forgotten.append(forgotten)
        await client.request("GET", "/")
        with self.assertNoLogs("asyncio", "ERROR"):
            del client, forgotten
            gc.collect()
            await asyncio.wait_for(self.disconnected.wait(), 60)


class UnclosedClientTest(unittest.TestCase):
    def test_serves_one_event_loop_after_another_without_a_warning(self) -> None:
        program = "import asyncio, sys, unidatum; client = unidatum.AsyncClient(sys.argv[1])\n"
        program += "for _ in range(2): print(asyncio.run(client.request('GET', '/')))"
        with scripted(lambda _: (200, 7)) as url:
            command = [sys.executable, "-W", "error::ResourceWarning", "-c", program, url]
            result = subprocess.run(command, capture_output=True, text=True, timeout=120)
        self.assertEqual((result.stdout, result.stderr), ("7\n7\n", ""))
