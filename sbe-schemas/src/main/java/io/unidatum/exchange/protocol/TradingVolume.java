package io.unidatum.exchange.protocol;

/** What a firm has traded, by UTC day: add each trade's volume to the slot {@link #day} of its time. */
public class TradingVolume extends RollingSum {
    /** Whole days that count for a tier. */
    public static final int DAYS = 30;

    private static final long DAY_NS = 86_400_000_000_000L;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int REVIEW_SECONDS = 60;

    public TradingVolume() {
        super(DAYS);
    }

    /** Days since 1970 of a cluster time. */
    public static long day(final long timeNs) {
        return timeNs / DAY_NS;
    }

    /**
     * When a firm's tier is reviewed on the day after this time. Firms are spread over the day's first minute, so that
     * many of them do not hold up matching.
     */
    public static long nextReview(final long masterAccount, final long timeNs) {
        return (day(timeNs) + 1) * DAY_NS + masterAccount % REVIEW_SECONDS * SECOND_NS;
    }

    /** The volume that decides a day's tier: that of the 30 days before it. */
    public final long before(final long day) {
        return sum(day - DAYS, day - 1);
    }
}
