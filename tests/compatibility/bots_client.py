"""The example bots of clients/bots, in Python and in TypeScript: each trades, and leaves no order behind."""

import os
import pathlib
import signal
import subprocess
import sys
import time

BOTS = pathlib.Path(__file__).resolve().parents[2] / "clients" / "bots"
SYMBOL = "BTC/USD"
PATH = "BTC-USD"
sys.path.insert(0, str(BOTS / "python"))
os.environ["EXCHANGE_URL"] = os.environ["EXCHANGE_REST"]

from bot import Session  # noqa: E402


def trader(key, secret):
    return Session(key=os.environ[key], secret=os.environ[secret])


def until(what, condition, seconds=40):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, f"never came: {what}"
        time.sleep(0.2)


class Bot:
    """A bot that runs for the first account."""

    def __init__(self, command, owner):
        self.command, self.owner = command, owner

    def __enter__(self):
        environment = os.environ | {"EXCHANGE_KEY": self.owner.key, "EXCHANGE_SECRET": os.environ["CLIENT_SECRET"]}
        self.process = subprocess.Popen(self.command, env=environment, stdout=subprocess.PIPE, text=True)
        return self

    def open_orders(self, side):
        orders = self.owner.request("GET", f"/api/v1/orders?status=open&symbol={PATH}")["orders"]
        return sorted(float(order["price"]) for order in orders if order["side"] == side)

    def __exit__(self, kind, *_):
        self.process.send_signal(signal.SIGTERM)
        output = self.process.communicate(timeout=30)[0]
        if kind is not None:
            print(output)
            return
        assert self.process.returncode == 0, output
        assert not self.open_orders("buy") and not self.open_orders("sell"), "orders were left behind"


def order(exchange, side, quantity, price):
    fields = {"symbol": SYMBOL, "side": side, "type": "limit", "quantity": str(quantity), "price": str(price)}
    return exchange.request("POST", "/api/v1/orders", fields)


def make_a_market(run, owner, other):
    order(other, "buy", 1, 49_000)
    order(other, "sell", 1, 51_000)
    with Bot(run("market_maker", SYMBOL, "0.01"), owner) as bot:
        until("quotes on both sides", lambda: bot.open_orders("buy") and bot.open_orders("sell"))
        bid, ask = bot.open_orders("buy")[0], bot.open_orders("sell")[0]
        assert 49_000 < bid < 50_000 < ask < 51_000, (bid, ask)
        assert order(other, "buy", 0.01, ask)["status"] == "filled"
        until("another quote", lambda: bot.open_orders("sell") and bot.open_orders("buy"))
    other.request("DELETE", f"/api/v1/orders?symbol={PATH}")


def trade_a_grid(run, owner, other):
    with Bot(run("grid", SYMBOL, "0.01", "40000", "60000", "5"), owner) as bot:
        until("the grid", lambda: len(bot.open_orders("buy") + bot.open_orders("sell")) == 4)
        highest = bot.open_orders("buy")[-1]
        order(other, "sell", 0.01, highest)
        until("the sale one level higher", lambda: highest + 5_000 in bot.open_orders("sell"))


def follow_candles(run, owner, other):
    """The price rises and falls again; there is somebody to trade with all the time."""
    before = owner.request("GET", f"/api/v1/account/fills?symbol={PATH}&limit=1")["fills"]
    last = before[0]["trade_id"] if before else "0"
    with Bot(run("candle_follower", SYMBOL, "0.02", "1s"), owner):
        traded = []
        for price in list(range(50_000, 50_014)) + list(range(50_014, 49_990, -1)):
            other.request("DELETE", f"/api/v1/orders?symbol={PATH}")
            order(other, "sell", 0.03, price)
            order(owner, "buy", 0.01, price)
            other.request("PUT", f"/api/v1/quotes/{PATH}", {"bids": [[price - 1, 1]], "asks": []})
            time.sleep(1)
            fills = owner.request("GET", f"/api/v1/account/fills?symbol={PATH}&after={last}")["fills"]
            traded = [fill["side"] for fill in fills if fill["quantity"] == "0.02"]
            if len(traded) == 2:
                break
        assert traded == ["buy", "sell"], traded
    other.request("DELETE", f"/api/v1/quotes/{PATH}")
    other.request("DELETE", f"/api/v1/orders?symbol={PATH}")


def main():
    compiled = pathlib.Path(sys.argv[1])
    owner, other = trader("CLIENT_KEY", "CLIENT_SECRET"), trader("OTHER_KEY", "OTHER_SECRET")
    languages = {
        "Python": lambda name, *words: [sys.executable, BOTS / "python" / f"{name}.py", *words],
        "TypeScript": lambda name, *words: ["node", compiled / f"{name.replace('_', '-')}.js", *words],
    }
    for language, run in languages.items():
        for exchange in owner, other:
            exchange.request("DELETE", f"/api/v1/orders?symbol={PATH}")
        make_a_market(run, owner, other)
        trade_a_grid(run, owner, other)
        follow_candles(run, owner, other)
        print("ok clients/bots,", language)


main()
