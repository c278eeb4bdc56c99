package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.orders.RiskReducingJson;
import java.util.function.Predicate;

/**
 * Recognises the requests that are accepted although their signature is stale. An attacker could replay such a request,
 * so a mass cancel qualifies only if the cluster spares newer orders. Thread safe.
 */
record LateCancels(Core core) {
    boolean ofOrders(final ApiRequest request) {
        return core.entry().version().supportsDeadlines() || isValidAnd(request, valid -> valid.orderInQuery() != null);
    }

    /** The batch's other entries are rejected by the cluster, because their deadline has passed. */
    boolean inBatch(final ApiRequest request) {
        return isValidAnd(request, valid -> RiskReducingJson.hasCancel(valid.json()));
    }

    boolean ofQuotes(final ApiRequest request) {
        return core.entry().version().supportsDeadlines()
                && (!request.hasBody() || isValidAnd(request, valid -> RiskReducingJson.isEmptyQuote(valid.json())));
    }

    private static boolean isValidAnd(final ApiRequest request, final Predicate<ApiRequest> test) {
        try {
            return test.test(request);
        } catch (final ApiException malformed) {
            return false;
        }
    }
}
