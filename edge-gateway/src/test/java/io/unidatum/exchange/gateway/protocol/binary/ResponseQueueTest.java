package io.unidatum.exchange.gateway.protocol.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ResponseQueueTest {
    private final AtomicInteger wakes = new AtomicInteger();
    private final ResponseQueue queue = new ResponseQueue(8, wakes::incrementAndGet);
    private final PendingResponse[] taken = new PendingResponse[8];

    @Test
    void shouldTakeCommandsThatReduceRiskWhenTheWindowIsFull() {
        assertThat(queue.take(taken, 8, false)).isTrue();
        assertThat(queue.take(taken, 1, false)).isFalse();
        assertThat(queue.take(taken, 8, true)).isTrue();
        assertThat(queue.inFlight()).isEqualTo(16);
    }

    @Test
    void shouldDeliverResponsesInOrderWithOneWakeUpForEachDrain() {
        for (int round = 1; round <= 2; round++) {
            final List<PendingResponse> delivered = new ArrayList<>();
            queue.take(taken, 8, false);
            List.of(taken).forEach(queue::add);

            queue.drain(delivered::add);

            assertThat(delivered).containsExactly(taken);
            assertThat(wakes).hasValue(round);
            assertThat(queue.inFlight()).isZero();
        }
    }
}
