package io.unidatum.exchange.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TriggerHeapTest {
    private static final int ORDERS = 20_000;

    @Test
    void shouldKeepItsOrderWhileItShrinks() {
        final TriggerHeap heap = new TriggerHeap(true);
        for (int ticks = ORDERS; ticks > 0; ticks--) {
            final EngineOrder order = new EngineOrder();
            order.stopTicks = ticks;
            heap.add(order);
        }

        for (int ticks = 1; ticks <= ORDERS; ticks++) {
            assertThat(heap.take(ORDERS).stopTicks).isEqualTo(ticks);
        }
        assertThat(heap.size()).isZero();
    }
}
