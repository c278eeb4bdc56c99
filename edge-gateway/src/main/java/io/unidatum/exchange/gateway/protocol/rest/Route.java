package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.KnownNames;
import io.vertx.core.http.HttpMethod;

/** An endpoint with its method, path and permitted inputs. {@code fields} is null if it takes no body. */
record Route(HttpMethod method, String path, Endpoint endpoint, KnownNames parameters, KnownNames fields) {
    Route(final HttpMethod method, final String path, final Endpoint endpoint, final String... parameters) {
        this(method, path, endpoint, KnownNames.of(parameters), null);
    }

    Route withBody(final KnownNames bodyFields) {
        return new Route(method, path, endpoint, parameters, bodyFields);
    }
}
