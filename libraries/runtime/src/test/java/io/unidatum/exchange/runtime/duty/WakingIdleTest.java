package io.unidatum.exchange.runtime.duty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

/** Tests when an idle thread is woken, and that no wake-up is lost. */
class WakingIdleTest {
    private final WakeGroup group = new WakeGroup();
    private int signals;
    private int waits;
    private Runnable onPoll;

    @Test
    void shouldBeSignalledOnceForEachWait() {
        final WakingIdle idle = sleeper(waker -> true);

        idle.wake();
        idle.wake();

        assertThat(signals).isOne();
    }

    @Test
    void shouldRunAnotherCycleIfWokenDuringOne() {
        final WakingIdle idle = member(waker -> true);
        idle.idle(1);

        idle.wake();
        idle.idle(0);
        assertThat(signals).as("signals to a running thread").isZero();
        assertThat(waits).isZero();

        idle.idle(0);
        assertThat(waits).isOne();
    }

    @Test
    void shouldRunAnotherCycleAfterANestedWait() {
        final WakingIdle idle = member(waker -> true);
        idle.wake();
        idle.idle();

        idle.idle(0);

        assertThat(waits).isZero();
    }

    @Test
    void shouldBeWokenByAnyWorkDuringANestedWait() {
        member(waker -> false).idle();

        group.newMember().idle(1);

        assertThat(signals).isOne();
    }

    @Test
    void shouldBeWokenOnlyByTheChosenMembers() {
        final IdleStrategy chosen = group.newMember();
        sleeper(waker -> waker == chosen);

        group.newMember().idle(1);
        assertThat(signals).isZero();

        chosen.idle(1);
        assertThat(signals).isOne();
    }

    @Test
    void shouldBeWokenByAnyMemberThatMayBeWaitingForIt() {
        sleeper(waker -> false);

        member(waker -> false).onWorkInDutyCycle();

        assertThat(signals).isOne();
    }

    @Test
    void shouldSeeAWakeUpWithoutASignalWhileItPolls() {
        group.beginPolling(System.nanoTime() + TimeUnit.HOURS.toNanos(1));
        final WakingIdle idle = member(waker -> true).polling();
        onPoll = idle::wake;

        idle.idle(0);

        assertThat(waits).isZero();
        assertThat(signals).isZero();
    }

    @Test
    void shouldSleepAndNeedASignalOncePollingHasEnded() {
        group.beginPolling(System.nanoTime() + TimeUnit.HOURS.toNanos(1));
        final WakingIdle idle = member(waker -> true).polling();
        onPoll = () -> group.endPolling(System.nanoTime());

        idle.idle(0);
        idle.wake();

        assertThat(waits).isOne();
        assertThat(signals).isOne();
    }

    @Test
    void shouldNotPollAtRestOrUnlessChosen() {
        onPoll = () -> fail("it has polled");

        member(waker -> true).polling().idle(0);
        group.beginPolling(System.nanoTime() + TimeUnit.HOURS.toNanos(1));
        member(waker -> true).idle(0);

        assertThat(waits).isEqualTo(2);
    }

    private WakingIdle sleeper(final Predicate<IdleStrategy> wakers) {
        final WakingIdle idle = member(wakers);
        idle.idle(0);
        return idle;
    }

    private WakingIdle member(final Predicate<IdleStrategy> wakers) {
        return group.add(new WakingIdle(group, () -> 0) {
            @Override
            void await(final long timeoutMs) {
                waits++;
            }

            @Override
            boolean hasInput() {
                onPoll.run();
                return false;
            }

            @Override
            void signal() {
                signals++;
            }

            @Override
            boolean isConcernedBy(final WakingIdle waker) {
                return wakers.test(waker);
            }
        });
    }
}
