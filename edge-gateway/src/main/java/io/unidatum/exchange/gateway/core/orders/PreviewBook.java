package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.book.BookOrder;
import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.MatchListener;
import io.unidatum.exchange.book.MatchingBook;
import io.unidatum.exchange.book.Placement;
import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * A copy of one side of an order book for previews, matched by the engine's rules. It includes only the displayed
 * quantity of other firms' icebergs, so that previews cannot reveal hidden liquidity. Prices are in ticks and
 * quantities in lots.
 */
final class PreviewBook implements MatchListener<BookOrder> {
    /** Bounds the cost of a preview. Resting orders beyond this number are ignored. */
    private static final int MAX_ORDERS = 10_000;

    private final MatchingBook<BookOrder> book = new MatchingBook<>(this);
    private final Map<Long, Long> tradedByOwner = new HashMap<>();
    private final Map<BookOrder, Long> holders = new IdentityHashMap<>();
    private final ExchangeView view;
    private final InstrumentView instrument;
    private final BookSide side;
    private final long firm;
    private final long worstPrice;
    private final long wantedLots;
    private long offeredLots;
    private int orders;
    private boolean hasOwn;
    private long filledLots;
    private BigInteger notional = BigInteger.ZERO;

    /** Copies the opposite side of the book, up to the order's worst price or until it offers enough lots. */
    PreviewBook(
            final ExchangeView view,
            final InstrumentView instrument,
            final Side taker,
            final long firm,
            final long worstPrice,
            final long wantedLots) {
        this.view = view;
        this.instrument = instrument;
        this.side = taker == Side.BUY ? BookSide.BUY : BookSide.SELL;
        this.firm = firm;
        this.worstPrice = worstPrice;
        this.wantedLots = wantedLots;
        instrument.resting().visit(taker == Side.BUY ? Side.SELL : Side.BUY, this::add);
    }

    /**
     * Simulates the immediate fills of an order.
     *
     * @param selfTrade the self-trade prevention mode.
     * @param isWhole true for fill or kill.
     */
    PreviewFill match(final long lots, final SelfTradePrevention selfTrade, final boolean isWhole) {
        final long wantedTicks = worstPrice / instrument.tickSize();
        final long worstTicks = withinCollar(wantedTicks);
        final BookOrder taker = new BookOrder();
        taker.open(side, worstTicks, lots, firm);
        taker.prevention(prevention(selfTrade));
        if (isWhole
                && !book.canFill(taker, worstTicks, ProtocolLimits.MAX_ORDERS_SEARCHED)
                && (hasOwn || !book.offersUnguarded(taker, worstTicks, ProtocolLimits.MAX_ORDERS_SEARCHED))) {
            return PreviewFill.none(lots * instrument.lotSize(), true);
        }
        final Placement placement = book.match(taker, worstTicks);
        final boolean isStopped = placement != Placement.FILLED && worstTicks != wantedTicks && reaches(wantedTicks);
        return new PreviewFill(
                filledLots * instrument.lotSize(),
                notional,
                taker.leaves() * instrument.lotSize(),
                placement == Placement.SELF_TRADE,
                isStopped);
    }

    /** Clamps the worst price to the collar at which trading halts. */
    private long withinCollar(final long worstTicks) {
        final long last = instrument.lastPrice();
        final PriceLevel best = book.best(side.opposite());
        if (instrument.collar() == 0 || last == 0 || best == null) {
            return worstTicks;
        }
        final long width = OrderPreview.share(BigInteger.valueOf(last), instrument.collar())
                .longValue();
        final long highest = (last + width) / instrument.tickSize();
        final long lowest = -Math.floorDiv(width - last, instrument.tickSize());
        // The collar is symmetric: a best price that is too favourable also stops matching.
        if (side == BookSide.BUY) {
            return Math.min(worstTicks, best.price() < lowest ? best.price() - 1 : highest);
        }
        return Math.max(worstTicks, best.price() > highest ? best.price() + 1 : lowest);
    }

    private boolean reaches(final long worstTicks) {
        final PriceLevel best = book.best(side.opposite());
        return best != null && (side == BookSide.BUY ? best.price() <= worstTicks : best.price() >= worstTicks);
    }

    @Override
    public void onMatch(final BookOrder maker, final BookOrder taker, final long price, final long quantity) {
        filledLots += quantity;
        notional = notional.add(PreviewFill.value(price * instrument.tickSize(), quantity * instrument.lotSize()));
        tradedByOwner.merge(maker.owner(), quantity, Long::sum);
    }

    /** Limits a reduce-only order to its owner's remaining position. */
    @Override
    public long allowed(final BookOrder maker) {
        final var held = view.account(holders.get(maker)).position(instrument.instrumentId());
        final long position = held == null ? 0 : held.position().quantity();
        final long open = Math.max(0, maker.side() == BookSide.BUY ? -position : position) / instrument.lotSize();
        return Math.max(0, open - tradedByOwner.getOrDefault(maker.owner(), 0L));
    }

    private boolean add(final OrderView resting) {
        if (side == BookSide.BUY ? resting.price() > worstPrice : resting.price() < worstPrice) {
            return false;
        }
        final BookOrder maker = new BookOrder();
        final boolean isOwn = view.account(resting.account()).master().account() == firm;
        final long displayed = resting.displayed() / instrument.lotSize();
        maker.open(
                side.opposite(),
                resting.price() / instrument.tickSize(),
                isOwn ? resting.leaves() / instrument.lotSize() : displayed,
                isOwn ? firm : resting.account());
        holders.put(maker, resting.account());
        maker.guarded(resting.reduceOnly());
        book.rest(maker);
        hasOwn |= isOwn;
        offeredLots += isOwn || resting.reduceOnly() ? 0 : displayed;
        return offeredLots < wantedLots && ++orders < MAX_ORDERS;
    }

    private static Prevention prevention(final SelfTradePrevention value) {
        return switch (value) {
            case CANCEL_OLDEST -> Prevention.CANCEL_OLDEST;
            case CANCEL_BOTH -> Prevention.CANCEL_BOTH;
            case DECREMENT_AND_CANCEL -> Prevention.DECREMENT_AND_CANCEL;
            default -> Prevention.CANCEL_NEWEST;
        };
    }
}
