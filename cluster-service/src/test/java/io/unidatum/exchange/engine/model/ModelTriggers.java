package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Models conditional orders and the queue of triggered orders. */
final class ModelTriggers {
    private static final Comparator<ModelOrder> STANDBY_PRIORITY =
            Comparator.comparing(ModelOrder::isBuy).thenComparingLong(o -> o.isBuy() ? -o.price : o.price);

    private final ModelExchange exchange;
    private final ModelState state;
    private final List<ModelInstrument> resumed = new ArrayList<>();

    ModelTriggers(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    /** Queues the orders triggered by an execution's price range, then updates the trailing stops. */
    void elect(final ModelInstrument instrument, final ModelPrices prices) {
        if (!prices.hasTraded()) {
            return;
        }
        final List<ModelOrder> elected = new ArrayList<>();
        waiting(instrument).stream()
                .filter(o -> o.isRising() && o.stop <= prices.high)
                .sorted(Comparator.<ModelOrder>comparingLong(o -> o.stop).thenComparingLong(o -> o.id))
                .forEach(elected::add);
        waiting(instrument).stream()
                .filter(o -> !o.isRising() && o.stop >= prices.low)
                .sorted(Comparator.<ModelOrder>comparingLong(o -> -o.stop).thenComparingLong(o -> o.id))
                .forEach(elected::add);
        elected.forEach(this::enqueue);
        for (final ModelOrder order : waiting(instrument)) {
            final long peak = order.isBuy() ? Math.min(order.peak, prices.low) : Math.max(order.peak, prices.high);
            if (order.type == OrderType.TRAILING_STOP && peak != order.peak) {
                order.peak = peak;
                order.stop = trailingStop(order);
            }
        }
    }

    /** Makes a new or amended order wait for its trigger, or queues it if the trigger has already been reached. */
    void await(final ModelOrder order) {
        order.place = OrderPlace.WAITING;
        if (order.isReached()) {
            enqueue(order);
        }
    }

    void enqueue(final ModelOrder order) {
        order.place = OrderPlace.TRIGGERED;
        order.rank = state.nextRank();
    }

    /** Returns a trailing stop's trigger for its current peak. The result may be less than one tick. */
    static long trailingStop(final ModelOrder order) {
        final long tick = order.instrument.tick;
        final long distance =
                order.trailingOffset != 0 ? order.trailingOffset : Exact.share(order.peak, order.trailingRate);
        if (order.isBuy()) {
            return Math.addExact(order.peak, distance) / tick * tick;
        }
        return -Math.floorDiv(-(order.peak - distance), tick) * tick;
    }

    /** Marks an instrument's queue for processing. */
    void resume(final ModelInstrument instrument) {
        if (!state.triggered(instrument).isEmpty() || !state.standby(instrument).isEmpty()) {
            resumed.add(instrument);
        }
    }

    /** Drains all queues after a command or scheduled action, starting with the resumed instruments in order. */
    void drain() {
        exchange.lists.catchUp();
        final List<ModelInstrument> order = new ArrayList<>(resumed);
        resumed.clear();
        order.addAll(state.instruments.values());
        order.forEach(this::drain);
    }

    /** Executes queued orders one by one for as long as the instrument is trading. */
    private void drain(final ModelInstrument instrument) {
        while (next(instrument).isPresent()) {
            trigger(next(instrument).get());
            exchange.outcome.freeze();
            exchange.lists.catchUp();
        }
    }

    private Optional<ModelOrder> next(final ModelInstrument instrument) {
        if (instrument.isClosedByPurge) {
            return Optional.empty();
        }
        if (instrument.status == InstrumentStatus.AUCTION) {
            return entrants(instrument).stream().filter(this::mayEnter).findFirst();
        }
        if (instrument.status != InstrumentStatus.OPEN) {
            return Optional.empty();
        }
        final Stream<ModelOrder> served = state.standby(instrument).stream()
                .filter(exchange.matching::wouldTake)
                .sorted(STANDBY_PRIORITY);
        return Stream.concat(served, state.triggered(instrument).stream()).findFirst();
    }

    /** Puts triggered orders into the book of an auction that is about to end. */
    void enterAuction(final ModelInstrument instrument) {
        exchange.lists.catchUp();
        for (final ModelOrder order : entrants(instrument)) {
            if (state.orders.contains(order) && mayEnter(order)) {
                trigger(order);
            }
        }
        exchange.overdue.clearCrossing(instrument);
    }

    private List<ModelOrder> entrants(final ModelInstrument instrument) {
        final List<ModelOrder> entrants = new ArrayList<>(state.standby(instrument));
        entrants.sort(STANDBY_PRIORITY);
        entrants.addAll(state.triggered(instrument));
        return entrants;
    }

    private boolean mayEnter(final ModelOrder order) {
        return order.comesToRest()
                || order.isWaitingType()
                        && order.timeInForce != TimeInForce.FOK
                        && exchange.sideCapacity.admitsToAuction(order);
    }

    private void trigger(final ModelOrder order) {
        if (exchange.overdue.remove(order)) {
            return;
        }
        if (order.isSuspended()) {
            exchange.outcome.resume(order);
        } else if (order.isWaitingType()) {
            fire(order);
            exchange.lists.catchUp();
        } else if (order.isMarketType()) {
            measureBand(order);
        }
        order.place = null;
        order.interrupted = false;
        enter(order);
    }

    private void measureBand(final ModelOrder order) {
        exchange.overdue.clearTopFor(order);
        final OrderEventWriter.Before before = OrderEventWriter.Before.of(order);
        final ModelOrder best = state.best(order.instrument, ModelState.opposite(order.side));
        if (best != null) {
            protect(order, best.price);
            order.price =
                    exchange.references.bound(order, Exact.of(order.price)).longValueExact();
        }
        if (order.price != before.price()) {
            exchange.orderEvents.amendedWaiting(order, before, true);
        }
    }

    /** Sets the protection price. A buy is capped at its accepted price, which its hold covers. */
    private static void protect(final ModelOrder order, final long reference) {
        final BigInteger protection = Exact.protection(reference, order.instrument, order.side);
        order.price = (order.isBuy() ? protection.min(Exact.of(order.price)) : protection).longValueExact();
    }

    private void fire(final ModelOrder order) {
        order.place = null;
        exchange.lists.onExit(order.firstLeg());
        exchange.outcome.resume(order);
        if (order.isMarketType()) {
            protect(order, order.stop);
        }
        final ModelOrder limitLeg = order.partner;
        if (limitLeg != null
                && !(state.isStopLoss(limitLeg) && (limitLeg.isShrinking() || limitLeg.listType == ListType.BRACKET))) {
            // The triggered leg takes its hold from the other leg, whose cancellation releases the rest.
            order.partner = null;
            limitLeg.partner = null;
            exchange.outcome.resume(limitLeg);
            exchange.matching.cancel(limitLeg, CancelReason.OCO);
        }
        exchange.orderEvents.triggered(order);
    }

    private void enter(final ModelOrder order) {
        exchange.overdue.clearWayOf(order);
        if (!exchange.matching.mayReduce(order)) {
            return;
        }
        final boolean restricted = order.instrument.status == InstrumentStatus.POST_ONLY;
        final boolean cannotRest = order.isMarketType() || ModelOrder.endsByItself(order.timeInForce);
        final boolean takes = order.instrument.isTrading() && exchange.matching.wouldTake(order);
        if (restricted && (cannotRest || takes) || order.postOnly && takes) {
            exchange.matching.cancel(order, CancelReason.POST_ONLY);
            return;
        }
        exchange.matching.execute(order);
    }

    private List<ModelOrder> waiting(final ModelInstrument instrument) {
        return state.orders(o -> o.place == OrderPlace.WAITING && o.instrument == instrument)
                .toList();
    }
}
