/** What protocols on sockets share: their servers, where a client behind a proxy is, how a WebSocket lives and ends. */
package io.unidatum.exchange.gateway.socket;
