package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * Recognises the JSON bodies of {@linkplain io.unidatum.exchange.protocol.RiskReduction commands that reduce risk},
 * for limits that apply before a request is parsed. It does not validate them. Stateless.
 */
public final class RiskReducingJson {
    private RiskReducingJson() {}

    public static boolean isEmptyQuote(final JsonNode quote) {
        return quote.path("bids").isEmpty() && quote.path("asks").isEmpty();
    }

    public static boolean isBatchOfCancels(final JsonNode batch) {
        for (final JsonNode entry : batch.path("orders")) {
            if (!isCancel(entry)) {
                return false;
            }
        }
        return true;
    }

    public static boolean hasCancel(final JsonNode batch) {
        return batch.path("orders").valueStream().anyMatch(RiskReducingJson::isCancel);
    }

    private static boolean isCancel(final JsonNode entry) {
        return OrderEnums.normal(entry.path("op").asText()).equals("cancel");
    }
}
