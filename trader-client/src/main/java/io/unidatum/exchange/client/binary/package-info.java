/**
 * A trading client for the gateways' binary port. It logs on, sends order entry commands, receives account events, and
 * fails over between gateways. Start with {@link io.unidatum.exchange.client.binary.BinaryClient}, or for public market
 * data with {@link io.unidatum.exchange.client.binary.MarketDataClient}. Depends only on the JDK, Agrona and the
 * codecs; the protocol is in docs/developers/binary-api.md.
 */
package io.unidatum.exchange.client.binary;
