package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigInteger;

/** Models AmendOrder. */
final class ModelAmendments {
    private final ModelExchange exchange;
    private final ModelState state;
    private final ModelOrderRules rules;

    ModelAmendments(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        rules = exchange.rules;
    }

    void onAmend(final ModelCommand command) {
        final AmendOrderDecoder d = command.read(new AmendOrderDecoder());
        final long newStop = d.newStopPrice() == AmendOrderDecoder.newStopPriceNullValue() ? 0 : d.newStopPrice();
        final ModelAccount account = rules.account(command.account);
        final ModelOrder order = state.findOpen(account, d.orderId(), d.clientOrderId());
        Rejected.when(
                order == null
                        || (order.place == OrderPlace.TRIGGERED || order.rests() && !order.comesToRest())
                                && !state.isLastingStop(order),
                RejectReason.UNKNOWN_ORDER);
        Rejected.when(exchange.lists.isTied(order) && !isMove(order, d), RejectReason.UNSUPPORTED);
        if (!isSmallerInPlace(order, d, newStop)) {
            exchange.retention.checkNotSuspended();
        }
        checkValues(order, d, newStop);

        final long price = d.newPrice() == 0 ? order.price : d.newPrice();
        final long quantity = d.newQuantity() == 0 ? order.quantity : d.newQuantity();
        final long stop = newStop == 0 ? order.stop : newStop;
        final long filled = order.quantity - order.leaves;
        Rejected.when(quantity <= filled, RejectReason.QUANTITY_BELOW_FILLED);
        Rejected.when(
                price == order.price && quantity == order.quantity && stop == order.stop,
                RejectReason.NOTHING_TO_AMEND);

        final Change change = new Change(order);
        order.price = price;
        order.quantity = quantity;
        order.leaves = quantity - filled;
        order.stop = stop;
        final Runnable oldRates = exchange.fees.onResize(order, quantity > change.oldQuantity);
        final BigInteger need;
        try {
            check(order, change);
            need = order.firstLeg().hold();
        } finally {
            change.undo();
            oldRates.run();
        }
        final boolean grows = quantity > order.quantity;
        final boolean isExempt = order.exemptKey != 0 && order.exemptKey == command.actor && !grows;
        final long key = change.keepsPlace || isExempt ? order.key : exchange.spending.keyOf(command);
        Rejected.when(key != 0 && key != order.key && order.firstLeg().entry != null, RejectReason.SPENDING_LIMIT);
        exchange.spending.check(key, order.heldAsset(), key == order.key ? need.subtract(change.oldNeed) : need);
        change.redo();
        exchange.fees.onResize(order, quantity > change.oldQuantity);
        order.key = key;
        if (order.partner != null) {
            order.partner.key = key;
        }
        if (!change.keepsPlace && account.connections.containsKey(command.connectionId)) {
            state.orders(o -> o == order || o == order.partner)
                    .filter(o -> !o.keepOnDisconnect)
                    .filter(o ->
                            o.connectionId != 0 || o.type == OrderType.LIMIT && o.partner == null && o.listType == null)
                    .forEach(o -> o.connectionId = command.connectionId);
        }
        if (grows) {
            order.exemptKey = 0;
        }
        account.countOrder(state.time);
        exchange.outcome.about(order);
        carryOut(order, change);
    }

    /** Saves an order's values, so that an amendment can be applied tentatively and undone. */
    private static final class Change {
        final ModelOrder order;
        final OrderEventWriter.Before before;
        final long oldQuantity;
        final long oldStop;
        final BigInteger oldNeed;
        boolean keepsPlace;
        private Runnable redo;

        Change(final ModelOrder order) {
            this.order = order;
            before = OrderEventWriter.Before.of(order);
            oldQuantity = order.quantity;
            oldStop = order.stop;
            oldNeed = order.firstLeg().hold();
        }

        void redo() {
            redo.run();
        }

        void undo() {
            final OrderEventWriter.Before tried = OrderEventWriter.Before.of(order);
            final long quantity = order.quantity;
            final long stop = order.stop;
            redo = () -> {
                order.price = tried.price();
                order.leaves = tried.leaves();
                order.quantity = quantity;
                order.stop = stop;
            };
            order.price = before.price();
            order.leaves = before.leaves();
            order.quantity = oldQuantity;
            order.stop = oldStop;
        }
    }

    /**
     * Whether the amendment only reduces a resting order. Compares whole ticks; an off-tick price is rejected later.
     */
    private static boolean isSmallerInPlace(final ModelOrder order, final AmendOrderDecoder d, final long newStop) {
        final ModelInstrument i = order.instrument;
        final boolean samePrice = d.newPrice() == 0 || d.newPrice() / i.tick == order.price / i.tick;
        final boolean sameStop = !order.isMarketType() || newStop == 0 || newStop / i.tick == order.stop / i.tick;
        return order.rests()
                && samePrice
                && sameStop
                && d.newQuantity() != 0
                && d.newQuantity() / i.lot < order.quantity / i.lot;
    }

    private void checkValues(final ModelOrder order, final AmendOrderDecoder d, final long newStop) {
        if (d.newPrice() != 0) {
            Rejected.when(order.isMarketType(), RejectReason.INVALID_PRICE);
            ModelOrderRules.checkPrice(order.instrument, d.newPrice());
        }
        if (d.newQuantity() != 0) {
            final long largest = Math.max(order.instrument.maxQuantity, order.quantity);
            ModelOrderRules.checkQuantity(order.instrument, d.newQuantity(), largest);
            Rejected.when(
                    order.isIceberg() && !ModelOrderRules.hasFewParts(order.display, d.newQuantity()),
                    RejectReason.INVALID_DISPLAY_QUANTITY);
        }
        if (newStop != 0) {
            final long last = order.instrument.lastPrice;
            final boolean staysTriggered = newStop == order.stop || (order.isBuy() ? newStop <= last : newStop >= last);
            final boolean may = (!order.rests() || order.isMarketType())
                    && order.isWaitingType()
                    && order.type != OrderType.TRAILING_STOP
                    && (!order.isSuspended() && !order.rests() || staysTriggered);
            Rejected.when(!may, RejectReason.INVALID_STOP_PRICE);
            ModelOrderRules.checkStop(order.instrument, newStop);
        }
    }

    private void check(final ModelOrder order, final Change change) {
        final boolean waits = !order.rests();
        change.keepsPlace = !waits
                && order.stop == change.oldStop
                && order.price == change.before.price()
                && order.leaves < change.before.leaves();
        checkAccess(order, change.keepsPlace);
        if (order.isMarketType() && order.stop != change.oldStop) {
            final BigInteger protection = Exact.protection(order.stop, order.instrument, order.side);
            Rejected.when(Exact.exceeds63Bits(protection), RejectReason.NOTIONAL_OVERFLOW);
            order.price = protection.longValueExact();
        }
        if (!order.isMarketType() && !exchange.lists.isTied(order)) {
            final boolean isReduced = order.quantity < change.oldQuantity && order.price == change.before.price();
            rules.checkWorth(order, order.price, isReduced ? 1_000 : order.instrument.minNotional);
        }
        if (waits && order.stop != change.oldStop && !order.isPending() && !order.isSuspended()) {
            rules.checkTrigger(order);
        }
        if (!change.keepsPlace) {
            rules.checkPostOnly(order);
        }
        if (exchange.lists.isTied(order)) {
            checkMove(order, change);
        } else if (order.quantity > change.oldQuantity || order.price > change.before.price()) {
            rules.checkLimits(order);
        }
        Rejected.when(order.isTooLarge(), RejectReason.NOTIONAL_OVERFLOW);
        final BigInteger available = state.available(order.account, order.heldAsset());
        Rejected.when(available.signum() < 0, RejectReason.INSUFFICIENT_BALANCE);
        if (order.comesToRest() || order.rests()) {
            final boolean addsOrLowers = order.leaves > change.before.leaves() || order.price < change.before.price();
            exchange.sideCapacity.check(order, BigInteger.ZERO, addsOrLowers && ModelSideCapacity.isCheapBid(order));
        }
    }

    private boolean isMove(final ModelOrder order, final AmendOrderDecoder d) {
        final boolean protects =
                order.isExit() || order.isShrinking() || order.partner != null && order.partner.isShrinking();
        return protects && (d.newQuantity() == 0 || d.newQuantity() == order.quantity);
    }

    private void checkMove(final ModelOrder order, final Change change) {
        final ModelOrder first = order.firstLeg();
        if (first.entry != null && order.listType == ListType.BRACKET && (order.isPending() || !order.isStop())) {
            ModelNewLists.checkCloses(state, order, first.entry);
        }
        if (order.partner != null) {
            ModelNewLists.checkApart(first, first.partner);
        }
        if (order.price > change.before.price()) {
            final ModelOrder grown = new ModelOrder();
            grown.account = order.account;
            grown.instrument = order.instrument;
            grown.price = order.price;
            grown.quantity = order.quantity + (first.entry == null || order.isPending() ? 0 : first.entry.leaves);
            rules.checkOrderLimits(grown);
        }
    }

    private void checkAccess(final ModelOrder order, final boolean keepsPlace) {
        final InstrumentStatus status = order.instrument.status;
        Rejected.when(order.account.isBlocked(), RejectReason.ACCOUNT_BLOCKED);
        if (!keepsPlace || status == InstrumentStatus.HALTED) {
            ModelPurges.checkNotPurging(order.instrument);
        }
        Rejected.when(status == InstrumentStatus.HALTED, RejectReason.INSTRUMENT_HALTED);
        Rejected.when(status == InstrumentStatus.CANCEL_ONLY && !keepsPlace, RejectReason.INSTRUMENT_CANCEL_ONLY);
        Rejected.when(
                status == InstrumentStatus.POST_ONLY
                        && order.place == OrderPlace.BOOK
                        && !keepsPlace
                        && !order.postOnly
                        && exchange.matching.wouldTake(order),
                RejectReason.INSTRUMENT_POST_ONLY);
        Rejected.when(!order.account.isWithinRate(state.time, 1), RejectReason.RATE_LIMITED);
    }

    private void carryOut(final ModelOrder order, final Change change) {
        if (!order.rests()) {
            exchange.orderEvents.amendedWaiting(order, change.before, order.isPending());
            if (order.place == OrderPlace.WAITING
                    || order.stop != change.oldStop && !order.isPending() && !order.isSuspended()) {
                exchange.triggers.await(order);
            }
        } else if (change.keepsPlace) {
            order.visible = Math.min(order.visible, order.leaves);
            exchange.orderEvents.amended(order, change.before, true);
        } else {
            if (order.stop == change.oldStop) {
                exchange.orderEvents.amended(order, change.before, false);
            } else {
                exchange.orderEvents.amendedStopInBook(order, change.before);
            }
            order.place = null;
            exchange.overdue.clearWayOf(order);
            if (exchange.matching.mayReduce(order)) {
                exchange.matching.execute(order);
            }
        }
    }
}
