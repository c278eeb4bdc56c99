package io.unidatum.exchange.client.binary;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.binary.ScriptedGateway.Session;
import io.unidatum.exchange.sbe.session.EventsStartEncoder;
import io.unidatum.exchange.sbe.session.EventsThroughEncoder;
import io.unidatum.exchange.sbe.session.FillEncoder;
import io.unidatum.exchange.sbe.session.HeartbeatEncoder;
import io.unidatum.exchange.sbe.session.OrderUpdateEncoder;
import io.unidatum.exchange.sbe.session.StreamKind;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests that a client gets every fill once across reconnects, or hears that it cannot. */
class ResumeTest extends ScriptedFixture {
    private final BinaryClientContext ctx = new BinaryClientContext().eventsAfter(100);

    @Test
    void shouldDeliverEachFillOnceWhenAResumeRepeatsIt() throws Exception {
        final Session broken = logOn(ctx);
        start(broken, StreamKind.RESUMED, 100, 0);
        fill(broken, 101, 1);
        fill(broken, 102, 1);
        broken.hangUp();

        final Session next = second.logOn();
        start(next, StreamKind.RESUMED, 100, 0);
        fill(next, 101, 1);
        fill(next, 102, 1);
        fill(next, 102, 2);
        through(next, 102);

        assertThat(next.eventsAfter).isEqualTo(100);
        heard.expect("RESUMED 100", "fill 101 of 1", "fill 102 of 1", "RESUMED 100", "fill 102 of 2", "through 102");
    }

    @Test
    void shouldDeliverAnOlderFillThatABrokenResumeHadLeftOut() throws Exception {
        final Session broken = logOn(ctx);
        fill(broken, 300, 1);
        broken.hangUp();

        final Session next = second.logOn();
        fill(next, 200, 1);
        fill(next, 300, 1);
        through(next, 300);
        fill(next, 200, 1);
        through(next, 301);

        heard.expect("fill 300 of 1", "fill 200 of 1", "through 300", "through 301");
    }

    @Test
    void shouldKeepItsPositionAndTheListenersStateUntilASnapshotIsWhole() throws Exception {
        final Session broken = logOn(ctx);
        start(broken, StreamKind.SNAPSHOT, 500, 0);
        broken.send(new OrderUpdateEncoder(), order -> order.orderId(1))
                .send(new HeartbeatEncoder(), heartbeat -> heartbeat.eventsThrough(500))
                .hangUp();

        final Session next = second.logOn();
        assertThat(next.eventsAfter).isEqualTo(100);
        start(next, StreamKind.SNAPSHOT, 600, 0);
        next.send(new OrderUpdateEncoder(), order -> order.orderId(2));
        through(next, 600);

        heard.expect("SNAPSHOT 600", "order 2", "through 600");
        assertThat(client.status().eventsThrough()).isEqualTo(600);
    }

    @Test
    void shouldPassOnThatTheGatewayCannotDeliverSomeFills() throws Exception {
        final Session session = logOn(ctx);
        start(session, StreamKind.SNAPSHOT, 500, 300);
        through(session, 500);

        heard.expect("missing 300 to 500", "SNAPSHOT 500", "through 500");
    }

    @Test
    void shouldMissNothingBeforeItsFirstSnapshot() throws Exception {
        final Session session = logOn(ctx.eventsAfter(0));
        start(session, StreamKind.SNAPSHOT, 500, 0);
        through(session, 500);

        heard.expect("SNAPSHOT 500", "through 500");
    }

    @Test
    void shouldTakeLowerSequencesAfterARestore() throws Exception {
        final Session before = logOn(ctx);
        fill(before, 200, 1);
        through(before, 200);
        before.hangUp();

        final Session restored = second.logOn();
        start(restored, StreamKind.SNAPSHOT, 150, 200);
        through(restored, 150);
        fill(restored, 151, 2);

        heard.expect(
                "fill 200 of 1", "through 200", "missing 200 to 150", "SNAPSHOT 150", "through 150", "fill 151 of 2");
    }

    private static void start(
            final Session session, final StreamKind kind, final long sequence, final long fillsMissingAfter)
            throws IOException {
        session.send(
                new EventsStartEncoder(),
                start -> start.kind(kind).sequence(sequence).fillsMissingAfter(fillsMissingAfter));
    }

    private static void fill(final Session session, final long sequence, final long orderId) throws IOException {
        session.send(new FillEncoder(), fill -> fill.sequence(sequence).orderId(orderId));
    }

    private static void through(final Session session, final long sequence) throws IOException {
        session.send(new EventsThroughEncoder(), through -> through.sequence(sequence));
    }
}
