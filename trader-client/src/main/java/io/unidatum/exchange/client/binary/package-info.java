/**
 * A market maker's client of the gateways' binary port: logs on, sends commands of the order entry schema, hears of
 * its account's events, and goes on at another gateway when its own is gone. Start with
 * {@link io.unidatum.exchange.client.binary.BinaryClient}, or for public market data with
 * {@link io.unidatum.exchange.client.binary.MarketDataClient}. Uses the JDK, Agrona and the codecs alone; the protocol
 * is in docs/binary-api.md.
 */
package io.unidatum.exchange.client.binary;
