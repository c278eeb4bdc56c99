package io.unidatum.exchange.drills.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes a history down as it happens: a line when a request is sent, and a line when its fate is known, so that what
 * was in flight when everything ended is in it as well. Thread safe, and cheap for those who call it: a thread of its
 * own writes. Holds nothing in memory; read it by {@link HistoryFile#read} once it is closed.
 */
public final class HistoryRecorder implements AutoCloseable {
    private final HistoryWriter writer;
    private final AtomicLong lastId = new AtomicLong();
    private final AtomicLong open = new AtomicLong();

    private HistoryRecorder(final HistoryWriter writer) {
        this.writer = writer;
    }

    public static HistoryRecorder create(final Path file) throws IOException {
        return new HistoryRecorder(new HistoryWriter(file));
    }

    /**
     * A request is about to be sent. Call it right before.
     *
     * @return to be told its fate.
     */
    public Invocation invoke(final String client, final String gateway, final long account, final Request request) {
        final long id = lastId.incrementAndGet();
        open.incrementAndGet();
        final long sentAtMs = System.currentTimeMillis();
        final Pending pending = new Pending(id);
        writer.write(
                new HistoryLine(id, client, gateway, account, request, System.nanoTime(), sentAtMs, null, null, null));
        return pending;
    }

    /** The number of requests whose fate is not known yet. */
    public long inFlight() {
        return open.get();
    }

    /** Ends the history: what is still in flight is unknown for ever. */
    @Override
    public void close() throws IOException {
        writer.close();
    }

    private final class Pending implements Invocation {
        private final long id;
        private final AtomicBoolean ended = new AtomicBoolean();

        private Pending(final long id) {
            this.id = id;
        }

        @Override
        public void ok(final Answer answer) {
            end(Outcome.OK, "", answer);
        }

        @Override
        public void failed(final String code) {
            end(Outcome.FAILED, code, null);
        }

        @Override
        public void unknown(final String reason) {
            end(Outcome.UNKNOWN, reason, null);
        }

        private void end(final Outcome outcome, final String code, final Answer answer) {
            final long nowNs = System.nanoTime();
            if (ended.compareAndSet(false, true)) {
                open.decrementAndGet();
                writer.write(new HistoryLine(id, null, null, 0, null, nowNs, 0, outcome, code, answer));
            }
        }
    }
}
