package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/** The parts of the engine benchmark. */
enum EnginePart {
    /** The mixed flow in one market. */
    SMALL(Shape.SMALL),
    /** New limit orders into an empty book. */
    PROMISE(Shape.PROMISE),
    /** The mixed flow with a state that exceeds the CPU's caches. */
    LARGE(Shape.LARGE),
    /** The promise's flow for a minute of cluster time. */
    SUSTAINED(Shape.SUSTAINED),
    /** Memory and snapshots. */
    STATE(null),
    /** exchange-core on the flows of the chosen parts among {@link #SMALL} and {@link #PROMISE}. */
    PEER(null);

    private static final int PROMISE_ORDERS = 100_000;

    /** Null if the part has no flow of its own. */
    final Shape shape;

    EnginePart(final Shape shape) {
        this.shape = shape;
    }

    static int commands(final Settings settings) {
        return settings.count("COMMANDS", 2_000_000, CommandFlow.PERIOD);
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    Path file(final Path folder) {
        return folder.resolve(label() + ".cycle");
    }

    /** Writes the part's flow into a folder. */
    FlowCounts generate(final Path folder, final Settings settings) throws IOException {
        final Cycles cycles = new Cycles(Traffic.of(settings, 1).encoding(), settings.number("SEED", 1, 0));
        final int commands = commands(settings);
        return switch (this) {
            case PROMISE -> cycles.promise(file(folder), Math.min(commands, PROMISE_ORDERS));
            case SUSTAINED -> cycles.sustained(file(folder), shape, commands);
            default -> cycles.mixed(file(folder), shape, commands);
        };
    }
}
