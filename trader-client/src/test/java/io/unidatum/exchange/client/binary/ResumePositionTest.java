package io.unidatum.exchange.client.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.session.EventsStartEncoder;
import io.unidatum.exchange.sbe.session.EventsThroughEncoder;
import io.unidatum.exchange.sbe.session.StreamKind;
import java.io.IOException;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests the sequence from which the next logon resumes. */
class ResumePositionTest {
    private final SessionLoop session = new SessionLoop(new BinaryClientContext().eventsAfter(100));
    private final Inbound inbound = new Inbound(new BinaryEventListener() {}, session);
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    @Test
    void shouldAskForANewSnapshotUntilOneHasArrivedWhole() throws IOException {
        start(StreamKind.SNAPSHOT, 500);
        assertThat(session.status().eventsThrough()).isZero();

        new EventsThroughEncoder().wrapAndApplyHeader(message, 0, header).sequence(500);
        inbound.onMessage(message, message.capacity());
        assertThat(session.status().eventsThrough()).isEqualTo(500);
    }

    @Test
    void shouldKeepItsPositionWhileEventsAreReplayed() throws IOException {
        start(StreamKind.RESUMED, 100);
        assertThat(session.status().eventsThrough()).isEqualTo(100);
    }

    private void start(final StreamKind kind, final long sequence) throws IOException {
        new EventsStartEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .sequence(sequence)
                .kind(kind);
        inbound.onMessage(message, message.capacity());
    }
}
