package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The start of a batch's transaction, which runs on another thread before the previous batch has committed. It copies
 * the new orders and then the trades. Nothing else may use its connection until {@link #awaitAll} has returned. Writer
 * thread only.
 */
final class CopyAhead {
    /** Limits the lock waits of a transaction that overlaps another. */
    static final String LIMIT_LOCK_WAITS = "SET LOCAL lock_timeout = '100ms'";

    /** The transaction must see the previous batch once that has committed, whatever the server's default. */
    private static final String BEGIN = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; " + LIMIT_LOCK_WAITS;

    final JournalBatch batch;
    final Connection connection;
    private final Executor threads;
    private final int timeoutS;
    private CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> orders = all;

    @FunctionalInterface
    private interface Step {
        void run() throws SQLException;
    }

    /**
     * Prepares a copy.
     *
     * @param connection a connection without an open transaction.
     * @param timeoutS limits each wait for the copy.
     */
    CopyAhead(final JournalBatch batch, final Connection connection, final Executor threads, final int timeoutS) {
        this.batch = batch;
        this.connection = connection;
        this.threads = threads;
        this.timeoutS = timeoutS;
    }

    void startOrders(final LedgerLayout layout) {
        append(() -> {
            Sql.execute(connection, BEGIN);
            batch.orders.writeNew(connection, layout);
        });
        orders = all;
    }

    /** Starts copying the trades once the orders are copied, unless copying the orders fails. */
    void startTrades() {
        append(() -> batch.writeTrades(connection));
    }

    void awaitOrders() throws SQLException {
        await(orders);
    }

    /** Waits for everything that has been started, and throws its failure. */
    void awaitAll() throws SQLException {
        await(all);
    }

    /**
     * Waits for everything that has been started, and rolls the transaction back.
     *
     * @throws SQLException if the connection has failed.
     */
    void rollBack() throws SQLException {
        try {
            awaitAll();
        } catch (final SQLException ex) {
            // After any other failure, the driver may make a rollback wait forever for the end of the COPY.
            if (!PostgresAccess.isRefusal(ex, connection)) {
                throw ex;
            }
        }
        connection.rollback();
    }

    private void append(final Step step) {
        all = all.thenRunAsync(
                () -> {
                    try {
                        step.run();
                    } catch (final SQLException ex) {
                        throw new CompletionException(ex);
                    }
                },
                threads);
    }

    private void await(final CompletableFuture<Void> result) throws SQLException {
        try {
            result.get(timeoutS, TimeUnit.SECONDS);
        } catch (final ExecutionException ex) {
            if (ex.getCause() instanceof SQLException failure) {
                throw failure;
            }
            if (ex.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) ex.getCause();
        } catch (final TimeoutException ex) {
            throw new SQLException("PostgreSQL has not taken a batch's rows within " + timeoutS + " s", ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new SQLException("the ledger adapter is stopping", ex);
        }
    }
}
