package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetInstrumentTermsDecoder;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Models SetInstrumentTerms. The model keeps prices and quantities in units, so nothing needs converting. */
final class ModelTerms {
    private final ModelExchange exchange;
    private final ModelState state;

    ModelTerms(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    void onSetTerms(final ModelCommand command) {
        final SetInstrumentTermsDecoder d = command.read(new SetInstrumentTermsDecoder());
        final ModelInstrument instrument = exchange.rules.instrument(d.instrumentId());
        Rejected.when(
                d.preview() != BooleanType.TRUE && d.preview() != BooleanType.FALSE, RejectReason.UNKNOWN_ENUM_VALUE);
        Rejected.when(
                !command.isPrintable(SetInstrumentTermsDecoder.reasonEncodingOffset(), 64), RejectReason.INVALID_NAME);
        final long tick = d.tickSize() == 0 ? instrument.tick : d.tickSize();
        final long lot = d.lotSize() == 0 ? instrument.lot : d.lotSize();
        final long minNotional = d.minNotional() == 0 ? instrument.minNotional : d.minNotional();
        final BigInteger[] unit = Exact.of(tick).multiply(Exact.of(lot)).divideAndRemainder(Exact.of(100_000_000));
        Rejected.when(
                tick < 0 || lot < 0 || unit[1].signum() != 0 || Exact.exceeds63Bits(unit[0]),
                RejectReason.INVALID_TICK_OR_LOT);
        Rejected.when(lot > instrument.maxQuantity || minNotional < 1_000, RejectReason.INVALID_LIMIT);
        final boolean converts = tick != instrument.tick || lot != instrument.lot;
        Rejected.when(converts && instrument.isPurging, RejectReason.OVERLOADED);
        final List<ModelOrder> open =
                state.orders(o -> o.instrument == instrument).toList();
        final Set<ModelOrder> lost = lost(open, tick, lot);
        exchange.outcome.leaves = lost.size();
        exchange.outcome.filled = open.size() - lost.size();
        if (d.preview() == BooleanType.TRUE || !converts && minNotional == instrument.minNotional) {
            return;
        }
        exchange.cancels.cancelAll(lost::contains, CancelReason.MARKET_CHANGED);
        exchange.lists.catchUp();
        open.stream().filter(o -> !lost.contains(o)).forEach(o -> movePrices(o, tick));
        instrument.tick = tick;
        instrument.lot = lot;
        instrument.minNotional = minNotional;
        exchange.adminEvents.terms(instrument, d.reason());
    }

    /** Returns the orders that do not fit, and all that end with them. */
    private Set<ModelOrder> lost(final List<ModelOrder> open, final long tick, final long lot) {
        final Set<ModelOrder> lost = new HashSet<>();
        open.stream().filter(o -> !fits(o, tick, lot)).forEach(lost::add);
        int before = 0;
        while (lost.size() != before) {
            before = lost.size();
            lost.addAll(open.stream().filter(o -> endsWith(o, lost)).toList());
        }
        return lost;
    }

    private boolean endsWith(final ModelOrder order, final Set<ModelOrder> lost) {
        final ModelOrder exit = exchange.lists.exitOf(order);
        return lost.contains(order.partner) && !state.isStopLoss(order)
                || order.isPending() && lost.contains(order.firstLeg().entry)
                || lost.contains(exit) && (exit.partner == null || lost.contains(exit.partner));
    }

    private boolean fits(final ModelOrder order, final long tick, final long lot) {
        final long visible = order.isIceberg() ? order.visible : 0;
        return Stream.of(stop(order, tick), peak(order, tick), order.trailingOffset, price(order, tick))
                        .allMatch(price -> price % tick == 0)
                && Stream.of(order.quantity, order.leaves, order.display, visible, order.firstLeg().promised)
                        .allMatch(quantity -> quantity % lot == 0);
    }

    private long price(final ModelOrder order, final long tick) {
        return order.isMarketType() ? rounded(order, order.price, tick, !order.isBuy()) : order.price;
    }

    private long stop(final ModelOrder order, final long tick) {
        if (order.type != OrderType.TRAILING_STOP) {
            return order.stop;
        }
        final long lower = rounded(order, order.stop, tick, false);
        final boolean isReached = lower % tick != 0 || lower <= order.instrument.lastPrice;
        return order.isBuy() && order.place == OrderPlace.WAITING && isReached
                ? rounded(order, order.stop, tick, true)
                : lower;
    }

    private long peak(final ModelOrder order, final long tick) {
        return rounded(order, order.peak, tick, false);
    }

    /**
     * Rounds a price to a multiple of both the old and the new tick. Returns it unchanged if no valid price lies in
     * that direction.
     */
    private static long rounded(final ModelOrder order, final long price, final long tick, final boolean isUp) {
        final BigInteger common = commonTick(order, tick);
        final BigInteger start = isUp ? Exact.of(price).add(common).subtract(BigInteger.ONE) : Exact.of(price);
        final BigInteger result = start.divide(common).multiply(common);
        return result.signum() == 0 || Exact.exceeds63Bits(result) ? price : result.longValueExact();
    }

    private static BigInteger commonTick(final ModelOrder order, final long tick) {
        final BigInteger old = Exact.of(order.instrument.tick);
        return old.multiply(Exact.of(tick)).divide(old.gcd(Exact.of(tick)));
    }

    private void movePrices(final ModelOrder order, final long tick) {
        final OrderEventWriter.Before before = OrderEventWriter.Before.of(order);
        final long oldStop = order.stop;
        order.price = price(order, tick);
        order.stop = stop(order, tick);
        order.peak = peak(order, tick);
        if (order.price == before.price() && order.stop == oldStop) {
            return;
        }
        if (!order.rests()) {
            exchange.orderEvents.amendedWaiting(order, before, true);
            return;
        }
        if (order.stop == oldStop) {
            exchange.orderEvents.amended(order, before, false);
        } else {
            exchange.orderEvents.amendedStopInBook(order, before);
        }
        exchange.matching.rest(order);
    }
}
