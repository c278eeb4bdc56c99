package io.unidatum.exchange.gateway.history;

/**
 * The candles that a question is about: an unbroken row of them.
 *
 * @param firstNs when the first begins, ns.
 * @param lastNs when the last begins, ns; before the first if there is none.
 */
record CandleWindow(CandleInterval interval, long firstNs, long lastNs) {
    /**
     * Finds the window.
     *
     * @param fromNs the first ones that begin then or later; {@link TradingHistory#LATEST} for the last ones.
     * @param beforeNs only those that begin earlier.
     * @param firstTradeNs no candle ends before it.
     * @param nowNs the running candle is the last there is.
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

    /** When the last candle ends, ns. */
    long endNs() {
        return interval.plus(lastNs, 1);
    }

    boolean contains(final long timeNs) {
        return timeNs >= firstNs && timeNs < endNs();
    }
}
