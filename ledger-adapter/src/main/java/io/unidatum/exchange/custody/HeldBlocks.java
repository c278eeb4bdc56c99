package io.unidatum.exchange.custody;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.util.List;

/**
 * Lists blocks with transactions that are set aside as held items for the operators. A release restarts a block's
 * retries, and a rejection stops them. Neither credits anything.
 */
final class HeldBlocks {
    private static final String SAME = "h.kind = 'block' AND h.item = d.network || ':' || d.block_hash";
    private static final String RELEASE = """
            WITH released AS (UPDATE held_items h SET state = 'held', proposal = NULL FROM network_doubts d
              WHERE d.network = ? AND d.dismissed_by IS NULL AND h.state = 'released' AND %s
              RETURNING d.network, d.block_height)
            UPDATE network_doubts SET attempts = 0, retry_at = clock_timestamp()
            WHERE (network, block_height) IN (SELECT * FROM released)""".formatted(SAME);
    private static final String REJECT = """
            UPDATE network_doubts d SET dismissed_by = h.proposed_by || ', ' || h.approved_by FROM held_items h
            WHERE d.network = ? AND d.dismissed_by IS NULL AND h.state = 'rejected' AND %s""".formatted(SAME);
    private static final String CLEAR = """
            DELETE FROM held_items h WHERE network = ? AND kind = 'block' AND state = 'held'
              AND NOT EXISTS (SELECT FROM network_doubts d WHERE d.dismissed_by IS NULL AND %s)""".formatted(SAME);
    private static final String HOLD = """
            INSERT INTO held_items (kind, item, network, reason, detail)
            SELECT 'block', network || ':' || block_hash, network, 'some of its transactions could not be read',
              'transaction ' || transaction_ids[1] || ' in block ' || block_height || ': ' || reason
            FROM network_doubts d WHERE network = ? AND dismissed_by IS NULL
              AND NOT EXISTS (SELECT FROM held_items h WHERE %s)""".formatted(SAME);

    private HeldBlocks() {}

    static void update(final NetworkSession session) throws SQLException {
        session.database().change(connection -> {
            for (final String statement : List.of(RELEASE, REJECT, CLEAR, HOLD)) {
                Sql.change(connection, statement, session.name());
            }
        });
    }
}
