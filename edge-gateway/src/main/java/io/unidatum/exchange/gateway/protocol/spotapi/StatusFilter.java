package io.unidatum.exchange.gateway.protocol.spotapi;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.List;

/**
 * The parameter {@code symbolStatus}, which selects markets by their status.
 *
 * @param status null if the parameter was not sent, which selects every market.
 */
record StatusFilter(String status) {
    /** The Binance-compatible API documents only the first three as parameter values. Markets can have all five. */
    private static final List<String> STATUSES = List.of("TRADING", "HALT", "BREAK", "CANCEL_ONLY", "PRE_TRADING");

    /** Consumes the parameter. */
    static StatusFilter of(final Parameters parameters) {
        final String status = parameters.word("symbolStatus");
        if (status != null && !STATUSES.contains(status)) {
            throw ApiError.badRequest(
                    "INVALID_SYMBOL_STATUS", "symbolStatus must be one of " + String.join(", ", STATUSES));
        }
        return new StatusFilter(status);
    }

    boolean isSet() {
        return status != null;
    }

    boolean matches(final InstrumentInfo market) {
        return status == null || status.equals(SpotEnums.status(market));
    }

    /** Rejects a request for a single market that has another status. */
    void require(final InstrumentInfo market) {
        if (!matches(market)) {
            throw ApiError.badRequest(
                    "OTHER_SYMBOL_STATUS",
                    market.compactSymbol() + " has the status " + SpotEnums.status(market) + ", not " + status);
        }
    }
}
