package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.common.Hash256Encoder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes the common command header. The next command uses the current values of {@link #requestId}, {@link #account},
 * {@link #actor} and {@link #validUntil}.
 */
public abstract class CommandEnvelope {
    public long requestIdHigh = 0x1234;
    public long requestId;
    public long account;
    public long actor;
    public long connectionId;
    public long validUntil;

    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[32 * 1024]);
    private final CommandEncoder commands = new CommandEncoder(buffer, 0);

    /** Wraps messages in a batch. */
    public byte[] batch(final byte[]... messages) {
        return batch(messages.length, messages);
    }

    /** Wraps messages in a batch with an explicit count, which may be wrong. */
    public byte[] batch(final int count, final byte[]... messages) {
        next().batch().count(count);
        int length = commands.length();
        for (final byte[] each : messages) {
            buffer.putBytes(length, each);
            length += each.length;
        }
        return Arrays.copyOf(buffer.byteArray(), length);
    }

    /** Begins the next command. */
    public CommandEncoder next() {
        return commands.requestId(requestIdHigh, requestId)
                .account(account)
                .actor(actor)
                .connectionId(connectionId)
                .validUntil(validUntil);
    }

    static void key(final Hash256Encoder encoder, final PrincipalKey key) {
        encoder.w0(key.w0()).w1(key.w1()).w2(key.w2()).w3(key.w3());
    }

    public byte[] message() {
        return Arrays.copyOf(buffer.byteArray(), commands.length());
    }
}
