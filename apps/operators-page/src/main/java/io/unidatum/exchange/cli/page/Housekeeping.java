package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the chores that must not wait for an operator's next request. A failed chore is logged once. */
final class Housekeeping implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
    private static final long PERIOD_MS = 1_000;

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("page-housekeeping"));
    private boolean isFailing;

    interface Chore {
        void run() throws SQLException;
    }

    void start(final List<Chore> chores) {
        thread.scheduleWithFixedDelay(() -> runAll(chores), 0, PERIOD_MS, TimeUnit.MILLISECONDS);
    }

    private void runAll(final List<Chore> chores) {
        final boolean wasFailing = isFailing;
        isFailing = false;
        for (final Chore chore : chores) {
            try {
                chore.run();
            } catch (final SQLException | RuntimeException ex) {
                isFailing = true;
                if (!wasFailing) {
                    LOG.warn("event=housekeeping_failed reason=\"{}\"", ex.getMessage());
                }
            }
        }
    }

    /** Does not interrupt a chore, because an interrupt would close the audit log's channel. */
    @Override
    public void close() {
        thread.shutdown();
        Unchecked.await(() -> thread.awaitTermination(PERIOD_MS, TimeUnit.MILLISECONDS));
    }
}
