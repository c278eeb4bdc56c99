/**
 * The client's side of the WebSocket API. {@link io.unidatum.exchange.driver.stream.WsConnection} carries the messages,
 * and {@link io.unidatum.exchange.driver.stream.FollowedBook} rebuilds an order book from them. Their users decide how
 * long to wait and whether to reconnect.
 */
package io.unidatum.exchange.driver.stream;
