package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Wall clocks of the processes' own, which a drill sets as it likes; the machine's stays as it is. Each process is
 * started with a small library, built here, that answers when it asks for the time. Needs Linux and a C compiler.
 */
public final class SteppedClocks {
    private final Preload library;

    private SteppedClocks(final Preload library) {
        this.library = library;
    }

    /**
     * Builds the library.
     *
     * @throws IllegalStateException if it cannot be built; the message says why.
     */
    public static SteppedClocks create(final Path folder) {
        final SteppedClocks clocks = new SteppedClocks(Preload.build(folder, "stepped-clock", "STEPPED_CLOCK"));
        RunningExchange.NODES.forEach(node -> clocks.set(node, Duration.ZERO));
        return clocks;
    }

    /** Why the library cannot be built here; empty if it can. */
    public static Optional<String> whyNot() {
        return Preload.whyNot().map(reason -> "clocks cannot be stepped without a C compiler: " + reason);
    }

    /** Gives the nodes of an exchange their clocks, from their next start on. */
    public void place(final RunningExchange exchange) {
        RunningExchange.NODES.forEach(node -> place(exchange, node));
    }

    /** Gives any process a clock, from its next start on. */
    public void place(final RunningExchange exchange, final String process) {
        set(process, Duration.ZERO);
        exchange.processes().addSettings(process, settings(process));
    }

    /** The environment variables that give a process its own clock. */
    Map<String, String> settings(final String process) {
        return library.settings(process);
    }

    /** Sets a process's clock. */
    public void set(final String process, final Duration ahead) {
        library.write(process, ahead.toNanos());
    }
}
