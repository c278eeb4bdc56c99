package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Simulates an exchange that answers ten orders a millisecond. */
class OrderBacklogTest {
    private static final int LIMIT = 512;
    private static final int CAPACITY = 10;

    private long nowNs = -TimeUnit.SECONDS.toNanos(5);
    private OrderBacklog backlog = new OrderBacklog(LIMIT, () -> nowNs);
    private int waiting;

    private record Counts(int answered, int refused) {}

    @Test
    void shouldRefuseExactlyTheExcessOfTwiceTheSustainableLoad() {
        overload();

        assertThat(run(1_000, 2 * CAPACITY, CAPACITY)).isEqualTo(new Counts(10_000, 10_000));
        assertThat(waiting).isEqualTo(LIMIT - CAPACITY);
    }

    @Test
    void shouldRefuseOrdersUntilAnOverloadedLoopGetsToItsTasks() {
        overload();
        final Queue<Runnable> tasks = new ArrayDeque<>();
        backlog.watchLoop(tasks::add);
        assertThat(backlog.refuses()).isFalse();

        nowNs += LoopDelay.BUDGET_NS;
        assertThat(backlog.refuses()).isFalse();
        nowNs++;
        assertThat(backlog.refuses()).isTrue();
        assertThat(tasks).hasSize(1);

        tasks.remove().run();
        assertThat(backlog.refuses()).isFalse();
    }

    @Test
    void shouldAdmitFewerOrdersAfterALongPass() {
        overload();
        final Queue<Runnable> tasks = new ArrayDeque<>();
        backlog.watchLoop(tasks::add);
        backlog.refuses();
        nowNs += LoopDelay.LONG_PASS_NS + 1;
        tasks.remove().run();

        assertThat(backlog.refuses()).isFalse();
        nowNs += LoopDelay.REDUCED_BUDGET_NS + 1;
        assertThat(backlog.refuses()).isTrue();
    }

    @Test
    void shouldIgnoreASlowLoopWithoutOverload() {
        warmUp();
        backlog.watchLoop(task -> {});

        assertThat(run(1_000, CAPACITY, CAPACITY).refused()).isZero();
    }

    @Test
    void shouldForgetAnOverloadWhileIdle() {
        overload();
        run(2_000, 0, CAPACITY);

        assertThat(run(1, 4_000, CAPACITY).refused()).isZero();
    }

    @Test
    void shouldRecogniseAnOverloadWhoseResponsesComeInWaves() {
        warmUp();
        for (int wave = 0; wave < 25; wave++) {
            run(100, 2 * CAPACITY, 0);
            run(1, 0, waiting);
        }

        assertThat(run(100, 2 * CAPACITY, 0).refused()).isEqualTo(2_000 - LIMIT);
    }

    @Test
    void shouldNotMistakeSlowWavesForStalls() {
        warmUp();
        for (int wave = 0; wave < 6; wave++) {
            run(900, 2, 0);
            run(1, 0, waiting);
        }

        assertThat(run(900, 2, 0).refused()).isEqualTo(1_800 - LIMIT);
    }

    @Test
    void shouldAcceptFrequentBurstsThatDrain() {
        warmUp();

        for (int burst = 0; burst < 50; burst++) {
            assertThat(run(1, 1_000, CAPACITY).refused()).isZero();
            run(200, 0, CAPACITY);
        }
    }

    @Test
    void shouldAcceptBurstsAgainAfterAnOverload() {
        overload();
        run(2_100, 5, CAPACITY);

        for (int burst = 0; burst < 5; burst++) {
            assertThat(run(1, 4_000, CAPACITY).refused()).isZero();
            assertThat(run(1_500, 5, CAPACITY).refused()).isZero();
        }
    }

    @Test
    void shouldLetTheBacklogOfAnElectionDrain() {
        warmUp();

        assertThat(run(3_000, 8, 0)).isEqualTo(new Counts(0, 0));
        assertThat(run(12_000, 8, CAPACITY)).isEqualTo(new Counts(120_000, 0));
    }

    @Test
    void shouldNotMistakeTimeoutsForProgress() {
        warmUp();
        run(1, 2 * LIMIT, 0);

        for (int ms = 0; ms < 10_000; ms++) {
            backlog.onResponse(false);
            assertThat(run(1, 1, 0).refused()).isZero();
        }
    }

    @Test
    void shouldNotMistakeIdlenessForAStall() {
        warmUp();
        run(10_000, 0, CAPACITY);

        assertThat(run(2_100, 2 * CAPACITY, CAPACITY).refused()).isPositive();
    }

    @Test
    void shouldRefuseNothingWhileWarmingUp() {
        assertThat(run(OrderBacklog.WARM_UP_RESPONSES, 2, 1).refused()).isZero();
    }

    @Test
    void shouldNeverRefuseAClosedLoopWithinTheLimit() {
        warmUp();
        run(1, LIMIT, 1);

        assertThat(run(60_000, 1, 1)).isEqualTo(new Counts(60_000, 0));
    }

    @Test
    void shouldRefuseNothingWithoutALimit() {
        backlog = new OrderBacklog(0, () -> nowNs);

        assertThat(run(10_000, 2 * CAPACITY, CAPACITY).refused()).isZero();
    }

    private void warmUp() {
        run(OrderBacklog.WARM_UP_RESPONSES / CAPACITY, CAPACITY, CAPACITY);
    }

    private void overload() {
        warmUp();
        run(5_000, 2 * CAPACITY, CAPACITY);
    }

    private Counts run(final int durationMs, final int requestsPerMs, final int responsesPerMs) {
        int answered = 0;
        int refused = 0;
        for (int ms = 0; ms < durationMs; ms++) {
            for (int i = 0; i < requestsPerMs; i++) {
                if (backlog.refuses()) {
                    refused++;
                } else {
                    backlog.onRequest();
                    waiting++;
                }
            }
            nowNs += TimeUnit.MILLISECONDS.toNanos(1);
            for (int i = 0; i < responsesPerMs && waiting > 0; i++) {
                backlog.onResponse(true);
                waiting--;
                answered++;
            }
        }
        return new Counts(answered, refused);
    }
}
