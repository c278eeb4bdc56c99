package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.session.AssetDefinitionDecoder;
import io.unidatum.exchange.sbe.session.BalanceUpdateDecoder;
import io.unidatum.exchange.sbe.session.MarketDefinitionDecoder;
import io.unidatum.exchange.sbe.session.OrderUpdateDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;

/**
 * Receives the result of one query: its items, and then exactly one call of {@link #onComplete} or {@link #onFailure}.
 * Callbacks run on one of the client's threads and must not block or throw. Arguments are valid only during the call.
 */
public interface BinaryQueryListener {
    /** Receives an order, open or closed. */
    default void onOrder(final OrderUpdateDecoder order) {}

    /** Receives a balance. */
    default void onBalance(final BalanceUpdateDecoder balance) {}

    /** Receives an asset. */
    default void onAsset(final AssetDefinitionDecoder asset) {}

    /** Receives a market, after its two assets. */
    default void onMarket(final MarketDefinitionDecoder market) {}

    /**
     * Ends the result. If a look-up has delivered no order, there is none with that id.
     *
     * @param sequence the result reflects at least the events up to this one.
     */
    void onComplete(long sequence);

    /**
     * Ends a query without a result. Discard any items that were delivered.
     *
     * @param code the gateway's reject code; NULL_VAL if the
     *     query timed out, the connection broke within the result, or the client was closed.
     */
    void onFailure(RejectCode code);
}
