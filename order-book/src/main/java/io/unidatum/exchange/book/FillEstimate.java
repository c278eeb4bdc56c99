package io.unidatum.exchange.book;

import static io.unidatum.exchange.book.IndexedOrders.NONE;

import java.util.Arrays;
import org.agrona.collections.Long2LongHashMap;

/** Computes how much of an order would fill by simulating the match, without modifying the book. */
final class FillEstimate {
    private static final int INITIAL_CAPACITY = 64;

    /**
     * Scratch collections that grow beyond this many entries are released after use. Otherwise every book would retain
     * its peak memory usage.
     */
    private static final int MAX_RETAINED = 1024;

    private final IndexedOrders orders;
    private final IndexedListener listener;
    /** Simulated fill quantity by position. Used only if the side has guarded orders. */
    private Long2LongHashMap plannedByPosition = new Long2LongHashMap(0);

    /** Orders at the current level that would be refilled; {@code planned} holds their simulated fills so far. */
    private int[] refilled = new int[INITIAL_CAPACITY];

    private long[] planned = new long[INITIAL_CAPACITY];

    private boolean tracksPositions;

    FillEstimate(final IndexedOrders orders, final IndexedListener listener) {
        this.orders = orders;
        this.listener = listener;
    }

    long fillable(final int taker, final PriceLadder makers, final long worstPrice, final long wanted) {
        if (makers.hasGuarded()) {
            return simulate(taker, makers, worstPrice, wanted, Long.MAX_VALUE);
        }
        long left = wanted;
        for (boolean any = makers.toBest(); any && mayTrade(makers, worstPrice); any = makers.toWorse()) {
            long own = 0;
            if (orders.owner(taker) != 0) {
                long beforeOwn = 0;
                for (int maker = makers.levelFirst(); maker != NONE; maker = orders.next(maker)) {
                    if (orders.owner(maker) != orders.owner(taker)) {
                        beforeOwn += orders.visible(maker);
                        if (beforeOwn >= left) {
                            return wanted;
                        }
                    } else if (orders.prevention(taker) == Prevention.CANCEL_OLDEST) {
                        own += orders.leaves(maker);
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

    boolean canFill(final int taker, final PriceLadder makers, final long worstPrice, final long maxSteps) {
        if (!levelsHold(makers, worstPrice, orders.leaves(taker), maxSteps, false)) {
            return false;
        }
        final long fillable = maxSteps == Long.MAX_VALUE
                ? fillable(taker, makers, worstPrice, orders.leaves(taker))
                : simulate(taker, makers, worstPrice, orders.leaves(taker), maxSteps);
        return fillable == orders.leaves(taker);
    }

    boolean offersUnguarded(final int taker, final PriceLadder makers, final long worstPrice, final long maxLevels) {
        return !makers.hasGuarded() && levelsHold(makers, worstPrice, orders.leaves(taker), maxLevels, true);
    }

    /**
     * Whether the first levels within a price hold a quantity. This settles most failures without reading an order.
     *
     * @param countsLevels whether a step is a level, instead of an order.
     */
    private boolean levelsHold(
            final PriceLadder makers,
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
            final int taker, final PriceLadder makers, final long worstPrice, final long wanted, final long maxSteps) {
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
            final int taker, final PriceLadder makers, final long worstPrice, final long wanted, final long maxSteps) {
        long steps = 0;
        long left = wanted;
        for (boolean any = makers.toBest(); any && mayTrade(makers, worstPrice); any = makers.toWorse()) {
            int count = 0;
            for (int maker = makers.levelFirst(); maker != NONE; maker = orders.next(maker)) {
                if (steps++ == maxSteps) {
                    return wanted - left;
                }
                if (orders.owner(maker) == orders.owner(taker) && orders.owner(taker) != 0) {
                    if (orders.prevention(taker) != Prevention.CANCEL_OLDEST) {
                        return wanted - left;
                    }
                    continue;
                }
                final long open = open(maker, 0);
                final long quantity = plan(maker, Math.min(Math.min(open, orders.visible(maker)), left));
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
                    final int maker = refilled[i];
                    final long open = open(maker, planned[i]);
                    final long quantity = plan(maker, Math.min(Math.min(open, orders.display(maker)), left));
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
    private long open(final int order, final long alreadyPlanned) {
        final long open = orders.leaves(order) - alreadyPlanned;
        if (!orders.isGuarded(order) || open == 0) {
            return open;
        }
        final long position = listener.positionKey(order);
        final long ahead = position == 0 ? alreadyPlanned : plannedByPosition.get(position);
        return Math.max(0, Math.min(open, listener.allowed(order) - ahead));
    }

    /** Records a simulated fill and returns its quantity. */
    private long plan(final int order, final long quantity) {
        final long position = tracksPositions ? listener.positionKey(order) : 0;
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
            refilled = new int[MAX_RETAINED];
        }
        if (plannedByPosition.size() > MAX_RETAINED) {
            plannedByPosition = new Long2LongHashMap(0);
        }
    }

    private boolean mayTrade(final PriceLadder makers, final long worstPrice) {
        return makers.reaches(makers.levelPrice(), worstPrice);
    }
}
