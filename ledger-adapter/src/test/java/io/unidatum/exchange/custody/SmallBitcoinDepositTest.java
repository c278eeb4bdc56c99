package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.chains.ScriptedNode;
import io.unidatum.exchange.fixtures.chains.SyntheticBitcoin;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.ledger.held.HeldItem.State;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests small deposits with a fake node that prunes its blocks and does not serve its mempool. */
@Slow
class SmallBitcoinDepositTest extends NetworkHarness {
    private static final String STATES = "SELECT string_agg(state, ' ' ORDER BY block_height) FROM network_deposits";

    private final SyntheticBitcoin chain = new SyntheticBitcoin();
    private ScriptedNode node;

    @Override
    protected void prepare() throws Exception {
        node = new ScriptedNode(chain, Duration.ZERO);
        settings = TestNetwork.bitcoin(node.url(), "\"confirmations\": 1,");
    }

    @AfterEach
    void stopNode() {
        CloseHelper.close(node);
    }

    @Test
    void shouldIgnoreOutputsThatCostMoreToSpendThanTheyAreWorth() throws Exception {
        final List<Long> outputs = new ArrayList<>(Collections.nCopies(1_000, 294L));
        outputs.addAll(List.of(999L, 1_000L, 100_000L));
        chain.mine(address(ALICE), outputs, 1);
        runUntil(STATES, "credited");
        assertThat(balance(ALICE, BTC)).isEqualTo(101_000);
        assertThat(text("SELECT count(*) FROM network_coins")).isEqualTo("2");
        assertReconciled();
    }

    @Test
    void shouldCreditADepositThatReachesTheMinimumAfterItsBlockWasPruned() throws Exception {
        chain.mine(address(ALICE), List.of(20_000L, 40_000L), 1);
        runUntil(STATES, "small");
        chain.prune();
        restart();
        chain.mine(address(ALICE), List.of(50_000L), 1);
        runUntil(() -> balance(ALICE, BTC), 110_000L);
    }

    @Test
    void shouldNotBelieveTheRecordedAmountOfAPrunedDeposit() throws Exception {
        chain.mine(address(ALICE), List.of(60_000L), 1);
        runUntil(STATES, "small");
        chain.prune();
        execute("UPDATE network_deposits SET units = 90000, amount = 90000; UPDATE network_coins SET units = 90000");
        chain.mine(address(ALICE), List.of(50_000L), 1);
        runUntil(STATES, "due credited");
        assertThat(shown(ALICE).get(1)).contains("held because the network's nodes do not confirm it");
        decideHeld("deposit", State.RELEASED, "ann", "ben");
        runUntil("SELECT state FROM held_items", "held");
        decideHeld("deposit", State.REJECTED, "ann", "ben");
        runUntil(STATES, "unclaimed credited");
        assertThat(balance(ALICE, BTC)).isEqualTo(50_000);
    }
}
