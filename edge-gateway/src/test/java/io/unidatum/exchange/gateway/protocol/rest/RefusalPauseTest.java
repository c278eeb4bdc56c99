package io.unidatum.exchange.gateway.protocol.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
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

    private void refuse(final String connection, final int number) {
        refusals.send(connection, () -> sent.add(connection + number));
    }
}
