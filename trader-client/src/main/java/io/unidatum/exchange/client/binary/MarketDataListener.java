package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.publicdata.OrderEventsDecoder;
import io.unidatum.exchange.sbe.publicdata.SubscriptionStatusDecoder;
import io.unidatum.exchange.sbe.publicdata.TickerDecoder;
import io.unidatum.exchange.sbe.publicdata.TradesDecoder;

/** Receives market data on the client's thread. Books and decoders are valid only during the call. */
public interface MarketDataListener {
    /** Called when a book has changed and has passed its sequence and checksum checks. */
    default void onBook(final PublicBook book) {}

    /**
     * Delivers each message of {@code LEVEL3_COMPLETE} that has passed its checks. {@link #onBook} follows, unless the
     * message is partial.
     */
    default void onOrderEvents(final OrderEventsDecoder events) {}

    /** Delivers trades. A snapshot, for example after a reconnect, may repeat trades; deduplicate by sequence. */
    default void onTrades(final TradesDecoder trades) {}

    /** Delivers a complete ticker. */
    default void onTicker(final TickerDecoder ticker) {}

    /** Delivers a subscription response. The client resubscribes after {@code MARKET_DATA_UNAVAILABLE}. */
    default void onStatus(final SubscriptionStatusDecoder status) {}

    /** Called on disconnect. Books are stale until they are delivered again; the client reconnects automatically. */
    default void onDisconnected(final GatewayAddress gateway, final String reason) {}
}
