package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.custody.cold.ColdReturn;
import io.unidatum.exchange.network.NetworkAsset;
import io.unidatum.exchange.testing.Slow;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

/** The token lets a frozen address receive, as USDT does. Bob's deposits normally go to the first wallet. */
@Slow
class FrozenWalletTest extends SolvencyHarness {
    private static final String SWEPT = "SELECT count(swept_height) FROM network_deposits";

    @Test
    void shouldNotSweepIntoAFrozenWalletEvenIfItIsEmpty() throws Exception {
        token.confiscate(wallets.get(0));
        token.freeze(wallets.get(0), true);

        token.mint(address(BOB), dollars(50_000));
        mineUntil(SWEPT, "1");

        assertThat(token.balance(wallets.get(0))).isZero();
        assertThat(token.balance(wallets.get(1))).isEqualTo(dollars(70_000));
    }

    @Test
    void shouldNotConsolidateInAFrozenWallet() throws Exception {
        token.confiscate(wallets.get(0));
        token.confiscate(wallets.get(1));
        token.mint(wallets.get(0), dollars(4_000));
        token.mint(wallets.get(1), dollars(3_000));
        token.freeze(wallets.get(0), true);

        withdraw(USD, 6_000 * ONE, OUTSIDE);
        runUntil(() -> watch.health().toMap().get("waitingWithdrawals"), 1);
        anvil.mine(1);
        assertThat(token.balance(wallets.get(0))).isEqualTo(dollars(4_000));

        token.mint(address(BOB), dollars(3_000));
        mineUntil(STATES, "2");
        assertThat(token.balance(wallets.get(0))).isEqualTo(dollars(4_000));
    }

    @Test
    void shouldNotSendASweepAgainOnceItsWalletIsFrozen() throws Exception {
        token.mint(address(BOB), dollars(500));
        mineUntil(() -> balance(BOB, USD), 500 * ONE);
        anvil.call("evm_setAutomine", false);
        runUntil(this::mineUnlessATokenTransferWaits, true);
        anvil.call("anvil_dropAllTransactions");
        token.freeze(wallets.get(0), true);
        anvil.mine(1);

        mineUntil(SWEPT, "1");

        assertThat(token.balance(wallets.get(0))).isEqualTo(dollars(20_000));
        assertThat(token.balance(wallets.get(1))).isEqualTo(dollars(20_500));
    }

    @Test
    void shouldNotReturnColdFundsToAFrozenWallet() throws Exception {
        final ColdReturn back = new ColdReturn(settings, null, warning -> {});
        final NetworkAsset usd = settings.asset("USD");
        token.mint(COLD, dollars(100));

        token.freeze(wallets.get(0), true);
        assertThat(back.unsigned(usd, dollars(100), null))
                .containsIgnoringCase(wallets.get(1).substring(2));

        token.freeze(wallets.get(1), true);
        assertThatThrownBy(() -> back.unsigned(usd, dollars(100), null)).hasMessageContaining("no wallet can send USD");
    }

    @Test
    void shouldNotSweepAPausedAsset() throws Exception {
        book(USD, 10);
        assertPausedAfterTwoRuns("USD");

        token.mint(address(ALICE), dollars(500));
        mineUntil("SELECT state FROM network_deposits", "credited");
        anvil.pay(address(BOB), ETHER);
        mineUntil(() -> anvil.balance(address(BOB), false).compareTo(FINNEY) < 0, true);
        assertThat(anvil.balance(address(ALICE), false)).as("gas funding").isZero();

        runs.release("ann");
        runs.release("ben");
        mineUntil(() -> token.balance(address(ALICE)), BigInteger.ZERO);
    }

    /** The transfer from the frozen deposit address returns false, so each sweep is mined and costs gas. */
    @Test
    void shouldNotRepeatAFruitlessSweepSoonerAfterARestart() throws Exception {
        restart("\"withdrawals\": false,");
        token.mint(address(ALICE), dollars(500));
        mineUntil("SELECT state FROM network_deposits", "credited");
        token.failSilently(true);
        token.freeze(address(ALICE), true);
        restart("");
        mineUntil("SELECT max(sweeps) FROM network_sweep_delays", "1");
        execute("UPDATE network_sweep_delays SET retry_at = now() + interval '1 day'");

        restart();
        token.mint(address(BOB), dollars(500));
        mineUntil(SWEPT, "1");

        assertThat(text("SELECT count(DISTINCT payment) FROM network_transactions WHERE wallet = " + -ALICE))
                .isEqualTo("1");
    }

    private boolean mineUnlessATokenTransferWaits() throws Exception {
        final boolean isWaiting = anvil.call("txpool_content").toString().contains("0xa9059cbb");
        if (!isWaiting) {
            anvil.mine(1);
        }
        return isWaiting;
    }
}
