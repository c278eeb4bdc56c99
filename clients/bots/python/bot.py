"""What the bots share: the SDK's session, and a loop that ends cleanly."""

import signal
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

# The SDK's session runs from its sources, so the examples need no installation. An installed SDK comes first.
sys.path.append(str(Path(__file__).resolve().parents[2] / "python" / "src"))

from unidatum.errors import ExchangeError as ExchangeError
from unidatum.session import Session as Session

Json = dict[str, Any]


def market_of(exchange: Session, symbol: str) -> Json:
    """A market's present terms. Its tick and lot can change, and it can be delisted."""
    for market in exchange.request("GET", "/api/v1/market/symbols")["symbols"]:
        if market["symbol"] == symbol:
            return dict(market)
    sys.exit(f"there is no market {symbol}")


def balance(exchange: Session, asset: str) -> float:
    balances = exchange.request("GET", "/api/v1/account/balance")["balances"]
    return next((float(one["total"]) for one in balances if one["asset"] == asset), 0.0)


def rounds(seconds: float) -> Iterator[None]:
    """Goes on until somebody ends the program, by Ctrl-C or by a signal."""
    ended: list[bool] = []
    for number in signal.SIGINT, signal.SIGTERM:
        signal.signal(number, lambda *_: ended.append(True))
    while not ended:
        yield
        for _ in range(int(seconds * 10)):
            if not ended:
                time.sleep(0.1)


def rounded(value: float, step: str) -> str:
    """The multiple of a tick or lot next to a value, as text."""
    decimals = max(0, len(step.rstrip("0").partition(".")[2]))
    return f"{round(value / float(step)) * float(step):.{decimals}f}"
