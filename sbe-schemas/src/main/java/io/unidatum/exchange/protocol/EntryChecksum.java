package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.Side;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;

/**
 * The checksum of a public book: the sum of its entries' CRC-32, modulo 2<sup>32</sup>. A sum covers the whole book but
 * can be updated incrementally. Not thread safe.
 */
public final class EntryChecksum {
    private final ByteBuffer entry = ByteBuffer.allocate(3 * Long.BYTES + 1).order(ByteOrder.LITTLE_ENDIAN);
    private final CRC32 crc = new CRC32();
    private int sum;

    /** Updates the checksum for a change in an entry's quantity. An absent entry has quantity 0. */
    public void change(final Side side, final long price, final long id, final long before, final long after) {
        sum += crc(side, price, id, after) - crc(side, price, id, before);
    }

    /** The checksum, from 0 to 2<sup>32</sup> - 1. */
    public long value() {
        return Integer.toUnsignedLong(sum);
    }

    /** Starts over with an empty book. */
    public void reset() {
        sum = 0;
    }

    private int crc(final Side side, final long price, final long id, final long quantity) {
        if (quantity == 0) {
            return 0;
        }
        entry.clear().putLong(price).putLong(quantity).putLong(id).put((byte) side.value());
        crc.reset();
        crc.update(entry.array());
        return (int) crc.getValue();
    }
}
