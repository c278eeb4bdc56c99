package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.KnownNames;
import io.vertx.core.MultiMap;
import java.util.Locale;

/**
 * The validated query of a request. Each parameter must be known to the endpoint, occur once and have a value. Names
 * are case-insensitive. Immutable.
 */
final class QueryParameters {
    private final MultiMap given;
    private final KnownNames known;

    QueryParameters(final MultiMap given, final KnownNames known) {
        this.given = given;
        this.known = known;
        for (final String name : given.names()) {
            if (!known.contains(name.toLowerCase(Locale.ROOT))) {
                throw known.unknown("UNKNOWN_PARAMETER", name);
            }
            if (given.getAll(name).size() > 1) {
                throw ApiError.badRequest("INVALID_PARAMETER", name + " is given more than once");
            }
            if (given.get(name).isEmpty()) {
                throw ApiError.badRequest("INVALID_PARAMETER", name + " is empty: give it a value, or leave it out");
            }
        }
    }

    /** Returns a declared query parameter, or null if absent. */
    String get(final String name) {
        if (!known.contains(name)) {
            throw new IllegalStateException("the endpoint has not declared the parameter " + name);
        }
        return given.get(name);
    }
}
