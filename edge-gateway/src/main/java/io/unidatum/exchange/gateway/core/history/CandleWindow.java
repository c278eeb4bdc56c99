package io.unidatum.exchange.gateway.core.history;

/**
 * The contiguous range of candles that a query covers.
 *
 * @param firstNs the start of the first candle.
 * @param lastNs the start of the last candle; less than {@code firstNs} if the range is empty.
 */
record CandleWindow(CandleInterval interval, long firstNs, long lastNs) {
    /**
     * Computes the window of a query.
     *
     * @param fromNs the earliest start time, or {@link TradingHistory#LATEST} for the most recent candles.
     * @param beforeNs the exclusive upper bound on start times.
     * @param firstTradeNs the time of the market's first trade, which determines the first candle.
     * @param nowNs the current time, which determines the last candle.
     */
    static CandleWindow of(
            final CandleInterval interval,
            final long fromNs,
            final long beforeNs,
            final int limit,
            final long firstTradeNs,
            final long nowNs) {
        final long running = interval.startOf(nowNs);
        final long last = beforeNs > running ? running : interval.startOf(beforeNs - 1);
        final long earliest = interval.startOf(firstTradeNs);
        if (fromNs > last) {
            return new CandleWindow(interval, 0, -1);
        }
        if (fromNs == TradingHistory.LATEST) {
            return new CandleWindow(interval, Math.max(earliest, interval.plus(last, 1L - limit)), last);
        }
        final long start = interval.startOf(fromNs);
        final long first = Math.max(earliest, start < fromNs ? interval.plus(start, 1) : start);
        return new CandleWindow(interval, first, Math.min(last, interval.plus(first, limit - 1L)));
    }

    boolean isEmpty() {
        return lastNs < firstNs;
    }

    /** Returns the exclusive end of the last candle. */
    long endNs() {
        return interval.plus(lastNs, 1);
    }

    boolean contains(final long timeNs) {
        return timeNs >= firstNs && timeNs < endNs();
    }
}
