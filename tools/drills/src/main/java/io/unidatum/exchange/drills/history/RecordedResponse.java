package io.unidatum.exchange.drills.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A successful response, as recorded in a history.
 *
 * @param sequence for a write, the command's last event; for a read, see {@link Kind}.
 * @param firstSequence for a write, the command's first event; 0 if not reported, as over REST.
 * @param orders the order written, or the orders read; empty if none was found.
 * @param trades the fills included in the response, if any.
 * @param truncated true if the response holds only part of the open orders.
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record RecordedResponse(
        long sequence,
        long firstSequence,
        List<SeenOrder> orders,
        List<SeenTrade> trades,
        List<SeenBalance> balances,
        boolean truncated) {

    /** Replaces null lists with empty ones. */
    public RecordedResponse {
        orders = orders == null ? List.of() : List.copyOf(orders);
        trades = trades == null ? List.of() : List.copyOf(trades);
        balances = balances == null ? List.of() : List.copyOf(balances);
    }

    public static RecordedResponse written(
            final long firstSequence, final long lastSequence, final SeenOrder order, final List<SeenTrade> trades) {
        return new RecordedResponse(lastSequence, firstSequence, List.of(order), trades, List.of(), false);
    }

    public static RecordedResponse orders(final long sequence, final List<SeenOrder> orders) {
        return new RecordedResponse(sequence, 0, orders, List.of(), List.of(), false);
    }

    public static RecordedResponse balances(final long sequence, final List<SeenBalance> balances) {
        return new RecordedResponse(sequence, 0, List.of(), List.of(), balances, false);
    }

    /** Returns the order of a single-order response. */
    public SeenOrder order() {
        return orders.get(0);
    }
}
