package io.unidatum.exchange.cli.operator.admin.report;

import io.unidatum.exchange.cli.base.Dates;
import io.unidatum.exchange.gateway.protocol.rest.CsvText;
import io.unidatum.exchange.ledger.archive.ArchivePeriod;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code exchange admin report balances}. Like a statement, it subtracts the later entries from today's balances, or
 * else adds up the earlier entries. It does not start from checkpoints, which would take several queries per account.
 */
@Command(
        name = "balances",
        description = "Writes every balance at a time, including held funds and the exchange's own accounts. "
                + "Balances of zero are left out.",
        footer = {"", "Example: exchange admin report balances --at 2026-12-01T00:00:00Z --output balances.csv"})
final class BalancesReport extends Report {
    private static final String LATEST =
            "SELECT account_id, asset_id, available::numeric + held AS amount FROM balances";

    /**
     * Summing a range of trade ids is several times as fast as deriving each entry. The time of an older release could
     * step back at an election, so a few later trades may have ids below that range.
     */
    private static final String LESS_LATER_ENTRIES = """
            WITH earlier AS MATERIALIZED (SELECT coalesce(max(trade_id), 0) AS last_id FROM trades WHERE traded_at < ?)
            SELECT account_id, asset_id, -amount AS amount FROM earlier, trade_totals(last_id, 9223372036854775807)
            UNION ALL
            SELECT account_id, asset_id, -amount FROM trade_entries
            WHERE booked_at >= ? AND trade_id <= (SELECT last_id FROM earlier)
            UNION ALL
            SELECT account_id, asset_id, -amount FROM stored_entries WHERE booked_at >= ?
            UNION ALL
            """ + LATEST;

    private static final String EARLIER_ENTRIES =
            "SELECT account_id, asset_id, amount FROM ledger_entries WHERE booked_at < ?";

    /** Accounts below zero stand for the world outside. */
    private static final String BALANCES = """
            SELECT account_id, coalesce(a.master_account, account_id) AS customer, n.name AS customer_name,
              a.name AS sub_account, assets.name AS asset, balance
            FROM (SELECT account_id, asset_id, sum(amount) AS balance FROM (%s) parts
                WHERE account_id >= 0 GROUP BY 1, 2 HAVING sum(amount) <> 0) totals
              JOIN assets USING (asset_id)
              LEFT JOIN accounts a USING (account_id)
              LEFT JOIN desk.names n (customer, name) ON n.customer = coalesce(a.master_account, account_id)
            ORDER BY account_id, assets.name COLLATE "C\"""";

    @Option(
            names = "--at",
            paramLabel = Dates.TIME_LABEL,
            converter = Dates.Time.class,
            description = "Count the events before " + Dates.TIME_FORM + " (default: all that the ledger has)")
    private Instant at;

    @Override
    String columns() {
        return "account,customer,customer_name,sub_account,asset,balance";
    }

    @Override
    Query query(final LedgerSnapshot ledger) {
        if (at == null) {
            return new Query(BALANCES.formatted(LATEST), List.of());
        }
        ledger.requireReached(at);
        final List<ArchivePeriod> later = ledger.archivedBetween(at, ledger.end());
        if (later.isEmpty()) {
            return new Query(BALANCES.formatted(LESS_LATER_ENTRIES), List.of(at, at, at));
        }
        final List<ArchivePeriod> earlier = ledger.archivedBetween(Instant.MIN, at);
        if (earlier.isEmpty()) {
            return new Query(BALANCES.formatted(EARLIER_ENTRIES), List.of(at));
        }
        throw LedgerSnapshot.needsRestore(rows(earlier) < rows(later) ? earlier : later);
    }

    @Override
    void write(final ResultSet row, final CsvText csv) throws SQLException {
        csv.id(row.getLong("account_id"))
                .id(row.getLong("customer"))
                .name(row.getString("customer_name"))
                .name(row.getString("sub_account"))
                .name(row.getString("asset"))
                .amount(sum(row, "balance"));
    }

    private static long rows(final List<ArchivePeriod> periods) {
        return periods.stream().mapToLong(ArchivePeriod::rows).sum();
    }
}
