"""The one exception that requests and streams raise."""

from typing import Any

SUPERSEDED = "CONNECTION_SUPERSEDED"
EXPIRED = "EXPIRED_COMMAND"
STALE = "STALE_TIMESTAMP"


class ExchangeError(Exception):
    """Go by `code`. IN_DOUBT: the request may have taken effect. UNREACHABLE: it has not."""

    def __init__(self, code: str, message: str, status: int = 0, request_id: str | None = None) -> None:
        super().__init__(f"{code}: {message}")
        self.code, self.message, self.status, self.request_id = code, message, status, request_id
        self.retry_after = 0.0
        self.idempotency_key: str | None = None
        self.client_order_ids: list[str | None] = []
        """The id of the request's order, or one for each entry of a batch."""
        self.cancelled_orders: int | None = None
        self.spared_orders: int | None = None
        """How many orders a late mass cancel has ended, and how many it has left open."""

    @property
    def client_order_id(self) -> str | None:
        return self.client_order_ids[0] if self.client_order_ids else None

    @property
    def transient(self) -> bool:
        return self.status == 429 or self.status >= 500 or self.code == "UNREACHABLE"

    def __reduce__(self) -> tuple[Any, ...]:
        # By default, unpickling would call the constructor with the formatted text alone.
        return type(self), (self.code, self.message), self.__dict__


def is_superseded(error: Exception | None) -> bool:
    return isinstance(error, ExchangeError) and error.code == SUPERSEDED
