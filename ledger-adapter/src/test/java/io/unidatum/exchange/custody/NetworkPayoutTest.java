package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.custody.vault.GuardedRefunds;
import io.unidatum.exchange.custody.vault.VaultClient;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.runtime.settings.UrlList;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.vault.TestVault;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests vault-signed withdrawals on a real node, with injected faults. */
class NetworkPayoutTest extends PayingHarness {
    @Test
    void shouldPayPromptlyAndCompleteOnceConfirmed() throws Exception {
        final long ether = withdraw(ETH, 3 * ONE, OUTSIDE.toLowerCase(Locale.ROOT));
        withdraw(USD, 1_234_560_000L, OUTSIDE + "on31337");
        runUntil(() -> anvil.balance(OUTSIDE, true), BigInteger.valueOf(12_345_600));
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ether(3));
        assertReconciled();
        mineUntil(STATES, "2 2");
        assertThat(text("SELECT '0x' || encode(transaction_id, 'hex') FROM withdrawals WHERE withdrawal_id = " + ether))
                .isEqualTo(text("SELECT transaction_ids[1] FROM network_payouts WHERE withdrawal_id = " + ether));
        assertReconciled();
    }

    @Test
    @Slow
    void shouldRefundAnUnpayableWithdrawal() throws Exception {
        final String greedy = "0x7777777777777777777777777777777777777777";
        // This contract writes twenty storage slots at the sender's expense.
        anvil.call(
                "anvil_setCode",
                greedy,
                "0x" + IntStream.range(1, 21).mapToObj("60%02x8055"::formatted).collect(Collectors.joining()));
        freeze(OUTSIDE);
        withdraw(ETH, ONE, "DE89370400440532013000");
        withdraw(ETH, ONE, OUTSIDE + "on10");
        withdraw(ETH, ONE, address(BOB));
        withdraw(ETH, ONE, wallets.get(0));
        withdraw(USD, ONE + 1, OUTSIDE);
        withdraw(USD, ONE, OUTSIDE);
        withdraw(ETH, ONE, greedy);
        decide(withdraw(ETH, ONE, OUTSIDE), "refused");
        runUntil("SELECT count(*) FROM withdrawals WHERE state = 3", "8");
        assertThat(text("SELECT string_agg(reason, '; ' ORDER BY withdrawal_id) FROM withdrawals")
                        .split("; "))
                .containsExactly(
                        "not an address of ethereum",
                        "not an address of ethereum",
                        "the address is a wallet of the exchange itself",
                        "the address is a wallet of the exchange itself",
                        "USD has only 6 decimals there",
                        "the network refuses to pay this address",
                        "paying this address takes too much gas",
                        "as decided");
        assertThat(text(SENT)).isEqualTo("0");
    }

    /** The recipient starts reverting while the payment is pending. The token fails by returning false instead. */
    @Test
    @Slow
    void shouldRefundAPayoutThatFailsOnTheChain() throws Exception {
        anvil.call("evm_setAutomine", false);
        withdraw(ETH, ONE, OUTSIDE);
        withdraw(USD, ONE, OUTSIDE);
        runUntil(SENT, "2");
        anvil.call("anvil_setCode", OUTSIDE, "0x5f5ffd");
        anvil.call("anvil_setCode", EthereumDevnet.TOKEN, "0x60205ff3");
        mineUntil(STATES, "3 3");
        assertThat(text("SELECT DISTINCT reason FROM withdrawals")).isEqualTo("the payment has failed on the network");
        assertThat(balance(ALICE, ETH)).isZero();
    }

    /** Write access to PostgreSQL must not be enough to change an address or amount, or to forge a withdrawal. */
    @Test
    @Slow
    void shouldPayAccordingToTheJournalAndNotPostgres() throws Exception {
        final String thief = "0x27b1fdb04752bbc536007a920d24acb045561c26";
        final long id = exchange.requestWithdrawal(ALICE, ETH, ONE, 0, thief);
        tellVault(id, ONE / 2, OUTSIDE);
        decide(id, "accepted");
        decide(exchange.requestWithdrawal(ALICE, ETH, ONE, 0, thief), "accepted");
        runUntilItSays("the journal has no open withdrawal");
        mineUntil(STATES, "2 1");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER.shiftRight(1));
        assertThat(anvil.balance(thief, false)).isZero();
    }

    /** A tampered row could assign a signed withdrawal to an asset whose refunds another component handles. */
    @Test
    @Slow
    void shouldRefuseToRefundASignedWithdrawal() throws Exception {
        final long paid = withdraw(ETH, ONE, OUTSIDE);
        runUntil(SENT, "1");
        final long other = withdraw(BTC, ONE, OUTSIDE);
        final CommandGateway cluster =
                new GuardedRefunds(exchange, new VaultClient(UrlList.of(vault.url()), TestVault.SECRET));
        final RequestId id = RequestId.derived("test");
        assertThatThrownBy(() -> cluster.execute(AdapterCommands.failWithdrawal(ALICE, paid, "no"), id, 1))
                .isInstanceOf(CommandFailedException.class);
        cluster.execute(AdapterCommands.failWithdrawal(ALICE, other, "no"), id, 1);
        assertThat(text(STATES)).isEqualTo("1 3");
    }

    /** The recipient reverts at first, and starts accepting while the refund is still pending. */
    @Test
    @Slow
    void shouldNotPayAWithdrawalThatIsBeingRefunded() throws Exception {
        runFor(1);
        exchange.away(true);
        anvil.call("anvil_setCode", OUTSIDE, "0x5f5ffd");
        withdraw(ETH, ONE, OUTSIDE);
        runUntilItSays("the cluster does not answer");
        anvil.call("anvil_setCode", OUTSIDE, "0x00");
        runFor(20);
        exchange.away(false);
        runUntil(STATES, "3");
        assertThat(text(SENT)).isEqualTo("0");
    }

    @Test
    @Slow
    void shouldNotRefundAPayoutThatOnlyOneNodeReportsAsFailed() throws Exception {
        try (FaultyNode liar = new FaultyNode(anvil)) {
            restart("", liar.url(), anvil.url());
            withdraw(USD, ONE, OUTSIDE);
            runUntil("SELECT count(*) FROM network_flows WHERE paid > 0", "1");
            // The nodes are asked again only for an outcome that was not stored when its block was read.
            execute("UPDATE network_flows SET outcome = NULL");
            liar.lie("eth_getBlockReceipts", "\"status\":\"0x1\"", "\"status\":\"0x0\"");
            anvil.mine(2);
            runUntilItSays("the nodes do not confirm");
            liar.beHonest();
            runUntil(STATES, "2");
        }
    }

    @Test
    @Slow
    void shouldNotStoreAFailureThatOnlyOneNodeReportsWhenTheBlockIsRead() throws Exception {
        try (FaultyNode liar = new FaultyNode(anvil)) {
            restart("", liar.url(), anvil.url());
            liar.lie("eth_getBlockReceipts", "\"status\":\"0x1\"", "\"status\":\"0x0\"");
            withdraw(USD, ONE, OUTSIDE);
            runUntil(() -> anvil.balance(OUTSIDE, true).signum(), 1);
            anvil.mine(2);
            runFor(30);
            assertThat(text(STATES)).isEqualTo("1");

            liar.beHonest();
            mineUntil(STATES, "2");
        }
    }

    @Test
    @Slow
    void shouldResendAPayoutThatAReorganisationHasDropped() throws Exception {
        anvil.mine(3);
        withdraw(ETH, ONE, OUTSIDE);
        runUntil("SELECT count(*) FROM network_flows WHERE paid > 0", "1");
        anvil.call("anvil_reorg", 2, List.of());
        assertThat(anvil.balance(OUTSIDE, false)).isZero();
        mineUntil(STATES, "2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER);
        assertReconciled();
    }

    @Test
    @Slow
    void shouldNotCancelACompletedPayoutWhoseBlockIsGone() throws Exception {
        anvil.mine(3);
        backUp();
        withdraw(ETH, ONE, OUTSIDE);
        mineUntil(STATES, "2");
        vault.end(1);
        anvil.call("anvil_reorg", Long.decode(anvil.call("eth_blockNumber").asText()) - 6, List.of());
        assertThat(anvil.balance(OUTSIDE, false)).isZero();
        restore();
        mineUntil(() -> anvil.balance(OUTSIDE, false), ETHER);
    }

    @Test
    @Slow
    void shouldRaiseTheFeeOfAStuckPayoutUpToTheLimit() throws Exception {
        restart("\"replace_after_s\": 0,");
        anvil.call("evm_setAutomine", false);
        withdraw(ETH, ONE, OUTSIDE);
        runUntil(SENT, "1");
        anvil.call(
                "anvil_setNextBlockBaseFeePerGas", "0x" + BigInteger.TEN.pow(13).toString(16));
        anvil.mine(1);
        runUntilItSays("would cost more than fee_limit");
        assertThat(anvil.balance(OUTSIDE, false)).isZero();
        anvil.call(
                "anvil_setNextBlockBaseFeePerGas", "0x" + BigInteger.TEN.pow(12).toString(16));
        mineUntil(STATES, "2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ETHER);
        assertReconciled();
    }

    /** After a manual payout, an empty transaction consumes the nonce so that later payments can proceed. */
    @Test
    @Slow
    void shouldFreeTheNonceOfAWithdrawalThatWasEndedByHand() throws Exception {
        anvil.call("evm_setAutomine", false);
        final long id = withdraw(ETH, ONE, OUTSIDE);
        runUntil(SENT, "1");
        endByHand(id);
        runUntil(() -> anvil.call("txpool_content").toString().contains(OUTSIDE.toLowerCase(Locale.ROOT)), false);
        withdraw(ETH, 15 * ONE, OUTSIDE);
        withdraw(ETH, 15 * ONE, OUTSIDE);
        mineUntil(STATES, "3 2 2");
        assertThat(anvil.balance(OUTSIDE, false)).isEqualTo(ether(30));
    }

    /** After a reorganisation the payment could still be mined, although its withdrawal is refunded. */
    @Test
    @Slow
    void shouldWatchAnOvertakenPaymentUntilTheOtherTransactionIsConfirmed() throws Exception {
        final String open = "SELECT count(*) FROM network_transactions WHERE closed_at IS NULL";
        anvil.call("evm_setAutomine", false);
        final long id = withdraw(ETH, ONE, OUTSIDE);
        runUntil(SENT, "1");
        anvil.call("anvil_dropAllTransactions");
        anvil.call("anvil_setNonce", wallets.get(0), "0x1");
        anvil.mine(1);
        endByHand(id);

        runUntilItSays("its nonce or a coin of it is used");
        assertThat(text(open)).isEqualTo("1");
        mineUntil(open, "0");
    }

    @Test
    @Slow
    void shouldFillNoncesThatANodeHasMadeItSkip() throws Exception {
        try (FaultyNode liar = new FaultyNode(anvil)) {
            restart("", liar.url());
            liar.lie("eth_getTransactionCount", "0x0", "0x3");
            withdraw(ETH, ONE, OUTSIDE);
            runUntil(SENT, "1");
            liar.beHonest();
            mineUntil(STATES, "2");
            assertThat(anvil.call("eth_getTransactionCount", wallets.get(0), "latest")
                            .asText())
                    .isEqualTo("0x4");
        }
    }

    @Test
    @Slow
    void shouldPayOthersWhileManyWait() throws Exception {
        for (int i = 0; i < 40; i++) {
            withdraw(ETH, 100 * ONE, OUTSIDE);
        }
        final long small = withdraw(ETH, ONE, OUTSIDE);
        mineUntil("SELECT state FROM withdrawals WHERE withdrawal_id = " + small, "2");
        runUntil(() -> watch.health().toMap().get("waitingWithdrawals"), 40);
        runUntilItSays("withdrawal 1 of 100 ETH waits: the wallets have too little of it");
    }

    @Test
    @Slow
    void shouldCreditDepositsWhileTheVaultIsAway() throws Exception {
        vault.close();
        withdraw(ETH, ONE, OUTSIDE);
        anvil.pay(address(BOB), ETHER);
        mineUntil("SELECT state FROM network_deposits", "credited");
        runUntilItSays("withdrawals wait: the vault at");
    }

    @Test
    @Slow
    void shouldDisableWithdrawalsAndDepositsIndependently() throws Exception {
        restart("\"withdrawals\": false,");
        withdraw(ETH, ONE, OUTSIDE);
        anvil.pay(address(BOB), ETHER);
        mineUntil("SELECT state FROM network_deposits", "credited");
        assertThat(text(SENT)).isEqualTo("0");
        restart("\"deposits\": false,");
        anvil.pay(address(ALICE), ETHER);
        mineUntil(STATES, "2");
        assertThat(exchange.deposits()).isEqualTo(1);
    }
}
