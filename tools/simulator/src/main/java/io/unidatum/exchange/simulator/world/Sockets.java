package io.unidatum.exchange.simulator.world;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.ProtocolFamily;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Selector;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Stand-ins for UDP: no packet reaches the real network. */
public final class Sockets {
    private static final String TABLES = "/proc/net/udp";

    private Sockets() {}

    @Replaces(DatagramChannel.class)
    public static DatagramChannel open(final ProtocolFamily family) {
        return new UdpSocket();
    }

    @Replaces(DatagramChannel.class)
    public static DatagramChannel open() {
        return new UdpSocket();
    }

    @Replaces(Files.class)
    public static boolean isReadable(final Path file) {
        return file.toString().startsWith(TABLES) || Files.isReadable(file);
    }

    @Replaces(Files.class)
    public static List<String> readAllLines(final Path file, final Charset charset) throws IOException {
        return file.toString().startsWith(TABLES) ? World.get().network.table() : Files.readAllLines(file, charset);
    }

    /**
     * This is a separate class because its {@code open()} differs from that of the enclosing class only in its return
     * type.
     */
    public static final class Selectors {
        private Selectors() {}

        @Replaces(Selector.class)
        public static Selector open() {
            return new UdpSelector();
        }
    }

    /** Replaces the {@link DatagramSocket} that a node uses to probe its ports and send single packets. */
    public static final class Plain extends DatagramSocket {
        public Plain() throws SocketException {
            this(null);
        }

        public Plain(final SocketAddress address) throws SocketException {
            super((SocketAddress) null);
        }

        @Override
        public void bind(final SocketAddress address) {}

        @Override
        public void send(final DatagramPacket packet) {
            World.get().network.send(0, packet.getPort(), ByteBuffer.wrap(packet.getData(), 0, packet.getLength()));
        }
    }
}
