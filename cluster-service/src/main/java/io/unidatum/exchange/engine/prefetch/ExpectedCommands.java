package io.unidatum.exchange.engine.prefetch;

import static io.unidatum.exchange.protocol.LittleEndian.getInt;
import static io.unidatum.exchange.protocol.LittleEndian.getLong;
import static io.unidatum.exchange.protocol.LittleEndian.getUnsignedByte;
import static io.unidatum.exchange.protocol.LittleEndian.getUnsignedShort;

import io.unidatum.exchange.engine.base.KeyedHash;
import io.unidatum.exchange.engine.state.ClientOrderId;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;

/**
 * The fields that {@link Lookahead} needs from a group of upcoming commands. The commands have not been validated:
 * reads are bounds checked, but the values may be arbitrary.
 */
public final class ExpectedCommands {
    /** The maximum number of commands in a group. */
    public static final int SIZE = 64;

    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int HEADER_END = BLOCK + CommandHeaderDecoder.ENCODED_LENGTH;
    private static final int TEMPLATE_ID = MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int REQUEST_ID_HIGH = BLOCK + CommandHeaderDecoder.requestIdHighEncodingOffset();
    private static final int REQUEST_ID_LOW = BLOCK + CommandHeaderDecoder.requestIdLowEncodingOffset();
    private static final int ACCOUNT = BLOCK + CommandHeaderDecoder.accountEncodingOffset();

    private static final int NEW_ORDER_END = BLOCK + NewOrderDecoder.trailingOffsetEncodingOffset();
    private static final int INSTRUMENT_ID = BLOCK + NewOrderDecoder.instrumentIdEncodingOffset();
    private static final int SIDE = BLOCK + NewOrderDecoder.sideEncodingOffset();
    private static final int TIME_IN_FORCE = BLOCK + NewOrderDecoder.timeInForceEncodingOffset();
    private static final int PRICE = BLOCK + NewOrderDecoder.priceEncodingOffset();
    private static final int NEW_CLIENT_ORDER_ID = BLOCK + NewOrderDecoder.clientOrderIdEncodingOffset();

    private static final int CANCEL_END = BLOCK + CancelOrderDecoder.BLOCK_LENGTH;
    /** This offset is the same in CancelOrder and AmendOrder. */
    private static final int ORDER_ID = BLOCK + CancelOrderDecoder.orderIdEncodingOffset();

    private static final int CLIENT_ORDER_ID = BLOCK + CancelOrderDecoder.clientOrderIdEncodingOffset();
    private static final long UNSIGNED_INT = 0xffff_ffffL;

    /** No field beyond this many bytes of a command is read. */
    static final int MAX_READ_LENGTH = Math.max(NEW_ORDER_END, CANCEL_END);

    /** The hashes of the request ids that clients supplied. */
    final LongList requestHashes = new LongList();
    /** The ids of the orders to cancel or amend. */
    final LongList orderIds = new LongList();
    /** The hashes of the client ids by which the other such orders are named. */
    final LongList namedHashes = new LongList();

    final LongList accounts = new LongList();

    /** The hashes of the new orders' client ids. These and their other fields are collected only on request. */
    final LongList newHashes = new LongList();

    final long[] newAccounts = new long[SIZE];
    final long[] instruments = new long[SIZE];
    final boolean[] buys = new boolean[SIZE];
    final boolean[] takes = new boolean[SIZE];
    final long[] prices = new long[SIZE];

    private final ClientOrderId clientOrderId = new ClientOrderId();
    private final KeyedHash hashing;
    private int count;

    ExpectedCommands(final KeyedHash hashing) {
        this.hashing = hashing;
    }

    int count() {
        return count;
    }

    void clear() {
        count = 0;
        requestHashes.size = 0;
        orderIds.size = 0;
        namedHashes.size = 0;
        accounts.size = 0;
        newHashes.size = 0;
    }

    /** Adds a command, which may be malformed, and returns whether there is room for another. */
    boolean add(final byte[] bytes, final int offset, final int length, final boolean withDetails) {
        if (count == SIZE) {
            return false;
        }
        if (length >= HEADER_END) {
            final long requestIdLow = getLong(bytes, offset + REQUEST_ID_LOW);
            if (requestIdLow != 0) {
                requestHashes.add(hashing.of(getLong(bytes, offset + REQUEST_ID_HIGH), requestIdLow));
            }
            final int templateId = getUnsignedShort(bytes, offset + TEMPLATE_ID);
            if (length >= CANCEL_END
                    && (templateId == CancelOrderDecoder.TEMPLATE_ID | templateId == AmendOrderDecoder.TEMPLATE_ID)) {
                addNamedOrder(bytes, offset);
            } else if (withDetails && templateId == NewOrderDecoder.TEMPLATE_ID && length >= NEW_ORDER_END) {
                addNewOrder(bytes, offset);
            }
            accounts.add(getLong(bytes, offset + ACCOUNT));
        }
        return ++count < SIZE;
    }

    private void addNewOrder(final byte[] bytes, final int offset) {
        final int i = newHashes.size;
        newAccounts[i] = getLong(bytes, offset + ACCOUNT);
        newHashes.add(clientOrderId.read(bytes, offset + NEW_CLIENT_ORDER_ID).hash(hashing, newAccounts[i]));
        instruments[i] = getInt(bytes, offset + INSTRUMENT_ID) & UNSIGNED_INT;
        buys[i] = getUnsignedByte(bytes, offset + SIDE) == 1;
        final int timeInForce = getUnsignedByte(bytes, offset + TIME_IN_FORCE);
        takes[i] = timeInForce == TimeInForce.IOC.value() || timeInForce == TimeInForce.FOK.value();
        prices[i] = getLong(bytes, offset + PRICE);
    }

    private void addNamedOrder(final byte[] bytes, final int offset) {
        final long orderId = getLong(bytes, offset + ORDER_ID);
        if (orderId != 0) {
            orderIds.add(orderId);
        } else {
            namedHashes.add(clientOrderId
                    .read(bytes, offset + CLIENT_ORDER_ID)
                    .hash(hashing, getLong(bytes, offset + ACCOUNT)));
        }
    }

    /** Up to one value for each command. */
    static final class LongList {
        final long[] values = new long[SIZE];
        int size;

        private void add(final long value) {
            values[size++] = value;
        }
    }
}
