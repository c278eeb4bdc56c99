"""What a stream asks for on each connection, and what it makes of the messages."""

import time
from collections.abc import AsyncIterator, Callable
from datetime import datetime, timedelta
from typing import Any

from .base_session import BaseSession

Message = dict[str, Any]


class Feed:
    """Passes a channel's messages on as they are."""

    opened_at: datetime
    """When the stream was opened, by the exchange's clock. It is known from the first welcome on."""

    def __init__(self, session: BaseSession, channel: str, **parameters: object) -> None:
        self.session, self.channel, self.parameters = session, channel, parameters
        self.origin: str | None = None
        """The position at which the stream began, if its channel has positions."""
        self.position: str | None = None
        """The position after the item that was yielded last."""
        self.is_wanted: Callable[[], bool] = lambda: True
        self._opened = time.monotonic()

    async def start(self) -> None:
        """Fixes the starting point. It does not fail: errors are raised when the stream is read."""

    def greet(self, welcome: Message) -> list[Message]:
        """Returns the messages to send on a new connection."""
        self.opened_at = datetime.fromisoformat(welcome["time"]) - timedelta(seconds=time.monotonic() - self._opened)
        return [{"type": "subscribe", "channel": self.channel, **self.parameters}]

    def accepts(self, message: Message) -> bool:
        return message.get("channel") == self.channel and message["type"] != "subscribed"

    async def read(self, message: Message) -> AsyncIterator[Any]:
        yield message

    def authentication(self, welcome: Message) -> Message:
        if not self.session.key:
            return {"type": "auth"} | ({"account": self.session.test_account} if self.session.test_account else {})
        # The exchange's own time is right whatever this computer's clock says.
        now = round(datetime.fromisoformat(welcome["time"]).timestamp() * 1000)
        signature = self.session.sign(f"{now}\nAUTH\n{welcome['connection_id']}\n")
        return {"type": "auth", "api_key": self.session.key, "timestamp": now, "signature": signature}
