/**
 * A compatibility layer for the spot API that most trading programs support. It uses the same accounts, keys, limits
 * and commands as the native API. Unsupported features are rejected with the spot API's own errors.
 *
 * <p>{@link io.unidatum.exchange.gateway.protocol.spotapi.Operations} lists the operations, {@code rest} and
 * {@code wsapi} are the transports, and {@code stream} publishes market data. Only the start-up code depends on this
 * package.
 */
package io.unidatum.exchange.gateway.protocol.spotapi;
