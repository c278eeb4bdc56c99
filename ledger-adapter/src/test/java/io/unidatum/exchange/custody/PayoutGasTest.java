package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.Quirk;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that payouts use the node's gas estimates, and that one that would fail is refused before it incurs a fee. */
@Slow
class PayoutGasTest extends PayingHarness {
    @Test
    void shouldPayAnUnusedAddressThatCostsSeventeenTimesATransferToOneself() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            node.imitate(Quirk.GLAMSTERDAM_ESTIMATES);
            restart("", node.url());
            withdraw(ETH, ONE, OUTSIDE);
            assertEnded("2");
            assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER);
        }
    }

    /** The first contract fails unless gas is free, and the second makes an invalid jump. */
    @ParameterizedTest
    @ValueSource(strings = {"0x3a600557005bfe", "0x600256"})
    void shouldRefundWithoutSigningIfTheRecipientWouldFail(final String code) throws Exception {
        anvil.call("anvil_setCode", OUTSIDE, code);
        withdraw(ETH, ONE, OUTSIDE);
        assertEnded("3");
        assertThat(text("SELECT reason FROM withdrawals")).isEqualTo("the network refuses to pay this address");
        assertThat(text(SENT)).isEqualTo("0");
    }

    @Test
    void shouldRefundWithdrawalsToUnownedAddresses() throws Exception {
        withdraw(ETH, ONE, "0x" + "0".repeat(40));
        withdraw(USD, ONE, EthereumDevnet.TOKEN.toLowerCase(Locale.ROOT));
        assertEnded("3 3");
        assertThat(text("SELECT count(*) FROM withdrawals WHERE reason LIKE '%would be lost'"))
                .isEqualTo("2");
    }

    @Test
    void shouldPayTokensToARecipientThatIsEmptiedMeanwhile() throws Exception {
        anvil.mint(OUTSIDE, BigInteger.valueOf(5_000_000));
        anvil.call("evm_setAutomine", false);
        withdraw(USD, ONE, OUTSIDE);
        runUntil(SENT, "1");
        anvil.call("anvil_setStorageAt", EthereumDevnet.TOKEN, slot(OUTSIDE), "0x%064x".formatted(0));
        assertEnded("2");
        assertThat(anvil.balance(OUTSIDE, true)).isEqualTo(BigInteger.valueOf(1_000_000));
    }

    /** On Arbitrum the intrinsic gas rises with the price of L1, so a signed payment can become invalid. */
    @Test
    void shouldEstimateAgainAtOnceWhenNoNodeTakesAPayment() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            restart("\"replace_after_s\": 3600,", node.url());
            node.lie("eth_estimateGas|eth_call", "\\{\"(result\":\"0x5208|error).*", "{\"result\":\"0x2710\"}");
            final long id = withdraw(ETH, ONE, OUTSIDE);
            runUntil(SENT, "1");
            assertThat(new PayoutViews(dataSource, ALICE).withdrawal(id))
                    .containsEntry("status", "pending")
                    .containsEntry("transaction_id", null);
            node.beHonest();
            assertEnded("2");
            assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER);
        }
    }

    private void assertEnded(final String states) throws Exception {
        mineUntil("SELECT count(*) FROM withdrawals WHERE state = 1", "0");
        assertThat(text(STATES)).isEqualTo(states);
    }
}
