package io.unidatum.exchange.node.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ClusterMember;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Member 0 leads. Each disk flushes everything that was published before its flush began. */
class LeaderLagTest {
    private static final long LIMIT_MS = 1_000;
    private static final long RUN_MS = 60_000;

    @ParameterizedTest
    @ValueSource(longs = {160, 500, RUN_MS})
    void shouldHandOverSoonAfterTheLimit(final long flushMs) {
        assertThat(handOverMs(5, disk(flushMs), disk(1), disk(1)).orElseThrow()).isBetween(LIMIT_MS, 1_300L);
    }

    @Test
    void shouldHandOverIfALoneEntryStalls() {
        assertThat(handOverMs(RUN_MS, disk(RUN_MS), disk(1), disk(1)).orElseThrow())
                .isBetween(LIMIT_MS, 1_100L);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 70, 150, 400})
    void shouldStayIfAllDisksAreSlow(final long entryIntervalMs) {
        assertThat(handOverMs(entryIntervalMs, disk(160), disk(130), disk(110))).isEmpty();
    }

    @Test
    void shouldStayIfNoMajorityOfTheOthersIsFaster() {
        assertThat(handOverMs(5, disk(160), disk(1), disk(RUN_MS))).isEmpty();
        assertThat(handOverMs(5, disk(160), disk(1), disk(1), disk(160), disk(160)))
                .isEmpty();
    }

    @Test
    void shouldHandOverIfOneOfFourFollowersIsSlowToo() {
        assertThat(handOverMs(5, disk(160), disk(1), disk(1), disk(1), disk(160)))
                .isPresent();
    }

    @Test
    void shouldStayIfItIsTheOnlyMember() {
        assertThat(handOverMs(5, disk(RUN_MS))).isEmpty();
    }

    @Test
    void shouldStayIfTheLagIsSmall() {
        assertThat(handOverMs(5, disk(8), disk(1), disk(1))).isEmpty();
    }

    @Test
    void shouldForgetOccasionalSpikes() {
        final Disk spiking = new Disk(nowMs -> nowMs % 5_000 == 0 ? 300 : 1);

        assertThat(handOverMs(5, spiking, disk(1), disk(1))).isEmpty();
    }

    private static Disk disk(final long flushMs) {
        return new Disk(nowMs -> flushMs);
    }

    /** Publishes entries at an interval, and returns when the leader should hand over. */
    private static OptionalLong handOverMs(final long entryIntervalMs, final Disk... disks) {
        final ClusterMember[] members = ClusterMember.parse(IntStream.range(0, disks.length)
                .mapToObj(id -> id + ",host:1,host:2,host:3,host:4,host:5")
                .collect(Collectors.joining("|")));
        final LeaderLag lag = new LeaderLag(0, TimeUnit.MILLISECONDS.toNanos(LIMIT_MS));
        for (long nowMs = 0; nowMs < RUN_MS; nowMs++) {
            final long published = 1 + nowMs / entryIntervalMs;
            for (int id = 0; id < disks.length; id++) {
                members[id].logPosition(disks[id].recorded(nowMs, published));
            }
            if (lag.sample(TimeUnit.MILLISECONDS.toNanos(nowMs), published, members[0].logPosition(), members)) {
                return OptionalLong.of(nowMs);
            }
        }
        return OptionalLong.empty();
    }

    private static final class Disk {
        private final LongUnaryOperator flushMsAt;
        private long recorded;
        private long flushing;
        private long flushEndMs;

        Disk(final LongUnaryOperator flushMsAt) {
            this.flushMsAt = flushMsAt;
        }

        long recorded(final long nowMs, final long published) {
            if (nowMs >= flushEndMs) {
                recorded = flushing;
                if (published > recorded) {
                    flushing = published;
                    flushEndMs = nowMs + flushMsAt.applyAsLong(nowMs);
                }
            }
            return recorded;
        }
    }
}
