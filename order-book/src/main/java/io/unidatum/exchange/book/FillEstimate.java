package io.unidatum.exchange.book;

import java.util.Arrays;
import org.agrona.collections.Long2LongHashMap;

/** Computes how much of an order would fill by simulating the match, without modifying the book. */
final class FillEstimate<T extends BookOrder> {
    private static final int INITIAL_CAPACITY = 64;

    /**
     * Scratch collections that grow beyond this many entries are released after use. Otherwise every book would retain
     * its peak memory usage.
     */
    private static final int MAX_RETAINED = 1024;

    private final MatchListener<T> listener;
    /** Simulated fill quantity by position. Used only if the side has guarded orders. */
    private Long2LongHashMap plannedByPosition = new Long2LongHashMap(0);

    /** Orders at the current level that would be refilled; {@code planned} holds their simulated fills so far. */
    private BookOrder[] refilled = new BookOrder[INITIAL_CAPACITY];

    private long[] planned = new long[INITIAL_CAPACITY];

    private boolean tracksPositions;

    FillEstimate(final MatchListener<T> listener) {
        this.listener = listener;
    }

    long fillable(final T taker, final PriceLadder<T> makers, final long worstPrice, final long wanted) {
        if (makers.hasGuarded()) {
            return simulate(taker, makers, worstPrice, wanted, Long.MAX_VALUE);
        }
        long left = wanted;
        for (boolean any = makers.toBest(); any && mayTrade(makers, worstPrice); any = makers.toWorse()) {
            long own = 0;
            if (taker.owner != 0) {
                long beforeOwn = 0;
                for (T maker = makers.levelFirst(); maker != null; maker = makers.behind(maker)) {
                    if (maker.owner != taker.owner) {
                        beforeOwn += maker.visible();
                        if (beforeOwn >= left) {
                            return wanted;
                        }
                    } else if (taker.prevention() == Prevention.CANCEL_OLDEST) {
                        own += maker.leaves;
                    } else {
                        // Icebergs are refilled behind the resting order of the taker's owner, where matching stops.
                        // Their hidden quantity therefore cannot be filled.
                        return wanted - left + beforeOwn;
                    }
                }
            }
            final long quantity = makers.levelTotal() - own;
            if (quantity >= left) {
                return wanted;
            }
            left -= quantity;
        }
        return wanted - left;
    }

    boolean canFill(final T taker, final PriceLadder<T> makers, final long worstPrice, final long maxSteps) {
        if (!levelsHold(makers, worstPrice, taker.leaves, maxSteps, false)) {
            return false;
        }
        final long fillable = maxSteps == Long.MAX_VALUE
                ? fillable(taker, makers, worstPrice, taker.leaves)
                : simulate(taker, makers, worstPrice, taker.leaves, maxSteps);
        return fillable == taker.leaves;
    }

    boolean offersUnguarded(final T taker, final PriceLadder<T> makers, final long worstPrice, final long maxLevels) {
        return !makers.hasGuarded() && levelsHold(makers, worstPrice, taker.leaves, maxLevels, true);
    }

    /**
     * Whether the first levels within a price hold a quantity. This settles most failures without reading an order.
     *
     * @param countsLevels whether a step is a level, instead of an order.
     */
    private boolean levelsHold(
            final PriceLadder<T> makers,
            final long worstPrice,
            final long wanted,
            final long maxSteps,
            final boolean countsLevels) {
        if (makers.quantity() < wanted) {
            return false;
        }
        long left = wanted;
        long steps = 0;
        for (boolean any = makers.toBest(); any && mayTrade(makers, worstPrice); any = makers.toWorse()) {
            left -= makers.levelTotal();
            steps += countsLevels ? 1 : makers.levelOrders();
            if (left <= 0 || steps >= maxSteps) {
                break;
            }
        }
        return left <= 0;
    }

    private long simulate(
            final T taker, final PriceLadder<T> makers, final long worstPrice, final long wanted, final long maxSteps) {
        tracksPositions = makers.hasGuarded();
        if (tracksPositions) {
            plannedByPosition.clear();
        }
        final long fillable = inRounds(taker, makers, worstPrice, wanted, maxSteps);
        releaseExcess();
        return fillable;
    }

    /**
     * Simulates each level in rounds: first the visible quantity of every order, then successive iceberg refills. The
     * sequence matters because a guarded order's allowance depends on its owner's earlier fills. Runs in time linear in
     * the number of orders and refills, each of which is a step.
     */
    private long inRounds(
            final T taker, final PriceLadder<T> makers, final long worstPrice, final long wanted, final long maxSteps) {
        long steps = 0;
        long left = wanted;
        for (boolean any = makers.toBest(); any && mayTrade(makers, worstPrice); any = makers.toWorse()) {
            int count = 0;
            for (T maker = makers.levelFirst(); maker != null; maker = makers.behind(maker)) {
                if (steps++ == maxSteps) {
                    return wanted - left;
                }
                if (maker.owner == taker.owner && taker.owner != 0) {
                    if (taker.prevention() != Prevention.CANCEL_OLDEST) {
                        return wanted - left;
                    }
                    continue;
                }
                final long open = open(maker, 0);
                final long quantity = plan(maker, Math.min(Math.min(open, maker.visible()), left));
                left -= quantity;
                if (left == 0) {
                    return wanted;
                }
                if (open > quantity) {
                    reserve(count + 1);
                    refilled[count] = maker;
                    planned[count++] = quantity;
                }
            }
            while (count != 0) {
                int kept = 0;
                for (int i = 0; i < count; i++) {
                    if (steps++ == maxSteps) {
                        return wanted - left;
                    }
                    final BookOrder maker = refilled[i];
                    final long open = open(maker, planned[i]);
                    final long quantity = plan(maker, Math.min(Math.min(open, maker.display), left));
                    left -= quantity;
                    if (left == 0) {
                        return wanted;
                    }
                    if (open > quantity) {
                        refilled[kept] = maker;
                        planned[kept++] = planned[i] + quantity;
                    }
                }
                count = kept;
            }
        }
        return wanted - left;
    }

    /** Returns the quantity that an order may still trade after the fills simulated so far. */
    @SuppressWarnings("unchecked")
    private long open(final BookOrder order, final long alreadyPlanned) {
        final long open = order.leaves - alreadyPlanned;
        if (!order.guarded || open == 0) {
            return open;
        }
        final long position = listener.positionKey((T) order);
        final long ahead = position == 0 ? alreadyPlanned : plannedByPosition.get(position);
        return Math.max(0, Math.min(open, listener.allowed((T) order) - ahead));
    }

    /** Records a simulated fill and returns its quantity. */
    @SuppressWarnings("unchecked")
    private long plan(final BookOrder order, final long quantity) {
        final long position = tracksPositions ? listener.positionKey((T) order) : 0;
        if (position != 0 && quantity != 0) {
            plannedByPosition.put(position, plannedByPosition.get(position) + quantity);
        }
        return quantity;
    }

    private void reserve(final int count) {
        if (count > planned.length) {
            planned = Arrays.copyOf(planned, planned.length * 2);
            refilled = Arrays.copyOf(refilled, planned.length);
        }
    }

    private void releaseExcess() {
        if (planned.length > MAX_RETAINED) {
            planned = new long[MAX_RETAINED];
            refilled = new BookOrder[MAX_RETAINED];
        }
        if (plannedByPosition.size() > MAX_RETAINED) {
            plannedByPosition = new Long2LongHashMap(0);
        }
    }

    private boolean mayTrade(final PriceLadder<T> makers, final long worstPrice) {
        return makers.reaches(makers.levelPrice(), worstPrice);
    }
}
