package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.fix.session.SessionOwnership.Origin;
import io.unidatum.exchange.runtime.Daemons;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asynchronous access to the FIX sessions in PostgreSQL. While the database is unavailable, the gateway keeps running
 * and logons fail after a bounded time. Thread safe; never blocks.
 */
public final class Sessions implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Sessions.class);
    private static final int THREADS = 2;
    private static final int MAX_WAITING = 256;
    private static final long PRESENT_SECONDS = 3;

    /** Maximum wait for the writer at logon. A newly started gateway may still be creating the tables. */
    private static final long START_MS = 3_000;

    private static final int MAX_MESSAGES = 100_000;
    private static final int MAX_DAYS = 7;
    private static final long MAX_BYTES_PER_FIRM = 4L << 30;

    private final SessionDatabase database;
    private final SessionOwnership ownership;
    private final SessionWriter writer;
    private final NanoClock clock;
    private final LongSupplier clusterTimeNs;
    private final Supplier<CompletableFuture<Long>> present;
    private final ThreadPoolExecutor executor;

    /** A session, and the event position up to which reports cannot be replayed; 0 if all can. */
    record Opened(SessionState state, Origin origin, long archivedPosition) {}

    /** Creates the store. The database need not be available yet; the clock times its outages. */
    public Sessions(
            final DataSource source,
            final BooleanSupplier isVersionServed,
            final FixContext settings,
            final NanoClock clock,
            final LongSupplier clusterTimeNs,
            final Supplier<CompletableFuture<Long>> present) {
        this.database = new SessionDatabase(source);
        this.ownership = database.ownership(settings.maxStoredSessionsPerFirm());
        this.clusterTimeNs = clusterTimeNs;
        this.present = present;
        this.clock = clock;
        this.executor = Daemons.pool("fix-log-ons", THREADS, MAX_WAITING);
        this.writer = new SessionWriter(
                database,
                isVersionServed,
                clock,
                () -> run(() -> database.forget(MAX_MESSAGES, MAX_DAYS, MAX_BYTES_PER_FIRM)));
    }

    /**
     * Creates a session or takes it over from any gateway. Non-persistent services always get a new one.
     *
     * @param skipped see {@link SessionOwnership.Claim}.
     * @param isWanted whether the client is still waiting; called from another thread.
     * @return fails with {@link FixLogonCheck.Refused} if the Logon does not fit the stored session.
     */
    CompletableFuture<Opened> open(
            final Logon logon, final long firm, final int skipped, final BooleanSupplier isWanted) {
        if (!logon.key().purpose().isPersistent()) {
            return CompletableFuture.completedFuture(new Opened(SessionState.NEW, Origin.CREATED, 0));
        }
        // The term also serves as the fencing token of cancel on disconnect, and those count the cluster's seconds.
        final long minTerm = Math.max(1, TimeUnit.NANOSECONDS.toSeconds(clusterTimeNs.getAsLong()));
        return run(() -> {
            // The final sequence numbers of the client's previous connection may not be stored yet.
            if (!writer.awaitSettled(START_MS)) {
                throw new SQLException("timed out waiting for the migration or for earlier writes");
            }
            // Read this first, so that its failure cannot follow a takeover.
            final long archivedPosition = database.archivedPosition();
            final SessionOwnership.Owned owned = ownership.acquire(
                    new SessionOwnership.Claim(logon, firm, minTerm, skipped, isWanted), this::presentPosition);
            return new Opened(owned.state(), owned.origin(), owned.origin() == Origin.RESUMED ? archivedPosition : 0);
        });
    }

    /** Loads stored messages for a resend. */
    CompletableFuture<List<String>> messages(final SessionStore store, final int first, final int last) {
        final int epoch = store.epoch();
        return run(() -> database.messages(store.sessionId(), epoch, first, last));
    }

    /** Returns the number of a session's last message that was deleted by the end of a read, or 0. */
    CompletableFuture<Integer> lastExpiredAfter(final CompletableFuture<?> read, final SessionStore store) {
        final int epoch = store.epoch();
        return read.thenCompose(done -> run(() -> database.lastExpired(store.sessionId(), epoch)));
    }

    NanoClock clock() {
        return clock;
    }

    OrderGate gateFor(final SessionStore store, final LongSupplier pausedNs) {
        return new OrderGate(store, writer::hasJustCommitted, clock, pausedNs);
    }

    void write(final List<SessionWrite> writes) {
        writer.add(writes);
    }

    @Override
    public void close() {
        executor.shutdownNow();
        writer.close();
        database.close();
    }

    private long presentPosition() throws SQLException {
        try {
            return present.get().get(PRESENT_SECONDS, TimeUnit.SECONDS);
        } catch (final ExecutionException | TimeoutException ex) {
            throw new SQLException("the end of the event journal is not known", ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new SQLException("the gateway is stopping", ex);
        }
    }

    private <T> CompletableFuture<T> run(final Callable<T> work) {
        final CompletableFuture<T> future = new CompletableFuture<>();
        try {
            executor.execute(() -> {
                try {
                    future.complete(work.call());
                } catch (final FixLogonCheck.Refused ex) {
                    future.completeExceptionally(ex);
                } catch (final Exception ex) {
                    LOGGER.warn("event=fix_session_unavailable reason={}", ex.toString());
                    future.completeExceptionally(ex);
                }
            });
        } catch (final RejectedExecutionException ex) {
            future.completeExceptionally(ex);
        }
        return future;
    }
}
