/**
 * Utilities shared by all protocols: strict JSON parsing, formatting of amounts and times, and errors with stable
 * codes.
 *
 * <p>Depends on Jackson and the schemas, but not on Vert.x. Start with
 * {@link io.unidatum.exchange.gateway.api.ApiError}.
 */
package io.unidatum.exchange.gateway.api;
