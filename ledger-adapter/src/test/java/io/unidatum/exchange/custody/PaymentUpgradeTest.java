package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.math.BigInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the transactions that version 0.3.0 left in flight on an EVM chain take effect once after an upgrade. */
@Slow
class PaymentUpgradeTest extends PayingHarness {
    private static final String OPEN =
            "SELECT count(DISTINCT payment) FROM network_transactions WHERE closed_at IS NULL";
    private static final String SWEEPS = OPEN + " AND payment < 0";

    /** Only the vault's file names the first version of the raised payout, and it lacks that version's bytes. */
    @ParameterizedTest(name = "the first version is mined: {0}")
    @ValueSource(booleans = {false, true})
    void shouldPayARaisedAndAnUnminedPayoutOnce(final boolean isFirstVersionMined) throws Exception {
        anvil.call("evm_setAutomine", false);
        restart("\"replace_after_s\": 0,");
        withdraw(ETH, ONE, OUTSIDE);
        runUntil("SELECT count(*) FROM network_transactions WHERE version = 2", "1");
        final String first = text("SELECT raw FROM network_transactions WHERE version = 1");
        restart("");
        withdraw(USD, ONE, OUTSIDE);
        runUntil(SENT, "2");

        upgradeFromEarlierVersion();
        anvil.call("anvil_dropAllTransactions");
        if (isFirstVersionMined) {
            anvil.call("eth_sendRawTransaction", first);
            anvil.mine(1);
        }
        mineUntil(STATES, "2 2");
        mineUntil(OPEN, "0");

        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER);
        assertThat(anvil.balance(OUTSIDE, true)).isEqualTo(BigInteger.valueOf(1_000_000));
        assertThat(sentByWallets()).isEqualTo(2);
        assertReconciled();
    }

    /** The funding is in the vault's file, but the sweep was stored nowhere. */
    @ParameterizedTest(name = "the sweep is mined during the upgrade: {0}")
    @ValueSource(booleans = {false, true})
    void shouldFundAndSweepAnAddressOnce(final boolean isSweepMined) throws Exception {
        final String address = address(ALICE);
        anvil.mint(address, BigInteger.valueOf(5_000_000));
        anvil.call("evm_setAutomine", false);
        anvil.mine(3);
        runUntil(OPEN, "1");

        upgradeFromEarlierVersion();
        runUntil(OPEN, "1");
        anvil.mine(1);
        runUntil(SWEEPS, "1");

        upgradeFromEarlierVersion();
        if (isSweepMined) {
            anvil.mine(1);
        }
        runFor(40);
        mineUntil("SELECT count(swept_height) FROM network_deposits", "1");
        mineUntil(OPEN, "0");

        assertThat(anvil.balance(address, true)).isZero();
        assertThat(sentBy(address)).as("sweeps").isEqualTo(1);
        assertThat(sentByWallets()).as("gas funding").isEqualTo(1);
        assertThat(exchange.deposits()).isEqualTo(1);
        assertReconciled();
    }

    private long sentByWallets() throws IOException {
        return sentBy(wallets.get(0)) + sentBy(wallets.get(1));
    }

    private long sentBy(final String address) throws IOException {
        return Long.decode(
                anvil.call("eth_getTransactionCount", address, "latest").asText());
    }
}
