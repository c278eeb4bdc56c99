package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.rules.OrderRules;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderKind;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.Quotes;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** The levels of the mass quote being processed, in ticks and lots, and the existing quote that each level reuses. */
final class QuoteLevels {
    private final BookSide[] sides = new BookSide[Quotes.MAX];
    private final long[] ticks = new long[Quotes.MAX];
    private final long[] lots = new long[Quotes.MAX];
    private final int[] kept = new int[Quotes.MAX];

    /** Each level's index in the command, which differs from its own once levels have been removed. */
    private final int[] origins = new int[Quotes.MAX];

    private int size;

    int size() {
        return size;
    }

    BookSide side(final int index) {
        return sides[index];
    }

    boolean has(final BookSide side) {
        for (int i = 0; i < size; i++) {
            if (sides[i] == side) {
                return true;
            }
        }
        return false;
    }

    long ticks(final int index) {
        return ticks[index];
    }

    long lots(final int index) {
        return lots[index];
    }

    /** The existing quote at the level's price; NO_ORDER if there is none. */
    int kept(final int index) {
        return kept[index];
    }

    /** A new order for a level, not yet accepted. */
    int newOrder(final int index, final AccountPosition position, final OrderFactory factory) {
        return factory.create(
                position.account,
                position.instrument,
                sides[index].ordinal(),
                OrderKind.LIMIT_GTC,
                ticks[index],
                lots[index]);
    }

    /** Reads and validates each level, then checks for duplicate or crossed levels. */
    RejectReason read(final MassQuoteDecoder decoder, final Instrument instrument) {
        size = 0;
        final MassQuoteDecoder.QuotesDecoder levels = decoder.quotes();
        final int count = levels.count();
        while (levels.hasNext()) {
            final RejectReason reason = read(levels.next(), instrument);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        return count > Quotes.MAX || hasDuplicates() || areCrossed() ? RejectReason.INVALID_QUOTE : RejectReason.NONE;
    }

    /** Whether any level is below the minimum notional. */
    boolean isAnyTooSmall(final Instrument instrument) {
        for (int i = 0; i < size; i++) {
            if (instrument.isTooSmall(ticks[i], lots[i])) {
                return true;
            }
        }
        return false;
    }

    /** Removes each level whose bit is set. Call this before {@link #match}. */
    void remove(final long bits) {
        int count = 0;
        for (int i = 0; i < size; i++) {
            if ((bits >>> i & 1) == 0) {
                sides[count] = sides[i];
                ticks[count] = ticks[i];
                lots[count] = lots[i];
                origins[count++] = origins[i];
            }
        }
        size = count;
    }

    void clear() {
        size = 0;
    }

    /** Returns a bit for each level of the command that keeps an existing quote. */
    long keptLevels() {
        long bits = 0;
        for (int i = 0; i < size; i++) {
            bits |= kept[i] == NO_ORDER ? 0 : 1L << origins[i];
        }
        return bits;
    }

    /** Pairs each level with the existing quote at the same side and price, if any. */
    void match(final OrderRecords orders, final Quotes present) {
        for (int i = 0; i < size; i++) {
            kept[i] = NO_ORDER;
            for (int j = 0; j < present.size() && kept[i] == NO_ORDER; j++) {
                final int order = present.get(j);
                if (orders.price(order) == ticks[i] && orders.side(order) == sides[i]) {
                    kept[i] = order;
                }
            }
        }
    }

    /** Returns the new open quantity of an existing quote, or 0 if it is to be cancelled. */
    long lotsOf(final int present) {
        for (int i = 0; i < size; i++) {
            if (kept[i] == present) {
                return lots[i];
            }
        }
        return 0;
    }

    private RejectReason read(final MassQuoteDecoder.QuotesDecoder level, final Instrument instrument) {
        final Side side = level.side();
        if (side != Side.BUY && side != Side.SELL) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        RejectReason reason = OrderRules.checkQuantity(instrument, level.quantity());
        if (reason == RejectReason.NONE) {
            reason = OrderRules.checkPrice(instrument, level.price());
        }
        if (reason == RejectReason.NONE && size < Quotes.MAX) {
            sides[size] = side == Side.BUY ? BookSide.BUY : BookSide.SELL;
            ticks[size] = instrument.ticks(level.price());
            lots[size] = instrument.lots(level.quantity());
            origins[size] = size;
            size++;
        }
        return reason;
    }

    private boolean hasDuplicates() {
        for (int i = 1; i < size; i++) {
            for (int j = 0; j < i; j++) {
                if (ticks[i] == ticks[j] && sides[i] == sides[j]) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean areCrossed() {
        long highestBid = 0;
        long lowestAsk = Long.MAX_VALUE;
        for (int i = 0; i < size; i++) {
            if (sides[i] == BookSide.BUY) {
                highestBid = Math.max(highestBid, ticks[i]);
            } else {
                lowestAsk = Math.min(lowestAsk, ticks[i]);
            }
        }
        return highestBid >= lowestAsk;
    }
}
