package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.custody.deposits.DepositRecords;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.ledger.cluster.TransactionCredits;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.address.Addresses;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.runtime.OperatorChecks;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests ether deposits from a real node, with faults in the chain, the node, PostgreSQL and the cluster. */
class NetworkDepositTest extends EthereumHarness {
    private static final String STATES =
            "SELECT string_agg(state, ' ' ORDER BY account_id, block_height) FROM network_deposits";

    @Override
    String usual() {
        return "\"confirmations\": {\"0\": 3, \"100\": \"final\"},";
    }

    @Test
    void shouldShowADepositAtOnceAndCreditItOnceWhenItIsCertain() throws Exception {
        // The exchange keeps any remainder below its precision of eight decimals.
        anvil.pay(address(ALICE), ETHER.add(BigInteger.TEN.pow(10)).subtract(BigInteger.ONE));
        runUntil(STATES, "seen");
        anvil.mine(1);
        runFor(5);
        assertThat(text(STATES)).isEqualTo("seen");
        anvil.mine(1);
        runUntil(STATES, "credited");
        assertThat(balance(ALICE, ETH)).isEqualTo(ONE);
        assertThat(exchange.deposits()).isEqualTo(1);
        assertThat(watch.health().toMap()).containsEntry("status", "UP").containsEntry("due", 0L);
        assertReconciled();
    }

    @Test
    @Slow
    void shouldHoldADepositWhoseTransactionWasBookedByHand() throws Exception {
        final String transaction = anvil.pay(address(ALICE), ETHER);
        final byte[] id = HexFormat.of().parseHex(TransactionCredits.digits(transaction));
        exchange.execute(AdapterCommands.deposit(ALICE, ETH, ONE, id, exchange.sequence()), RequestId.random(), 0);
        anvil.mine(2);

        runUntilItSays("has booked 1 ETH under the id of transaction " + transaction);
        assertThat(balance(ALICE, ETH)).isEqualTo(ONE);
        try (Connection connection = dataSource.getConnection()) {
            assertThat(TransactionCredits.find(connection, transaction, ALICE, ETH))
                    .extracting(credit -> credit.source() + " " + credit.isBooked())
                    .containsExactly("OPERATOR true", "NETWORK false");
            assertThat(TransactionCredits.find(connection, transaction, BOB, ETH))
                    .isEmpty();
        }

        execute("UPDATE balances SET available = 0");
        decideHeld("deposit", HeldItem.State.RELEASED, "ann", "ben");
        runUntil(STATES, "credited");
        assertThat(balance(ALICE, ETH)).isEqualTo(ONE);
        assertReconciled();
    }

    @Test
    @Slow
    void shouldHoldALargeDepositUntilItIsFinal() throws Exception {
        anvil.pay(address(ALICE), ETHER.multiply(BigInteger.valueOf(100)));
        runUntil(STATES, "seen");
        anvil.mine(2);
        runFor(5);
        assertThat(text(STATES)).isEqualTo("seen");
        anvil.mine(4);
        runUntil(STATES, "credited");
    }

    @Test
    @Slow
    void shouldHoldSmallDepositsUntilTheyReachTheMinimum() throws Exception {
        for (int i = 0; i < 4; i++) {
            anvil.pay(address(ALICE), FINNEY.shiftLeft(2));
        }
        // Dust below 1% of the minimum deposit is not recorded.
        anvil.pay(address(ALICE), BigInteger.TEN.pow(12));
        anvil.pay(address(BOB), FINNEY.shiftLeft(2));
        anvil.mine(3);
        runUntil(STATES, "credited credited credited small small");
        assertThat(balance(ALICE, ETH)).isEqualTo(1_200_000);
        assertThat(balance(BOB, ETH)).isZero();

        anvil.pay(address(BOB), ETHER);
        anvil.mine(3);
        runUntil(() -> balance(BOB, ETH), ONE + 400_000);
    }

    @Test
    @Slow
    void shouldFollowReplacedBlocks() throws Exception {
        anvil.mine(3);
        anvil.pay(address(ALICE), ETHER);
        runUntil(STATES, "seen");
        // A reorg replaces the payment's block with an empty one.
        anvil.call("anvil_reorg", 1, List.of());
        runUntil(STATES, "gone");
        anvil.mine(5);
        assertReconciled();
        assertThat(exchange.deposits()).isZero();

        anvil.pay(address(ALICE), ETHER);
        anvil.mine(3);
        runUntil(() -> balance(ALICE, ETH), ONE);
        assertReconciled();
    }

    @Test
    @Slow
    void shouldStopCreditingWhenACreditedDepositIsGone() throws Exception {
        anvil.mine(3);
        anvil.pay(address(ALICE), ETHER);
        anvil.mine(3);
        runUntil(STATES, "credited");
        anvil.call("anvil_reorg", 5, List.of());
        anvil.pay(address(BOB), ETHER);
        anvil.mine(4);
        runUntil(STATES, "lost due");
        runUntilItSays("1 deposit that was credited is no longer on the chain");
        assertThat(watch.health().toMap()).containsEntry("alarm", true);
        assertThat(exchange.deposits()).isEqualTo(1);

        execute("UPDATE network_deposits SET state = 'written_off' WHERE state = 'lost'");
        runUntil(STATES, "written_off credited");
        assertThat(watch.health().toMap()).containsEntry("status", "UP");
        assertThat(reconcile(false).text()).contains("all networks together have less than customers own");
    }

    @Test
    @Slow
    void shouldCreditTheOwnerOfAnAddressWhoseRowWasChanged() throws Exception {
        final String address = address(ALICE);
        execute("DELETE FROM network_addresses WHERE account_id = " + BOB);
        execute("UPDATE network_addresses SET account_id = " + BOB + " WHERE account_id = " + ALICE);
        anvil.pay(address, ETHER);
        anvil.mine(3);
        runUntil(() -> balance(ALICE, ETH), ONE);
        runUntilItSays("a wrong deposit address for account 1002");
        assertThat(watch.health().toMap()).containsEntry("alarm", true);
    }

    /** Forges rows by copying a credited deposit with one field changed, or by giving it another asset id. */
    @Test
    @Slow
    void shouldNotCreditDepositsThatOnlyPostgresRecords() throws Exception {
        anvil.pay(address(ALICE), ETHER);
        anvil.mine(3);
        runUntil(STATES, "credited");
        final String copy = "INSERT INTO network_deposits (deposit_id, network, transaction_id, address, account_id,"
                + " asset, units, amount, block_height, state) SELECT %s, network, %s, address, account_id,"
                + " asset, units, amount, block_height, 'due' FROM network_deposits WHERE state = 'credited'";
        execute(copy.formatted("sha256('x')", "transaction_id"));
        runUntilItSays("its account or its id is wrong");

        execute("DELETE FROM network_deposits WHERE state = 'due'");
        final byte[] id = DepositRecords.id(settings, new Arrival("0x12", address(ALICE), "ETH", ETHER));
        execute(copy.formatted("'\\x" + HexFormat.of().formatHex(id) + "'", "'0x12'"));
        restart();
        runUntilItSays("one of the nodes does not have it");

        execute("DELETE FROM network_deposits WHERE state = 'due'");
        execute("UPDATE assets SET name = 'X' WHERE name = 'ETH'; UPDATE assets SET name = 'ETH' WHERE name = 'BTC'");
        anvil.pay(address(ALICE), ETHER);
        anvil.mine(3);
        restart();
        runUntilItSays("the books have no ETH with the asset_id 3");
        assertThat(exchange.deposits()).isEqualTo(1);
    }

    @Test
    @Slow
    void shouldCreditOnceThoughTheAdapterDiesAndTheClusterIsAway() throws Exception {
        anvil.pay(address(ALICE), ETHER);
        runUntil(STATES, "seen");
        anvil.pay(address(BOB), ETHER);
        anvil.mine(3);
        exchange.lagging(true);
        restart();
        runUntil(exchange::deposits, 2L);
        exchange.away(true);
        restart();
        runUntil(() -> watch.health().status(), HealthStatus.DOWN);
        exchange.away(false);
        runFor(10);
        exchange.lagging(false);
        runUntil(STATES, "credited credited");
        assertThat(exchange.deposits()).isEqualTo(2);
    }

    @Test
    @Slow
    void shouldCreditNothingTwiceWhenBlocksAreReadAgain() throws Exception {
        anvil.pay(address(ALICE), ETHER);
        anvil.mine(3);
        runUntil(STATES, "credited");
        execute("UPDATE network_scans SET next_height = 0");
        anvil.pay(address(BOB), ETHER);
        anvil.mine(3);
        runUntil(STATES, "credited credited");
        assertThat(exchange.deposits()).isEqualTo(2);
        assertReconciled();
    }

    /** Most nodes cannot trace a block that is an hour old. */
    @Test
    @Slow
    void shouldCreditTheDepositsThatAPrunedNodeCanStillReport() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            restart("", node.url());
            anvil.pay(address(ALICE), FINNEY);
            anvil.send(null, FINNEY, "5f5f5f5f" + "47" + "73" + address(ALICE).substring(2) + "5af1");
            anvil.mine(2);
            runUntil(STATES, "small small");
            anvil.pay(address(ALICE), ETHER);
            runUntil(STATES, "small small seen");
            node.lie("debug_.*", ".+", "{\"error\":{\"message\":\"historical state is not available\"}}");
            // Restart, because a process that has already read the trace would not request it again.
            restart();
            anvil.mine(2);
            runUntil(STATES, "credited due credited");
            runUntilItSays("historical state is not available");
            node.beHonest();
            runUntil(STATES, "credited credited credited");
        }
    }

    @Test
    @Slow
    void shouldReadABlockWhoseTraceIsTooLargeForANode() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            restart("", node.url());
            node.lie(
                    "debug_.*",
                    ".*" + OUTSIDE.toLowerCase(Locale.ROOT) + ".*",
                    "{\"error\":{\"message\":\"execution timeout\"}}");
            anvil.call("evm_setAutomine", false);
            anvil.pay(OUTSIDE, ETHER);
            anvil.send(null, ETHER, "5f5f5f5f" + "47" + "73" + address(ALICE).substring(2) + "5af1");
            anvil.mine(3);
            runUntil(() -> balance(ALICE, ETH), ONE);
            assertThat(text("SELECT block_height FROM network_doubts")).isEqualTo("1");
        }
    }

    /** The test node has no validators, so the withdrawal is injected into its response. */
    @Test
    @Slow
    void shouldCreditAValidatorsWithdrawal() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            restart("", node.url());
            node.lie(
                    "eth_getBlockByNumber",
                    "(\"number\":\"0x1\".*\"withdrawals\":\\[)",
                    "$1{\"index\":\"0x7\",\"address\":\"" + address(ALICE) + "\",\"amount\":\"0x3b9aca00\"}");
            anvil.call("anvil_setBalance", address(ALICE), "0x" + ETHER.toString(16));
            anvil.mine(3);
            runUntil(() -> balance(ALICE, ETH), ONE);
            assertThat(text("SELECT transaction_id FROM network_deposits")).isEqualTo("validator-withdrawal-7");
        }
    }

    @Test
    @Slow
    void shouldReportAGapInTheBlocksAndADifferentChain() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            restart("", node.url());
            node.lie("eth_getBlockByNumber", ".*\"number\":\"0x1\".*", "{\"result\":null}");
            anvil.mine(3);
            runUntilItSays("about block 1: one of them lacks it");
            node.lie("eth_getBlockByNumber", "\"hash\":\"0x", "\"hash\":\"0x1");
            restart();
            runUntilItSays("this is another chain than before");
        }
    }

    @Test
    @Slow
    void shouldFindARowWhoseAddressWasChanged() throws Exception {
        execute("UPDATE network_addresses SET address = 'x' WHERE account_id = " + BOB);
        runUntilItSays("a wrong deposit address for account 1002");
        assertThat(text("SELECT address FROM network_addresses WHERE account_id = " + BOB))
                .isEqualTo(new Addresses(settings).deposit((int) BOB));
    }

    @ParameterizedTest
    @CsvSource({"'(\"value\":\"0x\\w+)', $10", "'\"value\":\"0x\\w+', \"value\":\"0x0"})
    @Slow
    void shouldHoldADepositThatANodeInflatesOrHides(final String truth, final String lie) throws Exception {
        try (FaultyNode liar = new FaultyNode(anvil)) {
            liar.lie(".*", truth, lie);
            restart("", liar.url(), anvil.url());
            anvil.pay(address(ALICE), ETHER);
            anvil.mine(3);
            runUntil("SELECT reason FROM network_doubts", "the nodes disagree about what it paid");
            runUntil(STATES, "due");
            runFor(5);
            assertThat(exchange.deposits()).isZero();
            liar.beHonest();
            runUntil(() -> balance(ALICE, ETH), ONE);
        }
    }

    @Test
    @Slow
    void shouldCreditNothingFromAStalledOrSyncingNode() throws Exception {
        try (FaultyNode liar = new FaultyNode(anvil)) {
            anvil.pay(address(ALICE), ETHER);
            anvil.mine(3);
            settings = NetworkFile.parse(TestNetwork.text(List.of(anvil.url(), liar.url()), usual())
                            .replace("\"stale_after_s\": 0", "\"stale_after_s\": 600"))
                    .get(0);
            restart();
            liar.lie("eth_syncing", "false", "{}");
            runUntilItSays("is still reading old blocks");
            liar.lie("eth_getBlockByNumber", "\"timestamp\":\"\\w+", "\"timestamp\":\"0x1");
            runUntilItSays("the newest block is");
            assertThat(text(STATES)).isEqualTo("seen");
            liar.beHonest();
            runUntil(STATES, "credited");
        }
    }

    @Test
    @Slow
    void shouldAskTheOperatorsProgram() throws Exception {
        final HttpServer program = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        program.createContext("/", request -> {
            try (request) {
                final JsonNode facts = new ObjectMapper().readTree(request.getRequestBody());
                final String decision = Map.of("deposit 1", "accept", "deposit 2", "wait", "deposit 3", "refuse")
                        .get(facts.path("check").asText() + " "
                                + facts.path("amount").asText());
                request.sendResponseHeaders(200, 0);
                request.getResponseBody()
                        .write(("{\"decision\":\"" + decision + "\"}").getBytes(StandardCharsets.UTF_8));
            }
        });
        program.start();
        try {
            checks = new OperatorChecks(
                    URI.create("http://127.0.0.1:" + program.getAddress().getPort()), "secret");
            restart();
            for (int i = 1; i <= 3; i++) {
                anvil.pay(address(ALICE), ETHER.multiply(BigInteger.valueOf(i)));
            }
            anvil.mine(3);
            runUntil(STATES, "credited due unclaimed");
            runUntil("SELECT decision FROM network_deposits WHERE state = 'due'", "waiting");
            execute("UPDATE network_deposits SET decision = 'accepted' WHERE decision = 'waiting'");
            runUntil(STATES, "credited credited unclaimed");
            assertThat(balance(ALICE, ETH)).isEqualTo(3 * ONE);
        } finally {
            program.stop(0);
        }
    }
}
