package io.unidatum.exchange.drills.probe;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.agrona.CloseHelper;
import quickfix.Responder;

/**
 * A TLS connection for a QuickFIX/J session. That library's own initiator uses only the first address of a name, and
 * does not verify the name against the certificate.
 */
final class ProbeFixConnection implements Responder, AutoCloseable {
    private static final Pattern CHECKSUM = Pattern.compile("\\x0110=\\d{3}\\x01");
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int HANDSHAKE_TIMEOUT_MS = 3_000;
    private static final int POLL_TIMEOUT_MS = 250;

    private final Socket tcp = new Socket();
    private final byte[] buffer = new byte[8192];
    private final StringBuilder received = new StringBuilder();
    private SSLSocket socket;

    void connect(final InetSocketAddress address, final SSLContext tls) throws IOException {
        tcp.setTcpNoDelay(true);
        tcp.connect(address, CONNECT_TIMEOUT_MS);
        socket = (SSLSocket) tls.getSocketFactory().createSocket(tcp, address.getHostString(), address.getPort(), true);
        final SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.setSoTimeout(HANDSHAKE_TIMEOUT_MS);
        socket.startHandshake();
        socket.setSoTimeout(POLL_TIMEOUT_MS);
    }

    /** Returns the next message, or null if none arrives soon. */
    String poll() throws IOException {
        final Matcher end = CHECKSUM.matcher(received);
        while (!end.reset().find()) {
            final int length;
            try {
                length = socket.getInputStream().read(buffer);
            } catch (final SocketTimeoutException ex) {
                return null;
            }
            if (length < 0) {
                throw new EOFException("the exchange closed the connection");
            }
            received.append(new String(buffer, 0, length, StandardCharsets.ISO_8859_1));
        }
        final String message = received.substring(0, end.end());
        received.delete(0, message.length());
        return message;
    }

    @Override
    public boolean send(final String message) {
        try {
            socket.getOutputStream().write(message.getBytes(StandardCharsets.ISO_8859_1));
            return true;
        } catch (final IOException ex) {
            close();
            return false;
        }
    }

    @Override
    public void disconnect() {
        close();
    }

    @Override
    public String getRemoteAddress() {
        return String.valueOf(tcp.getRemoteSocketAddress());
    }

    @Override
    public void close() {
        CloseHelper.quietClose(tcp);
    }
}
