package io.unidatum.exchange.gateway.protocol.fix.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.field.MsgType;

class OrderGateTest {
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(14);

    private long nowNs;
    private long pausedNs;
    private int readingsBeforePause;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void shouldNotBlameTheDatabaseForAPauseAfterAnyReadingOfAClock(final int readings) {
        readingsBeforePause = readings;
        final SessionStore store = new SessionStore(new StoreWatch(null, null), SessionState.NEW, write -> {});
        final OrderGate gate = new OrderGate(store, () -> false, () -> read(nowNs), () -> read(pausedNs));

        assertThat(gate.holds(MsgType.ORDER_SINGLE)).isTrue();
        assertThat(gate.poll(false)).isFalse();
        assertThat(gate.poll(false)).isFalse();

        nowNs += 2 * PAUSE_NS;
        assertThat(gate.poll(false)).isTrue();
        assertThat(gate.isRefusing()).isTrue();
    }

    private long read(final long value) {
        if (--readingsBeforePause == 0) {
            nowNs += PAUSE_NS;
            pausedNs += PAUSE_NS;
        }
        return value;
    }
}
