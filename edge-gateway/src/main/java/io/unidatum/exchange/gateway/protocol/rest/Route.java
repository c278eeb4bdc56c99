package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.KnownNames;
import io.vertx.core.http.HttpMethod;

/**
 * An endpoint with its method, path and permitted inputs.
 *
 * @param fields null if it takes no body.
 * @param sendsCommand whether its requests take a turn among the commands of their connection.
 */
record Route(
        HttpMethod method,
        String path,
        Endpoint endpoint,
        KnownNames parameters,
        KnownNames fields,
        boolean sendsCommand) {
    Route(final HttpMethod method, final String path, final Endpoint endpoint, final String... parameters) {
        this(method, path, endpoint, KnownNames.of(parameters), null, method != HttpMethod.GET);
    }

    Route withBody(final KnownNames bodyFields) {
        return new Route(method, path, endpoint, parameters, bodyFields, sendsCommand);
    }

    Route withoutCommand() {
        return new Route(method, path, endpoint, parameters, fields, false);
    }
}
