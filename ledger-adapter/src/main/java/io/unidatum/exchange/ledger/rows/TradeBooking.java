package io.unidatum.exchange.ledger.rows;

/**
 * The rule by which a trade moves money. The SQL function {@code entries_of_trade} states it again for the
 * ledger's entries. It does not allocate.
 */
public final class TradeBooking {
    /** The role of an account in a movement. One account can have several roles in a trade. */
    public enum Role {
        MAKER,
        TAKER,
        FEE_ACCOUNT
    }

    /** Receives the movements of a trade. An amount can be zero, and is negative for a rebate. */
    @FunctionalInterface
    public interface Listener {
        void onMovement(LedgerKind kind, int assetId, Role from, Role to, long amount);
    }

    private TradeBooking() {}

    public static void book(
            final StartPoint.Assets assets,
            final boolean takerBuys,
            final long quantity,
            final long notional,
            final long makerFee,
            final long takerFee,
            final Listener listener) {
        final Role buyer = takerBuys ? Role.TAKER : Role.MAKER;
        final Role seller = takerBuys ? Role.MAKER : Role.TAKER;
        listener.onMovement(LedgerKind.TRADE, assets.base(), seller, buyer, quantity);
        listener.onMovement(LedgerKind.TRADE, assets.quote(), buyer, seller, notional);
        listener.onMovement(LedgerKind.FEE, assets.quote(), Role.MAKER, Role.FEE_ACCOUNT, makerFee);
        listener.onMovement(LedgerKind.FEE, assets.quote(), Role.TAKER, Role.FEE_ACCOUNT, takerFee);
    }
}
