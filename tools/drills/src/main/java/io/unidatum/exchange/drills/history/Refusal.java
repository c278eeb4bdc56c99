package io.unidatum.exchange.drills.history;

/** What a refusal says of the account, as far as the judges check it. */
public enum Refusal {
    /** The order that was meant is not open. */
    ORDER_NOT_OPEN,
    /** An open order of the account has the client order id. */
    CLIENT_ORDER_ID_IN_USE,
    /** The new quantity is not above what is filled. */
    BELOW_FILLED,
    /** Nothing of the account's orders. */
    OTHER;

    /**
     * Of a reason's code.
     *
     * @param code of REST or SBE, possibly behind a status: {@code 409 ORDER_CLOSED}.
     */
    public static Refusal of(final String code) {
        return switch (code.substring(code.lastIndexOf(' ') + 1)) {
            case "UNKNOWN_ORDER", "ORDER_CLOSED" -> ORDER_NOT_OPEN;
            case "DUPLICATE_CLIENT_ORDER_ID" -> CLIENT_ORDER_ID_IN_USE;
            case "QUANTITY_BELOW_FILLED" -> BELOW_FILLED;
            default -> OTHER;
        };
    }
}
