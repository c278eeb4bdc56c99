"""Trades with itself in the auction that SdksTest holds, and prints the sides of the fills that it hears."""

from collections.abc import Iterator

from unidatum import Client, api


def next_fill(stream: Iterator[api.AccountMessage | api.WarningMessage]) -> tuple[str, str]:
    fill = next(message["fill"] for message in stream if message["type"] == "account" and "fill" in message)
    return fill["trade_id"], fill["side"]


with Client(test_account=1022) as client:
    stream = client.watch_account()
    next(stream)
    # The best bid meets the best ask.
    client.place_order(symbol="BTC/DEC", side="buy", type="limit", quantity=1, price=12)
    client.place_order(symbol="BTC/DEC", side="sell", type="limit", quantity=1, price=8)
    first, between, second = next_fill(stream), stream.position, next_fill(stream)
    assert first[0] == second[0]
    assert next_fill(client.watch_account(after=between)) == second
    print(*sorted([first[1], second[1]]))
