/**
 * The spot API over WebSocket: the same operations as over REST, and user data streams. Start with
 * {@link io.unidatum.exchange.gateway.protocol.spotapi.wsapi.ApiClients}.
 */
package io.unidatum.exchange.gateway.protocol.spotapi.wsapi;
