package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Compares DeCoin wallets' recorded balances with the node. The cursor is the last wallet that was compared. A quick
 * pass takes only the wallets that have changed since the mark, which is a time in epoch ms.
 */
record WalletScan(RunScope scope, DecoinNodeClient node) implements Scan {
    static final String CHECK = "chain";

    private static final int PAGE = 256;

    /** The records lag the chain slightly, so a mismatch is rechecked before it is reported. */
    private static final int ATTEMPTS = 5;

    private static final long PAUSE_MS = 400;

    /**
     * Selects the time one minute ago, in epoch ms. The margin covers changes that are timestamped but not yet
     * committed.
     */
    private static final String NOW = "SELECT floor(extract(epoch FROM now() - interval '1 minute') * 1000)";

    private static final String LATEST = """
            SELECT floor(extract(epoch FROM updated_at) * 1000) FROM settlement_wallets
            WHERE kind <> 'deposit' OR confirmed <> 0 ORDER BY updated_at DESC OFFSET ? LIMIT 1""";
    private static final String IDS = """
            SELECT wallet_id FROM settlement_wallets
            WHERE wallet_id > ? AND updated_at >= ? AND (kind <> 'deposit' OR confirmed <> 0)
            ORDER BY wallet_id LIMIT ?""";

    @Override
    public String name() {
        return "decoin wallets";
    }

    @Override
    public void begin(final ScanProgress progress, final ScanProgress previous) throws SQLException {
        progress.cursor = Integer.MIN_VALUE;
        if (!scope.isFull()) {
            final boolean wasClean = previous.isFinished() && previous.findings.differenceCount == 0;
            final long latest = scope.read(connection -> Sql.number(connection, LATEST, PAGE));
            progress.mark = Math.min(latest, wasClean ? previous.nextMark : previous.mark);
            progress.nextMark = scope.read(connection -> Sql.number(connection, NOW));
        }
    }

    @Override
    public boolean step(final ScanProgress progress) throws SQLException, InterruptedException {
        final int limit = Math.min(PAGE, scope.size().keys());
        final Instant since = Instant.ofEpochMilli(progress.mark);
        final List<Integer> ids = scope.read(
                connection -> Sql.list(connection, IDS, row -> row.getInt(1), progress.cursor, since, limit));
        if (ids.isEmpty()) {
            return true;
        }
        Map<Integer, Difference> differences = compare(ids);
        for (int attempt = 1; attempt < ATTEMPTS && !differences.isEmpty(); attempt++) {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            differences = compare(differences.keySet());
        }
        dropUnlistedSurpluses(differences);
        final ScanFindings findings = progress.findings;
        for (final Difference difference : differences.values()) {
            findings.add(difference);
            findings.loss = findings.loss.add(difference.expected()).subtract(difference.found());
        }
        findings.wallets += ids.size();
        progress.cursor = ids.get(ids.size() - 1);
        return ids.size() < limit;
    }

    /** Anyone can send dust that the node never lists. It cannot be recorded, and counts towards no balance. */
    private void dropUnlistedSurpluses(final Map<Integer, Difference> differences) throws SQLException {
        final List<Integer> ids = differences.keySet().stream()
                .filter(id -> differences
                                .get(id)
                                .found()
                                .compareTo(differences.get(id).expected())
                        > 0)
                .toList();
        if (ids.isEmpty()) {
            return;
        }
        for (final DecoinRecords.Wallet wallet : scope.read(connection -> DecoinRecords.wallets(connection, ids))) {
            if (DecoinComparison.await(node.history(wallet.address())).isEmpty()) {
                differences.remove(wallet.id());
            }
        }
    }

    private Map<Integer, Difference> compare(final Collection<Integer> ids) throws SQLException {
        final Map<Integer, Difference> differences = new TreeMap<>();
        for (final DecoinRecords.Wallet wallet : scope.read(connection -> DecoinRecords.wallets(connection, ids))) {
            final long balance = DecoinComparison.await(node.balance(wallet.address()));
            if (!wallet.explains(balance)) {
                differences.put(
                        wallet.id(),
                        Difference.of(
                                CHECK,
                                "wallet " + wallet.name() + " " + wallet.address(),
                                wallet.nearest(balance),
                                balance,
                                "the balance on the node differs from the records, pending transfers included"));
            }
        }
        return differences;
    }
}
