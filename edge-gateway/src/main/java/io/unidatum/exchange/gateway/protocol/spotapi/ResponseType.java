package io.unidatum.exchange.gateway.protocol.spotapi;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.sbe.common.OrderType;

/** The level of detail in the response to a new order. */
enum ResponseType {
    ACK,
    RESULT,
    FULL;

    /** Parses newOrderRespType, or returns the default for the order type. */
    static ResponseType of(final String word, final OrderType type, final boolean postOnly) {
        if (word == null) {
            return type == OrderType.MARKET || type == OrderType.LIMIT && !postOnly ? FULL : ACK;
        }
        return switch (word) {
            case "ACK" -> ACK;
            case "RESULT" -> RESULT;
            case "FULL" -> FULL;
            default -> throw ApiError.badRequest("INVALID_PARAMETER", "newOrderRespType must be ACK, RESULT or FULL");
        };
    }
}
