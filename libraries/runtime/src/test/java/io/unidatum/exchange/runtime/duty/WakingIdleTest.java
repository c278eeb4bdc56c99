package io.unidatum.exchange.runtime.duty;

import static org.assertj.core.api.Assertions.assertThat;

import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

/** Tests when an idle thread is woken if it is waiting for a position to advance, or for certain members. */
class WakingIdleTest {
    private final WakeGroup group = new WakeGroup();
    private long position;
    private int signals;

    private final WakingIdle idle = group.add(countingSignals().following(() -> position));

    @Test
    void shouldBeWokenOnceForEachMove() {
        assertThat(isWokenAfter(() -> idle.idle(0))).isFalse();
        position++;
        assertThat(isWokenAfter(() -> idle.idle(0))).isTrue();
        assertThat(isWokenAfter(() -> idle.idle(0))).isFalse();
    }

    @Test
    void shouldBeWokenByAnyWorkDuringANestedWait() {
        assertThat(isWokenAfter(idle::idle)).isTrue();
        assertThat(isWokenAfter(() -> idle.idle(0))).isFalse();
    }

    @Test
    void shouldBeWokenOnlyByTheChosenMembers() {
        final IdleStrategy chosen = group.newMember();
        group.add(countingSignals().wokenBy(waker -> waker == chosen)).idle(0);

        group.newMember().idle(1);
        assertThat(signals).isZero();
        chosen.idle(1);
        assertThat(signals).isOne();
    }

    @Test
    void shouldBeWokenByAnyMemberThatMayBeWaitingForIt() {
        group.add(countingSignals().wokenBy(waker -> false)).idle(0);

        group.add(countingSignals()).onWorkInDutyCycle();

        assertThat(signals).isOne();
    }

    @Test
    void shouldBeWokenWithoutAMoveByAMemberThatMayBeWaitingForIt() {
        idle.idle(0);

        group.add(countingSignals()).onWorkInDutyCycle();

        assertThat(signals).isOne();
    }

    private WakingIdle countingSignals() {
        return new WakingIdle(group, () -> 0) {
            @Override
            void await(final long timeoutMs) {}

            @Override
            void signal() {
                signals++;
            }
        };
    }

    private boolean isWokenAfter(final Runnable wait) {
        final int before = signals;
        wait.run();
        group.newMember().idle(1);
        return signals > before;
    }
}
