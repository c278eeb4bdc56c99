package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.AccountTrades.Role;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.PartitionRange;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Refuses to archive a period whose rows another part of the exchange still needs. Stateless. */
final class ArchiveGuard {
    /**
     * Tests whether the latest reconciliation reached the given sequence without differences. An unfinished run is
     * ignored unless it found differences.
     */
    private static final String IS_RECONCILED = """
            SELECT coalesce((SELECT differences = 0 AND sequence >= ? FROM reconciliation_runs
              WHERE problem IS NULL OR differences > 0 ORDER BY run_id DESC LIMIT 1), false)""";

    private static final String IS_UNSETTLED = """
            SELECT EXISTS (
                SELECT FROM settlement_control c, instruments i JOIN assets a ON a.asset_id IN (base_asset, quote_asset)
                WHERE a.name = 'DEC' AND EXISTS (SELECT FROM trades t
                  WHERE t.instrument_id = i.instrument_id AND t.trade_id > c.last_trade_id AND t.trade_id <= ?))
              OR EXISTS (
                SELECT FROM settlement_batches
                WHERE state IN ('prepared', 'pending') AND trades > 0 AND after_trade_id < ?)""";
    /**
     * Finds a webhook endpoint that still needs the period's rows. Paused and disabled endpoints are ignored;
     * otherwise, any customer could block archiving indefinitely.
     */
    private static final String LAGGING_WEBHOOK = """
            SELECT webhook_id FROM webhooks.endpoint e
            WHERE status = 'active' AND 'fill' = ANY (events) AND position < greatest(
              (SELECT 2 * sequence FROM %s made), (SELECT 2 * sequence + 1 FROM %s taken))
            LIMIT 1""";

    private static final String IS_OUT_OF_ORDER = """
            SELECT coalesce(? >= least((SELECT min(sequence) FROM stored_entries WHERE booked_at >= ?),
              (SELECT sequence FROM trades WHERE traded_at >= ? ORDER BY trade_id LIMIT 1)), false)""";

    private ArchiveGuard() {}

    static void check(final Connection connection, final ArchivePeriod period) throws SQLException {
        final long lastTrade = period.lastTradeId();
        if (!Sql.is(connection, IS_RECONCILED, period.lastSequence())) {
            throw refusal(period, "the ledger adapter's latest reconciliation must cover it and be clean");
        }
        if (Sql.is(connection, IS_UNSETTLED, lastTrade, lastTrade)) {
            throw refusal(period, "some of its trades are not settled on DeCoin");
        }
        if (Sql.is(connection, "SELECT to_regclass('webhooks.endpoint') IS NOT NULL")) {
            final long webhook = laggingWebhook(connection, period);
            if (webhook != 0) {
                throw refusal(period, "webhook " + webhook + " is still being sent its fills");
            }
        }
        if (Sql.is(connection, IS_OUT_OF_ORDER, period.lastSequence(), period.to(), period.to())) {
            throw refusal(period, "some of its events have entries in a later partition");
        }
    }

    /** Returns the id of a webhook that has yet to be sent a fill from before the period's end, or 0. */
    private static long laggingWebhook(final Connection connection, final ArchivePeriod period) throws SQLException {
        final AccountTrades trades = AccountTrades.of("e.account_id")
                .between(0, period.lastTradeId() + 1)
                .in(new PartitionRange(0, ChronoUnit.NANOS.between(Instant.EPOCH, period.to())));
        final String sql = LAGGING_WEBHOOK.formatted(
                trades.first(Role.MAKER, "trade_id, sequence", false, "1"),
                trades.first(Role.TAKER, "trade_id, sequence", false, "1"));
        return PagingPlannerSettings.read(connection, () -> Sql.number(connection, sql));
    }

    private static ArchiveException refusal(final ArchivePeriod period, final String reason) {
        return new ArchiveException("the period " + period + " cannot be archived yet: " + reason);
    }
}
