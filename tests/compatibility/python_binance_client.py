"""python-binance: places, finds, replaces and cancels, hears of its fills, follows the book."""

import asyncio
import time
from decimal import Decimal

from binance import AsyncClient, BinanceSocketManager
from binance.exceptions import BinanceAPIException
from binance.ws.depthcache import DepthCacheManager
from settings import KEY, OTHER_KEY, OTHER_SECRET, SECRET, assert_here, shown

SYMBOL = "DECUSD"

# The manual's lines set the addresses on these classes.
exec(shown("python-binance"))
for known in BaseClient, BinanceSocketManager:  # noqa: F821
    assert_here({name: address for name, address in vars(known).items() if name.endswith("_URL")})


async def same_book(client, cache):
    """The book that is followed equals the one that REST tells, at the same number."""
    for _ in range(100):
        followed = await asyncio.wait_for(cache.recv(), 20)
        asked = await client.get_order_book(symbol=SYMBOL, limit=1000)
        if followed.update_time is not None and cache._last_update_id == asked["lastUpdateId"]:
            assert followed.get_bids() == [[float(p), float(q)] for p, q in asked["bids"]]
            assert followed.get_asks() == [[float(p), float(q)] for p, q in asked["asks"]]
            return
    raise AssertionError("the two books never had the same number")


async def trade(client, other):
    for account in client, other:
        for left in await account.get_open_orders(symbol=SYMBOL):
            await account.cancel_order(symbol=SYMBOL, orderId=left["orderId"])
    price = round(50 + time.time() % 20, 2)
    sockets = BinanceSocketManager(client)
    async with sockets.user_socket() as events, DepthCacheManager(client, SYMBOL, limit=1000, ws_interval=100) as cache:
        order = await client.order_limit_buy(symbol=SYMBOL, quantity=3, price=str(price))
        assert (await client.get_order(symbol=SYMBOL, orderId=order["orderId"]))["status"] == "NEW"
        replaced = await client.cancel_replace_order(
            symbol=SYMBOL,
            side="BUY",
            type="LIMIT",
            timeInForce="GTC",
            quantity=2,
            price=str(price),
            cancelReplaceMode="STOP_ON_FAILURE",
            cancelOrderId=order["orderId"],
        )
        order = replaced["newOrderResponse"]
        await other.order_limit_sell(symbol=SYMBOL, quantity=1, price=str(price))
        while True:
            event = await asyncio.wait_for(events.recv(), 20)
            if event["e"] == "executionReport" and event["x"] == "TRADE":
                break
        assert event["i"] == order["orderId"] and float(event["l"]) == 1, event
        await same_book(client, cache)
    await client.cancel_order(symbol=SYMBOL, orderId=order["orderId"])
    try:
        await client.cancel_order(symbol=SYMBOL, orderId=order["orderId"])
        raise AssertionError("an order was cancelled twice")
    except BinanceAPIException as refused:
        assert refused.code == -2011, refused
    assert (await client.get_my_trades(symbol=SYMBOL))[-1]["orderId"] == order["orderId"]


async def download(client):
    """The past, as programs fetch it: candles and trades, page by page, have the same volume."""
    start = f"{int((time.time() - 600) * 1000)}"
    candles = await client.get_historical_klines(SYMBOL, "1s", start)
    trades = [trade async for trade in client.aggregate_trade_iter(SYMBOL, start_str=start)]
    assert len(candles) > 1 and len(trades) > 0, (candles, trades)
    since = candles[0][0]
    volume = sum(Decimal(trade["q"]) for trade in trades if trade["T"] >= since)
    assert sum(Decimal(candle[5]) for candle in candles) == volume, (candles, trades)


async def main():
    client = await AsyncClient.create(KEY, SECRET)
    other = await AsyncClient.create(OTHER_KEY, OTHER_SECRET)
    try:
        await trade(client, other)
        await download(client)
    finally:
        await client.close_connection()
        await other.close_connection()
    print("ok python-binance")


asyncio.run(main())
