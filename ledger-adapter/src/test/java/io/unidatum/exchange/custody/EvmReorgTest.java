package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Undoes payments on an EVM chain after their confirmations. */
@Slow
class EvmReorgTest extends PayingHarness {
    private static final String OPEN = "SELECT count(*) FROM network_transactions WHERE closed_at IS NULL";
    private static final String UNDONE = "SELECT count(*) FROM network_undone_payments";

    @BeforeEach
    void buryTheFunding() throws Exception {
        anvil.mine(3);
    }

    @Test
    void shouldSendAnUndonePayoutAgainWithItsNonce() throws Exception {
        final long fork = height();
        complete(ETH, ONE);
        anvil.call("evm_setAutomine", false);

        reorganise(fork);
        runUntilItSays("a reorg has undone it");
        assertThat(watch.health().alarm()).isTrue();
        assertThat(text(STATES)).isEqualTo("2");
        assertThat(reconcile(false).text()).contains("DIFFERENCE", "withdrawal 1 ETH");

        withdraw(ETH, 2 * ONE, OUTSIDE);
        mineUntil(STATES, "2 2");
        mineUntil(UNDONE, "0");
        runUntilAlarmEnds();
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ether(3));
        assertThat(text("SELECT count(*) FROM network_transactions")).isEqualTo("2");
        assertReconciled();
    }

    @Test
    void shouldSendAnUndonePayoutAgainThatAnEarlierVersionHasClosed() throws Exception {
        final long fork = height();
        complete(ETH, ONE);
        execute("UPDATE network_transactions SET closed_height = NULL");
        reorganise(fork);

        runUntil(UNDONE, "1");
        mineUntil(UNDONE, "0");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER);
    }

    @Test
    void shouldReportAnUndonePayoutThatFailsInTheNewChain() throws Exception {
        final long fork = height();
        complete(USD, 100 * ONE);

        reorganise(fork);
        for (final String wallet : wallets) {
            freeze(wallet);
        }

        mineUntil(() -> watch.health().toMap().toString().contains("is completed, but since a reorg"), true);
        assertThat(anvil.balance(OUTSIDE, true)).isZero();
        assertThat(reconcile(false).text()).contains("withdrawal 1 USD");
    }

    @Test
    void shouldSendAnUndoneSweepAgainInsteadOfSigningAnother() throws Exception {
        anvil.pay(address(ALICE), ETHER);
        anvil.mine(3);
        final long fork = height();
        mineUntil("SELECT count(*) FROM network_transactions WHERE closed_at IS NOT NULL", "1");

        reorganise(fork);
        runUntil(UNDONE, "1");
        mineUntil(UNDONE, "0");

        assertThat(text("SELECT count(DISTINCT payment) FROM network_transactions"))
                .isEqualTo("1");
        runUntil("SELECT count(*) FROM network_deposits WHERE swept_height > 0", "1");
        assertReconciled();
    }

    private void complete(final int asset, final long amount) throws Exception {
        final long id = withdraw(asset, amount, OUTSIDE);
        mineUntil(STATES, "2");
        vault.end(id);
        runUntil(OPEN, "0");
    }

    private void reorganise(final long fork) throws Exception {
        anvil.call("anvil_reorg", height() - fork, List.of());
        anvil.call("anvil_dropAllTransactions");
    }

    private long height() throws Exception {
        return Long.decode(anvil.call("eth_blockNumber").asText());
    }
}
