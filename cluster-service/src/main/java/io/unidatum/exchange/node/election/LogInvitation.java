package io.unidatum.exchange.node.election;

import io.aeron.ChannelUri;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.unidatum.exchange.runtime.duty.WatchedSendEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * The send endpoint of a leader's log. It lets followers join a new term at its start position within a few
 * milliseconds. A receiver joins a stream when it gets a setup frame, at the position given in that frame.
 *
 * <p>Aeron sends one setup frame when the stream is created and the next after 100 ms. Followers subscribe only after
 * they learn of the new leader, so they miss the first, and trading stalls until the second. This class therefore
 * repeats the first frame to each follower until the second is due. A follower that subscribes after the leader has
 * begun to write would need a catch-up replay for a few bytes. It is also given the start position, and recovers the
 * gap through NAKs.
 *
 * <p>A follower that has joined this log before may have recorded all of it, and must then join at its end. Once such a
 * follower requests a setup frame, Aeron's frames are sent unchanged.
 */
public final class LogInvitation extends WatchedSendEndpoint {
    private static final long INTERVAL_MS = 2;
    /** Enough repetitions to last until Aeron's second setup frame, after 100 ms. */
    private static final int INVITATIONS = 50;

    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(INVITATIONS * INTERVAL_MS);
    /**
     * The time allowed for joining at the start of the log. A follower that joins later has missed the election, and
     * catches up through a replay.
     */
    private static final long ELECTION_NS = TimeUnit.SECONDS.toNanos(2);
    /** The maximum gap in bytes for joining at the start: half of what a receiver accepts before it reports status. */
    private static final int MAX_GAP_BYTES = 64 * 1024;

    private static final Executor SOON =
            CompletableFuture.delayedExecutor(INTERVAL_MS, TimeUnit.MILLISECONDS, Runnable::run);

    /** The first setup frame; null until it is sent. */
    private volatile Start start;

    private final Set<InetSocketAddress> joinedFollowers = ConcurrentHashMap.newKeySet();
    /** Confined to the sender's thread. */
    private boolean isInviting = true;

    private LogInvitation(
            final UdpChannel udpChannel, final AtomicCounter statusIndicator, final MediaDriver.Context context) {
        super(udpChannel, statusIndicator, context);
    }

    /**
     * Creates the send endpoint of any channel; implements Aeron's endpoint supplier.
     *
     * @return a {@code LogInvitation} if destinations are added manually, as for the log; otherwise a plain endpoint.
     */
    public static WatchedSendEndpoint endpoint(
            final UdpChannel udpChannel, final AtomicCounter statusIndicator, final MediaDriver.Context context) {
        return udpChannel.isManualControlMode()
                ? new LogInvitation(udpChannel, statusIndicator, context)
                : new WatchedSendEndpoint(udpChannel, statusIndicator, context);
    }

    @Override
    public int send(final ByteBuffer buffer) {
        final boolean isSetup =
                buffer.get(buffer.position() + HeaderFlyweight.TYPE_FIELD_OFFSET) == HeaderFlyweight.HDR_TYPE_SETUP;
        return super.send(isSetup ? invitation(buffer) : buffer);
    }

    @Override
    public void addDestination(
            final ChannelUri channelUri, final InetSocketAddress address, final long registrationId) {
        super.addDestination(channelUri, address, registrationId);
        invite(address, INVITATIONS);
    }

    @Override
    public void onStatusMessage(
            final StatusMessageFlyweight message,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress follower,
            final DriverConductorProxy conductorProxy) {
        if (isInviting && start != null) {
            final boolean requestsSetup = (message.flags() & StatusMessageFlyweight.SEND_SETUP_FLAG) != 0;
            if (!requestsSetup) {
                joinedFollowers.add(follower);
            }
            final boolean isRejoining = requestsSetup && joinedFollowers.contains(follower);
            isInviting = !isRejoining && isYounger(start, ELECTION_NS);
        }
        super.onStatusMessage(message, buffer, length, follower, conductorProxy);
    }

    private ByteBuffer invitation(final ByteBuffer setup) {
        final Start first = start;
        if (first == null) {
            start = Start.of(setup, context.nanoClock().nanoTime());
            return setup;
        }
        return isInviting && isYounger(first, ELECTION_NS) && first.isNear(setup) ? first.frame() : setup;
    }

    private void invite(final InetSocketAddress follower, final int times) {
        if (joinedFollowers.contains(follower)) {
            return;
        }
        final Start first = start;
        try {
            // Repeat the setup frame only while it is recent. Later, the log may have advanced too far beyond its
            // position.
            if (first != null && isYounger(first, FRESH_NS) && !follower.isUnresolved()) {
                sendDatagramChannel.send(first.frame(), follower);
            }
        } catch (final IOException ex) {
            // The channel is closed or the follower unreachable. Aeron keeps sending its own frames and reports errors.
            return;
        }
        if (times > 1) {
            SOON.execute(() -> invite(follower, times - 1));
        }
    }

    /** Uses the driver's clock, which also schedules Aeron's setup frames. */
    private boolean isYounger(final Start first, final long ageNs) {
        return context.nanoClock().nanoTime() - first.createdNs() < ageNs;
    }

    /** The start of the log, as given by Aeron's first setup frame. */
    private record Start(ByteBuffer content, int termId, int termOffset, long createdNs) {
        static Start of(final ByteBuffer setup, final long nowNs) {
            final ByteBuffer content = ByteBuffer.allocate(setup.remaining());
            content.put(setup.duplicate()).flip();
            final SetupFlyweight frame = new SetupFlyweight(content);
            return new Start(content, frame.activeTermId(), frame.termOffset(), nowNs);
        }

        ByteBuffer frame() {
            return content.duplicate();
        }

        boolean isNear(final ByteBuffer later) {
            final SetupFlyweight frame = new SetupFlyweight(later);
            return frame.activeTermId() == termId && frame.termOffset() - termOffset <= MAX_GAP_BYTES;
        }
    }
}
