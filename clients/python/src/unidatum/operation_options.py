"""Carries an operation's options past request(), which programs override with its five arguments."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import TypedDict


class Options(TypedDict, total=False):
    read_only: bool
    places_orders: bool
    reads_own_writes: bool
    is_wanted: Callable[[], bool]


_current = ContextVar[tuple[str, Options] | None]("operation", default=None)


@contextmanager
def applying(method: str, path: str, options: Options) -> Iterator[None]:
    token = _current.set((_route(method, path), options))
    try:
        yield
    finally:
        _current.reset(token)


def options_for(method: str, path: str) -> Options:
    """An override may make other requests of its own, and those get no options."""
    current = _current.get()
    return current[1] if current and current[0] == _route(method, path) else {}


def _route(method: str, path: str) -> str:
    return f"{method} {path.partition('?')[0]}"
