package io.unidatum.exchange.gateway.core.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FlowControlTest {
    private final List<Runnable> slowLoop = new ArrayList<>();
    private final FlowControl flow = new FlowControl(List.of(Runnable::run, slowLoop::add));

    @Test
    void shouldPauseUntilTheSlowestLoopHasCaughtUp() {
        flow.onEvents(FlowControl.MAX_ITEMS - 1);
        assertThat(flow.hasRoom()).isTrue();
        flow.admitList(1);
        assertThat(flow.hasRoom()).isFalse();

        slowLoop.forEach(Runnable::run);
        assertThat(flow.hasRoom()).isTrue();
    }

    @Test
    void shouldRefuseASecondLongListWithoutPausingOtherWork() {
        flow.admitList(2 * FlowControl.MAX_ORDERS_IN_LONG_LISTS);
        flow.admitList(1_000);
        assertThat(flow.hasRoom()).isTrue();
        assertThatThrownBy(() -> flow.admitList(50_000)).hasMessageContaining("OVERLOADED");

        slowLoop.forEach(Runnable::run);
        flow.admitList(50_000);
        assertThat(flow.hasRoom()).isTrue();
    }
}
