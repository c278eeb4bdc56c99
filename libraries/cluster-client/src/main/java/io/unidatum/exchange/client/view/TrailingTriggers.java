package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Keeps the triggers of the view's trailing stops current, by following the trades as the state machine does.
 *
 * <p>The state machine moves triggers once per execution, which consists of the consecutive trades of one taker or of
 * one auction. This class therefore collects the range of an execution's prices, and applies it at the end.
 */
final class TrailingTriggers {
    /** Takes the place of the taker's id in an auction, whose trades have different takers. */
    private static final long AUCTION = 0;

    private final Int2ObjectHashMap<Market> markets = new Int2ObjectHashMap<>();

    /** The market of the current execution; null between executions. */
    private Market executing;

    private long takerOrderId;
    private long lowest;
    private long highest;

    private record Market(InstrumentView instrument, TrailingSide buys, TrailingSide sells) {
        Market(final InstrumentView instrument) {
            this(instrument, new TrailingSide(true), new TrailingSide(false));
        }

        TrailingSide sideOf(final OrderView order) {
            return order.side() == Side.BUY ? buys : sells;
        }
    }

    void clear() {
        markets.clear();
        executing = null;
    }

    /** Starts to follow a waiting trailing stop from a peak, which is given as a price. */
    void add(final InstrumentView instrument, final OrderView order, final long peak) {
        endExecution();
        markets.computeIfAbsent(instrument.instrumentId(), id -> new Market(instrument))
                .sideOf(order)
                .add(order, peak);
    }

    /** Stops following an order, if it was followed. */
    void remove(final OrderView order) {
        final Market market = order.orderType() == OrderType.TRAILING_STOP ? markets.get(order.instrumentId()) : null;
        if (market != null) {
            market.sideOf(order).remove(order);
        }
    }

    void onTrade(final TradeDecoder trade) {
        final Market market = markets.get((int) trade.instrumentId());
        final long taker = trade.kind() == TradeKind.AUCTION ? AUCTION : trade.takerOrderId();
        if (market != executing || taker != takerOrderId) {
            endExecution();
            executing = market;
            takerOrderId = taker;
            lowest = Long.MAX_VALUE;
            highest = 0;
        }
        lowest = Math.min(lowest, trade.price());
        highest = Math.max(highest, trade.price());
    }

    /** Applies the current execution, if there is one. */
    void endExecution() {
        if (executing != null) {
            final long tickSize = executing.instrument().tickSize();
            executing.buys().follow(lowest, highest, tickSize);
            executing.sells().follow(lowest, highest, tickSize);
            executing = null;
        }
    }

    /** Must be called while the instrument still has its old tick. */
    void onTickChange(final InstrumentView instrument, final long newTickSize) {
        endExecution();
        final Market market = markets.get(instrument.instrumentId());
        if (market != null) {
            market.buys().onTickChange(instrument.tickSize(), newTickSize);
            market.sells().onTickChange(instrument.tickSize(), newTickSize);
        }
    }
}
