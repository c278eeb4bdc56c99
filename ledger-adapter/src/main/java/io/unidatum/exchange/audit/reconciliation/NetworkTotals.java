package io.unidatum.exchange.audit.reconciliation;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The sums of an asset's records on a network up to a block, in the asset's smallest units there.
 *
 * @param unbooked deposits that are marked as credited, but that the ledger lacks.
 * @param missing the parts of deposits that their addresses' balances did not back.
 * @param withdrawn completed withdrawals, in the ledger's units of 10<sup>-8</sup>.
 */
record NetworkTotals(
        long height,
        BigDecimal atAddresses,
        BigDecimal reserve,
        BigDecimal costs,
        BigDecimal deposited,
        BigDecimal unbooked,
        BigDecimal missing,
        BigDecimal withdrawn) {
    static final NetworkTotals NONE = new NetworkTotals(
            Long.MIN_VALUE,
            BigDecimal.ZERO,
            BigDecimal.ZERO,
            BigDecimal.ZERO,
            BigDecimal.ZERO,
            BigDecimal.ZERO,
            BigDecimal.ZERO,
            BigDecimal.ZERO);

    /**
     * Returns these totals plus a row with the columns of {@code network_totals}. The result has the row's block
     * height.
     */
    NetworkTotals plus(final ResultSet row) throws SQLException {
        return new NetworkTotals(
                row.getLong("block_height"),
                atAddresses.add(row.getBigDecimal("at_addresses")),
                reserve.add(row.getBigDecimal("reserve")),
                costs.add(row.getBigDecimal("cost")),
                deposited.add(row.getBigDecimal("deposited")),
                unbooked.add(row.getBigDecimal("unbooked")),
                missing.add(row.getBigDecimal("missing")),
                withdrawn.add(row.getBigDecimal("withdrawn")));
    }
}
