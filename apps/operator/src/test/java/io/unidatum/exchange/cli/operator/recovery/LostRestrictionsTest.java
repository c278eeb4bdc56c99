package io.unidatum.exchange.cli.operator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.operator.admin.OperatorEnvironment;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.OneTimeCommand;
import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.fixtures.exchange.TestDatabase;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.protocol.Actors;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two exchanges begin alike. The old one goes on, and the restored one adopts what it has missed. */
@Slow
class LostRestrictionsTest {
    private static final long DESK = ReservedAccounts.FIRST_SUB_ACCOUNT;
    private static final long ANN = ReservedAccounts.FIRST_OF_BACK_END;
    private static final long BEA = ANN + 1;
    private static final long CY = ANN + 2;
    private static final long EXPIRY =
            TimeUnit.SECONDS.toNanos(Instant.now().plus(Duration.ofDays(9)).getEpochSecond());
    private static final List<String> BACKED_UP = List.of(
            "create-asset 6 EUR",
            "create-instrument 11 DEC/EUR --tick 0.01 --lot 1 --max-quantity 100",
            "create-instrument 12 BTC/EUR --tick 0.01 --lot 1 --max-quantity 100",
            "create-instrument 13 ETH/EUR --tick 0.01 --lot 1 --max-quantity 100 --opens "
                    + Instant.now().plusSeconds(7_200).truncatedTo(ChronoUnit.SECONDS),
            "withdrawal-rules EUR --fee 1 --minimum 5 --daily-limit 1000 --enable",
            "deposit-instructions EUR --text old-bank",
            "account-limits 1002 --max-order-quantity 10 --max-position 50",
            "account-limits 1003 --instrument DEC/EUR --max-position 900",
            "set-account 1004 --max-orders-per-second 5",
            "sub-account 1005 desk",
            "api-key 1001 --id 2 --spend USD=100/day --spend BTC=1/day",
            "api-key 1001 --id 3 --spend USD=100/day");
    private static final List<String> LOST = List.of(
            "withdrawal-rules EUR --fee 2 --minimum 1 --daily-limit 500 --disable",
            "deposit-instructions EUR --text new-bank",
            "account-limits 1002 --instrument DEC/EUR --max-order-quantity 20 --max-position 40",
            "account-limits 1003 --max-position 30",
            "account-limits 1003 --instrument DEC/EUR --remove",
            "set-account 1004 --max-open-orders 9 --max-orders-per-second 50",
            "api-key 1001 --id 1 --spend USD=10/day",
            "api-key 1001 --id 2 --spend-freely",
            "api-key 1001 --id 2 --spend USD=10/hour",
            "api-key 1001 --id 3 --spend BTC=1/day",
            "instrument-rules DEC/EUR --max-quantity 500 --collar 5%",
            "instrument-terms DEC/EUR --min-notional 7",
            "halt ETH/USD",
            "resume all",
            "resume ETH/USD",
            "halt BTC/USD",
            "status DEC/USD post-only",
            "delist BTC/EUR",
            "reschedule ETH/EUR --announced");

    private static final String WITHDRAWAL_RULES = """
            SELECT concat_ws(' ', fee / 100000000, minimum / 100000000, daily_limit / 100000000, enabled)
            FROM withdrawal_rules WHERE asset_id = 6""";
    private static final String SPENDING_LIMITS = """
            SELECT DISTINCT ON (details -> 'apiKeyId', name) concat_ws(' ', details ->> 'apiKeyId', name,
              (details ->> 'amount')::bigint / 100000000, details ->> 'period')
            FROM admin_audit JOIN assets ON asset_id = (details ->> 'assetId')::integer
            WHERE event = 'SpendingLimitChanged'
            ORDER BY details -> 'apiKeyId', name, admin_audit.sequence DESC""";
    private static final String KEYS = """
            SELECT concat_ws(' ', api_key_id, enabled, details ->> 'expireTime', details ->> 'networks')
            FROM api_keys JOIN admin_audit USING (sequence) WHERE api_key_id IN (4, 5) ORDER BY 1""";
    private static final String MARKETS = """
            SELECT concat_ws(' ', symbol, status, listing, opens_at) FROM instruments
            WHERE status <> 1 ORDER BY symbol""";

    private final TestPostgres postgres = TestPostgres.shared();

    @TempDir
    private Path folder;

    @Test
    void shouldApplyWhatRestrictsAndReportWhatGrants() throws Exception {
        try (Site restored = new Site(EncodingVersions.SAFEGUARDS);
                Site older = new Site(EncodingVersions.SAFEGUARDS - 1);
                Site old = new Site(EncodingVersions.SAFEGUARDS)) {
            old.goOn();

            restored.admin("halt all --reason restore");
            final String report = restored.adopt(old);
            assertRestricted(restored);
            assertThat(restored.limitsOf(DESK)).containsExactly("0: 3 0");
            assertThat(commandsIn(report))
                    .map(command -> String.join(" ", List.of(command.split(" ")).subList(0, 2)))
                    .containsExactly(
                            "withdrawal-rules EUR",
                            "deposit-instructions EUR",
                            "account-limits 1002",
                            "account-limits 1003",
                            "set-account 1004",
                            "api-key 1001",
                            "api-key 1001",
                            "instrument-rules DEC/EUR",
                            "status DEC/USD");
            assertThat(restored.adopt(old)).doesNotContain("restricted again", "limited again", "stays", "removed");
            assertOverruled(restored, old, commandsIn(report));

            // A takeover halts nothing, and an older cluster does not let operators limit a sub-account.
            assertThat(older.adopt(old)).contains("Sub-account " + DESK + " is blocked");
            assertRestricted(older);
            assertThat(older.rows(MARKETS)).containsExactly("BTC/EUR 2 3", "BTC/USD 2 2", "DEC/USD 3 2", "ETH/EUR 2 1");
            assertThat(older.rows("SELECT account_id FROM accounts WHERE status = 2"))
                    .containsExactly("" + DESK);
            old.admin("halt all");
            assertThat(older.adopt(old)).contains("All markets are halted again");

            assertLockedOutOnce(restored);
        }
    }

    @Test
    void shouldOpenTheBackEndsAccountsAgainAndKeepItsBlocksApart() throws Exception {
        try (Site restored = new Site(EncodingVersions.SAFEGUARDS, List.of());
                Site old = new Site(EncodingVersions.SAFEGUARDS, List.of())) {
            restored.backEnd(ANN, commands -> commands.openBackEndAccount().externalId("ann"));
            old.backEnd(ANN, commands -> commands.openBackEndAccount().externalId("ann"));
            old.skipSequences();
            old.backEnd(BEA, commands -> commands.openBackEndAccount().externalId("bea"));
            old.backEnd(CY, commands -> commands.openBackEndAccount().externalId("cy"));
            old.backEnd(CY, commands -> commands.setBackEndKey()
                    .apiKeyId(77)
                    .enabled(BooleanType.TRUE)
                    .externalId("app"));
            old.admin("set-account " + ANN + " --status blocked");
            old.admin("set-account " + BEA + " --status blocked");
            old.backEnd(CY, CommandEncoder::setBackEndBlock);
            // The back end is quicker than the recovery, and its block must not pass for the operator's.
            restored.backEnd(ANN, CommandEncoder::setBackEndBlock);

            assertThat(restored.adopt(old))
                    .contains("Account " + BEA + " of the back end is opened again")
                    .doesNotContain("These changes are lost");

            final String statuses = """
                    SELECT concat_ws(' ', external_id, status) FROM back_end_accounts JOIN accounts USING (account_id)
                    ORDER BY 1""";
            assertThat(restored.rows(statuses)).containsExactly("ann 2", "bea 2", "cy 2");
            for (final long account : List.of(ANN, CY)) {
                final long block = Long.parseLong(
                        restored.rows("SELECT block_id FROM back_end_accounts WHERE account_id = " + account)
                                .get(0));
                restored.backEnd(account, commands -> commands.setBackEndBlock().liftedBlock(block));
            }
            assertThat(restored.adopt(old)).doesNotContain("These changes are lost", " again");
            assertThat(restored.rows(statuses)).containsExactly("ann 2", "bea 2", "cy 1");
            assertThat(restored.rows("TABLE back_end_keys")).isEmpty();
        }
    }

    private void assertLockedOutOnce(final Site site) throws SQLException {
        final String keys = "SELECT api_key_id FROM api_keys WHERE enabled";
        postgres.execute(
                site.database.name(),
                "INSERT INTO recovery_marks (kind, sequence) SELECT 'gap', max(sequence) FROM admin_audit");

        assertThat(site.adopt("--dry-run")).contains("Without --dry-run: The lost changes cannot be read");
        assertThat(site.rows(keys)).hasSize(4);
        site.adopt("");
        assertThat(site.rows(keys)).isEmpty();

        site.setKey(6, 0, "");
        site.adopt("");
        assertThat(site.rows(keys)).containsExactly("6");
    }

    private static void assertRestricted(final Site site) throws SQLException {
        assertThat(site.rows(WITHDRAWAL_RULES)).containsExactly("1 5 500 f");
        assertThat(site.rows("SELECT text FROM deposit_instructions")).isEmpty();
        assertThat(site.limitsOf(1002)).containsExactly("0: 10 50", "11: 10 40");
        assertThat(site.limitsOf(1003)).containsExactly("0: 0 30", "11: 0 30");
        assertThat(site.rows("SELECT max_open_orders || ' ' || max_orders_per_second FROM accounts"
                        + " WHERE account_id = 1004"))
                .containsExactly("9 5");
        assertThat(site.rows("SELECT concat_ws(' ', max_order_quantity / 100000000, collar, min_notional / 100000000)"
                        + " FROM instruments WHERE symbol = 'DEC/EUR'"))
                .containsExactly("100 50000 7");
        assertThat(site.rows(SPENDING_LIMITS))
                .containsExactly("1 USD 10 DAY", "2 BTC 0 DAY", "2 USD 10 DAY", "3 USD 100 DAY");
        assertThat(site.rows(KEYS)).containsExactly("4 t " + EXPIRY + " 192.0.2.7", "5 f 192.0.2.0/24");
    }

    /** A later decision stays, however often the operator adopts. */
    private static void assertOverruled(final Site restored, final Site old, final List<String> grants)
            throws SQLException {
        restored.admin("resume all");
        assertThat(restored.rows(MARKETS)).containsExactly("BTC/EUR 2 3", "BTC/USD 2 2", "DEC/USD 2 2", "ETH/EUR 2 1");
        grants.forEach(restored::admin);
        restored.admin("resume BTC/USD");
        restored.admin("withdrawal-rules EUR --enable");

        assertThat(restored.adopt(old)).doesNotContain("These changes are lost", " again");
        assertThat(restored.rows(MARKETS)).containsExactly("BTC/EUR 2 3", "DEC/USD 3 2", "ETH/EUR 2 1");
    }

    private static List<String> commandsIn(final String report) {
        final String prefix = "exchange admin ";
        return report.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    /** A node and its ledger, which have what the backup has. */
    private final class Site implements AutoCloseable {
        private final TestDatabase database = new TestDatabase(postgres);
        private final InProcessExchange exchange;
        private final Map<String, String> environment;

        Site(final int version) throws IOException {
            this(version, BACKED_UP);
        }

        Site(final int version, final List<String> backedUp) throws IOException {
            exchange = new ExchangeBuilder()
                    .encodingVersion(version)
                    .fundedAccounts(10)
                    .ledger(database::configureLedger)
                    .launch();
            environment = new HashMap<>(
                    OperatorEnvironment.of(exchange, database, Files.createDirectory(folder.resolve(database.name()))));
            environment.put("API_MASTER_SECRET", "5e".repeat(32));
            environment.put("DECOIN_NODE_URL", "none");
            LongStream.rangeClosed(1, 3).forEach(id -> setKey(id, 0, ""));
            setKey(4, 0, "192.0.2.0/24");
            setKey(5, 0, "192.0.2.0/24");
            backedUp.forEach(this::admin);
        }

        /** The other sites have no gap in their journals, so their sequences must stay below the lost ones. */
        void skipSequences() {
            exchange.commit(
                    Stream.generate(TestCommands::recordStateHash).limit(300).toArray(TestCommands.Command[]::new));
        }

        void backEnd(final long account, final Consumer<CommandEncoder> command) {
            try (TestSession adapter =
                    exchange.cluster().connect(exchange.cluster().adapterKey())) {
                ExchangeTestCluster.accept(
                        adapter,
                        TestCommands.encode(account, commands -> command.accept(commands.actor(Actors.BACK_END))));
            }
        }

        void goOn() {
            skipSequences();
            LOST.forEach(this::admin);
            setKey(4, EXPIRY, "192.0.2.7,198.51.100.1");
            setKey(5, 0, "198.51.100.1");
            try (TestSession gateway =
                    exchange.cluster().connect(exchange.cluster().gatewayKey())) {
                ExchangeTestCluster.accept(gateway, TestCommands.accountLimits(DESK, Decimal8.parse("3"), 0, 0));
            }
        }

        private void setKey(final long id, final long expiry, final String networks) {
            final ApiKeyView key = new ApiKeyView(id, 1001, 1, true, true, false, true, expiry, networks);
            exchange.commit(TestCommands.encode(1001, AdminRequests.setApiKey(key)::encode));
        }

        void admin(final String command) {
            final StringWriter out = new StringWriter();
            assertThat(run("admin " + command, out)).as("%s: %s", command, out).isZero();
        }

        String adopt(final Site old) throws SQLException {
            old.awaitLedger();
            return adopt("--before " + old.database.name());
        }

        String adopt(final String options) {
            final StringWriter out = new StringWriter();
            run("settlement adopt " + options, out);
            return out.toString();
        }

        List<String> limitsOf(final long account) throws SQLException {
            return rows("SELECT format('%s: %s %s', instrument_id, max_order_quantity / 100000000,"
                    + " max_position / 100000000) FROM account_limits WHERE account_id = " + account + " ORDER BY 1");
        }

        List<String> rows(final String query) throws SQLException {
            awaitLedger();
            return postgres.query(database.name(), query);
        }

        private void awaitLedger() throws SQLException {
            try (Connection connection = postgres.connect(database.name())) {
                OneTimeCommand.awaitLedger(connection, exchange.commit(TestCommands.recordStateHash()));
            }
        }

        private int run(final String command, final StringWriter out) {
            final String[] words = command.split(" ");
            return OperatorCommandLine.of(environment, words)
                    .setOut(new PrintWriter(out, true))
                    .setErr(new PrintWriter(out, true))
                    .execute(words);
        }

        @Override
        public void close() {
            exchange.close();
        }
    }
}
