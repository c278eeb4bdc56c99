package io.unidatum.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClientDriverTest {
    @Test
    void shouldHaveNothingPendingOnceClosed() {
        final SubmissionQueue queue = new SubmissionQueue(4);
        queue.closeAndTakeAll(0, place -> {});
        assertThat(queue.pending()).isZero();
    }
}
