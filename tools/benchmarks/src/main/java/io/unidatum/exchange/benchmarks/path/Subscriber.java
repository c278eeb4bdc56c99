package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.drills.exchange.ApiKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** A WebSocket client that sends one subscription and passes each message to a consumer, with a character per byte. */
final class Subscriber implements Poller.Reader {
    private static final int MAX_MESSAGE_LENGTH = 32 * 1024;
    private static final String HANDSHAKE = "GET / HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\n"
            + "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";
    private static final byte WHOLE_TEXT = (byte) 0x81;
    private static final byte WHOLE_BINARY = (byte) 0x82;
    private static final byte PING = (byte) 0x89;
    private static final byte PONG = (byte) 0x8A;
    private static final int MASKED = 0x80;
    private static final int MASK_LENGTH = 4;
    private static final int LENGTH_OF_TWO_BYTES = 126;
    private static final int LENGTH_OF_EIGHT_BYTES = 127;

    private final SocketChannel channel;
    private final ApiKey key;
    private final String subscription;
    private final Consumer<String> messages;
    private final ByteBuffer input = ByteBuffer.allocate(MAX_MESSAGE_LENGTH);
    private boolean isOpen;

    /** Subscribes at once or, if the key is not null, after authenticating with it. */
    Subscriber(
            final Poller poller,
            final int port,
            final ApiKey key,
            final String subscription,
            final Consumer<String> messages)
            throws IOException {
        this.key = key;
        this.subscription = subscription;
        this.messages = messages;
        channel = poller.connect(port, this);
        channel.write(ByteBuffer.wrap(HANDSHAKE.getBytes(StandardCharsets.US_ASCII)));
    }

    @Override
    public void onReadable() throws IOException {
        if (channel.read(input) < 0) {
            throw new IOException("the server closed a WebSocket");
        }
        input.flip();
        if (!isOpen) {
            open();
        }
        while (isOpen && takeMessage()) {
            continue;
        }
        input.compact();
        if (!input.hasRemaining()) {
            throw new IOException("a message is longer than " + MAX_MESSAGE_LENGTH + " bytes");
        }
    }

    private void open() throws IOException {
        final String text = new String(input.array(), 0, input.limit(), StandardCharsets.ISO_8859_1);
        final int end = text.indexOf("\r\n\r\n");
        if (end < 0) {
            return;
        }
        if (!text.startsWith("HTTP/1.1 101")) {
            throw new IOException("no WebSocket: " + text.lines().findFirst().orElse(""));
        }
        input.position(end + 4);
        isOpen = true;
        if (key == null) {
            send(subscription);
        }
    }

    private void onMessage(final String message) throws IOException {
        if (key != null && message.startsWith("{\"type\":\"welcome\"")) {
            send(AccountKeys.authentication(message, key).encode());
        } else if (message.startsWith("{\"type\":\"authenticated\"")) {
            send(subscription);
        }
        messages.accept(message);
    }

    private void send(final String message) throws IOException {
        write(WHOLE_TEXT, ByteBuffer.wrap(message.getBytes(StandardCharsets.US_ASCII)));
    }

    private void write(final byte kind, final ByteBuffer payload) throws IOException {
        final int length = payload.remaining();
        final ByteBuffer frame =
                ByteBuffer.allocate(2 + Short.BYTES + MASK_LENGTH + length).put(kind);
        if (length < LENGTH_OF_TWO_BYTES) {
            frame.put((byte) (MASKED | length));
        } else {
            frame.put((byte) (MASKED | LENGTH_OF_TWO_BYTES)).putShort((short) length);
        }

        // A zero mask leaves the payload unchanged.
        channel.write(frame.putInt(0).put(payload).flip());
    }

    private boolean takeMessage() throws IOException {
        final int start = input.position();
        if (input.remaining() < 2) {
            return false;
        }
        final byte kind = input.get();
        long length = input.get();
        final int lengthBytes = length == LENGTH_OF_TWO_BYTES ? 2 : length == LENGTH_OF_EIGHT_BYTES ? 8 : 0;
        if (input.remaining() >= lengthBytes && lengthBytes != 0) {
            length = lengthBytes == 2 ? input.getShort() & 0xffff : input.getLong();
        }
        if (input.remaining() < length) {
            input.position(start);
            return false;
        }
        if (kind == WHOLE_TEXT || kind == WHOLE_BINARY) {
            onMessage(new String(input.array(), input.position(), (int) length, StandardCharsets.ISO_8859_1));
        } else if (kind == PING) {
            write(PONG, input.slice(input.position(), (int) length));
        }
        input.position(input.position() + (int) length);
        return true;
    }
}
