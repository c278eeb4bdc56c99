package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Load;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A persistent HTTP connection with at most one request in flight. */
final class HttpLine extends Load.Line implements Poller.Reader {
    private static final int MAX_RESPONSE_LENGTH = 16 * 1024;
    private static final int STATUS = "HTTP/1.1 ".length();
    private static final byte[] LENGTH = "content-length:".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] OVERLOADED = "\"OVERLOADED\"".getBytes(StandardCharsets.US_ASCII);
    private static final int LOWER_CASE = 0x20;

    private final SocketChannel channel;
    private final Supplier<ByteBuffer> requests;
    private final Consumer<ByteBuffer> responses;
    private final ByteBuffer response = ByteBuffer.allocate(MAX_RESPONSE_LENGTH);

    HttpLine(
            final Poller poller,
            final int port,
            final Supplier<ByteBuffer> requests,
            final Consumer<ByteBuffer> responses)
            throws IOException {
        super(1);
        this.requests = requests;
        this.responses = responses;
        channel = poller.connect(port, this);
    }

    @Override
    protected boolean send() {
        final ByteBuffer request = requests.get();
        try {
            while (request.hasRemaining()) {
                channel.write(request);
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return true;
    }

    @Override
    public void onReadable() throws IOException {
        if (channel.read(response) < 0) {
            throw new IOException("the server closed the connection");
        }
        if (isComplete()) {
            final boolean isAccepted = isAccepted(response);
            final boolean isRefused = !isAccepted && isOverloaded();
            responses.accept(response.flip());
            response.clear();
            if (isRefused) {
                refused();
            } else {
                answered(isAccepted);
            }
        }
    }

    static boolean isAccepted(final ByteBuffer response) {
        return response.get(STATUS) == '2';
    }

    /** Searches from the end, because the error code is in the body. */
    private boolean isOverloaded() {
        final byte[] bytes = response.array();
        for (int i = response.position() - OVERLOADED.length; i >= 0; i--) {
            if (bytes[i] == '"' && Arrays.equals(bytes, i, i + OVERLOADED.length, OVERLOADED, 0, OVERLOADED.length)) {
                return true;
            }
        }
        return false;
    }

    private boolean isComplete() throws IOException {
        final byte[] bytes = response.array();
        int bodyLength = 0;
        int lineStart = 0;
        for (int i = 0; i < response.position(); i++) {
            if (bytes[i] == '\n') {
                if (i - lineStart <= 1) {
                    return response.position() - i - 1 >= bodyLength;
                }
                lineStart = i + 1;
                if (isLength(bytes, lineStart)) {
                    bodyLength = number(bytes, lineStart + LENGTH.length);
                }
            }
        }
        if (!response.hasRemaining()) {
            throw new IOException("a response is longer than " + MAX_RESPONSE_LENGTH + " bytes");
        }
        return false;
    }

    private static boolean isLength(final byte[] bytes, final int start) {
        for (int i = 0; i < LENGTH.length; i++) {
            if (start + i >= bytes.length || (bytes[start + i] | LOWER_CASE) != (LENGTH[i] | LOWER_CASE)) {
                return false;
            }
        }
        return true;
    }

    private static int number(final byte[] bytes, final int start) {
        int number = 0;
        for (int i = start; i < bytes.length && bytes[i] != '\r'; i++) {
            number = bytes[i] == ' ' ? number : number * 10 + bytes[i] - '0';
        }
        return number;
    }
}
