package io.unidatum.exchange.client.journal;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.unidatum.exchange.protocol.LiveFrameLayout;
import org.agrona.DirectBuffer;

/**
 * Passes the frames that the leader sends live to the {@link JournalMerge}, which verifies and delivers those that
 * continue the reader's history. A frame beyond a gap stays in its stream until a replay has closed the gap, because
 * under steady load a replay alone would never overtake the live frames. Single-threaded and allocation free.
 */
final class LiveFeed implements ControlledFragmentHandler {
    /**
     * The largest gap, in bytes, behind which frames are kept. With a larger one the stream would overflow before the
     * replay arrives, and would then deliver nothing until its image has timed out.
     */
    static final long MAX_GAP = LiveFrameLayout.TERM_LENGTH / 8;

    private final JournalReaderContext ctx;
    private final JournalMerge merge;
    private final LiveSwitch liveSwitch;
    private final FrameChain chain = new FrameChain();
    private long nowNs;
    private int polledEvents;
    private JournalStopException stop;

    LiveFeed(final JournalReaderContext ctx, final JournalMerge merge, final LiveSwitch liveSwitch) {
        this.ctx = ctx;
        this.merge = merge;
        this.liveSwitch = liveSwitch;
    }

    /**
     * Reads what one member has sent.
     *
     * @throws JournalStopException if the reader must stop.
     */
    int poll(final LiveSubscription subscription, final long now) {
        nowNs = now;
        polledEvents = 0;
        final int work = subscription.poll(ctx.eventLimit, now);
        if (stop != null) {
            throw stop;
        }
        return work;
    }

    @Override
    public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (merge.isFull()) {
            return Action.ABORT;
        }
        final FrameChain delivered = merge.delivered();
        if (length < LiveFrameLayout.HEADER_LENGTH || !delivered.isPositionKnown()) {
            return Action.CONTINUE;
        }
        final long gap = LiveFrameLayout.previousPosition(buffer, offset) - delivered.position();
        if (gap > 0) {
            liveSwitch.onGap();
            return gap > MAX_GAP ? Action.CONTINUE : Action.ABORT;
        }
        final long position = LiveFrameLayout.position(buffer, offset);
        if (position > delivered.position()) {
            try {
                deliver(buffer, offset, length, position);
            } catch (final JournalStopException ex) {
                stop = ex;
                return Action.ABORT;
            }
        }
        if (position == delivered.position()) {
            liveSwitch.onInStep(nowNs);
        }
        return polledEvents < ctx.eventLimit ? Action.CONTINUE : Action.BREAK;
    }

    private void deliver(final DirectBuffer buffer, final int offset, final int length, final long position) {
        chain.set(merge.delivered());
        polledEvents += merge.onFrame(
                chain,
                buffer,
                offset + LiveFrameLayout.HEADER_LENGTH,
                length - LiveFrameLayout.HEADER_LENGTH,
                position);
        ctx.commitListener.onLiveFrame(chain.sequence(), LiveFrameLayout.commitTimeNs(buffer, offset));
    }
}
