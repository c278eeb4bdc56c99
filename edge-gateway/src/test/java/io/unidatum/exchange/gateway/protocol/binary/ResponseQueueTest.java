package io.unidatum.exchange.gateway.protocol.binary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ResponseQueueTest {
    @Test
    void shouldKeepABoundedReserveForCancels() {
        final ResponseQueue queue = new ResponseQueue(8, () -> {});
        final PendingResponse[] taken = new PendingResponse[8];

        assertThat(queue.take(taken, 8, true)).isTrue();
        assertThat(queue.take(taken, 1, true)).isFalse();
        assertThat(queue.take(taken, 4, false)).isTrue();
        assertThat(queue.take(taken, 1, false)).isFalse();
        assertThat(queue.inFlight()).isEqualTo(12);
    }
}
