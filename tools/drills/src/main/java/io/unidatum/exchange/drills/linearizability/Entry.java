package io.unidatum.exchange.drills.linearizability;

/**
 * An operation with the interval in which it can take effect.
 *
 * @param callNs the start of the interval.
 * @param returnNs the end of the interval, or {@link Long#MAX_VALUE} if it is unbounded.
 * @param mustHappen false if the operation may never have taken effect, in which case it has no return event.
 * @param after the indices of entries that must precede this one, in addition to those that returned before its call.
 */
public record Entry<O>(O operation, long callNs, long returnNs, boolean mustHappen, int[] after) {
    private static final int[] NONE = {};

    /** Creates the entry of a completed operation. */
    public static <O> Entry<O> answered(final O operation, final long callNs, final long returnNs) {
        return new Entry<>(operation, callNs, returnNs, true, NONE);
    }

    /** Creates the entry of an operation that may take effect at any time after its call, or never. */
    public static <O> Entry<O> pending(final O operation, final long callNs) {
        return new Entry<>(operation, callNs, Long.MAX_VALUE, false, NONE);
    }
}
