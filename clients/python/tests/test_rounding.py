"""Rounding to a market's lot and tick."""

import asyncio
import decimal
import random
import unittest
from decimal import Decimal
from fractions import Fraction
from functools import partial
from numbers import Real
from typing import Any, cast

from fixtures import SYMBOL, RelayedTest, bid, client
from unidatum import AsyncClient, ExchangeError, api, round_price, round_quantity


class Float64(float):
    """Prints itself as NumPy's does."""

    def __repr__(self) -> str:
        return f"np.float64({float(self)})"


@Real.register
class Float32:
    """0.7 as NumPy's float32 has it: a real number that is no float."""

    def __float__(self) -> float:
        return 0.699999988079071

    def __str__(self) -> str:
        return "0.7"


def market_with(step: str) -> api.Symbol:
    return cast(api.Symbol, {"tick_size": step, "lot_size": step})


class RoundingTest(unittest.TestCase):
    def assert_rounds(self, value: Any, step: str, down: str, up: str) -> None:
        market = market_with(step)
        rounded = round_quantity(market, value), round_price(market, "buy", value), round_price(market, "sell", value)
        self.assertEqual([f"{one:f}" for one in rounded], [down, down, up], f"{value!r} in steps of {step}")

    def test_goes_down_for_quantities_and_bids_and_up_for_asks(self) -> None:
        self.assert_rounds(100 / 3001.7, "0.0001", "0.0333", "0.0334")
        self.assert_rounds(1.005, "0.01", "1.00", "1.01")
        self.assert_rounds(7.3, "0.25", "7.25", "7.50")
        self.assert_rounds(1234, "100", "1200", "1300")
        self.assert_rounds(1.55e-7, "0.00000001", "0.00000015", "0.00000016")
        self.assert_rounds(" 1.2345E+2 ", "0.1", "123.4", "123.5")
        self.assert_rounds(Fraction(1, 3), "0.01", "0.33", "0.34")

    def test_takes_the_noise_of_a_float_for_no_step(self) -> None:
        for value in 0.1 + 0.2, 0.7 - 0.4, Decimal(0.3), Float64(0.1 + 0.2):
            self.assert_rounds(value, "0.01", "0.30", "0.30")
        self.assert_rounds(Float32(), "0.01", "0.70", "0.70")
        self.assert_rounds(4.35 * 100, "1", "435", "435")
        self.assert_rounds(1e-7, "0.00000001", "0.00000010", "0.00000010")
        self.assert_rounds(12345678.12345678, "0.00000001", "12345678.12345678", "12345678.12345678")

    def test_keeps_every_digit_of_an_exact_number(self) -> None:
        largest = "92233720368.54775807"
        for exact in str, Decimal, Fraction:
            self.assert_rounds(exact("0.2" + "9" * 60), "0.01", "0.29", "0.30")
            self.assert_rounds(exact("0.3" + "0" * 60 + "1"), "0.01", "0.30", "0.31")
            self.assert_rounds(exact(largest), "0.00000001", largest, largest)

    def test_ignores_the_decimal_context_of_the_program(self) -> None:
        with decimal.localcontext(decimal.Context(prec=2, traps=[decimal.Inexact, decimal.FloatOperation])):
            for value in 3001.777, Decimal("3001.777"):
                self.assert_rounds(value, "0.01", "3001.77", "3001.78")

    def test_finds_the_neighbouring_multiples_of_random_amounts(self) -> None:
        numbers = random.Random(130)
        for _ in range(2000):
            step = numbers.choice([1, 5, 25]) * 10 ** numbers.randrange(8)
            down = numbers.randint(1, 1_000_000) * step
            excess = numbers.choice([0, numbers.randrange(step)])
            value, *texts = (
                f"{Decimal(units).scaleb(-8):f}" for units in (down + excess, step, down, down + step * bool(excess))
            )
            for kind in str, Decimal, float:
                self.assert_rounds(kind(value), *texts)

    def test_gives_a_quantity_of_0_but_no_price_of_0(self) -> None:
        market = market_with("0.01")
        for value in 1e-7, 5e-324, -0.0, "1e-999999999":
            self.assertEqual(str(round_quantity(market, value)), "0.00")
        self.assertEqual(round_price(market, "sell", 1e-7), Decimal("0.01"))
        with self.assertRaisesRegex(ExchangeError, "^INVALID_FIELD: price 1e-07 is below the tick 0.01"):
            round_price(market, "buy", 1e-7)

    def test_names_what_it_cannot_round(self) -> None:
        market = market_with("0.01")
        no_numbers: list[Any] = [float("nan"), float("inf"), Decimal("sNaN"), "", "1,5", "0x10", None, True, [1]]
        for value in no_numbers:
            with self.assertRaisesRegex(ExchangeError, "^INVALID_FIELD: quantity .*is not a finite number"):
                round_quantity(market, value)
        for value in -1e-12, "-1", 1e300, Decimal("1e999999999"), "92233720368.54775808":
            with self.assertRaisesRegex(ExchangeError, "^INVALID_FIELD: price .* is not between 0 and"):
                round_price(market, "sell", value)
        with self.assertRaisesRegex(ExchangeError, "^INVALID_FIELD: side 'BUY' is neither"):
            round_price(market, cast(api.Side, "BUY"), 1)


class RoundedOrderTest(RelayedTest):
    def test_makes_an_order_that_the_exchange_accepts_from_both_clients(self) -> None:
        async def place() -> api.Order:
            async with AsyncClient() as asynchronous:
                return await asynchronous.place_order(
                    symbol=SYMBOL, side="buy", type="limit", quantity=quantity, price=price
                )

        market = next(one for one in client.list_symbols()["symbols"] if one["symbol"] == SYMBOL)
        quantity, price = round_quantity(market, 10 / 3), round_price(market, "buy", 0.1 / 3)
        blocking = client.place_order(symbol=SYMBOL, side="buy", type="limit", quantity=quantity, price=price)
        for order in blocking, asyncio.run(place()):
            self.assertEqual((order["quantity"], order["price"]), ("3.33333", "0.03"))
        self.assert_fails("INVALID_QUANTITY", partial(bid, client, None, round_quantity(market, 1e-7)))
