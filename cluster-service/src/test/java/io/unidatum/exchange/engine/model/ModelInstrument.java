package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListingState;
import io.unidatum.exchange.sbe.common.Side;
import java.util.EnumSet;
import java.util.Set;

/** An instrument; its orders are kept in {@link ModelState#orders}. */
final class ModelInstrument {
    final long id;
    final String symbol;
    final int base;
    final int quote;
    long tick;
    long lot;
    long minNotional = 1_000;
    long maxQuantity;
    int band;
    int collar;
    long haltDuration;
    long auctionDuration;
    InstrumentStatus status = InstrumentStatus.OPEN;
    InstrumentStatus publishedStatus = InstrumentStatus.OPEN;
    /** The end of a timed status; 0 if it lasts until an operator changes it. */
    long until;

    boolean isPurging;
    boolean isClosedByPurge;

    /** The sides that operators' mass cancels have covered during the purge in progress. */
    final Set<Side> purgedSides = EnumSet.noneOf(Side.class);

    ListingState listing = ListingState.LISTED;
    long openingAuction;

    /** What the end of a general halt restores, and for how long; null unless the instrument is part of one. */
    InstrumentStatus statusAfterHalt;

    long durationAfterHalt;
    boolean keepsStatus;
    long lastPrice;
    long reference;
    long sequence;

    ModelInstrument(
            final long id, final String symbol, final int base, final int quote, final long tick, final long lot) {
        this.id = id;
        this.symbol = symbol;
        this.base = base;
        this.quote = quote;
        this.tick = tick;
        this.lot = lot;
    }

    boolean isTrading() {
        return status == InstrumentStatus.OPEN || status == InstrumentStatus.POST_ONLY;
    }
}
