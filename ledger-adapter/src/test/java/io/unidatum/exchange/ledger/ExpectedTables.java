package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks the tables against a journal's events. {@link PlainLedger} is the oracle of the batched writer. */
public final class ExpectedTables {
    private ExpectedTables() {}

    /** Compares a database with a journal up to the given sequence, and returns the differences. */
    public static List<String> differences(
            final TestJournal journal, final long sequence, final TestPostgres postgres, final String database)
            throws SQLException {
        final PlainLedger expected = new PlainLedger(sequence);
        final JournalSource.Feed feed = journal.open(JournalPoint.START, expected);
        while (feed.poll() > 0) {
            // Drain the feed.
        }
        final List<String> found = new ArrayList<>();
        compare(
                found,
                "orders",
                expected.orders.values().stream().map(PlainLedger.Order::toString),
                postgres.query(
                        database,
                        "SELECT order_id, account_id, instrument_id, price, quantity, filled_quantity, filled_notional,"
                                + " fee, status, coalesce(cancel_reason, 0), accepted_sequence, last_sequence,"
                                + " client_order_id, reduced_quantity, coalesce(stop_price, 0),"
                                + " coalesce(display_quantity, 0), coalesce(quote_amount, 0),"
                                + " coalesce(trailing_offset, 0), coalesce(trailing_rate, 0),"
                                + " coalesce(linked_order_id, 0), expire_time IS NOT NULL, triggered_at IS NOT NULL"
                                + " FROM orders ORDER BY order_id"));
        compare(
                found,
                "trades",
                expected.trades.values().stream(),
                postgres.query(
                        database,
                        "SELECT trade_id, sequence, instrument_id, price, quantity, notional, maker_order_id,"
                                + " taker_order_id, maker_account, taker_account, maker_fee, taker_fee, taker_side,"
                                + " kind FROM trades ORDER BY trade_id"));
        compare(
                found,
                "balances",
                expected.balances.entrySet().stream()
                        .map(entry -> entry.getKey() + "|" + entry.getValue()[0] + "|" + entry.getValue()[1] + "|"
                                + entry.getValue()[2])
                        .sorted(),
                postgres
                        .query(database, "SELECT account_id, asset_id, available, held, sequence FROM balances")
                        .stream()
                        .sorted()
                        .toList());
        compare(
                found,
                "ledger_entries",
                expected.entries.stream().sorted(),
                postgres
                        .query(database, "SELECT sequence, account_id, asset_id, amount, kind FROM ledger_entries")
                        .stream()
                        .sorted()
                        .toList());
        compare(
                found,
                "order_amendments",
                expected.amendments.stream(),
                postgres.query(
                        database,
                        "SELECT sequence, order_id, new_price, new_quantity, coalesce(new_stop_price, 0)"
                                + " FROM order_amendments ORDER BY sequence"));
        compare(
                found,
                "order_reductions",
                expected.reductions.stream(),
                postgres.query(
                        database,
                        "SELECT sequence, order_id, account_id, quantity, leaves, reason FROM order_reductions"
                                + " ORDER BY sequence"));
        compare(
                found,
                "order_status_changes",
                expected.statusChanges.stream(),
                postgres.query(
                        database,
                        "SELECT sequence, order_id, account_id, status FROM order_status_changes ORDER BY sequence"));
        compare(
                found,
                "auctions",
                expected.auctions.stream(),
                postgres.query(
                        database,
                        "SELECT sequence, instrument_id, price, volume, surplus FROM auctions ORDER BY sequence"));
        compare(
                found,
                "positions",
                expected.positions.entrySet().stream()
                        .map(entry -> entry.getKey() + "|" + entry.getValue().quantity() + "|"
                                + entry.getValue().cost() + "|"
                                + entry.getValue().realised())
                        .sorted(),
                postgres
                        .query(database, "SELECT account_id, instrument_id, quantity, cost, realised FROM positions")
                        .stream()
                        .sorted()
                        .toList());
        compare(
                found,
                "candles",
                expected.candles.entrySet().stream()
                        .map(entry -> entry.getKey() + "|" + entry.getValue())
                        .sorted(),
                postgres
                        .query(
                                database,
                                "SELECT instrument_id, extract(epoch FROM minute)::bigint / 60, open, high, low, close,"
                                        + " volume, notional, trades, last_trade_id, taker_buy_volume,"
                                        + " taker_buy_notional FROM candles")
                        .stream()
                        .sorted()
                        .toList());
        compare(
                found,
                "second_candles",
                expected.seconds.entrySet().stream()
                        .map(entry -> entry.getKey() + "|" + entry.getValue())
                        .sorted(),
                postgres
                        .query(
                                database,
                                "SELECT instrument_id, extract(epoch FROM start)::bigint, open, high, low, close,"
                                        + " volume, notional, trades, last_trade_id, taker_buy_volume,"
                                        + " taker_buy_notional FROM second_candles, second_candles_position"
                                        + " WHERE NOT unsummed_trades && int8range(first_trade_id, last_trade_id + 1)")
                        .stream()
                        .sorted()
                        .toList());
        compare(
                found,
                "withdrawals",
                expected.withdrawals.values().stream().map(PlainLedger.Withdrawal::toString),
                postgres.query(
                        database,
                        "SELECT withdrawal_id, account_id, asset_id, amount, fee, max_fee, network_fee, address, state,"
                                + " encode(transaction_id, 'hex'), reason, requested_sequence, ended_sequence,"
                                + " cancel_requested_at IS NOT NULL"
                                + " FROM withdrawals ORDER BY withdrawal_id"));
        compare(
                found,
                "withdrawal_differences",
                Stream.of(),
                postgres.query(database, "SELECT * FROM withdrawal_differences"));
        compare(
                found,
                "position_differences",
                Stream.of(),
                postgres.query(database, "SELECT * FROM position_differences"));
        compare(
                found,
                "journal_position",
                Stream.of(Long.toString(sequence)),
                postgres.query(database, "SELECT sequence FROM journal_position"));
        compare(
                found,
                "entries not numbered from 1",
                Stream.of(),
                postgres.query(
                        database,
                        "SELECT sequence FROM ledger_entries GROUP BY sequence"
                                + " HAVING min(entry) <> 1 OR max(entry) <> count(*)"));
        compare(found, "ledger_imbalances", Stream.of(), postgres.query(database, "SELECT * FROM ledger_imbalances"));
        compare(
                found,
                "balance_differences",
                Stream.of(),
                postgres.query(database, "SELECT * FROM balance_differences"));
        return found;
    }

    private static void compare(
            final List<String> found, final String table, final Stream<String> expected, final List<String> actual) {
        final List<String> wanted = expected.toList();
        if (!wanted.equals(actual)) {
            final List<String> missing = new ArrayList<>(wanted);
            actual.forEach(missing::remove);
            final List<String> surplus = new ArrayList<>(actual);
            wanted.forEach(surplus::remove);
            found.add(table + " misses " + missing + " and has " + surplus + " too many");
        }
    }
}
