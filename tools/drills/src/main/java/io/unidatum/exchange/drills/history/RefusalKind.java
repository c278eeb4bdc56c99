package io.unidatum.exchange.drills.history;

/** Classifies rejections by what they imply about the account's orders. */
public enum RefusalKind {
    /** The target order is not open. */
    ORDER_NOT_OPEN,
    /** An open order of the account has the client order id. */
    CLIENT_ORDER_ID_IN_USE,
    /** The new quantity does not exceed the filled quantity. */
    BELOW_FILLED,
    /** The rejection implies nothing about the account's orders. */
    OTHER;

    /** Classifies a REST or SBE error code, which may follow a status, as in {@code 409 ORDER_CLOSED}. */
    public static RefusalKind of(final String code) {
        return switch (code.substring(code.lastIndexOf(' ') + 1)) {
            case "UNKNOWN_ORDER", "ORDER_CLOSED" -> ORDER_NOT_OPEN;
            case "DUPLICATE_CLIENT_ORDER_ID" -> CLIENT_ORDER_ID_IN_USE;
            case "QUANTITY_BELOW_FILLED" -> BELOW_FILLED;
            default -> OTHER;
        };
    }
}
