"""Estimates the exchange's time, because the local clock may be wrong, stepped, or stopped during sleep."""

import time

TIME_PATH = "/api/v1/time"
# The exchange executes an order for this long after its timestamp.
VALID_SECONDS = 10
# A clock that gains or loses a minute a day drifts by less than half a second in this time.
TRUSTED_SECONDS = 600
MAX_STEP_SECONDS = 0.5
MAX_ROUND_TRIP_SECONDS = 2


class Moment:
    """A reading of both clocks: the wall clock may be set back, and the monotonic one does not count sleep."""

    def __init__(self) -> None:
        self._wall, self._monotonic = time.time(), time.monotonic()

    @property
    def age(self) -> float:
        return max(time.time() - self._wall, time.monotonic() - self._monotonic)

    @property
    def clocks_agree(self) -> bool:
        """False once the computer has slept, or its clock has been stepped."""
        return abs((time.time() - self._wall) - (time.monotonic() - self._monotonic)) <= MAX_STEP_SECONDS


class ExchangeClock:
    def __init__(self) -> None:
        self._offset = 0.0
        self._measured: Moment | None = None

    @property
    def is_trusted(self) -> bool:
        measured = self._measured
        return measured is not None and measured.clocks_agree and measured.age < TRUSTED_SECONDS

    def distrust(self) -> None:
        self._measured = None

    def observe(self, exchange_ms: int, asked: Moment) -> None:
        """Takes a time that the exchange has read since `asked`. A slow response does not spoil a good offset."""
        lowest, round_trip = exchange_ms / 1000 - time.time(), asked.age
        self._offset = min(max(self._offset, lowest), lowest + round_trip)
        if round_trip <= MAX_ROUND_TRIP_SECONDS:
            self._measured = asked

    def timestamp(self, moment: Moment) -> int:
        """The exchange's time at that moment, in milliseconds since 1970."""
        return round((time.time() + self._offset - moment.age) * 1000)
