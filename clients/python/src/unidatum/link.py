"""A subscription's current WebSocket, with blocking I/O or with asyncio's."""

import asyncio
import os
import threading
from abc import ABC, abstractmethod
from contextlib import ExitStack
from typing import Any

from websockets.asyncio import client as asyncio_client
from websockets.sync import client as sync_client
from websockets.uri import parse_uri

from .base_session import BaseSession
from .dialer import HEAD_START_SECONDS, dial

# Three heartbeats.
SILENCE_SECONDS = 45


class Link(ABC):
    """Its methods raise OSError or WebSocketException when the connection fails."""

    def __init__(self, session: BaseSession) -> None:
        self.stopped = threading.Event()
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


class BlockingLink(Link):
    """Another thread may stop it."""

    _socket: sync_client.ClientConnection | None = None
    _process = 0

    async def connect(self) -> None:
        address = parse_uri(self._url)
        tcp = None if self._options["proxy"] else dial(address.host, address.port, self._options["open_timeout"])
        if tcp:
            tcp.settimeout(None)
        try:
            # Later versions of websockets connect only as a context manager; disconnect() closes the socket.
            self._socket = ExitStack().enter_context(sync_client.connect(self._url, sock=tcp, **self._options))
        except ValueError:
            # This is how websockets reports a redirect, which it can follow only on a socket of its own.
            self._socket = ExitStack().enter_context(sync_client.connect(self._url, **self._options))
        self._process = os.getpid()

    async def send(self, text: str) -> None:
        self._open_socket().send(text)

    async def receive(self) -> str | bytes:
        return self._open_socket().recv(SILENCE_SECONDS)

    async def sleep(self, seconds: float) -> None:
        self.stopped.wait(seconds)

    def disconnect(self) -> None:
        socket = self._socket
        # A forked child must leave its parent's socket alone.
        if socket and self._process == os.getpid():
            self._socket = None
            socket.close()

    def _open_socket(self) -> sync_client.ClientConnection:
        socket = self._socket
        if not socket or self.stopped.is_set() or self._process != os.getpid():
            raise ConnectionError("not connected")
        return socket


class AsyncLink(Link):
    _socket: asyncio_client.ClientConnection | None = None

    async def connect(self) -> None:
        options = dict(self._options)
        # Other event loops, such as uvloop's, do not take this argument.
        if isinstance(asyncio.get_running_loop(), asyncio.BaseEventLoop):
            options["happy_eyeballs_delay"] = HEAD_START_SECONDS
        self._socket = await asyncio_client.connect(self._url, **options)

    async def send(self, text: str) -> None:
        await self._open_socket().send(text)

    async def receive(self) -> str | bytes:
        async with asyncio.timeout(SILENCE_SECONDS):
            return await self._open_socket().recv()

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    def disconnect(self) -> None:
        socket, self._socket = self._socket, None
        if socket and not socket.loop.is_closed():
            socket.transport.abort()

    def _open_socket(self) -> asyncio_client.ClientConnection:
        if not self._socket:
            raise ConnectionError("not connected")
        return self._socket
