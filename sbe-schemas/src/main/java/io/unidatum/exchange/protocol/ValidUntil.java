package io.unidatum.exchange.protocol;

/**
 * Special values of a command's validUntil. They are negative, so a cluster that does not know them rejects the command
 * as expired, and clients of the binary port cannot send them.
 */
public final class ValidUntil {
    /**
     * Requests the stored outcome of an earlier request, without ever executing the command. The command is rejected as
     * EXPIRED_COMMAND if no outcome is stored, or if the encoding version is below 9.
     */
    public static final long REPLAY_ONLY = -2;

    private static final int TAG_SHIFT = 60;
    private static final long WINDOW_TAG = 0b1000;
    private static final long FROM_CLIENT = 1L << 59;
    private static final int TIME_SHIFT = 16;
    private static final long MAX_TIME_MS = (1L << 43) - 1;
    private static final long MAX_WINDOW_MS = (1L << TIME_SHIFT) - 1;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private ValidUntil() {}

    /**
     * Encodes when a request was made and for how long it is valid. The cluster
     * remembers such a request for {@link ProtocolLimits#RETRY_PERIOD_NS} beyond its deadline. The times travel in
     * validUntil because that is the one field in which a retry may differ from the first attempt.
     *
     * @param timeMs the cluster time of the request in ms; clamped to 43 bits.
     * @param windowMs the time from then until the deadline; clamped to 16 bits.
     * @param isFromClient whether the client stated the time, which gives a cancel a {@linkplain #cutoffNs cut-off}.
     * @return the value for validUntil.
     */
    public static long window(final long timeMs, final long windowMs, final boolean isFromClient) {
        return WINDOW_TAG << TAG_SHIFT
                | (isFromClient ? FROM_CLIENT : 0)
                | Math.max(0, Math.min(timeMs, MAX_TIME_MS)) << TIME_SHIFT
                | Math.max(0, Math.min(windowMs, MAX_WINDOW_MS));
    }

    /** Whether a value was made by {@link #window}. */
    public static boolean isWindow(final long validUntil) {
        return validUntil >>> TAG_SHIFT == WINDOW_TAG;
    }

    /** Returns the last cluster time, in ns, at which a command is in time. A plain value is its own deadline. */
    public static long deadlineNs(final long validUntil) {
        return isWindow(validUntil)
                ? (timeMs(validUntil) + (validUntil & MAX_WINDOW_MS)) * NANOS_PER_MILLI
                : validUntil;
    }

    /**
     * Returns the cut-off of a cancel: it spares the orders that were accepted after this cluster time, in ns. An order
     * that was sent before the cancel has been accepted by then, however long its window was.
     *
     * @return Long.MAX_VALUE if the client stated no time.
     */
    public static long cutoffNs(final long validUntil) {
        if (isWindow(validUntil) && (validUntil & FROM_CLIENT) == 0) {
            return Long.MAX_VALUE;
        }
        return Math.min(deadlineNs(validUntil), Long.MAX_VALUE - ProtocolLimits.MAX_WINDOW_NS)
                + ProtocolLimits.MAX_WINDOW_NS;
    }

    /**
     * Returns the time that encoding version 12 uses in place of the {@linkplain #cutoffNs cut-off}, if the cancel is
     * late: the time that the client has stated, or Long.MAX_VALUE if it has stated none.
     */
    public static long sparesAfterNs(final long validUntil) {
        if (!isWindow(validUntil)) {
            return validUntil;
        }
        // An order of the same millisecond may be the older one.
        return (validUntil & FROM_CLIENT) == 0 ? Long.MAX_VALUE : (timeMs(validUntil) + 1) * NANOS_PER_MILLI - 1;
    }

    private static long timeMs(final long window) {
        return window >>> TIME_SHIFT & MAX_TIME_MS;
    }
}
