"""nautilus_trader: a live node starts, places an order, cancels it, and buys what another account offers."""

import hmac
import json
import time
from decimal import Decimal
from urllib.parse import urlencode
from urllib.request import Request, urlopen

from nautilus_trader.adapters.binance import BINANCE, BinanceLiveDataClientFactory, BinanceLiveExecClientFactory
from nautilus_trader.config import LoggingConfig, TradingNodeConfig
from nautilus_trader.live.node import TradingNode
from nautilus_trader.model.enums import OrderSide
from nautilus_trader.model.identifiers import InstrumentId, TraderId
from nautilus_trader.trading.strategy import Strategy
from settings import OTHER_KEY, OTHER_SECRET, REST, shown

INSTRUMENT = InstrumentId.from_str(f"ETHUSD.{BINANCE}")
SECONDS = 90


class Trader(Strategy):
    """Notes what becomes of its orders, and ends the node after the second."""

    def __init__(self):
        super().__init__()
        self.seen = []

    def on_start(self):
        self.subscribe_order_book_deltas(INSTRUMENT)
        self.subscribe_trade_ticks(INSTRUMENT)
        self.clock.set_time_alert_ns("end", self.clock.timestamp_ns() + SECONDS * 10**9, lambda event: self.end())
        self.buy(1_500)

    def buy(self, price):
        instrument = self.cache.instrument(INSTRUMENT)
        self.submit_order(
            self.order_factory.limit(
                INSTRUMENT, OrderSide.BUY, instrument.make_qty(Decimal("0.1")), instrument.make_price(price)
            )
        )

    def on_order_accepted(self, event):
        self.seen.append("accepted")
        order = self.cache.order(event.client_order_id)
        if order.price == 1_500:
            self.cancel_order(order)

    def on_order_canceled(self, event):
        self.seen.append("canceled")
        self.buy(2_000)

    def on_order_filled(self, event):
        self.seen.append("filled")
        self.end()

    def end(self):
        self.shutdown_system("done")


def as_other(method, operation, **parameters):
    """Sends a signed request for the other account."""
    query = urlencode({"symbol": "ETHUSD", **parameters, "timestamp": time.time_ns() // 10**6})
    signature = hmac.new(OTHER_SECRET.encode(), query.encode(), "sha256").hexdigest()
    url = f"{REST}/api/v3/{operation}?{query}&signature={signature}"
    with urlopen(Request(url, headers={"X-MBX-APIKEY": OTHER_KEY}, method=method), timeout=20) as response:
        return json.load(response)


def cancel_offers():
    if as_other("GET", "openOrders"):
        as_other("DELETE", "openOrders")


def main():
    names = {}
    exec(shown("nautilus_trader"), names)
    node = TradingNode(
        TradingNodeConfig(
            trader_id=TraderId("TESTER-001"),
            logging=LoggingConfig(log_level="WARNING"),
            data_clients={BINANCE: names["data"]},
            exec_clients={BINANCE: names["execution"]},
            timeout_post_stop=1.0,
        )
    )
    trader = Trader()
    node.trader.add_strategy(trader)
    node.add_data_client_factory(BINANCE, BinanceLiveDataClientFactory)
    node.add_exec_client_factory(BINANCE, BinanceLiveExecClientFactory)
    node.build()

    cancel_offers()
    as_other("POST", "order", side="SELL", type="LIMIT", timeInForce="GTC", quantity="0.1", price="2000")
    try:
        node.run(raise_exception=True)
    finally:
        node.dispose()
        cancel_offers()
    assert trader.seen == ["accepted", "canceled", "accepted", "filled"], trader.seen
    print("ok nautilus_trader")


main()
