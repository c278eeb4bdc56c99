package io.unidatum.exchange.node.disk;

/**
 * Detects when a node is low on disk space. Space becomes scarce when usage passes a high-water mark of the configured
 * limit or of the available space. It becomes ample again only below a low-water mark, which prevents flapping. Not
 * thread safe.
 */
final class DiskWatch {
    private static final int HIGH_WATER_PERCENT = 90;
    private static final int LOW_WATER_PERCENT = 80;
    private static final int PERCENT = 100;

    private final long limitBytes;
    private final long reserveBytes;
    private boolean isScarce;
    private long usedBytes;
    private long effectiveLimit;
    private long usableBytes;

    /**
     * Creates the monitor.
     *
     * @param limitBytes the maximum size of the node's files; 0 means all available space.
     * @param reserveBytes the free space below which space is scarce regardless of the limit.
     */
    DiskWatch(final long limitBytes, final long reserveBytes) {
        this.limitBytes = limitBytes;
        this.reserveBytes = reserveBytes;
    }

    /**
     * Records a measurement.
     *
     * @param used the bytes used by the node's files.
     * @param usable the bytes available on their file store.
     * @return whether the state changed between scarce and ample.
     */
    boolean update(final long used, final long usable) {
        final boolean wasScarce = isScarce;
        final long all = used + usable;
        usedBytes = used;
        usableBytes = usable;
        effectiveLimit = limitBytes == 0 ? all : Math.min(limitBytes, all);
        final int percent = wasScarce ? LOW_WATER_PERCENT : HIGH_WATER_PERCENT;
        final long reserve = wasScarce ? 2 * reserveBytes : reserveBytes;
        isScarce = (double) used * PERCENT >= (double) effectiveLimit * percent || usable < reserve;
        return isScarce != wasScarce;
    }

    /** Whether order entry should stop. */
    boolean isScarce() {
        return isScarce;
    }

    /** The size of the node's files at the last measurement. */
    long usedBytes() {
        return usedBytes;
    }

    /** The effective limit on the size of the node's files. */
    long limitBytes() {
        return effectiveLimit;
    }

    /** The free space on the file store at the last measurement, regardless of the limit. */
    long usableBytes() {
        return usableBytes;
    }

    /** The space remaining below the limit; 0 if the limit is exceeded. */
    long freeBytes() {
        return Math.max(0, effectiveLimit - usedBytes);
    }
}
