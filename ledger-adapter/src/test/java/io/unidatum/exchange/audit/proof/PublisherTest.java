package io.unidatum.exchange.audit.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.fixtures.chains.Anvil;
import io.unidatum.exchange.fixtures.chains.ScriptedNode;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.TermEndedException;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.network.proof.Statement;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.runtime.settings.UrlList;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.vault.TestVault;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublisherTest {
    private final ProofContext context = new ProofContext();
    private HikariDataSource source;

    @BeforeEach
    void fillTheLedger() throws SQLException {
        final TestPostgres postgres = TestPostgres.shared();
        source = postgres.dataSource(postgres.createPartitionedDatabase(), 2);
        context.adapterKey = Ed25519Key.generate();
        execute("""
                INSERT INTO assets VALUES (5, 'BTC', 1, now()), (6, 'NONE', 2, now());
                INSERT INTO balances VALUES (1001, 5, 100000000, 50000000, 3), (1002, 5, 1, 0, 4), (1003, 6, 0, 0, 5);
                DELETE FROM journal_position;
                INSERT INTO journal_position VALUES ('ledger', 5, 0, 0, 0, 0, 0)""");
    }

    @AfterEach
    void close() {
        source.close();
    }

    @Test
    void shouldSignWithTheAdaptersKeyAndBuildOnlyWhenTheLedgerHasMoved() throws Exception {
        final Publisher publisher = new Publisher(context, source, Term.unfenced());
        final Edition first = publisher.publish();
        final Edition idle = publisher.publish();
        execute("UPDATE balances SET available = 2 WHERE account_id = 1002; UPDATE journal_position SET sequence = 6");
        final Edition moved = publisher.publish();

        assertThat(first.statement())
                .contains("\nnumber 1\n", "\nsequence 5\n", "\nasset BTC 1.50000001 ")
                .doesNotContain("NONE");
        assertThat(Ed25519Key.verify(
                        context.adapterKey.publicKey(),
                        first.statement().getBytes(StandardCharsets.US_ASCII),
                        HexFormat.of().parseHex(first.signature())))
                .isTrue();
        assertThat(idle.liabilities()).isSameAs(first.liabilities());
        assertThat(moved.statement())
                .contains("\nnumber 3\n", "\nsequence 6\n", " 1.50000002 ", Statement.hash(idle.statement()));
    }

    @Test
    void shouldResumeAtTheSameSequenceThoughBalancesChangeBetweenSlices() throws Exception {
        final LiabilitiesBuilder builder = new LiabilitiesBuilder(new Database(source), 1);
        builder.step();
        execute("ALTER TABLE balances RENAME TO unavailable");
        assertThatThrownBy(builder::build).isInstanceOf(SQLException.class);
        execute("""
                ALTER TABLE unavailable RENAME TO balances;
                INSERT INTO entry_rows VALUES (6, 1001, -9, now(), 5, 1, 1), (6, 1002, -1, now(), 5, 2, 1),
                  (6, 1004, 10, now(), 5, 3, 1);
                UPDATE balances SET available = available - 9, sequence = 6 WHERE account_id = 1001;
                UPDATE balances SET available = 0, sequence = 6 WHERE account_id = 1002;
                INSERT INTO balances VALUES (1004, 5, 10, 0, 6);
                UPDATE journal_position SET sequence = 6""");

        final Liabilities liabilities = builder.build();

        final SumTree tree = liabilities.trees().get("BTC");
        assertThat(liabilities.sequence()).isEqualTo(5);
        assertThat(tree.total()).isEqualTo(150_000_001);
        assertThat(tree.leaves(1002)).isNotEmpty();
        assertThat(tree.leaves(1004)).isEmpty();
    }

    @Test
    @Slow
    void shouldLeaveOutTradesOfEitherLayoutThatArriveBetweenSlices() throws Exception {
        final TestPostgres postgres = TestPostgres.shared();
        final DataSource trading = postgres.connections(postgres.createDatabase());
        final GeneratedLedger ledger = new GeneratedLedger(trading, 2).addMonths(1, 8);
        final Map<String, Long> expected = totals(new LiabilitiesBuilder(new Database(trading), 100).build());
        final LiabilitiesBuilder builder = new LiabilitiesBuilder(new Database(trading), 2);

        builder.step();
        ledger.addMonths(1, 40).switchLayoutHalfwayThrough(1);
        builder.step();
        ledger.addMonths(1, 40);

        assertThat(totals(builder.build())).isEqualTo(expected);
    }

    /** Returns the sum of the leaves of each account and asset. */
    private static Map<String, Long> totals(final Liabilities liabilities) {
        final Map<String, Long> totals = new TreeMap<>();
        liabilities.trees().forEach((asset, tree) -> {
            for (final long account : List.of(1L, 1_000L, 1_001L, 1_002L)) {
                tree.leaves(account)
                        .forEach(leaf -> totals.merge(account + " " + asset, Decimal8.parse(leaf.amount()), Long::sum));
            }
        });
        return totals;
    }

    @Test
    void shouldPublishNothingAfterItsTermHasEnded() {
        assertThatThrownBy(() -> new Publisher(context, source, Term.of(99)).publish())
                .isInstanceOf(TermEndedException.class);
    }

    @Test
    @Slow
    void shouldListUnspentCoinsThoughAnotherNetworksNodeFails(@TempDir final Path folder) throws Exception {
        try (StatusServer noNode = StatusServer.launch("127.0.0.1", 0, "no-node", () -> Diagnosis.UP)) {
            final URI url = URI.create("http://127.0.0.1:" + noNode.port());
            final NetworkSettings bitcoin = TestNetwork.bitcoin(url, "");
            final String wallet = new Addresses(bitcoin).wallets().get(0);
            final String deposit = new Addresses(bitcoin).deposit(1001);
            final String cold = TestNetwork.bitcoinAddress(7);
            execute("""
                    INSERT INTO network_scans VALUES ('bitcoin', '', 11);
                    INSERT INTO network_coins VALUES ('bitcoin', 'a:0', '%1$s', 0, 30, false, 1, NULL),
                      ('bitcoin', 'b:0', '%1$s', 0, 900, false, 1, 2),
                      ('bitcoin', 'c:0', '%2$s', 1001, 5, false, 1, NULL),
                      ('bitcoin', 'd:0', '%2$s', 1001, 6, false, 1, NULL),
                      ('bitcoin', 'e:0', '%3$s', -1, 7, false, 1, NULL)
                    """.formatted(wallet, deposit, cold));
            try (TestVault vault = new TestVault(TestNetwork.SEED, bitcoin, folder.resolve("signed"))) {
                context.custody.networks = List.of(TestNetwork.settings(List.of(url), TestNetwork.PAYING), bitcoin);
                context.custody.vaultUrl = UrlList.of(vault.url());
                context.custody.vaultSecret = TestVault.SECRET;

                final Edition edition = new Publisher(context, source, Term.unfenced()).publish();

                assertThat(edition.unreachable()).containsExactly("ethereum");
                assertThat(edition.reserves())
                        .map(each -> tuple(
                                each.get("address"),
                                each.get("amount"),
                                each.get("height"),
                                each.get("signature") != null))
                        .containsExactly(
                                tuple(wallet, "0.0000003", 10L, true),
                                tuple(deposit, "0.00000011", 10L, true),
                                tuple(cold, "0.00000007", 10L, false));
            }
        }
    }

    @Test
    @Slow
    void shouldCountEveryAddressButSignOnlyForTheLargest(@TempDir final Path folder) throws Exception {
        final NetworkSettings bitcoin = TestNetwork.bitcoin(URI.create("http://127.0.0.1:1"), "");
        final Addresses own = new Addresses(bitcoin);
        final int addresses = Reserve.MAX_LISTED + 30;
        execute("""
                INSERT INTO network_scans VALUES ('bitcoin', '', 11);
                INSERT INTO network_coins SELECT 'bitcoin', n || ':0',
                  CASE n WHEN 200 THEN '%s' WHEN 201 THEN '%s' ELSE 'address ' || n END, n, 100000000 - n, false, 1
                FROM generate_series(1, %d) n""".formatted(own.deposit(200), own.deposit(201), addresses));
        try (TestVault vault = new TestVault(TestNetwork.SEED, bitcoin, folder.resolve("signed"))) {
            context.custody.networks = List.of(bitcoin);
            context.custody.vaultUrl = UrlList.of(vault.url());
            context.custody.vaultSecret = TestVault.SECRET;

            final List<Map<String, Object>> reserves =
                    new Publisher(context, source, Term.unfenced()).publish().reserves();

            assertThat(reserves.stream()
                            .map(each -> new BigDecimal((String) each.get("amount")))
                            .reduce(BigDecimal::add))
                    .hasValueSatisfying(sum -> assertThat(sum.movePointRight(8).longValueExact())
                            .isEqualTo(100_000_000L * addresses - (long) addresses * (addresses + 1) / 2));
            assertThat(reserves).hasSize(Reserve.MAX_LISTED + 1);
            assertThat(reserves.get(199).get("signature")).isNotNull();
            assertThat(reserves.get(200))
                    .containsEntry("address", own.deposit(201))
                    .containsEntry("signature", null);
            assertThat(reserves.get(Reserve.MAX_LISTED))
                    .containsEntry("address", "")
                    .containsEntry("addresses", 30L);
        }
    }

    @Test
    @Slow
    void shouldStateReservesInListedUnitsAndLeaveOutOnlyAnAssetWhoseScaleDiffers() throws Exception {
        final EthereumDevnet anvil = Anvil.shared();
        final NetworkSettings ethereum = NetworkFile.parse(TestNetwork.text(List.of(anvil.url()), TestNetwork.PAYING)
                        .replace("\"asset_id\": 3,", "\"asset_id\": 3, \"scale\": 1000,")
                        .replace("\"asset_id\": 4,", "\"asset_id\": 4, \"scale\": 1000000,"))
                .get(0);
        final String wallet = new Addresses(ethereum).wallets().get(0);
        anvil.pay(wallet, new BigInteger("25000000000000000000"));
        anvil.mint(wallet, new BigInteger("2500000129999"));
        context.custody.networks = List.of(ethereum, TestNetwork.bitcoin(anvil.url(), "", 1_000));
        execute("""
                INSERT INTO assets VALUES (3, 'ETH', 3, now()), (4, 'USD', 4, now());
                UPDATE assets SET scale = CASE name WHEN 'USD' THEN 1000000 ELSE 1000 END;
                INSERT INTO network_scans VALUES ('ethereum', '', %d), ('bitcoin', '', 11);
                INSERT INTO network_coins VALUES ('bitcoin', 'a:0', 'a', 0, 700000000999, false, 1, NULL)
                """.formatted(NetworkFile.open(ethereum).get(0).head().height() + 1));
        final Publisher publisher = new Publisher(context, source, Term.unfenced());
        assertThat(amounts(publisher.publish())).containsExactly("0.025 ETH", "2.50000012 USD", "7 BTC");

        execute("UPDATE assets SET scale = 1 WHERE name = 'USD'");
        final Edition withoutToken = publisher.publish();
        assertThat(amounts(withoutToken)).containsExactly("0.025 ETH", "7 BTC");
        assertThat(withoutToken.unreachable()).isEmpty();

        execute("UPDATE assets SET scale = CASE name WHEN 'USD' THEN 1000000 ELSE 1 END");
        assertThat(amounts(publisher.publish())).containsExactly("2.50000012 USD");
    }

    @Test
    @Slow
    void shouldCountWhatIsCreditedAndStillAtADepositAddress(@TempDir final Path folder) throws Exception {
        try (EthereumDevnet anvil = Anvil.launch()) {
            final NetworkSettings ethereum = TestNetwork.settings(List.of(anvil.url()), TestNetwork.PAYING);
            final Addresses own = new Addresses(ethereum);
            anvil.mint(own.wallets().get(0), BigInteger.valueOf(9_000_000));
            anvil.mint(own.deposit(1001), BigInteger.valueOf(8_000_000));
            anvil.mint(own.deposit(1003), BigInteger.valueOf(4_000_000));
            anvil.mint(own.deposit(1004), BigInteger.valueOf(6_000_000));
            anvil.pay(own.deposit(1001), BigInteger.TEN.pow(18));
            scan(ethereum);
            deposit(own, 1001, "ETH", 1_000_000_000_000_000_000L, "credited", null);
            deposit(own, 1001, "USD", 5_000_000, "credited", null);
            deposit(own, 1001, "USD", 3_000_000, "unclaimed", null);
            // The first sweep is in a block, but not marked yet. The second is in a block that has not been read.
            deposit(own, 1002, "USD", 9_000_000, "credited", null);
            deposit(own, 1003, "USD", 4_000_000, "credited", 1_000L);
            deposit(own, 1004, "USD", 6_000_000, "seen", null);
            try (TestVault vault = new TestVault(TestNetwork.SEED, ethereum, folder.resolve("signed"))) {
                context.custody.vaultUrl = UrlList.of(vault.url());
                context.custody.vaultSecret = TestVault.SECRET;

                assertThat(new Publisher(context, source, Term.unfenced())
                                .publish()
                                .reserves())
                        .allMatch(each -> each.get("signature") != null)
                        .map(each -> tuple(each.get("address"), each.get("amount"), each.get("asset")))
                        .containsExactlyInAnyOrder(
                                tuple(own.wallets().get(0), "9", "USD"),
                                tuple(own.deposit(1001), "1", "ETH"),
                                tuple(own.deposit(1001), "5", "USD"),
                                tuple(own.deposit(1003), "4", "USD"));
            }
        }
    }

    @Test
    @Slow
    void shouldAskTheNodeOnlyForLargeDepositAddressesAndThoseThatHaveSent() throws Exception {
        final ScriptedNode.Script twoDollars =
                (method, parameters, out) -> ScriptedNode.print(out, "\"0x%064x\"".formatted(2_000_000));
        try (ScriptedNode node = new ScriptedNode(twoDollars, Duration.ZERO)) {
            context.custody.networks = List.of(TestNetwork.settings(List.of(node.url()), ""));
            execute("""
                    INSERT INTO network_scans VALUES ('ethereum', '', 11);
                    INSERT INTO network_deposits (deposit_id, network, transaction_id, address, account_id, asset,
                      units, amount, block_height, state)
                    SELECT sha256(n::text::bytea), 'ethereum', n, '0x' || lpad(n::text, 40, '0'), n, 'USD', 3000000, 1,
                      5, 'credited' FROM generate_series(1, 2600) n;
                    INSERT INTO network_flows (network, transaction_id, asset, block_height, cost, deposit_address)
                    SELECT 'ethereum', n, 'ETH', height, 1, '0x' || lpad(n::text, 40, '0')
                    FROM (VALUES (301, 4), (302, 10), (303, 11), (2600, 10)) sent (n, height);
                    INSERT INTO reconciliation_addresses VALUES ('ethereum', 'USD', 304, 1000000, 5),
                      ('ethereum', 'USD', 305, 0, 4)""");

            final Edition edition = new Publisher(context, source, Term.unfenced()).publish();

            // The network's two assets share the limits of 200 and 5,000 addresses.
            assertThat(node.calls()).isEqualTo(101);
            assertThat(amounts(edition).subList(99, 101)).containsExactly("2 USD", "3 USD");
            assertThat(amounts(edition).subList(300, 305)).containsExactly("3 USD", "2 USD", "3 USD", "1 USD", "3 USD");
            assertThat(amounts(edition)).hasSize(2_501).last().isEqualTo("297 USD");
            assertThat(edition.reserves().get(2_500))
                    .containsEntry("address", "")
                    .containsEntry("addresses", 99L);
        }
    }

    @Test
    void shouldCountAPaymentThatIsStillOwedButNoCoinThatIsNotCredited() throws Exception {
        context.custody.networks = List.of(TestNetwork.bitcoin(URI.create("http://127.0.0.1:1"), ""));
        execute("""
                INSERT INTO network_scans VALUES ('bitcoin', '', 11);
                INSERT INTO network_coins VALUES ('bitcoin', 'a:0', 'a', 1001, 500000000, false, 1, NULL),
                  ('bitcoin', 'b:0', 'a', 1001, 200000000, false, 10, NULL);
                INSERT INTO network_deposits (deposit_id, network, transaction_id, address, account_id, asset, units,
                  amount, block_height, state)
                VALUES (sha256('b'), 'bitcoin', 'b', 'a', 1001, 'BTC', 200000000, 1, 10, 'seen');
                INSERT INTO withdrawals (withdrawal_id, account_id, asset_id, amount, fee, address, state,
                  requested_sequence, requested_at, request_id, actor)
                SELECT id, 1001, 5, id * 100000000, 0, 'x', CASE id WHEN 3 THEN 2 ELSE 1 END, id, now(),
                  gen_random_uuid(), 0 FROM generate_series(1, 4) id;
                INSERT INTO network_payouts VALUES (1, 'bitcoin', '{replaced,mined}'), (2, 'bitcoin', '{mined}'),
                  (3, 'bitcoin', '{confirmed}'), (4, 'bitcoin', '{sent}');
                INSERT INTO network_flows (network, transaction_id, asset, block_height, paid)
                VALUES ('bitcoin', 'mined', 'BTC', 10, 300000000), ('bitcoin', 'confirmed', 'BTC', 8, 300000000)""");

        assertThat(new Publisher(context, source, Term.unfenced()).publish().reserves())
                .map(each -> tuple(each.get("address"), each.get("transaction_id"), each.get("amount")))
                .containsExactly(tuple("a", null, "5"), tuple("", "mined", "3"));
    }

    private void scan(final NetworkSettings network) throws Exception {
        context.custody.networks = List.of(network);
        final long height = NetworkFile.open(network).get(0).head().height();
        execute("INSERT INTO network_scans VALUES ('ethereum', '', " + (height + 1) + ")");
    }

    private void deposit(
            final Addresses own,
            final int account,
            final String asset,
            final long units,
            final String state,
            final Long sweptHeight)
            throws SQLException {
        execute("""
                INSERT INTO network_deposits (deposit_id, network, transaction_id, address, account_id, asset, units,
                  amount, block_height, state, swept_height)
                VALUES (sha256(gen_random_uuid()::text::bytea), 'ethereum', '', '%s', %d, '%s', %d, 1, 1, '%s', %d)
                """.formatted(own.deposit(account), account, asset, units, state, sweptHeight));
    }

    private static List<String> amounts(final Edition edition) {
        return edition.reserves().stream()
                .map(each -> each.get("amount") + " " + each.get("asset"))
                .toList();
    }

    private void execute(final String sql) throws SQLException {
        new Database(source).change(connection -> Sql.execute(connection, sql));
    }
}
