"""What programs rely on besides the operations: overriding request(), and imports."""

import asyncio
import subprocess
import sys
import unittest
from typing import Any
from unittest import mock

from scripted import refusal, scripted
from unidatum import AsyncClient, Client, ExchangeError


class Auditing(Client):
    def request(self, method: str, path: str, body: Any = None, headers: Any = None, repeatable: bool = True) -> Any:
        return [super().request("GET", "/audit"), super().request(method, path, body, dict(headers), repeatable)]


class CompatibilityTest(unittest.TestCase):
    def test_reads_its_own_writes_through_an_override(self) -> None:
        with scripted(lambda request: (200, request.path)) as url, Auditing(url) as client:
            client.sequence = 7
            self.assertEqual(client.get_balance(), ["/audit", "/api/v1/account/balance?min_sequence=7"])

    def test_names_an_order_that_passes_through_an_override(self) -> None:
        with scripted(lambda request: (200, {}) if request.path == "/audit" else refusal(400, "REFUSED")) as url:
            with Auditing(url) as client, self.assertRaises(ExchangeError) as raised:
                client.place_order(symbol="ETH/USD", side="buy", type="market", quantity=1)
        self.assertRegex(str(raised.exception.client_order_id), "^sdk-")

    def test_sends_nothing_if_request_is_replaced(self) -> None:
        page = {"fills": ["simulated"]}
        with scripted(lambda _: refusal(400, "SENT")) as url:
            with mock.patch.object(Client, "request", return_value=page):
                self.assertEqual(list(Client(url).iter_fills()), ["simulated"])
            with mock.patch.object(AsyncClient, "request", return_value=page):
                self.assertEqual(asyncio.run(AsyncClient(url).list_fills()), page)

    def test_imports_without_aiohttp(self) -> None:
        program = "import sys; sys.modules['aiohttp'] = None; from unidatum import *; import unidatum.session"
        result = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, timeout=120)
        self.assertEqual(result.returncode, 0, result.stderr)
