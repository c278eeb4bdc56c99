package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.events.MarketEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Deadlines;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Changes an instrument's status on an operator's command, on a collar breach, or when a timed status expires.
 *
 * <p>While a purge or a lack of disk space makes an instrument refuse orders, it is published as cancel-only, which all
 * clients know. Its own status is kept, and may change meanwhile.
 */
public final class MarketStatus {
    static final FixedText HALT_IS_OVER = FixedText.of("halt is over");

    private static final FixedText BY_COLLAR = FixedText.of("price collar");

    private static final FixedText AUCTION_IS_OVER = FixedText.of("auction is over");
    private static final FixedText IS_PURGING = FixedText.of("orders are being cancelled");
    private static final FixedText IS_SUSPENDED = FixedText.of("order entry is suspended");
    private static final FixedText ACCEPTS_ORDERS = FixedText.of("orders are accepted again");

    private final ExchangeState state;
    private final MarketEvents events;
    private final CallAuction auction;
    private final MarketResumption resumption;

    public MarketStatus(
            final ExchangeState state,
            final MarketEvents events,
            final CallAuction auction,
            final MarketResumption resumption) {
        this.state = state;
        this.events = events;
        this.auction = auction;
        this.resumption = resumption;
    }

    /** Checks whether an instrument may change to a status. Has no side effects. */
    public static RejectReason check(final Instrument instrument, final InstrumentStatus status) {
        final boolean matches = trades(status) && instrument.status() != InstrumentStatus.AUCTION;
        return matches && instrument.book.isCrossed() ? RejectReason.BOOK_CROSSED : RejectReason.NONE;
    }

    /** Applies a requested status change that has passed {@link #check}. */
    public void set(
            final Instrument instrument, final InstrumentStatus status, final long durationNs, final FixedText reason) {
        change(instrument, status, durationNs, reason, true);
    }

    /** Publishes the status of each instrument that has begun or ceased to refuse orders. */
    public void publishAll() {
        state.instruments.sorted().forEach(this::publish);
    }

    void publish(final Instrument instrument) {
        final InstrumentStatus status = statusToPublish(instrument);
        if (status == instrument.publishedStatus()) {
            return;
        }
        instrument.publishedStatus(status);
        final FixedText refusal = instrument.isClosedByPurge() ? IS_PURGING : IS_SUSPENDED;
        events.statusChanged(
                instrument,
                state.deadlines.instruments.time(instrument),
                status == instrument.status() ? ACCEPTS_ORDERS : refusal,
                false);
    }

    /** Halts an instrument in which an order would have traded beyond the collar. */
    void haltByCollar(final Instrument instrument) {
        change(instrument, InstrumentStatus.HALTED, instrument.haltDurationNs(), BY_COLLAR, false);
    }

    /** Ends an expired status. A halt is followed by an auction if one is needed, and then by continuous trading. */
    public void onDue(final Instrument instrument) {
        if (instrument.isClosedByPurge()) {
            // Reopening could uncross the book, and so trade the orders that are still to be cancelled.
            apply(instrument, instrument.status(), EngineLimits.STATUS_EXTENSION_NS, IS_PURGING, false);
            return;
        }
        final boolean wasHalted = instrument.status() == InstrumentStatus.HALTED;
        if (wasHalted && (instrument.auctionDurationNs() != 0 || instrument.book.isCrossed())) {
            change(instrument, InstrumentStatus.AUCTION, instrument.auctionDurationNs(), HALT_IS_OVER, false);
            if (instrument.auctionDurationNs() != 0) {
                return;
            }
        }
        final boolean endsHalt = instrument.status() == InstrumentStatus.HALTED;
        change(instrument, InstrumentStatus.OPEN, 0, endsHalt ? HALT_IS_OVER : AUCTION_IS_OVER, false);
    }

    /** Gives an instrument a new status, which also takes it out of a general halt. */
    void change(
            final Instrument instrument,
            final InstrumentStatus status,
            final long durationNs,
            final FixedText reason,
            final boolean byCommand) {
        instrument.lifecycle.forgetGeneralHalt();
        apply(instrument, status, durationNs, reason, byCommand);
    }

    private void apply(
            final Instrument instrument,
            final InstrumentStatus status,
            final long durationNs,
            final FixedText reason,
            final boolean byCommand) {
        if (status == InstrumentStatus.OPEN
                && instrument.status() != InstrumentStatus.AUCTION
                && instrument.triggers.isInterrupted()) {
            // Reopen through an auction, which resets the collar's reference price. Otherwise the order that breached
            // the collar would halt the instrument again.
            change(instrument, InstrumentStatus.AUCTION, 0, reason, byCommand);
        }
        final boolean uncrosses = instrument.status() == InstrumentStatus.AUCTION && trades(status);
        final boolean hasTraded = uncrosses && auction.uncross(instrument);
        if (state.showsTriggeredOrdersInAuctions() && !uncrosses && trades(status) && !trades(instrument.status())) {
            auction.abandon(instrument);
        }
        final long until = durationNs == 0 ? Deadlines.NEVER : state.time() + durationNs;
        instrument.status(status);
        instrument.publishedStatus(statusToPublish(instrument));
        if (durationNs == 0) {
            state.deadlines.instruments.remove(instrument);
        } else {
            state.deadlines.instruments.set(instrument, until);
        }
        events.statusChanged(instrument, until, reason, byCommand);
        if (hasTraded) {
            resumption.onAuctionTraded(instrument, auction.lowest(), auction.highest());
        }
        if (trades(status) || status == InstrumentStatus.AUCTION && state.showsTriggeredOrdersInAuctions()) {
            resumption.onResumed(instrument);
        }
    }

    private InstrumentStatus statusToPublish(final Instrument instrument) {
        final boolean refusesOrders = instrument.isClosedByPurge() || state.retention.isOrderEntrySuspended();
        return refusesOrders && instrument.status() != InstrumentStatus.HALTED && state.publishesRefusalOfOrders()
                ? InstrumentStatus.CANCEL_ONLY
                : instrument.status();
    }

    /** Whether orders are matched in a status. */
    public static boolean trades(final InstrumentStatus status) {
        return status == InstrumentStatus.OPEN || status == InstrumentStatus.POST_ONLY;
    }
}
