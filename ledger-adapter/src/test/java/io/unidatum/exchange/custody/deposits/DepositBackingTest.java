package io.unidatum.exchange.custody.deposits;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.custody.PayingHarness;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No address is credited with more than its balance has gained, whatever a tracer reports. */
@Slow
class DepositBackingTest extends PayingHarness {
    private static final String SWEPT = "SELECT count(*) FROM network_deposits WHERE swept_height > 0";
    private static final String ONE_OF_TWO = "pending 2: held because only 1 ETH of it has arrived";
    private static final BigInteger FIVE_DOLLARS = BigInteger.valueOf(5_000_000);

    @Test
    void shouldHoldADepositThatATracerCountsTwiceAndReleaseOnlyTheAmountReceived() throws Exception {
        payWithAFalseTrace(ALICE, ETHER);
        anvil.pay(address(BOB), ETHER);
        mineUntil(() -> shown(BOB), List.of("credited 1"));
        assertThat(shown(ALICE)).containsExactly(ONE_OF_TWO);
        runUntilItSays("does not back transaction");

        // A genuine deposit is not blocked by the false one, and does not count as backing for it.
        anvil.pay(address(ALICE), ether(3));
        mineUntil(() -> shown(ALICE), List.of("credited 3", ONE_OF_TWO));
        decideHeld("deposit", State.RELEASED, "ann", "ann");
        retryHeld();
        assertThat(balance(ALICE, ETH)).isEqualTo(3 * ONE);

        decideHeld("deposit", State.RELEASED, "ben");
        mineUntil(SWEPT, "3");
        assertThat(shown(ALICE)).containsExactly("credited 3", "credited 1");
        assertThat(balance(ALICE, ETH)).isEqualTo(4 * ONE);
        runUntil(() -> watch.health().status(), HealthStatus.UP);
    }

    /**
     * If a contract writes to storage and then self-destructs, anvil 1.7.1 traces a frame with no recipient or value.
     */
    @Test
    void shouldCreditAContractWhoseSelfDestructIsTracedAsBlank() throws Exception {
        anvil.call("anvil_setCode", OUTSIDE, "0x5f5f5f5f3473" + address(ALICE).substring(2) + "5af1" + "5f55" + "30ff");
        anvil.send(OUTSIDE, ETHER, "");
        reconcile(false);

        assertThat(text("SELECT reason FROM network_doubts")).isNull();
        mineUntil(() -> shown(ALICE), List.of("credited 1"));
    }

    @Test
    void shouldBlameTheTracedOneOfTwoDepositsInABlock() throws Exception {
        anvil.call("evm_setAutomine", false);
        anvil.pay(address(ALICE), ether(3));
        payWithAFalseTrace(ALICE, ETHER);
        mineUntil(() -> Set.copyOf(shown(ALICE)), Set.of("credited 3", ONE_OF_TWO));
    }

    @Test
    void shouldNotLetARejectedDepositBackTheNextOne() throws Exception {
        payWithAFalseTrace(ALICE, ETHER);
        mineUntil(() -> shown(ALICE), List.of(ONE_OF_TWO));
        decideHeld("deposit", State.REJECTED, "ann", "ben");
        payWithAFalseTrace(ALICE, ETHER);
        anvil.pay(address(ALICE), ETHER);
        mineUntil(() -> shown(ALICE), List.of("credited 1", ONE_OF_TWO, "unclaimed 2: refused by the operator"));
    }

    /**
     * A token sweep leaves unused gas funding at the address. It exceeds the falsely traced payment, but must not count
     * as backing for it.
     */
    @ParameterizedTest(name = "history of an earlier version: {0}")
    @ValueSource(booleans = {false, true})
    void shouldCountSweepsButNotGasFunding(final boolean isOldHistory) throws Exception {
        anvil.pay(address(ALICE), ETHER);
        mineUntil(SWEPT, "1");
        anvil.mint(address(ALICE), FIVE_DOLLARS);
        runUntil(
                () -> {
                    anvil.call("anvil_setNextBlockBaseFeePerGas", "0x" + Long.toHexString(100_000_000_000L));
                    anvil.mine(1);
                    return text(SWEPT);
                },
                "2");
        assertThat(anvil.balance(address(ALICE), false)).isGreaterThan(FINNEY);
        if (isOldHistory) {
            forgetWhatEarlierVersionsDidNotRecord();
            restart();
        }

        payWithAFalseTrace(ALICE, FINNEY);
        anvil.pay(address(ALICE), ether(2));
        anvil.mint(address(ALICE), FIVE_DOLLARS);
        mineUntil(
                () -> shown(ALICE), List.of("credited 5", "credited 2", "credited 0.001", "credited 5", "credited 1"));
    }

    @Test
    void shouldNeitherBlockSweepsNorCallOperatorsForAFalseDepositBelowTheMinimum() throws Exception {
        payWithAFalseTrace(ALICE, FINNEY);
        anvil.mint(address(ALICE), FIVE_DOLLARS);
        mineUntil(() -> anvil.balance(address(ALICE), true), BigInteger.ZERO);

        anvil.pay(address(ALICE), ETHER);
        mineUntil(() -> shown(ALICE), List.of("credited 1", "credited 5", "credited 0.001"));
        assertThat(text("SELECT count(*) FROM held_items")).isEqualTo("0");
    }

    @ParameterizedTest(name = "Jovian's formula: {0}")
    @ValueSource(booleans = {false, true})
    void shouldCountARollupsOperatorFeeAsACostOfTheSweep(final boolean isJovian) throws Exception {
        try (FaultyNode node = new FaultyNode((method, parameters) -> {
            final ObjectNode response = anvil.response(method, parameters);
            response.findParents("effectiveGasPrice").forEach(each -> addOperatorFee((ObjectNode) each, isJovian));
            return response;
        })) {
            restart("", node.url());
            anvil.pay(address(ALICE), ETHER);
            mineUntil(SWEPT, "1");

            anvil.pay(address(ALICE), ETHER);
            mineUntil(SWEPT, "2");
            assertThat(shown(ALICE)).containsExactly("credited 1", "credited 1");
            assertReconciled();
        }
    }

    @Test
    void shouldCountFromTheLastSweepIfNoNodeHasTheOldTransactions() throws Exception {
        anvil.pay(address(ALICE), ether(5));
        mineUntil(SWEPT, "1");
        try (FaultyNode node = new FaultyNode(anvil)) {
            node.lie("eth_getTransactionByHash", ".+", "{\"result\":null}");
            forgetWhatEarlierVersionsDidNotRecord();
            restart("", node.url());
            payWithAFalseTrace(ALICE, ETHER);
            anvil.pay(address(ALICE), ether(3));
            mineUntil(() -> balance(ALICE, ETH), 8 * ONE);
            assertThat(shown(ALICE).get(1)).startsWith("pending 2: held because only 1.000");
        }
    }

    @Test
    void shouldMeasureExactlyWhileASweepIsInFlight() throws Exception {
        anvil.call("evm_setAutomine", false);
        anvil.pay(address(ALICE), ether(5));
        anvil.mine(1);
        payWithAFalseTrace(ALICE, ETHER);
        anvil.mine(1);
        runUntil(() -> anvil.call("txpool_status").path("pending").asText(), "0x1");
        anvil.pay(address(ALICE), ether(3));
        mineUntil(() -> shown(ALICE), List.of("credited 3", ONE_OF_TWO, "credited 5"));
    }

    @Test
    void shouldDropAHeldDepositWhoseBlockIsReplacedAndContinue() throws Exception {
        anvil.mine(2);
        payWithAFalseTrace(ALICE, ETHER);
        anvil.mine(1);
        runUntil(() -> shown(ALICE), List.of(ONE_OF_TWO));
        anvil.call("anvil_reorg", 2, List.of());
        anvil.pay(address(ALICE), ETHER);
        mineUntil(() -> shown(ALICE), List.of("credited 1"));
        assertThat(text("SELECT count(*) FROM held_items_open")).isEqualTo("0");
        assertThat(watch.health().toMap()).containsEntry("alarm", false);
    }

    @Test
    void shouldLearnOfAPartialReleaseFromTheLedgerAfterARestore() throws Exception {
        backUp();
        payWithAFalseTrace(ALICE, ETHER);
        mineUntil(() -> shown(ALICE), List.of(ONE_OF_TWO));
        decideHeld("deposit", State.RELEASED, "ann", "ben");
        mineUntil(SWEPT, "1");
        restore();
        anvil.pay(address(ALICE), ether(3));
        mineUntil(() -> shown(ALICE), List.of("credited 3", "credited 1"));
        assertThat(balance(ALICE, ETH)).isEqualTo(4 * ONE);
    }

    @Test
    void shouldCreditATokenThatOnlyAnotherWalletMayReceive() throws Exception {
        freeze(wallets.get((int) (ALICE % wallets.size())));
        anvil.mint(address(ALICE), FIVE_DOLLARS);

        mineUntil(() -> shown(ALICE), List.of("credited 5"));
    }

    @Test
    void shouldCreditNothingForAReleaseWithoutBacking() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            restart("", node.url());
            node.addGnosisWithdrawal(Long.decode(anvil.call("eth_blockNumber").asText()) + 1, address(ALICE));
            final List<String> held = List.of("pending 32: held because only 0 ETH of it has arrived");
            mineUntil(() -> shown(ALICE), held);
            decideHeld("deposit", State.RELEASED, "ann", "ben");
            assertThat(shown(ALICE)).containsExactly("pending 32");
            runUntil(() -> shown(ALICE), held);
            assertThat(exchange.deposits()).isZero();
        }
    }

    /** A contract forwards the ether and self-destructs to itself, which anvil 1.7.1 traces as a second payment. */
    private void payWithAFalseTrace(final long account, final BigInteger units) throws Exception {
        anvil.call("anvil_setCode", OUTSIDE, "0x5f5f5f5f3473" + address(account).substring(2) + "5af15030ff");
        anvil.send(OUTSIDE, units, "");
    }

    /** Reports about half of a receipt's fee as an OP Stack chain's operator fee. */
    private static void addOperatorFee(final ObjectNode receipt, final boolean isJovian) {
        final long price = Long.decode(receipt.path("effectiveGasPrice").asText());
        final long perGas = price / 200 * 100;
        receipt.put("effectiveGasPrice", "0x" + Long.toHexString(price - perGas - 1))
                .put("operatorFeeScalar", "0x" + Long.toHexString(isJovian ? perGas / 100 : perGas * 1_000_000))
                .set("operatorFeeConstant", receipt.get("gasUsed"));
        if (isJovian) {
            receipt.put("daFootprintGasScalar", "0x190");
        }
    }

    private void forgetWhatEarlierVersionsDidNotRecord() throws SQLException {
        execute("UPDATE network_flows SET deposit_address = NULL; UPDATE network_deposits SET seal = NULL");
    }
}
