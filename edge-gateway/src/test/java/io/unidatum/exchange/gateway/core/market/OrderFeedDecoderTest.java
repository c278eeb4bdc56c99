package io.unidatum.exchange.gateway.core.market;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.marketdata.FeedHeartbeatEncoder;
import io.unidatum.exchange.sbe.marketdata.OrderBookEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class OrderFeedDecoderTest {
    private static final int FIRST = 1;
    private static final int SECOND = 2;
    private static final long SNAPSHOT = -1;

    private final OrderFeedDecoder decoder = new OrderFeedDecoder();
    private long nowMs;

    @Test
    void shouldBeginWithASnapshotAndCloseAGapWithAnother() {
        assertThat(passes(FIRST, 4, 5)).isFalse();
        assertThat(passes(FIRST, SNAPSHOT, 5)).isTrue();
        assertThat(passes(FIRST, 5, 7)).isTrue();
        assertThat(passes(FIRST, SNAPSHOT, 7)).isFalse();
        assertThat(passes(FIRST, 8, 9)).isFalse();
        assertThat(passes(FIRST, SNAPSHOT, 9)).isTrue();
    }

    @Test
    void shouldNeverMixTwoPublishersAndLeaveOnlyOneThatStaysBehind() {
        passes(FIRST, SNAPSHOT, 5);
        assertThat(passes(SECOND, 5, 6)).isFalse();
        assertThat(passes(SECOND, SNAPSHOT, 6)).isFalse();
        assertThat(passes(FIRST, 5, 6)).isTrue();

        nowMs += 900;
        assertThat(passes(SECOND, 6, 7)).isFalse();
        assertThat(passes(SECOND, SNAPSHOT, 7)).isFalse();
        nowMs += 900;
        assertThat(passes(FIRST, SNAPSHOT, 6)).isFalse();
        assertThat(passes(SECOND, SNAPSHOT, 7)).isTrue();
        assertThat(passes(FIRST, 7, 8)).isFalse();
    }

    @Test
    void shouldLeaveASilentPublisherInAQuietMarketButNotForAnOlderBook() {
        passes(FIRST, SNAPSHOT, 5);
        nowMs += 2_001;
        assertThat(passes(SECOND, SNAPSHOT, 4)).isFalse();
        assertThat(passes(SECOND, SNAPSHOT, 5)).isTrue();
    }

    @Test
    void shouldStayWithAPublisherThatSendsHeartbeatsBetweenRareSnapshots() {
        passes(FIRST, SNAPSHOT, 5);
        nowMs += 3_000;
        final ExpandableArrayBuffer heartbeat = new ExpandableArrayBuffer();
        new FeedHeartbeatEncoder().wrapAndApplyHeader(heartbeat, 0, new MessageHeaderEncoder());
        decoder.decode(FIRST, TimeUnit.MILLISECONDS.toNanos(nowMs), heartbeat, 0, new ArrayList<>());

        assertThat(passes(SECOND, SNAPSHOT, 5)).isFalse();
    }

    private boolean passes(final int publisher, final long previous, final long sequence) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        new OrderBookEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .instrumentId(1)
                .previousSequence(Math.max(0, previous))
                .sequence(sequence)
                .status(InstrumentStatus.OPEN)
                .snapshot(previous == SNAPSHOT ? BooleanType.TRUE : BooleanType.FALSE)
                .ordersCount(0);
        final List<FeedMessage> out = new ArrayList<>();
        decoder.decode(publisher, TimeUnit.MILLISECONDS.toNanos(nowMs), buffer, 0, out);
        return !out.isEmpty();
    }
}
