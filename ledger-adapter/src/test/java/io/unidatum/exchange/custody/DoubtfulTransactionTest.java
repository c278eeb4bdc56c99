package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.anvil.Quirk;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a transaction that the nodes report inconsistently is set aside without blocking the others. */
@Slow
class DoubtfulTransactionTest extends EthereumHarness {
    private static final String SET_ASIDE =
            "SELECT coalesce(string_agg(array_to_string(transaction_ids, ' '), ' '), '') FROM network_doubts";
    private static final String HELD =
            "SELECT coalesce(string_agg(concat_ws(' ', account_id, asset, amount), ', '), '') FROM held_items_open";
    private static final String OF_ALICE = " FROM network_deposits WHERE account_id = " + ALICE;

    private FaultyNode node;

    @Override
    String usual() {
        return "\"confirmations\": 3,";
    }

    @BeforeEach
    void addNode() throws IOException {
        node = new FaultyNode(anvil);
        restart("", node.url(), anvil.url());
    }

    @AfterEach
    void removeNode() {
        CloseHelper.close(node);
    }

    @Test
    void shouldHoldADepositThatOneNodeCannotTraceUntilItCan() throws Exception {
        node.imitate(Quirk.TRACE_TIMEOUTS);
        final String id = payAliceByContract();
        assertCreditsBob();
        assertThat(text(SET_ASIDE)).isEqualTo(id);
        assertThat(text("SELECT amount" + OF_ALICE)).isEqualTo(Long.toString(ONE));
        assertThat(balance(ALICE, ETH)).isZero();

        node.imitate();
        runUntil(() -> balance(ALICE, ETH), ONE);
        runUntil(SET_ASIDE, "");
        assertReconciled();
    }

    @Test
    void shouldRememberAnUntraceableTransactionAndFindItsDepositWithAnotherNode() throws Exception {
        node.imitate(Quirk.ERIGON_MISSING_TRACES);
        restart("", node.url());
        final String id = payAliceByContract();
        assertCreditsBob();
        restart();
        runUntilItSays(id + " in block 1 is set aside");
        assertThat(watch.health().toMap()).containsEntry("status", "DEGRADED");

        restart("", anvil.url());
        runUntil(() -> balance(ALICE, ETH), ONE);
        runUntil(() -> watch.health().status(), HealthStatus.UP);
        assertThat(exchange.deposits()).isEqualTo(2);
        assertReconciled();
    }

    @Test
    void shouldGiveOperatorsNoWorkForAStrangersTransactionThatNoNodeCanTrace() throws Exception {
        node.imitate(Quirk.TRACE_TIMEOUTS);
        restart("", node.url());
        payByContract(OUTSIDE);
        assertCreditsBob();
        assertThat(text(SET_ASIDE)).isNotEmpty();

        execute("UPDATE network_doubts SET seen_at = seen_at - interval '2 days'");
        runUntil("SELECT dismissed_by IS NOT NULL FROM network_doubts", "t");
        assertThat(text("SELECT last_value || ' ' || is_called FROM held_items_held_id_seq"))
                .as("no item was ever held")
                .isEqualTo("1 false");
        runUntil(() -> watch.health().status(), HealthStatus.UP);
    }

    @Test
    void shouldHoldOneItemForAnAddressThatHasMoreThanWasRecorded() throws Exception {
        node.imitate(Quirk.TRACE_TIMEOUTS);
        restart("", node.url());
        payByContract(OUTSIDE);
        payAliceByContract();
        assertCreditsBob();
        runUntil(HELD, ALICE + " ETH " + ONE);

        execute("UPDATE network_doubts SET attempts = 1000");
        decideHeld("block", State.RELEASED, "ann", "ben");
        runUntil("SELECT max(attempts) < 1000 FROM network_doubts", "t");
        decideHeld("block", State.REJECTED, "ann", "ben");
        runUntil(() -> watch.health().status(), HealthStatus.UP);

        // The rejection covers only what the operators were shown.
        payAliceByContract();
        runUntil(HELD, ALICE + " ETH " + 2 * ONE);
        node.imitate();
        anvil.mine(3);
        runUntil(() -> balance(ALICE, ETH), 2 * ONE);
        runUntil(HELD, "");
    }

    @Test
    void shouldRetractADepositThatOneNodeInvented() throws Exception {
        node.lie("debug_.*", OUTSIDE.toLowerCase(Locale.ROOT), address(ALICE));
        payByContract(OUTSIDE);
        assertCreditsBob();
        node.beHonest();
        runUntil("SELECT state" + OF_ALICE, "gone");
        runUntil(() -> watch.health().toMap().get("alarm"), false);
        assertThat(balance(ALICE, ETH)).isZero();
        assertReconciled();
    }

    @Test
    void shouldCorrectAnAmountThatOneNodeUnderstated() throws Exception {
        node.lie("debug_.*", "(\"calls\":.*?\"value\":\"0x)d", "$11");
        final String id = payAliceByContract();
        assertCreditsBob();
        assertThat(text(SET_ASIDE)).isEqualTo(id);
        assertThat(balance(ALICE, ETH)).isZero();
        node.beHonest();
        runUntil(() -> balance(ALICE, ETH), ONE);
        assertReconciled();
    }

    @Test
    void shouldForgetADoubtWhoseBlockWasReplaced() throws Exception {
        node.imitate(Quirk.TRACE_TIMEOUTS);
        anvil.mine(3);
        runUntil(SET_ASIDE, payAliceByContract());
        anvil.call("anvil_reorg", 1, List.of());
        runUntil(SET_ASIDE, "");
        assertThat(text("SELECT state" + OF_ALICE)).isEqualTo("gone");
    }

    @Test
    void shouldCreditAContractsPaymentAfterTheNodeHasPrunedItsTrace() throws Exception {
        node.imitate(Quirk.PRUNED_HISTORY, Quirk.PRUNED_STATE);
        restart("", node.url());
        payAliceByContract();
        runUntil("SELECT state" + OF_ALICE, "seen");
        anvil.mine(130);
        runUntil(() -> balance(ALICE, ETH), ONE);
    }

    private void assertCreditsBob() throws Exception {
        anvil.pay(address(BOB), ETHER);
        anvil.mine(3);
        runUntil(() -> balance(BOB, ETH), ONE);
    }

    private String payAliceByContract() throws Exception {
        return payByContract(address(ALICE));
    }

    private String payByContract(final String address) throws IOException {
        return anvil.send(null, ETHER, "5f5f5f5f" + "47" + "73" + address.substring(2) + "5af1");
    }
}
