package io.unidatum.exchange.ledger;

import io.unidatum.exchange.ledger.rows.JournalBatch;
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
 * The start of a batch's transaction, which runs on other threads before the earlier batches have committed. It copies
 * the new orders and then the trades. Nothing else may use its connection until {@link #await} has returned. Writer
 * thread only.
 */
final class CopyAhead {
    /**
     * The transaction must see the earlier batches once they have committed, whatever the server's default. {@link
     * BatchTransactions} explains the lock timeout.
     */
    private static final String BEGIN =
            "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = '100ms'";

    final JournalBatch batch;
    final Connection connection;
    private final int timeoutS;
    private final CompletableFuture<Void> copied;

    @FunctionalInterface
    private interface Step {
        void run() throws SQLException;
    }

    /**
     * Starts a copy. Its trades wait for those of the previous batch, because the block range indexes of trades need
     * the rows in order on disk. Orders have no such index, and are copied in parallel.
     *
     * @param connection a connection without an open transaction.
     * @param previous the copy of the previous batch; null if that batch has committed.
     * @param timeoutS limits each wait for the copy.
     */
    CopyAhead(
            final JournalBatch batch,
            final Connection connection,
            final CopyAhead previous,
            final Executor threads,
            final int timeoutS) {
        this.batch = batch;
        this.connection = connection;
        this.timeoutS = timeoutS;
        final CompletableFuture<Void> orders = CompletableFuture.runAsync(
                unchecked(() -> {
                    Sql.execute(connection, BEGIN);
                    batch.orders.writeNew(connection);
                }),
                threads);
        // The previous copy reports its own failure, because a failure is judged by the state of its connection.
        final CompletableFuture<Void> turn = previous == null ? orders : previous.copied.exceptionally(failure -> null);
        copied = orders.runAfterBothAsync(turn, unchecked(() -> batch.writeTrades(connection)), threads);
    }

    /** Waits until the rows are copied, and throws the copy's failure. */
    void await() throws SQLException {
        try {
            copied.get(timeoutS, TimeUnit.SECONDS);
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

    /**
     * Waits for the copy to end, and rolls the transaction back.
     *
     * @throws SQLException if the connection has failed.
     */
    void rollBack() throws SQLException {
        try {
            await();
        } catch (final SQLException ex) {
            // After any other failure, the driver may make a rollback wait forever for the end of the COPY.
            if (!PostgresAccess.isRefusal(ex, connection)) {
                throw ex;
            }
        }
        connection.rollback();
    }

    private static Runnable unchecked(final Step step) {
        return () -> {
            try {
                step.run();
            } catch (final SQLException ex) {
                throw new CompletionException(ex);
            }
        };
    }
}
