package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.KnownNames;
import io.vertx.core.http.HttpMethod;
import java.util.function.Predicate;

/**
 * An endpoint with its method, path and permitted inputs.
 *
 * @param fields null if it takes no body.
 * @param sendsCommand whether its requests take a turn among the commands of their connection.
 * @param mayBeLate whether a request is accepted with a stale signature. It has not been authenticated yet.
 */
record Route(
        HttpMethod method,
        String path,
        Endpoint endpoint,
        KnownNames parameters,
        KnownNames fields,
        boolean sendsCommand,
        Predicate<ApiRequest> mayBeLate) {
    Route(final HttpMethod method, final String path, final Endpoint endpoint, final String... parameters) {
        this(method, path, endpoint, KnownNames.of(parameters), null, method != HttpMethod.GET, request -> false);
    }

    Route withBody(final KnownNames bodyFields) {
        return new Route(method, path, endpoint, parameters, bodyFields, sendsCommand, mayBeLate);
    }

    Route withoutCommand() {
        return new Route(method, path, endpoint, parameters, fields, false, mayBeLate);
    }

    Route evenIfLate(final Predicate<ApiRequest> isCancel) {
        return new Route(method, path, endpoint, parameters, fields, sendsCommand, isCancel);
    }
}
