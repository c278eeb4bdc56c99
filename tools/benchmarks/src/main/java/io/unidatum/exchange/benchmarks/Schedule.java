package io.unidatum.exchange.benchmarks;

/**
 * The intended send times of an open-loop load, relative to its start.
 *
 * @param tickNs send times are rounded up to a multiple of this, which limits how often the generator wakes up.
 * @param leadInNs requests that are due in this first part of the duration are counted, but not timed.
 * @param maxDelayNs a request that cannot be sent within this time counts as failed.
 */
public record Schedule(long intervalNs, long durationNs, long tickNs, long leadInNs, long maxDelayNs) {
    /** Returns a schedule that spaces requests evenly, times all of them and gives up none. */
    public static Schedule even(final long intervalNs, final long durationNs) {
        return new Schedule(intervalNs, durationNs, 1, 0, Long.MAX_VALUE);
    }

    int requests() {
        return (int) Math.max(1, durationNs / intervalNs);
    }

    /** Requests are numbered from 1. */
    long dueNs(final int request) {
        return (request * intervalNs + tickNs - 1) / tickNs * tickNs;
    }
}
