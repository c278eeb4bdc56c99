package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.SnapshotMessageHandler;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.JournalSink;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;

/** A gateway's read model, journal feed and hub, whose threads a test steps by hand. */
final class SteppedGateway implements JournalSink, JournalHandler {
    final ExchangeView view = new ExchangeView();
    final MarketHub hub;
    boolean hasCaughtUp = true;

    /** Decides after each event whether a frame ends there, in addition to the journal's own frames. */
    BooleanSupplier endsFrame = () -> false;

    private final Queue<Runnable> viewThread = new ArrayDeque<>();
    private final Queue<Runnable> hubLoop = new ArrayDeque<>();
    private final FrameReader frame = new FrameReader();
    private final JournalFeed feed;
    private Queue<Runnable> encodings;
    private long nowNs;

    SteppedGateway() {
        feed = new JournalFeed(
                view, () -> hasCaughtUp, viewThread::add, new HubInbox(this::onBatch, hubLoop::add), () -> nowNs);
        hub = new MarketHub(feed, this::build, () -> !hasCaughtUp, true);
        view.books().listener(feed);
    }

    /** Delivers a state machine's snapshot, as loading a state image would. */
    static void load(final ExchangeStateMachine machine, final SnapshotMessageHandler handler) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        machine.takeSnapshot((buffer, offset, length) -> {
            header.wrap(buffer, offset);
            handler.onSnapshotMessage(
                    header.templateId(),
                    buffer,
                    offset + header.encodedLength(),
                    header.blockLength(),
                    header.version());
        });
    }

    /** Runs both threads until they have nothing left to do. */
    void settle() {
        while (run(viewThread) + feed.doWork() + run(hubLoop) > 0) {
            nowNs += TimeUnit.SECONDS.toNanos(1);
        }
    }

    @Override
    public void onFrame(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long firstSequence,
            final int count,
            final long chainHashAfter,
            final long positionAfter) {
        frame.wrap(buffer, offset, length).deliver(0, this);
        onFrameEnd(frame.lastSequence(), positionAfter, chainHashAfter);
    }

    @Override
    public void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        view.onEvent(sequence, time, templateId, buffer, offset, blockLength, version);
        if (endsFrame.getAsBoolean()) {
            onFrameEnd(sequence, 0, 0);
            settle();
        }
    }

    @Override
    public void onCommandEnd(final long lastSequence) {
        view.onCommandEnd(lastSequence);
    }

    @Override
    public void onFrameEnd(final long lastSequence, final long position, final long chainHash) {
        view.onFrameEnd(lastSequence, position, chainHash);
        feed.onFrameEnd();
    }

    private void build(final SnapshotBuilder.Job job) {
        hubLoop.add(() -> {
            final MarketMessage message = job.copy();
            final Runnable send = () -> hubLoop.add(() -> job.send(message));
            if (encodings == null) {
                send.run();
            } else {
                encodings.add(send);
            }
        });
    }

    /** Leaves the large snapshots from now on copied, but not yet sent. */
    void holdSnapshots() {
        encodings = new ArrayDeque<>();
    }

    void releaseSnapshots() {
        run(encodings);
        encodings = null;
        settle();
    }

    private void onBatch(final List<FeedMessage> messages) {
        hub.onMessages(messages);
    }

    private static int run(final Queue<Runnable> tasks) {
        int count = 0;
        for (; !tasks.isEmpty(); count++) {
            tasks.remove().run();
        }
        return count;
    }
}
