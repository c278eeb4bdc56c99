package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.protocol.EventListener;
import io.unidatum.exchange.protocol.EventReader;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TradeKind;
import io.unidatum.exchange.sbe.event.AuctionUncrossedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentCreatedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentRulesChangedDecoder;
import io.unidatum.exchange.sbe.event.InstrumentStatusChangedDecoder;
import io.unidatum.exchange.sbe.event.OrderAmendedDecoder;
import io.unidatum.exchange.sbe.event.OrderCancelledDecoder;
import io.unidatum.exchange.sbe.event.OrderReducedDecoder;
import io.unidatum.exchange.sbe.event.OrderRefilledDecoder;
import io.unidatum.exchange.sbe.event.OrderRestedDecoder;
import io.unidatum.exchange.sbe.event.TradeDecoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Maintains all markets from journal events. Books and trades may be restored to different sequences, so each skips the
 * events that it already includes. Not thread safe.
 */
final class Markets implements EventListener {
    /** Number of changes that forces a flush at the end of a frame, even mid-command, to bound the message size. */
    private static final int MAX_CHANGES = 1_000;

    /**
     * Resting orders by id. Needed because auction trades carry neither an order's price nor its displayed quantity.
     */
    private final Long2ObjectHashMap<RestingOrder> orders = new Long2ObjectHashMap<>();

    private final Long2ObjectHashMap<Market> byId = new Long2ObjectHashMap<>();
    private final List<Market> inOrder = new ArrayList<>();
    private final List<Market> touched = new ArrayList<>();
    private final Map<String, SavedTrades.SavedMarket> savedBySymbol = new HashMap<>();
    private final MarketListener listener;
    private final EventReader reader = new EventReader();
    private long sequence;
    private long time;
    private long booksKnownTo;
    private long tradesKnownTo;
    private int changes;
    private long revision;

    Markets(final MarketListener listener) {
        this.listener = listener;
    }

    /** Every market, by instrument id. */
    List<Market> all() {
        return inOrder;
    }

    /** A number that increases whenever a market is added or has a book event. */
    long revision() {
        return revision;
    }

    /** Returns a market. Throws if neither the state image nor the journal has created it. */
    Market market(final long instrumentId) {
        final Market market = byId.get(instrumentId);
        if (market == null) {
            throw new IllegalStateException("the journal names an instrument that it never created: " + instrumentId);
        }
        return market;
    }

    Market add(final long instrumentId, final String symbol) {
        final Market market = new Market(instrumentId, symbol);
        byId.put(instrumentId, market);
        inOrder.add(market);
        revision++;
        inOrder.sort(Comparator.comparingLong(Market::instrumentId));
        restoreTradesOf(market);
        return market;
    }

    /**
     * Restores saved trades. For a market newer than the state image, this is deferred until the journal creates it.
     */
    void restoreTrades(final SavedTrades saved) {
        tradesKnownTo = saved.point().sequence();
        savedBySymbol.putAll(saved.markets());
        inOrder.forEach(this::restoreTradesOf);
    }

    private void restoreTradesOf(final Market market) {
        final SavedTrades.SavedMarket saved = savedBySymbol.remove(market.symbol());
        if (saved != null) {
            saved.minutes().forEach(market.window()::restore);
            for (int i = saved.trades().size() - 1; i >= 0; i--) {
                market.keepTrade(saved.trades().get(i));
            }
        }
    }

    /** Adds an order from a state image to its book. */
    void restore(final long instrumentId, final Side side, final long orderId, final long price, final long displayed) {
        final Market market = market(instrumentId);
        checkNew(orderId, price, displayed);
        market.side(side).change(price, displayed, 1);
        orders.put(orderId, market.orders(side).add(market.nextRestoredId(), price, displayed));
    }

    /** Records that the books already include all events up to a sequence. */
    void booksKnownTo(final long sequence) {
        booksKnownTo = sequence;
    }

    /** The sequence to which the books were restored. */
    long booksKnownTo() {
        return booksKnownTo;
    }

    /** Records that the trades and windows already include all events up to a sequence. */
    void tradesKnownTo(final long sequence) {
        tradesKnownTo = sequence;
    }

    /** Applies an event of the journal. */
    void onEvent(
            final long sequence,
            final long time,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int blockLength,
            final int version) {
        if (sequence > booksKnownTo || templateId == TradeDecoder.TEMPLATE_ID) {
            this.sequence = sequence;
            this.time = time;
            reader.read(templateId, buffer, offset, blockLength, version, this);
        }
    }

    @Override
    public void onOrderRested(final OrderRestedDecoder orderRested) {
        final Market market = begin(orderRested.instrumentId(), orderRested.instrumentSequence(), time);
        join(market, orderRested.side(), orderRested.orderId(), orderRested.price(), orderRested.quantity());
    }

    @Override
    public void onOrderRefilled(final OrderRefilledDecoder orderRefilled) {
        final Market market = begin(orderRefilled.instrumentId(), orderRefilled.instrumentSequence(), time);
        join(market, orderRefilled.side(), orderRefilled.orderId(), orderRefilled.price(), orderRefilled.quantity());
    }

    @Override
    public void onInstrumentStatusChanged(final InstrumentStatusChangedDecoder statusChanged) {
        final long until = statusChanged.until();
        begin(statusChanged.instrumentId(), statusChanged.instrumentSequence(), time)
                .status(statusChanged.status(), until == InstrumentStatusChangedDecoder.untilNullValue() ? 0 : until);
    }

    @Override
    public void onAuctionUncrossed(final AuctionUncrossedDecoder uncrossed) {
        begin(uncrossed.instrumentId(), uncrossed.instrumentSequence(), time);
    }

    @Override
    public void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder rulesChanged) {
        begin(rulesChanged.instrumentId(), rulesChanged.instrumentSequence(), time);
    }

    @Override
    public void onInstrumentCreated(final InstrumentCreatedDecoder instrumentCreated) {
        add(instrumentCreated.instrumentId(), instrumentCreated.symbol());
    }

    /** Flushes the command's changes to the listener. */
    void onCommandEnd() {
        changes = 0;
        flush();
    }

    /** Flushes the changes of an unfinished command if there are too many. */
    void onFrameEnd() {
        if (changes >= MAX_CHANGES) {
            onCommandEnd();
        }
    }

    /** Offers unflushed changes to the listener. Returns true if it consumed them all. */
    boolean flush() {
        int kept = 0;
        for (int i = 0; i < touched.size(); i++) {
            final Market market = touched.get(i);
            if (listener.onBookChange(market)) {
                market.flush();
            } else {
                touched.set(kept, market);
                kept++;
            }
        }
        touched.subList(kept, touched.size()).clear();
        return kept == 0;
    }

    @Override
    public void onTrade(final TradeDecoder trade) {
        final long price = trade.price();
        final long quantity = trade.quantity();
        final TradeKind kind = trade.kind() == TradeKind.AUCTION ? TradeKind.AUCTION : TradeKind.CONTINUOUS;
        if (sequence > booksKnownTo) {
            final Market market = begin(trade.instrumentId(), trade.instrumentSequence(), time);
            final Side takerSide = trade.takerSide();
            final Side makerSide = takerSide == Side.BUY ? Side.SELL : Side.BUY;
            if (kind == TradeKind.AUCTION) {
                takeUpTo(market, makerSide, trade.makerOrderId(), quantity);
                takeUpTo(market, takerSide, trade.takerOrderId(), quantity);
            } else {
                take(market, makerSide, trade.makerOrderId(), quantity);
            }
        }
        if (sequence > tradesKnownTo) {
            final Market market = market(trade.instrumentId());
            final LastTrade last = new LastTrade(
                    trade.instrumentSequence(), trade.tradeId(), price, quantity, trade.takerSide(), time, kind);
            // The market may already contain this trade. Redis is read and rewritten a few markets at a time, so some
            // markets may have been saved at a later sequence than the one from which the replay started.
            if (last.instrumentSequence() > market.lastTradeSequence()) {
                market.addTrade(last, trade.notional());
            }
            listener.onTrade(market, last);
        }
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder orderCancelled) {
        if (orderCancelled.instrumentSequence() == 0) {
            return;
        }
        final Market market = begin(orderCancelled.instrumentId(), orderCancelled.instrumentSequence(), time);
        final long displayed = orderCancelled.displayedQuantity();
        take(
                market,
                orderCancelled.side(),
                orderCancelled.orderId(),
                displayed == OrderCancelledDecoder.displayedQuantityNullValue()
                        ? orderCancelled.cancelledQuantity()
                        : displayed);
    }

    @Override
    public void onOrderReduced(final OrderReducedDecoder orderReduced) {
        if (orderReduced.instrumentSequence() != 0) {
            final Market market = begin(orderReduced.instrumentId(), orderReduced.instrumentSequence(), time);
            take(market, orderReduced.side(), orderReduced.orderId(), orderReduced.displayedQuantity());
        }
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder orderAmended) {
        if (orderAmended.instrumentSequence() == 0) {
            // The order is waiting for its trigger and is not in the book.
            return;
        }
        final Market market = begin(orderAmended.instrumentId(), orderAmended.instrumentSequence(), time);
        final long oldDisplayed = orderAmended.oldDisplayed();
        final long newDisplayed = orderAmended.newDisplayed();
        final long before =
                oldDisplayed == OrderAmendedDecoder.oldDisplayedNullValue() ? orderAmended.oldLeaves() : oldDisplayed;
        final long after =
                newDisplayed == OrderAmendedDecoder.newDisplayedNullValue() ? orderAmended.newLeaves() : newDisplayed;
        final boolean stays = orderAmended.priorityKept() == BooleanType.TRUE;
        take(market, orderAmended.side(), orderAmended.orderId(), stays ? before - after : before);
    }

    private Market begin(final long instrumentId, final long instrumentSequence, final long time) {
        final Market market = market(instrumentId);
        if (!market.isTouched()) {
            touched.add(market);
        }
        market.onBookEvent(instrumentSequence, time);
        revision++;
        return market;
    }

    private void join(
            final Market market, final Side side, final long orderId, final long price, final long displayed) {
        checkNew(orderId, price, displayed);
        market.changeLevel(side, price, displayed, 1);
        orders.put(orderId, market.orders(side).add(market.sequence(), price, displayed));
        changes++;
    }

    private void checkNew(final long orderId, final long price, final long displayed) {
        if (price <= 0 || displayed <= 0 || orders.containsKey(orderId)) {
            throw new IllegalStateException("the journal's events do not fit the book: order " + orderId
                    + " is added twice, or with no quantity");
        }
    }

    /** Reduces an order's displayed quantity, and removes the order from its level when that reaches 0. */
    private void take(final Market market, final Side side, final long orderId, final long quantity) {
        final RestingOrder order = orders.get(orderId);
        final long displayed = order == null ? 0 : order.quantity;
        if (displayed == 0 || quantity < 0 || quantity > displayed) {
            throw new IllegalStateException("the journal's events do not fit the book of " + market.symbol()
                    + ": order " + orderId + " displays " + displayed + " and loses " + quantity);
        }
        market.changeLevel(side, order.price, -quantity, quantity == displayed ? -1 : 0);
        market.orders(side).take(order, quantity);
        if (quantity == displayed) {
            orders.remove(orderId);
        }
        changes++;
    }

    /** Applies an auction fill. Any excess over the displayed quantity came from the hidden part. */
    private void takeUpTo(final Market market, final Side side, final long orderId, final long quantity) {
        final RestingOrder order = orders.get(orderId);
        take(market, side, orderId, order == null ? quantity : Math.min(quantity, order.quantity));
    }
}
