package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Disks of the nodes that a drill makes as slow as it likes; the machine's stays as it is. Each node is started with a
 * small library, built here, that keeps it waiting when it writes to its log, journal or snapshot. Unlike a disk that
 * stands still, it keeps nobody else: the node answers meanwhile. Needs Linux and a C compiler.
 */
public final class SlowDisks {
    private final Preload library;

    private SlowDisks(final Preload library) {
        this.library = library;
    }

    /**
     * Builds the library.
     *
     * @throws IllegalStateException if it cannot be built; the message says why.
     */
    public static SlowDisks create(final Path folder) {
        final SlowDisks disks = new SlowDisks(Preload.build(folder, "slow-disk", "SLOW_DISK"));
        RunningExchange.NODES.forEach(node -> disks.set(node, Duration.ZERO, Duration.ZERO));
        return disks;
    }

    /** Why the library cannot be built here; empty if it can. */
    public static Optional<String> whyNot() {
        return Preload.whyNot().map(reason -> "disks cannot be slowed down without a C compiler: " + reason);
    }

    /** Gives the nodes of an exchange their disks, from their next start on. */
    public void place(final RunningExchange exchange) {
        RunningExchange.NODES.forEach(node -> exchange.processes().addSettings(node, settings(node)));
    }

    /** The environment variables that give a process a node's disk. */
    Map<String, String> settings(final String node) {
        return library.settings(node);
    }

    /** Makes a node's disk slow, or quick again. */
    void set(final String node, final Duration eachWrite, final Duration eachByte) {
        library.write(node, eachWrite.toNanos(), eachByte.toNanos());
    }
}
