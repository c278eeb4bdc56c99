package io.unidatum.exchange.custody.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.Quirk;
import io.unidatum.exchange.custody.EthereumHarness;
import io.unidatum.exchange.fixtures.chains.Anvil;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.runtime.Finding;
import io.unidatum.exchange.runtime.Finding.Verdict;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class NetworkTrialTest {
    private static EthereumDevnet anvil;
    private FaultyNode node;

    @BeforeAll
    static void makeBlocks() throws IOException {
        anvil = Anvil.launch();
        anvil.pay(EthereumHarness.OUTSIDE, EthereumHarness.ETHER);
        anvil.call("anvil_mine", "0x82", "0x1");
        anvil.pay(EthereumHarness.OUTSIDE, EthereumHarness.ETHER);
    }

    @AfterAll
    static void stopNode() {
        CloseHelper.close(anvil);
    }

    @BeforeEach
    void start() throws IOException {
        node = new FaultyNode(anvil);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void shouldAcceptNodesThatWork() {
        assertThat(findings("", node.url(), anvil.url()))
                .extracting(Finding::verdict)
                .containsOnly(Verdict.OK);
    }

    @Test
    void shouldRejectANodeThatCannotBroadcastOnlyForANetworkThatPays() {
        node.lie("eth_sendRawTransaction", ".+", "{\"error\":{\"code\":-32601}}");

        assertThat(findings(TestNetwork.PAYING, node.url()).toString())
                .containsPattern("FAILED [^,]* lacks eth_sendRawTransaction");
        assertThat(findings("", node.url())).extracting(Finding::verdict).doesNotContain(Verdict.FAILED);
    }

    @Test
    void shouldOnlyWarnOfAPrunedNode() {
        node.imitate(Quirk.PRUNED_HISTORY, Quirk.PRUNED_STATE);
        assertThat(findings("", node.url()))
                .noneMatch(finding -> finding.verdict() == Verdict.FAILED)
                .anyMatch(finding -> finding.detail().contains("cannot trace the older block 1"));
    }

    @Test
    void shouldRejectTracesOfAnotherShapeUnlessTheyAreSwitchedOff() {
        node.imitate(Quirk.STRUCT_LOGS);
        assertFails("does not respond in the form of a callTracer", node.url());
        assertThat(findings("\"traces\": false,", node.url()))
                .extracting(Finding::verdict)
                .doesNotContain(Verdict.FAILED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            debug_.* | .+ | {"error":{"code":-32601}} | serves no traces
            debug_.* | "value":"0x | "value":"0x1 | contradicts the transaction
            eth_getBlockByNumber | baseFeePerGas | renamed | has no base fee
            eth_getBalance | .+ | {"error":{"message":"no state"}} | refuses eth_getBalance
            eth_call | 06" | 12" | has 18 decimals, not 6
            eth_getBlockReceipts | GasPrice":"0x\\w+ | GasPrice":"0x1 | fees differ from what their senders paid
            eth_getBlockReceipts | GasPrice":"0x | GasPrice":"0x1 | fees differ from what their senders paid
            eth_chainId | 0x7a69 | 0x1 | is on the chain 1
            """)
    void shouldRejectANodeWithoutRequiredFeatures(
            final String method, final String truth, final String lie, final String expected) {
        node.lie(method, truth, lie);
        assertFails(expected, node.url());
    }

    @Test
    void shouldRejectAChainWhosePaymentsDoNotReachBalances() {
        node.addGnosisWithdrawal(131, EthereumHarness.OUTSIDE);
        assertFails("received 32 in block 131, but its balance rose by 0", node.url());
    }

    @Test
    void shouldRejectNodesOnDifferentForks() {
        node.imitate(Quirk.PRUNED_HISTORY);
        node.lie("eth_getBlockByNumber", "\"hash\":\"0x\\w{16}", "\"hash\":\"0x" + "0".repeat(16));
        assertFails("the nodes have different chains at block", anvil.url(), node.url());
    }

    @Test
    void shouldRejectABudgetThatCannotKeepUpWithTheChain() {
        node.lie("eth_getBlockByNumber", "\"timestamp\":\"\\w+", "\"timestamp\":\"0x1");
        assertThat(findings("\"requests_per_second\": 300,", node.url().resolve("/trial")))
                .filteredOn(finding -> finding.verdict() == Verdict.FAILED)
                .extracting(Finding::detail)
                .containsExactly("requests_per_second must be above 302 to keep up with this chain");
    }

    private static void assertFails(final String words, final URI... nodes) {
        assertThat(findings("", nodes))
                .anyMatch(finding ->
                        finding.verdict() == Verdict.FAILED && finding.detail().contains(words));
    }

    private static List<Finding> findings(final String more, final URI... nodes) {
        final List<Finding> findings = new ArrayList<>();
        new NetworkTrial(TestNetwork.settings(List.of(nodes), more), findings::add).run();
        return findings;
    }
}
