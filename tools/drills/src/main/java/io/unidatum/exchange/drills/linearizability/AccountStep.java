package io.unidatum.exchange.drills.linearizability;

import io.unidatum.exchange.drills.history.SeenOrder;
import java.util.List;

/** Something that was done to an account, or seen of it. Orders are numbered within the search. */
sealed interface AccountStep {
    /** A step that only looks. */
    sealed interface Read extends AccountStep {}

    default boolean isRead() {
        return this instanceof Read;
    }

    /** A new order and how it stood afterwards; {@code sameName} are orders with the same client order id. */
    record Placed(int order, long quantity, SeenOrder seen, int[] sameName) implements AccountStep {}

    /** A cancel that was acknowledged. */
    record Cancelled(int order, SeenOrder seen) implements AccountStep {}

    /** An amendment that was acknowledged; quantity 0 leaves it as it is. */
    record Amended(int order, long quantity, SeenOrder seen) implements AccountStep {}

    /** Another's order traded with this one, by the journal. */
    record Filled(int order, long quantity, long leaves) implements AccountStep {}

    /** The exchange ended an order, by the journal. */
    record Ended(int order, String status) implements AccountStep {}

    /** Something else set an order to what it is then, by the journal. */
    record Set(int order, long quantity, SeenOrder seen) implements AccountStep {}

    /** Refused, since none of these was open. */
    record NotOpen(int[] candidates) implements Read {}

    /** Refused, since one of these was open. */
    record NameInUse(int[] candidates) implements Read {}

    /** Refused, since so much of it was filled already. */
    record BelowFilled(int order, long quantity) implements Read {}

    /** One order was read; {@code seen} is null if it was not found. */
    record SawOrder(int order, SeenOrder seen) implements Read {}

    /** All open orders were read; if truncated, some of them. */
    record SawOpenOrders(int[] orders, List<SeenOrder> seen, boolean isTruncated) implements Read {}
}
