package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.ProgressCounter;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Expiries;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.Purge;
import io.unidatum.exchange.engine.state.trading.Purges;
import io.unidatum.exchange.sbe.common.CancelReason;
import java.util.Arrays;

/**
 * Cancels the sets of orders that no firm's limit bounds: those that expire together, those of an operator's mass
 * cancel for all accounts, and those of a delisted market. From encoding version 11 on, a large set is left to a
 * {@link Purge} in each of its instruments, so that no log entry holds up the other instruments for long.
 */
public final class BulkCancellation {
    private final ExchangeState state;
    private final OrderRecords orders;
    private final Purges purges;
    private final OrderExecution execution;
    private final MassCancellation cancellation;
    private final MarketStatus market;

    /** The run of scheduled actions in which orders last expired, and how many did. */
    private long expiryRun;

    private int expiredInRun;

    public BulkCancellation(
            final ExchangeState state,
            final OrderExecution execution,
            final MassCancellation cancellation,
            final MarketStatus market) {
        this.state = state;
        this.orders = state.orders;
        this.purges = state.purges;
        this.execution = execution;
        this.cancellation = cancellation;
        this.market = market;
    }

    /** Cancels an order that has expired, or purges its instrument if too many have already expired in this run. */
    public void expire(final int order) {
        if (expiryRun != state.commandNumber()) {
            expiryRun = state.commandNumber();
            expiredInRun = 0;
        }
        final boolean keepsTrading = state.tradesAroundOverdueOrders();
        expiredInRun++;
        if (keepsTrading ? expiredInRun > purges.sliceSize() : needsPurge(expiredInRun)) {
            purges.begin(orders.instrument(order), !keepsTrading);
        } else {
            execution.cancel(order, CancelReason.EXPIRED, null);
        }
    }

    /**
     * Cancels all accounts' open orders on the given sides, either all at once or all later.
     *
     * @param instrument null for all instruments.
     * @return the number of orders that are left to purges.
     */
    public int cancelForAllAccounts(final Instrument instrument, final OrderSides sides) {
        final int count = cancel(instrument, sides, CancelReason.OPERATOR);
        return needsPurge(count) ? count : 0;
    }

    /** Cancels all orders of an instrument that has been delisted, at once or later, and returns their number. */
    int cancelDelisted(final Instrument instrument) {
        return cancel(instrument, OrderSides.BOTH, CancelReason.DELISTED);
    }

    /**
     * Cancels every open order at once, because a recovery may have lost its end. No market trades yet, so there is no
     * need for a purge.
     *
     * @param afterSlice runs after each slice, so that the journal's readers get commands of a bounded size.
     */
    public void cancelRecovered(final Runnable afterSlice) {
        final CancelReason reason = state.hasRecoveryReason() ? CancelReason.RECOVERY : CancelReason.OPERATOR;
        final ProgressCounter progress = new ProgressCounter(state.onProgress());
        final long[] ids = new SelectedOrderIds(state, order -> {
                    progress.step();
                    return true;
                })
                .sortedIds();
        for (int from = 0; from < ids.length; from += purges.sliceSize()) {
            cancellation.cancel(Arrays.copyOfRange(ids, from, Math.min(ids.length, from + purges.sliceSize())), reason);
            afterSlice.run();
        }
    }

    /** Cancels one slice. A purge that uses up the slice goes last, so that small ones do not wait for its end. */
    public void cancelSlice() {
        int cancelled = 0;
        while (!purges.isEmpty()) {
            final Purge purge = purges.first();
            if (!cancelNext(purge)) {
                purges.endFirst();
                market.publish(purge.instrument);
                execution.cascade().resume(purge.instrument);
            } else if (++cancelled == purges.sliceSize()) {
                purges.endTurn();
                return;
            }
        }
    }

    private int cancel(final Instrument instrument, final OrderSides sides, final CancelReason reason) {
        final ProgressCounter progress = new ProgressCounter(state.onProgress());
        final SelectedOrderIds selection = new SelectedOrderIds(state, order -> {
            progress.step();
            return (instrument == null || orders.instrument(order) == instrument)
                    && sides.contains(orders.isBuy(order));
        });
        if (!needsPurge(selection.size())) {
            cancellation.cancel(selection.sortedIds(), reason);
            return selection.size();
        }
        for (final Instrument each : state.instruments.sorted()) {
            if (selection.hasOrdersIn(each)) {
                cover(purges.begin(each, true), sides, selection);
            }
        }
        return selection.size();
    }

    private boolean needsPurge(final int count) {
        return count > purges.threshold() && state.cancelsInSlices();
    }

    private static void cover(final Purge purge, final OrderSides sides, final SelectedOrderIds selection) {
        if (sides != OrderSides.SELL) {
            purge.cover(true, selection.ids(purge.instrument, true));
        }
        if (sides != OrderSides.BUY) {
            purge.cover(false, selection.ids(purge.instrument, false));
        }
    }

    /** Cancels the next order of a purge, or returns false if none is left. */
    private boolean cancelNext(final Purge purge) {
        final Expiries expiries = purge.instrument.expiries;
        if (expiries.firstTime() <= state.time()) {
            execution.cancel(expiries.first(), CancelReason.EXPIRED, null);
            return true;
        }
        final int order = purge.firstCovered(orders, state.openOrders);
        if (order != NO_ORDER) {
            execution.cancel(
                    order, purge.instrument.lifecycle.isListed() ? CancelReason.OPERATOR : CancelReason.DELISTED, null);
        }
        return order != NO_ORDER;
    }
}
