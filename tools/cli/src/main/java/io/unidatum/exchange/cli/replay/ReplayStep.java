package io.unidatum.exchange.cli.replay;

import io.unidatum.exchange.driver.RestRequest;

/**
 * The exchange request for one recorded message.
 *
 * @param request the request to send; null for {@link Kind#NONE}.
 * @param order the affected order; null for {@link Kind#NONE} and {@link Kind#TAKE}.
 * @param quantity the order's quantity before a {@link Kind#REDUCE} or {@link Kind#CANCEL}.
 * @param newQuantity the order's quantity after a {@link Kind#REDUCE}.
 */
record ReplayStep(Kind kind, RestRequest request, ReplayOrder order, long quantity, long newQuantity) {
    static final ReplayStep NOTHING = new ReplayStep(Kind.NONE, null, null, 0, 0);

    enum Kind {
        /** The message is skipped. */
        NONE,
        /** A new order that rests. */
        PLACE,
        /** An order that executes against the book at once. */
        TAKE,
        /** An order's quantity is reduced in place. */
        REDUCE,
        /** An order is cancelled. */
        CANCEL
    }
}
