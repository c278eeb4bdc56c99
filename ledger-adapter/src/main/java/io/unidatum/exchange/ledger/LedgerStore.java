package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.ledger.rows.JournalBatch;
import io.unidatum.exchange.ledger.rows.StartPoint;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.runtime.trace.Tracing;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/**
 * The writer's database access. Its connection holds the writer lock, and {@link BatchTransactions} adds two more
 * while the ledger is behind.
 *
 * <p>Not thread safe, except for {@link #abort}. After an {@link SQLException} the connection's state is unknown, so
 * {@link #close} and reopen the store.
 */
final class LedgerStore implements AutoCloseable {
    /** The ledger's row in journal_position. */
    static final String CONSUMER = "ledger";

    /** First half of the advisory lock's key: "LEDG". */
    static final int LOCK_CLASS = 0x4c45_4447;

    /** Second half of the advisory lock's key. */
    static final int LOCK_KEY = 1;

    private static final int PING_TIMEOUT_S = 5;
    private static final String PROMOTE = """
        WITH term AS (
          UPDATE ledger_term SET token = greatest(token, ?) + 1, holder = current_setting('application_name'),
            promoted_at = clock_timestamp()
          RETURNING token)
        UPDATE ledger_lease SET token = term.token, renewed_at = clock_timestamp() FROM term
        RETURNING ledger_lease.token
        """;

    private static final String LOCK_HOLDER = """
        FROM pg_locks AS lock JOIN pg_stat_activity AS owner USING (pid)
        WHERE lock.locktype = 'advisory' AND lock.granted AND lock.objsubid = 2
          AND lock.classid = ?::bigint::oid AND lock.objid = ?::bigint::oid AND owner.datname = current_database()
        """;

    /** Terminates all connections of any other process that holds the lock or held the previous term. */
    private static final String TERMINATE_OTHERS = """
        SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
        WHERE datname = current_database() AND application_name LIKE 'exchange-ledger %'
          AND application_name <> current_setting('application_name')
          AND (application_name = (SELECT holder FROM ledger_term)
            OR application_name IN (SELECT owner.application_name\s""" + LOCK_HOLDER + "))";

    /** Terminates a stale session of this process that still holds an advisory lock. */
    private static final String TERMINATE_OWN = "SELECT count(pg_terminate_backend(owner.pid)) " + LOCK_HOLDER
            + " AND owner.application_name = current_setting('application_name') AND owner.pid <> pg_backend_pid()";

    private static final String IS_LEASE_EXPIRED =
            "SELECT renewed_at < clock_timestamp() - ? * interval '1 millisecond' FROM ledger_lease";
    private static final String LOCK_TIMEOUT = "SET LOCAL lock_timeout = '2s'";
    private static final String CREATE = """
        INSERT INTO journal_position
          (consumer, sequence, position, chain_hash, frame_sequence, frame_position, frame_chain_hash)
        VALUES (?, 0, 0, 0, 0, 0, 0)
        ON CONFLICT (consumer) DO UPDATE SET committed_at = clock_timestamp()
        """;
    private static final String DEC = "SELECT asset_id FROM assets WHERE name = 'DEC'";
    private static final String LOAD = """
        SELECT sequence, position, chain_hash, frame_sequence, frame_position, frame_chain_hash
        FROM journal_position WHERE consumer = ?
        """;

    private final DataSource dataSource;
    private final WriteStep.Listener steps;
    private final CommitTrace trace;
    private final int lockKey;
    private final int callTimeoutS;
    private volatile Connection connection;
    private volatile BatchTransactions batches;

    @FunctionalInterface
    private interface Work<T> {
        T run() throws SQLException;
    }

    LedgerStore(final LedgerContext context, final WriteStep.Listener steps, final int lockKey) {
        this(context, steps, lockKey, new CommitTrace(Tracing.OFF));
    }

    LedgerStore(
            final LedgerContext context, final WriteStep.Listener steps, final int lockKey, final CommitTrace trace) {
        dataSource = PostgresAccess.direct(context);
        callTimeoutS = context.callTimeoutS;
        this.trace = trace;
        this.lockKey = lockKey;
        this.steps = steps;
    }

    /** Opens the connection. The database must be migrated. */
    void open() throws SQLException {
        connection = dataSource.getConnection();
        batches = new BatchTransactions(connection, dataSource, callTimeoutS, steps);
        PostgresAccess.prepareForBatches(connection);
    }

    boolean isOpen() {
        return connection != null;
    }

    /** Acquires the writer lock for the life of the connection; returns false if another session holds it. */
    boolean tryLock() throws SQLException {
        return transact(() -> Sql.is(connection, "SELECT pg_try_advisory_lock(?, ?)", LOCK_CLASS, lockKey));
    }

    /**
     * Terminates the lock holder's connections if its lease has expired. This rolls back its open transactions and
     * frees the lock.
     *
     * @param takeOverMs the lease duration, measured by the database's clock.
     */
    boolean terminateExpiredHolder(final long takeOverMs) throws SQLException {
        return transact(
                () -> Boolean.TRUE.equals(Sql.find(connection, IS_LEASE_EXPIRED, row -> row.getBoolean(1), takeOverMs))
                        && terminateOthers() > 0);
    }

    /**
     * Starts a new term; the caller must hold the lock. The previous term's owner can no longer commit, not even
     * transactions that it has already started.
     *
     * @param above a token that the new one must exceed.
     * @return the new term's token.
     */
    long promote(final long above) throws SQLException {
        terminateOthers();
        // An extra connection that has broken may have left its session, and with it a batch's locks.
        end(TERMINATE_OWN, ExtraConnection.MARK_KEY);
        return transact(() -> {
            Sql.change(connection, LOCK_TIMEOUT);
            return Sql.number(connection, PROMOTE, above);
        });
    }

    /** Whether the token is still the latest, meaning that no adapter has been promoted since. */
    boolean isNewest(final long token) throws SQLException {
        return transact(() -> Sql.number(connection, "SELECT token FROM ledger_term") == token);
    }

    /**
     * Terminates the lock holder's session if it belongs to this process. Such a session remains when a connection
     * breaks while the server is waiting for a standby or for the client.
     */
    boolean terminateOwnHolder() throws SQLException {
        return end(TERMINATE_OWN, lockKey) > 0;
    }

    private long terminateOthers() throws SQLException {
        return end(TERMINATE_OTHERS, lockKey);
    }

    private long end(final String sessions, final int key) throws SQLException {
        return transact(() -> Sql.number(connection, sessions, LOCK_CLASS, key));
    }

    /** Reads the stored position without writing; returns null if no adapter has been active yet. */
    StartPoint loadReadOnly() throws SQLException {
        return transact(() -> {
            Sql.change(connection, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY");
            return read();
        });
    }

    /** Returns the sequence of the last committed event; 0 if there is none. */
    long reached() throws SQLException {
        return transact(
                () -> Sql.number(connection, "SELECT sequence FROM journal_position WHERE consumer = ?", CONSUMER));
    }

    /**
     * Reads the stored position in a transaction that also writes. Its commit makes all earlier commits durable,
     * including one whose connection broke before the synchronous standby had flushed it.
     */
    StartPoint load() throws SQLException {
        return transact(() -> {
            Sql.change(connection, CREATE, CONSUMER);
            return read();
        });
    }

    /** Commits only if the work succeeds. On a broken connection, the commit's failure would hide the real cause. */
    private <T> T transact(final Work<T> work) throws SQLException {
        batches.endOverlap();
        final T result = work.run();
        Sql.commit(connection);
        return result;
    }

    private StartPoint read() throws SQLException {
        return Sql.find(
                connection,
                LOAD,
                row -> {
                    final JournalPoint stored = new JournalPoint(row.getLong(1), row.getLong(2), row.getLong(3));
                    final JournalPoint frame = new JournalPoint(row.getLong(4), row.getLong(5), row.getLong(6));
                    final StartPoint.Known known =
                            new StartPoint.Known(loadInstruments(), loadDeadManTimeouts(), loadCountsPositions(), (int)
                                    Sql.number(connection, DEC));
                    return new StartPoint(stored, frame, known);
                },
                CONSUMER);
    }

    /**
     * Writes the first of the waiting batches and advances the position to its end, atomically.
     *
     * @param waiting consecutive batches. The later ones' transactions may be started, and later calls continue them.
     * @return false if the position is not where the batch begins, or the term has ended: nothing was written.
     * @throws SQLException if PostgreSQL failed or refused; whether the batch is written is unknown until
     *     {@link #load}.
     */
    boolean write(final List<JournalBatch> waiting, final long token) throws SQLException {
        final long beganNs = System.nanoTime();
        final boolean isWritten = batches.write(waiting, token);
        if (isWritten) {
            trace.onCommitted(waiting.get(0).orders, beganNs);
        }
        return isWritten;
    }

    /** Checks that PostgreSQL still responds. */
    void ping() throws SQLException {
        batches.endOverlap();
        if (!connection.isValid(PING_TIMEOUT_S)) {
            throw new SQLException("PostgreSQL does not answer");
        }
        connection.rollback();
    }

    /** Aborts the connections to unblock a hung call. Thread safe. */
    void abort() {
        PostgresAccess.abort(connection);
        final BatchTransactions current = batches;
        if (current != null) {
            current.abort();
        }
    }

    /** Closes the connections, which rolls back any open transactions. */
    @Override
    public void close() {
        if (connection != null) {
            batches.close();
            batches = null;
            PostgresAccess.close(connection);
            connection = null;
        }
    }

    private Map<Long, StartPoint.Assets> loadInstruments() throws SQLException {
        final Map<Long, StartPoint.Assets> assets = new HashMap<>();
        Sql.each(
                connection,
                "SELECT instrument_id, base_asset, quote_asset FROM instruments",
                row -> assets.put(row.getLong(1), new StartPoint.Assets(row.getInt(2), row.getInt(3))));
        return assets;
    }

    private Map<Long, Long> loadDeadManTimeouts() throws SQLException {
        final Map<Long, Long> timeouts = new HashMap<>();
        Sql.each(
                connection,
                "SELECT account_id, dead_man_timeout_ns FROM accounts WHERE dead_man_timeout_ns > 0",
                row -> timeouts.put(row.getLong(1), row.getLong(2)));
        return timeouts;
    }

    private boolean loadCountsPositions() throws SQLException {
        return Sql.is(connection, "SELECT encoding_2_sequence() IS NOT NULL");
    }
}
