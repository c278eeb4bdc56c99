"""The house market maker, with a second exchange of ours as its other venue. After each fault the money is counted."""

import contextlib
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import threading
import time
from decimal import Decimal

import ccxt
import settings
from second_exchange import SecondExchange
from unidatum import Client

CLIENTS = pathlib.Path(__file__).resolve().parents[2] / "clients"
SYMBOL = "DEC/USD"
MAX_AGE = 10
sys.path.append(str(CLIENTS / "python" / "tests"))

from relay import Relay  # noqa: E402


def until(what, condition, seconds=90):
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, f"never came: {what}"
        time.sleep(0.3)


def totals(client):
    return {one["asset"]: Decimal(one["total"]) for one in client.get_balance()["balances"]}


class Trial:
    def __init__(self, folder, venue):
        self.folder, self.venue, self.process = folder, venue, None
        self.house = Client(settings.REST, settings.KEY, settings.SECRET)
        self.customer = Client(settings.REST, settings.OTHER_KEY, settings.OTHER_SECRET)
        self.key = venue.new_key("1001")
        self.hedger, self.crowd = Client(venue.url, *self.key), Client(venue.url, test_account="1002")
        self.to_here, self.to_venue = Relay(settings.REST), Relay(venue.url)
        addresses = json.dumps(settings.ccxt_settings())
        addresses = addresses.replace(settings.REST, "VENUE").replace(settings.WEBSOCKET, "VENUE")
        addresses = addresses.replace("VENUE", self.to_venue.url)
        known = {name: value for name, value in json.loads(addresses).items() if name in ("urls", "options")}
        settings.assert_here(ccxt.binance(known).urls["api"], self.to_venue.url)
        # So that it is not ccxt's timeout that keeps old prices out.
        (folder / "venue.json").write_text(json.dumps(known | {"timeout": 120_000}))
        for one in self.house, self.customer:
            one.cancel_orders(symbol=SYMBOL)
        self.before = totals(self.house), totals(self.hedger)

    def start(self):
        options = f"--size 1 --levels 2 --max-inventory 4 --max-loss 5 --max-age {MAX_AGE} --hedge-expiry 25".split()
        command = [sys.executable, CLIENTS / "bots" / "python" / "house_maker.py", SYMBOL, "binance", *options]
        environment = {"EXCHANGE_URL": self.to_here.url, "EXCHANGE_KEY": settings.KEY}
        environment |= {"EXCHANGE_SECRET": settings.SECRET, "VENUE_KEY": self.key[0], "VENUE_SECRET": self.key[1]}
        command += ["--venue-settings", "venue.json"]
        self.process = subprocess.Popen(command, cwd=self.folder, env=os.environ | environment)

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def move_prices(self, middle):
        bids, asks = ([(middle + sign * Decimal(away), 50) for away in ("0.05", "0.1")] for sign in (-1, 1))
        self.crowd.replace_quotes(SYMBOL, bids=bids, asks=asks)

    def quotes(self, side=None):
        orders = self.house.list_orders(symbol=SYMBOL, status="open")["orders"]
        return sorted((Decimal(o["price"]), Decimal(o["quantity"])) for o in orders if side in (None, o["side"]))

    def trade(self, side, quantity):
        """A customer trades with the house, as soon as it quotes that much."""

        def has_traded():
            terms = {"type": "limit", "price": 105 if side == "buy" else 95, "time_in_force": "FOK"}
            return self.customer.place_order(symbol=SYMBOL, side=side, quantity=quantity, **terms)["status"] == "filled"

        until("a quote to trade with", has_traded)

    def count_money(self, inventory, hedges):
        """Waits until all is hedged. Returns the profit over both venues, which must be what the house thinks."""

        def state():
            return json.loads((self.folder / "house-DEC-USD.json").read_text())

        until("the hedge", lambda: [Decimal(state()[name]) for name in ("inventory", "unhedged")] == [inventory, 0])
        here, there = (
            {asset: total - before[asset] for asset, total in totals(client).items()}
            for client, before in zip((self.house, self.hedger), self.before, strict=True)
        )
        assert (here["DEC"], there["DEC"]) == (inventory, -inventory), (here, there)
        assert here["USD"] + there["USD"] == Decimal(state()["cash"]), (here, there, state())
        assert len(list(self.hedger.iter_orders(symbol=SYMBOL))) == hedges
        return here["USD"] + there["USD"]

    def die_while_hedging(self, does_order_arrive):
        sent, died = threading.Event(), threading.Event()

        def die():
            self.kill()
            died.set()
            return False

        def passes_request(data):
            if data.startswith(b"POST /api/v3/order"):
                sent.set()
                return does_order_arrive or die()
            return True

        self.to_venue.passes_request = passes_request
        self.to_venue.passes_response = lambda _: not sent.is_set() or die()
        self.trade("buy", "0.5")
        until("the hedge is sent", died.is_set)
        self.to_venue.passes_request = self.to_venue.passes_response = lambda _: True

    def delay_prices(self):
        """The venue's book arrives when it is too old. Returns the prices that the house quotes next."""
        held_at, released = [], threading.Event()

        def hold(data):
            if b'"bids"' in data and not held_at:
                held_at.append(time.monotonic())
                released.wait()
            return True

        self.to_venue.passes_response = hold
        until("no quotes", lambda: held_at and not self.quotes())
        until("the book is too old", lambda: time.monotonic() > held_at[0] + MAX_AGE)
        earlier = {order["order_id"] for order in self.house.iter_orders(symbol=SYMBOL)}
        self.move_prices(101)
        released.set()
        until("quotes", self.quotes)
        return {Decimal(o["price"]) for o in self.house.iter_orders(symbol=SYMBOL) if o["order_id"] not in earlier}

    def run(self):
        self.move_prices(100)
        started = time.monotonic()
        self.start()
        mirror = [(Decimal(price), 1) for price in ("99.4005", "99.4502", "100.5503", "100.6005")]
        until("the venue's book with a margin", lambda: self.quotes() == mirror, 60)
        print(f"a two-sided book after {time.monotonic() - started:.0f} s", flush=True)

        print("the other venue does not answer, then with old prices", flush=True)
        assert self.delay_prices().isdisjoint(price for price, _ in mirror)
        self.move_prices(100)
        until("the venue's book again", lambda: self.quotes() == mirror)
        self.trade("sell", "1")
        assert self.count_money(1, hedges=1) > 0

        print("the house dies when its hedge has traded, and when its hedge is lost on the way", flush=True)
        self.die_while_hedging(does_order_arrive=True)
        self.start()
        self.count_money(Decimal("0.5"), hedges=2)
        self.die_while_hedging(does_order_arrive=False)
        until("the dead-man timer", lambda: not self.quotes())
        self.start()
        self.count_money(0, hedges=3)

        print("the inventory limit", flush=True)
        self.trade("sell", "2")
        until("half of what is left", lambda: self.quotes("buy") == [mirror[1]])
        self.count_money(2, hedges=4)

        print("this exchange does not answer", flush=True)
        self.to_here.passes_request = lambda _: False
        until("no quotes", lambda: not self.quotes())
        self.to_here.passes_request = lambda _: True
        until("quotes", self.quotes)

        print("the other venue is killed before a fill is hedged", flush=True)
        killed = threading.Event()

        def kill_at_the_hedge(data):
            if data.startswith(b"POST /api/v3/order") and not killed.is_set():
                self.venue.kill()
                killed.set()
            return True

        self.to_venue.passes_request = kill_at_the_hedge
        self.trade("buy", "1")
        until("no quotes", lambda: killed.is_set() and not self.quotes())
        self.venue.start()
        assert self.count_money(1, hedges=5) > 0

        print("the price rises before a fill is hedged: the loss limit", flush=True)
        self.die_while_hedging(does_order_arrive=False)
        self.move_prices(120)
        self.start()
        assert self.process.wait(120) == 1
        assert self.count_money(Decimal("0.5"), hedges=6) < -5
        assert not self.quotes()


with tempfile.TemporaryDirectory() as name, contextlib.closing(SecondExchange(pathlib.Path(name))) as second:
    second.start()
    trial = Trial(pathlib.Path(name), second)
    try:
        trial.run()
    finally:
        trial.kill()
        trial.house.cancel_all_after(timeout_ms=0)
        trial.house.cancel_orders(symbol=SYMBOL)
print("ok clients/bots, the house market maker")
