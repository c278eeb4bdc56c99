package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.InstrumentStatus;

/** An instrument. Mutable; read it only on the view's thread. */
public final class InstrumentView {
    private final int instrumentId;
    private final String symbol;
    private final int baseAsset;
    private final int quoteAsset;
    private final long tickSize;
    private final long lotSize;
    private RestingOrders resting;
    private long maxOrderQuantity;
    private int protectionBand;
    private int collar;
    private long haltDuration;
    private long auctionDuration;
    private InstrumentStatus status;
    private long statusUntil;
    private long instrumentSequence;
    private long lastPrice;

    InstrumentView(
            final int instrumentId,
            final String symbol,
            final int baseAsset,
            final int quoteAsset,
            final long tickSize,
            final long lotSize,
            final long maxOrderQuantity,
            final int protectionBand) {
        this.instrumentId = instrumentId;
        this.symbol = symbol;
        this.baseAsset = baseAsset;
        this.quoteAsset = quoteAsset;
        this.tickSize = tickSize;
        this.lotSize = lotSize;
        this.maxOrderQuantity = maxOrderQuantity;
        this.protectionBand = protectionBand;
        this.status = InstrumentStatus.OPEN;
    }

    public int instrumentId() {
        return instrumentId;
    }

    /** The instrument's name, such as {@code DEC/USD}. */
    public String symbol() {
        return symbol;
    }

    /** The id of the asset that is traded. */
    public int baseAsset() {
        return baseAsset;
    }

    /** The id of the asset in which prices are quoted. */
    public int quoteAsset() {
        return quoteAsset;
    }

    /** The price step, in units of 10<sup>-8</sup> quote per base. */
    public long tickSize() {
        return tickSize;
    }

    /** The quantity step, in units of 10<sup>-8</sup> base. */
    public long lotSize() {
        return lotSize;
    }

    /** The largest quantity of one order, in units of 10<sup>-8</sup> base. */
    public long maxOrderQuantity() {
        return maxOrderQuantity;
    }

    /** Maximum distance from the best price at which market orders may trade, in parts per million. */
    public int protectionBand() {
        return protectionBand;
    }

    /** The deviation from the last price that halts trading, in parts per million; 0 if there is no collar. */
    public int collar() {
        return collar;
    }

    /** Duration of a collar halt in ns; 0 if an operator must end it. */
    public long haltDuration() {
        return haltDuration;
    }

    /** Duration of the auction after a timed halt in ns; 0 if trading resumes without one. */
    public long auctionDuration() {
        return auctionDuration;
    }

    /** The cluster time of the next scheduled status change in ns; 0 if none is scheduled. */
    public long statusUntil() {
        return statusUntil;
    }

    /** The status, which determines whether the instrument trades. */
    public InstrumentStatus status() {
        return status;
    }

    /** The instrument sequence of the last book event; 0 if there was none. */
    public long instrumentSequence() {
        return instrumentSequence;
    }

    /** The price of the last trade, in units of 10<sup>-8</sup> quote per base; 0 if there was none. */
    public long lastPrice() {
        return lastPrice;
    }

    public RestingOrders resting() {
        return resting;
    }

    void resting(final RestingOrders orders) {
        this.resting = orders;
    }

    void status(final InstrumentStatus newStatus, final long until) {
        this.status = newStatus;
        this.statusUntil = until;
    }

    void rules(
            final long newMaxOrderQuantity,
            final int newProtectionBand,
            final int newCollar,
            final long newHaltDuration,
            final long newAuctionDuration) {
        this.maxOrderQuantity = newMaxOrderQuantity;
        this.protectionBand = newProtectionBand;
        this.collar = newCollar;
        this.haltDuration = newHaltDuration;
        this.auctionDuration = newAuctionDuration;
    }

    void instrumentSequence(final long sequence) {
        this.instrumentSequence = sequence;
    }

    void lastPrice(final long price) {
        this.lastPrice = price;
    }
}
