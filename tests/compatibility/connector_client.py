"""The official connector for Python: orders over its WebSocket API, with their fills, and a market's trades."""

import asyncio
import time

from settings import OTHER_KEY, OTHER_SECRET, shown

SYMBOL = "DECUSD"
TITLE = "Official connector for Python: binance-sdk-spot"


def connect(*key):
    """The client that the manual's lines make."""
    names = {}
    exec(shown(TITLE, *key), names)
    return names["client"]


def placed(response):
    answer = response.data()
    assert not isinstance(answer, dict), answer
    return answer.result


async def until(condition):
    async with asyncio.timeout(20):
        while not condition():
            await asyncio.sleep(0.05)


async def main():
    client, other = connect(), connect(OTHER_KEY, OTHER_SECRET)
    api = await client.websocket_api.create_connection()
    streams = await client.websocket_streams.create_connection()
    try:
        events, trades = [], []
        subscription = await api.user_data_stream_subscribe_signature()
        subscription.stream.on("message", events.append)
        stream = await streams.trade(symbol=SYMBOL.lower())
        stream.on("message", trades.append)

        price = round(50 + time.time() % 20, 2)
        order = {"symbol": SYMBOL, "type": "LIMIT", "time_in_force": "GTC", "price": price}
        bought = placed(await api.order_place(side="BUY", quantity=2, **order))
        other.rest_api.new_order(side="SELL", quantity=1, **order)
        await until(lambda: trades and any("TRADE" in str(event) for event in events))
        canceled = placed(await api.order_cancel(symbol=SYMBOL, order_id=bought.order_id))
        assert canceled.status == "CANCELED" and float(canceled.executed_qty) == 1, canceled
    finally:
        await api.close_connection(close_session=True)
        await streams.close_connection(close_session=True)
    print("ok binance-sdk-spot")


asyncio.run(main())
