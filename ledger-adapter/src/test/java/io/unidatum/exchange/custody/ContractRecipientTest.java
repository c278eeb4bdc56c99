package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a contract that pays or is paid by the hot wallets cannot stall processing or corrupt the records. */
@Slow
class ContractRecipientTest extends PayingHarness {
    private static final String EMITS_8_KB = "0x6120005fa0";
    private static final String FAILS_IF_THE_CALL_DID = "5860060157fe5b";
    private static final String MINTS_A_TOKEN = "0x6340c10f195f52" + "30602052" + "6007604052" + "5f5f6044601c5f73"
            + EthereumDevnet.TOKEN.substring(2) + "5af1" + FAILS_IF_THE_CALL_DID;

    @ParameterizedTest(name = "traces: {0}")
    @ValueSource(booleans = {true, false})
    void shouldCompleteAPayoutWhoseReceiptIsTooLarge(final boolean hasTraces) throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            node.limitResponses(8_000);
            restart("\"traces\": " + hasTraces + ",", node.url());

            payAContractThatEmitsEvents();

            assertThat(reconcile(true).text()).contains("CLEAN");
        }
    }

    @Test
    void shouldTakeTheFeeFromTheNodeThatServesTheReceipt() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            node.limitResponses(8_000);
            restart("", node.url(), anvil.url());

            payAContractThatEmitsEvents();

            assertReconciled();
        }
    }

    @Test
    void shouldNotRefundAPayoutWhileItsReceiptIsMissing() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            restart("", node.url());
            anvil.call("anvil_setCode", OUTSIDE, MINTS_A_TOKEN);
            withdraw(ETH, ONE, OUTSIDE);
            runUntil("SELECT count(*) FROM network_flows WHERE paid > 0", "1");
            assertThat(anvil.balance(OUTSIDE, true)).isPositive();

            // The nodes are asked again only for an outcome that was not stored when its block was read.
            execute("UPDATE network_flows SET outcome = NULL");
            node.lie("eth_get.*Receipts?", ".+", "{\"error\":{\"code\":-32603,\"message\":\"internal error\"}}");
            anvil.mine(1);
            runUntil(
                    () -> !"1".equals(text(STATES))
                            || watch.health().toMap().toString().contains("do not confirm"),
                    true);
            assertThat(text(STATES)).isEqualTo("1");

            node.beHonest();
            runUntil(STATES, "2");
            assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER);
        }
    }

    @Test
    void shouldNotBookATransferThatATracerInventsAsReserve() throws Exception {
        for (final String own : List.of(wallets.get(0), COLD)) {
            anvil.call("anvil_setCode", OUTSIDE, "0x5f5f5f5f3473" + own.substring(2) + "5af15030ff");
            anvil.send(OUTSIDE, FINNEY, "");
        }

        assertReconciled();
    }

    @Test
    void shouldCreditOnceWhatARecipientForwardsToADepositAddress() throws Exception {
        anvil.pay(address(ALICE), ETHER);
        anvil.call("anvil_setCode", OUTSIDE, "0x73" + address(BOB).substring(2) + "ff");
        withdraw(ETH, ONE, OUTSIDE);

        mineUntil(STATES, "2");
        mineUntil(() -> shown(BOB), List.of("credited 1"));
        assertReconciled();
    }

    private void payAContractThatEmitsEvents() throws Exception {
        anvil.call("anvil_setCode", OUTSIDE, EMITS_8_KB);
        withdraw(ETH, ONE, OUTSIDE);
        mineUntil(STATES, "2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER);
    }
}
