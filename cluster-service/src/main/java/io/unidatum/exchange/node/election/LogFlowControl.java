package io.unidatum.exchange.node.election;

import static io.aeron.logbuffer.LogBufferDescriptor.computePosition;

import io.aeron.driver.FlowControl;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.ErrorFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.status.CountersManager;

/**
 * Flow control for the Raft log. It follows the fastest follower, but waits a bounded time for the others.
 *
 * <p>A follower that falls half a term behind drops all frames, including heartbeats, until its image times out, and
 * must then catch up by replay. A brief scheduling delay would thus cost seconds of redundancy. The leader therefore
 * pauses for a follower that is a quarter of a term behind, but for at most a tenth of the time. Beyond that, a slow
 * follower is left behind, since a majority is sufficient.
 */
public final class LogFlowControl implements FlowControl {
    private static final long ALLOWANCE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int REGAIN_DIVISOR = 10;
    private static final long RECEIVER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_RECEIVERS = 16;

    private final long[] receiverIds = new long[MAX_RECEIVERS];
    private final long[] positions = new long[MAX_RECEIVERS];
    private final long[] windowEnds = new long[MAX_RECEIVERS];
    private final long[] lastSeenNs = new long[MAX_RECEIVERS];
    private int receiverCount;
    private int termLength;
    private int retransmitWindowMultiple;
    private long allowanceNs = ALLOWANCE_NS;
    private long lastIdleNs;
    private boolean isHolding;

    @Override
    public void initialize(
            final MediaDriver.Context context,
            final CountersManager countersManager,
            final UdpChannel udpChannel,
            final int streamId,
            final int sessionId,
            final long registrationId,
            final int initialTermId,
            final int termBufferLength) {
        termLength = termBufferLength;
        retransmitWindowMultiple = FlowControl.retransmitReceiverWindowMultiple(
                udpChannel, context.multicastFlowControlRetransmitReceiverWindowMultiple());
    }

    @Override
    public long onStatusMessage(
            final StatusMessageFlyweight message,
            final InetSocketAddress receiverAddress,
            final long senderLimit,
            final int initialTermId,
            final int positionBitsToShift,
            final long timeNs) {
        final long position = computePosition(
                message.consumptionTermId(), message.consumptionTermOffset(), positionBitsToShift, initialTermId);
        onReceiver(message.receiverId(), position, message.receiverWindowLength(), timeNs);
        return limit(senderLimit, timeNs);
    }

    @Override
    public long onIdle(final long timeNs, final long senderLimit, final long senderPosition, final boolean isEos) {
        final long elapsedNs = timeNs - lastIdleNs;
        lastIdleNs = timeNs;
        if (isHolding) {
            allowanceNs = Math.max(0, allowanceNs - elapsedNs);
        } else {
            allowanceNs = Math.min(ALLOWANCE_NS, allowanceNs + elapsedNs / REGAIN_DIVISOR);
        }
        final long limit = limit(senderLimit, timeNs);
        isHolding = senderPosition >= limit && limit < fastest(timeNs);
        return limit;
    }

    /** Records a receiver's position and window. */
    void onReceiver(final long receiverId, final long position, final int windowLength, final long timeNs) {
        int i = 0;
        while (i < receiverCount && receiverIds[i] != receiverId) {
            i++;
        }
        if (i == receiverCount) {
            i = freeSlot(timeNs);
        }
        receiverIds[i] = receiverId;
        positions[i] = position;
        windowEnds[i] = position + windowLength;
        lastSeenNs[i] = timeNs;
    }

    /** Returns the position up to which the sender may send. */
    private long limit(final long senderLimit, final long timeNs) {
        final long fastest = fastest(timeNs);
        long limit = fastest;
        if (allowanceNs > 0) {
            for (int i = 0; i < receiverCount; i++) {
                final boolean isOutOfWindow = fastest - windowEnds[i] >= termLength / 2;
                if (isPresent(i, timeNs) && !isOutOfWindow) {
                    limit = Math.min(limit, positions[i] + termLength / 4);
                }
            }
        }
        return Math.max(senderLimit, limit);
    }

    private long fastest(final long timeNs) {
        long fastest = Long.MIN_VALUE;
        for (int i = 0; i < receiverCount; i++) {
            if (isPresent(i, timeNs)) {
                fastest = Math.max(fastest, windowEnds[i]);
            }
        }
        return fastest;
    }

    private boolean isPresent(final int receiver, final long timeNs) {
        return timeNs - lastSeenNs[receiver] < RECEIVER_TIMEOUT_NS;
    }

    /** Returns an unused slot, or else the slot of the least recently seen receiver. */
    private int freeSlot(final long timeNs) {
        if (receiverCount < MAX_RECEIVERS) {
            return receiverCount++;
        }
        int oldest = 0;
        for (int i = 1; i < MAX_RECEIVERS; i++) {
            if (timeNs - lastSeenNs[i] > timeNs - lastSeenNs[oldest]) {
                oldest = i;
            }
        }
        return oldest;
    }

    @Override
    public int maxRetransmissionLength(
            final int termOffset, final int resendLength, final int termBufferLength, final int mtuLength) {
        return FlowControl.calculateRetransmissionLength(
                resendLength, termBufferLength, termOffset, retransmitWindowMultiple);
    }

    @Override
    public boolean hasRequiredReceivers() {
        return true;
    }

    @Override
    public long onSetup(
            final SetupFlyweight setup,
            final long senderLimit,
            final long senderPosition,
            final int positionBitsToShift,
            final long timeNs) {
        return senderLimit;
    }

    @Override
    public void onTriggerSendSetup(
            final StatusMessageFlyweight message, final InetSocketAddress receiverAddress, final long timeNs) {}

    @Override
    public void onError(final ErrorFlyweight error, final InetSocketAddress receiverAddress, final long timeNs) {}

    @Override
    public void close() {}
}
