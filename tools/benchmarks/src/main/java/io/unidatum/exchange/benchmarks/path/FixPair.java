package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.drills.load.FixLine;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Two FIX sessions that trade back and forth at one price, like the REST clients. Every second order trades, and
 * neither account runs out of funds. A request completes when the order is reported as new.
 */
final class FixPair extends Load.Line implements AutoCloseable {
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final FixLine one;
    private final FixLine other;
    private int placed;

    /** Logs two accounts on. */
    FixPair(final int port, final long firstAccount) throws IOException {
        super(1);
        one = new FixLine("127.0.0.1", port, firstAccount);
        other = new FixLine("127.0.0.1", port, firstAccount + 1);
    }

    @Override
    protected boolean send() {
        thread.execute(this::place);
        return true;
    }

    private void place() {
        final int step = placed++ % 4;
        final FixLine line = step == 0 || step == 3 ? one : other;
        try {
            answered(line.place(step % 2 == 0 ? '2' : '1'));
        } catch (final IOException ex) {
            failed();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        one.close();
        other.close();
    }
}
