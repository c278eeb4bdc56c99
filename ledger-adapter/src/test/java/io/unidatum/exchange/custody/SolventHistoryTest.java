package io.unidatum.exchange.custody;

import io.unidatum.exchange.anvil.FaultyNode;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.network.NetworkSettings;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks that reconciliation never pauses withdrawals at any point of a random history in which no funds are lost. */
class SolventHistoryTest extends SolvencyHarness {
    private static final int ROUNDS = Integer.getInteger("solvency.rounds", 3);

    private final Random random = Seeds.random();

    private enum Event {
        ETHER_DEPOSIT,
        TOKEN_DEPOSIT,
        ETHER_WITHDRAWAL,
        TOKEN_WITHDRAWAL,
        REORGANISATION,
        RESTORE,
        TOKEN_PAUSE,
        LEDGER_LAG,
        FAULTY_NODE
    }

    @Slow
    @Test
    void shouldPauseOnlyOnceMoneyIsMissing() throws Exception {
        backUp();
        anvil.call("evm_setAutomine", false);
        final List<Event> history = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            history.addAll(List.of(Event.values()));
        }
        Collections.shuffle(history, random);
        for (final Event event : history) {
            cause(event);
            assertPausedAfterTwoRuns();
            catchUp();
            runFor(random.nextInt(4));
            assertPausedAfterTwoRuns();
        }

        book(USD, 1);
        book(ETH, 1);
        catchUp();
        assertPausedAfterTwoRuns("ETH", "USD");
    }

    private void cause(final Event event) throws Exception {
        final String address = address(random.nextBoolean() ? ALICE : BOB);
        switch (event) {
            case ETHER_DEPOSIT -> anvil.pay(address, ether(15 + random.nextInt(30)));
            case TOKEN_DEPOSIT -> token.mint(address, dollars(1 + random.nextInt(5_000)));
            case ETHER_WITHDRAWAL -> withdraw(ETH, ONE / 2 + random.nextLong(ONE), OUTSIDE);
            case TOKEN_WITHDRAWAL -> withdraw(USD, (1 + random.nextInt(100)) * ONE, OUTSIDE);
            case REORGANISATION -> {
                anvil.pay(address, ETHER);
                catchUp();
                anvil.call("anvil_reorg", 1, List.of());
            }
            case RESTORE -> restore();
            case TOKEN_PAUSE -> {
                token.pause(true);
                catchUp();
                assertPausedAfterTwoRuns();
                token.pause(false);
            }
            case LEDGER_LAG -> {
                exchange.lagging(true);
                anvil.mine(2);
                runFor(3);
                assertPausedAfterTwoRuns();
                exchange.lagging(false);
            }
            case FAULTY_NODE -> checkThroughAFaultyNode();
            default -> throw new IllegalArgumentException(event.name());
        }
    }

    private void checkThroughAFaultyNode() throws Exception {
        final NetworkSettings healthy = settings;
        try (FaultyNode node = new FaultyNode(anvil)) {
            node.fault(FaultyNode.Fault.LAGS);
            catchUp();
            settings = TestNetwork.settings(List.of(node.url(), anvil.url()), usual());
            assertPausedAfterTwoRuns();
            node.fault(null);
            node.lie("eth_getBalance|eth_call", "\"0x\\w+\"", "\"0x0\"");
            assertPausedAfterTwoRuns();
            node.fault(FaultyNode.Fault.VANISHES);
            assertPausedAfterTwoRuns();
        } finally {
            settings = healthy;
        }
    }
}
