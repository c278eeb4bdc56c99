"""ccxt in Python: places, finds, replaces and cancels, hears of its fills, follows the book."""

import asyncio
import time

import ccxt.pro as ccxt
from settings import OTHER_KEY, OTHER_SECRET, assert_here, ccxt_settings

SYMBOL = "DEC/USD"


async def same_book(client):
    """The book that is followed equals the one that REST tells, at the same number."""
    for _ in range(100):
        followed = await asyncio.wait_for(client.watch_order_book(SYMBOL), 20)
        asked = await client.fetch_order_book(SYMBOL, 1000)
        if followed["nonce"] == asked["nonce"]:
            assert [list(level) for level in followed["bids"]] == asked["bids"], (followed["bids"], asked["bids"])
            assert [list(level) for level in followed["asks"]] == asked["asks"], (followed["asks"], asked["asks"])
            return
    raise AssertionError("the two books never had the same number")


async def trade_as_octobot(client, other):
    """OctoBot gives market orders a price, too: ccxt then sells for an amount of the quote asset."""
    # Both quotes are better than the clients' other prices, so that the reference price refuses neither order.
    await other.create_order(SYMBOL, "limit", "buy", 5, 145)
    sold = await client.create_order(SYMBOL, "market", "sell", 2, price=145, params={})
    assert sold["status"] == "closed" and sold["filled"] == 2, sold
    await other.cancel_all_orders(SYMBOL)
    await other.create_order(SYMBOL, "limit", "sell", 5, 46)
    bought = await client.create_order(SYMBOL, "market", "buy", 2, price=46, params={})
    # The fee is paid of the same amount.
    assert bought["status"] == "closed" and 1.9 < bought["filled"] <= 2, bought
    await other.cancel_all_orders(SYMBOL)


async def trade(client, other):
    assert_here(client.urls["api"])
    await client.load_markets()
    await other.load_markets()
    for exchange in client, other:
        for left in await exchange.fetch_open_orders(SYMBOL):
            await exchange.cancel_order(left["id"], SYMBOL)
    assert client.markets[SYMBOL]["limits"]["cost"]["min"] > 0
    base = round(50 + time.time() % 20, 2)
    book = asyncio.create_task(same_book(client))
    fills = asyncio.create_task(client.watch_my_trades(SYMBOL))
    await asyncio.sleep(1)

    order = await client.create_order(SYMBOL, "limit", "buy", 3, base, {"clientOrderId": f"c{time.time_ns()}"})
    assert (await client.fetch_order(order["id"], SYMBOL))["status"] == "open"
    order = await client.edit_order(order["id"], SYMBOL, "limit", "buy", 2, base + 0.01)
    await other.create_order(SYMBOL, "limit", "sell", 1, base + 0.01)

    heard = await asyncio.wait_for(fills, 20)
    assert heard[-1]["order"] == order["id"] and heard[-1]["amount"] == 1, heard
    await book
    assert [known["id"] for known in await client.fetch_open_orders(SYMBOL)] == [order["id"]]
    await client.cancel_order(order["id"], SYMBOL)
    try:
        await client.cancel_order(order["id"], SYMBOL)
        raise AssertionError("an order was cancelled twice")
    except ccxt.OrderNotFound:
        pass
    assert (await client.fetch_my_trades(SYMBOL))[-1]["order"] == order["id"]
    assert (await client.fetch_ohlcv(SYMBOL, "1m", limit=5))[-1][5] > 0
    assert (await client.fetch_balance())["USD"]["total"] > 0
    assert SYMBOL in await client.watch_tickers()
    await trade_as_octobot(client, other)


async def main():
    client, other = ccxt.binance(ccxt_settings()), ccxt.binance(ccxt_settings(OTHER_KEY, OTHER_SECRET))
    try:
        await trade(client, other)
    finally:
        await client.close()
        await other.close()
    print("ok ccxt", ccxt.__version__, "(Python)")


asyncio.run(main())
