"""Rounds to a market's lot and tick, exactly, and in the direction that is safe for the trader."""

from decimal import ROUND_CEILING, ROUND_FLOOR, Context, Decimal
from numbers import Rational
from typing import SupportsFloat

from . import api
from .errors import ExchangeError
from .values import DECIMALS, FLOAT_DIGITS, plain

MAX_AMOUNT = Decimal("92233720368.54775807")
# More digits than any amount has, so that a division cannot round past a whole number of steps.
PRECISION = 40


def round_quantity(market: api.Symbol, quantity: api.Amount | SupportsFloat) -> Decimal:
    """Rounds down to the lot of a market from list_symbols(). Less than one lot is 0."""
    return _multiple(quantity, "quantity", market["lot_size"], ROUND_FLOOR)


def round_price(market: api.Symbol, side: api.Side, price: api.Amount | SupportsFloat) -> Decimal:
    """Rounds a limit price to the tick of a market from list_symbols(): down to buy, and up to sell."""
    direction = plain(side, "side")
    if direction not in ("buy", "sell"):
        raise _invalid("side", side, "is neither buy nor sell")
    rounded = _multiple(price, "price", market["tick_size"], ROUND_FLOOR if direction == "buy" else ROUND_CEILING)
    if not rounded:
        raise _invalid("price", price, f"is below the tick {market['tick_size']}")
    return rounded


def _multiple(value: object, name: str, step_size: str, rounding: str) -> Decimal:
    # The program's own context may have few digits, or trap inexact results.
    context = Context(PRECISION, rounding, traps=[])
    number, step = _decimal(value, name, context), Decimal(step_size)
    if not number.is_finite():
        raise _invalid(name, value, "is not a finite number")
    if not 0 <= number <= MAX_AMOUNT:
        raise _invalid(name, value, f"is not between 0 and {MAX_AMOUNT}")
    steps = context.to_integral_value(context.divide(number.copy_abs(), step))
    return context.quantize(context.multiply(steps, step), step)


def _decimal(value: object, name: str, context: Context) -> Decimal:
    """Returns NaN for what is not a number."""
    if isinstance(value, Decimal):
        # Decimal(0.3) is a float in all but its type.
        is_float = value.is_finite() and Decimal.from_float(float(value)) == value
        return _without_noise(float(value)) if is_float else value
    if isinstance(value, Rational) and not isinstance(value, bool):
        return context.divide(int(value.numerator), int(value.denominator))
    # NumPy's float32 comes back as a string of its own digits. As a float, it would have more.
    converted = plain(value, name)
    if isinstance(converted, float):
        return _without_noise(float(converted))
    return context.create_decimal(str(converted).strip())


def _without_noise(value: float) -> Decimal:
    """Reads a float as the exchange does: 0.1 + 0.2 is 0.3, which must not round up to the next tick."""
    number = Decimal(repr(value))
    return number if round(value, DECIMALS) == value else FLOAT_DIGITS.plus(number)


def _invalid(name: str, value: object, problem: str) -> ExchangeError:
    return ExchangeError("INVALID_FIELD", f"{name} {value!r} {problem}", 400)
