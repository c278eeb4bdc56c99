package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.publicdata.SubscriptionStatusDecoder;
import io.unidatum.exchange.sbe.publicdata.TickerDecoder;
import io.unidatum.exchange.sbe.publicdata.TradesDecoder;

/** Hears market data on the client's thread. Books and decoders may be read during the call only. */
public interface MarketDataListener {
    /** A book has changed, and its sequence and checksum are right. */
    default void onBook(final PublicBook book) {}

    /** A snapshot, as after a reconnect, may repeat trades: skip those whose sequence you have. */
    default void onTrades(final TradesDecoder trades) {}

    /** The whole ticker. */
    default void onTicker(final TickerDecoder ticker) {}

    /** The response to a request. After {@code MARKET_DATA_UNAVAILABLE} the client asks again by itself. */
    default void onStatus(final SubscriptionStatusDecoder status) {}

    /** The books are out of date until they are delivered again. The client reconnects by itself. */
    default void onDisconnected(final GatewayAddress gateway, final String reason) {}
}
