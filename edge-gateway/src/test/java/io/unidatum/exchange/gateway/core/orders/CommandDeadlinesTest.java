package io.unidatum.exchange.gateway.core.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.ValidUntil;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the deadlines that a gateway gives to a cluster whose time is eight hours ahead. */
class CommandDeadlinesTest {
    private static final long MILLI = 1_000_000;
    private static final long AHEAD_MS = TimeUnit.HOURS.toMillis(8);

    private final long nowMs = System.currentTimeMillis();
    private final long clusterNs = (nowMs + AHEAD_MS) * MILLI;
    private final RequestTime late = RequestTime.ofClient(nowMs - 96_000, 5_000);

    private final CommandDeadlines deadlines = new CommandDeadlines(() -> clusterNs, () -> AHEAD_MS, () -> 0);

    @Test
    void shouldConvertAnOrdersTimeToRealTimeWhileClusterTimeIsAhead() {
        assertThat(deadlines.realTimeNs(clusterNs - 5_000 * MILLI)).isEqualTo((nowMs - 5_000) * MILLI);
    }

    @Test
    void shouldNotConvertAnOrdersTimeTooEarlyWhileClusterTimeIsBehindOrHasJustCaughtUp() {
        for (final long behindMs : new long[] {0, 1_500, 300_000}) {
            final long timeNs = (nowMs - behindMs) * MILLI;
            final CommandDeadlines behind = new CommandDeadlines(() -> timeNs, () -> -behindMs, () -> 0);

            assertThat(behind.realTimeNs(timeNs - 1_500 * MILLI)).isEqualTo((nowMs - 1_500) * MILLI);
            // Cluster time that catches up advances by 17 s in 16 s. An error of 100 ms is tolerated.
            assertThat(behind.realTimeNs(timeNs - 17_000 * MILLI))
                    .isBetween((nowMs - 16_100) * MILLI, (nowMs - 16_000) * MILLI);
        }
    }

    @Test
    void shouldKeepAFixedDeadlineWhenThisMachinesClockFallsBehind() {
        final RequestTime time = RequestTime.ofClient(nowMs, RequestTime.DEFAULT_WINDOW_MS);
        final long fixed = deadlines.ofOrder(time);
        final CommandDeadlines afterPause =
                new CommandDeadlines(() -> clusterNs + 60_000 * MILLI, () -> AHEAD_MS + 60_000, () -> 0);

        assertThat(afterPause.ofOrder(time, fixed)).isEqualTo(fixed);
        assertThat(deadlines.ofOrder(time, afterPause.ofOrder(time))).isEqualTo(fixed);
    }

    @Test
    void shouldStartTheDeadlineAtTheClientsTimeAndCapItsWindow() {
        assertThat(ValidUntil.deadlineNs(deadlines.ofOrder(RequestTime.ofClient(nowMs - 3_000, 60_000))))
                .isEqualTo(clusterNs + 17_000 * MILLI);
        assertThat(ValidUntil.deadlineNs(deadlines.ofOrder(late))).isEqualTo(clusterNs - 91_000 * MILLI);
    }

    @Test
    void shouldNotSpareOrdersThatAreOlderThanALateCancelAlthoughClusterTimeRunsSlow() {
        // In the 96 s since the cancel was made, cluster time has advanced by 90 s at least.
        final long cutoffNs = clusterNs - 90_000 * MILLI + 35_000 * MILLI;

        assertThat(ValidUntil.cutoffNs(deadlines.ofCancel(late))).isBetween(cutoffNs, clusterNs);
        assertThat(deadlines.spares(late, cutoffNs)).isFalse();
        assertThat(deadlines.spares(late, clusterNs)).isTrue();
        assertThat(deadlines.spares(RequestTime.notBefore(late.epochMs()), clusterNs))
                .isFalse();
    }

    @Test
    void shouldNotSpareOrdersThatWerePlacedBeforeClusterTimeFellBehind() {
        final long pausedNs = (nowMs - 60_000) * MILLI;
        final CommandDeadlines behind = new CommandDeadlines(() -> pausedNs, () -> -60_000, () -> 0);

        for (final RequestTime cancel : new RequestTime[] {
            RequestTime.ofClient(nowMs - 59_000, 1), RequestTime.ofClient(nowMs - 10_000, RequestTime.DEFAULT_WINDOW_MS)
        }) {
            assertThat(ValidUntil.cutoffNs(behind.ofCancel(cancel)))
                    .isGreaterThanOrEqualTo(pausedNs + ProtocolLimits.MAX_WINDOW_NS);
            assertThat(behind.spares(cancel, pausedNs)).isFalse();
        }
        assertThat(behind.spares(RequestTime.ofClient(nowMs - 120_000, RequestTime.DEFAULT_WINDOW_MS), pausedNs))
                .isTrue();
    }
}
