package io.unidatum.exchange.drills.journal;

/** A journal event, reduced to the fields that the checks need. Amounts are in units of 10<sup>-8</sup>. */
public sealed interface JournalEvent {
    /** Returns the journal sequence, starting at 1. */
    long sequence();

    /** Returns the id of the originating command as 32 hex digits, or an empty string if the event has none. */
    default String requestId() {
        return "";
    }

    /** An asset was created. */
    record AssetCreated(long sequence, int assetId, String name) implements JournalEvent {}

    /** An instrument was created. */
    record InstrumentCreated(long sequence, long instrumentId, int baseAsset, int quoteAsset, String symbol)
            implements JournalEvent {}

    /** A balance changed without a trade; {@code change} is the change in the total balance. */
    record BalanceSet(
            long sequence, String requestId, long account, int assetId, long change, long available, long held)
            implements JournalEvent {}

    /**
     * A withdrawal ended. {@code left} is the amount that left the exchange, and the house fields refer to the
     * exchange's own account 2.
     */
    record WithdrawalEnded(
            long sequence,
            String requestId,
            long account,
            int assetId,
            long left,
            long available,
            long held,
            long houseAvailable,
            long houseHeld)
            implements JournalEvent {}

    /** An order was accepted; {@code available} and {@code held} are the balances of the asset that it reserves. */
    record Accepted(
            long sequence,
            String requestId,
            long orderId,
            long account,
            String clientOrderId,
            long instrumentId,
            boolean isBuy,
            long price,
            long quantity,
            long available,
            long held)
            implements JournalEvent {}

    /** One of the two orders of a trade, and its account's balances afterwards. */
    record Half(
            long orderId,
            long account,
            long leaves,
            long fee,
            long baseAvailable,
            long baseHeld,
            long quoteAvailable,
            long quoteHeld) {}

    /** Two orders traded. */
    record Traded(long sequence, long tradeId, long instrumentId, long price, long quantity, Half maker, Half taker)
            implements JournalEvent {}

    /** An order ended without being filled. */
    record Cancelled(
            long sequence,
            String requestId,
            long orderId,
            long account,
            long quantity,
            boolean isExpired,
            long available,
            long held)
            implements JournalEvent {}

    /** An order's price or quantity was amended. */
    record Amended(
            long sequence,
            String requestId,
            long orderId,
            long account,
            long price,
            long leaves,
            long quantity,
            long available,
            long held)
            implements JournalEvent {}

    /** The exchange reduced an order's open quantity. */
    record Reduced(
            long sequence,
            String requestId,
            long orderId,
            long account,
            long quantity,
            long leaves,
            long available,
            long held)
            implements JournalEvent {}

    /** A stop order was triggered. */
    record Triggered(long sequence, long orderId, long account, long price, long available, long held)
            implements JournalEvent {}

    /** A logical connection ended. The cancels of its orders follow in the same command. */
    record ConnectionClosed(long sequence, String requestId, long account, long connectionId) implements JournalEvent {}

    /** The hash of the whole state as it was before this event. */
    record StateHash(long sequence, String requestId, String hash) implements JournalEvent {}

    /** Any event that the checks ignore. */
    record Other(long sequence, String requestId, String name) implements JournalEvent {}
}
