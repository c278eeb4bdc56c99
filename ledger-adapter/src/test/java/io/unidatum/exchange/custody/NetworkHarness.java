package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.audit.reconciliation.NetworkReports;
import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.custody.session.FundsQueries;
import io.unidatum.exchange.custody.session.NetworkAddresses;
import io.unidatum.exchange.custody.session.NetworkAlerts;
import io.unidatum.exchange.custody.withdrawals.WithdrawalScreeningAgent;
import io.unidatum.exchange.decoin.funds.ScriptedExchange;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.held.HeldDecisions;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.Payment;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.runtime.settings.UrlList;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.testing.Deadline;
import io.unidatum.exchange.vault.TestVault;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs a chain node, PostgreSQL, a vault and a scripted exchange. Tests step the network's agent manually. */
public abstract class NetworkHarness {
    public static final long ALICE = 1_001;
    public static final long BOB = 1_002;
    public static final long ONE = 100_000_000L;
    public static final int ETH = 3;
    public static final int USD = 4;
    public static final int BTC = 5;

    private static final Ed25519Key ADAPTER_KEY = Ed25519Key.generate();
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** The migrations of custody's tables since version 0.3.0. */
    private static final List<String> MIGRATIONS = List.of(
            "V140__outgoing_transactions",
            "V141__sweep_delays",
            "V145__cold_transactions",
            "V147__unserved_blocks",
            "V148__small_deposits_measured",
            "V149__doubts_dismissed",
            "V163__undone_payments");

    @TempDir
    public Path folder;

    public HikariDataSource dataSource;
    public ScriptedExchange exchange;
    public NetworkSettings settings;
    public TestVault vault;

    /** The addresses that the adapter is given in place of {@link #vault}'s; null for that one. */
    UrlList vaultUrls;

    public NetworkWatch watch;
    WithdrawalScreeningAgent screening;
    OperatorChecks checks = OperatorChecks.none();

    @BeforeEach
    void start() throws Exception {
        final TestPostgres postgres = TestPostgres.shared();
        dataSource = postgres.dataSource(postgres.createPartitionedDatabase(), 3);
        exchange = new ScriptedExchange(dataSource);
        execute("UPDATE assets SET name = 'EUR' WHERE name = 'USD'");
        exchange.createAsset(ETH, "ETH");
        exchange.createAsset(USD, "USD");
        exchange.createAsset(BTC, "BTC");
        exchange.createAccount(ALICE);
        exchange.createAccount(BOB);
        prepare();
        vault = new TestVault(TestNetwork.SEED, settings, folder.resolve("signed"));
        restart();
        // Scanning starts after the current chain tip.
        runUntil("SELECT count(*) FROM network_scans", "1");
    }

    /** Starts a node, and sets {@link #settings}. */
    protected abstract void prepare() throws Exception;

    @AfterEach
    void stop() {
        if (watch != null) {
            watch.onClose();
        }
        CloseHelper.closeAll(vault, dataSource);
    }

    /** Simulates a crash and restart of the adapter, with the current settings. */
    public final void restart() {
        if (watch != null) {
            watch.onClose();
        }
        final CustodyContext context = new CustodyContext();
        context.networks = List.of(settings);
        context.checks = checks;
        context.sealWith(ADAPTER_KEY);
        context.vaultUrl = vaultUrls == null ? UrlList.of(vault.url()) : vaultUrls;
        context.vaultSecret = TestVault.SECRET;
        context.pollMs = 0;
        context.batchMs = 0;
        context.retryMs = 50;
        context.roundMs = 150;
        context.alertExpiryMs = TimeUnit.MINUTES.toMillis(1);
        context.commandTimeoutMs = 500;
        context.readWaitMs = 50;
        watch = new NetworkWatch(settings, context);
        watch.start(dataSource, Terms.always(), exchange);
        screening = new WithdrawalScreeningAgent(context, exchange, Runnable::run, dataSource, Terms.always());
    }

    public final String address(final long account) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return new NetworkAddresses(settings, new NetworkAlerts("test"))
                    .issueAddress(connection, Math.toIntExact(account));
        }
    }

    /** Requests a withdrawal for Alice and marks it as accepted. */
    public final long withdraw(final int asset, final long amount, final String address) throws SQLException {
        final long id = exchange.requestWithdrawal(ALICE, asset, amount, 0, address);
        tellVault(id, amount, address);
        decide(id, "accepted");
        return id;
    }

    final void tellVault(final long id, final long amount, final String address) throws SQLException {
        final String[] row =
                text("SELECT name || ' ' || scale || ' ' || (extract(epoch FROM requested_at) * 1e9)::bigint"
                                + " FROM withdrawals JOIN assets USING (asset_id) WHERE withdrawal_id = " + id)
                        .split(" ");
        vault.request(
                new Payment.Withdrawal(id, ALICE, amount, Long.parseLong(row[2])),
                row[0],
                Long.parseLong(row[1]),
                address);
    }

    final void decide(final long id, final String state) throws SQLException {
        execute("INSERT INTO withdrawal_checks (withdrawal_id, state, reason, decided_by) VALUES (" + id + ", '" + state
                + "', 'as decided', 'exchange') ON CONFLICT (withdrawal_id) DO UPDATE SET state = excluded.state");
    }

    public final void endByHand(final long id) {
        exchange.end(ALICE, id, WithdrawalState.FAILED, 0, new byte[32], "paid by hand");
        vault.end(id);
    }

    /** Records the given decision by each operator on the oldest held item of a kind. */
    public final void decideHeld(final String kind, final State decision, final String... operators)
            throws SQLException {
        final long number =
                Long.parseLong(text("SELECT min(held_id) FROM held_items_open WHERE kind = '" + kind + "'"));
        try (Connection connection = dataSource.getConnection()) {
            for (final String operator : operators) {
                HeldDecisions.decide(connection, number, decision, operator, "");
            }
        }
    }

    /** Rechecks every held deposit immediately, skipping its back-off. */
    public final void retryHeld() throws Exception {
        execute("UPDATE held_items SET checked_at = 'epoch', attempts = 0 WHERE kind = 'deposit'");
        runUntil("SELECT count(*) FROM held_items_open WHERE checked_at = 'epoch'", "0");
    }

    /** Returns the status, amount and reason of an account's deposits as REST reports them, newest first. */
    public final List<String> shown(final long account) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return FundsQueries.deposits(connection, account, null, 100, watch.routes()).stream()
                    .map(each -> each.get("status") + " " + each.get("amount")
                            + (each.containsKey("reason") ? ": " + each.get("reason") : ""))
                    .toList();
        }
    }

    /** Backs up the networks' tables. */
    public final void backUp() throws SQLException {
        execute("CREATE SCHEMA night");
        for (final String table : tables()) {
            execute("CREATE TABLE night." + table + " AS TABLE " + table);
        }
    }

    /** Restores the networks' tables. The ledger's tables stay current, because they follow the journal. */
    public final void restore() throws SQLException {
        for (final String table : tables()) {
            execute("TRUNCATE " + table + "; INSERT INTO " + table + " SELECT * FROM night." + table);
        }
        restart();
    }

    /**
     * Reduces the tables to what version 0.3.0 stored, migrates them, and restarts the vault and the adapter. That
     * version wrote the remaining rows of a payment, and the vault's file, as this one does.
     */
    public final void upgradeFromEarlierVersion() throws SQLException, IOException {
        execute("""
                DROP TABLE network_transactions, network_sweep_delays, network_cold_transactions,
                  network_undone_payments, network_opened_addresses, vault_record;
                ALTER TABLE network_flows DROP COLUMN outcome, DROP COLUMN outcome_seal;
                ALTER TABLE chain_scan DROP COLUMN unserved_height;
                ALTER TABLE network_deposits DROP COLUMN is_measured""");
        for (final String name : MIGRATIONS) {
            migrate(name);
        }
        execute("ALTER TABLE vault_record ADD COLUMN unknown_withdrawals bigint[] NOT NULL DEFAULT '{}'");
        vault.replace(folder.resolve("signed"), 0);
        restart();
    }

    final void migrate(final String name) throws SQLException, IOException {
        try (InputStream script = NetworkHarness.class.getResourceAsStream("/db/migration/" + name + ".sql")) {
            execute(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** Runs a fixed number of duty cycles, so that any work that is already due gets done. */
    public final void runFor(final int steps) {
        for (int i = 0; i < steps; i++) {
            screening.doWork();
            watch.doWork();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    public final void runUntil(final String query, final String expected) throws Exception {
        runUntil(() -> text(query), expected);
    }

    public final void runUntil(final Callable<?> value, final Object expected) throws Exception {
        final Deadline deadline = Deadline.after(DEADLINE);
        while (!expected.equals(value.call())) {
            if (deadline.hasPassed()) {
                assertThat((Object) value.call())
                        .as("%s", watch.health().toMap())
                        .isEqualTo(expected);
            }
            runFor(1);
        }
    }

    public final void runUntilItSays(final String words) throws Exception {
        runUntil(
                () -> (watch.health().toMap().get("message") + " "
                                + watch.health().toMap().get("troubles"))
                        .contains(words),
                true);
    }

    /** Scans up to the chain tip and returns the reconciliation report. */
    public final Report reconcile(final boolean isComplete) throws Exception {
        final long height = NetworkFile.open(settings).get(0).head().height();
        runUntil(() -> Long.parseLong(text("SELECT next_height FROM network_scans")) > height, true);
        return NetworkReports.of(settings, dataSource, isComplete);
    }

    /** Checks that both a full and a quick reconciliation balance exactly. */
    public final void assertReconciled() throws Exception {
        for (final boolean isComplete : List.of(true, false)) {
            assertThat(reconcile(isComplete).text())
                    .contains("CLEAN", "= ledger")
                    .doesNotContain("surplus");
        }
    }

    /** Waits until the adapter has no alarm. */
    final void runUntilAlarmEnds() throws Exception {
        runUntil(() -> watch.health().alarm(), false);
    }

    public final long balance(final long account, final int asset) throws SQLException {
        final String balance =
                text("SELECT available FROM balances WHERE asset_id = " + asset + " AND account_id = " + account);
        return balance == null ? 0 : Long.parseLong(balance);
    }

    public final String text(final String query) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            return Sql.find(connection, query, row -> row.getString(1));
        }
    }

    public final void execute(final String sql) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String[] tables() throws SQLException {
        return text("SELECT string_agg(tablename, ' ') FROM pg_tables"
                        + " WHERE tablename ~ '^(network|held_items)' AND schemaname <> 'night'")
                .split(" ");
    }
}
