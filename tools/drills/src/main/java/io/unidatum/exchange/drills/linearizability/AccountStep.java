package io.unidatum.exchange.drills.linearizability;

import io.unidatum.exchange.drills.history.SeenOrder;
import java.util.List;

/** A change to an account or an observation of it. Orders are identified by their index within the search. */
sealed interface AccountStep {
    /** A read-only step. */
    sealed interface Read extends AccountStep {}

    default boolean isRead() {
        return this instanceof Read;
    }

    /** A new order and its resulting state; {@code sameName} lists the other orders with the same client order id. */
    record Placed(int order, long quantity, SeenOrder seen, int[] sameName) implements AccountStep {}

    /** A cancel that was acknowledged. */
    record Cancelled(int order, SeenOrder seen) implements AccountStep {}

    /** An acknowledged amendment; a quantity of 0 means unchanged. */
    record Amended(int order, long quantity, SeenOrder seen) implements AccountStep {}

    /** A fill caused by another command, taken from the journal. */
    record Filled(int order, long quantity, long leaves) implements AccountStep {}

    /** A cancellation or expiry by the exchange, taken from the journal. */
    record Ended(int order, String status) implements AccountStep {}

    /** An order state that was set outside the history, taken from the journal. */
    record Set(int order, long quantity, SeenOrder seen) implements AccountStep {}

    /** A rejection because none of the candidate orders was open. */
    record NotOpen(int[] candidates) implements Read {}

    /** A rejection because an open candidate order had the same client order id. */
    record NameInUse(int[] candidates) implements Read {}

    /** A rejection because at least {@code quantity} was already filled. */
    record BelowFilled(int order, long quantity) implements Read {}

    /** One order was read; {@code seen} is null if it was not found. */
    record SawOrder(int order, SeenOrder seen) implements Read {}

    /** The open orders were read; a truncated read shows only a subset. */
    record SawOpenOrders(int[] orders, List<SeenOrder> seen, boolean isTruncated) implements Read {}
}
