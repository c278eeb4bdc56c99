package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.base.Ascii;
import io.unidatum.exchange.engine.base.KeyedHash;
import io.unidatum.exchange.protocol.LittleEndian;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A 36-character, zero-padded client order id packed into words. Mutable, so that it can be reused. */
public final class ClientOrderId {
    public static final int LENGTH = NewOrderDecoder.clientOrderIdLength();

    /** The hash of the empty id, and of no other. */
    static final int NO_HASH = 0;

    private long w0;
    private long w1;
    private long w2;
    private long w3;
    private int w4;

    /** The hash that was computed last, and for which account. A new order needs it for its look-up and its entry. */
    private int hash;

    private long hashedAccount;

    public ClientOrderId read(final DirectBuffer buffer, final int offset) {
        w0 = buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
        w1 = buffer.getLong(offset + 8, ByteOrder.LITTLE_ENDIAN);
        w2 = buffer.getLong(offset + 16, ByteOrder.LITTLE_ENDIAN);
        w3 = buffer.getLong(offset + 24, ByteOrder.LITTLE_ENDIAN);
        w4 = buffer.getInt(offset + 32, ByteOrder.LITTLE_ENDIAN);
        hash = NO_HASH;
        return this;
    }

    public ClientOrderId read(final byte[] bytes, final int index) {
        w0 = LittleEndian.getLong(bytes, index);
        w1 = LittleEndian.getLong(bytes, index + 8);
        w2 = LittleEndian.getLong(bytes, index + 16);
        w3 = LittleEndian.getLong(bytes, index + 24);
        w4 = LittleEndian.getInt(bytes, index + 32);
        hash = NO_HASH;
        return this;
    }

    public void write(final MutableDirectBuffer buffer, final int offset) {
        buffer.putLong(offset, w0, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + 8, w1, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + 16, w2, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + 24, w3, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + 32, w4, ByteOrder.LITTLE_ENDIAN);
    }

    public void write(final byte[] bytes, final int index) {
        LittleEndian.putLong(bytes, index, w0);
        LittleEndian.putLong(bytes, index + 8, w1);
        LittleEndian.putLong(bytes, index + 16, w2);
        LittleEndian.putLong(bytes, index + 24, w3);
        LittleEndian.putInt(bytes, index + 32, w4);
    }

    /** Gives this id to an order that already has its account. */
    public void copyTo(final AcceptedOrder order, final KeyedHash hashing) {
        order.clientId0 = w0;
        order.clientId1 = w1;
        order.clientId2 = w2;
        order.clientId3 = w3;
        order.clientId4 = w4;
        order.clientHash = hash(hashing, order.account.id);
    }

    public ClientOrderId copyFrom(final AcceptedOrder order) {
        w0 = order.clientId0;
        w1 = order.clientId1;
        w2 = order.clientId2;
        w3 = order.clientId3;
        w4 = order.clientId4;
        hash = NO_HASH;
        return this;
    }

    /** Whether this is the order's id. */
    boolean names(final AcceptedOrder order) {
        return (w0 ^ order.clientId0
                        | w1 ^ order.clientId1
                        | w2 ^ order.clientId2
                        | w3 ^ order.clientId3
                        | w4 ^ order.clientId4)
                == 0;
    }

    /** Whether the id is zero-padded printable ASCII, possibly empty. */
    public boolean isPrintable() {
        return (Ascii.faults(w0, w1)
                        | Ascii.faults(w1, w2)
                        | Ascii.faults(w2, w3)
                        | Ascii.faults(w3, w4)
                        | Ascii.faults(Integer.toUnsignedLong(w4), 0))
                == 0;
    }

    /** Whether the client supplied no id. */
    public boolean isEmpty() {
        return (w0 | w1 | w2 | w3 | w4) == 0;
    }

    public boolean matches(final ClientOrderId other) {
        return w0 == other.w0 && w1 == other.w1 && w2 == other.w2 && w3 == other.w3 && w4 == other.w4;
    }

    /** Returns the key of an account's order with this id in the {@link ClientOrderIndex}. */
    public int hash(final KeyedHash hashing, final long account) {
        if (hash == NO_HASH || hashedAccount != account) {
            rehash(hashing, account);
        }
        return hash;
    }

    private void rehash(final KeyedHash hashing, final long account) {
        final int mixed = (int) hashing.of(account, w0, w1, w2, w3, w4);
        hash = isEmpty() ? NO_HASH : mixed == NO_HASH ? 1 : mixed;
        hashedAccount = account;
    }
}
