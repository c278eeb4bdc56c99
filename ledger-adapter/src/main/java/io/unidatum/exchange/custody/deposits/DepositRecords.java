package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.custody.session.NetworkSession;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.keys.Secp256k1;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records incoming deposits in {@code network_deposits}. */
public final class DepositRecords {
    private static final Logger LOGGER = LoggerFactory.getLogger(DepositRecords.class);

    /** Arrivals below the minimum deposit divided by this number are ignored, so that dust cannot flood the table. */
    private static final int DUST_DIVISOR = 100;

    /**
     * Inserts or updates a deposit. If a credited deposit was lost in a reorg and reappears with the same amount, it
     * returns to the state {@code due} until its credit is found in the ledger.
     */
    private static final String FOUND = """
            INSERT INTO network_deposits AS d (deposit_id, network, transaction_id, address, account_id, asset, units,
              amount, is_mined, block_height, state, reason) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?::bigint, ?, ?)
            ON CONFLICT (deposit_id) DO UPDATE SET block_height = excluded.block_height, units = excluded.units,
              amount = CASE WHEN d.state IN ('gone', 'waiting') THEN excluded.amount ELSE d.amount END,
              missing_units = CASE WHEN d.state = 'gone' THEN 0 ELSE d.missing_units END, swept_height = NULL,
              is_measured = false,
              state = CASE WHEN d.state IN ('gone', 'waiting') THEN excluded.state
                WHEN d.state IN ('lost', 'written_off') THEN 'due' ELSE d.state END
            WHERE d.state IN ('gone', 'waiting') OR excluded.block_height IS NOT NULL AND d.units = excluded.units""";

    /** After a reorg, a due deposit counts as lost unless it is held, since its credit may already be in flight. */
    private static final String REPLACED = """
            UPDATE network_deposits SET state = CASE WHEN state = 'credited' OR state = 'due' AND NOT EXISTS
                (SELECT FROM held_items_open WHERE kind = 'deposit' AND item = encode(deposit_id, 'hex'))
              THEN 'lost' ELSE 'gone' END
            WHERE network = ? AND block_height >= ? AND state IN ('seen', 'small', 'due', 'credited', 'unclaimed')""";

    private static final String NOT_SWEPT =
            "UPDATE network_deposits SET swept_height = NULL WHERE network = ? AND swept_height >= ?";

    private DepositRecords() {}

    /**
     * Returns the id that makes the credit idempotent. It does not change if the transaction moves to another block.
     */
    public static byte[] id(final NetworkSettings network, final Arrival arrival) {
        return Secp256k1.sha256(
                String.join("\0", network.id(), arrival.transaction(), arrival.address(), arrival.asset())
                        .getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Records an arrival.
     *
     * @param height its block height; null while it is in the mempool.
     * @return false if the amount is too small to record.
     */
    public static boolean record(
            final Connection connection,
            final NetworkSession session,
            final Long height,
            final long account,
            final Arrival arrival)
            throws SQLException {
        final NetworkSettings network = session.settings();
        final NetworkAsset asset = network.asset(arrival.asset());
        // If the file and the exchange differ in scale, either may be corrected, so both must rule a deposit out.
        final Optional<Long> inFile = asset.amount(arrival.units());
        final Optional<Long> shown = session.scales().shownAmount(asset, arrival.units());
        final long amount = shown.orElse(Long.MAX_VALUE);
        if (Math.max(amount, inFile.orElse(Long.MAX_VALUE)) < Math.max(1, asset.minimumAmount() / DUST_DIVISOR)) {
            return false;
        }
        final boolean overflows = inFile.isEmpty() && shown.isEmpty();
        Sql.change(
                connection,
                FOUND,
                id(network, arrival),
                network.name(),
                arrival.transaction(),
                arrival.address(),
                account,
                arrival.asset(),
                new BigDecimal(arrival.units()),
                overflows ? 0L : amount,
                arrival.mined(),
                height,
                overflows ? "unclaimed" : height == null ? "waiting" : "seen",
                overflows ? "BALANCE_OVERFLOW" : null);
        LOGGER.info(
                "event=deposit_seen network={} transaction={} account={} asset={} units={} height={}",
                network.name(),
                arrival.transaction(),
                account,
                arrival.asset(),
                arrival.units(),
                height);
        return true;
    }

    /** Rolls back the deposits and sweeps at or above a height, and returns the number of deposits affected. */
    public static int rollBack(final Connection connection, final String network, final long height)
            throws SQLException {
        Sql.change(connection, NOT_SWEPT, network, height);
        return Sql.change(connection, REPLACED, network, height);
    }
}
