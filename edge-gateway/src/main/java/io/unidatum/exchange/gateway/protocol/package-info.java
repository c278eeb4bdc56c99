/**
 * The protocols that clients use: {@code rest}, {@code websocket}, {@code binary}, {@code fix} and {@code spotapi}.
 * Each translates between its wire format and the services in {@code gateway.core}. They share the server set-up in
 * {@code socket}.
 */
package io.unidatum.exchange.gateway.protocol;
