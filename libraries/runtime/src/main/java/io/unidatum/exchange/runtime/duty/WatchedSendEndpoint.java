package io.unidatum.exchange.runtime.duty;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/** A send endpoint that wakes the driver's thread when a receiver's status message or NAK arrives. */
public class WatchedSendEndpoint extends SendChannelEndpoint {
    /** Null if the driver polls continuously. */
    private SocketIdle sockets;

    private SocketReadiness readiness;

    private BooleanSupplier isMuted = () -> false;

    /** Matches the signature of Aeron's endpoint supplier, for use as a constructor reference. */
    public WatchedSendEndpoint(
            final UdpChannel channel, final AtomicCounter statusIndicator, final MediaDriver.Context context) {
        super(channel, statusIndicator, context);
    }

    /** Drops every outgoing packet while the condition is true. */
    public final WatchedSendEndpoint mutedWhile(final BooleanSupplier condition) {
        isMuted = condition;
        return this;
    }

    final WatchedSendEndpoint watchedBy(final SocketIdle idle) {
        sockets = idle;
        return this;
    }

    @Override
    public int send(final ByteBuffer buffer) {
        final boolean isHeartbeat = isHeartbeat(buffer);
        final int bytes = isMuted.getAsBoolean() ? buffer.remaining() : super.send(buffer);
        if (isHeartbeat) {
            sockets.onKeepAlive(bytes);
        }
        return bytes;
    }

    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress endpointAddress) {
        final boolean isHeartbeat = isHeartbeat(buffer);
        final int bytes = isMuted.getAsBoolean() ? buffer.remaining() : super.send(buffer, endpointAddress);
        if (isHeartbeat) {
            sockets.onKeepAlive(bytes);
        }
        return bytes;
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
    public void onStatusMessage(
            final StatusMessageFlyweight msg,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress srcAddress,
            final DriverConductorProxy conductorProxy) {
        if (sockets != null) {
            sockets.onKeepAlive(length);
        }
        super.onStatusMessage(msg, buffer, length, srcAddress, conductorProxy);
    }

    @Override
    public void onNakMessage(
            final NakFlyweight msg, final UnsafeBuffer buffer, final int length, final InetSocketAddress srcAddress) {
        if (sockets != null) {
            // The driver ignores a repeated NAK until a timer has expired.
            sockets.alertGroup();
        }
        super.onNakMessage(msg, buffer, length, srcAddress);
    }

    private boolean isHeartbeat(final ByteBuffer buffer) {
        return sockets != null
                && buffer.remaining() == DataHeaderFlyweight.HEADER_LENGTH
                && buffer.getInt(buffer.position()) == 0;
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
}
