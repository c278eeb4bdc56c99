package io.unidatum.exchange.network.ethereum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.Quirk;
import io.unidatum.exchange.fixtures.chains.Anvil;
import io.unidatum.exchange.fixtures.chains.ScriptedNode;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.Arrival;
import io.unidatum.exchange.network.Block;
import io.unidatum.exchange.network.Doubt;
import io.unidatum.exchange.network.JsonRpc;
import io.unidatum.exchange.network.Network;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the same blocks through nodes that imitate other Ethereum implementations and hosted providers. */
@Slow
class OtherNodesTest {
    private static final String ALICE = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
    private static final BigInteger FINNEY = BigInteger.TEN.pow(15);
    private static final int BLOCKS = 8;

    private static EthereumDevnet anvil;
    private static Arrival plain;
    private static Arrival token;
    private static Arrival byContract;

    private FaultyNode node;
    private Network network;

    /**
     * Mines the test chain. Block 1 has three deposits, block 2 has a transaction with a large receipt, and each later
     * block has a transaction with large call data.
     */
    @BeforeAll
    static void makeBlocks() throws IOException {
        anvil = Anvil.launch();
        anvil.call("evm_setAutomine", false);
        plain = new Arrival(anvil.pay(ALICE, FINNEY), ALICE, "ETH", FINNEY);
        token = new Arrival(anvil.mint(ALICE, FINNEY), ALICE, "USD", FINNEY);
        byContract = new Arrival(anvil.send(null, FINNEY, EthereumTest.paying(ALICE, FINNEY)), ALICE, "ETH", FINNEY);
        anvil.mine(1);
        final String largeEvent = "612000" + "5f" + "a0";
        final String mint = "6340c10f19" + "5f52" + "73" + ALICE.substring(2) + "602052" + "6007" + "604052"
                + "5f5f6044601c5f" + "73" + EthereumDevnet.TOKEN.substring(2) + "5af150";
        anvil.send(null, FINNEY, largeEvent + mint + EthereumTest.paying(ALICE, FINNEY));
        anvil.mine(1);
        for (int height = 3; height <= BLOCKS; height++) {
            anvil.send(ALICE, FINNEY, "00".repeat(2_000));
            anvil.mine(1);
        }
    }

    @AfterAll
    static void stopNode() {
        CloseHelper.close(anvil);
    }

    @BeforeEach
    void start() throws IOException {
        node = new FaultyNode(anvil);
        network = open(node.url(), "");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"ZKSYNC_SPELLING", "NO_BLOCK_RECEIPTS", "REVERSED_BATCHES", "PRUNED_HISTORY"})
    void shouldReadTheSameBlocks(final Quirk quirk) throws IOException {
        node.imitate(quirk);
        network.chain();
        assertThat(block(1).arrivals()).contains(plain, token, byContract);
        assertReadsAllBlocks();
    }

    @ParameterizedTest
    @EnumSource(names = {"STRUCT_LOGS", "ERIGON_MISSING_TRACES", "TRACE_TIMEOUTS"})
    void shouldNameUntraceableTransactionsAndFindRest(final Quirk quirk) throws IOException {
        node.imitate(quirk);
        final Block block = block(1);
        assertThat(block.arrivals()).containsExactly(plain, token);
        assertThat(block.doubts()).extracting(Doubt::transaction).contains(byContract.transaction());
    }

    @ParameterizedTest
    @CsvSource({
        "'(\"value\":\"0x\\w+)', $10",
        "\"value\", \"amount\"",
        "\"(CALL|CREATE)\", \"TRANSFER\"",
        "\"from\", \"sender\""
    })
    void shouldUseATransactionsOwnValueIfItsTraceIsInvalid(final String truth, final String lie) throws IOException {
        node.lie("debug_.*", truth, lie);
        final Block block = block(1);
        assertThat(block.arrivals()).containsExactly(plain, token);
        assertThat(block.doubts())
                .extracting(Doubt::transaction)
                .contains(plain.transaction(), byContract.transaction());
    }

    /** Arbitrum's node traces the ether that its system moves as a call of the type INVALID. */
    @Test
    void shouldNotSetAsideATransactionForAnInnerCallOfAnUnknownType() throws IOException {
        node.lie("debug_.*", "(\"calls\":\\[\\{[^}]*\"type\":)\"CALL\"", "$1\"INVALID\"");
        final String hash = block(1).hash();
        assertThat(new JsonRpc(node.url())
                        .call("debug_traceBlockByHash", hash, BlockDetails.TRACER)
                        .findValuesAsText("type"))
                .contains("INVALID");

        assertThat(block(1).doubts()).isEmpty();
        assertThat(block(1).arrivals()).contains(plain, token, byContract);
    }

    @ParameterizedTest
    @ValueSource(strings = {"logs", "status", "address", "topics", "data"})
    void shouldNameATransactionWhoseReceiptIsNotUnderstood(final String field) throws IOException {
        node.lie("eth_get.*Receipts?", '"' + field + '"', "\"renamed\"");
        final Block block = block(1);
        assertThat(block.arrivals()).contains(plain, token, byContract);
        assertThat(block.doubts()).extracting(Doubt::transaction).contains(token.transaction());
    }

    @Test
    void shouldNotTakeABlockOfAnotherShapeForAnEmptyOne() {
        node.lie("eth_getBlockByNumber", "\"transactions\"", "\"txs\"");
        assertThatThrownBy(() -> block(1)).hasMessageContaining("lacks the block's transactions");
    }

    @Test
    void shouldFallBackOnSingleTransactionsAndFilteredLogs() throws IOException {
        node.limitResponses(5_500);
        final List<Block> blocks = readAll(network);
        assertThat(blocks).flatMap(Block::doubts).isEmpty();
        assertThat(blocks.get(1).arrivals()).extracting(Arrival::asset).contains("ETH", "USD");
        assertThat(blocks)
                .map(Block::arrivals)
                .isEqualTo(readAll(open(anvil.url(), "")).stream()
                        .map(Block::arrivals)
                        .toList());
        assertThat(node.calls("eth_getLogs")).isOne();
        assertThat(node.calls("eth_getTransactionByHash")).isPositive();
    }

    @Test
    void shouldReadManyBlocksInThreeRequests() throws IOException {
        assertReadsAllBlocks();
        assertThat(node.requests()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void shouldShrinkBatchesToTheNodesLimit(final int limit) throws IOException {
        node.limitBatches(limit);
        assertReadsAllBlocks();
    }

    @Test
    void shouldRepeatAThrottledTraceInsteadOfTracingEachTransaction() throws IOException {
        node.throttle("debug_traceBlockByHash", 1);
        assertThat(block(1).arrivals()).contains(byContract);
        assertThat(node.calls("debug_traceTransaction")).isZero();
    }

    @Test
    void shouldShareTheRequestBudgetWithOtherCallers() throws IOException {
        final URI url = node.url().resolve("/budget");
        final long beganNs = System.nanoTime();
        open(url, "\"requests_per_second\": 3,").block(1);
        new JsonRpc(url).call("eth_chainId");
        assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isGreaterThan(Duration.ofMillis(990));
    }

    @Test
    void shouldRequestTheFinalBlockOnlyWithANewHead() throws IOException {
        for (int i = 0; i < 4; i++) {
            network.head();
        }
        assertThat(node.calls(".*")).isLessThan(8);
    }

    @Test
    void shouldNotTakeWithdrawalsOnGnosisForItsCoin() throws IOException {
        node.addGnosisWithdrawal(1, ALICE);
        assertThat(block(1).has("validator-withdrawal-1")).isTrue();
        final String gnosis =
                TestNetwork.text(List.of(node.url()), "").replace("\"chain_id\": 31337", "\"chain_id\": 100");
        network = NetworkFile.open(NetworkFile.parse(gnosis).get(0), node.url());
        assertThat(block(1).has("validator-withdrawal-1")).isFalse();
    }

    /** The node never responds to a request for the trace of a contract's creation. */
    @Test
    void shouldSetAsideATransactionWhoseTraceOutlastsTheDeadline() throws IOException {
        final ScriptedNode.Script hanging = (method, parameters, out) -> {
            final String result = anvil.call(method, new ObjectMapper().convertValue(parameters, Object[].class))
                    .toString();
            while (result.contains("\"CREATE\"") && !Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            ScriptedNode.print(out, result);
        };
        try (ScriptedNode slow = new ScriptedNode(hanging, Duration.ZERO)) {
            network = new Ethereum(
                    TestNetwork.settings(List.of(slow.url()), ""),
                    new JsonRpc(slow.url(), Duration.ofSeconds(4)),
                    List.of());
            assertThat(block(2).doubts())
                    .singleElement()
                    .extracting(Doubt::reason)
                    .asString()
                    .contains("has not answered");
        }
    }

    @Test
    void shouldReadOrRefuseDamagedResponses() throws IOException {
        final JsonNode block = anvil.call("eth_getBlockByNumber", "0x1", true);
        final ReceiptReader receipts = new ReceiptReader(TestNetwork.settings(List.of(anvil.url()), ""));
        fuzz(block, BlockBody::read);
        fuzz(anvil.call("eth_getBlockReceipts", block.path("hash")), receipts::ofBlock);
        fuzz(anvil.call("debug_traceBlockByHash", block.path("hash"), BlockDetails.TRACER), CallTraces::ofBlock);
    }

    /** Unless it throws, a reader must consume exactly one JSON value, or the rest of a batch would be misread. */
    private static void fuzz(final JsonNode valid, final JsonRpc.ResultReader<?> reader) {
        final List<String> values = List.of("null", "[]", "{}", "[[{}],1]", "-1", "\"\"", "\"0x-1\"", "\"calls\"");
        final List<MatchResult> strings = Pattern.compile("\"[^\"]*\"")
                .matcher(valid.toString())
                .results()
                .toList();
        final JsonFactory factory = new JsonFactory();
        final Random random = new Random(2);
        int refused = 0;
        for (int i = 0; i < 1_000; i++) {
            final MatchResult string = strings.get(random.nextInt(strings.size()));
            final StringBuilder text = new StringBuilder(valid.toString())
                    .replace(string.start(), string.end(), values.get(random.nextInt(values.size())));
            try (JsonParser parser =
                    factory.createParser(i % 10 == 0 ? text.substring(0, string.start()) : text.toString())) {
                parser.nextToken();
                reader.read(parser);
                assertThat(parser.nextToken()).as("%s", text).isNull();
            } catch (final IOException ex) {
                refused++;
            }
        }
        assertThat(refused).isBetween(100, 900);
    }

    private void assertReadsAllBlocks() throws IOException {
        assertThat(readAll(network)).isEqualTo(readAll(open(anvil.url(), "")));
    }

    private Block block(final long height) throws IOException {
        return network.block(height).orElseThrow();
    }

    private static List<Block> readAll(final Network from) throws IOException {
        final List<Block> blocks = new ArrayList<>();
        while (blocks.size() < BLOCKS) {
            assertThat(blocks.addAll(from.blocks(blocks.size() + 1, BLOCKS - blocks.size())))
                    .isTrue();
        }
        return blocks;
    }

    private static Network open(final URI url, final String more) {
        return NetworkFile.open(TestNetwork.settings(List.of(url), more), url);
    }
}
