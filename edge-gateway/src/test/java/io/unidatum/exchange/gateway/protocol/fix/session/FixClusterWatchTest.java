package io.unidatum.exchange.gateway.protocol.fix.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixClusterWatchTest {
    private long silenceNs;
    private boolean isBehind;
    private final ClusterContact contact = new ClusterContact(() -> silenceNs, () -> isBehind);

    @ParameterizedTest
    @CsvSource({"1, 1750", "2, 3750", "30, 5000"})
    void shouldAnnounceTheLossAndReturnOfTheClusterOnce(final int heartbeatS, final long limitMs) {
        final FixClusterWatch watch = new FixClusterWatch(contact, heartbeatS, 0);
        silenceNs = MILLISECONDS.toNanos(limitMs);
        assertThat(watch.poll(0)).isNull();

        silenceNs++;
        assertThat(watch.poll(0)).asString().contains("148=CLUSTER_LOST");
        assertThat(watch.poll(0)).isNull();

        silenceNs = 0;
        assertThat(watch.poll(0)).asString().contains("148=CLUSTER_BACK");
    }

    @Test
    void shouldAnnounceAJournalThatStaysUnreachable() {
        final FixClusterWatch watch = new FixClusterWatch(contact, 30, 0);
        isBehind = true;

        assertThat(watch.poll(SECONDS.toNanos(5))).isNull();
        assertThat(watch.poll(SECONDS.toNanos(6))).asString().contains("148=CLUSTER_LOST");
    }
}
