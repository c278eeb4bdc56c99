package io.unidatum.exchange.client.view;

import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;

/** An instrument. Mutable; read it only on the view's thread. */
public final class InstrumentView {
    private final int instrumentId;
    private final String symbol;
    private final int baseAsset;
    private final int quoteAsset;
    private String compactSymbol;
    private RestingOrders resting;
    private long tickSize;
    private long lotSize;
    private long minNotional = ProtocolLimits.MIN_NOTIONAL;
    private ListingState listing = ListingState.LISTED;
    private long opensAt;
    private long openingAuctionDuration;
    private long maxOrderQuantity;
    private int protectionBand;
    private int collar;
    private long haltDuration;
    private long auctionDuration;
    private InstrumentStatus status;
    private long statusUntil;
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
        this.compactSymbol = symbol.replace("/", "");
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

    /**
     * The name for protocols that join the two assets, such as {@code DECUSD}. Instruments whose joined names collide,
     * which only encoding versions below 12 allow, keep a hyphen: {@code AR-BUSD} and {@code ARB-USD}.
     */
    public String compactSymbol() {
        return compactSymbol;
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

    /** The smallest value of a new order, in units of 10<sup>-8</sup> quote. */
    public long minNotional() {
        return minNotional;
    }

    /** Whether the instrument is announced, listed or delisted. Only a listed one can trade. */
    public ListingState listing() {
        return listing;
    }

    public boolean isDelisted() {
        return listing == ListingState.DELISTED;
    }

    /** The cluster time in ns at which an announced instrument opens; 0 if it is not announced, or has no time yet. */
    public long opensAt() {
        return opensAt;
    }

    /** Duration in ns of the auction with which an announced instrument opens; 0 if there is none. */
    public long openingAuctionDuration() {
        return openingAuctionDuration;
    }

    /** The largest quantity of one order, in units of 10<sup>-8</sup> base. */
    public long maxOrderQuantity() {
        return maxOrderQuantity;
    }

    /** How far market orders may trade beyond the best or reference price, in parts per million. */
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

    /** The price of the last trade, in units of 10<sup>-8</sup> quote per base; 0 if there was none. */
    public long lastPrice() {
        return lastPrice;
    }

    public RestingOrders resting() {
        return resting;
    }

    void onJoinedNameCollision() {
        compactSymbol = symbol.replace('/', '-');
    }

    void resting(final RestingOrders orders) {
        this.resting = orders;
    }

    void status(final InstrumentStatus newStatus, final long until) {
        this.status = newStatus;
        this.statusUntil = until;
    }

    void listing(final ListingState newListing, final long newOpensAt, final long newOpeningAuctionDuration) {
        this.listing = newListing;
        this.opensAt = newOpensAt;
        this.openingAuctionDuration = newOpeningAuctionDuration;
    }

    void terms(final long newTickSize, final long newLotSize, final long newMinNotional) {
        this.tickSize = newTickSize;
        this.lotSize = newLotSize;
        this.minNotional = newMinNotional;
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

    void lastPrice(final long price) {
        this.lastPrice = price;
    }
}
