package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import org.junit.jupiter.api.Test;

/** Checks that restoring an old backup pays nothing twice, and that later deposits are found. */
@Slow
class NetworkRestoreTest extends PayingHarness {
    @Test
    void shouldFindDepositsSinceTheBackupAndCreditNothingTwice() throws Exception {
        anvil.pay(address(ALICE), ETHER);
        backUp();
        final long carol = 1_003;
        exchange.createAccount(carol);
        final String address = address(carol);
        anvil.pay(address, ETHER);
        mineUntil("SELECT count(*) FROM network_deposits WHERE swept_height > 0", "2");
        restore();
        anvil.pay(address, ETHER);
        mineUntil("SELECT count(*) FROM network_deposits WHERE swept_height > 0", "3");
        assertThat(exchange.deposits()).isEqualTo(3);
        assertThat(balance(carol, ETH)).isEqualTo(2 * ONE);
        assertReconciled();
    }

    /** The restored address book is also out of date, so the checks now refuse a withdrawal that was paid. */
    @Test
    void shouldNeitherRepayNorRefundASignedWithdrawal() throws Exception {
        backUp();
        anvil.call("evm_setAutomine", false);
        withdraw(ETH, ONE, OUTSIDE);
        final long refused = withdraw(ETH, ONE, OUTSIDE);
        runUntil(SENT, "2");
        restore();
        decide(refused, "refused");
        // Hiding the payments from the scan must not cause a second payout either.
        execute("UPDATE network_scans SET payments_from = 1e18");
        mineUntil(STATES, "2 2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ether(2));
    }

    /** The cluster is restored as well, so a paid withdrawal's funds are back in the account. */
    @Test
    void shouldPayNothingUntilForgottenPayoutsAreDebited() throws Exception {
        backUp();
        final long id = withdraw(ETH, 3 * ONE, OUTSIDE);
        mineUntil(STATES, "2");
        exchange.forgetWithdrawal(ALICE, 0, id);
        vault.end(id);
        restore();
        withdraw(ETH, ONE, OUTSIDE);
        runUntil("SELECT concat_ws(' ', account_id, asset, amount) FROM network_forgotten", "1001 ETH 300000000");
        runUntilItSays("exchange settlement adopt");
        assertThat(watch.health().toMap()).containsEntry("alarm", true);
        assertThat(text(SENT)).isEqualTo("0");
        assertThat(reconcile(false).text()).contains("DIFFERENCE", "missing 3");

        execute("UPDATE network_forgotten SET is_taken_off = true");
        mineUntil(STATES, "2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ether(4));
        assertReconciled();
    }
}
