package io.unidatum.exchange.gateway.core.alias;

import io.unidatum.exchange.runtime.Daemons;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asynchronous access to the stored aliases, with group commit. Thread safe; never blocks, except when closed. */
final class AliasStore implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(AliasStore.class);

    /** Longer ids may not fit into an index entry. */
    private static final int MAX_NAME_LENGTH = 256;

    private static final int READERS = 2;
    private static final int MAX_READS = 10_000;
    private static final int MAX_WRITES = 100_000;
    private static final int MAX_BATCH = 1_000;
    private static final int MAX_ATTEMPTS = 600;
    private static final long PAUSE_MS = 500;
    private static final long CLEANING_NS = TimeUnit.MINUTES.toNanos(10);
    private static final int MAX_PER_FIRM = 1_000_000;

    private final BlockingQueue<Write> queue = new ArrayBlockingQueue<>(MAX_WRITES);
    private final ThreadPoolExecutor readers = Daemons.pool("alias-readers", READERS, MAX_READS);
    private final AliasDatabase database;

    /** The accounts that have written aliases since the last cleaning. No other firm's can have grown. */
    private final Set<Long> active = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean isCleaning = new AtomicBoolean();
    private final Thread writer;
    private volatile boolean isFailing;
    private volatile boolean isClosing;
    private long cleanedNs = System.nanoTime();

    private record Write(Alias alias, CompletableFuture<Void> done) {}

    AliasStore(final DataSource direct) {
        database = new AliasDatabase(direct, READERS + 1);
        writer = Daemons.start("alias-writer", this::run);
    }

    static boolean fits(final String name) {
        return name.length() <= MAX_NAME_LENGTH;
    }

    /** Queues a write. Completes when it is committed, or as soon as waiting for that is futile. */
    CompletableFuture<Void> write(final Alias alias) {
        final Write write = new Write(alias, new CompletableFuture<>());
        return queue.offer(write) && !isFailing ? write.done() : CompletableFuture.completedFuture(null);
    }

    CompletableFuture<List<Alias>> find(final Alias.Key key) {
        final CompletableFuture<List<Alias>> found = new CompletableFuture<>();
        try {
            readers.execute(() -> read(key, found));
        } catch (final RejectedExecutionException ex) {
            found.completeExceptionally(ex);
        }
        return found;
    }

    private void read(final Alias.Key key, final CompletableFuture<List<Alias>> found) {
        try {
            // The caller may have timed out while this read was queued.
            if (!found.isDone()) {
                found.complete(database.find(key));
            }
        } catch (final SQLException | RuntimeException ex) {
            found.completeExceptionally(ex);
        }
    }

    /** Flushes the queued writes, waiting for a bounded time. */
    @Override
    public void close() {
        isClosing = true;
        readers.shutdownNow();
        try {
            if (!queue.isEmpty()) {
                writer.join(2 * PAUSE_MS);
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
        writer.interrupt();
        database.close();
    }

    private void run() {
        final List<Write> batch = new ArrayList<>();
        try {
            while (!isClosing || !queue.isEmpty()) {
                final Write first = queue.poll(PAUSE_MS, TimeUnit.MILLISECONDS);
                if (first != null) {
                    batch.add(first);
                    queue.drainTo(batch, MAX_BATCH - 1);
                    store(batch);
                    batch.clear();
                }
                cleanIfDue();
            }
        } catch (final InterruptedException ex) {
            LOGGER.debug("event=alias_writer_stopped waiting={}", queue.size());
        }
    }

    private void store(final List<Write> batch) throws InterruptedException {
        final List<Alias> aliases = batch.stream().map(Write::alias).toList();
        aliases.forEach(alias -> active.add(alias.key().account()));
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            tryWrite(aliases);
            batch.forEach(write -> write.done().complete(null));
            if (!isFailing) {
                return;
            }
            Thread.sleep(PAUSE_MS);
        }
        LOGGER.warn("event=aliases_not_stored count={}", aliases.size());
    }

    private void tryWrite(final List<Alias> aliases) {
        try {
            database.write(aliases);
            isFailing = false;
        } catch (final SQLException | RuntimeException ex) {
            if (!isFailing && !isClosing) {
                LOGGER.warn("event=alias_database_unavailable reason={}", ex.toString());
            }
            isFailing = true;
        }
    }

    private void cleanIfDue() {
        if (System.nanoTime() - cleanedNs < CLEANING_NS) {
            return;
        }
        cleanedNs = System.nanoTime();
        try {
            readers.execute(this::clean);
        } catch (final RejectedExecutionException ex) {
            LOGGER.debug("event=alias_cleaning_skipped");
        }
    }

    private void clean() {
        // A second cleaning would occupy the other reader too.
        if (!isCleaning.compareAndSet(false, true)) {
            return;
        }
        final Set<Long> accounts = Set.copyOf(active);
        active.removeAll(accounts);
        try {
            database.deleteExcess(accounts, MAX_PER_FIRM);
            database.deleteArchived();
        } catch (final SQLException | RuntimeException ex) {
            LOGGER.warn("event=alias_cleaning_failed reason={}", ex.toString());
        } finally {
            isCleaning.set(false);
        }
    }
}
