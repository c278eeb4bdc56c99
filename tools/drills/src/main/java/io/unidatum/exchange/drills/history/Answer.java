package io.unidatum.exchange.drills.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * What a client was told.
 *
 * @param sequence of a write: the last event of the command; of a read: what its kind says.
 * @param firstSequence of a write: the first event of the command; 0 if the answer does not tell (REST).
 * @param orders the order that was written; those that were read, and none if there was no such order.
 * @param trades fills that the answer told of; none if it did not tell.
 * @param truncated true if there were more open orders than the answer could hold.
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Answer(
        long sequence,
        long firstSequence,
        List<SeenOrder> orders,
        List<SeenTrade> trades,
        List<SeenBalance> balances,
        boolean truncated) {

    /** Fills in what is left out. */
    public Answer {
        orders = orders == null ? List.of() : List.copyOf(orders);
        trades = trades == null ? List.of() : List.copyOf(trades);
        balances = balances == null ? List.of() : List.copyOf(balances);
    }

    public static Answer written(
            final long firstSequence, final long lastSequence, final SeenOrder order, final List<SeenTrade> trades) {
        return new Answer(lastSequence, firstSequence, List.of(order), trades, List.of(), false);
    }

    public static Answer orders(final long sequence, final List<SeenOrder> orders) {
        return new Answer(sequence, 0, orders, List.of(), List.of(), false);
    }

    public static Answer balances(final long sequence, final List<SeenBalance> balances) {
        return new Answer(sequence, 0, List.of(), List.of(), balances, false);
    }

    /** The order that was written, the only one in the answer. */
    public SeenOrder order() {
        return orders.get(0);
    }
}
