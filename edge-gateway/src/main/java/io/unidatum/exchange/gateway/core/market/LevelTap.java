package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.client.market.Book;
import io.unidatum.exchange.client.market.PriceLevels;
import io.unidatum.exchange.client.market.TouchedLevels;
import io.unidatum.exchange.sbe.common.Side;

/**
 * Produces the messages that keep a {@link BestLevels} equal to the best levels of one side of a book. Confined to the
 * read model's thread.
 */
final class LevelTap {
    private static final long NOT_CUT = 0;

    private final Side side;
    private final PriceLevels levels;
    private final TouchedLevels touched;

    /** The worst price that the receiver holds, if the book may have further levels. */
    private long cut = NOT_CUT;

    LevelTap(final Book book, final Side side) {
        this.side = side;
        this.levels = book.side(side);
        this.touched = book.touched(side);
    }

    /** Returns the best levels. */
    FeedMessage.Levels snapshot() {
        return after(0, 0);
    }

    /** Returns the levels that have changed since the last flush, and those that have moved up past the old cut. */
    FeedMessage.Levels changes() {
        int known = Math.min(levels.size(), BestLevels.CAPACITY);
        while (known > 0 && isBeyondCut(levels.price(known - 1))) {
            known--;
        }
        final FeedMessage.Levels changes = after(known, touched.size());
        for (int i = 0; i < touched.size(); i++) {
            changes.prices()[i] = touched.price(i);
            changes.quantities()[i] = levels.quantityAt(touched.price(i));
        }
        return changes;
    }

    /** Copies the best levels from a depth on, behind some unused elements, and moves the cut. */
    private FeedMessage.Levels after(final int firstDepth, final int unused) {
        final int depth = Math.min(levels.size(), BestLevels.CAPACITY);
        final int count = unused + depth - firstDepth;
        final FeedMessage.Levels copy = new FeedMessage.Levels(new long[count], new long[count]);
        for (int i = unused; i < count; i++) {
            copy.prices()[i] = levels.price(firstDepth + i - unused);
            copy.quantities()[i] = levels.quantity(firstDepth + i - unused);
        }
        cut = depth == BestLevels.CAPACITY ? levels.price(depth - 1) : NOT_CUT;
        return copy;
    }

    private boolean isBeyondCut(final long price) {
        return cut != NOT_CUT && (side == Side.BUY ? price < cut : price > cut);
    }
}
