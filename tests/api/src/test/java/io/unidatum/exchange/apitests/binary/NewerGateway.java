package io.unidatum.exchange.apitests.binary;

import io.unidatum.exchange.protocol.SimpleOpenFraming;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.session.FillDecoder;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A proxy that makes the binary port look like that of a later release to a client of the traders' schema: it lengthens
 * every block, and adds unknown messages and enum values. It can also break the connection at a fill.
 */
final class NewerGateway implements AutoCloseable {
    private static final int HEADERS = SimpleOpenFraming.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int NEW_FIELD_LENGTH = 8;
    private static final int UNKNOWN_TEMPLATE_ID = 999;
    private static final byte UNKNOWN_VALUE = 99;

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicReference<Break> nextBreak = new AtomicReference<>();
    private final int gatewayPort;

    enum Break {
        /** The client misses the fill, and needs the resume to hear of it. */
        BEFORE_FILL,
        /** The client gets the fill but not its EventsThrough, so the resume delivers it a second time. */
        AFTER_FILL
    }

    NewerGateway(final int gatewayPort) throws IOException {
        this.gatewayPort = gatewayPort;
        start(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    void breakAtNextFill(final Break where) {
        nextBreak.set(where);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private void accept() throws IOException {
        while (!server.isClosed()) {
            final Socket client = server.accept();
            final Socket gateway = new Socket(InetAddress.getLoopbackAddress(), gatewayPort);
            client.setTcpNoDelay(true);
            gateway.setTcpNoDelay(true);
            start(() -> {
                try (client;
                        gateway) {
                    client.getInputStream().transferTo(gateway.getOutputStream());
                }
            });
            start(() -> {
                try (client;
                        gateway) {
                    forward(new DataInputStream(gateway.getInputStream()), client.getOutputStream());
                }
            });
        }
    }

    private void forward(final DataInputStream in, final OutputStream out) throws IOException {
        while (true) {
            final byte[] frame = new byte[in.readInt()];
            in.readFully(frame, Integer.BYTES, frame.length - Integer.BYTES);
            final boolean isFill = header(frame).templateId() == FillDecoder.TEMPLATE_ID;
            final Break where = isFill ? nextBreak.getAndSet(null) : null;
            if (isFill) {
                frame[HEADERS + FillDecoder.roleEncodingOffset()] = UNKNOWN_VALUE;
            }
            out.write(ofUnknownValues(frame, UNKNOWN_TEMPLATE_ID));
            if (where != Break.BEFORE_FILL) {
                out.write(lengthened(frame));
            }
            if (where != null) {
                out.write(ofUnknownValues(frame, LogoutDecoder.TEMPLATE_ID));
                return;
            }
        }
    }

    /** Returns a frame of the same schema and length, in which every enum has an unknown value. */
    private static byte[] ofUnknownValues(final byte[] model, final int templateId) {
        final byte[] frame = model.clone();
        Arrays.fill(frame, HEADERS, frame.length, UNKNOWN_VALUE);
        new MessageHeaderEncoder()
                .wrap(new UnsafeBuffer(frame), SimpleOpenFraming.HEADER_LENGTH)
                .templateId(templateId);
        return lengthened(frame);
    }

    private static byte[] lengthened(final byte[] frame) {
        final MessageHeaderDecoder header = header(frame);
        final int blockEnd = HEADERS + header.blockLength();
        final byte[] longer = Arrays.copyOf(frame, frame.length + NEW_FIELD_LENGTH);
        System.arraycopy(frame, blockEnd, longer, blockEnd + NEW_FIELD_LENGTH, frame.length - blockEnd);
        final UnsafeBuffer buffer = new UnsafeBuffer(longer);
        SimpleOpenFraming.put(buffer, 0, longer.length);
        new MessageHeaderEncoder()
                .wrap(buffer, SimpleOpenFraming.HEADER_LENGTH)
                .blockLength(header.blockLength() + NEW_FIELD_LENGTH)
                .version(header.version() + 1);
        return longer;
    }

    private static MessageHeaderDecoder header(final byte[] frame) {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(frame), SimpleOpenFraming.HEADER_LENGTH);
    }

    private static void start(final SocketTask task) {
        final Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (final IOException ex) {
                        // One side has closed its socket, which ends the task.
                    }
                },
                "newer-gateway");
        thread.setDaemon(true);
        thread.start();
    }

    private interface SocketTask {
        void run() throws IOException;
    }
}
