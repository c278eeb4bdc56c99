package io.unidatum.exchange.protocol;

/**
 * The layout of an outcome in a GroupOutcome. It leaves out what the group's block already determines. A fixed part is
 * followed by the optional parts that its flags name, in the order of the flags. All values are little-endian, and have
 * the types and meanings of CommandOutcome's fields.
 *
 * <p>Outcomes are not stored, so unlike commands and events they are not worth the time of a {@link MessagePacker}.
 */
public final class ShortOutcome {
    public static final int FLAGS_OFFSET = 0;
    public static final int ORDER_STATUS_OFFSET = 2;
    public static final int CANCEL_REASON_OFFSET = 3;
    public static final int TEMPLATE_ID_OFFSET = 4;
    public static final int REJECT_REASON_OFFSET = 6;
    public static final int ACCOUNT_OFFSET = 8;
    public static final int ORDER_ID_OFFSET = 16;
    public static final int LEAVES_QUANTITY_OFFSET = 24;
    public static final int FIRST_SEQUENCE_OFFSET = 32;
    public static final int LAST_SEQUENCE_OFFSET = 40;
    public static final int FIXED_LENGTH = 48;

    /** The request id follows, high word first. Otherwise it is the group's epoch and the command's number. */
    public static final int HAS_REQUEST_ID = 1;

    /** The filled quantity, the filled notional and the fee follow. Otherwise they are zero. */
    public static final int HAS_FILLS = 2;

    /** The outcome is a replay, and the time of the first execution follows. Otherwise the time is the group's. */
    public static final int IS_REPLAYED = 4;

    /** The outcome is a PASSED_OVER or IN_DOUBT for the number in the group, and not for the command's request id. */
    public static final int REJECTS_NUMBER = 8;

    public static final int REQUEST_ID_LENGTH = 2 * Long.BYTES;
    public static final int FILLS_LENGTH = 3 * Long.BYTES;
    public static final int MAX_LENGTH = FIXED_LENGTH + REQUEST_ID_LENGTH + FILLS_LENGTH + Long.BYTES;

    static final int KNOWN_FLAGS = HAS_REQUEST_ID | HAS_FILLS | IS_REPLAYED | REJECTS_NUMBER;

    private ShortOutcome() {}

    /** Returns the length in bytes of an outcome with these flags, which are a uint16. */
    static int length(final int flags) {
        return FIXED_LENGTH
                + ((flags & HAS_REQUEST_ID) == 0 ? 0 : REQUEST_ID_LENGTH)
                + ((flags & HAS_FILLS) == 0 ? 0 : FILLS_LENGTH)
                + ((flags & IS_REPLAYED) == 0 ? 0 : Long.BYTES);
    }
}
