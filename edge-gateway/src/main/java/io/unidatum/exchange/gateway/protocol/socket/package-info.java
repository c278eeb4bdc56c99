/** Socket support shared by all protocols: server set-up, the PROXY protocol and the WebSocket life cycle. */
package io.unidatum.exchange.gateway.protocol.socket;
