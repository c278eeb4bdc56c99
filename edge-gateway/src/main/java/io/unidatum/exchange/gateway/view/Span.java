package io.unidatum.exchange.gateway.view;

/**
 * Which part of a growing list is wanted: bounds by id and by time, and the end from which to count. Ids grow with
 * time, so whoever goes on behind the last id of a page misses nothing and gets nothing twice. Immutable.
 *
 * @param fromId lowest id, 0 for any.
 * @param beforeId only ids below this, {@link Long#MAX_VALUE} for all.
 * @param fromNs earliest cluster time, ns; 0 for any.
 * @param beforeNs only what happened earlier, ns; {@link Long#MAX_VALUE} for all.
 * @param oldestFirst true for the oldest rows, oldest first; false for the newest, newest first.
 */
public record Span(long fromId, long beforeId, long fromNs, long beforeNs, boolean oldestFirst, int limit) {
    /** The newest rows there are, newest first. */
    public static Span newest(final int limit) {
        return new Span(0, Long.MAX_VALUE, 0, Long.MAX_VALUE, false, limit);
    }

    /** The same rows up to an id. */
    public Span before(final long id) {
        return new Span(fromId, id, fromNs, beforeNs, oldestFirst, limit);
    }

    /** The rows from an id on, oldest first. */
    public Span startingAt(final long id) {
        return new Span(id, beforeId, fromNs, beforeNs, true, limit);
    }

    /** The same rows of a period of cluster time, in ns; its end is not included. */
    public Span during(final long newFromNs, final long newBeforeNs) {
        return new Span(fromId, beforeId, newFromNs, newBeforeNs, oldestFirst, limit);
    }

    /** The same bounds, counted from the other end: the oldest rows, oldest first. */
    public Span fromTheOldest() {
        return new Span(fromId, beforeId, fromNs, beforeNs, true, limit);
    }

    /** Whether a row lies within the bounds. */
    public boolean contains(final long id, final long timeNs) {
        return id >= fromId && id < beforeId && timeNs >= fromNs && timeNs < beforeNs;
    }
}
