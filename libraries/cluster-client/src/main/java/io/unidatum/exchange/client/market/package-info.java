/**
 * The public order books, by price level and by order, as they follow from a state image and the event journal. The
 * market data publisher and every gateway's read model build their books here, so they all have the same book at the
 * same instrument sequence. Start with {@link io.unidatum.exchange.client.market.BookBuilder}.
 */
package io.unidatum.exchange.client.market;
