package io.unidatum.exchange.simulator.world;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/** A socket of the simulated {@link SimulatedNetwork}. It implements only the operations that Aeron uses. */
final class UdpSocket extends DatagramChannel {
    private static final int BUFFER_BYTES = 2 * 1024 * 1024;

    final Host host = World.host();
    final List<UdpSelector> selectors = new ArrayList<>();
    int unreadBytes;

    private final SimulatedNetwork network = World.get().network;
    private final Queue<Datagram> inbox = new ArrayDeque<>();
    private int port;
    private InetSocketAddress peer;

    UdpSocket() {
        super(null);
    }

    void arrive(final int fromPort, final byte[] bytes) {
        if (unreadBytes + bytes.length <= BUFFER_BYTES && (peer == null || peer.getPort() == fromPort)) {
            unreadBytes += bytes.length;
            inbox.add(new Datagram(fromPort, bytes));
            selectors.forEach(UdpSelector::onArrival);
        }
    }

    @Override
    public DatagramChannel bind(final SocketAddress address) throws IOException {
        port = network.bind(this, ((InetSocketAddress) address).getPort());
        return this;
    }

    @Override
    public SocketAddress receive(final ByteBuffer buffer) {
        final Datagram datagram = inbox.poll();
        if (datagram == null) {
            return null;
        }
        unreadBytes -= datagram.bytes().length;
        buffer.put(datagram.bytes());
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), datagram.fromPort());
    }

    @Override
    public int send(final ByteBuffer buffer, final SocketAddress target) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        return network.send(port, ((InetSocketAddress) target).getPort(), buffer);
    }

    @Override
    public int write(final ByteBuffer buffer) throws IOException {
        return send(buffer, peer);
    }

    @Override
    public DatagramChannel connect(final SocketAddress address) {
        peer = (InetSocketAddress) address;
        return this;
    }

    @Override
    public DatagramChannel disconnect() {
        return connect(null);
    }

    @Override
    public boolean isConnected() {
        return peer != null;
    }

    @Override
    public SocketAddress getLocalAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    @Override
    public SocketAddress getRemoteAddress() {
        return peer;
    }

    @Override
    public <T> DatagramChannel setOption(final SocketOption<T> option, final T value) {
        return this;
    }

    /** Returns the buffer size, which is the only kind of option that Aeron reads. */
    @Override
    public <T> T getOption(final SocketOption<T> option) {
        return option.type().cast(BUFFER_BYTES);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return Set.of();
    }

    @Override
    protected void implCloseSelectableChannel() {
        network.sockets.remove(port, this);
    }

    @Override
    protected void implConfigureBlocking(final boolean isBlocking) {}

    @Override
    public DatagramSocket socket() {
        throw new UnsupportedOperationException();
    }

    @Override
    public int read(final ByteBuffer buffer) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long read(final ByteBuffer[] buffers, final int offset, final int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long write(final ByteBuffer[] buffers, final int offset, final int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MembershipKey join(final InetAddress group, final NetworkInterface device) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MembershipKey join(final InetAddress group, final NetworkInterface device, final InetAddress source) {
        throw new UnsupportedOperationException();
    }

    private record Datagram(int fromPort, byte[] bytes) {}
}
