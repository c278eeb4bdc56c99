package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Undoes Bitcoin payments after their confirmations. */
@Slow
class BitcoinReorgTest extends BitcoinHarness {
    private static final String UNDONE = "a reorg has undone it";

    @Test
    void shouldKeepTheCoinOfAnUndonePaymentAndReportItUntilItIsBack() throws Exception {
        final String payment = complete(ONE / 5, FIRST);

        replaceWithEmptyBlocks(2);
        withdraw(BTC, ONE / 10, SECOND);
        runUntilItSays("too few coins");

        assertThat(chain.pool()).containsExactly(payment);
        assertThat(text(STATES)).isEqualTo("2 1");
        assertThat(watch.health().alarm()).isTrue();
        assertThat(reconcile(false).text()).contains("DIFFERENCE", "withdrawal 1 BTC", "it is completed, but a reorg");

        confirm();
        runUntilAlarmEnds();
        awaitPayment();
        confirm();
        runUntil(STATES, "2 2");
        assertThat(List.of(chain.received(FIRST), chain.received(SECOND))).containsExactly(ONE / 5, ONE / 10);
        assertReconciled();
    }

    @Test
    void shouldSendAChainOfUndonePaymentsAgainUnchanged() throws Exception {
        final String parent = complete(ONE / 5, FIRST);
        final String child = complete(ONE / 10, SECOND);
        configure(COLD, 0);

        replaceWithEmptyBlocks(4);
        chain.expirePool();
        restart();
        runUntil(() -> Set.copyOf(chain.pool()), Set.of(parent, child));
        runFor(40);

        assertThat(chain.pool()).containsExactlyInAnyOrder(parent, child);
        confirm();
        runUntil(OPEN, "0");
        assertThat(List.of(chain.received(FIRST), chain.received(SECOND))).containsExactly(ONE / 5, ONE / 10);
        assertReconciled();
    }

    /** The refund's own transaction completes no withdrawal, but the next payment spends its change. */
    @Test
    void shouldNotReplaceAnUndoneRefundWhoseChangeACompletedPaymentSpends() throws Exception {
        final String cancellation = cancelAWithdrawal();
        final String child = complete(ONE / 10, SECOND);
        configure(COLD, 0);

        replaceWithEmptyBlocks(4);
        restart();
        runUntilItSays(UNDONE);
        runFor(40);

        assertThat(chain.pool()).containsExactlyInAnyOrder(cancellation, child);
        assertThat(reconcile(false).text()).contains("it is refunded, but a reorg");
    }

    @Test
    void shouldFindARefundedWithdrawalThatTheNewChainHasPaid() throws Exception {
        cancelAWithdrawal();

        chain.undo(2);
        chain.mineOnly(raw(1));
        chain.mineEmpty(2);

        runUntil("SELECT concat_ws(' ', withdrawal_id, amount) FROM network_forgotten", "1 " + ONE / 5);
        runUntilItSays("exchange settlement adopt");
    }

    @Test
    void shouldBalanceIfTheNewChainHasAnotherVersion() throws Exception {
        withdraw(BTC, ONE / 5, FIRST);
        final String first = awaitPayment();
        configure(COLD, 1);
        restart();
        runUntil(() -> chain.pool().contains(first), false);
        confirm();
        runUntil(STATES, "2");
        runUntil(OPEN, "0");

        chain.undo(2);
        chain.mineOnly(raw(1));
        chain.mineEmpty(2);
        catchUp();
        runUntil("SELECT count(*) FROM network_undone_payments", "0");

        assertThat(chain.received(FIRST)).isEqualTo(ONE / 5);
        assertReconciled();
    }

    @Test
    void shouldReportACompletedWithdrawalThatTheNewChainOmitsUntilItIsWrittenOff() throws Exception {
        final long id = withdraw(BTC, ONE / 5, FIRST);
        final String paying = awaitPayment();
        // The vault alone takes the withdrawal for ended, and so leaves it out of a replacement.
        vault.end(id);
        configure(COLD, 1);
        restart();
        runUntil(() -> chain.pool().contains(paying), false);
        chain.mineOnly(raw(1));
        chain.mineEmpty(1);
        runUntil(STATES, "2");
        runUntil(OPEN, "0");

        chain.undo(2);
        chain.mineOnly(raw(2));
        chain.mineEmpty(2);
        runUntilItSays("withdrawal " + id + " is completed, but since a reorg");
        assertThat(reconcile(false).text()).contains("it is completed, but a reorg");

        execute("UPDATE network_undone_payments SET is_written_off = true");
        runUntil(OPEN, "0");
        restart();
        assertThat(reconcile(false).text()).contains("CLEAN");
        complete(ONE / 10, SECOND);
    }

    @Test
    void shouldPayOnOnceAPaymentThatSpendsLostChangeIsWrittenOff() throws Exception {
        final long first = withdraw(BTC, ONE / 5, FIRST);
        final String original = awaitPayment();
        configure(COLD, 1);
        restart();
        runUntil(() -> chain.pool().contains(original), false);
        confirm();
        runUntil(STATES, "2");
        vault.end(first);
        runUntil(OPEN, "0");
        configure(COLD, 3_600);
        restart();
        final long second = withdraw(BTC, ONE / 10, SECOND);
        final String orphan = awaitPayment();
        chain.undo(2);
        chain.mineOnly(raw(1));
        chain.mineEmpty(2);
        catchUp();
        runUntilItSays("is stuck");

        endByHand(second);
        execute("""
                INSERT INTO network_undone_payments (network, payment, transaction_id, is_written_off)
                SELECT network, payment, transaction_id, true FROM network_transactions
                WHERE transaction_id = '%s'""".formatted(orphan));
        restart();
        runUntil(OPEN, "0");
        complete(ONE / 4, SECOND);

        assertThat(List.of(chain.received(FIRST), chain.received(SECOND))).containsExactly(ONE / 5, ONE / 4);
        assertReconciled();
    }

    @Test
    void shouldWatchAPaymentThatAnEarlierVersionHasClosed() throws Exception {
        complete(ONE / 5, FIRST);
        execute("""
                DROP TABLE network_undone_payments, network_opened_addresses, vault_record;
                ALTER TABLE network_transactions DROP COLUMN closed_height, DROP COLUMN coins;
                ALTER TABLE network_flows DROP COLUMN outcome, DROP COLUMN outcome_seal""");
        migrate("V163__undone_payments");
        restart();

        replaceWithEmptyBlocks(2);

        runUntilItSays(UNDONE);
    }

    private void replaceWithEmptyBlocks(final int blocks) throws Exception {
        chain.undo(blocks);
        chain.mineEmpty(blocks + 1);
    }

    /** Refunds a withdrawal after its payment was sent, and returns the confirmed version that leaves it out. */
    private String cancelAWithdrawal() throws Exception {
        final long id = withdraw(BTC, ONE / 5, FIRST);
        final String paying = awaitPayment();
        endByHand(id);
        runUntil(() -> chain.pool().contains(paying), false);
        final String cancellation = awaitPayment();
        confirm();
        runUntil(OPEN, "0");
        return cancellation;
    }
}
