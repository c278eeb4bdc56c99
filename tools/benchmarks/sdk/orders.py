"""Times signed orders through the Python SDK, or through the bare HTTP client that it is built on.

Usage: target/clients/venv/bin/python orders.py sdk|bare|blocking-sdk|blocking-bare IN_FLIGHT SECONDS
It needs EXCHANGE_URL, EXCHANGE_KEY and EXCHANGE_SECRET, and prints one line of JSON.
"""

import asyncio
import hashlib
import hmac
import http.client
import itertools
import json
import os
import statistics
import sys
import threading
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import ThreadPoolExecutor
from http import HTTPStatus
from typing import Any
from urllib.parse import urlsplit

import aiohttp
from unidatum import AsyncClient, Client

URL, KEY, SECRET = os.environ["EXCHANGE_URL"], os.environ["EXCHANGE_KEY"], bytes.fromhex(os.environ["EXCHANGE_SECRET"])
PATH = "/api/v1/orders"
# It trades with nothing, and does not rest.
ORDER: dict[str, Any] = {
    "symbol": "BTC/USD",
    "side": "buy",
    "type": "limit",
    "quantity": "0.001",
    "price": "1000",
    "time_in_force": "IOC",
}
WARM_UP_SECONDS = 1
TIMEOUT_SECONDS = 10

order_numbers = itertools.count(time.time_ns())


class Round:
    """The latencies of the orders that were sent within a period."""

    def __init__(self, seconds: float) -> None:
        self._start, self._start_cpu = time.perf_counter(), time.process_time()
        self._end = self._start + seconds
        self._latencies: list[float] = []

    def repeat(self, place: Callable[[], object]) -> None:
        while (sent := time.perf_counter()) < self._end:
            place()
            self._latencies.append(time.perf_counter() - sent)

    async def repeat_async(self, place: Callable[[], Awaitable[object]]) -> None:
        while (sent := time.perf_counter()) < self._end:
            await place()
            self._latencies.append(time.perf_counter() - sent)

    def result(self) -> dict[str, float]:
        return {
            "orders": len(self._latencies),
            "seconds": time.perf_counter() - self._start,
            "cpu_us": (time.process_time() - self._start_cpu) * 1e6 / len(self._latencies),
            "median_ms": statistics.median(self._latencies) * 1000,
        }


def signed_order() -> tuple[bytes, dict[str, str]]:
    body, now = json.dumps(ORDER | {"client_order_id": str(next(order_numbers))}), str(time.time_ns() // 1_000_000)
    signature = hmac.new(SECRET, f"{now}\nPOST\n{PATH}\n{body}".encode(), hashlib.sha256).hexdigest()
    headers = {"Content-Type": "application/json", "X-API-Key": KEY, "X-Timestamp": now, "X-Signature": signature}
    return body.encode(), headers


def accepted(status: int, content: bytes) -> object:
    if status != HTTPStatus.CREATED:
        raise RuntimeError(f"the order was refused with {status}: {content.decode()}")
    return json.loads(content)


async def with_tasks(is_bare: bool, in_flight: int, seconds: float) -> dict[str, float]:
    timeout = aiohttp.ClientTimeout(TIMEOUT_SECONDS)
    async with aiohttp.ClientSession(timeout=timeout) as session, AsyncClient(retry_for=0) as client:

        async def place_bare() -> object:
            body, headers = signed_order()
            async with session.post(URL + PATH, data=body, headers=headers) as response:
                return accepted(response.status, await response.read())

        place = place_bare if is_bare else lambda: client.place_order(**ORDER)
        for duration in WARM_UP_SECONDS, seconds:
            timed = Round(duration)
            await asyncio.gather(*(timed.repeat_async(place) for _ in range(in_flight)))
        return timed.result()


def with_threads(is_bare: bool, in_flight: int, seconds: float) -> dict[str, float]:
    own = threading.local()

    def connect() -> None:
        own.connection = http.client.HTTPConnection(urlsplit(URL).netloc, timeout=TIMEOUT_SECONDS)

    def place_bare() -> object:
        own.connection.request("POST", PATH, *signed_order())
        response = own.connection.getresponse()
        return accepted(response.status, response.read())

    with Client(retry_for=0) as client, ThreadPoolExecutor(in_flight, initializer=connect) as threads:
        place = place_bare if is_bare else lambda: client.place_order(**ORDER)
        for duration in WARM_UP_SECONDS, seconds:
            timed = Round(duration)
            list(threads.map(timed.repeat, [place] * in_flight))
        return timed.result()


def main(kind: str, in_flight: int, seconds: float) -> dict[str, float]:
    if kind in ("sdk", "bare"):
        return asyncio.run(with_tasks(kind == "bare", in_flight, seconds))
    if kind in ("blocking-sdk", "blocking-bare"):
        return with_threads(kind == "blocking-bare", in_flight, seconds)
    sys.exit(__doc__)


if __name__ == "__main__":
    print(json.dumps(main(sys.argv[1], int(sys.argv[2]), float(sys.argv[3]))))
