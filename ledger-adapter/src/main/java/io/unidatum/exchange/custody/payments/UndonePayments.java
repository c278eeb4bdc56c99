package io.unidatum.exchange.custody.payments;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The payments that were confirmed, and that a reorg has removed from the chain. Such a payment is open again, so it
 * keeps its coins or its nonce, and is sent until it is confirmed once more. Not thread safe.
 */
public final class UndonePayments {
    /** Versions up to 0.5.0 closed payments without a height. */
    private static final String ADD_HEIGHTS = """
            UPDATE network_transactions t SET closed_height = mined.block_height
            FROM (SELECT network, payment, max(block_height) AS block_height
              FROM network_transactions JOIN network_flows USING (network, transaction_id)
              WHERE network = ? AND closed_at IS NOT NULL AND closed_height IS NULL GROUP BY 1, 2) mined
            WHERE t.network = mined.network AND t.payment = mined.payment""";

    private static final String REOPEN = """
            WITH reopened AS (UPDATE network_transactions SET closed_at = NULL, closed_height = NULL
              WHERE network = ? AND closed_height >= ? RETURNING network, payment, version, transaction_id)
            INSERT INTO network_undone_payments (network, payment, transaction_id)
            SELECT DISTINCT ON (payment) network, payment, transaction_id FROM reopened ORDER BY payment, version
            ON CONFLICT (network, payment) DO UPDATE SET undone_at = excluded.undone_at""";
    private static final String READ_AGAIN = """
            UPDATE network_scans s SET payments_from = least(payments_from, (SELECT min(payment)
              FROM network_undone_payments u WHERE u.network = s.network AND payment >= 0 AND NOT is_written_off))
            WHERE network = ?""";
    private static final String ALL =
            "SELECT payment, transaction_id, is_written_off FROM network_undone_payments WHERE network = ?";

    /** A payment that is above the lowest node's tip has not been removed. */
    private static final String ADD = """
            INSERT INTO network_undone_payments (network, payment, transaction_id)
            SELECT * FROM (SELECT ?::text AS network, ?::bigint AS payment, ?::text AS transaction_id) undone
            WHERE NOT EXISTS (SELECT FROM network_flows f
              WHERE f.network = undone.network AND f.transaction_id = ANY (?))
            ON CONFLICT DO NOTHING""";

    private static final String REMOVE =
            "DELETE FROM network_undone_payments WHERE network = ? AND payment = ? AND NOT is_written_off";
    private static final String CLOSE_WRITTEN_OFF = """
            UPDATE network_transactions SET closed_at = clock_timestamp()
            WHERE network = ? AND payment = ? AND closed_at IS NULL""";

    private final NetworkSession session;
    private final Map<Long, String> undone = new HashMap<>();
    private final Set<Long> writtenOff = new HashSet<>();

    UndonePayments(final NetworkSession session) throws SQLException {
        this.session = session;
        read();
    }

    /**
     * Reopens the payments that were closed at or above a height, and has the vault list them again. The flows of
     * the replaced blocks must not have been deleted yet.
     *
     * @return whether there were any. The session must then be restarted.
     */
    public static boolean rollBack(final Connection connection, final String network, final long height)
            throws SQLException {
        Sql.change(connection, ADD_HEIGHTS, network);
        if (Sql.change(connection, REOPEN, network, height) == 0) {
            return false;
        }
        Sql.change(connection, READ_AGAIN, network);
        return true;
    }

    /** Renews the alarms, and learns of the payments that an operator has written off. */
    void report() throws SQLException {
        if (!undone.isEmpty()) {
            read();
        }
        undone.forEach(this::alarm);
    }

    boolean contains(final Payment payment) {
        return undone.containsKey(payment.number());
    }

    boolean isWrittenOff(final long number) {
        return writtenOff.contains(number);
    }

    /** Adds a payment that has completed a withdrawal, and was removed from the chain before it could be closed. */
    void addIfInNoBlock(final Payment payment) throws SQLException {
        add(payment, payment.ids());
    }

    /** Adds a payment whose mined version does not pay a withdrawal that an earlier block has completed. */
    void add(final Payment payment) throws SQLException {
        add(payment, List.of());
    }

    /** Ends the alarm of a payment that is confirmed again. */
    void remove(final Payment payment) throws SQLException {
        if (contains(payment)) {
            session.change(REMOVE, payment.number());
            forget(payment.number());
        }
    }

    private void add(final Payment payment, final List<String> unlessInABlock) throws SQLException {
        final String id = payment.ids().get(0);
        if (!contains(payment)
                && session.change(ADD, payment.number(), id, unlessInABlock.toArray(String[]::new)) > 0) {
            undone.put(payment.number(), id);
            alarm(payment.number(), id);
        }
    }

    private void read() throws SQLException {
        record Row(long number, String id, boolean isWrittenOff) {}
        for (final Row row :
                session.peek(ALL, each -> new Row(each.getLong(1), each.getString(2), each.getBoolean(3)))) {
            if (!row.isWrittenOff()) {
                undone.put(row.number(), row.id());
            } else if (writtenOff.add(row.number())) {
                session.change(CLOSE_WRITTEN_OFF, row.number());
                forget(row.number());
            }
        }
    }

    private void forget(final long number) {
        undone.remove(number);
        session.alerts().clear(subject(number));
    }

    private void alarm(final long number, final String id) {
        session.alarm(
                subject(number),
                "payment " + id + " was confirmed, but a reorg has undone it: it is sent until it is confirmed again."
                        + " See 'exchange manual networks#undone-payments'");
    }

    private static String subject(final long number) {
        return "undone " + number;
    }
}
