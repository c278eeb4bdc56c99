/**
 * Socket support shared by all protocols: server set-up, the PROXY protocol, the client's address and the WebSocket
 * life cycle.
 */
package io.unidatum.exchange.gateway.protocol.socket;
