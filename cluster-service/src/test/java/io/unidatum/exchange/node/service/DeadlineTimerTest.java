package io.unidatum.exchange.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.service.Cluster;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.Test;

/** Checks that a pending timer is only moved earlier, is always rescheduled, and rests between slices. */
class DeadlineTimerTest {
    private final List<Long> setTo = new ArrayList<>();
    private long deadline = Long.MAX_VALUE;
    private long now = 520;
    private boolean isBackPressured;
    private final Cluster cluster = (Cluster) Proxy.newProxyInstance(
            Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("idleStrategy")) {
                    return NoOpIdleStrategy.INSTANCE;
                }
                assertThat(method.getName()).isEqualTo("scheduleTimer");
                assertThat(arguments[0]).isEqualTo(DeadlineTimer.CORRELATION_ID);
                if (isBackPressured) {
                    isBackPressured = false;
                    return false;
                }
                setTo.add((Long) arguments[1]);
                return true;
            });
    private final DeadlineTimer timer = new DeadlineTimer(cluster, () -> now, () -> deadline);

    @Test
    void shouldSetNothingAtRest() {
        timer.update();
        timer.update();
        timer.renew();
        assertThat(setTo).isEmpty();
    }

    @Test
    void shouldMoveToAnEarlierTimeOnly() {
        update(500);
        update(600);
        update(Long.MAX_VALUE);
        update(400);
        update(400);
        assertThat(setTo).containsExactly(500L, 400L);
    }

    @Test
    void shouldAlwaysBeSetAgainOnceItHasFired() {
        update(500);
        deadline = 900;
        timer.onFired(500, 10);
        update(900);
        deadline = Long.MAX_VALUE;
        timer.onFired(900, 10);
        update(1000);
        assertThat(setTo).containsExactly(500L, 900L, DeadlineTimer.FAR_FUTURE, 1000L);
    }

    @Test
    void shouldRestBetweenSlicesInProportionToTheirDuration() {
        deadline = 500;
        timer.onFired(500, 10);
        now = 650;
        deadline = 600;
        timer.onFired(600, 40);
        assertThat(setTo).containsExactly(600L, 970L);
    }

    @Test
    void shouldNotLetCommandsShortenTheRest() {
        deadline = 500;
        timer.onFired(500, 10);
        update(530);
        update(540);
        assertThat(setTo).containsExactly(600L);
    }

    @Test
    void shouldBoundTheRestAfterAPauseOfTheProcess() {
        deadline = 500;
        timer.onFired(500, TimeUnit.MINUTES.toNanos(1));
        assertThat(setTo).containsExactly(now + DeadlineTimer.MAX_REST_NS);
    }

    @Test
    void shouldNotRestAfterTheLastSlice() {
        deadline = 500;
        timer.onFired(500, 10);
        now = 700;
        deadline = 720;
        timer.onFired(600, 100);
        update(710);
        assertThat(setTo).containsExactly(600L, 720L, 710L);
    }

    @Test
    void shouldNotRestInANewTerm() {
        deadline = 500;
        timer.onFired(500, 10);
        timer.renew();
        assertThat(setTo).containsExactly(600L, 500L);
    }

    @Test
    void shouldBeSetAgainForANewLeader() {
        update(500);
        timer.renew();
        assertThat(setTo).containsExactly(500L, 500L);
    }

    @Test
    void shouldTryAgainUnderBackPressure() {
        isBackPressured = true;
        update(500);
        assertThat(setTo).containsExactly(500L);
    }

    private void update(final long nextDeadline) {
        deadline = nextDeadline;
        timer.update();
    }
}
