package io.unidatum.exchange.network.bitcoin;

import io.unidatum.exchange.network.keys.Secp256k1;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/** Parses raw blocks and transactions, whose format, unlike their JSON, is the same on all nodes. Not thread safe. */
final class BitcoinReader {
    private static final int HASH_LENGTH = 32;
    private static final int PARENT_AT = 4;
    private static final int HEADER_LENGTH = 80;
    private static final int TWO_BYTES = 0xfd;
    private static final int FOUR_BYTES = 0xfe;

    private final ByteBuffer buffer;

    private BitcoinReader(final byte[] bytes) {
        buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** An output that a transaction spends. */
    record Spent(String transaction, int output) {
        /** Whether this is the null outpoint of a coinbase transaction. */
        boolean isCoinbase() {
            return output == -1;
        }
    }

    record Output(byte[] script, long amount) {}

    record Transaction(String id, List<Spent> spends, List<Output> outputs, byte[] withoutWitness) {}

    /**
     * Reads a block, one transaction at a time.
     *
     * @return the hash of its parent.
     * @throws IllegalArgumentException if the block is malformed.
     */
    static String block(final byte[] bytes, final Consumer<Transaction> transactions) {
        try {
            final BitcoinReader reader = new BitcoinReader(bytes);
            reader.buffer.position(PARENT_AT);
            final String parent = reader.hash();
            reader.buffer.position(HEADER_LENGTH);
            for (long left = reader.count(); left > 0; left--) {
                transactions.accept(reader.transaction());
            }
            if (reader.buffer.hasRemaining()) {
                throw new IllegalArgumentException("the block has bytes after its last transaction");
            }
            return parent;
        } catch (final BufferUnderflowException | IndexOutOfBoundsException ex) {
            throw new IllegalArgumentException("the block is cut off", ex);
        }
    }

    /**
     * Reads a transaction.
     *
     * @throws IllegalArgumentException if it is malformed.
     */
    static Transaction transaction(final byte[] bytes) {
        try {
            return new BitcoinReader(bytes).transaction();
        } catch (final BufferUnderflowException | IndexOutOfBoundsException ex) {
            throw new IllegalArgumentException("the transaction is cut off", ex);
        }
    }

    private Transaction transaction() {
        final int begin = buffer.position();
        buffer.getInt();
        final boolean hasWitness = buffer.get(buffer.position()) == 0;
        if (hasWitness) {
            buffer.getShort();
        }
        final int body = buffer.position();
        final int inputs = (int) count();
        final List<Spent> spends = new ArrayList<>();
        for (int i = 0; i < inputs; i++) {
            spends.add(new Spent(hash(), buffer.getInt()));
            bytes();
            buffer.getInt();
        }
        final List<Output> outputs = new ArrayList<>();
        for (long left = count(); left > 0; left--) {
            final long amount = buffer.getLong();
            outputs.add(new Output(bytes(), amount));
        }
        final int end = buffer.position();
        for (int i = 0; hasWitness && i < inputs; i++) {
            for (long left = count(); left > 0; left--) {
                bytes();
            }
        }
        // The transaction id excludes the witness data.
        final ByteBuffer hashed = ByteBuffer.allocate(2 * Integer.BYTES + end - body);
        hashed.put(buffer.array(), begin, Integer.BYTES)
                .put(buffer.array(), body, end - body)
                .put(buffer.array(), buffer.position(), Integer.BYTES);
        buffer.getInt();
        return new Transaction(id(hashed.array()), spends, outputs, hashed.array());
    }

    /** Computes the id of a transaction serialized without witness data. */
    static String id(final byte[] bytes) {
        return reversed(Secp256k1.sha256(Secp256k1.sha256(bytes)));
    }

    /** Formats a hash in reverse byte order, as Bitcoin displays it. */
    static String reversed(final byte[] hash) {
        final byte[] turned = new byte[hash.length];
        for (int i = 0; i < hash.length; i++) {
            turned[i] = hash[hash.length - 1 - i];
        }
        return HexFormat.of().formatHex(turned);
    }

    private String hash() {
        final byte[] hash = new byte[HASH_LENGTH];
        buffer.get(hash);
        return reversed(hash);
    }

    private byte[] bytes() {
        final long length = count();
        if (length < 0 || length > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        final byte[] bytes = new byte[(int) length];
        buffer.get(bytes);
        return bytes;
    }

    private long count() {
        final int first = Byte.toUnsignedInt(buffer.get());
        if (first < TWO_BYTES) {
            return first;
        }
        return first == TWO_BYTES
                ? Short.toUnsignedInt(buffer.getShort())
                : first == FOUR_BYTES ? Integer.toUnsignedLong(buffer.getInt()) : buffer.getLong();
    }
}
