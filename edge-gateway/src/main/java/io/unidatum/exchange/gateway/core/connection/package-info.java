/**
 * Cancel-on-disconnect: logical connections, which outlive the sockets that hold them. Shared by WebSocket, FIX and the
 * binary protocol. Start with {@link io.unidatum.exchange.gateway.core.connection.LogicalConnections}.
 */
package io.unidatum.exchange.gateway.core.connection;
