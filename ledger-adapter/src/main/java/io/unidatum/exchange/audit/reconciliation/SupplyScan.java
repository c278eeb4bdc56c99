package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares the sum of each asset's balances with its inflows less its outflows, which the contra accounts record. */
record SupplyScan(RunScope scope) implements Scan {
    private static final List<AccountRange> CONTRA_ACCOUNTS = List.of(new AccountRange(Long.MIN_VALUE, -1));
    private static final String KEYS = "SELECT account_id, asset_id FROM counter_accounts CROSS JOIN assets";

    /**
     * Sums all balances in one query, because the totals must come from a single snapshot. The cost is bounded, because
     * the table does not grow with trading history.
     */
    private static final String TOTALS =
            "SELECT asset_id, sum(b.available) + sum(b.held) FROM balances b GROUP BY asset_id";

    @Override
    public String name() {
        return "totals";
    }

    @Override
    public boolean step(final ScanProgress progress) throws SQLException {
        final ScanFindings findings = new ScanFindings();
        final List<PartialSum> verified = new ArrayList<>();
        final List<PartialSum> sums = scope.read(connection -> {
            final List<BalanceKey> keys =
                    Sql.list(connection, KEYS, row -> new BalanceKey(row.getLong(1), row.getInt(2)));
            final Map<BalanceKey, PartialSum> checkpoints = LedgerSums.checkpoints(connection, CONTRA_ACCOUNTS);
            final List<PartialSum> starts =
                    LedgerSums.starts(keys, progress.sums, scope.isFull() ? Map.of() : checkpoints);
            final List<PartialSum> advanced = LedgerSums.advance(connection, starts, scope.size());
            if (PartialSum.areComplete(advanced)) {
                final long sequence = LedgerSums.sequence(connection);
                for (final PartialSum sum : compare(connection, advanced, findings)) {
                    if (isNewer(sum, checkpoints.get(BalanceKey.of(sum)))) {
                        verified.add(new PartialSum(
                                sum.owner(), sum.group(), sequence, sum.amount(), true, sum.lastTrade()));
                    }
                }
            }
            return advanced;
        });
        LedgerSums.checkpoint(scope, verified);
        progress.findings.addAll(findings);
        progress.sums = PartialSum.areComplete(sums) ? List.of() : sums;
        return progress.sums.isEmpty();
    }

    /** Returns the sums of the assets that match. */
    private static List<PartialSum> compare(
            final Connection connection, final List<PartialSum> sums, final ScanFindings findings) throws SQLException {
        final Map<Integer, BigDecimal> supplies = new HashMap<>();
        sums.forEach(sum -> supplies.merge(sum.group(), sum.amount().negate(), BigDecimal::add));
        final Map<Integer, BigDecimal> totals = new HashMap<>();
        Sql.execute(connection, "SET LOCAL enable_seqscan = on");
        Sql.each(connection, TOTALS, row -> totals.put(row.getInt(1), row.getBigDecimal(2)));
        final Set<Integer> matching = new HashSet<>();
        LedgerSums.assetNames(connection).forEach((asset, name) -> {
            final BigDecimal supply = supplies.getOrDefault(asset, BigDecimal.ZERO);
            final BigDecimal total = totals.getOrDefault(asset, BigDecimal.ZERO);
            findings.assets++;
            if (total.compareTo(supply) == 0) {
                matching.add(asset);
            } else {
                findings.add(new Difference(
                        EventScan.CHECK,
                        "total " + name,
                        supply,
                        total,
                        "the sum of all balances is not what came in less what went out"));
            }
        });
        return sums.stream().filter(sum -> matching.contains(sum.group())).toList();
    }

    private static boolean isNewer(final PartialSum sum, final PartialSum checkpoint) {
        return checkpoint == null
                || sum.position() > checkpoint.position()
                || sum.amount().compareTo(checkpoint.amount()) != 0;
    }
}
