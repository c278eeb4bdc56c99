package io.unidatum.exchange.custody.blocks;

import io.unidatum.exchange.custody.deposits.HeldSurpluses;
import io.unidatum.exchange.custody.session.AgreedBlock;
import io.unidatum.exchange.custody.session.DoubtRecords;
import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.AsyncRequest;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the blocks of transactions that are set aside again with exponential back-off, and reports them while an
 * address's surplus is held. Reading runs in the background, one block at a time, since these are the blocks on which
 * nodes time out. Not thread safe.
 */
public final class DoubtRetries implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(DoubtRetries.class);
    private static final String ALERT_SUBJECT = "set aside";

    /** The delay starts at 10 s and grows by 50% each time, so these attempts take about a day. */
    private static final int MAX_ATTEMPTS = 22;

    private static final String OLDEST = """
            SELECT transaction_ids[1], block_height, reason, count(*) OVER (), (SELECT detail FROM held_items h
              WHERE h.network = d.network AND kind = 'block' AND state = 'held' ORDER BY held_id LIMIT 1)
            FROM network_doubts d WHERE network = ? AND dismissed_by IS NULL ORDER BY block_height LIMIT 1""";

    /** Retries the newest block first, since nodes may still have the state needed to trace it. */
    private static final String NEXT = """
            UPDATE network_doubts
            SET attempts = attempts + 1, retry_at = clock_timestamp() + ? * 1.5 ^ attempts * interval '1 ms'
            WHERE (network, block_height) = (SELECT network, block_height FROM network_doubts
              WHERE network = ? AND dismissed_by IS NULL AND attempts < ? AND retry_at <= clock_timestamp()
              ORDER BY block_height DESC LIMIT 1)
            RETURNING block_height""";

    private final NetworkSession session;
    private final BlockRecords records;
    private AsyncRequest<List<List<Block>>> reading;
    private long nextMs = Long.MIN_VALUE;

    public DoubtRetries(final NetworkSession session) {
        this.session = session;
        records = new BlockRecords(session);
    }

    /** Returns 1 if a block was recorded again, which may have added deposits. */
    public int doWork(final long nowMs) throws SQLException {
        final int work = reading != null && reading.isDone() ? collect() : 0;
        if (nowMs >= nextMs) {
            nextMs = nowMs + session.context().retryMs;
            HeldSurpluses.update(session);
            if (report() && reading == null) {
                begin();
            }
        }
        return work;
    }

    @Override
    public void close() {
        CloseHelper.close(reading);
        reading = null;
    }

    /** Updates the alert, and returns whether any transaction is set aside. */
    private boolean report() throws SQLException {
        final List<Optional<String>> oldest = session.peek(OLDEST, DoubtRetries::alert);
        if (oldest.isEmpty() || oldest.get(0).isEmpty()) {
            session.alerts().clear(ALERT_SUBJECT);
        } else {
            session.waits(ALERT_SUBJECT, oldest.get(0).orElseThrow());
        }
        return !oldest.isEmpty();
    }

    private static Optional<String> alert(final ResultSet row) throws SQLException {
        final String transaction = "transaction " + row.getString(1) + " in block " + row.getLong(2);
        final String reason = row.getString(3) + " (blocks with such transactions: " + row.getLong(4) + ")";
        final Optional<String> surplus = Optional.ofNullable(row.getString(5));
        return surplus.map(text -> text + ", and " + transaction + " is set aside, since " + reason);
    }

    private void begin() throws SQLException {
        final Long height = session.database()
                .transact(connection -> Sql.find(
                        connection,
                        NEXT,
                        row -> row.getLong(1),
                        session.context().roundMs,
                        session.name(),
                        MAX_ATTEMPTS));
        if (height != null) {
            reading = new AsyncRequest<>(() -> session.nodes().run(height, 1));
        }
    }

    private int collect() throws SQLException {
        try {
            final List<List<Block>> run = reading.get();
            return run.isEmpty() ? 0 : session.database().transact(connection -> record(connection, run.get(0)));
        } catch (final NodeException ex) {
            LOGGER.warn("event=block_retry_failed network={} message=\"{}\"", session.name(), ex.getMessage());
            return 0;
        } finally {
            reading = null;
        }
    }

    private int record(final Connection connection, final List<Block> versions) throws SQLException {
        // The row is gone, or is about another block, if the chain was reorganised meanwhile.
        final Set<String> open = DoubtRecords.transactions(connection, session.name(), versions.get(0));
        final Optional<AgreedBlock> agreed = open.isEmpty() ? Optional.empty() : records.compare(connection, versions);
        if (agreed.isEmpty()) {
            return 0;
        }
        final AgreedBlock part = agreed.get().only(open);
        records.record(connection, part);
        if (part.doubts().isEmpty()) {
            nextMs = Long.MIN_VALUE;
        }
        return 1;
    }
}
