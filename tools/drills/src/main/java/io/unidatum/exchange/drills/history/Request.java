package io.unidatum.exchange.drills.history;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * What a client asks for. Fields that a kind does not have are 0 or empty, and so is what an amendment leaves alone.
 *
 * @param requestId by which the exchange recognises it, 32 hex digits ({@link RequestIds}); of a write. A request that
 *     is sent again under the same id is one operation, from the first sending to the last answer.
 * @param orderId of the order meant; 0 for a new one, or if it is named by the client's id.
 * @param clientOrderId the client's own id.
 * @param symbol such as {@code DEC/USD}.
 * @param side {@code buy} or {@code sell}.
 * @param type such as {@code limit}.
 * @param timeInForce such as {@code GTC}.
 * @param price in units of 10<sup>-8</sup>.
 * @param quantity in units of 10<sup>-8</sup>; of an amendment: the new total.
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Request(
        Kind kind,
        String requestId,
        long orderId,
        String clientOrderId,
        String symbol,
        String side,
        String type,
        String timeInForce,
        long price,
        long quantity,
        long minSequence) {

    /** Fills in what is left out. */
    public Request {
        requestId = requestId == null ? "" : requestId;
        clientOrderId = clientOrderId == null ? "" : clientOrderId;
        symbol = symbol == null ? "" : symbol;
        side = side == null ? "" : side;
        type = type == null ? "" : type;
        timeInForce = timeInForce == null ? "" : timeInForce;
    }

    public static Request limit(
            final String requestId,
            final String clientOrderId,
            final String symbol,
            final String side,
            final String timeInForce,
            final long price,
            final long quantity) {
        return new Request(
                Kind.NEW, requestId, 0, clientOrderId, symbol, side, "limit", timeInForce, price, quantity, 0);
    }

    public static Request market(
            final String requestId,
            final String clientOrderId,
            final String symbol,
            final String side,
            final long quantity) {
        return new Request(Kind.NEW, requestId, 0, clientOrderId, symbol, side, "market", "IOC", 0, quantity, 0);
    }

    /** The cancel of an order by the exchange's id. */
    public static Request cancel(final String requestId, final long orderId) {
        return new Request(Kind.CANCEL, requestId, orderId, "", "", "", "", "", 0, 0, 0);
    }

    /** The cancel of an order by the client's own id. */
    public static Request cancel(final String requestId, final String clientOrderId) {
        return new Request(Kind.CANCEL, requestId, 0, clientOrderId, "", "", "", "", 0, 0, 0);
    }

    /** Another price, quantity or both for an order; 0 leaves one as it is. */
    public static Request amend(final String requestId, final long orderId, final long price, final long quantity) {
        return new Request(Kind.AMEND, requestId, orderId, "", "", "", "", "", price, quantity, 0);
    }

    /** A read of one order; {@code minSequence} 0 demands nothing. */
    public static Request readOrder(final long orderId, final long minSequence) {
        return new Request(Kind.READ_ORDER, "", orderId, "", "", "", "", "", 0, 0, minSequence);
    }

    /** A read of all open orders; {@code minSequence} 0 demands nothing. */
    public static Request readOpenOrders(final long minSequence) {
        return new Request(Kind.READ_OPEN_ORDERS, "", 0, "", "", "", "", "", 0, 0, minSequence);
    }

    /** A read of all balances; {@code minSequence} 0 demands nothing. */
    public static Request readBalance(final long minSequence) {
        return new Request(Kind.READ_BALANCE, "", 0, "", "", "", "", "", 0, 0, minSequence);
    }
}
