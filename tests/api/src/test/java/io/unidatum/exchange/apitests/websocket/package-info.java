/** Tests the market data and the private streams of the WebSocket API. */
package io.unidatum.exchange.apitests.websocket;
