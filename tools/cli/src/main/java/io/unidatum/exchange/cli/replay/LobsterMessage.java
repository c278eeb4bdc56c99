package io.unidatum.exchange.cli.replay;

/**
 * A row of a LOBSTER message file.
 *
 * @param row the row number, starting at 1.
 * @param type the event type: 1 for a new order, 2 for a partial cancel, 3 for a deletion, 4 for an execution and 5 for
 *     a hidden execution. Other values may occur.
 * @param price the price, with 8 decimals.
 */
record LobsterMessage(long row, int type, long orderId, long size, long price, boolean buy) {
    static final int NEW = 1;
    static final int PARTIAL_CANCEL = 2;
    static final int DELETE = 3;
    static final int EXECUTION = 4;
}
