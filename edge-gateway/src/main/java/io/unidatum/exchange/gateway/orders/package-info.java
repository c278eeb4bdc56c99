/**
 * Order entry: parses requests, assigns request ids, encodes commands and responds once they are committed. Start with
 * {@link io.unidatum.exchange.gateway.orders.OrderEntry}.
 */
package io.unidatum.exchange.gateway.orders;
