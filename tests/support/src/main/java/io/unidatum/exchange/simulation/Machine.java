package io.unidatum.exchange.simulation;

/** What outlives a process: a machine's clock and disk. */
public final class Machine {
    /** Room on a disk that nothing has filled. */
    public static final long AMPLE_BYTES = 1L << 40;

    public final String name;
    public final PageCache pageCache = new PageCache();

    /** By how much its clock is set ahead. */
    public long clockOffsetNs;

    /** What its disk reports as free. At 0, writes to files fail; those to mapped memory do not. */
    public long freeBytes = AMPLE_BYTES;

    /** Until when writes to its files wait, by the scheduler's time. */
    public long diskHangsUntilNs;

    /** The number of flushes that its disk has begun. */
    public long flushes;

    public Machine(final String name) {
        this.name = name;
    }
}
