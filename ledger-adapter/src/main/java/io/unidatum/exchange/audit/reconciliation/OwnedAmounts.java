package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The sum of an asset's balances in the ledger, in units of 10<sup>-8</sup>.
 *
 * @param byCustomers the total without the exchange's own accounts, such as the fee account.
 */
record OwnedAmounts(BigDecimal total, BigDecimal byCustomers) {
    private static final String SUMS = """
            SELECT coalesce(sum(b.available + b.held), 0),
              coalesce(sum(b.available + b.held) FILTER (WHERE b.account_id >= ?), 0)
            FROM balances b WHERE b.asset_id = (SELECT asset_id FROM assets WHERE name = ?)""";

    static OwnedAmounts read(final Connection connection, final String asset) throws SQLException {
        return Sql.find(
                connection,
                SUMS,
                row -> new OwnedAmounts(row.getBigDecimal(1), row.getBigDecimal(2)),
                ReservedAccounts.FIRST_CUSTOMER,
                asset);
    }
}
