/**
 * The spot API's market data streams. {@link io.unidatum.exchange.gateway.protocol.spotapi.stream.Streams} tracks the
 * subscriptions; each kind of stream is a {@code Topic}. All run on the market hub's event loop.
 */
package io.unidatum.exchange.gateway.protocol.spotapi.stream;
