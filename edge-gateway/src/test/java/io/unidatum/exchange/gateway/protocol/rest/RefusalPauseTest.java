package io.unidatum.exchange.gateway.protocol.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RefusalPauseTest {
    private final Queue<Runnable> pauses = new ArrayDeque<>();
    private final RefusalPause<String> refusals = new RefusalPause<>(pauses::add);
    private final List<String> sent = new ArrayList<>();

    @Test
    void shouldSendTheFirstRefusalOfEachConnectionAtOnce() {
        refuse("a", 1);
        refuse("a", 2);
        refuse("b", 1);

        assertThat(sent).containsExactly("a1", "b1");
    }

    @Test
    void shouldSendWaitingRefusalsInOrderAndPauseAgain() {
        refuse("a", 1);
        refuse("a", 2);
        refuse("a", 3);

        pauses.remove().run();
        refuse("a", 4);

        assertThat(sent).containsExactly("a1", "a2", "a3");
    }

    @Test
    void shouldForgetAConnectionThatHasWaited() {
        refuse("a", 1);
        pauses.remove().run();
        assertThat(pauses).isEmpty();

        refuse("a", 2);

        assertThat(sent).containsExactly("a1", "a2");
    }

    @Test
    void shouldLimitTheRefusalsOfManyConnectionsToAShareOfTheOrders() {
        refuseTwiceOnManyConnections();
        IntStream.range(0, 3 * RefusalPause.ORDERS_PER_REFUSAL).forEach(order -> refusals.onOrderServed());

        endPauses();

        assertThat(sent).containsExactly("c0-2", "c1-2", "c2-2");
    }

    @Test
    void shouldSendEveryRefusalAfterAFewPausesEvenIfNoOrderIsServed() {
        refuseTwiceOnManyConnections();
        IntStream.range(1, RefusalPause.MAX_PAUSES).forEach(pause -> endPauses());
        assertThat(sent).isEmpty();

        endPauses();

        assertThat(sent).hasSize(RefusalPause.FEW_CONNECTIONS + 1).doesNotHaveDuplicates();
    }

    private void refuseTwiceOnManyConnections() {
        for (int connection = 0; connection <= RefusalPause.FEW_CONNECTIONS; connection++) {
            refuse("c" + connection + "-", 1);
            refuse("c" + connection + "-", 2);
        }
        sent.clear();
    }

    private void endPauses() {
        IntStream.range(0, pauses.size()).forEach(pause -> pauses.remove().run());
    }

    private void refuse(final String connection, final int number) {
        refusals.send(connection, () -> sent.add(connection + number));
    }
}
