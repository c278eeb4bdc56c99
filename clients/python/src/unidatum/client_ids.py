"""Gives orders ids by which they can be looked up when a response is lost."""

import re
import secrets
from typing import Any

GENERATED_KEY = re.compile("sdk-[0-9a-f]{28}")


def new_request_id_and_key() -> tuple[str, str]:
    """Both come from one system call, since each call is a switch of threads in a busy program."""
    digits = secrets.token_hex(30)
    return digits[:32], f"sdk-{digits[32:]}"


def assign(body: dict[str, Any], key: str) -> None:
    """Derives the ids from the idempotency key, so that a call repeated with an error's key is the same request."""
    # A caller's own key may be used again while its first order is open, and the id would then be a duplicate.
    if not GENERATED_KEY.fullmatch(key):
        return
    for index, order in enumerate(_orders(body)):
        is_new = str(order.get("op") or "new").lower() in ("new", "oco")
        if is_new and order.get("client_order_id") is None:
            order["client_order_id"] = f"{key}-{index}"


def of(body: dict[str, Any]) -> list[str | None]:
    ids = [order.get("client_order_id") for order in _orders(body)]
    return ids if any(ids) else []


def _orders(body: dict[str, Any]) -> list[dict[str, Any]]:
    entries = body.get("orders")
    return [entry if isinstance(entry, dict) else {} for entry in entries] if isinstance(entries, list) else [body]
