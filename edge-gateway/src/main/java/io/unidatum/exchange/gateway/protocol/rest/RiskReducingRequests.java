package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.orders.RiskReducingJson;
import io.vertx.ext.web.RoutingContext;

/** Recognises the requests that become commands that reduce risk, in the native and the mounted API. Stateless. */
final class RiskReducingRequests {
    private static final String BATCH = "/api/v1/orders/batch";
    private static final String QUOTES = "/api/v1/quotes/";
    private static final String WITHDRAWALS = "/api/v1/account/withdrawals/";

    private RiskReducingRequests() {}

    /** Whether a request with these headers reduces risk, or does so with the right body. */
    static boolean mayInclude(final RoutingContext ctx) {
        final String path = ctx.normalizedPath();
        return switch (ctx.request().method().name()) {
            case "DELETE" ->
                path.startsWith("/api/v1/orders")
                        || path.startsWith(QUOTES)
                        || path.startsWith(WITHDRAWALS)
                        || path.startsWith("/api/v3/");
            case "POST" ->
                path.startsWith(BATCH)
                        || path.startsWith("/api/v1/account/kill-switch")
                        || path.startsWith("/api/v1/account/cancel-all-after");
            case "PUT" -> path.startsWith(QUOTES);
            default -> false;
        };
    }

    static boolean include(final RoutingContext ctx, final byte[] body) {
        if (!mayInclude(ctx)) {
            return false;
        }
        try {
            return switch (ctx.request().method().name()) {
                case "PUT" -> RiskReducingJson.isEmptyQuote(Json.parseObject(body));
                case "POST" ->
                    !ctx.normalizedPath().startsWith(BATCH)
                            || RiskReducingJson.isBatchOfCancels(Json.parseObject(body));
                default -> true;
            };
        } catch (final ApiException malformed) {
            return false;
        }
    }
}
