package io.unidatum.exchange.drills.mishap;

import io.unidatum.exchange.runtime.Sha256;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * A Bitcoin transaction with fewer than 253 inputs and outputs. Ids and bytes are in hex.
 *
 * @param inputs the coins that it spends, each as {@code id:index}.
 */
record BitcoinTransaction(String id, String raw, List<String> inputs, List<Output> outputs) {
    private static final HexFormat HEX = HexFormat.of();
    private static final int HASH_LENGTH = 32;
    private static final int MAX_COUNT = 252;

    record Output(long satoshis, String script) {}

    /** Builds a transaction without signatures. */
    static BitcoinTransaction of(final List<String> inputs, final List<Output> outputs) {
        final StringBuilder raw = new StringBuilder("02000000").append(HEX.toHexDigits((byte) inputs.size()));
        for (final String input : inputs) {
            final String[] parts = input.split(":");
            raw.append(reversed(HEX.parseHex(parts[0])))
                    .append(HEX.toHexDigits(Integer.reverseBytes(Integer.parseInt(parts[1]))))
                    .append("00fdffffff");
        }
        raw.append(HEX.toHexDigits((byte) outputs.size()));
        for (final Output output : outputs) {
            raw.append(HEX.toHexDigits(Long.reverseBytes(output.satoshis())))
                    .append(HEX.toHexDigits((byte) (output.script().length() / 2)))
                    .append(output.script());
        }
        return parse(raw + "00000000");
    }

    static BitcoinTransaction parse(final String raw) {
        final ByteBuffer bytes = ByteBuffer.wrap(HEX.parseHex(raw)).order(ByteOrder.LITTLE_ENDIAN);
        final boolean hasWitness = bytes.get(Integer.BYTES) == 0;
        final int begin = Integer.BYTES + (hasWitness ? Short.BYTES : 0);
        bytes.position(begin);
        final List<String> inputs = new ArrayList<>();
        for (int left = count(bytes); left > 0; left--) {
            inputs.add(reversed(take(bytes, HASH_LENGTH)) + ":" + bytes.getInt());
            take(bytes, count(bytes) + Integer.BYTES);
        }
        final List<Output> outputs = new ArrayList<>();
        for (int left = count(bytes); left > 0; left--) {
            outputs.add(new Output(bytes.getLong(), HEX.formatHex(take(bytes, count(bytes)))));
        }
        // The id covers the version, the inputs and outputs, and the lock time, but not the witness.
        final String id = hash(raw.substring(0, 2 * Integer.BYTES)
                + raw.substring(2 * begin, 2 * bytes.position())
                + raw.substring(raw.length() - 2 * Integer.BYTES));
        return new BitcoinTransaction(id, raw, inputs, outputs);
    }

    /** Returns the id of a transaction's or a block header's bytes. */
    static String hash(final String bytes) {
        return reversed(Sha256.of(Sha256.of(HEX.parseHex(bytes))));
    }

    /** Bitcoin shows hashes in the reverse order of their bytes. */
    static String reversed(final byte[] hash) {
        final StringBuilder text = new StringBuilder();
        for (int i = hash.length - 1; i >= 0; i--) {
            text.append(HEX.toHexDigits(hash[i]));
        }
        return text.toString();
    }

    private static int count(final ByteBuffer bytes) {
        final int count = Byte.toUnsignedInt(bytes.get());
        if (count > MAX_COUNT) {
            throw new IllegalArgumentException("the transaction is too large for the drill's Bitcoin node");
        }
        return count;
    }

    private static byte[] take(final ByteBuffer bytes, final int length) {
        final byte[] taken = new byte[length];
        bytes.get(taken);
        return taken;
    }
}
