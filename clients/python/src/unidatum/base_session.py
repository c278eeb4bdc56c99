"""Signed requests, repeated until their outcome is known. Subclasses supply the I/O."""

import contextlib
import hashlib
import hmac
import json
import os
import re
import threading
import time
import weakref
from abc import ABC, abstractmethod
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple, Protocol
from urllib.parse import urlsplit

from .clock import MAX_ROUND_TRIP_SECONDS, TIME_PATH, VALID_SECONDS, ExchangeClock, Moment
from .errors import EXPIRED, STALE, SUPERSEDED, ExchangeError, is_superseded
from .proxy import proxy_for
from .request import MAX_RETRY_SECONDS, Request

# Well below the time after which gateways and load balancers close an idle connection.
MAX_IDLE_SECONDS = 10
# A gateway that responds without a warning is at most this far behind the cluster.
MAX_LAG_SECONDS = 5
# How long a cancel waits for the responses to orders that it would cancel. HTTP does not keep connections in order.
MAX_CANCEL_WAIT_SECONDS = 1
# Blocking calls and asyncio have no common way to wait for an event.
POLL_SECONDS = 0.002


class Response(NamedTuple):
    status: int
    headers: dict[str, str]
    """The names are in lower case."""
    content: bytes


class Holder(Protocol):
    """The holder of a logical connection."""

    error: Exception | None


class BaseSession(ABC):
    def __init__(
        self,
        url: str | None = None,
        key: str | int | None = None,
        secret: str | None = None,
        *,
        test_account: str | int | None = None,
        timeout: float = 10,
        retry_for: float = MAX_RETRY_SECONDS,
        reconnect_for: float = 300,
    ) -> None:
        """The address, and the credentials if none are given, come from the environment. Times are in seconds."""
        self.url = (url or os.environ.get("EXCHANGE_URL") or "http://localhost:8000").strip().rstrip("/")
        address = urlsplit(self.url)
        if address.scheme not in ("http", "https") or not address.hostname:
            raise ValueError("the exchange's address must begin with http:// or https://")
        if not (key or secret or test_account):
            key, test_account = os.environ.get("EXCHANGE_KEY"), os.environ.get("EXCHANGE_TEST_ACCOUNT")
            file = os.environ.get("EXCHANGE_SECRET_FILE")
            secret = Path(file).read_text() if file else os.environ.get("EXCHANGE_SECRET")
        self.key, secret = str(key or "").strip(), (secret or "").strip()
        if (self.key or secret) and not re.fullmatch(r"[0-9]{1,20}:[0-9a-fA-F]{64}", f"{self.key}:{secret}"):
            raise ValueError("an API key is a number (EXCHANGE_KEY) with a secret of 64 hex digits (EXCHANGE_SECRET)")
        self._keyed = hmac.new(bytes.fromhex(secret), digestmod=hashlib.sha256)
        self.test_account = str(test_account) if test_account else None
        self.timeout, self.reconnect_for = timeout, reconnect_for
        self._retry_for = min(retry_for, MAX_RETRY_SECONDS)
        self.proxy = proxy_for(self.url)
        self.sequence = 0
        """Of the latest change made through this session."""
        self._sequence_raised_at = float("-inf")
        self._last_acknowledged = 0
        self._times_closed = 0
        self._clock = ExchangeClock()
        self._reset_process_state()
        _sessions.add(self)

    def sign(self, text: str) -> str:
        # A copy costs less than keying a new one.
        signature = self._keyed.copy()
        signature.update(text.encode())
        return signature.hexdigest()

    @abstractmethod
    async def call_request(self, *arguments: Any) -> Any:
        """For the SDK's own modules: calls request(), which a program may have overridden, whether or not it blocks."""

    async def _perform(self, request: Request) -> Any:
        with self._lock:
            obsolete = self._stop_obsolete(request)
            cancels = [cancel for cancel in list(self._cancels) if request.waits_for(cancel) and self._can_end(cancel)]
            self._requests.add(request)
            if request.effect.is_cancel:
                self._cancels.add(request)
        try:
            if cancels:
                await self._wait_until(lambda: request.is_obsolete or self._cancels.isdisjoint(cancels), VALID_SECONDS)
            is_in_order = not obsolete or await self._await_attempts(obsolete, MAX_CANCEL_WAIT_SECONDS)
            response = await self._repeat(request)
            if request.was_taken_for_late(response):
                self._clock.distrust()
                response = await self._repeat_anew(request, response)
            overtaken = [earlier for earlier in obsolete if self._can_end(earlier)]
            if is_in_order or not overtaken or not request.effect.is_sweeping:
                return request.result(response)
            return request.result(await self._cancel_again(request, overtaken, response))
        finally:
            with self._lock:
                self._requests.discard(request)
                self._cancels.discard(request)

    def _stop_obsolete(self, request: Request) -> list[Request]:
        """Ends the retries of the requests that would undo this one, and returns those requests."""
        if not request.effect.ends_anything:
            return []
        obsolete = [earlier for earlier in list(self._requests) if request.effect.ends(earlier.effect)]
        for earlier in obsolete:
            earlier.is_obsolete = True
        return obsolete

    def _can_end(self, request: Request) -> bool:
        """Whether an earlier request can end while the caller waits for it."""
        return True

    async def _await_attempts(self, requests: list[Request], seconds: float) -> bool:
        """Returns whether none of the requests has an attempt on the way any more."""
        return await self._wait_until(lambda: not any(request.is_sending for request in requests), seconds)

    async def _wait_until(self, condition: Callable[[], bool], seconds: float) -> bool:
        deadline = time.monotonic() + seconds
        while not condition():
            if time.monotonic() >= deadline:
                return False
            await self._sleep(POLL_SECONDS)
        return True

    async def _cancel_again(self, request: Request, overtaken: list[Request], first: dict[str, Any]) -> dict[str, Any]:
        """Repeats a cancel once the attempts that it may have overtaken have ended."""
        times_closed = self._times_closed
        has_ended = await self._await_attempts(overtaken, self.timeout)
        if request.is_obsolete:
            return first
        if not has_ended or self._times_closed != times_closed:
            raise ExchangeError("IN_DOUBT", "this took effect, but an earlier request may undo it: send it again", 504)
        return await self._repeat_anew(request, first)

    async def _repeat_anew(self, request: Request, first: dict[str, Any]) -> dict[str, Any]:
        request.renew()
        second: dict[str, Any] = await self._repeat(request)
        if "cancelled_orders" in second:
            second["cancelled_orders"] += first["cancelled_orders"]
        return second

    async def _repeat(self, request: Request) -> Any:
        times_closed = self._times_closed
        if request.changes:
            await self._check_clock()
        if request.effect.is_cancel:
            # It must cover the earlier orders that it has waited for.
            request.asked = request.stamped = Moment()

        async def may_repeat(delay: float | None) -> bool:
            if delay is None or self._times_closed != times_closed:
                return False
            await self._sleep(delay)
            if request.changes:
                await self._check_clock()
            request.prepare_retry()
            is_wanted = request.is_wanted() and not request.is_obsolete
            return request.asked.age <= self._retry_for and self._times_closed == times_closed and is_wanted

        while True:
            min_sequence = self.sequence if request.reads_own_writes else 0
            try:
                response = await self._attempt(request, min_sequence)
            except ExchangeError as error:
                last = error
            else:
                if request.changes and isinstance(response, dict):
                    self._acknowledge(response.get("sequence", 0))
                    if await may_repeat(request.delay_after_response(response, self._retry_for)):
                        continue
                return response
            if last.code == "SEQUENCE_NOT_REACHED" and min_sequence:
                await self._lower_if_lost(min_sequence)
            delay = request.delay_after_error(last, self._retry_for)
            if last.code in (STALE, EXPIRED):
                self._clock.distrust()
                await self._check_clock()
            if not await may_repeat(delay):
                raise request.failure(last)

    async def _check_clock(self) -> None:
        """Asks for the exchange's time, unless it is known. If that fails, the last estimate serves."""
        if self._clock.is_trusted:
            return
        if not self._measuring.acquire(blocking=False):
            await self._wait_until(lambda: not self._measuring.locked(), MAX_ROUND_TRIP_SECONDS)
            return
        measuring = self._measuring
        try:
            with contextlib.suppress(ExchangeError):
                await self._send(Request("GET", TIME_PATH), 0)
        finally:
            measuring.release()

    @abstractmethod
    async def _transmit(self, method: str, path: str, body: bytes | None, headers: dict[str, str]) -> Response:
        """Raises UNREACHABLE, with the status 504 if the request may have arrived."""

    @abstractmethod
    async def _sleep(self, seconds: float) -> None: ...

    def _reset_process_state(self) -> None:
        """Creates what a forked child must not share with its parent."""
        self._lock = threading.RLock()
        self._measuring = threading.Lock()
        self._requests: set[Request] = set()
        self._cancels: set[Request] = set()
        """The cancels among the requests, so that an order's cost does not grow with the orders in flight."""
        self.holders: dict[str, Holder] = {}
        """For the SDK's own modules: the logical connections that are open or superseded, by id."""

    def _acknowledge(self, sequence: int) -> None:
        with self._lock:
            self._last_acknowledged = sequence or self._last_acknowledged
            if sequence > self.sequence:
                self.sequence, self._sequence_raised_at = sequence, time.monotonic()

    async def _lower_if_lost(self, awaited: int) -> None:
        """Stops waiting for a sequence that a current gateway lacks: the exchange was restored to an earlier one."""
        if time.monotonic() - self._sequence_raised_at <= MAX_LAG_SECONDS:
            return
        try:
            current = await self._attempt(Request("GET", "/api/v1/account/balance"), 0)
        except ExchangeError:
            return
        with self._lock:
            if "warning" not in current and current["sequence"] < awaited == self.sequence:
                written_since = self._last_acknowledged if self._last_acknowledged < awaited else 0
                self.sequence = max(current["sequence"], written_since)

    async def _attempt(self, request: Request, min_sequence: int) -> Any:
        """A subclass may make it wait its turn."""
        return await self._send(request, min_sequence)

    async def _send(self, request: Request, min_sequence: int) -> Any:
        path, sent = request.path, Moment()
        timestamp = str(self._clock.timestamp(request.stamped if request.changes else sent))
        if min_sequence:
            path += f"{'&' if '?' in path else '?'}min_sequence={min_sequence}"
        headers = request.headers | ({"Content-Type": "application/json"} if request.text else {})
        if self.key:
            once = headers.get("Idempotency-Key")
            signature = self.sign("\n".join([timestamp, request.method, path, *([once] if once else []), request.text]))
            headers |= {"X-API-Key": self.key, "X-Timestamp": timestamp, "X-Signature": signature}
        else:
            headers |= {"X-Test-Account": self.test_account} if self.test_account else {}
            headers |= {"X-Client-Time": timestamp} if request.changes else {}
        with self._lock:
            self._check_still_wanted(request)
            request.is_sending = True
        try:
            response = await self._transmit(request.method, path, request.text.encode() or None, headers)
        finally:
            request.is_sending = False
        content = self._decode(path, response)
        if path == TIME_PATH and isinstance(content, dict) and "timestamp" in content:
            self._clock.observe(content["timestamp"], sent)
        return content

    def _check_still_wanted(self, request: Request) -> None:
        if request.is_obsolete:
            raise ExchangeError("PASSED_OVER", "a later cancel of this client came first, so this was not sent", 503)
        holder = self.holders.get(request.headers.get("X-Connection-Id", ""))
        if holder and is_superseded(holder.error) and not request.effect.reduces_risk:
            raise ExchangeError(SUPERSEDED, "another session has taken over this connection, so this was not sent", 409)

    def _decode(self, path: str, response: Response) -> Any:
        text = response.content.decode(errors="replace")
        try:
            content = json.loads(text) if "json" in response.headers.get("content-type", "") else text
        except json.JSONDecodeError as cause:
            raise ExchangeError("UNREACHABLE", f"no response from {self.url}: {cause}", 504) from cause
        fields = content if isinstance(content, dict) else {}
        if response.status < 300 or path == "/health" and "status" in fields:
            return content
        told = fields.get("error")
        if not isinstance(told, dict):
            told = {"code": f"HTTP_{response.status}", "message": f"{self.url} did not answer as an exchange does"}
        if "spared_orders" in told:
            # A retry would only repeat this outcome. Request.result raises it, unless a new cancel ends the rest.
            return told
        error = ExchangeError(told["code"], told["message"], response.status, response.headers.get("x-request-id"))
        wait = response.headers.get("retry-after", "")
        error.retry_after = float(wait) if wait.isdecimal() else 0
        raise error


_sessions = weakref.WeakSet[BaseSession]()


def _after_fork() -> None:
    for session in _sessions:
        session._reset_process_state()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)
