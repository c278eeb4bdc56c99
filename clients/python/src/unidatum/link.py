"""A subscription's current WebSocket, with blocking I/O or with asyncio's."""

import asyncio
import contextlib
import ssl
import threading
from abc import ABC, abstractmethod
from collections import deque
from typing import Any

from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed

from . import background
from .base_session import BaseSession
from .dialer import HEAD_START_SECONDS

# Three heartbeats.
SILENCE_SECONDS = 45


class Link(ABC):
    """Its methods raise OSError or WebSocketException when the connection fails."""

    def __init__(self, session: BaseSession) -> None:
        self.stopped = threading.Event()
        self._socket: ClientConnection | None = None
        self._url = "ws" + session.url[len("http") :] + "/api/v1/websocket"
        self._options: dict[str, Any] = {
            "open_timeout": session.timeout,
            "close_timeout": 1,
            "max_size": 4 << 20,
            "proxy": session.proxy,
        }

    @abstractmethod
    async def connect(self) -> None: ...

    @abstractmethod
    async def send(self, text: str) -> None: ...

    @abstractmethod
    async def receive(self) -> str | bytes: ...

    @abstractmethod
    async def sleep(self, seconds: float) -> None: ...

    @abstractmethod
    def disconnect(self) -> None: ...

    def stop(self) -> None:
        self.stopped.set()
        self.disconnect()

    async def _connect(self, **options: Any) -> ClientConnection:
        # Other event loops, such as uvloop's, do not take this argument.
        if isinstance(asyncio.get_running_loop(), asyncio.BaseEventLoop):
            options["happy_eyeballs_delay"] = HEAD_START_SECONDS
        return await connect(self._url, **self._options, **options)


class BlockingLink(Link):
    """Another thread may stop it.

    It does not use websockets.sync, which reads a TLS socket in one thread while it writes in another. OpenSSL does
    not allow that: a request that is written while a session ticket is being read can be lost.
    """

    _unread: deque[str | bytes]

    async def connect(self) -> None:
        # Loading the trusted certificates takes long, and would hold up the other streams in the background thread.
        tls = {"ssl": ssl.create_default_context()} if self._url.startswith("wss:") else {}
        self._unread = deque()
        self._socket = background.run(self._connect(**tls))

    async def send(self, text: str) -> None:
        background.run(self._open_socket().send(text))

    async def receive(self) -> str | bytes:
        socket = self._open_socket()
        if not self._unread:
            # Changing threads costs more than a message does.
            self._unread.extend(background.run(_next_messages(socket)))
        return self._unread.popleft()

    async def sleep(self, seconds: float) -> None:
        self.stopped.wait(seconds)

    def disconnect(self) -> None:
        socket, self._socket = self._socket, None
        # A forked child must leave its parent's socket alone.
        if socket and background.owns(socket.loop):
            # An abort would not reach the gateway while a forked child has the descriptor too.
            background.start(socket.close())

    def _open_socket(self) -> ClientConnection:
        socket = self._socket
        if not socket or self.stopped.is_set() or not background.owns(socket.loop):
            raise ConnectionError("not connected")
        return socket


class AsyncLink(Link):
    async def connect(self) -> None:
        self._socket = await self._connect()

    async def send(self, text: str) -> None:
        await self._open_socket().send(text)

    async def receive(self) -> str | bytes:
        return await _next_message(self._open_socket())

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    def disconnect(self) -> None:
        socket, self._socket = self._socket, None
        if socket and not socket.loop.is_closed():
            socket.transport.abort()

    def _open_socket(self) -> ClientConnection:
        if not self._socket:
            raise ConnectionError("not connected")
        return self._socket


async def _next_message(socket: ClientConnection) -> str | bytes:
    async with asyncio.timeout(SILENCE_SECONDS):
        return await socket.recv()


async def _next_messages(socket: ClientConnection) -> list[str | bytes]:
    """Waits for one message, and adds those that have already arrived. The next call reports a closed socket."""
    messages = [await _next_message(socket)]
    with contextlib.suppress(TimeoutError, ConnectionClosed):
        async with asyncio.timeout(0):
            while True:
                messages.append(await socket.recv())
    return messages
