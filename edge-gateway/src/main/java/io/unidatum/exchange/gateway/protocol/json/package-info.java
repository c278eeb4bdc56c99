/**
 * The JSON order requests that REST and WebSocket share, and their responses with HTTP statuses. Start with
 * {@link io.unidatum.exchange.gateway.protocol.json.OrderService}. Both protocols authenticate with
 * {@link io.unidatum.exchange.gateway.protocol.json.RequestSignatures}.
 */
package io.unidatum.exchange.gateway.protocol.json;
