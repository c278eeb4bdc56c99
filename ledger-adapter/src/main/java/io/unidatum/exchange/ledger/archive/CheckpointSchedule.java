package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.runtime.Daemons;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@linkplain BalanceCheckpoints checkpoints} close behind the ledger's writer. It has its own thread,
 * because archiving or building an index may take hours. Thread safe.
 */
final class CheckpointSchedule implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(CheckpointSchedule.class);
    /** Lets a few commits gather. */
    private static final long DELAY_MS = 500;
    /** A step is followed by a pause this many times as long, which leaves the server's CPU to the writer. */
    private static final int PAUSE_FACTOR = 3;

    private static final long RETRY_S = 60;

    private final BooleanSupplier isActive;
    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(1, Daemons.named("checkpoints"), new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private volatile DataSource pool;
    private volatile long committed;
    /** The checkpoints were current when the ledger had reached this sequence. */
    private volatile long covered;

    private volatile String problem = "";
    private volatile int failures;

    CheckpointSchedule(final BooleanSupplier isActive) {
        this.isActive = isActive;
    }

    void start(final DataSource connections) {
        pool = connections;
        wake();
    }

    void onCommitted(final long sequence) {
        committed = sequence;
        wakeIfBehind();
    }

    /** Looks for due checkpoints soon. Does not block. */
    void wake() {
        if (pool != null && isScheduled.compareAndSet(false, true)) {
            thread.schedule(this::step, DELAY_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** The number of consecutive steps that have failed. */
    int failures() {
        return failures;
    }

    /** The cause of the latest failure. */
    String problem() {
        return problem;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    private void wakeIfBehind() {
        if (committed - covered >= BalanceCheckpoints.SPACING) {
            wake();
        }
    }

    private void step() {
        final long sequence = committed;
        final long startNs = System.nanoTime();
        try {
            final boolean isDone = !isActive.getAsBoolean() || addSome();
            failures = 0;
            if (isDone) {
                covered = sequence;
                isScheduled.set(false);
                wakeIfBehind();
            } else {
                thread.schedule(this::step, PAUSE_FACTOR * (System.nanoTime() - startNs), TimeUnit.NANOSECONDS);
            }
        } catch (final SQLException | RuntimeException ex) {
            problem = "balance checkpoints cannot be added: " + ex;
            failures++;
            if (!thread.isShutdown()) {
                LOGGER.warn("event=history_maintenance_failed reason=\"{}\"", problem);
            }
            thread.schedule(this::step, RETRY_S, TimeUnit.SECONDS);
        }
    }

    private boolean addSome() throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return BalanceCheckpoints.step(connection);
        }
    }
}
