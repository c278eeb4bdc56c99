package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.engine.PrincipalKey;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Stands in for GeneratorProgram, which version 0.4.0 lacks. It calls that version's generators, and records their
 * journals. BuildBenchmarks compiles it against that version's jars. No measured JVM loads it.
 */
public final class GeneratorAdapter {
    static final JournalSink JOURNAL = (buffer, offset, length, first, count, hash, position) -> {
        final byte[] frame = new byte[length];
        buffer.getBytes(offset, frame);
        append(frame);
    };

    private static final Settings SETTINGS = Settings.ofEnvironment();
    private static final Path FOLDER = Path.of(SETTINGS.word("BENCH_FLOWS", ""));
    private static final long SEED = SETTINGS.number("SEED", 1, 0);
    private static final String LEDGER = "io.unidatum.exchange.benchmarks.ledger.";

    private static DataOutputStream out;

    public static void main(final String[] arguments) throws Exception {
        final String benchmark = SETTINGS.word("BENCH_NAME", "");
        switch (benchmark) {
            case "engine" -> engine();
            case "cluster" -> record("mixed.cycle", GeneratorAdapter::cluster);
            case "ledger" -> ledger();
            case "settlement" -> record("trades", GeneratorAdapter::settlement);
            default -> throw new IllegalArgumentException("version 0.4.0 has no flows for the benchmark " + benchmark);
        }
    }

    private static void engine() throws Exception {
        for (final EnginePart part : SETTINGS.parts(List.of(EnginePart.values()))) {
            record(part.file(FOLDER).getFileName().toString(), () -> part.generate(FOLDER, SETTINGS));
        }
    }

    private static void cluster() throws IOException {
        new Cycles(Traffic.of(SETTINGS, 1_000).encoding(), SEED)
                .remote(FOLDER.resolve("mixed.cycle"), SETTINGS.count("COMMANDS", 400_000, 1));
    }

    private static void ledger() throws Exception {
        for (final Object part : (List<?>) method("LedgerPart", "chosen", Settings.class).invoke(null, SETTINGS)) {
            if ((Boolean) method("LedgerPart", "isFlow").invoke(part)) {
                final Object flow = method("LedgerPart", "flow", long.class).invoke(part, SEED);
                record((String) method("LedgerPart", "label").invoke(part), () -> ledger(flow));
            }
        }
    }

    private static void ledger(final Object flow) throws ReflectiveOperationException {
        final int accounts = (Integer) method("TraderFlow", "accounts").invoke(flow);
        final int markets = (Integer) method("TraderFlow", "markets").invoke(flow);
        final Method next = method("TraderFlow", "next", JournalVenue.class);
        final JournalVenue venue = new JournalVenue(JOURNAL, accounts, markets, Traffic.of(SETTINGS, 100), SEED);
        for (int tick = 0; tick < 6_000; tick++) {
            for (int order = 0; order < 20; order++) {
                next.invoke(flow, venue);
            }
            venue.advance(5_000_000);
        }
    }

    private static void settlement() {
        final TradeFlow flow = new TradeFlow(JOURNAL, SETTINGS.count("ACCOUNTS", 1_000, 2), SEED);
        flow.open(1_000_000);
        for (int i = 0; i < 20_000; i++) {
            flow.trade();
        }
    }

    /** The ledger's flows are private to their package. */
    private static Method method(final String type, final String name, final Class<?>... parameters)
            throws ReflectiveOperationException {
        final Method method = Class.forName(LEDGER + type).getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    private static void record(final String flow, final Generator generator) throws Exception {
        final Path file = FOLDER.resolve(flow + ".journal");
        out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), 1 << 16));
        generator.run();
        out.close();
    }

    private static void append(final byte[] frame) {
        try {
            out.writeInt(frame.length);
            out.write(frame);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private interface Generator {
        void run() throws Exception;
    }
}

/** Replaces that version's class of this name, to record the frames that follow the opening. */
final class Venue {
    final RecordingRing ring = new RecordingRing();
    private boolean isOpen;
    final ExchangeStateMachine machine = new ExchangeStateMachine((buffer, offset, length, first, count, hash, end) -> {
        ring.onFrame(buffer, offset, length, first, count, hash, end);
        if (isOpen) {
            GeneratorAdapter.JOURNAL.onFrame(buffer, offset, length, first, count, hash, end);
        }
    });

    Venue(final Shape shape, final int encoding) {
        Opening.generate(shape, encoding, this::execute);
        isOpen = true;
    }

    void execute(final long timeNs, final PrincipalKey key, final DirectBuffer command, final int length) {
        machine.onCommand(timeNs, key, command, 0, length);
        Responses.requireOpened(machine);
    }
}
