package io.unidatum.exchange.drills.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records a history as it happens. It writes one line per invocation and one per completion, so requests still in
 * flight at the end are included. A background thread does the I/O, and written lines are not kept in memory. Read the
 * file with {@link HistoryFile#read} after closing. Thread safe.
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

    /** Records an invocation, and returns the handle for its outcome. Call immediately before sending. */
    public Invocation invoke(
            final String client, final String gateway, final long account, final RecordedRequest request) {
        final long id = lastId.incrementAndGet();
        open.incrementAndGet();
        final long sentAtMs = System.currentTimeMillis();
        final Pending pending = new Pending(id);
        writer.write(
                new HistoryLine(id, client, gateway, account, request, System.nanoTime(), sentAtMs, null, null, null));
        return pending;
    }

    /** Returns the number of requests without a recorded outcome. */
    public long inFlight() {
        return open.get();
    }

    /** Closes the history. The outcome of requests still in flight remains unknown. */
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
        public void ok(final RecordedResponse response) {
            end(Outcome.OK, "", response);
        }

        @Override
        public void failed(final String code) {
            end(Outcome.FAILED, code, null);
        }

        @Override
        public void unknown(final String reason) {
            end(Outcome.UNKNOWN, reason, null);
        }

        private void end(final Outcome outcome, final String code, final RecordedResponse response) {
            final long nowNs = System.nanoTime();
            if (ended.compareAndSet(false, true)) {
                open.decrementAndGet();
                writer.write(new HistoryLine(id, null, null, 0, null, nowNs, 0, outcome, code, response));
            }
        }
    }
}
