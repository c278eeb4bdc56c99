package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.AccountTrades.Role;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads ledger entries and their causes. A page merges the stored entries with those that the ledger derives from
 * trades. Stateless.
 */
public final class LedgerRows {
    /** The maximum number of entries per event. A self-trade has the most, with two amounts and a fee on each side. */
    static final int MAX_OF_ONE_EVENT = 6;

    private static final LedgerEntry.Kind[] KINDS = LedgerEntry.Kind.values();
    private static final String TRANSFER_CODE = Integer.toString(LedgerEntry.Kind.TRANSFER.code());

    /**
     * Queries each asset that an account has ever held, in the form that forces use of the account index; see
     * {@link TradeRows}. A fee can pass through the exchange's own accounts without creating a balance, so they are
     * searched for all assets. Only a master account gets the names of sub-accounts.
     */
    private static final String ENTRIES = """
            SELECT e.account_id, e.sequence, e.entry, a.name, e.amount, e.kind, e.booked_at,
          CASE WHEN e.kind = $transfer THEN (
            SELECT CASE WHEN e.amount < 0 THEN to_account ELSE from_account END
            FROM transfers WHERE transfer_id = e.sequence) END AS counter_account,
          CASE WHEN e.kind = $transfer THEN (
            SELECT (SELECT name FROM accounts WHERE master_account = ANY (?)
              AND account_id = CASE WHEN e.amount < 0 THEN to_account ELSE from_account END)
            FROM transfers WHERE transfer_id = e.sequence) END AS counter_account_name
            FROM unnest(?) AS owner (id) CROSS JOIN LATERAL (
              SELECT asset_id, name FROM assets WHERE name = coalesce(?, name) AND (owner.id < $firstCustomer
                OR asset_id = ANY (ARRAY(SELECT asset_id FROM balances WHERE account_id = owner.id))) OFFSET 0) a
            CROSS JOIN LATERAL (
              SELECT * FROM stored_entries
              WHERE account_id = ANY (ARRAY[owner.id]) AND asset_id = a.asset_id AND sequence >= ? AND sequence < ?$time
              ORDER BY account_id $order, sequence $order LIMIT ?) e
            ORDER BY e.sequence $order, e.entry LIMIT ?
            """.replace("$firstCustomer", Long.toString(ReservedAccounts.FIRST_CUSTOMER));

    /** Movements are adjustments, and transfers from the fee account (1) and to or from the house (2). */
    private static final String CAUSES = """
            SELECT t.sequence, 'trade_id' AS id_field, t.trade_id::text AS id,
              (SELECT symbol FROM instruments WHERE instrument_id = t.instrument_id), NULL AS reference,
              NULL AS label, NULL AS address, NULL AS beneficiary, NULL AS network, NULL AS transaction_id
            FROM ($trades) t
            UNION ALL
            SELECT e.sequence, cause.* FROM unnest(?, ?) AS e (account_id, sequence) CROSS JOIN LATERAL (
              SELECT 'deposit_id', encode(deposit_id, 'hex'), NULL, reference, label, NULL, NULL, arrival.*
              FROM deposits d LEFT JOIN LATERAL (
                SELECT network, transaction_id FROM network_deposits WHERE deposit_id = d.deposit_id
                UNION ALL
                SELECT 'decoin', tx_id FROM chain_deposits WHERE tx_id = encode(d.deposit_id, 'hex')
                LIMIT 1) arrival ON true
              WHERE account_id = e.account_id AND sequence = e.sequence
              UNION ALL
              SELECT 'withdrawal_id', withdrawal_id::text, NULL, reference, NULL, address, beneficiary, NULL, NULL
              FROM withdrawals WHERE account_id = e.account_id AND ended_sequence = e.sequence
              UNION ALL
              SELECT CASE WHEN kind = $transfer THEN 'transfer_id' END,
                CASE WHEN kind = $transfer THEN sequence::text END, NULL, reference, CASE
                  WHEN kind <> $transfer THEN NULL
                  WHEN from_account = 1 THEN 'Fee collection'
                  WHEN to_account = 2 THEN 'Dust given up on closing'
                  ELSE 'Payment from the exchange' END, NULL, NULL, NULL, NULL
              FROM movements WHERE sequence = e.sequence
              LIMIT 1) cause
            """.replace("$transfer", TRANSFER_CODE);

    private static final String TRADE_COLUMNS = "sequence, trade_id, instrument_id";

    private static final String NO_TRADES = "SELECT " + TRADE_COLUMNS + " FROM trades WHERE false";

    private LedgerRows() {}

    /** Creates a query for the accounts' entries in a span. Rows beyond the limit indicate a further page. */
    public static History.SqlQuery<List<LedgerEntry>> of(
            final List<Long> accounts, final String asset, final Span span) {
        return new AppendOnlyQuery<>(
                span,
                MAX_OF_ONE_EVENT,
                connection -> withCauses(connection, asset, read(connection, accounts, asset, span, true)));
    }

    /**
     * Creates a query that finds the entries of a kind which trades do not have. It reads no trades. The other stored
     * entries count towards the limit, and are returned without their causes.
     */
    static History.SqlQuery<List<LedgerEntry>> outsideTrades(
            final List<Long> accounts, final String asset, final LedgerEntry.Kind kind, final Span span) {
        return connection -> withCauses(
                connection,
                asset,
                read(connection, accounts, asset, span, false).stream()
                        .map(entry -> entry.kind() == kind ? entry : entry.causedBy(LedgerEntry.Cause.UNKNOWN))
                        .toList());
    }

    private static List<LedgerEntry> read(
            final Connection connection,
            final List<Long> accounts,
            final String asset,
            final Span requested,
            final boolean withDerived)
            throws SQLException {
        // The ledger may commit between two statements. Without a common end, a page could then have a trade's entries
        // but not an earlier deposit's, and the next page would continue after both.
        final DerivedEntries derived = DerivedEntries.now(connection);
        final Span span = requested.before(Math.min(requested.beforeId(), derived.sequence() + 1));
        final int count = span.limit() + MAX_OF_ONE_EVENT;
        final Array owners = connection.createArrayOf("bigint", accounts.toArray());
        final Span trades = derived.tradesIn(connection, span);
        final Comparator<LedgerEntry> bySequence = Comparator.comparingLong(LedgerEntry::sequence);
        final Comparator<LedgerEntry> order =
                (span.oldestFirst() ? bySequence : bySequence.reversed()).thenComparingInt(LedgerEntry::entry);
        // The partitions are found for the requested span, because a bound at the ledger's position excludes none.
        final List<Window> windows = TimedTable.LEDGER_ENTRIES.windows(connection, requested);
        return Window.readPage(windows, count, window -> {
            final List<LedgerEntry> stored = MergedRanges.read(
                    window.span().before(Math.min(window.span().beforeId(), span.beforeId())),
                    count,
                    LedgerEntry::sequence,
                    (part, rowsPerRange) ->
                            stored(connection, owners, asset, new Window(part, window.partitions()), rowsPerRange));
            if (!withDerived) {
                return stored;
            }
            final Span covered = stored.size() < count
                    ? trades
                    : derived.tradesIn(
                            connection,
                            MergedRanges.endingAt(span, stored.get(count - 1).sequence()));
            final List<LedgerEntry> ofTrades =
                    derived.read(connection, accounts, asset, Window.of(covered, window.partitions()), count);
            return Stream.concat(stored.stream(), ofTrades.stream())
                    .sorted(order)
                    .toList();
        });
    }

    static LedgerEntry.Kind kind(final ResultSet row) throws SQLException {
        return KINDS[row.getInt("kind") - 1];
    }

    /** Reads stored entries. Their cause is null if it has yet to be looked up. */
    private static List<LedgerEntry> stored(
            final Connection connection,
            final Array accounts,
            final String asset,
            final Window window,
            final int rowsPerRange)
            throws SQLException {
        final Span span = window.span();
        final String sql = ENTRIES.replace("$transfer", TRANSFER_CODE)
                .replace("$order", span.oldestFirst() ? "" : "DESC")
                .replace("$time", window.condition("booked_at", span));
        final int limit = span.limit() + MAX_OF_ONE_EVENT;
        return new BoundQuery(connection, sql)
                .with(accounts, accounts, asset, span.fromId(), span.beforeId())
                .withTimes(span)
                .with(rowsPerRange, limit)
                .listByKeptPlan(row -> new LedgerEntry(
                        row.getLong("account_id"),
                        row.getLong("sequence"),
                        row.getInt("entry"),
                        row.getString("name"),
                        row.getLong("amount"),
                        kind(row),
                        isWithinFirm(row)
                                ? new LedgerEntry.Cause("transfer_id", row.getString("sequence"), null)
                                : null,
                        row.getLong("counter_account"),
                        row.getString("counter_account_name"),
                        OrderRows.epochNs(row, "booked_at")));
    }

    private static boolean isWithinFirm(final ResultSet row) throws SQLException {
        final boolean isMovement = Stream.of(row.getLong("account_id"), row.getLong("counter_account"))
                .anyMatch(account -> account == ReservedAccounts.FEES || account == ReservedAccounts.HOUSE);
        return kind(row) == LedgerEntry.Kind.TRANSFER && !isMovement;
    }

    private static List<LedgerEntry> withCauses(
            final Connection connection, final String asset, final List<LedgerEntry> page) throws SQLException {
        final List<LedgerEntry> lacking =
                page.stream().filter(entry -> entry.cause() == null).toList();
        if (lacking.isEmpty()) {
            return page;
        }
        final Map<Long, LedgerEntry.Cause> causes = causes(connection, asset, lacking);
        return page.stream()
                .map(entry -> entry.cause() == null
                        ? entry.causedBy(causes.getOrDefault(entry.sequence(), LedgerEntry.Cause.UNKNOWN))
                        : entry)
                .toList();
    }

    private static Map<Long, LedgerEntry.Cause> causes(
            final Connection connection, final String asset, final List<LedgerEntry> rows) throws SQLException {
        final List<LedgerEntry> ofTrades =
                rows.stream().filter(entry -> entry.kind().occursInTrades()).toList();
        final String trades = ofTrades.isEmpty() ? NO_TRADES : tradesAround(connection, asset, ofTrades);
        final BoundQuery query = new BoundQuery(connection, CAUSES.replace("$trades", trades));
        query.with(
                connection.createArrayOf(
                        "bigint", rows.stream().map(LedgerEntry::account).toArray()),
                connection.createArrayOf(
                        "bigint", rows.stream().map(LedgerEntry::sequence).toArray()));
        final Map<Long, LedgerEntry.Cause> causes = new HashMap<>();
        query.each(found -> causes.put(found.getLong("sequence"), cause(found)));
        return causes;
    }

    /** Returns a query for the accounts' trades from the first of some entries to the last. */
    private static String tradesAround(final Connection connection, final String asset, final List<LedgerEntry> rows)
            throws SQLException {
        final LedgerEntry one = rows.get(0);
        final LedgerEntry other = rows.get(rows.size() - 1);
        final Window window = TimedTable.TRADES.whole(
                connection,
                Span.newest(0)
                        .during(
                                Math.min(one.timeNs(), other.timeNs()),
                                Math.max(one.timeNs(), other.timeNs()) + TimeBounds.NS_PER_US));
        final AccountTrades trades = window.tradesOf(
                rows.stream().map(LedgerEntry::account).distinct().toList());
        if (asset != null) {
            // A page for a rarely traded asset may span years, so reading the account's other trades would be slow.
            trades.inMarkets(BookedTrades.marketsOf(connection, asset));
        }
        return trades.all(Role.MAKER, TRADE_COLUMNS) + " UNION " + trades.all(Role.TAKER, TRADE_COLUMNS);
    }

    private static LedgerEntry.Cause cause(final ResultSet row) throws SQLException {
        return new LedgerEntry.Cause(
                row.getString("id_field"),
                row.getString("id"),
                row.getString("symbol"),
                row.getString("reference"),
                row.getString("label"),
                new LedgerEntry.Payment(
                        row.getString("address"),
                        row.getString("beneficiary"),
                        row.getString("network"),
                        row.getString("transaction_id")));
    }
}
