package io.unidatum.exchange.gateway.core.account;

import java.util.Comparator;

/** One stored event of an order. Amounts are in units of 10<sup>-8</sup>. */
sealed interface OrderStep {
    /** The order of the journal. Only the two sides of a trade share a sequence, and the maker's comes first. */
    Comparator<OrderStep> IN_SEQUENCE = Comparator.comparingLong(OrderStep::sequence)
            .thenComparing(step -> step instanceof Filled fill && !fill.maker());

    /** The fields common to all steps. The time is cluster time, in ns. */
    record Header(long sequence, long orderId, long timeNs) {}

    /** The order was accepted. */
    record Accepted(Header header) implements OrderStep {}

    /** The order traded. */
    record Filled(
            Header header,
            long tradeId,
            long price,
            long quantity,
            long notional,
            long fee,
            boolean maker,
            boolean auction)
            implements OrderStep {}

    /** The order got a new price and total quantity. An exit that loses its priority is activated by that. The stop
     * price is 0 if it is unchanged. */
    record Amended(Header header, long price, long quantity, long stopPrice, boolean priorityKept)
            implements OrderStep {}

    /** The exchange took a quantity off the order, which stays open. */
    record Reduced(Header header, long quantity) implements OrderStep {}

    /** The order's trigger fired. */
    record Triggered(Header header) implements OrderStep {}

    /** The order was cancelled or has expired; its row says which. */
    record Ended(Header header) implements OrderStep {}

    Header header();

    default long sequence() {
        return header().sequence();
    }

    default long orderId() {
        return header().orderId();
    }

    default long timeNs() {
        return header().timeNs();
    }
}
