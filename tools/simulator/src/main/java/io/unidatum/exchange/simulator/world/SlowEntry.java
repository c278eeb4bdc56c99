package io.unidatum.exchange.simulator.world;

import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.engine.journal.FrameSink;
import io.unidatum.exchange.node.journal.JournalWriter;
import io.unidatum.exchange.node.service.ExchangeService;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Makes one log entry take long whenever a node executes or replays it, like the cancellation of millions of orders.
 *
 * <p>The reference model cannot hold that many orders, so an ordinary entry stands in. One of its frames is passed to
 * the service again and again, and the repeats are dropped before they reach the journal. The service sees the steady
 * output of a large command, while the journal stays equal to the model's.
 */
public final class SlowEntry {
    private static final long FRAME_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final String SERVICE_PACKAGE = ExchangeService.class.getPackageName();
    private static final long NO_POSITION = -1;

    private long durationNs;
    private long journalEnd;
    private long framePosition = NO_POSITION;

    SlowEntry() {}

    /** Slows the first entry that writes a frame beyond a position of the journal, in place of any earlier entry. */
    public void inject(final long journalEnd, final long durationNs) {
        this.journalEnd = journalEnd;
        this.durationNs = durationNs;
        framePosition = NO_POSITION;
    }

    /** Whether any node has begun to execute the entry. */
    public boolean hasBegun() {
        return framePosition != NO_POSITION;
    }

    /** Makes the entry quick again, also on the nodes that are executing it. */
    public void lift() {
        durationNs = 0;
    }

    /** Intercepts the call from the service to the journal. A call is matched by its receiver's declared type. */
    @Replaces(JournalSink.class)
    public static void onFrame(
            final JournalSink sink,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long firstSequence,
            final int count,
            final long chainHashAfter,
            final long positionAfter) {
        onFrame((FrameSink) sink, buffer, offset, length, firstSequence, count, chainHashAfter, positionAfter);
    }

    /** Intercepts the call from the state machine to the service. */
    @Replaces(FrameSink.class)
    public static void onFrame(
            final FrameSink sink,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long firstSequence,
            final int count,
            final long chainHashAfter,
            final long positionAfter) {
        if (sink instanceof JournalWriter && World.host().isRepeatingFrame) {
            return;
        }
        sink.onFrame(buffer, offset, length, firstSequence, count, chainHashAfter, positionAfter);
        // The reference's state machine has a sink too, and must not be slowed.
        if (sink.getClass().getPackageName().equals(SERVICE_PACKAGE)) {
            final SlowEntry entry = World.get().slowEntry;
            if (entry.claims(positionAfter)) {
                entry.repeat(() ->
                        sink.onFrame(buffer, offset, length, firstSequence, count, chainHashAfter, positionAfter));
            }
        }
    }

    /** Whether the frame that ends at a position is the slow one. The first frame that qualifies becomes it. */
    private boolean claims(final long position) {
        if (durationNs > 0 && !hasBegun() && position > journalEnd) {
            framePosition = position;
        }
        return position == framePosition;
    }

    private void repeat(final Runnable frame) {
        final Scheduler scheduler = World.get().scheduler;
        final Host host = World.host();
        final long beginNs = scheduler.nowNs();
        host.isRepeatingFrame = true;
        try {
            while (scheduler.nowNs() - beginNs < durationNs) {
                scheduler.sleep(FRAME_INTERVAL_NS);
                frame.run();
            }
        } finally {
            host.isRepeatingFrame = false;
        }
    }
}
