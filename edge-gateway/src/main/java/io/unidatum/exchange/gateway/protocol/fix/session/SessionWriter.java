package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.runtime.Daemons;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the messages of all sessions on one thread, using group commit: writes that arrive during one transaction form
 * the next. Thread safe.
 */
final class SessionWriter implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(SessionWriter.class);
    private static final int MAX_WAITING_ROWS = 100_000;
    private static final int FULL_BATCH_ROWS = 1_000;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long FIRST_PAUSE_MS = 100;
    private static final long MAX_PAUSE_MS = 500;

    /** The interval at which an idle writer checks for shutdown. */
    private static final long IDLE_MS = 100;

    private static final long CLEANING_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long CLOSE_MS = 5_000;

    /** For how long a commit counts as evidence that PostgreSQL is available. */
    private static final long RECENT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final BlockingQueue<List<SessionWrite>> queue = new LinkedBlockingQueue<>();
    private final SessionDatabase database;
    private final BooleanSupplier isVersionServed;
    private final NanoClock clock;
    private final Runnable cleaning;
    private final Thread thread;
    /** The number of rows that have been queued. */
    private long added;
    /** The number of rows stored or abandoned; -1 until the migration has run. Updated only by the writer thread. */
    private long settled = -1;

    private volatile boolean isClosing;
    private volatile long committedNs;
    private boolean isFailing;
    private long failingSinceNs;
    private long pauseMs;
    private long cleanedNs = System.nanoTime();

    /** Starts the writer thread. {@code cleaning} is called periodically and must not block. */
    SessionWriter(
            final SessionDatabase database,
            final BooleanSupplier isVersionServed,
            final NanoClock clock,
            final Runnable cleaning) {
        this.isVersionServed = isVersionServed;
        this.database = database;
        this.clock = clock;
        this.cleaning = cleaning;
        committedNs = clock.nanoTime() - RECENT_NS;
        thread = Daemons.start("fix-sessions", this::run);
    }

    /** Waits until the tables exist and all earlier writes are stored or abandoned. Returns false on timeout. */
    synchronized boolean awaitSettled(final long atMostMs) throws InterruptedException {
        final long until = added;
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(atMostMs);
        while (settled < until && System.nanoTime() - deadlineNs < 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
        }
        return settled >= until;
    }

    private synchronized void settle(final int count) {
        settled += count;
        notifyAll();
    }

    boolean hasJustCommitted() {
        return clock.nanoTime() - committedNs < RECENT_NS;
    }

    /** Queues sealed writes for the same transaction. Their connections are notified of the result. */
    void add(final List<SessionWrite> writes) {
        if (!offer(writes)) {
            writes.forEach(write -> write.watch().onStoreLost());
        }
    }

    private synchronized boolean offer(final List<SessionWrite> writes) {
        final int rows = rowsOf(writes);
        if (added - settled + rows > MAX_WAITING_ROWS) {
            return false;
        }
        added += rows;
        return queue.add(writes);
    }

    private static int rowsOf(final List<SessionWrite> writes) {
        int rows = 0;
        for (final SessionWrite write : writes) {
            rows += write.rows();
        }
        return rows;
    }

    /** Flushes the queued writes, waiting for a bounded time. */
    @Override
    public void close() {
        isClosing = true;
        try {
            thread.join(CLOSE_MS);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
        thread.interrupt();
    }

    private void run() {
        try {
            while (settled < 0 && !isClosing) {
                migrate();
            }
            while (!isClosing || !queue.isEmpty()) {
                final List<SessionWrite> first = queue.poll(IDLE_MS, TimeUnit.MILLISECONDS);
                if (first != null) {
                    storeWithQueued(first);
                }
                clean();
            }
        } catch (final InterruptedException ex) {
            LOGGER.info("event=fix_writer_stopped waiting={}", queue.size());
        }
    }

    private void storeWithQueued(final List<SessionWrite> first) throws InterruptedException {
        final List<SessionWrite> batch = new ArrayList<>(first);
        int rows = rowsOf(first);
        while (rows < FULL_BATCH_ROWS && !queue.isEmpty()) {
            final List<SessionWrite> next = queue.remove();
            batch.addAll(next);
            rows += rowsOf(next);
        }
        // After a lost write, drop the connection's later writes too. Storing them would hide the gap.
        batch.removeIf(write -> write.watch().isStoreLost());
        store(batch);
        settle(rows);
    }

    private void migrate() throws InterruptedException {
        // Until the operator has confirmed an upgrade, the earlier release must still be able to use the tables.
        if (!isVersionServed.getAsBoolean()) {
            Thread.sleep(IDLE_MS);
            return;
        }
        try {
            database.migrate();
            settle(1);
            isFailing = false;
        } catch (final RuntimeException ex) {
            onFailure(ex);
        }
    }

    private void store(final List<SessionWrite> batch) throws InterruptedException {
        boolean isDone = batch.isEmpty();
        while (!isDone) {
            try {
                database.write(batch);
                committedNs = clock.nanoTime();
                isFailing = false;
                isDone = true;
            } catch (final SQLException | RuntimeException ex) {
                if (isRefused(ex)) {
                    storeSeparately(batch, ex);
                    return;
                }
                onFailure(ex);
                isDone = clock.nanoTime() - failingSinceNs > TIMEOUT_NS;
            }
        }
        final Map<StoreWatch, Boolean> watches = new LinkedHashMap<>();
        batch.forEach(write -> watches.put(write.watch(), write.isStored()));
        watches.forEach((watch, isStored) -> {
            if (isStored) {
                watch.onStored();
            } else if (!isFailing) {
                watch.onTakenOver();
            } else {
                watch.onStoreLost();
            }
        });
    }

    /** Whether PostgreSQL rejected the data itself, so that a retry cannot succeed. */
    private static boolean isRefused(final Exception failure) {
        final String state = failure instanceof SQLException refusal ? refusal.getSQLState() : null;
        return state != null && state.matches("(22|23|54).*");
    }

    /** Retries a rejected batch per connection, so that one bad message does not block other sessions. */
    private void storeSeparately(final List<SessionWrite> batch, final Exception refusal) throws InterruptedException {
        final Map<StoreWatch, List<SessionWrite>> parts = batch.stream()
                .collect(Collectors.groupingBy(SessionWrite::watch, LinkedHashMap::new, Collectors.toList()));
        if (parts.size() > 1) {
            for (final List<SessionWrite> part : parts.values()) {
                store(part);
            }
        } else {
            LOGGER.error(
                    "event=fix_message_refused session={}", batch.get(0).watch().key(), refusal);
            batch.get(0).watch().onStoreLost();
        }
    }

    private void onFailure(final Exception failure) throws InterruptedException {
        if (!isFailing) {
            isFailing = true;
            failingSinceNs = clock.nanoTime();
            pauseMs = FIRST_PAUSE_MS;
            LOGGER.warn("event=fix_database_unavailable reason={}", failure.toString());
        }
        Thread.sleep(pauseMs);
        pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
    }

    private void clean() {
        if (System.nanoTime() - cleanedNs > CLEANING_NS) {
            cleanedNs = System.nanoTime();
            cleaning.run();
        }
    }
}
