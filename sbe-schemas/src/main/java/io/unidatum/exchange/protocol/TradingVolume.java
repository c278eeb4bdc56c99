package io.unidatum.exchange.protocol;

/** A firm's trading volume per UTC day. Add each trade's volume to the slot that {@link #day} returns. */
public class TradingVolume extends RollingSum {
    /** Number of complete days that count towards a fee tier. */
    public static final int DAYS = 30;

    private static final long DAY_NS = 86_400_000_000_000L;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int REVIEW_SECONDS = 60;

    public TradingVolume() {
        super(DAYS);
    }

    /** Converts a cluster time to days since 1970. */
    public static long day(final long timeNs) {
        return timeNs / DAY_NS;
    }

    /**
     * Returns the time of a firm's tier review on the following day. Reviews are spread over the day's first minute so
     * that they do not stall matching.
     */
    public static long nextReview(final long masterAccount, final long timeNs) {
        return (day(timeNs) + 1) * DAY_NS + masterAccount % REVIEW_SECONDS * SECOND_NS;
    }

    /** Returns the volume of the preceding 30 days, which determines the tier for the given day. */
    public final long before(final long day) {
        return sum(day - DAYS, day - 1);
    }
}
