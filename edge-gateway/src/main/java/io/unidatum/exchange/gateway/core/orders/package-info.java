/**
 * Order entry: parses requests, assigns request ids, encodes commands and responds once they are committed. Start with
 * {@link io.unidatum.exchange.gateway.core.orders.OrderEntry}.
 */
package io.unidatum.exchange.gateway.core.orders;
