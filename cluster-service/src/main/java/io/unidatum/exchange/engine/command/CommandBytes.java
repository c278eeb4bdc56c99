package io.unidatum.exchange.engine.command;

import static io.unidatum.exchange.protocol.LittleEndian.getInt;
import static io.unidatum.exchange.protocol.LittleEndian.getLong;

import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;

/**
 * Reads the fields of the frequent commands in place, given the index of the SBE header. Nothing is checked, so
 * the array must have room for a NewOrder from there.
 */
public final class CommandBytes {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;

    private CommandBytes() {}

    public static int templateId(final byte[] bytes, final long at) {
        return getInt(bytes, at) >>> Short.SIZE;
    }

    public static long requestIdHigh(final byte[] bytes, final long at) {
        return getLong(bytes, at + BLOCK + CommandHeaderDecoder.requestIdHighEncodingOffset());
    }

    public static long requestIdLow(final byte[] bytes, final long at) {
        return getLong(bytes, at + BLOCK + CommandHeaderDecoder.requestIdLowEncodingOffset());
    }

    public static long account(final byte[] bytes, final long at) {
        return getLong(bytes, at + BLOCK + CommandHeaderDecoder.accountEncodingOffset());
    }

    public static long instrumentId(final byte[] bytes, final long at) {
        return Integer.toUnsignedLong(getInt(bytes, at + BLOCK + NewOrderDecoder.instrumentIdEncodingOffset()));
    }

    /** A NewOrder's side, type, time in force and self-trade prevention; see {@link OrderFields}. */
    public static int codes(final byte[] bytes, final long at) {
        return getInt(bytes, at + BLOCK + NewOrderDecoder.sideEncodingOffset());
    }

    public static long price(final byte[] bytes, final long at) {
        return getLong(bytes, at + BLOCK + NewOrderDecoder.priceEncodingOffset());
    }

    /** The index of a NewOrder's client order id. */
    public static long newClientId(final long at) {
        return at + BLOCK + NewOrderDecoder.clientOrderIdEncodingOffset();
    }

    /** The id of the order that a CancelOrder, AmendOrder or ReplaceOrder names. */
    public static long namedId(final byte[] bytes, final long at) {
        return getLong(bytes, at + BLOCK + CancelOrderDecoder.orderIdEncodingOffset());
    }

    /** The index of the client order id that they name instead. */
    public static long namedClientId(final long at) {
        return at + BLOCK + CancelOrderDecoder.clientOrderIdEncodingOffset();
    }
}
