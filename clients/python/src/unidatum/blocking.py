"""Runs coroutines without an event loop.

Retries, pagination and streams are written once, as coroutines, for both clients. Client gives them I/O that blocks
instead of suspending, so they finish in one step.
"""

import sys
from collections.abc import AsyncIterator, Awaitable, Generator
from typing import TypeVar, cast

T = TypeVar("T")


def run(awaitable: Awaitable[T]) -> T:
    # An event loop on this thread would otherwise adopt our generators, and close them when it ends.
    hooks = sys.get_asyncgen_hooks()
    sys.set_asyncgen_hooks(None, None)
    try:
        next(awaitable.__await__())
    except StopIteration as finished:
        return cast(T, finished.value)
    finally:
        sys.set_asyncgen_hooks(*hooks)
    raise RuntimeError("a blocking call tried to suspend")


def iterate(items: AsyncIterator[T]) -> Generator[T, None, None]:
    while True:
        try:
            item = run(next_of(items))
        except StopAsyncIteration:
            return
        yield item


async def next_of(items: AsyncIterator[T]) -> T:
    return await anext(items)
