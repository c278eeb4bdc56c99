package io.unidatum.exchange.engine.state.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.state.BareState;
import org.junit.jupiter.api.Test;

class TriggerHeapTest {
    private static final int ORDERS = 20_000;

    @Test
    void shouldKeepItsOrderWhileItShrinks() {
        final BareState bare = new BareState();
        final TriggerHeap heap = new TriggerHeap(bare.state.orders, true);
        for (int ticks = ORDERS; ticks > 0; ticks--) {
            final int order = bare.order(ticks);
            bare.state.terms.stopTicks(order, ticks);
            heap.add(order);
        }

        for (int ticks = 1; ticks <= ORDERS; ticks++) {
            assertThat(bare.state.terms.stopTicks(heap.take(ORDERS))).isEqualTo(ticks);
        }
        assertThat(heap.size()).isZero();
    }
}
