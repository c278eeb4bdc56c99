"""The event loop on which the blocking client's WebSockets live, in one thread per process.

Only this thread touches their sockets. It also answers the gateway's pings while the program is not reading.
"""

import asyncio
import os
import socket
import threading
from collections.abc import Coroutine
from concurrent.futures import Future
from typing import Any, TypeVar

T = TypeVar("T")


class Loop(asyncio.SelectorEventLoop):
    async def getaddrinfo(self, *arguments: Any, **options: Any) -> Any:
        # asyncio's thread pool refuses work once the main thread has ended, while other threads may still reconnect.
        addresses = Future[Any]()
        addresses.set_running_or_notify_cancel()

        def resolve() -> None:
            try:
                addresses.set_result(socket.getaddrinfo(*arguments, **options))
            except Exception as error:
                addresses.set_exception(error)

        threading.Thread(target=resolve, name="unidatum-resolver", daemon=True).start()
        return await asyncio.wrap_future(addresses)


_loop: Loop | None = None
_lock = threading.RLock()


def start(coroutine: Coroutine[Any, Any, T]) -> Future[T]:
    global _loop
    with _lock:
        if _loop is None:
            loop = Loop()
            threading.Thread(target=loop.run_forever, name="unidatum-streams", daemon=True).start()
            _loop = loop
    return asyncio.run_coroutine_threadsafe(coroutine, _loop)


def run(coroutine: Coroutine[Any, Any, T]) -> T:
    """Waits for the result. An interruption, such as Ctrl-C, cancels the coroutine."""
    future = start(coroutine)
    try:
        return future.result()
    finally:
        future.cancel()


def owns(loop: asyncio.AbstractEventLoop) -> bool:
    """False in a forked child for its parent's loop."""
    return loop is _loop


def _after_fork() -> None:
    global _loop, _lock
    _loop, _lock = None, threading.RLock()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)
