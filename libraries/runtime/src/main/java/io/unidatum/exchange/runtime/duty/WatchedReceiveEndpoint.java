package io.unidatum.exchange.runtime.duty;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.ReceiveDestinationTransport;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/** A receive endpoint that wakes the driver's thread when a packet arrives. */
public class WatchedReceiveEndpoint extends ReceiveChannelEndpoint {
    /** Null if the driver polls continuously. */
    private SocketIdle sockets;

    private SocketReadiness readiness;

    /** Matches the signature of Aeron's endpoint supplier, for use as a constructor reference. */
    public WatchedReceiveEndpoint(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter statusIndicator,
            final MediaDriver.Context context) {
        super(channel, dispatcher, statusIndicator, context);
    }

    final WatchedReceiveEndpoint watchedBy(final SocketIdle idle) {
        sockets = idle;
        return this;
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        if (readiness == null) {
            return super.receive(buffer);
        }
        final InetSocketAddress source = readiness.isReadable() ? super.receive(buffer) : null;
        if (source == null) {
            readiness.onEmpty();
        }
        return source;
    }

    @Override
    public int onDataPacket(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress srcAddress,
            final int transportIndex) {
        if (sockets != null
                && DataHeaderFlyweight.isHeartbeat(buffer, length)
                && !DataHeaderFlyweight.isEndOfStream(buffer)) {
            sockets.onKeepAlive(length);
        }
        return super.onDataPacket(header, buffer, length, srcAddress, transportIndex);
    }

    @Override
    public void onSetupMessage(
            final SetupFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress srcAddress,
            final int transportIndex) {
        if (sockets != null) {
            // A stream begins, and the further steps of its handshake wait for timers.
            sockets.alertGroup();
        }
        super.onSetupMessage(header, buffer, length, srcAddress, transportIndex);
    }

    @Override
    public void sendStatusMessage(
            final ImageConnection[] controlAddresses,
            final int sessionId,
            final int streamId,
            final int termId,
            final int termOffset,
            final int windowLength,
            final short flags) {
        if (sockets != null) {
            sockets.onKeepAlive(1);
        }
        super.sendStatusMessage(controlAddresses, sessionId, streamId, termId, termOffset, windowLength, flags);
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator) {
        if (sockets == null) {
            super.openDatagramChannel(statusIndicator);
            return;
        }
        sockets.deregisterClosed();
        super.openDatagramChannel(statusIndicator);
        readiness = sockets.watch(receiveDatagramChannel());
    }

    @Override
    public int addDestination(final ReceiveDestinationTransport transport) {
        if (sockets != null) {
            sockets.watch(transport.receiveDatagramChannel());
        }
        return super.addDestination(transport);
    }
}
