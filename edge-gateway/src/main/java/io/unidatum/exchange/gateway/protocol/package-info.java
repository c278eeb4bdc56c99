/**
 * The protocols that clients use: {@code rest}, {@code websocket}, {@code binary}, {@code fix} and {@code spotapi}.
 * Each translates between its wire format and the services in {@code gateway.core}. They share the server set-up in
 * {@code socket}, and REST and WebSocket share the order requests and the signature scheme in {@code json}.
 *
 * <p>Two packages speak HTTP to other processes on behalf of REST: {@code people} to the accounts service, for browser
 * logins, and {@code ledger} to the ledger adapter.
 */
package io.unidatum.exchange.gateway.protocol;
