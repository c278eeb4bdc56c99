package io.unidatum.exchange.network.ethereum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.fixtures.chains.ScriptedNode;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.Broadcast;
import io.unidatum.exchange.network.Broadcast.Outcome;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.network.NodeException;
import io.unidatum.exchange.network.ReplyClass;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which replies of an Ethereum node count as evidence. */
@Slow
class NodeErrorsTest {
    private static final String ALICE = "0x" + "a1".repeat(20);
    private static final String BOB = "0x" + "b0".repeat(20);
    private static final String BLOCK =
            "{\"number\":\"0x9\",\"hash\":\"0x1\",\"timestamp\":\"0x1\",\"baseFeePerGas\":\"0x1\"}";

    private volatile BiFunction<String, JsonNode, String> script;
    private ScriptedNode node;
    private NetworkSettings settings;
    private NetworkAsset token;

    @BeforeEach
    void start() throws IOException {
        node = new ScriptedNode(
                (method, parameters, out) -> ScriptedNode.print(out, script.apply(method, parameters)), Duration.ZERO);
        settings = TestNetwork.settings(List.of(node.url()), "");
        token = settings.asset("USD");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({
        "header not found, TRANSIENT, 4",
        "missing trie node, TRANSIENT, 4",
        "Initial sync is still in progress, TRANSIENT, 4",
        "historical state is not available, PERMANENT, 1",
        "insufficient funds, PERMANENT, 4"
    })
    void shouldNotMistakeANodesErrorForAFreeze(final String message, final ReplyClass expected, final int calls) {
        script = (method, parameters) -> error(-32_000, message, "");
        assertThatThrownBy(this::blocker)
                .isInstanceOfSatisfying(
                        NodeException.class, ex -> assertThat(ex.replyClass()).isEqualTo(expected))
                .hasMessageContaining(message);
        assertThat(node.calls()).isEqualTo(calls);
    }

    @ParameterizedTest
    @CsvSource({
        "3, execution reverted: header not found, 0x08",
        "-32000, execution reverted, ''",
        "-32000, invalid opcode: INVALID, ''",
        "-32603, EVM error InvalidFEOpcode, ''",
        "-32000, gas uint64 overflow, ''",
        "-32000, Transaction processing could not be completed due to an exception: INVALID_OPERATION, ''",
        "-32015, VM execution error., Reverted 0x"
    })
    void shouldTreatAFailedExecutionAsAFreeze(final int code, final String message, final String data)
            throws NodeException {
        script = (method, parameters) -> error(code, message, data);
        assertThat(blocker()).isPresent();
        assertThat(node.calls()).isOne();
    }

    @Test
    void shouldRepeatOnlyTheCallsOfABatchThatFailed() throws NodeException {
        final Set<String> asked = ConcurrentHashMap.newKeySet();
        script = (method, parameters) -> {
            final String address = parameters.get(0).asText();
            if (address.equals(ALICE)) {
                return "\"0x1\"";
            }
            return asked.add(address) ? error(-32_000, "header not found", "") : "\"0x2\"";
        };
        assertThat(new EthereumBalances(node.url())
                        .at(List.of(ALICE, BOB), settings.coin(), 9)
                        .values())
                .containsExactly(BigInteger.ONE, BigInteger.TWO);
        assertThat(node.calls()).isEqualTo(3);
    }

    @Test
    void shouldKeepABatchWhoseCallsAlsoFailAlone() {
        script = (method, parameters) -> error(-32_000, "not on this plan", "");
        assertThatThrownBy(() -> new EthereumBalances(node.url()).at(List.of(ALICE, BOB), settings.coin(), 9))
                .isInstanceOfSatisfying(
                        NodeException.class, ex -> assertThat(ex.replyClass()).isEqualTo(ReplyClass.PERMANENT));
        assertThat(node.requests()).as("four attempts, and one call alone").isEqualTo(5);
    }

    /** A payout that is refused is refunded, which an error that happens to hit only its simulation must not cause. */
    @Test
    void shouldNotBlameTheRecipientForANodesError() {
        script = (method, parameters) ->
                parameters.toString().contains(BOB) ? error(-32_000, "header not found", "") : "\"0x5208\"";
        assertThatThrownBy(() -> new EthereumPayments(node.url())
                        .payoutPrice(ALICE, BOB, settings.coin(), BigInteger.ONE, BigInteger.TEN.pow(18)))
                .hasMessageContaining("header not found");
    }

    @ParameterizedTest
    @CsvSource({
        "replacement transaction underpriced, UNDERPRICED",
        "max fee per gas less than block base fee, UNDERPRICED",
        "mempool min fee not met, UNDERPRICED",
        "Gas price below current base fee, UNDERPRICED",
        "Intrinsic gas exceeds gas limit, UNDERPRICED",
        "transaction 1f has been rejected by the rate limiter due to low fees, UNDERPRICED",
        "nonce too low, CONFLICTING",
        "output 1f:0 either does not exist or has already been spent, CONFLICTING",
        "bad-txns-inputs-missingorspent, CONFLICTING",
        "insufficient funds for gas * price + value, UNFUNDED",
        "Upfront gas cost exceeds account balance, UNFUNDED",
        "already known, UNKNOWN",
        "account limit exceeded, UNKNOWN",
        "Transaction nonce is too distant from current sender nonce, UNKNOWN",
        "too many potential replacements, UNKNOWN",
        "too-large-cluster, UNKNOWN",
        "txpool is full, UNKNOWN",
        "header not found, UNKNOWN",
        "Transaction rejected by chain policy, REFUSED",
        "internal error, REFUSED",
        "execution reverted: underpriced, REFUSED"
    })
    void shouldReportWhyATransactionWasNotAccepted(final String message, final Outcome expected) {
        script = (method, parameters) -> "eth_sendRawTransaction".equals(method) ? error(-32_000, message, "") : "null";
        assertThat(broadcast(1)).isEqualTo(expected);
    }

    @Test
    void shouldRecogniseARefusalWhoseWordingVaries() {
        script = (method, parameters) ->
                "eth_sendRawTransaction".equals(method) ? error(-32_000, "denied, case " + node.calls(), "") : "null";
        assertThat(broadcast(1)).isEqualTo(Outcome.REFUSED);
    }

    @Test
    void shouldNotMistakeATransactionThatIsNotIndexedYetForUnknown() {
        script = (method, parameters) -> error(-32_000, "transaction indexing is in progress", "");
        assertThatThrownBy(() -> TransactionParties.lookUp(node.url(), List.of("0x1")))
                .hasMessageContaining("indexing");
    }

    @Test
    void shouldCountATransactionAsTakenIfTheNodeHasIt() {
        script = (method, parameters) ->
                "eth_sendRawTransaction".equals(method) ? error(-32_000, "nonce too low", "") : "{\"nonce\":\"0x0\"}";
        assertThat(broadcast(1)).isEqualTo(Outcome.TAKEN);
    }

    @Test
    void shouldCountATransactionAsRefusedOnlyIfEveryNodeRefusesIt() {
        final AtomicInteger posts = new AtomicInteger();
        script = (method, parameters) -> "eth_sendRawTransaction".equals(method)
                ? error(-32_000, posts.getAndIncrement() == 0 ? "execution reverted" : "busy", "")
                : "null";
        assertThat(broadcast(2)).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void shouldAcceptANodeThatIsOnlyIndexing() throws NodeException {
        reportProgress("0x9", "0x9");
        assertThat(new Ethereum(settings, node.url(), List.of()).chain()).isEqualTo("0x1");
    }

    /** While geth downloads the state, its current block is ahead of the latest one that it serves. */
    @ParameterizedTest
    @CsvSource({"0x9, 0xa", "0x20, 0x20", "0x0, 0x0"})
    void shouldWaitForANodeThatIsBehind(final String current, final String highest) {
        reportProgress(current, highest);
        assertThatThrownBy(() -> new Ethereum(settings, node.url(), List.of()).chain())
                .hasMessageContaining("still reading old blocks");
    }

    private Outcome broadcast(final int nodes) {
        return Broadcast.to(Collections.nCopies(nodes, new Ethereum(settings, node.url(), List.of())), "0x00")
                .outcome();
    }

    private void reportProgress(final String current, final String highest) {
        script = (method, parameters) -> switch (method) {
            case "eth_chainId" -> "\"" + Quantity.of(settings.chainId()) + "\"";
            case "eth_syncing" ->
                "{\"currentBlock\":\"%s\",\"highestBlock\":\"%s\",\"txIndexRemainingBlocks\":\"0x7\"}"
                        .formatted(current, highest);
            default -> BLOCK;
        };
    }

    private Optional<String> blocker() throws NodeException {
        return new TransferSimulation(node.url()).blocker(ALICE, BOB, token, BigInteger.ONE, 9);
    }

    /** Returns a null result that is followed by an error. */
    private static String error(final int code, final String message, final String data) {
        return "null,\"error\":{\"code\":%d,\"message\":\"%s\",\"data\":\"%s\"}".formatted(code, message, data);
    }
}
