package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.postgresql.util.PSQLState;

/**
 * Compares the state machine, the ledger and the chains. Each balance is compared at the sequence at which the state
 * machine reported it, so trading can continue without causing false differences.
 *
 * <p>Not thread safe. Calls block, and write nothing unless checkpoints are requested.
 */
public final class Reconciler {
    private static final String CHECK = "balance";
    private static final long LEDGER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_MS = 20;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final int ALL_WALLETS = 1_000_000;
    private static final int CHANGED_WALLETS = 256;
    private static final int ALL_TRANSFERS = 100_000;
    private static final int NEW_TRANSFERS = 500;

    private final BalanceSource source;
    private final Database database;
    private final DecoinNodeClient node;
    private final List<NetworkSettings> networks;

    /** Creates a reconciler. {@code node} is null without DeCoin, and {@code networks} covers the other assets. */
    public Reconciler(
            final BalanceSource source,
            final DataSource dataSource,
            final DecoinNodeClient node,
            final List<NetworkSettings> networks) {
        this.networks = List.copyOf(networks);
        this.source = source;
        this.database = new Database(dataSource);
        this.node = node;
    }

    /**
     * Runs a reconciliation.
     *
     * @param completeHistory true to add up all entries and movements; false to rely on the checkpoints of clean runs.
     * @param remember whether to store checkpoints for the sums that match.
     * @return the report, which includes the reason if the run could not finish.
     */
    public Report run(final boolean completeHistory, final boolean remember) {
        return run(completeHistory, remember, () -> {});
    }

    Report run(final boolean completeHistory, final boolean remember, final Runnable onProgress) {
        final Report report = new Report(completeHistory, onProgress);
        try {
            balances(completeHistory, remember, report);
            database.change(connection -> {
                final long after = completeHistory ? 0 : checkpoint(connection);
                LedgerCheck.run(connection, after, completeHistory, report);
            });
            chain(completeHistory, report);
            new NetworkCheck(networks, database, RETRY_DELAY).run(report, remember);
            database.transact(WithdrawalPauses::open).forEach(pause -> report.note(pause.text()));
            if (remember && report.differenceCount() == 0) {
                database.change(connection -> LedgerCheck.remember(connection, report.sequence()));
            }
            return report.end("");
        } catch (final SQLException ex) {
            return report.end(cause(ex));
        } catch (final CommandFailedException ex) {
            return report.end("the cluster did not return its balances (" + ex.failure() + "): is there a leader?");
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            return report.end("interrupted");
        } catch (final IllegalStateException ex) {
            return report.end(String.valueOf(ex.getMessage()));
        }
    }

    /**
     * Describes an SQL error. A missing table or column means that the ledger adapter has not yet migrated the schema.
     */
    private static String cause(final SQLException ex) {
        final String state = ex.getSQLState();
        if (PSQLState.UNDEFINED_TABLE.getState().equals(state)
                || PSQLState.UNDEFINED_COLUMN.getState().equals(state)) {
            return "PostgreSQL's tables are of another version, "
                    + ex.getMessage().lines().findFirst().orElse("") + ": start this version's ledger adapter first";
        }
        return "PostgreSQL: " + ex.getMessage();
    }

    private void balances(final boolean completeHistory, final boolean remember, final Report report)
            throws SQLException, InterruptedException {
        final Set<Key> seen = new HashSet<>();
        long first = -1;
        long cursor = 0;
        do {
            final BalancesPage page = source.page(cursor);
            first = first < 0 ? page.sequence() : first;
            cursor = page.nextCursor();
            awaitLedger(page.sequence());
            compare(page, completeHistory, remember, report);
            page.entries().forEach(entry -> seen.add(new Key(entry.account(), entry.assetId())));
        } while (cursor != 0);
        final long since = first;
        database.change(connection -> reportUnknownBalances(connection, seen, since, report));
    }

    private void compare(
            final BalancesPage page, final boolean completeHistory, final boolean remember, final Report report)
            throws SQLException {
        if (page.entries().isEmpty()) {
            return;
        }
        database.change(connection -> {
            final List<BalancesPage.Entry> right = new ArrayList<>();
            LedgerSums.page(connection, page, completeHistory, (entry, books) -> {
                if (isRight(entry, books, page.sequence(), report)) {
                    right.add(entry);
                }
            });
            if (remember && !right.isEmpty()) {
                LedgerSums.checkpoint(connection, right, page.sequence());
            }
        });
        report.compared(
                page.entries().stream()
                        .map(BalancesPage.Entry::account)
                        .distinct()
                        .count(),
                page.entries().size());
    }

    private static boolean isRight(
            final BalancesPage.Entry entry, final LedgerSums.Balance books, final long sequence, final Report report) {
        final long before = report.differenceCount();
        final String subject = "account " + Long.toUnsignedString(entry.account()) + " " + books.asset();
        final BigDecimal total = BigDecimal.valueOf(entry.available() + entry.held());
        if (books.summed().compareTo(total) != 0) {
            report.add(new Difference(
                    CHECK,
                    subject,
                    total,
                    books.summed(),
                    "its ledger entries up to event " + sequence + " are not what the state machine has"));
        }
        if (books.available() == null) {
            if (total.signum() != 0) {
                report.add(new Difference(CHECK, subject, total, BigDecimal.ZERO, "there is no row in balances"));
            }
            return report.differenceCount() == before;
        }
        final BigDecimal row = BigDecimal.valueOf(books.available()).add(BigDecimal.valueOf(books.held()));
        if (row.compareTo(books.summed().add(books.later())) != 0) {
            report.add(new Difference(
                    CHECK,
                    subject,
                    books.summed().add(books.later()),
                    row,
                    "its row in balances is not the sum of its ledger entries"));
        } else if (books.rowSequence() <= sequence
                && (books.available() != entry.available() || books.held() != entry.held())) {
            report.add(Difference.of(
                    CHECK,
                    subject + " available",
                    entry.available(),
                    books.available(),
                    "its row in balances splits available and held differently, at event " + sequence));
        }
        return report.differenceCount() == before;
    }

    /** Reports balances that exist in the ledger but not in the state machine. */
    private static void reportUnknownBalances(
            final Connection connection, final Set<Key> seen, final long since, final Report report)
            throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT account_id, asset_id, available + held,"
                + " coalesce((SELECT name FROM assets a WHERE a.asset_id = b.asset_id), 'asset ' || asset_id)"
                + " FROM balances b WHERE (available <> 0 OR held <> 0) AND sequence <= ?")) {
            select.setFetchSize(10_000);
            select.setLong(1, since);
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    if (!seen.contains(new Key(row.getLong(1), row.getInt(2)))) {
                        report.add(Difference.of(
                                CHECK,
                                "account " + Long.toUnsignedString(row.getLong(1)) + " " + row.getString(4),
                                0,
                                row.getLong(3),
                                "the state machine has no such balance"));
                    }
                }
            }
        }
    }

    void chain(final boolean completeHistory, final Report report) throws SQLException, InterruptedException {
        final int chain = database.transact(CustodyRecords::chain);
        if (chain < 0) {
            report.note("settlement has not started: there is nothing on the chain to compare");
            return;
        }
        database.change(connection -> {
            CustodyRecords.totals(connection, chain, report);
            if (completeHistory) {
                CustodyRecords.moved(connection, chain, report);
            }
        });
        if (node == null) {
            report.note("DECOIN_NODE_URL is not set: the wallets were compared with the records only");
            return;
        }
        final int wallets = completeHistory
                ? ALL_WALLETS
                : Math.max(CHANGED_WALLETS, database.transact(CustodyRecords::changedWallets));
        try {
            new ChainCheck(database, node, wallets, completeHistory ? ALL_TRANSFERS : NEW_TRANSFERS).run(chain, report);
        } catch (final IllegalStateException ex) {
            // An outage of DeCoin must not hide a shortfall on another network.
            report.unfinished(ex.getMessage());
        }
    }

    private void awaitLedger(final long sequence) throws SQLException, InterruptedException {
        final long deadlineNs = System.nanoTime() + LEDGER_TIMEOUT_NS;
        while (true) {
            final long reached =
                    database.transact(connection -> Math.max(0, LedgerProgress.request(connection, sequence)));
            if (reached >= sequence) {
                return;
            }
            if (System.nanoTime() > deadlineNs) {
                throw new IllegalStateException("the ledger is at event " + reached + " and does not reach " + sequence
                        + ": is the ledger adapter running?");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    private static long checkpoint(final Connection connection) throws SQLException {
        return Sql.number(
                connection, "SELECT coalesce(min(sequence), 0) FROM reconciliation_checkpoints WHERE account_id < 0");
    }

    private record Key(long account, int assetId) {}
}
