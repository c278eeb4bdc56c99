package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.protocol.SimpleOpenFraming;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.agrona.concurrent.UnsafeBuffer;

/** A framed TCP connection. Only one thread may read, and writes must be serialised by the caller. */
final class Wire implements AutoCloseable {
    static final int MAX_FRAME_LENGTH = 1 << 20;

    private static final int BUFFER_LENGTH = 1 << 16;

    private final Socket tcp;
    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[4096]);
    private volatile long lastReadNs = System.nanoTime();

    private Wire(final Socket tcp, final Socket socket) throws IOException {
        this.tcp = tcp;
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream(), BUFFER_LENGTH);
        this.out = socket.getOutputStream();
    }

    /** Connects, with TLS if configured. The timeout also applies to every read until {@link #disableReadTimeout}. */
    static Wire open(final GatewayAddress gateway, final Dialer dialer, final SSLContext tls, final int timeoutMs)
            throws IOException {
        final Socket tcp = new Socket();
        try {
            tcp.setTcpNoDelay(true);
            tcp.setSendBufferSize(4 * BUFFER_LENGTH);
            dialer.connect(tcp, gateway, timeoutMs);
            tcp.setSoTimeout(timeoutMs);
            if (tls == null) {
                return new Wire(tcp, tcp);
            }
            final SSLSocket secured =
                    (SSLSocket) tls.getSocketFactory().createSocket(tcp, gateway.host(), gateway.port(), true);
            final SSLParameters parameters = secured.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secured.setSSLParameters(parameters);
            secured.startHandshake();
            return new Wire(tcp, secured);
        } catch (final IOException | RuntimeException ex) {
            tcp.close();
            throw ex;
        }
    }

    void disableReadTimeout() throws IOException {
        socket.setSoTimeout(0);
    }

    /** Reads a frame into {@link #message} and returns its length without the framing header. */
    int read() throws IOException {
        fill(SimpleOpenFraming.HEADER_LENGTH);
        final int frameLength = SimpleOpenFraming.frameLength(frame, 0);
        if (frameLength <= SimpleOpenFraming.HEADER_LENGTH
                || frameLength > MAX_FRAME_LENGTH
                || SimpleOpenFraming.encodingType(frame, 0) != SimpleOpenFraming.SBE_LITTLE_ENDIAN) {
            throw new IOException("the received data is not a frame of the binary protocol");
        }
        final int length = frameLength - SimpleOpenFraming.HEADER_LENGTH;
        if (length > frame.capacity()) {
            frame.wrap(new byte[length]);
        }
        fill(length);
        lastReadNs = System.nanoTime();
        return length;
    }

    /** The message that was read last, from offset 0. */
    UnsafeBuffer message() {
        return frame;
    }

    void write(final byte[] bytes, final int length) throws IOException {
        out.write(bytes, 0, length);
        out.flush();
    }

    /** The {@link System#nanoTime} at which the last frame arrived. Thread safe. */
    long lastReadNs() {
        return lastReadNs;
    }

    /** Closes the socket immediately, without a TLS shutdown, which unblocks readers and writers. Thread safe. */
    @Override
    public void close() {
        try {
            tcp.close();
        } catch (final IOException ignored) {
            // The socket is closed regardless.
        }
    }

    private void fill(final int length) throws IOException {
        int filled = 0;
        while (filled < length) {
            final int count = in.read(frame.byteArray(), filled, length - filled);
            if (count < 0) {
                throw new EOFException("the gateway closed the connection");
            }
            filled += count;
        }
    }
}
