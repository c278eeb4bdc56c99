package io.unidatum.exchange.cli.operator.backup;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.audit.reconciliation.BackupReconciler;
import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.node.ExchangeNode;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.backup.BackupRestore;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import io.unidatum.exchange.runtime.postgres.PostgresOptions;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.runtime.settings.Secret;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/**
 * Restores a backup into a scratch folder, starts a node and PostgreSQL on it, lets the ledger catch up, and reconciles
 * the two.
 *
 * <p>It cannot pay or send anything. The ledger runs without a key, settlement or networks; nothing that sends e-mail
 * or webhooks is started; and everything listens on a random loopback address. The node has the live cluster's
 * sessions, but a leader that has just started closes them without contacting their clients. Not thread safe.
 */
final class Rehearsal {
    private static final Duration MAX_STALL = Duration.ofMinutes(10);
    private static final long POLL_MS = 50;

    /** Ports below the ephemeral range. The address is unused, so only a listener on all addresses could conflict. */
    private static final int BASE_PORT = 9_990;

    private final String host = ThreadLocalRandom.current()
            .ints(3, 1, 255)
            .mapToObj(Integer::toString)
            .collect(Collectors.joining(".", "127.", ""));
    private final List<MemberEndpoints> members = MemberEndpoints.parse(host, BASE_PORT);
    private final LedgerContext ledgerContext = new LedgerContext();
    private final Path scratch;
    private final PrintWriter out;

    /** Prepares a rehearsal. Of the live database's settings, only the names of the user and the database are used. */
    Rehearsal(final Path scratch, final PostgresOptions live, final PrintWriter out) {
        this.scratch = scratch;
        this.out = out;
        ledgerContext.members = members;
        ledgerContext.bindHost = host;
        ledgerContext.ownHost = host;
        ledgerContext.isScratchCopy = true;
        ledgerContext.statusPort = BASE_PORT + MemberEndpoints.PORTS_PER_MEMBER - 2;
        ledgerContext.postgres.host = host;
        ledgerContext.postgres.port = BASE_PORT + MemberEndpoints.PORTS_PER_MEMBER - 1;
        ledgerContext.postgres.user = live.user;
        ledgerContext.postgres.database = live.database;
    }

    /**
     * Runs the rehearsal. The decrypted data is deleted if it is clean, and otherwise left for inspection.
     *
     * @param embedded the folder of the servers of {@code run}, which need not exist.
     */
    Report run(final BackupRestore nodes, final DatabaseRestore database, final Path embedded)
            throws IOException, InterruptedException, SQLException {
        PrivateFolder.create(scratch);
        final ExchangeNodeContext nodeContext = nodeContext();
        nodes.restore(nodeContext.dataDir);
        final PostgresOptions options = ledgerContext.postgres;
        final Path data = scratch.resolve("postgres");
        final Report report;
        try (ScratchPostgres server = new ScratchPostgres(data, options.port)) {
            database.start(server, data, options, embedded);
            options.password = new Secret(server.resetPassword(options.user, options.database));
            try (ExchangeNode node = ExchangeNode.launch(nodeContext);
                    HikariDataSource pool = PoolBuilder.singleConnection(ledgerContext.connectionsWithoutTimeout())) {
                requireEarlier(pool, awaitReplay(node));
                report = reconcile(node, pool);
            }
        }
        if (report.exitCode() == 0) {
            PrivateFolder.clear(scratch);
        }
        return report;
    }

    private ExchangeNodeContext nodeContext() {
        final ExchangeNodeContext ctx = new ExchangeNodeContext();
        ctx.members = members;
        ctx.dataDir = scratch.resolve("node");
        // Buffers go to the scratch folder, because a container's shared memory may be too small for a node.
        ctx.aeronDirectoryName = scratch.resolve("node-buffers").toString();
        ledgerContext.aeronDirectoryName = scratch.resolve("ledger-buffers").toString();
        // A second snapshot would let the node trim journal that the ledger has yet to read.
        ctx.housekeeping.snapshotIntervalNs = 0;
        ctx.housekeeping.snapshotLogBytes = 0;
        ctx.housekeeping.snapshotJournalBytes = 0;
        return ctx;
    }

    /** Returns the last sequence of the restored log. */
    private static long awaitReplay(final ExchangeNode node) throws IOException, InterruptedException {
        await(
                "the restored node",
                () -> node.health().restoredSequence() != null,
                () -> node.health().consensus().servicePosition(),
                () -> node.health().disk().damaged()
                        ? "its files are damaged"
                        : node.health().error());
        return node.health().restoredSequence();
    }

    private void requireEarlier(final DataSource database, final long nodeSequence) throws IOException, SQLException {
        try (Connection connection = database.getConnection()) {
            final long stored = Sql.number(connection, LostRecords.LAST_EVENT);
            out.println("Restored the node at sequence " + nodeSequence + ", and PostgreSQL at " + stored);
            out.flush();
            if (stored > nodeSequence) {
                throw new IOException("PostgreSQL is ahead of the node, so the two cannot be restored together");
            }
        }
    }

    private Report reconcile(final ExchangeNode node, final DataSource database)
            throws IOException, InterruptedException, SQLException {
        final BackupReconciler reconciler = new BackupReconciler(database);
        reconciler.checkRestorePoint();
        final NodeBalances balances = new NodeBalances(node);
        final long target = balances.page(0).sequence();
        try (LedgerAdapter ledger = LedgerAdapter.launch(ledgerContext)) {
            await(
                    "the ledger",
                    () -> ledger.committedSequence() >= target,
                    ledger::committedSequence,
                    () -> ledger.fault() == null
                            ? node.health().error()
                            : ledger.fault().getMessage());
            return reconciler.finish(balances);
        }
    }

    /** Waits for as long as a component makes progress. {@code failure} supplies null until it has failed. */
    private static void await(
            final String component,
            final BooleanSupplier isDone,
            final LongSupplier progress,
            final Supplier<String> failure)
            throws IOException, InterruptedException {
        long reached = progress.getAsLong();
        long reachedNs = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            final String reason = failure.get();
            if (reason != null) {
                throw new IOException(component + " has failed: " + reason);
            }
            if (progress.getAsLong() != reached) {
                reached = progress.getAsLong();
                reachedNs = System.nanoTime();
            } else if (System.nanoTime() - reachedNs > MAX_STALL.toNanos()) {
                throw new IOException(component + " has made no progress for " + MAX_STALL.toMinutes() + " minutes");
            }
            Thread.sleep(POLL_MS);
        }
    }
}
