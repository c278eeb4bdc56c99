package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests sweeps with the default minimums: 20 USD for the token, and ten times the transaction fee for ether. */
@Slow
class SweepTest extends PayingHarness {
    private static final String SWEPT =
            "SELECT string_agg(account_id::text, ' ' ORDER BY account_id) FROM network_deposits WHERE swept_height > 0";

    @BeforeEach
    void useDefaults() {
        final String text = TestNetwork.text(List.of(anvil.url()), usual());
        settings = NetworkFile.parse(text.replace(", \"sweep_minimum\": 0", "")).get(0);
        restart();
    }

    @Test
    void shouldLeaveSmallTokenDepositsUntilTheyAddUp() throws Exception {
        anvil.mint(address(ALICE), dollars(1));
        anvil.mint(address(BOB), dollars(20));
        mineUntil(() -> anvil.balance(address(BOB), true), BigInteger.ZERO);
        assertThat(balance(ALICE, USD)).isEqualTo(ONE);
        assertThat(anvil.balance(address(ALICE), false)).as("gas funding").isZero();
        anvil.mint(address(ALICE), dollars(19));
        mineUntil(SWEPT, "1001 1001 1002");
        assertReconciled();
    }

    @Test
    void shouldRaiseTheThresholdOfAnAddressThatIsSweptOften() throws Exception {
        for (int sweeps = 1; sweeps <= 3; sweeps++) {
            anvil.mint(address(ALICE), dollars(20));
            mineUntil(SWEPT, "1001 ".repeat(sweeps).strip());
        }
        anvil.mint(address(ALICE), dollars(39));
        anvil.mint(address(BOB), dollars(20));
        mineUntil(SWEPT, "1001 1001 1001 1002");
        assertThat(anvil.balance(address(ALICE), true)).isEqualTo(dollars(39));
    }

    @Test
    void shouldSweepOnlyTheSmallDepositsThatAWithdrawalNeeds() throws Exception {
        for (final String wallet : wallets) {
            anvil.call("anvil_setStorageAt", EthereumDevnet.TOKEN, slot(wallet), "0x%064x".formatted(0));
        }
        anvil.mint(address(ALICE), dollars(2));
        anvil.mint(address(BOB), dollars(5));
        mineUntil(() -> balance(BOB, USD), 5 * ONE);
        withdraw(USD, 4 * ONE, OUTSIDE);
        mineUntil(STATES, "2");
        mineUntil(SWEPT, "1002");
        assertThat(anvil.balance(address(ALICE), true)).isEqualTo(dollars(2));
    }

    @Test
    void shouldLeaveEtherWhileItsSweepWouldCostMoreThanATenth() throws Exception {
        try (FaultyNode node = new FaultyNode(anvil)) {
            node.lie("eth_maxPriorityFeePerGas", "0x\\w+", "0x" + Long.toHexString(100_000_000_000L));
            restart("", node.url());
            anvil.pay(address(ALICE), FINNEY.multiply(BigInteger.TEN));
            anvil.pay(address(BOB), ETHER);
            mineUntil(() -> anvil.balance(address(BOB), false).compareTo(ETHER) < 0, true);
            assertThat(anvil.balance(address(ALICE), false)).isEqualTo(FINNEY.multiply(BigInteger.TEN));
            node.beHonest();
            mineUntil(SWEPT, "1001 1002");
        }
    }

    @Test
    void shouldRaiseAnAlarmInsteadOfMarkingAShortAddressSwept() throws Exception {
        restart("\"withdrawals\": false,");
        anvil.pay(address(ALICE), ether(2));
        mineUntil("SELECT state FROM network_deposits", "credited");
        anvil.call("anvil_setBalance", address(ALICE), "0x" + ETHER.toString(16));
        anvil.mine(1);
        for (int start = 0; start < 2; start++) {
            restart("");
            mineUntil(
                    () -> text(SWEPT) != null
                            || Boolean.TRUE.equals(watch.health().toMap().get("alarm")),
                    true);
            assertThat(text(SWEPT)).isNull();
            runUntilItSays("the address of account 1001 lacks 1 ETH");
        }
        assertThat(anvil.balance(address(ALICE), false)).isLessThan(FINNEY);
    }

    private static BigInteger dollars(final long whole) {
        return BigInteger.valueOf(whole * 1_000_000);
    }
}
