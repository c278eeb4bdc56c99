/**
 * The edge gateway: serves REST, WebSocket, FIX and the binary protocol to traders, and sends SBE commands to the
 * cluster. Start with {@link io.unidatum.exchange.gateway.EdgeGateway}.
 *
 * <p>There are three main kinds of threads, which communicate through queues and immutable values: Vert.x event loops
 * (REST; one for WebSocket and market data), the cluster client's agent, and the feeds' agent, which alone touches the
 * read model of orders and balances.
 */
package io.unidatum.exchange.gateway;
