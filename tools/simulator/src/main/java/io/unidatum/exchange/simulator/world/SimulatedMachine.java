package io.unidatum.exchange.simulator.world;

import io.unidatum.exchange.engine.PrincipalKey;

/** A simulated machine, whose clock and disk outlive its processes. */
public final class SimulatedMachine {
    /** The default free disk space. */
    public static final long AMPLE_BYTES = 1L << 40;

    /** The time that a flush takes on a healthy disk. */
    public static final long QUICK_FLUSH_NS = 300_000;

    public final String name;
    public final PageCache pageCache = new PageCache();

    /** The public key of every key pair on this machine. */
    public PrincipalKey principal = Surroundings.NODE_KEY;

    /** The offset of this machine's clock from true time. */
    public long clockOffsetNs;

    /** The reported free disk space. At 0, writes to files fail; those to mapped memory do not. */
    public long freeBytes = AMPLE_BYTES;

    /** The scheduler time until which file writes block. */
    public long diskHangsUntilNs;

    /** The time that a flush takes. A change also applies to the flushes in progress. */
    public long flushNs = QUICK_FLUSH_NS;

    /** The number of flushes that have been started on this machine's disk. */
    public long flushes;

    public SimulatedMachine(final String name) {
        this.name = name;
    }
}
