package io.unidatum.exchange.runtime.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Lets a waiting reader request a commit from the ledger adapter, which otherwise delays it. Stateless. */
public final class LedgerProgress {
    /** The channel on which the active ledger adapter listens. */
    public static final String CHANNEL = "ledger_wanted";

    /**
     * Reads the ledger's sequence, and notifies the adapter if it is behind. A replica cannot send notifications, so
     * its readers wait for the next regular commit.
     */
    private static final String REQUEST = "SELECT sequence, CASE WHEN sequence < ? AND NOT pg_is_in_recovery()"
            + " THEN pg_notify('" + CHANNEL + "', ?) END FROM public.journal_position WHERE consumer = 'ledger'";

    private static final int TIMEOUT_S = 3;

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private LedgerProgress() {}

    /** One call of {@link #request}, in a transaction of its own. */
    @FunctionalInterface
    public interface Request {
        long send() throws SQLException;
    }

    /** As {@link #await(Request, long, long)}, on a connection in auto-commit mode. */
    public static long await(final Connection connection, final long sequence, final long timeoutNs)
            throws SQLException {
        return await(() -> request(connection, sequence), sequence, timeoutNs);
    }

    /**
     * Repeats a request until the ledger has a sequence, the timeout has passed, or the thread is interrupted.
     *
     * @return the sequence that the ledger has reached.
     */
    public static long await(final Request request, final long sequence, final long timeoutNs) throws SQLException {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        long reached = request.send();
        while (reached < sequence
                && System.nanoTime() - deadlineNs < 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL_NS);
            reached = request.send();
        }
        return reached;
    }

    /**
     * Asks the ledger adapter to commit as soon as it has read a sequence, unless the tables already include it. The
     * request goes out when the caller's transaction commits. Another may displace it, so repeat it while waiting.
     *
     * @return the sequence of the last committed event; -1 if no adapter has started yet.
     * @throws SQLException if PostgreSQL does not respond within a few seconds.
     */
    public static long request(final Connection connection, final long sequence) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(REQUEST)) {
            statement.setQueryTimeout(TIMEOUT_S);
            statement.setLong(1, sequence);
            statement.setString(2, Long.toString(sequence));
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? row.getLong(1) : -1;
            }
        }
    }

    /** Returns the sequence that a notification's payload asks for. If it names none, any commit will do: 0. */
    public static long requestedSequence(final String payload) {
        try {
            return Long.parseLong(payload);
        } catch (final NumberFormatException ex) {
            return 0;
        }
    }
}
