package io.unidatum.exchange.drills.fix;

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
 * A connection for a QuickFIX/J session. That library's own initiator uses only the first address of a name, and
 * does not verify the name against the certificate.
 */
final class FixTransport implements Responder {
    private static final Pattern CHECKSUM = Pattern.compile("\\x0110=\\d{3}\\x01");
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int HANDSHAKE_TIMEOUT_MS = 3_000;
    private static final int POLL_TIMEOUT_MS = 250;

    private final Socket tcp = new Socket();
    private final byte[] buffer = new byte[8192];
    private final StringBuilder received = new StringBuilder();
    private Socket socket = tcp;

    private FixTransport() {}

    /** Opens a connection, which is plaintext if {@code tls} is null. */
    static FixTransport connect(final InetSocketAddress address, final SSLContext tls) throws IOException {
        final FixTransport transport = new FixTransport();
        try {
            transport.open(address, tls);
            return transport;
        } catch (final IOException ex) {
            transport.disconnect();
            throw ex;
        }
    }

    private void open(final InetSocketAddress address, final SSLContext tls) throws IOException {
        tcp.setTcpNoDelay(true);
        tcp.connect(address, CONNECT_TIMEOUT_MS);
        if (tls != null) {
            final SSLSocket secure = (SSLSocket)
                    tls.getSocketFactory().createSocket(tcp, address.getHostString(), address.getPort(), true);
            final SSLParameters parameters = secure.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secure.setSSLParameters(parameters);
            secure.setSoTimeout(HANDSHAKE_TIMEOUT_MS);
            secure.startHandshake();
            socket = secure;
        }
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
            disconnect();
            return false;
        }
    }

    @Override
    public void disconnect() {
        CloseHelper.quietClose(tcp);
    }

    @Override
    public String getRemoteAddress() {
        return String.valueOf(tcp.getRemoteSocketAddress());
    }
}
