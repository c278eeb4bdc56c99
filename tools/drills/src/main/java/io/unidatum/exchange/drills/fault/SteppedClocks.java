package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Gives processes adjustable wall clocks through a preloaded library that intercepts time calls. The system clock is
 * unaffected. Requires Linux and a C compiler.
 */
public final class SteppedClocks {
    private final Preload library;

    private SteppedClocks(final Preload library) {
        this.library = library;
    }

    /**
     * Compiles the library.
     *
     * @throws IllegalStateException if compilation fails.
     */
    public static SteppedClocks create(final Path folder) {
        final SteppedClocks clocks = new SteppedClocks(Preload.build(folder, "stepped-clock", "STEPPED_CLOCK"));
        RunningExchange.NODES.forEach(node -> clocks.set(node, Duration.ZERO));
        return clocks;
    }

    /** Returns the reason that the library cannot be built, or empty if it can. */
    public static Optional<String> unavailableReason() {
        return Preload.unavailableReason().map(reason -> "clocks cannot be stepped without a C compiler: " + reason);
    }

    /** Preloads the library into the exchange's nodes at their next start. */
    public void place(final RunningExchange exchange) {
        RunningExchange.NODES.forEach(node -> place(exchange, node));
    }

    /** Preloads the library into one process at its next start. */
    public void place(final RunningExchange exchange, final String process) {
        set(process, Duration.ZERO);
        exchange.processes().addSettings(process, settings(process));
    }

    /** The environment variables that give a process its own clock. */
    Map<String, String> settings(final String process) {
        return library.settings(process);
    }

    /** Sets the offset of a process's clock from the system clock. */
    public void set(final String process, final Duration ahead) {
        library.write(process, ahead.toNanos());
    }
}
