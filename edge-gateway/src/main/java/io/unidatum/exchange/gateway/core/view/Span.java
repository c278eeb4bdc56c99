package io.unidatum.exchange.gateway.core.view;

/**
 * A page request on an append-only list: bounds by id and time, a direction and a limit. Ids increase with time, so
 * continuing after the last id of a page neither skips nor repeats rows. Immutable.
 *
 * @param fromId lowest id, 0 for any.
 * @param beforeId only ids below this, {@link Long#MAX_VALUE} for all.
 * @param fromNs earliest cluster time, ns; 0 for any.
 * @param beforeNs exclusive upper bound on cluster time, {@link Long#MAX_VALUE} for none.
 * @param oldestFirst true for the oldest rows, oldest first; false for the newest, newest first.
 */
public record Span(long fromId, long beforeId, long fromNs, long beforeNs, boolean oldestFirst, int limit) {
    /** Selects the newest rows, newest first. */
    public static Span newest(final int limit) {
        return new Span(0, Long.MAX_VALUE, 0, Long.MAX_VALUE, false, limit);
    }

    /** Returns a copy with an exclusive upper bound on ids. */
    public Span before(final long id) {
        return new Span(fromId, id, fromNs, beforeNs, oldestFirst, limit);
    }

    /** Returns a copy that starts at an id and reads oldest first. */
    public Span startingAt(final long id) {
        return new Span(id, beforeId, fromNs, beforeNs, true, limit);
    }

    /** Returns a copy limited to a half-open range of cluster time, in ns. */
    public Span during(final long newFromNs, final long newBeforeNs) {
        return new Span(fromId, beforeId, newFromNs, newBeforeNs, oldestFirst, limit);
    }

    /** Returns a copy that reads oldest first. */
    public Span fromTheOldest() {
        return new Span(fromId, beforeId, fromNs, beforeNs, true, limit);
    }

    /** Whether a row lies within the bounds. */
    public boolean contains(final long id, final long timeNs) {
        return id >= fromId && id < beforeId && timeNs >= fromNs && timeNs < beforeNs;
    }
}
