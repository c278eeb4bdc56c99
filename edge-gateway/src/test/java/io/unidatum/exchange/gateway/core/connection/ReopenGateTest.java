package io.unidatum.exchange.gateway.core.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReopenGateTest {
    private boolean isConnected;
    private boolean isViewCurrent;
    private final ReopenGate gate = new ReopenGate(() -> isConnected, () -> isViewCurrent);

    @Test
    void shouldWaitForTheClusterAndThenForTheView() {
        isViewCurrent = true;
        assertThat(gate.onTick()).isFalse();
        isViewCurrent = false;
        isConnected = true;
        assertThat(gate.onTick()).isFalse();
        isViewCurrent = true;
        assertThat(gate.onTick()).isTrue();
    }

    @Test
    void shouldNotLetASlowViewUseUpTheGracePeriod() {
        isConnected = true;
        for (int tick = 0; tick < ReopenGate.MAX_WAIT_TICKS; tick++) {
            assertThat(gate.onTick()).isFalse();
        }
        assertThat(gate.onTick()).isTrue();
    }
}
