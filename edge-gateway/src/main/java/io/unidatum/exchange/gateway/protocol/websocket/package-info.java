/**
 * The WebSocket API: public market data, private account events and order entry. Everything runs on one event loop.
 * Start with {@link io.unidatum.exchange.gateway.protocol.websocket.WebSocketVerticle}.
 */
package io.unidatum.exchange.gateway.protocol.websocket;
