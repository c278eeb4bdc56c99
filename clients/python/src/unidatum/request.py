"""One request across its attempts: decides whether to send it again, and what a failure means."""

import json
import random
import threading
from collections.abc import Callable, Mapping
from typing import Any

from . import client_ids
from .clock import VALID_SECONDS, Moment
from .effect import Effect
from .errors import EXPIRED, STALE, ExchangeError, is_superseded
from .values import as_text, plain

# The exchange remembers an idempotency key for 25 s, and an attempt is valid for 10 s: a later repetition could arrive
# as a new request.
MAX_RETRY_SECONDS = 14.0
MAX_ATTEMPTS = 12

# A refusal leaves the key of these requests unused, so an earlier attempt that is delayed may still be executed.
PAYMENTS = ("/api/v1/account/withdrawals", "/api/v1/account/transfers")


def back_off(attempt: int) -> float:
    return min(0.1 * 2.0 ** min(attempt, 6), 4) * random.uniform(0.5, 1)


def _has_spared(response: object) -> bool:
    return isinstance(response, dict) and "spared_orders" in response


class Request:
    def __init__(
        self,
        method: str,
        path: str,
        body: Mapping[str, object] | None = None,
        headers: Mapping[str, object] | None = None,
        repeatable: bool = True,
        *,
        read_only: bool = False,
        places_orders: bool = False,
        reads_own_writes: bool = False,
        is_wanted: Callable[[], bool] = lambda: True,
    ) -> None:
        """There is no further attempt once `is_wanted` returns False."""
        self.method, self.path = method, path
        self.reads_own_writes, self.is_wanted = reads_own_writes, is_wanted
        self.changes = method != "GET" and not read_only
        self.headers = {name.title(): as_text(value, name) for name, value in (headers or {}).items()}
        request_id, key = client_ids.new_request_id_and_key()
        self.headers.setdefault("X-Request-Id", request_id)
        if self.changes:
            self.headers.setdefault("Idempotency-Key", key)
        fields = plain(body or {}, "body")
        if places_orders:
            client_ids.assign(fields, self.headers["Idempotency-Key"])
        self.text = "" if body is None else json.dumps(fields)
        self.effect = Effect(method, path, fields)
        self.thread = threading.get_ident()
        self.asked = self.stamped = Moment()
        """When the call was made, and the moment whose time the next attempt carries."""
        self.is_sending = False
        self.is_obsolete = False
        """Whether a later request has ended what this one sets up, so that it must not be sent any more."""
        self._client_order_ids = client_ids.of(fields)
        self._repeatable = repeatable
        self._in_doubt = False
        self._attempts = 0

    @property
    def can_fill(self) -> bool:
        is_order = self.method in ("POST", "PUT") and self.path.startswith(("/api/v1/orders", "/api/v1/quotes"))
        return is_order and not self.effect.reduces_risk

    @property
    def advice(self) -> str:
        names = f"idempotency_key {self.headers.get('Idempotency-Key')}"
        if self._client_order_ids:
            names = f"client_order_id {', '.join(map(str, filter(None, self._client_order_ids)))}; {names}"
        return f"check whether the request took effect before you send it again: {names}"

    def waits_for(self, cancel: "Request") -> bool:
        """Whether an earlier cancel would end this request's orders if it, or its retry, came later."""
        return cancel.effect.ends(self.effect)

    def renew(self) -> None:
        """Makes this a new request with the same content, which the exchange executes again."""
        _, self.headers["Idempotency-Key"] = client_ids.new_request_id_and_key()
        self.asked = self.stamped = Moment()
        self._in_doubt, self._attempts = False, 0

    def prepare_retry(self) -> None:
        # With its first time, a late cancel spares the orders that were placed after its cut-off.
        if not self.effect.is_cancel:
            self.stamped = Moment()

    def delay_after_error(self, error: ExchangeError, retry_for: float) -> float | None:
        """Returns the seconds until the next attempt, or None if there is to be none."""
        self._in_doubt |= self.changes and error.status >= 500 and error.status != 503
        if self._was_late(error):
            if not self.effect.is_cancel:
                return None
            # Gateways refuse a late kill switch or cancel of a withdrawal, and it must still take effect.
            self.stamped = Moment()
        if not error.transient and error.code != STALE or self._in_doubt and not self._repeatable:
            return None
        return self._delay(error.retry_after, retry_for)

    def delay_after_response(self, response: dict[str, Any], retry_for: float) -> float | None:
        """A batch is sent again while one of its entries is in doubt."""
        results = response.get("results", [])
        for result in results:
            # The exchange may have forgotten an earlier attempt by now.
            if self._in_doubt and result.get("error", {}).get("code") == EXPIRED:
                result["status"], result["error"] = 504, {"code": "IN_DOUBT", "message": self.advice}
        for result, client_order_id in zip(results, self._client_order_ids, strict=False):
            if result.get("status") == 504 and client_order_id:
                result["error"]["client_order_id"] = client_order_id
        self._in_doubt = any(result.get("status") == 504 for result in results)
        return self._delay(0, retry_for) if self._in_doubt else None

    def was_taken_for_late(self, response: object) -> bool:
        """Whether a timely cancel has spared orders, which means that it carried a wrong time."""
        return _has_spared(response) and self.stamped.age < VALID_SECONDS

    def result(self, response: Any) -> Any:
        """Returns the last response, unless it is that of a mass cancel that has left orders open."""
        if not _has_spared(response):
            return response
        counts = f"cancelled_orders {response['cancelled_orders']}, spared_orders {response['spared_orders']}"
        error = ExchangeError(STALE, f"this late cancel has left newer orders open ({counts}): send it again", 401)
        error.cancelled_orders, error.spared_orders = response["cancelled_orders"], response["spared_orders"]
        raise self._identify(error)

    def failure(self, last: ExchangeError) -> ExchangeError:
        """Returns the error to raise after the last attempt."""
        error = last
        is_payment = self.path.partition("?")[0] in PAYMENTS
        # These errors say nothing about an earlier attempt.
        if self._in_doubt and (is_payment or last.transient or last.status in (401, 408) or is_superseded(last)):
            error = ExchangeError("IN_DOUBT", f"{self.advice} ({last.message})", 504, last.request_id)
            error.__cause__ = last
        elif self._was_late(last):
            error = ExchangeError(
                EXPIRED, "this reached the exchange too late, and had no effect", 503, last.request_id
            )
            error.__cause__ = last
        return self._identify(error)

    def _identify(self, error: ExchangeError) -> ExchangeError:
        error.request_id = error.request_id or self.headers["X-Request-Id"]
        error.idempotency_key = self.headers.get("Idempotency-Key")
        error.client_order_ids = self._client_order_ids
        return error

    def _was_late(self, error: ExchangeError) -> bool:
        """Tells a request that was delayed from one that carried a wrong time."""
        return self.changes and error.code in (STALE, EXPIRED) and self.stamped.age >= VALID_SECONDS

    def _delay(self, minimum: float, retry_for: float) -> float | None:
        self._attempts += 1
        delay = max(minimum, back_off(self._attempts))
        has_time = self._attempts < MAX_ATTEMPTS and self.asked.age + delay <= retry_for
        return delay if has_time and not self.is_obsolete and self.is_wanted() else None
