package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Models how the 63 bits of one side of a book are shared out. */
final class ModelSideCapacity {
    private final ModelState state;

    /** The open quantity of each order that took room when the command began. */
    private final Map<ModelOrder, Long> before = new HashMap<>();

    ModelSideCapacity(final ModelState state) {
        this.state = state;
    }

    static boolean isCheapBid(final ModelOrder order) {
        return order.isBuy() && order.price < order.instrument.lastPrice / 2;
    }

    void beginCommand() {
        before.clear();
        takingRoom().forEach(order -> before.put(order, order.leaves));
    }

    /** Checks a command that would add the quantity {@code more} to the present total of an order's side. */
    void check(final ModelOrder order, final BigInteger more, final boolean isCheap) {
        final BigInteger earlier = before.keySet().stream()
                .filter(other -> isOnSideOf(other, order))
                .map(other -> Exact.of(before.get(other)))
                .reduce(BigInteger.ZERO, BigInteger::add);
        final boolean grows = total(order, false).add(more).compareTo(earlier) > 0;
        Rejected.when(!admits(order, more, isCheap, grows), RejectReason.BOOK_SIDE_FULL);
    }

    /** Whether a triggered order that cannot rest may enter the book of an auction. */
    boolean admitsToAuction(final ModelOrder order) {
        return admits(order, Exact.of(order.leaves), isCheapBid(order), true);
    }

    /** Whether the total of an order's side would stay within 63 bits. */
    boolean fits(final ModelOrder order, final BigInteger more) {
        return !Exact.exceeds63Bits(total(order, false).add(more));
    }

    private boolean admits(final ModelOrder order, final BigInteger more, final boolean isCheap, final boolean grows) {
        if (!fits(order, more)) {
            return false;
        }
        final long lot = order.instrument.lot;
        final long capacity = Long.MAX_VALUE / lot;
        final long lots = total(order, false).add(more).longValueExact() / lot;
        if (lots <= capacity / 2) {
            return true;
        }
        final long free = capacity - lots;
        final long ofFirm = total(order, true).add(more).longValueExact() / lot;
        return !isCheap && (!grows || free >= capacity / 4 || ofFirm <= free);
    }

    private BigInteger total(final ModelOrder order, final boolean ofItsFirm) {
        return takingRoom()
                .filter(other -> isOnSideOf(other, order) && (!ofItsFirm || other.isOfFirmOf(order)))
                .map(other -> Exact.of(other.leaves))
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private Stream<ModelOrder> takingRoom() {
        return state.orders.stream().filter(order -> order.comesToRest() || order.rests());
    }

    private static boolean isOnSideOf(final ModelOrder other, final ModelOrder order) {
        return other.instrument == order.instrument && other.side == order.side;
    }
}
