package io.unidatum.exchange.custody.session;

import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the transactions that are set aside, in one row per block so that third parties cannot flood the table. */
public final class DoubtRecords {
    private static final Logger LOGGER = LoggerFactory.getLogger(DoubtRecords.class);
    private static final String OF_BLOCK = " FROM network_doubts WHERE network = ? AND block_height = ?";
    private static final String RECORD = """
            INSERT INTO network_doubts (network, block_height, block_hash, transaction_ids, reason)
            VALUES (?, ?, ?, ?, ?)
            ON CONFLICT (network, block_height) DO UPDATE
              SET block_hash = excluded.block_hash, transaction_ids = excluded.transaction_ids,
                reason = excluded.reason""";

    private DoubtRecords() {}

    public static Set<String> transactions(final Connection connection, final String network, final Block block)
            throws SQLException {
        final String query = "SELECT unnest(transaction_ids)" + OF_BLOCK + " AND block_hash = ?";
        return new HashSet<>(
                Sql.list(connection, query, row -> row.getString(1), network, block.height(), block.hash()));
    }

    static boolean contains(final NetworkSession session, final long height, final String id) throws SQLException {
        return !session.list("SELECT" + OF_BLOCK + " AND ? = ANY (transaction_ids)", row -> true, height, id)
                .isEmpty();
    }

    /**
     * Replaces the list of a block's transactions that are set aside.
     *
     * @param doubts the reason why each transaction was set aside, by transaction id.
     */
    public static void record(
            final Connection connection, final String network, final Block block, final Map<String, String> doubts)
            throws SQLException {
        final long height = block.height();
        if (doubts.isEmpty()) {
            Sql.change(connection, "DELETE" + OF_BLOCK, network, height);
            LOGGER.info("event=transactions_resolved network={} height={}", network, height);
            return;
        }
        final String[] ids = doubts.keySet().toArray(String[]::new);
        // The reason quotes a node, and PostgreSQL refuses a text with a NUL character.
        final String reason = doubts.get(ids[0]).replaceAll("\\p{Cntrl}", " ");
        Sql.change(connection, RECORD, network, height, block.hash(), ids, reason);
        LOGGER.warn(
                "event=transactions_set_aside network={} height={} count={} first={} reason=\"{}\"",
                network,
                height,
                ids.length,
                ids[0],
                reason);
    }

    /** Deletes the rows of all blocks at or above a height. */
    public static void rollBack(final Connection connection, final String network, final long height)
            throws SQLException {
        Sql.change(connection, "DELETE FROM network_doubts WHERE network = ? AND block_height >= ?", network, height);
    }
}
