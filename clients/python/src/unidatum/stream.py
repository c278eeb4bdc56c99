"""The iterators that the watch methods return."""

import asyncio
from collections.abc import AsyncIterator, Generator
from typing import Any, Self, TypeVar

from . import blocking
from .subscription import Subscription

T = TypeVar("T")


class BaseStream:
    def __init__(self, subscription: Subscription) -> None:
        self._subscription = subscription
        self._delivered: str | None = None

    @property
    def position(self) -> str | None:
        """How far fills or trades have been delivered. A new stream continues there if it gets this as `after`."""
        return self._delivered or self._subscription.feed.origin

    @property
    def connected(self) -> bool:
        """Whether the stream had a connection when it was last read."""
        return self._subscription.connected

    @property
    def closed(self) -> bool:
        return self._subscription.link.stopped.is_set()


class Stream(BaseStream, Generator[T, None, None]):
    """One thread reads it; any thread may close it."""

    def __init__(self, subscription: Subscription) -> None:
        super().__init__(subscription)
        blocking.run(subscription.feed.start())
        self._items: Generator[T, None, None] = blocking.iterate(subscription.items())

    def send(self, value: None, /) -> T:
        if self.closed:
            raise StopIteration
        item = next(self._items)
        self._delivered = self._subscription.feed.position
        return item

    def throw(self, *exception: Any) -> T:
        self.close()
        return self._items.throw(*exception)

    def close(self) -> None:
        """Ends the stream, and with it a loop that is waiting for the next item."""
        self._subscription.link.stop()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class AsyncStream(BaseStream, AsyncIterator[T]):
    """One task reads it; any task may close it. A read that is cancelled, as by a timeout, loses nothing."""

    _pending: "asyncio.Task[T] | None" = None

    def __init__(self, subscription: Subscription) -> None:
        super().__init__(subscription)
        self.starting = asyncio.get_running_loop().create_task(subscription.feed.start())
        self._items: AsyncIterator[T] = subscription.items()

    async def __anext__(self) -> T:
        if not self.starting.done():
            await asyncio.wait([self.starting])
        if self.closed:
            raise StopAsyncIteration
        reading = self._pending = self._pending or asyncio.create_task(blocking.next_of(self._items))
        await asyncio.wait([reading])
        if self.closed:
            raise StopAsyncIteration
        if self._pending is not reading:
            raise RuntimeError("another task is reading this stream")
        self._pending = None
        item = reading.result()
        self._delivered = self._subscription.feed.position
        return item

    async def aclose(self) -> None:
        """Ends the stream, and with it a loop that is waiting for the next item."""
        self._subscription.link.stop()
        tasks = [task for task in (self.starting, self._pending) if task and task.cancel()]
        await asyncio.gather(*tasks, return_exceptions=True)

    close = aclose

    async def __aenter__(self) -> Self:
        await asyncio.wait([self.starting])
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    def __del__(self) -> None:
        # The read that a cancelled task left behind would keep the socket open.
        if self._pending and not self._pending.get_loop().is_closed():
            self._pending.cancel()
