package io.unidatum.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.agrona.concurrent.Agent;
import org.junit.jupiter.api.Test;

class ClientDriverTest {
    @Test
    void shouldRestForTheBusiestOfItsAgentsAndForNoneThatHasEnded() throws Exception {
        try (ClientDriver driver = ClientDriver.launch(new ClientDriverContext())) {
            final AutoCloseable busy = driver.run(new IdleAgent(), () -> 250);
            final AutoCloseable calm = driver.run(new IdleAgent(), () -> 0);
            assertThat(driver.maxAgentRestNs()).isEqualTo(250);

            busy.close();
            assertThat(driver.maxAgentRestNs()).isZero();
            calm.close();
        }
    }

    @Test
    void shouldHaveNothingPendingOnceClosed() {
        final SubmissionQueue queue = new SubmissionQueue(4);
        queue.closeAndTakeAll(0, place -> {});
        assertThat(queue.pending()).isZero();
    }

    private static final class IdleAgent implements Agent {
        @Override
        public int doWork() {
            return 0;
        }

        @Override
        public String roleName() {
            return "idle";
        }
    }
}
