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
 * The sending end of a leader's log, which lets followers join a new term within some milliseconds, and at its start.
 * A receiver joins a stream when it gets a setup frame, at the position that the frame names.
 *
 * <p>Aeron sends one when the stream is created, and the next after 100 ms. Since followers subscribe only when they
 * have heard of the new leader, they miss the first, and everybody who trades waits for the second. So this repeats the
 * first one to each follower until the second is due. A follower that comes later still, when the leader has begun to
 * write, would have to catch up for the few bytes that it missed. So it is let in at the start, too: Aeron's receivers
 * ask for what they lack.
 *
 * <p>A follower that has joined this log before may have recorded all of it, and must then join at its end. As soon as
 * such a follower asks for a setup frame, Aeron's frames are left as they are.
 */
public final class LogInvitation extends WatchedSendEndpoint {
    private static final long INTERVAL_MS = 2;
    /** Until Aeron's second setup frame, after 100 ms. */
    private static final int INVITATIONS = 50;

    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(INVITATIONS * INTERVAL_MS);
    /** A follower that comes later has missed the election, and catches up through a replay. */
    private static final long ELECTION_NS = TimeUnit.SECONDS.toNanos(2);
    /** How far the log may have come: half of what a receiver takes in before it reports. */
    private static final int MOST_MISSED = 64 * 1024;

    private static final Executor SOON =
            CompletableFuture.delayedExecutor(INTERVAL_MS, TimeUnit.MILLISECONDS, Runnable::run);

    /** The first setup frame; null before it. */
    private volatile Start start;

    private final Set<InetSocketAddress> joinedFollowers = ConcurrentHashMap.newKeySet();
    /** Confined to the sender's thread. */
    private boolean isInviting = true;

    private LogInvitation(
            final UdpChannel udpChannel, final AtomicCounter statusIndicator, final MediaDriver.Context context) {
        super(udpChannel, statusIndicator, context);
    }

    /**
     * Makes the sending end of any channel; an implementation of Aeron's supplier.
     *
     * @return one that invites if receivers are added one by one, as they are to a log.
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
            final boolean asksForSetup = (message.flags() & StatusMessageFlyweight.SEND_SETUP_FLAG) != 0;
            if (!asksForSetup) {
                joinedFollowers.add(follower);
            }
            final boolean isRejoining = asksForSetup && joinedFollowers.contains(follower);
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
            // Later, the log may have come far.
            if (first != null && isYounger(first, FRESH_NS) && !follower.isUnresolved()) {
                sendDatagramChannel.send(first.frame(), follower);
            }
        } catch (final IOException ex) {
            // Closed or out of reach: Aeron's own frames go on, and tell of errors.
            return;
        }
        if (times > 1) {
            SOON.execute(() -> invite(follower, times - 1));
        }
    }

    /** By the driver's clock, which also tells Aeron when to send setup frames. */
    private boolean isYounger(final Start first, final long ageNs) {
        return context.nanoClock().nanoTime() - first.createdNs() < ageNs;
    }

    /** Where the log begins, as Aeron's first setup frame says it. */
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
            return frame.activeTermId() == termId && frame.termOffset() - termOffset <= MOST_MISSED;
        }
    }
}
