package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.math.BigInteger;
import java.util.Set;

/** Models the matching, resting and cancellation of orders. */
final class ModelMatching {
    private static final Set<CancelReason> REQUESTED = Set.of(
            CancelReason.USER,
            CancelReason.MASS_CANCEL,
            CancelReason.OPERATOR,
            CancelReason.KILL_SWITCH,
            CancelReason.DEAD_MAN);

    private final ModelExchange exchange;
    private final ModelState state;
    private final OrderEventWriter events;
    private final ModelFillable fillable;

    ModelMatching(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        events = exchange.orderEvents;
        fillable = new ModelFillable(exchange);
    }

    /** Whether the order's price crosses the best opposite price. */
    boolean wouldTake(final ModelOrder order) {
        final ModelOrder best = state.best(order.instrument, ModelState.opposite(order.side));
        return best != null && ModelState.isWithin(order.side, best.price, order.price);
    }

    /** Matches an order that is not in a book, then rests or closes it. */
    void execute(final ModelOrder taker) {
        if (taker.instrument.isTrading()) {
            final ModelPrices prices = new ModelPrices();
            match(taker, prices);
            exchange.makers.fire();
            exchange.triggers.elect(taker.instrument, prices);
        } else if (taker.instrument.status == InstrumentStatus.AUCTION) {
            rest(taker);
        } else {
            // An earlier quote of the same mass quote hit the price collar and halted the market.
            cancel(taker, CancelReason.PRICE_COLLAR);
        }
    }

    private void match(final ModelOrder taker, final ModelPrices prices) {
        if (taker.timeInForce == TimeInForce.FOK && !fillable.fills(taker)) {
            cancel(taker, CancelReason.FILL_OR_KILL);
            return;
        }
        while (taker.leaves > 0) {
            final ModelOrder maker = state.best(taker.instrument, ModelState.opposite(taker.side));
            if (maker == null || !ModelState.isWithin(taker.side, maker.price, taker.price)) {
                leave(taker, maker == null);
                return;
            }
            if (exchange.collars.isOutside(taker.instrument, maker.price)) {
                stopAtCollar(taker);
                exchange.markets.haltByCollar(taker.instrument);
                return;
            }
            if (maker.isOfFirmOf(taker)) {
                if (preventSelfTrade(maker, taker)) {
                    return;
                }
            } else if (mayReduce(maker)) {
                trade(maker, taker, maker.price, Math.min(maker.visible, taker.leaves), false, prices);
            }
        }
    }

    private void stopAtCollar(final ModelOrder order) {
        final boolean isPartlyFilledEntry = exchange.lists.exitOf(order) != null && order.leaves < order.quantity;
        if (!order.isWaitingType() || isPartlyFilledEntry && order.isMarketType()) {
            cancel(order, CancelReason.PRICE_COLLAR);
        } else {
            order.interrupted = true;
            order.place = OrderPlace.TRIGGERED;
            order.rank = -state.nextRank();
        }
    }

    private void standBy(final ModelOrder order) {
        if (order.rests()) {
            events.amended(order, OrderEventWriter.Before.of(order), false);
        }
        order.standby = true;
        order.place = OrderPlace.STANDBY;
    }

    /** Handles an order's unmatched remainder, on arrival or after an auction. */
    void leave(final ModelOrder taker, final boolean usedUp) {
        final boolean hasActiveExits =
                taker.listType == ListType.BRACKET && !taker.isExit() && taker.leaves < taker.quantity;
        final boolean waits =
                state.isLastingStop(taker) && !ModelOrder.endsByItself(taker.timeInForce) && !hasActiveExits;
        if (taker.isMarketType() ? waits : taker.standby) {
            standBy(taker);
        } else if (taker.isMarketType()) {
            cancel(taker, usedUp ? CancelReason.NO_LIQUIDITY : CancelReason.PROTECTION_PRICE);
        } else if (ModelOrder.endsByItself(taker.timeInForce)) {
            cancel(taker, CancelReason.IOC_REMAINDER);
        } else if (!taker.rests()) {
            rest(taker);
        }
    }

    void rest(final ModelOrder order) {
        order.place = OrderPlace.BOOK;
        order.rank = state.nextRank();
        show(order);
        events.rested(order);
    }

    private static void show(final ModelOrder order) {
        order.visible = order.isIceberg() ? Math.min(order.display, order.leaves) : order.leaves;
    }

    /** Applies self-trade prevention and returns whether it closed the taker. */
    private boolean preventSelfTrade(final ModelOrder maker, final ModelOrder taker) {
        switch (taker.prevention) {
            case CANCEL_OLDEST -> displace(maker, taker);
            case CANCEL_BOTH -> {
                displace(maker, taker);
                cancelIfOpen(taker, CancelReason.SELF_TRADE);
            }
            case DECREMENT_AND_CANCEL -> {
                final long quantity = Math.min(maker.leaves, taker.leaves);
                decrement(maker, quantity);
                if (state.orders.contains(taker)) {
                    decrement(taker, quantity);
                }
            }
            default -> cancel(taker, CancelReason.SELF_TRADE);
        }
        return !state.orders.contains(taker);
    }

    private void displace(final ModelOrder maker, final ModelOrder taker) {
        if (state.isLastingStop(maker) && (maker.persistent || state.isLastingStop(taker))) {
            standBy(maker);
        } else {
            cancel(maker, CancelReason.SELF_TRADE);
        }
    }

    private void decrement(final ModelOrder order, final long quantity) {
        if (order.leaves == quantity) {
            cancel(order, CancelReason.SELF_TRADE);
        } else {
            reduce(order, quantity, CancelReason.SELF_TRADE);
        }
    }

    /** Cuts a reduce-only order to the position, and returns whether anything is left of it. */
    boolean mayReduce(final ModelOrder order) {
        if (!order.reduceOnly) {
            return true;
        }
        final BigInteger allowed = order.account.position(order.instrument).reducible(order);
        final BigInteger excess = Exact.of(order.leaves).subtract(allowed);
        if (allowed.signum() == 0) {
            cancel(order, CancelReason.REDUCE_ONLY);
        } else if (excess.signum() > 0) {
            reduce(order, excess.longValueExact(), CancelReason.REDUCE_ONLY);
        }
        return allowed.signum() > 0;
    }

    private void reduce(final ModelOrder order, final long quantity, final CancelReason reason) {
        order.quantity -= quantity;
        order.leaves -= quantity;
        final long shown = order.visible;
        order.visible = Math.min(shown, order.leaves);
        events.reduced(order, quantity, order.rests() ? shown - order.visible : 0, reason);
    }

    /** Executes a trade between two orders without checking their priority. */
    void trade(
            final ModelOrder maker,
            final ModelOrder taker,
            final long price,
            final long quantity,
            final boolean auction,
            final ModelPrices prices) {
        if (exchange.overdue.affects(maker) || exchange.overdue.affects(taker)) {
            throw new AssertionError("an overdue order trades: " + maker.id + " or " + taker.id);
        }
        final ModelInstrument instrument = maker.instrument;
        final BigInteger notional = Exact.notional(price, quantity);
        final BigInteger takerFee = taker.fill(notional, quantity, auction);
        final BigInteger rebate = auction
                ? BigInteger.ZERO
                : notional.multiply(Exact.of(Math.max(-maker.makerRate, 0)))
                        .divide(Exact.MILLION)
                        .min(takerFee);
        final BigInteger makerFee = maker.fill(notional, quantity, true).subtract(rebate);
        maker.rebate = maker.rebate.add(rebate);
        if (!auction) {
            exchange.makers.onFill(maker, quantity);
        }
        settle(maker, quantity, notional, makerFee);
        settle(taker, quantity, notional, takerFee);
        state.accounts.get(1L).add(instrument.quote, makerFee.add(takerFee));
        exchange.lists.onFill(maker, quantity);
        exchange.lists.onFill(taker, quantity);
        instrument.lastPrice = price;
        if (auction || instrument.reference == 0) {
            instrument.reference = price;
        }
        prices.add(price);
        final ModelOrder makersStop = shrinkStop(maker, quantity);
        final ModelOrder takersStop = shrinkStop(taker, quantity);
        final ModelOrder makersPartner = makersStop == null ? unlink(maker) : null;
        final ModelOrder takersPartner = takersStop == null ? unlink(taker) : null;
        endIfFilled(maker);
        endIfFilled(taker);
        events.traded(
                state.nextTradeId++,
                price,
                quantity,
                notional,
                new OrderEventWriter.Leg(maker, makerFee),
                new OrderEventWriter.Leg(taker, takerFee),
                auction,
                exchange.fees.count(maker, taker, quantity, notional));
        reportShrunk(makersStop, quantity);
        reportShrunk(takersStop, quantity);
        show(maker, quantity);
        show(taker, quantity);
        cancelPartner(makersPartner);
        cancelPartner(takersPartner);
    }

    /**
     * Reduces the shrinking stop linked to an order by the quantity of that order's fill, and returns the stop.
     * Returns null, and changes nothing, if there is no such stop or the fill would use it up.
     */
    private ModelOrder shrinkStop(final ModelOrder order, final long quantity) {
        final ModelOrder stop = order.partner;
        if (stop == null || !stop.isShrinking() || stop.leaves == quantity) {
            return null;
        }
        stop.quantity -= quantity;
        stop.leaves -= quantity;
        if (order.leaves == 0) {
            exchange.lists.detach(order);
        }
        return stop;
    }

    private void reportShrunk(final ModelOrder stop, final long quantity) {
        if (stop != null) {
            events.amendedWaiting(stop, new OrderEventWriter.Before(stop.price, stop.leaves + quantity, 0), true);
        }
    }

    private boolean survives(final ModelOrder leg, final CancelReason endOfPartner) {
        if (leg == null || !state.isStopLoss(leg) || endOfPartner == CancelReason.OTO) {
            return false;
        }
        return endOfPartner == CancelReason.DISCONNECT
                ? leg.keepOnDisconnect
                : leg.persistent || !REQUESTED.contains(endOfPartner);
    }

    private void settle(final ModelOrder order, final long quantity, final BigInteger notional, final BigInteger fee) {
        final BigInteger base = Exact.of(quantity);
        exchange.spending.spend(order.key, order.heldAsset(), order.isBuy() ? notional.add(fee) : base);
        order.account.add(order.instrument.base, order.isBuy() ? base : base.negate());
        order.account.add(order.instrument.quote, (order.isBuy() ? notional.negate() : notional).subtract(fee));
        order.account.position(order.instrument).fill(order.side, quantity, notional);
    }

    /** Reduces a resting order's visible quantity after a fill. An iceberg refills at the back of the queue. */
    private void show(final ModelOrder order, final long traded) {
        if (!order.rests() || order.leaves == 0) {
            return;
        }
        order.visible = Math.max(0, order.visible - traded);
        if (order.visible == 0) {
            show(order);
            order.rank = state.nextRank();
            events.refilled(order);
        }
    }

    private void endIfFilled(final ModelOrder order) {
        if (order.leaves == 0) {
            exchange.lists.onClosed(order);
            state.orders.remove(order);
            exchange.outcome.ended(order, OrderStatus.FILLED, CancelReason.NULL_VAL);
        }
    }

    /**
     * Unlinks an order from its OCO partner, so that their holds are computed separately. Returns the partner, which
     * the caller must cancel, or null if there is none.
     */
    private static ModelOrder unlink(final ModelOrder order) {
        final ModelOrder partner = order.partner;
        order.partner = null;
        return partner;
    }

    private void cancelPartner(final ModelOrder partner) {
        if (partner != null) {
            end(partner, CancelReason.OCO);
        }
    }

    /** Cancels an open order and then its linked leg, unless that leg survives. */
    void cancel(final ModelOrder order, final CancelReason reason) {
        if (survives(order.partner, reason)) {
            exchange.lists.detach(order);
        }
        end(order, reason);
        final ModelOrder partner = unlink(order);
        if (partner != null) {
            final boolean concernsBoth = Set.of(CancelReason.OTO, CancelReason.DELISTED, CancelReason.MARKET_CHANGED)
                    .contains(reason);
            end(partner, concernsBoth ? reason : CancelReason.OCO);
        }
    }

    private void cancelIfOpen(final ModelOrder order, final CancelReason reason) {
        if (state.orders.contains(order)) {
            cancel(order, reason);
        }
    }

    private void end(final ModelOrder order, final CancelReason reason) {
        final boolean rested = order.rests();
        state.orders.remove(order);
        events.cancelled(order, rested, reason);
        exchange.lists.onClosed(order);
        exchange.outcome.ended(
                order, reason == CancelReason.EXPIRED ? OrderStatus.EXPIRED : OrderStatus.CANCELLED, reason);
    }

    static boolean mayRest(final OrderType type, final TimeInForce timeInForce) {
        return ModelOrder.isWaitingType(type) || type == OrderType.LIMIT && !ModelOrder.endsByItself(timeInForce);
    }
}
