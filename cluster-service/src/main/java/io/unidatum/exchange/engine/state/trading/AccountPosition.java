package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.engine.state.accounts.RiskLimits;
import io.unidatum.exchange.protocol.Position;

/** An account's state in one instrument: position, risk limits, open quantities and quotes. */
public final class AccountPosition extends Position {
    public final int account;
    public final Instrument instrument;

    private RiskLimits limits;
    private long openBuyLots;
    private long openSellLots;
    private Quotes quotes;
    private MakerProtection protection;

    /** Whether it counts against the exchange's capacity; see {@link AccountPositions#recount}. */
    boolean isCounted;

    /** Whether this position is queued for removal. It is removed only if it is still unused when it is dequeued. */
    boolean isQueued;

    /** Neighbours in the list that starts at {@code AccountDetails.firstPosition}. */
    AccountPosition previous;

    private AccountPosition next;

    AccountPosition(final int account, final Instrument instrument) {
        this.account = account;
        this.instrument = instrument;
    }

    /** The limits for this instrument; null if the account's defaults apply. */
    public RiskLimits limits() {
        return limits;
    }

    public void limits(final RiskLimits value) {
        limits = value;
    }

    /** Open quantity of all buy orders, kept only while the account is subject to limits. */
    public long openBuyLots() {
        return openBuyLots;
    }

    /** Open quantity of all sell orders, kept only while the account is subject to limits. */
    public long openSellLots() {
        return openSellLots;
    }

    /** The open orders of the last mass quote; null if there has been none. */
    public Quotes quotes() {
        return quotes;
    }

    /** The market-maker protection; null if it is off. */
    public MakerProtection protection() {
        return protection;
    }

    public void protection(final MakerProtection value) {
        protection = value;
    }

    public AccountPosition next() {
        return next;
    }

    void next(final AccountPosition value) {
        next = value;
    }

    /** Whether it is blank and has neither limits nor protection, so that snapshots omit it. */
    public boolean hasNoState() {
        return protection == null && !hasPositionOrLimits();
    }

    public boolean hasPositionOrLimits() {
        return limits != null || !isBlank();
    }

    /** Returns the quotes, which exist from now on. */
    public Quotes obtainQuotes() {
        if (quotes == null) {
            quotes = new Quotes();
        }
        return quotes;
    }

    void addOpenLots(final boolean isBuy, final long change) {
        if (isBuy) {
            openBuyLots += change;
        } else {
            openSellLots += change;
        }
    }

    /** Whether any open order is counted or listed here. */
    boolean hasOrders() {
        return (openBuyLots | openSellLots) != 0 || quotes != null && quotes.size() != 0;
    }
}
