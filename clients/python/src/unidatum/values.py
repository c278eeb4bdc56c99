"""Converts Python's values to those of JSON, and refuses what would arrive as something else."""

import math
from collections.abc import Mapping, Sequence
from datetime import UTC, date, datetime
from decimal import Context, Decimal
from enum import Enum
from numbers import Integral, Rational, Real
from operator import index
from typing import Any
from uuid import UUID

from .errors import ExchangeError

DECIMALS = 8
# A float has 15 reliable digits. The exchange drops the rest in the same way.
FLOAT_DIGITS = Context(prec=15)


def plain(value: Any, name: str) -> Any:
    """Returns the value as JSON can hold it. Errors call it `name`."""
    if isinstance(value, Enum):
        return plain(value.value, name)
    if value is None or isinstance(value, (str, bool)):
        return value
    if isinstance(value, Mapping):
        return {key: plain(item, key) for key, item in value.items()}
    if isinstance(value, Integral):
        return index(value)
    if isinstance(value, Decimal | Real):
        return _number(value, name)
    if isinstance(value, datetime):
        # Without a time zone it is local time, as everywhere in Python.
        return datetime.fromtimestamp(value.timestamp(), UTC).isoformat().replace("+00:00", "Z")
    if isinstance(value, date | UUID):
        return str(value)
    if hasattr(value, "tolist"):
        # NumPy's arrays and its bool. Going item by item keeps the digits of a float32.
        return plain(list(value) if getattr(value, "ndim", 0) else value.tolist(), name)
    if isinstance(value, Sequence) and not isinstance(value, bytes | bytearray):
        return [plain(item, name) for item in value]
    if hasattr(value, "__index__"):
        return index(value)
    raise TypeError(f"{name}: a {type(value).__name__} cannot be sent")


def as_text(value: object, name: str) -> str:
    """Returns the value as a path, query or header has it."""
    converted = plain(value, name)
    return str(converted).lower() if isinstance(converted, bool) else str(converted)


def _number(value: Any, name: str) -> str | float:
    if not (value.is_finite() if isinstance(value, Decimal) else math.isfinite(value)):
        raise ExchangeError("INVALID_FIELD", f"{name} is not a finite number", 400)
    if isinstance(value, float):
        return value
    if isinstance(value, Rational):
        number = Context().divide(int(value.numerator), int(value.denominator))
    else:
        number = Decimal(str(value))
    whole, _, fraction = format(number, "f").partition(".")
    if fraction[DECIMALS:].strip("0"):
        return format(FLOAT_DIGITS.normalize(number), "f")
    return f"{whole}.{fraction[:DECIMALS]}" if fraction else whole
