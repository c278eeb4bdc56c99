package io.unidatum.exchange.custody.deposits;

import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.NetworkAsset;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A recorded deposit that is not credited yet.
 *
 * @param amount the reported amount, in units of 10<sup>-8</sup>.
 * @param decision the result of the operator's checks; null until they respond.
 * @param missing the units that the balance did not back at the last check.
 * @param hold the state of the deposit's hold, or null if it is not held.
 */
record OpenDeposit(
        String id,
        long account,
        long height,
        Arrival arrival,
        long amount,
        String decision,
        int assetId,
        BigInteger missing,
        State hold) {
    /** A query prefix to which callers append further conditions. */
    static final String SELECT = """
            SELECT encode(d.deposit_id, 'hex'), d.account_id, d.block_height, d.transaction_id, d.address, d.asset,
              d.units, d.is_mined, d.amount, d.decision, (SELECT asset_id FROM assets WHERE name = d.asset),
              d.missing_units, h.state
            FROM network_deposits d
              LEFT JOIN held_items h ON h.kind = 'deposit' AND h.item = encode(d.deposit_id, 'hex')
            WHERE d.network = ?\s""";

    static OpenDeposit read(final ResultSet row) throws SQLException {
        return new OpenDeposit(
                row.getString(1),
                row.getLong(2),
                row.getLong(3),
                new Arrival(
                        row.getString(4),
                        row.getString(5),
                        row.getString(6),
                        row.getBigDecimal(7).toBigInteger(),
                        row.getBoolean(8)),
                row.getLong(9),
                row.getString(10),
                row.getInt(11),
                row.getBigDecimal(12).toBigInteger().max(BigInteger.ZERO),
                row.getString(13) == null ? null : State.of(row.getString(13)));
    }

    String address() {
        return arrival.address();
    }

    BigInteger units() {
        return arrival.units();
    }

    /** Computes the amount from the units, which the nodes confirm, instead of trusting the stored amount. */
    long amountIn(final NetworkAsset asset) {
        return asset.amount(units()).orElse(Long.MAX_VALUE);
    }

    HeldItem item(final String network) {
        return HeldItem.deposit(id, network, account, arrival.asset(), amount);
    }
}
