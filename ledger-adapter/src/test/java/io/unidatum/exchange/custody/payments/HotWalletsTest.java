package io.unidatum.exchange.custody.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.custody.PayingHarness;
import io.unidatum.exchange.custody.cold.ColdReturn;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.Price;
import io.unidatum.exchange.network.ethereum.EthereumAddress;
import io.unidatum.exchange.network.ethereum.EthereumPayments;
import io.unidatum.exchange.network.ethereum.EthereumTransfer;
import io.unidatum.exchange.network.file.NetworkFile;
import io.unidatum.exchange.network.keys.Bip32Key;
import io.unidatum.exchange.network.keys.NetworkKeys;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests transfers between the exchange's own addresses, and their reconciliation. */
class HotWalletsTest extends PayingHarness {
    @Test
    void shouldSweepDepositsAndMoveTheExcessToColdStorage() throws Exception {
        anvil.pay(address(ALICE), ether(30));
        anvil.mint(address(BOB), BigInteger.valueOf(5_000_000));
        mineUntil("SELECT count(*) FROM network_deposits WHERE swept_height > 0", "2");
        assertThat(anvil.balance(address(BOB), true)).isZero();
        assertThat(anvil.balance(address(ALICE), false)).isLessThan(FINNEY);
        // The balance of 70 ether exceeds the hot wallets' maximum of 50, so all but 25 move to cold storage.
        mineUntil(() -> anvil.balance(COLD, false).divide(ETHER), BigInteger.valueOf(44));
        // The gas funding of a token sweep must not be credited as a deposit.
        anvil.mine(3);
        assertReconciled();
        assertThat(exchange.deposits()).isEqualTo(2);
        assertThat(reconcile(true).text()).contains("= ledger 30 + reserve 40 - costs 0.000");
    }

    /** With high gas prices, the unused fee exceeds the minimum deposit. It must not be swept repeatedly. */
    @Slow
    @Test
    void shouldSweepEtherAndTokensOfOneAddressWhileGasIsDear() throws Exception {
        settings = NetworkFile.parse(
                        TestNetwork.text(List.of(anvil.url()), usual()).replace("\"0.01\"", "\"0.001\""))
                .get(0);
        restart();
        anvil.pay(address(ALICE), ETHER);
        anvil.mint(address(ALICE), BigInteger.valueOf(5_000_000));
        runUntil(
                () -> {
                    anvil.call("anvil_setNextBlockBaseFeePerGas", "0x" + Long.toHexString(300_000_000_000L));
                    anvil.mine(1);
                    return text("SELECT count(*) FROM network_deposits WHERE swept_height > 0");
                },
                "2");
        assertThat(anvil.balance(address(ALICE), true)).isZero();
        assertThat(anvil.call("eth_getTransactionCount", address(ALICE), "latest")
                        .asText())
                .isEqualTo("0x2");
    }

    @Slow
    @Test
    void shouldNotMoveFundsToColdStorageThatAWithdrawalNeeds() throws Exception {
        withdraw(ETH, 75 * ONE, OUTSIDE);
        runUntilItSays("the wallets have too little of it");
        anvil.pay(wallets.get(0), ether(40));
        mineUntil(STATES, "2");
        assertThat(anvil.balance(COLD, false)).isZero();
    }

    /** Simulates a fee-on-transfer or rebasing token. */
    @Slow
    @Test
    void shouldDetectATokenBalanceBelowTheSumOfItsEvents() throws Exception {
        anvil.call(
                "anvil_setStorageAt", EthereumDevnet.TOKEN, slot(wallets.get(0)), "0x%064x".formatted(19_999_000_000L));
        anvil.mine(1);
        assertThat(reconcile(false).text()).contains("DIFFERENCE networks", "USD on ethereum", "missing 1\n");
    }

    @Slow
    @Test
    void shouldSweepOthersWhileAnAddressIsFrozen() throws Exception {
        anvil.mint(address(ALICE), BigInteger.valueOf(5_000_000));
        anvil.mint(address(BOB), BigInteger.valueOf(5_000_000));
        // Freeze the address while the credit is in flight, before the sweep starts.
        exchange.lagging(true);
        mineUntil(exchange::deposits, 2L);
        freeze(address(ALICE));
        exchange.lagging(false);
        mineUntil("SELECT string_agg(account_id::text, ' ') FROM network_deposits WHERE swept_height > 0", "1002");
        runUntilItSays("USD stays at the address of account 1001");
    }

    /** Neither wallet can cover the withdrawal, and the one that must supply tokens lacks the gas to send them. */
    @Slow
    @Test
    void shouldConsolidateFundsForAWithdrawal() throws Exception {
        withdraw(ETH, 39 * ONE, OUTSIDE);
        mineUntil(STATES, "2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ether(39));
        assertReconciled();
        for (final String wallet : wallets) {
            anvil.call("anvil_setStorageAt", EthereumDevnet.TOKEN, slot(wallet), "0x%064x".formatted(3_000_000));
        }
        anvil.call("anvil_setBalance", wallets.get(0), "0x" + ETHER.toString(16));
        anvil.call("anvil_setBalance", wallets.get(1), "0x0");
        anvil.mine(1);
        withdraw(USD, 5 * ONE, OUTSIDE);
        mineUntil(STATES, "2 2");
        assertThat(anvil.balance(OUTSIDE, true)).isEqualTo(BigInteger.valueOf(5_000_000));
    }

    @Slow
    @Test
    void shouldReportALowReserve() throws Exception {
        restart("\"reserve_minimum\": 41,");
        runUntilItSays("the reserve for fees is down to 40 ETH: send some to " + wallets.get(0));
        anvil.pay(wallets.get(0), ether(2));
        runUntil(() -> watch.health().status(), HealthStatus.UP);
        assertThat(watch.health().toMap()).containsEntry("reserve", new BigDecimal("42"));
    }

    @Slow
    @Test
    void shouldDetectAnUnauthorisedOutflow() throws Exception {
        anvil.call("anvil_impersonateAccount", wallets.get(0));
        anvil.call(
                "eth_sendTransaction",
                Map.of("from", wallets.get(0), "to", OUTSIDE, "value", "0x" + ETHER.toString(16)));
        runUntil("SELECT count(*) FROM network_flows WHERE paid > 0", "1");
        assertThat(reconcile(false).text()).contains("DIFFERENCE networks", "ETH on ethereum", "missing 1\n");
    }

    /** Without traces, ether sent by a contract is not detected. */
    @Slow
    @Test
    void shouldReportABalanceWithoutADepositAsSurplus() throws Exception {
        restart("\"traces\": false,");
        anvil.send(null, ETHER, "5f5f5f5f" + "47" + "73" + address(BOB).substring(2) + "5af1");
        runUntil(() -> anvil.balance(address(BOB), false), ETHER);
        assertThat(reconcile(true).text())
                .contains("CLEAN", "surplus 1\n", "account 1002 has 1 ETH more at " + address(BOB));
    }

    @Slow
    @Test
    void shouldBringMoneyBackFromTheColdAddress() throws Exception {
        final Bip32Key key = NetworkKeys.ofEthereum(TestNetwork.SEED).payouts().descend(7, 7);
        final String cold = EthereumAddress.of(key.publicKey().coordinates());
        settings = TestNetwork.settings(List.of(anvil.url()), usual().replace(COLD, cold));
        restart();
        anvil.pay(cold, ether(5));
        runUntil(() -> anvil.balance(cold, false), ether(5));
        final ColdReturn back = new ColdReturn(settings, null, warning -> {});
        assertThatThrownBy(() -> back.unsigned(settings.coin(), ether(6), null)).hasMessageContaining("has only 5 ETH");
        assertThat(back.unsigned(settings.coin(), ether(2), null))
                .startsWith("0x02")
                .containsIgnoringCase(wallets.get(0).substring(2) + "88" + ether(2).toString(16));
        final Price price = new EthereumPayments(anvil.url()).price(21_000);
        back.send(new EthereumTransfer(EthereumDevnet.CHAIN_ID, 0, price, wallets.get(0), settings.coin(), ether(2))
                        .sign(key.secret())
                        .raw()
                + "\r\n");
        runUntil(() -> anvil.balance(wallets.get(0), false), ether(22));
        assertReconciled();
    }
}
