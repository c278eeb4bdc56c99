package io.unidatum.exchange.marketdata;

import java.math.BigInteger;
import java.util.concurrent.TimeUnit;

/**
 * An instrument's rolling 24-hour trade statistics, in one-minute buckets of cluster time: the current minute and the
 * 1,439 before it. The window opens at the last price before it, so that a change is seen even if it took only one
 * trade. Not thread safe.
 */
final class TradeWindow {
    static final int MINUTES = 24 * 60;

    private static final long NANOS_PER_MINUTE = TimeUnit.MINUTES.toNanos(1);
    private static final long NONE = Long.MIN_VALUE;

    /** A slot is null until it has its first trade. */
    private final Minute[] ring = new Minute[MINUTES];

    private long newest = NONE;

    /** The cached sum of all minutes before the newest; null if it is out of date. */
    private Minute earlier;

    /** The last price before the window; 0 if there is none. */
    private long previousClose;

    private long previousCloseMinute = NONE;

    static long minuteOf(final long timeNs) {
        return Math.floorDiv(timeNs, NANOS_PER_MINUTE);
    }

    /** Adds a trade. One that is older than the window can only set its opening price. */
    void onTrade(final long timeNs, final long price, final long quantity, final long notional) {
        final long minute = minuteOf(timeNs);
        advance(minute);
        if (newest - minute >= MINUTES) {
            onEarlierPrice(minute, price);
            return;
        }
        final Minute slot = slotToChange(minute);
        if (slot.minute != minute) {
            slot.begin(minute, price);
        }
        slot.add(price, quantity, notional);
    }

    /** Restores a saved minute. */
    void restore(final MinuteSummary summary) {
        advance(summary.minute());
        if (newest - summary.minute() < MINUTES) {
            slotToChange(summary.minute()).restore(summary);
        } else {
            onEarlierPrice(summary.minute(), summary.close());
        }
    }

    /** Sets the price that was in force before all trades that the window is given; 0 if there was none. */
    void openAt(final long price) {
        onEarlierPrice(NONE, price);
    }

    /** Advances the end of the window to the given minute since 1970. */
    void advance(final long minute) {
        if (minute <= newest) {
            return;
        }
        if (newest != NONE) {
            final long lastLeaving = Math.min(newest, minute - MINUTES);
            for (long leaving = newest - MINUTES + 1; leaving <= lastLeaving; leaving++) {
                final Minute slot = find(leaving);
                if (slot != null) {
                    onEarlierPrice(leaving, slot.close);
                }
            }
        }
        newest = minute;
        earlier = null;
    }

    /** Sums up the whole window. */
    WindowSummary summary() {
        if (earlier == null) {
            earlier = new Minute();
            for (int age = MINUTES - 1; age > 0; age--) {
                earlier.append(find(newest - age));
            }
        }
        final Minute sum = new Minute();
        sum.begin(NONE, previousClose);
        sum.append(earlier);
        sum.append(find(newest));
        return new WindowSummary(
                sum.open, sum.high, sum.low, sum.volume.value(), sum.quoteVolume.value(), sum.tradeCount);
    }

    /** One minute of the window, or null if it had no trade. */
    MinuteSummary minute(final long minute) {
        final Minute slot = find(minute);
        return slot == null ? null : slot.summary();
    }

    /** The newest minute, counted from 1970; {@link Long#MIN_VALUE} when the window has never been moved. */
    long newestMinute() {
        return newest;
    }

    private void onEarlierPrice(final long minute, final long price) {
        if (minute >= previousCloseMinute) {
            previousCloseMinute = minute;
            previousClose = price;
        }
    }

    private Minute find(final long minute) {
        final Minute slot = ring[Math.floorMod(minute, MINUTES)];
        return slot != null && slot.minute == minute && newest - minute < MINUTES ? slot : null;
    }

    private Minute slotToChange(final long minute) {
        if (minute != newest) {
            earlier = null;
        }
        final int index = Math.floorMod(minute, MINUTES);
        if (ring[index] == null) {
            ring[index] = new Minute();
        }
        return ring[index];
    }

    private static final class Minute {
        private final VolumeSum volume = new VolumeSum();
        private final VolumeSum quoteVolume = new VolumeSum();
        private long minute = NONE;
        private long open;
        private long high;
        private long low;
        private long close;
        private long tradeCount;

        void begin(final long newMinute, final long price) {
            restore(new MinuteSummary(newMinute, price, price, price, price, BigInteger.ZERO, BigInteger.ZERO, 0));
        }

        /** Adds the trades of a later period, which may be null. */
        void append(final Minute later) {
            if (later == null || later.tradeCount == 0) {
                return;
            }
            low = open == 0 ? later.low : Math.min(low, later.low);
            high = Math.max(high, later.high);
            open = open == 0 ? later.open : open;
            volume.add(later.volume);
            quoteVolume.add(later.quoteVolume);
            tradeCount += later.tradeCount;
        }

        void add(final long price, final long quantity, final long notional) {
            high = Math.max(high, price);
            low = Math.min(low, price);
            close = price;
            volume.add(quantity);
            quoteVolume.add(notional);
            tradeCount++;
        }

        void restore(final MinuteSummary summary) {
            minute = summary.minute();
            open = summary.open();
            high = summary.high();
            low = summary.low();
            close = summary.close();
            volume.set(summary.volume());
            quoteVolume.set(summary.quoteVolume());
            tradeCount = summary.tradeCount();
        }

        MinuteSummary summary() {
            return new MinuteSummary(minute, open, high, low, close, volume.value(), quoteVolume.value(), tradeCount);
        }
    }
}
