package io.unidatum.exchange.drills.history;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * A client request. Fields that do not apply to its kind, or that an amendment leaves unchanged, are 0 or empty.
 *
 * @param requestId the id of a write, as 32 hex digits (see {@link RequestIds}). Retries with the same id form one
 *     operation, from the first attempt to the last response.
 * @param orderId the target order; 0 for a new order or one identified by client order id.
 * @param symbol the symbol, such as {@code DEC/USD}.
 * @param side {@code buy} or {@code sell}.
 * @param type the order type, such as {@code limit}.
 * @param timeInForce the time in force, such as {@code GTC}.
 * @param price the price in units of 10<sup>-8</sup>.
 * @param quantity the quantity in units of 10<sup>-8</sup>; for an amendment, the new total.
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record RecordedRequest(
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

    /** Replaces null strings with empty ones. */
    public RecordedRequest {
        requestId = requestId == null ? "" : requestId;
        clientOrderId = clientOrderId == null ? "" : clientOrderId;
        symbol = symbol == null ? "" : symbol;
        side = side == null ? "" : side;
        type = type == null ? "" : type;
        timeInForce = timeInForce == null ? "" : timeInForce;
    }

    public static RecordedRequest limit(
            final String requestId,
            final String clientOrderId,
            final String symbol,
            final String side,
            final String timeInForce,
            final long price,
            final long quantity) {
        return new RecordedRequest(
                Kind.NEW, requestId, 0, clientOrderId, symbol, side, "limit", timeInForce, price, quantity, 0);
    }

    public static RecordedRequest market(
            final String requestId,
            final String clientOrderId,
            final String symbol,
            final String side,
            final long quantity) {
        return new RecordedRequest(
                Kind.NEW, requestId, 0, clientOrderId, symbol, side, "market", "IOC", 0, quantity, 0);
    }

    /** Creates a cancel by order id. */
    public static RecordedRequest cancel(final String requestId, final long orderId) {
        return new RecordedRequest(Kind.CANCEL, requestId, orderId, "", "", "", "", "", 0, 0, 0);
    }

    /** Creates a cancel by client order id. */
    public static RecordedRequest cancel(final String requestId, final String clientOrderId) {
        return new RecordedRequest(Kind.CANCEL, requestId, 0, clientOrderId, "", "", "", "", 0, 0, 0);
    }

    /** Creates an amendment; a price or quantity of 0 leaves that value unchanged. */
    public static RecordedRequest amend(
            final String requestId, final long orderId, final long price, final long quantity) {
        return new RecordedRequest(Kind.AMEND, requestId, orderId, "", "", "", "", "", price, quantity, 0);
    }

    /** Creates a read of one order; a {@code minSequence} of 0 sets no lower bound. */
    public static RecordedRequest readOrder(final long orderId, final long minSequence) {
        return new RecordedRequest(Kind.READ_ORDER, "", orderId, "", "", "", "", "", 0, 0, minSequence);
    }

    /** Creates a read of all open orders; a {@code minSequence} of 0 sets no lower bound. */
    public static RecordedRequest readOpenOrders(final long minSequence) {
        return new RecordedRequest(Kind.READ_OPEN_ORDERS, "", 0, "", "", "", "", "", 0, 0, minSequence);
    }

    /** Creates a read of all balances; a {@code minSequence} of 0 sets no lower bound. */
    public static RecordedRequest readBalance(final long minSequence) {
        return new RecordedRequest(Kind.READ_BALANCE, "", 0, "", "", "", "", "", 0, 0, minSequence);
    }
}
