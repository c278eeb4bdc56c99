package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares a slice of the state machine's balances with their rows and their entries, in one snapshot of the ledger.
 * Each balance is compared as of the event at which the state machine reported it, so trading can continue.
 */
final class BalanceComparison {
    private static final String CHECK = "balance";
    private static final String ROWS = """
            SELECT b.account_id, b.asset_id, b.available, b.held, b.sequence, CASE WHEN b.sequence > r.sequence THEN
              (SELECT coalesce(sum(e.amount), 0) FROM stored_entries e
                WHERE e.account_id = b.account_id AND e.asset_id = b.asset_id AND e.sequence > r.sequence) ELSE 0 END
            FROM unnest(?::bigint[], ?::bigint[], ?::bigint[]) AS r (first, last, sequence)
            CROSS JOIN LATERAL (SELECT * FROM balances WHERE account_id BETWEEN r.first AND r.last OFFSET 0) b""";

    private final Map<BalanceKey, BalancesPage.Entry> state = new LinkedHashMap<>();
    private final Map<BalanceKey, Row> rows = new LinkedHashMap<>();
    private final NavigableMap<Long, Long> sequenceByFirstAccount = new TreeMap<>();
    private final ScanFindings findings = new ScanFindings();
    private final List<PartialSum> newCheckpoints = new ArrayList<>();
    private final Set<Long> suspects = new TreeSet<>();
    private final Map<Integer, BalancesPage.Entry> negatives = new HashMap<>();
    private final Map<BalanceKey, PartialSum> checkpoints;
    private final Map<Integer, String> assets;
    private final List<PartialSum> sums;
    private final Map<Long, TradeSums.Totals> laterTrades = new HashMap<>();

    /** A row of {@code balances}. {@code later} is the sum of its stored entries after the state machine's response. */
    private record Row(long available, long held, long sequence, BigDecimal later) {}

    /** Reads the ledger, and compares it if all {@link #sums()} are complete. */
    BalanceComparison(
            final Connection connection,
            final RunScope scope,
            final List<ClusterBalances.Page> pages,
            final List<PartialSum> carried)
            throws SQLException {
        for (final ClusterBalances.Page page : pages) {
            sequenceByFirstAccount.put(page.range().first(), page.sequence());
            page.entries().forEach(entry -> state.put(new BalanceKey(entry.account(), entry.assetId()), entry));
        }
        final List<AccountRange> ranges =
                pages.stream().map(ClusterBalances.Page::range).toList();
        Sql.each(
                connection,
                ROWS,
                row -> rows.put(
                        new BalanceKey(row.getLong(1), row.getInt(2)),
                        new Row(row.getLong(3), row.getLong(4), row.getLong(5), row.getBigDecimal(6))),
                AccountRange.firsts(ranges),
                AccountRange.lasts(ranges),
                pages.stream().mapToLong(ClusterBalances.Page::sequence).toArray());
        assets = LedgerSums.assetNames(connection);
        checkpoints = scope.isFull() && scope.isReadOnly() ? Map.of() : LedgerSums.checkpoints(connection, ranges);

        final Set<BalanceKey> keys = new LinkedHashSet<>(rows.keySet());
        keys.addAll(state.keySet());
        final List<PartialSum> starts = LedgerSums.starts(keys, carried, scope.isFull() ? Map.of() : checkpoints);
        sums = LedgerSums.advance(connection, starts, scope.size());
        if (PartialSum.areComplete(sums)) {
            laterTrades.putAll(new TradeSums(connection).after(changedAccounts()));
            sums.forEach(this::compare);
            findings.balances = state.size();
            findings.accounts =
                    state.keySet().stream().map(BalanceKey::account).distinct().count();
        }
    }

    List<PartialSum> sums() {
        return sums;
    }

    ScanFindings findings() {
        return findings;
    }

    /** One negative balance of each asset that has any. */
    Collection<BalancesPage.Entry> negatives() {
        return negatives.values();
    }

    /** The accounts with differences. */
    Set<Long> suspects() {
        return suspects;
    }

    /** The balances that match, and have changed since their checkpoints. */
    List<PartialSum> newCheckpoints() {
        return newCheckpoints;
    }

    /** Returns the accounts that have changed since the state machine's response, with that response's sequence. */
    private Map<Long, Long> changedAccounts() {
        final Map<Long, Long> changed = new HashMap<>();
        rows.forEach((key, row) -> {
            if (row.sequence() > sequenceOf(key)) {
                changed.put(key.account(), sequenceOf(key));
            }
        });
        return changed;
    }

    private long sequenceOf(final BalanceKey key) {
        return sequenceByFirstAccount.floorEntry(key.account()).getValue();
    }

    private void compare(final PartialSum sum) {
        final BalanceKey key = BalanceKey.of(sum);
        final BigDecimal entries = sum.amount();
        final long before = findings.differenceCount;
        final long sequence = sequenceOf(key);
        final BalancesPage.Entry entry = state.get(key);
        final BigDecimal total = entry == null ? BigDecimal.ZERO : BigDecimal.valueOf(entry.available() + entry.held());
        final Row row = rows.get(key);
        final TradeSums.Totals later = laterTrades.getOrDefault(key.account(), TradeSums.Totals.NONE);
        final BigDecimal summed =
                entries.subtract(later.of(key.asset())).subtract(row == null ? BigDecimal.ZERO : row.later());
        if (summed.compareTo(total) != 0) {
            report(
                    key,
                    total,
                    summed,
                    "its ledger entries up to event " + sequence + " are not what the state machine has");
        }
        if (entry != null && (entry.available() < 0 || entry.held() < 0)) {
            negatives.putIfAbsent(key.asset(), entry);
            report(
                    key,
                    BigDecimal.ZERO,
                    BigDecimal.valueOf(Math.min(entry.available(), entry.held())),
                    "the state machine has a negative amount " + (entry.held() < 0 ? "on hold" : "available"));
        }
        if (row != null) {
            compareRow(key, row, entries, sequence);
        } else if (total.signum() != 0) {
            report(key, total, BigDecimal.ZERO, "there is no row in balances");
        }
        if (findings.differenceCount > before) {
            suspects.add(key.account());
        } else if (row != null) {
            final long lastTrade = Math.min(sum.lastTrade(), later.firstTrade() - 1);
            final PartialSum verified = new PartialSum(key.account(), key.asset(), sequence, total, true, lastTrade);
            if (isOutdated(checkpoints.get(key), row, verified)) {
                newCheckpoints.add(verified);
            }
        }
    }

    private void compareRow(final BalanceKey key, final Row row, final BigDecimal entries, final long sequence) {
        final BalancesPage.Entry entry = state.get(key);
        final BigDecimal total = BigDecimal.valueOf(row.available()).add(BigDecimal.valueOf(row.held()));
        final boolean isUnchanged = row.sequence() <= sequence;
        if (isUnchanged && entry == null && (row.available() != 0 || row.held() != 0)) {
            report(key, BigDecimal.ZERO, total, "the state machine has no such balance");
        } else if (total.compareTo(entries) != 0) {
            report(key, entries, total, "its row in balances is not the sum of its ledger entries");
        } else if (isUnchanged
                && entry != null
                && (row.available() != entry.available() || row.held() != entry.held())) {
            findings.add(Difference.of(
                    CHECK,
                    subject(key) + " available",
                    entry.available(),
                    row.available(),
                    "its row in balances splits available and held differently, at event " + sequence));
        }
    }

    /** A trade outdates all checkpoints of its accounts, or every run would read it again for idle balances. */
    private static boolean isOutdated(final PartialSum checkpoint, final Row row, final PartialSum verified) {
        return checkpoint == null
                || checkpoint.position() < row.sequence()
                || checkpoint.lastTrade() != verified.lastTrade()
                || checkpoint.amount().compareTo(verified.amount()) != 0;
    }

    private void report(final BalanceKey key, final BigDecimal expected, final BigDecimal found, final String text) {
        findings.add(new Difference(CHECK, subject(key), expected, found, text));
    }

    private String subject(final BalanceKey key) {
        return "account " + key.account() + " " + assets.getOrDefault(key.asset(), "asset " + key.asset());
    }
}
