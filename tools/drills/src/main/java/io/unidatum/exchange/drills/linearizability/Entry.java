package io.unidatum.exchange.drills.linearizability;

/**
 * An operation of a history.
 *
 * @param callNs it took effect after this.
 * @param returnNs and before this; {@link Long#MAX_VALUE}: at any time after.
 * @param mustHappen false if it may as well never have taken effect; then it has no return.
 * @param after indices, in the list of entries, of others that took effect before it, beside those that had returned
 *     before it was called.
 */
public record Entry<O>(O operation, long callNs, long returnNs, boolean mustHappen, int[] after) {
    private static final int[] NONE = {};

    /** The entry of an operation that was answered. */
    public static <O> Entry<O> answered(final O operation, final long callNs, final long returnNs) {
        return new Entry<>(operation, callNs, returnNs, true, NONE);
    }

    /** The entry of an operation that took effect at any time after its call, or never. */
    public static <O> Entry<O> pending(final O operation, final long callNs) {
        return new Entry<>(operation, callNs, Long.MAX_VALUE, false, NONE);
    }
}
