package io.unidatum.exchange.protocol;

import java.lang.ref.Reference;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

/**
 * The 64-bit chained hash of journal frames and snapshot messages, version 1: a multiply-fold hash in the manner of
 * wyhash, processing 16 bytes per step. It detects divergence between nodes, but is not cryptographically secure.
 *
 * <p>Stateless, allocation free and safe to use from any thread. The result depends on the bytes alone, never on the
 * machine's byte order. Changing a single constant would make every journal unreadable: a new algorithm needs a new
 * version beside this one.
 */
public final class ChainHash {
    /** The hash before the first frame. */
    public static final long INITIAL = 0L;

    private static final long P0 = 0xa0761d6478bd642fL;
    private static final long P1 = 0xe7037ed1a0b428dbL;
    private static final long P2 = 0x8ebc6af09c88c6e3L;
    private static final long P3 = 0x589965cc75374cc3L;

    private ChainHash() {}

    /** Extends a chained hash with zero or more bytes. */
    public static long extend(final long previous, final DirectBuffer buffer, final int offset, final int length) {
        final int whole = length & -16;
        long hash = extendByBlocks(previous ^ P0, buffer, offset, whole);
        final int index = offset + whole;
        final int remaining = length - whole;

        long low = 0;
        long high = 0;
        if (remaining >= 8) {
            low = word(buffer, index);
            high = remaining == 8 ? 0 : word(buffer, index + remaining - 8) >>> 8 * (16 - remaining);
        } else if (remaining > 0) {
            // Read the last 8 bytes and shift out those already hashed.
            low = length >= 8
                    ? word(buffer, index + remaining - 8) >>> 8 * (8 - remaining)
                    : partialWord(buffer, index, remaining);
        }
        hash = fold(low ^ P2, high ^ hash);

        return fold(hash ^ P3, length ^ P1);
    }

    /** Reads the buffer's memory directly, because the compiler would reload the buffer's fields for each word. */
    private static long extendByBlocks(
            final long previous, final DirectBuffer buffer, final int offset, final int length) {
        buffer.boundsCheck(offset, length);
        final byte[] array = buffer.byteArray();
        final long end = buffer.addressOffset() + offset + length;
        long hash = previous;
        for (long address = end - length; address != end; address += 16) {
            hash = fold(wordAt(array, address) ^ P1, wordAt(array, address + 8) ^ hash);
        }
        Reference.reachabilityFence(buffer);
        return hash;
    }

    private static long wordAt(final byte[] array, final long address) {
        final long word = UnsafeApi.getLong(array, address);
        return ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN ? word : Long.reverseBytes(word);
    }

    private static long word(final DirectBuffer buffer, final int index) {
        return buffer.getLong(index, ByteOrder.LITTLE_ENDIAN);
    }

    private static long partialWord(final DirectBuffer buffer, final int index, final int length) {
        long value = 0;
        for (int i = 0; i < length; i++) {
            value |= (buffer.getByte(index + i) & 0xffL) << (8 * i);
        }
        return value;
    }

    private static long fold(final long a, final long b) {
        return Math.multiplyHigh(a, b) ^ (a * b);
    }
}
