package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.orders.RiskReducingJson;
import java.util.function.Predicate;

/**
 * Recognises the requests that are accepted although their signature is stale. An attacker could replay such a request,
 * but the cluster spares the orders that are newer than it. Stateless.
 */
final class LateCancels {
    private LateCancels() {}

    /** The batch's other entries are rejected by the cluster, because their deadline has passed. */
    static boolean inBatch(final ApiRequest request) {
        return isValidAnd(request, valid -> RiskReducingJson.hasCancel(valid.json()));
    }

    static boolean ofQuotes(final ApiRequest request) {
        return !request.hasBody() || isValidAnd(request, valid -> RiskReducingJson.isEmptyQuote(valid.json()));
    }

    private static boolean isValidAnd(final ApiRequest request, final Predicate<ApiRequest> test) {
        try {
            return test.test(request);
        } catch (final ApiException malformed) {
            return false;
        }
    }
}
