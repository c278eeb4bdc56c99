package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Replaces the vault as the manual describes, while withdrawals are open, and counts the payments on the chain. */
@Slow
class VaultReplacementTest extends PayingHarness {
    @Test
    void shouldPayEverythingOnceIfTheFileSurvives() throws Exception {
        sendWithoutMining();
        withdraw(ETH, 2 * ONE, OUTSIDE);
        anvil.call("anvil_dropAllTransactions");

        replaceVault(Files.copy(folder.resolve("signed"), folder.resolve("moved")));
        restart();

        mineUntil(STATES, "2 2");
        assertPaid(3);
    }

    @Test
    void shouldCompleteSentPaymentsAndPayOnlyNewWithdrawalsIfTheFileIsLost() throws Exception {
        sendWithoutMining();
        final long unsigned = withdraw(ETH, 2 * ONE, OUTSIDE);
        anvil.mine(1);

        replaceVault(folder.resolve("new"));
        withdraw(ETH, 4 * ONE, OUTSIDE);

        mineUntil(STATES, "2 1 2");
        runUntilItSays("withdrawal " + unsigned + " is older than the vault's file");
        assertThat(transactionOf(unsigned)).isNull();
        endByHand(unsigned);
        assertPaid(5);
    }

    @Test
    void shouldLeaveASentPaymentToTheOperatorIfTheLedgerHasRestartedToo() throws Exception {
        final long sent = sendWithoutMining();
        anvil.mine(1);

        replaceVault(folder.resolve("new"));
        restart();
        withdraw(ETH, 4 * ONE, OUTSIDE);

        mineUntil(STATES, "1 2");
        final byte[] transaction = HexFormat.of().parseHex(transactionOf(sent).substring(2));
        exchange.end(ALICE, sent, WithdrawalState.COMPLETED, 0, transaction, "found on the network");
        assertPaid(5);
    }

    @Test
    void shouldNeitherPayAgainNorRefundIfPostgresHasLostThePaymentToo() throws Exception {
        backUp();
        final long sent = sendWithoutMining();
        anvil.mine(1);

        replaceVault(folder.resolve("new"));
        restore();
        runUntilItSays("withdrawal " + sent + " is older than the vault's file");
        decide(sent, "refused");
        runUntilItSays("withdrawal " + sent + " is not refunded");
        assertThat(text("SELECT unknown_withdrawals FROM vault_record")).isEqualTo("{" + sent + "}");
        withdraw(ETH, 4 * ONE, OUTSIDE);

        mineUntil(STATES, "1 2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ether(5));
    }

    /** Withdraws one ether, and returns once its payment waits for a block. */
    private long sendWithoutMining() throws Exception {
        anvil.call("evm_setAutomine", false);
        final long id = withdraw(ETH, ONE, OUTSIDE);
        runUntil("SELECT sent_version FROM network_payouts", "1");
        return id;
    }

    private void replaceVault(final Path file) throws Exception {
        // A file's start has a resolution of one millisecond, which no withdrawal may share.
        final long startMs = System.currentTimeMillis() + 1;
        vault.replace(file, startMs);
        await().until(() -> System.currentTimeMillis() > startMs);
    }

    private String transactionOf(final long withdrawal) throws Exception {
        return text("SELECT transaction_ids[1] FROM network_payouts WHERE withdrawal_id = " + withdrawal);
    }

    private void assertPaid(final long wholeEther) throws Exception {
        anvil.mine(1);
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ether(wholeEther));
        assertReconciled();
    }
}
