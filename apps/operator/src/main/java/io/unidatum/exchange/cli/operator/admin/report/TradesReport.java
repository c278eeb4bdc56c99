package io.unidatum.exchange.cli.operator.admin.report;

import io.unidatum.exchange.gateway.protocol.rest.CsvText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code exchange admin report trades}. */
@Command(
        name = "trades",
        description = "Writes every trade of a period with both parties, oldest first. A negative fee is a rebate.",
        footer = {"", "Example: exchange admin report trades --from 2026-11-01 --through 2026-11-30 --output trades.csv"
        })
final class TradesReport extends Report {
    private static final String TRADES = """
            SELECT traded_at, trade_id, symbol, trade_kind_name(t.kind) AS kind, side_name(taker_side) AS taker_side,
              price, quantity, notional, quote.name AS fee_asset,
              coalesce(maker.master_account, maker_account) AS maker_customer, maker_account, maker_order_id, maker_fee,
              coalesce(taker.master_account, taker_account) AS taker_customer, taker_account, taker_order_id, taker_fee,
              t.sequence
            FROM trades t
              JOIN instruments USING (instrument_id)
              JOIN assets quote ON quote.asset_id = quote_asset
              LEFT JOIN accounts maker ON maker.account_id = maker_account
              LEFT JOIN accounts taker ON taker.account_id = taker_account
            WHERE traded_at >= ? AND traded_at < ?
            ORDER BY trade_id""";

    @Mixin
    private PeriodOptions days;

    @Override
    String columns() {
        return "time,utc_time,trade_id,symbol,kind,taker_side,price,quantity,quote_quantity,fee_asset,"
                + "maker_customer,maker_account,maker_order_id,maker_fee,"
                + "taker_customer,taker_account,taker_order_id,taker_fee,sequence";
    }

    @Override
    ZoneId zone() {
        return days.zone();
    }

    @Override
    Query query(final LedgerSnapshot ledger) {
        final PeriodOptions.Period period = days.completeIn(ledger);
        return new Query(TRADES, List.of(period.from(), period.before()));
    }

    @Override
    void write(final ResultSet row, final CsvText csv) throws SQLException {
        csv.time(ChronoUnit.NANOS.between(Instant.EPOCH, row.getObject("traded_at", OffsetDateTime.class)))
                .id(row.getLong("trade_id"))
                .name(row.getString("symbol"))
                .text(row.getString("kind"))
                .text(row.getString("taker_side"))
                .amount(row.getLong("price"))
                .amount(row.getLong("quantity"))
                .amount(row.getLong("notional"))
                .name(row.getString("fee_asset"))
                .id(row.getLong("maker_customer"))
                .id(row.getLong("maker_account"))
                .id(row.getLong("maker_order_id"))
                .amount(row.getLong("maker_fee"))
                .id(row.getLong("taker_customer"))
                .id(row.getLong("taker_account"))
                .id(row.getLong("taker_order_id"))
                .amount(row.getLong("taker_fee"))
                .id(row.getLong("sequence"));
    }
}
