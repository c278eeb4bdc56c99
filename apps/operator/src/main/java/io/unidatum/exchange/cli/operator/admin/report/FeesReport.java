package io.unidatum.exchange.cli.operator.admin.report;

import io.unidatum.exchange.gateway.protocol.rest.CsvText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange admin report fees}. It reads the trades, because the daily sums of revenue name no customers. */
@Command(
        name = "fees",
        description = "Writes the fees and rebates of a period for each customer and asset. "
                + "A customer includes its sub-accounts.",
        footer = {"", "Example: exchange admin report fees --from 2026-11-01 --through 2026-11-30 --output fees.csv"})
final class FeesReport extends Report {
    /** As in {@code revenue_by_asset}, a withdrawal's fee counts when the withdrawal is completed. */
    private static final String FEES = """
            WITH fills AS (
              SELECT account_id, instrument_id, sum(notional) AS volume, sum(greatest(fee, 0)) AS fees,
                -sum(least(fee, 0)) AS rebates
              FROM trades,
                LATERAL (VALUES (maker_account, maker_fee), (taker_account, taker_fee)) AS sides (account_id, fee)
              WHERE traded_at >= ? AND traded_at < ? GROUP BY 1, 2),
            parts (account_id, asset_id, volume, trading_fees, rebates, withdrawal_fees) AS (
              SELECT account_id, quote_asset, volume, fees, rebates, 0 FROM fills JOIN instruments USING (instrument_id)
              UNION ALL
              SELECT account_id, asset_id, 0, 0, 0, fee FROM withdrawals
              WHERE state = 2 AND ended_at >= ? AND ended_at < ?),
            sums AS (
              SELECT coalesce(master_account, account_id) AS customer, asset_id, sum(volume) AS volume,
                sum(trading_fees) AS trading_fees, sum(rebates) AS rebates, sum(withdrawal_fees) AS withdrawal_fees
              FROM parts LEFT JOIN accounts USING (account_id) GROUP BY 1, 2)
            SELECT sums.*, n.name AS customer_name, assets.name AS asset,
              trading_fees - rebates + withdrawal_fees AS net_fees
            FROM sums JOIN assets USING (asset_id) LEFT JOIN desk.names n ON n.account_id = customer
            ORDER BY customer, assets.name COLLATE "C\"""";

    @Mixin
    private PeriodOptions days;

    @Override
    String columns() {
        return "customer,customer_name,asset,quote_volume,trading_fees,rebates,withdrawal_fees,net_fees";
    }

    @Override
    Query query(final LedgerSnapshot ledger) {
        final PeriodOptions.Period period = days.completeIn(ledger);
        return new Query(FEES, List.of(period.from(), period.before(), period.from(), period.before()));
    }

    @Override
    void write(final ResultSet row, final CsvText csv) throws SQLException {
        csv.id(row.getLong("customer"))
                .name(row.getString("customer_name"))
                .name(row.getString("asset"))
                .amount(sum(row, "volume"))
                .amount(sum(row, "trading_fees"))
                .amount(sum(row, "rebates"))
                .amount(sum(row, "withdrawal_fees"))
                .amount(sum(row, "net_fees"));
    }
}
