package io.unidatum.exchange.engine.pinned;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.ModelledExchange;
import io.unidatum.exchange.engine.fixture.StepWriter;
import io.unidatum.exchange.engine.fixture.Steps;
import io.unidatum.exchange.engine.pinned.LogEntry.Kind;
import io.unidatum.exchange.protocol.EncodingVersions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/** Records this build's logs for a release, from the random histories of the reference model. */
final class PinnedLogRecorder {
    private static final int STEPS = 1_000;
    private static final int HASH_EVERY = 50;
    private static final int NEW_TERM_EVERY = 150;

    private PinnedLogRecorder() {}

    /** The only argument is the file to write. */
    public static void main(final String[] args) throws IOException {
        final int last = EncodingVersions.LAST;
        PinnedLog.writeAll(
                List.of(record(1, last - 1, STEPS), record(2, last, STEPS), record(3, last, STEPS)), Path.of(args[0]));
    }

    /** Records a log that begins at the given encoding version, and has its last quarter at the newest. */
    static PinnedLog record(final long seed, final int encodingVersion, final int steps) {
        final Random random = new Random(seed);
        final ModelledExchange exchange = new ModelledExchange(encodingVersion);
        Steps.random(random, steps * 3 / 4).forEach(exchange::step);
        exchange.switchOn(EncodingVersions.LAST);
        Steps.random(random, steps / 4).forEach(exchange::step);
        return execute(withElectionsAndRestores(exchange.log));
    }

    private static List<LogEntry> withElectionsAndRestores(final List<StepWriter.Input> inputs) {
        final List<LogEntry> entries = new ArrayList<>();
        for (int i = 0; i < inputs.size(); i++) {
            final StepWriter.Input input = inputs.get(i);
            if (i == inputs.size() * 8 / 10) {
                entries.add(new LogEntry(Kind.RESTORED, input.time(), 0));
            } else if (i == inputs.size() * 9 / 10) {
                entries.add(new LogEntry(Kind.RESTORED_WITH_LOSS, input.time(), 0));
            } else if ((i + 1) % NEW_TERM_EVERY == 0) {
                entries.add(new LogEntry(Kind.NEW_TERM, input.time(), 0));
            }
            entries.add(new LogEntry(kindOf(input), input.time(), input.sessionId(), input.key(), input.message()));
        }
        return entries;
    }

    private static Kind kindOf(final StepWriter.Input input) {
        if (input.message() != null) {
            return Kind.COMMAND;
        }
        return input.sessionCloses() ? Kind.SESSION_CLOSED : Kind.TIMER;
    }

    private static PinnedLog execute(final List<LogEntry> entries) {
        final ExchangeStateMachine machine = new ExchangeStateMachine((b, o, l, s, n, h, p) -> {});
        final int snapshotAfter = entries.size() / 2;
        final List<byte[]> snapshot = new ArrayList<>();
        final SortedMap<Integer, Hashes> hashes = new TreeMap<>();
        for (int done = 1; done <= entries.size(); done++) {
            entries.get(done - 1).applyTo(machine);
            if (done == snapshotAfter) {
                snapshot.addAll(EngineFixture.snapshotOf(machine));
            }
            if (done % HASH_EVERY == 0 || done == entries.size()) {
                hashes.put(done, Hashes.of(machine));
            }
        }
        return new PinnedLog(snapshotAfter, entries, snapshot, hashes);
    }
}
