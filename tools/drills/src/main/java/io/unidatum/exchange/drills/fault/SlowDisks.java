package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Adds adjustable delays to the nodes' flushes, and to their Raft log, journal and snapshot writes, through a preloaded
 * library. The real disk is unaffected. Unlike a frozen disk, the delay blocks only the calling thread, so the node
 * still responds. Requires Linux and a C compiler.
 */
public final class SlowDisks {
    /** The time that is added to each write, to each byte written, and to each flush. */
    record Delays(Duration eachWrite, Duration eachByte, Duration eachFlush) {
        static final Delays NONE = new Delays(Duration.ZERO, Duration.ZERO, Duration.ZERO);
    }

    private final Preload library;

    private SlowDisks(final Preload library) {
        this.library = library;
    }

    /**
     * Compiles the library.
     *
     * @throws IllegalStateException if compilation fails.
     */
    public static SlowDisks create(final Path folder) {
        final SlowDisks disks = new SlowDisks(Preload.build(folder, "slow-disk", "SLOW_DISK"));
        RunningExchange.NODES.forEach(node -> disks.set(node, Delays.NONE));
        return disks;
    }

    /** Returns the reason that the library cannot be built, or empty if it can. */
    public static Optional<String> unavailableReason() {
        return Preload.unavailableReason().map(reason -> "disks cannot be slowed down without a C compiler: " + reason);
    }

    /** Preloads the library into the exchange's nodes at their next start. */
    public void place(final RunningExchange exchange) {
        RunningExchange.NODES.forEach(node -> exchange.processes().addSettings(node, settings(node)));
    }

    /** Returns the environment variables that apply a node's delays to a process. */
    Map<String, String> settings(final String node) {
        return library.settings(node);
    }

    void set(final String node, final Delays delays) {
        library.write(
                node,
                delays.eachWrite().toNanos(),
                delays.eachByte().toNanos(),
                delays.eachFlush().toNanos());
    }
}
