package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A flow of commands in a file, so that no measured JVM runs the generator. It starts and ends with empty books, so it
 * can be repeated. The sender must set a new request id and expiry time on each command. The commands before and after
 * the measured ones only fill and empty the books.
 */
public final class OrderCycle {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int ID_HIGH = BLOCK + CommandHeaderDecoder.requestIdHighEncodingOffset();
    private static final int ID_LOW = BLOCK + CommandHeaderDecoder.requestIdLowEncodingOffset();
    private static final int VALID_UNTIL = BLOCK + CommandHeaderDecoder.validUntilEncodingOffset();
    private static final int TRAILER_LENGTH = 7 * Long.BYTES;

    /** The index of the first measured command. */
    final int from;

    /** The index after the last measured command. */
    final int to;

    /** The id of the last order before the cycle. Later ids exceed it by the number in their client order id. */
    final long lastOrderId;

    /** The number of measured commands that are accepted. */
    final long accepted;

    /** The number of orders that the measured commands place. */
    final long orders;

    /** The number of trades that the measured commands make. */
    final long trades;

    private final UnsafeBuffer buffer;
    private final int[] offsets;

    /** Maps a file that {@link Cycles} has written. The file may be deleted afterwards. */
    public OrderCycle(final Path file) throws IOException {
        final ByteBuffer bytes;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            bytes = channel.map(FileChannel.MapMode.PRIVATE, 0, channel.size());
        }
        bytes.position(bytes.capacity() - TRAILER_LENGTH);
        offsets = new int[(int) bytes.getLong() + 1];
        from = (int) bytes.getLong();
        to = (int) bytes.getLong();
        lastOrderId = bytes.getLong();
        accepted = bytes.getLong();
        orders = bytes.getLong();
        trades = bytes.getLong();
        buffer = new UnsafeBuffer(bytes);
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        for (int i = 0; i < size(); i++) {
            offsets[i + 1] =
                    offsets[i] + BLOCK + header.wrap(buffer, offsets[i]).blockLength();
        }
    }

    /** Gives the command at an offset a new request id and expiry time. */
    public static void stamp(
            final MutableDirectBuffer command, final int offset, final SplittableRandom ids, final long validUntil) {
        command.putLong(offset + ID_HIGH, ids.nextLong(), ByteOrder.LITTLE_ENDIAN);
        command.putLong(offset + ID_LOW, ids.nextLong(), ByteOrder.LITTLE_ENDIAN);
        command.putLong(offset + VALID_UNTIL, validUntil, ByteOrder.LITTLE_ENDIAN);
    }

    /** The number of commands in the cycle. */
    public int size() {
        return offsets.length - 1;
    }

    /** Returns the contiguous commands, including their SBE headers. Writing to it does not change the file. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /** Returns the buffer offset at which a command starts, which is also the end of the previous command. */
    public int offset(final int index) {
        return offsets[index];
    }

    /** Writes the commands, and then a trailer with what the generator's state machine made of them. */
    static final class Writer implements AutoCloseable {
        private final ExchangeStateMachine machine;
        private final DataOutputStream out;
        private final long lastOrderId;
        private int size;
        private int from;
        private int to;
        private long accepted;
        private long orders;
        private long trades;

        Writer(final Path file, final ExchangeStateMachine machine) throws IOException {
            this.machine = machine;
            out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), 1 << 16));
            lastOrderId = machine.acceptedOrderCount();
        }

        /** Appends the command that the state machine has just executed. */
        void add(final UnsafeBuffer command, final int length) {
            try {
                out.write(command.byteArray(), 0, length);
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
            size++;
            accepted += to == 0 && !Responses.isReject(machine) ? 1 : 0;
        }

        /** Marks the commands that the generator adds as the measured ones. */
        void measure(final Runnable generator) {
            final long ordersBefore = machine.acceptedOrderCount();
            final long tradesBefore = machine.tradeCount();
            from = size;
            accepted = 0;
            generator.run();
            to = size;
            orders = machine.acceptedOrderCount() - ordersBefore;
            trades = machine.tradeCount() - tradesBefore;
        }

        @Override
        public void close() throws IOException {
            try (out) {
                for (final long value : new long[] {size, from, to, lastOrderId, accepted, orders, trades}) {
                    out.writeLong(value);
                }
            }
        }
    }
}
