package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.audit.reconciliation.CustodyRecords.Wallet;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.ledger.fence.Database;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Compares settlement's recorded wallet balances and transfers with the DeCoin node. */
final class ChainCheck {
    static final String NETWORK = "decoin";

    private static final String CHECK = "chain";
    /** The records lag the chain slightly, so a mismatch is rechecked before it is reported. */
    private static final int ATTEMPTS = 5;

    private static final long PAUSE_MS = 400;

    private final Database database;
    private final DecoinNodeClient node;
    private final int wallets;
    private final int transfers;

    /**
     * Constructs the check.
     *
     * @param wallets the number of most recently changed wallets to check.
     * @param transfers the number of most recent transfers to check.
     */
    ChainCheck(final Database database, final DecoinNodeClient node, final int wallets, final int transfers) {
        this.database = database;
        this.node = node;
        this.wallets = wallets;
        this.transfers = transfers;
    }

    void run(final int chain, final Report report) throws SQLException, InterruptedException {
        List<Wallet> open = database.transact(connection -> CustodyRecords.wallets(connection, chain, wallets));
        open.forEach(wallet -> report.wallet());
        final List<Difference> found = new ArrayList<>();
        for (int attempt = 0; attempt < ATTEMPTS && !open.isEmpty(); attempt++) {
            if (attempt > 0) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                final List<Integer> ids = open.stream().map(Wallet::id).toList();
                open = database.transact(connection -> CustodyRecords.wallets(connection, chain, wallets)).stream()
                        .filter(wallet -> ids.contains(wallet.id()))
                        .toList();
            }
            found.clear();
            final List<Wallet> differing = new ArrayList<>();
            for (final Wallet wallet : open) {
                final long balance = query(wallet);
                report.progress();
                if (!wallet.explains(balance)) {
                    differing.add(wallet);
                    found.add(Difference.of(
                            CHECK,
                            "wallet " + wallet.name() + " " + wallet.address(),
                            wallet.nearest(balance),
                            balance,
                            "the balance on the node differs from the records, pending transfers included"));
                }
            }
            open = differing;
        }
        found.forEach(report::add);
        final long before = report.differenceCount();
        transfers(chain, report);
        // A node that lacks our transfers is behind or on another chain, so its balances prove nothing.
        if (report.differenceCount() == before) {
            assess(chain, found, report);
        }
    }

    private void assess(final int chain, final List<Difference> differences, final Report report) throws SQLException {
        final long scanned = database.transact(connection -> CustodyRecords.scannedHeight(connection, chain));
        if (scanned < 0) {
            return;
        }
        final BigDecimal loss = differences.stream()
                .map(wallet -> wallet.expected().subtract(wallet.found()))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        final BigDecimal shortfall = database.transact(connection -> CustodyRecords.shortfall(connection, chain))
                .add(loss);
        final long height;
        try {
            height = node.height(scanned).join();
        } catch (final CompletionException ex) {
            throw new IllegalStateException("the DeCoin node does not answer: " + message(ex), ex);
        }
        if (height >= scanned) {
            report.assessed(new Coverage(
                    CustodyRecords.ASSET, shortfall, loss, Map.of(NETWORK, new Coverage.Scan(scanned, height))));
        }
    }

    /** Verifies transfers by reading their blocks, since a lookup by id makes the node scan its whole chain. */
    private void transfers(final int chain, final Report report) throws SQLException {
        final Map<Long, List<String>> byHeight =
                database.transact(connection -> CustodyRecords.confirmedTransfers(connection, chain, transfers));
        for (final Map.Entry<Long, List<String>> entry : byHeight.entrySet()) {
            final Set<String> there;
            try {
                there = node.block(entry.getKey())
                        .join()
                        .map(block -> Set.copyOf(block.transactionIds()))
                        .orElse(Set.of());
            } catch (final CompletionException ex) {
                throw new IllegalStateException("the DeCoin node does not answer: " + message(ex), ex);
            }
            for (final String id : entry.getValue()) {
                report.transfer();
                if (!there.contains(id)) {
                    report.add(Difference.of(
                            CHECK, "transfer " + id, 1, 0, "the records have it in a block, the node does not"));
                }
            }
        }
    }

    private long query(final Wallet wallet) {
        try {
            return node.balance(wallet.address()).join();
        } catch (final CompletionException ex) {
            throw new IllegalStateException("the DeCoin node does not answer: " + message(ex), ex);
        }
    }

    private static String message(final CompletionException ex) {
        return String.valueOf(ex.getCause().getMessage());
    }
}
