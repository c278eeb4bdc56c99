package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.GroupSizeEncodingDecoder;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Models NewOrderList. */
final class ModelNewLists {
    private final ModelExchange exchange;
    private final ModelState state;
    private final ModelOrderRules rules;

    ModelNewLists(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
        rules = exchange.rules;
    }

    static boolean hasWholeGroup(final ModelCommand command) {
        final int group = ModelCommand.BLOCK + command.blockLength;
        if (command.bytes.length < group + 4) {
            return false;
        }
        final GroupSizeEncodingDecoder d = new GroupSizeEncodingDecoder().wrap(command.buffer, group);
        return d.blockLength() >= NewOrderListDecoder.OrdersDecoder.sbeBlockLength()
                && command.bytes.length == group + 4 + d.blockLength() * d.numInGroup();
    }

    void onNewList(final ModelCommand command) {
        final List<ModelOrder> all = read(command);
        final ModelOrder first = all.get(0);
        final ModelOrder entry = first.listType == ListType.OCO ? null : first;
        final List<ModelOrder> legs = all.subList(entry == null ? 0 : 1, all.size());
        final ModelOrder lead = legs.get(0);
        final ModelOrder stop = legs.size() == 2 ? legs.get(1) : null;
        Rejected.when(first.account.isBlocked(), RejectReason.ACCOUNT_BLOCKED);
        Rejected.when(
                stop != null
                        && !(takesProfit(lead)
                                && stop.isStop()
                                && lead.side == stop.side
                                && lead.quantity == stop.quantity),
                RejectReason.UNSUPPORTED);
        Rejected.when(
                entry != null
                        && legs.stream()
                                .anyMatch(o -> o.type == OrderType.TRAILING_STOP
                                        || o.quoteAmount.signum() != 0
                                        || o.isIceberg()
                                        || o.reduceOnly),
                RejectReason.UNSUPPORTED);
        Rejected.when(entry != null && entry.isShrinking(), RejectReason.UNSUPPORTED);
        exchange.newOrders.check(first);
        if (entry == null) {
            exchange.newOrders.check(stop);
        } else {
            legs.forEach(exit -> checkExit(exit, entry));
        }
        if (stop != null) {
            checkApart(lead, stop);
        }
        checkRoom(all);
        all.forEach(o -> Rejected.when(o.isTooLarge(), RejectReason.NOTIONAL_OVERFLOW));
        final boolean isPaid = entry != null && entry.isBuy() && !lead.isBuy() && lead.quantity <= entry.quantity;
        final Map<Integer, BigInteger> needs = new HashMap<>();
        if (entry != null) {
            needs.put(entry.heldAsset(), entry.need());
            lead.entry = entry;
            lead.promised = isPaid ? 0 : lead.quantity;
            legs.forEach(exit -> exit.place = OrderPlace.PENDING);
        }
        if (isPaid) {
            legs.forEach(exit -> exit.key = 0);
            legs.forEach(exit -> exit.exemptKey = command.actor);
        } else {
            needs.merge(
                    lead.heldAsset(), lead.need().max(legs.get(legs.size() - 1).need()), BigInteger::add);
        }
        needs.forEach((asset, need) -> Rejected.when(
                need.compareTo(state.available(first.account, asset)) > 0, RejectReason.INSUFFICIENT_BALANCE));
        needs.forEach((asset, need) -> exchange.spending.check(first.key, asset, need));
        accept(all, lead, stop);
    }

    private void accept(final List<ModelOrder> all, final ModelOrder lead, final ModelOrder stop) {
        lead.account.countOrder(state.time);
        if (stop != null) {
            lead.partner = stop;
            stop.partner = lead;
        }
        for (final ModelOrder order : all) {
            order.id = state.nextOrderId++;
            order.listId = all.get(0).id;
        }
        for (final ModelOrder order : all) {
            state.orders.add(order);
            exchange.orderEvents.accepted(order);
        }
        if (lead == all.get(0)) {
            exchange.newOrders.beginPair(lead, stop);
        } else {
            exchange.newOrders.begin(all.get(0));
        }
    }

    private List<ModelOrder> read(final ModelCommand command) {
        final NewOrderListDecoder d = command.read(new NewOrderListDecoder());
        final ModelAccount account = rules.customer(command.account);
        exchange.retention.checkNotSuspended();
        final ListType type = d.listType();
        Rejected.when(type == ListType.NULL_VAL || type == ListType.SBE_UNKNOWN, RejectReason.UNKNOWN_ENUM_VALUE);
        final NewOrderListDecoder.OrdersDecoder group = d.orders();
        Rejected.when(group.count() != 2 && (group.count() != 3 || type == ListType.OCO), RejectReason.UNSUPPORTED);
        Rejected.when(
                !command.isPrintable(NewOrderListDecoder.clientListIdEncodingOffset(), 36),
                RejectReason.INVALID_CLIENT_ORDER_ID);
        final List<ModelOrder> all = new ArrayList<>();
        while (group.hasNext()) {
            final int block = d.limit() - CommandHeaderDecoder.ENCODED_LENGTH;
            group.next();
            Rejected.when(!all.isEmpty() && group.instrumentId() != all.get(0).instrument.id, RejectReason.UNSUPPORTED);
            final NewOrderDecoder fields =
                    new NewOrderDecoder().wrap(command.buffer, block, NewOrderDecoder.BLOCK_LENGTH, 1);
            final ModelOrder order =
                    exchange.newOrders.read(command, fields, account, all.isEmpty() || type != ListType.BRACKET);
            order.listType = type;
            order.listSize = group.count();
            order.clientListId = d.clientListId();
            all.add(order);
        }
        return all;
    }

    private void checkExit(final ModelOrder exit, final ModelOrder entry) {
        if (exit.listType == ListType.BRACKET) {
            checkCloses(state, exit, entry);
            exit.quantity = entry.quantity;
            exit.leaves = entry.quantity;
        }
        rules.checkWorth(exit, exit.price);
        Rejected.when(
                state.findOpen(exit.account, 0, exit.clientOrderId) != null, RejectReason.DUPLICATE_CLIENT_ORDER_ID);
        checkNotTriggeredBy(entry, exit);
        if (exit.isStop()) {
            exit.preventSelfTradesAsStopLoss();
        }
        if (exit.isMarketType()) {
            final BigInteger protection =
                    Exact.protection(exit.isWaitingType() ? exit.stop : entry.price, exit.instrument, exit.side);
            Rejected.when(Exact.exceeds63Bits(protection), RejectReason.NOTIONAL_OVERFLOW);
            exit.price = protection.longValueExact();
        }
        rules.checkOrderLimits(exit);
        rules.checkPosition(
                exit, Exact.of(exit.leaves).add(Exact.of(exit.side == entry.side ? entry.leaves : 0)), List.of());
    }

    static void checkCloses(final ModelState state, final ModelOrder exit, final ModelOrder entry) {
        final long opened = entry.type == OrderType.MARKET
                ? state.best(entry.instrument, ModelState.opposite(entry.side)).price
                : level(entry);
        final int gain = Long.compare(level(exit), opened) * (entry.isBuy() ? 1 : -1);
        final boolean isBeyondLimit =
                entry.isMarketType() || (entry.isBuy() ? level(exit) > entry.price : level(exit) < entry.price);
        Rejected.when(
                exit.side == entry.side
                        || !(takesProfit(exit) && gain > 0 && isBeyondLimit || exit.isStop() && gain < 0),
                RejectReason.INVALID_EXIT);
    }

    static void checkApart(final ModelOrder lead, final ModelOrder stop) {
        Rejected.when(Long.compare(level(lead), stop.stop) != (lead.isBuy() ? -1 : 1), RejectReason.INVALID_OCO);
        Rejected.when(stop.isShrinking() && stop.isBuy() && stop.price <= lead.price, RejectReason.INVALID_OCO);
    }

    private void checkNotTriggeredBy(final ModelOrder entry, final ModelOrder exit) {
        if (!entry.isWaitingType() && entry.instrument.isTrading() && exchange.matching.wouldTake(entry)) {
            final long price = state.best(entry.instrument, ModelState.opposite(entry.side)).price;
            Rejected.when(exit.rejectIfTriggered && exit.isReachedBy(price), RejectReason.WOULD_TRIGGER);
        }
    }

    private void checkRoom(final List<ModelOrder> all) {
        final List<String> names = all.stream()
                .map(o -> o.clientOrderId)
                .filter(name -> !name.isEmpty())
                .toList();
        Rejected.when(Set.copyOf(names).size() < names.size(), RejectReason.DUPLICATE_CLIENT_ORDER_ID);
        rules.checkRoomForOrders(all.get(0).account, all.get(0).instrument, all.size());
        final boolean hasCheapBid = all.stream().anyMatch(ModelSideCapacity::isCheapBid);
        for (final ModelOrder order : all) {
            final BigInteger more = all.stream()
                    .filter(o -> o.side == order.side && o.comesToRest())
                    .map(o -> Exact.of(o.leaves))
                    .reduce(BigInteger.ZERO, BigInteger::add);
            exchange.sideCapacity.check(order, more, hasCheapBid && more.signum() != 0);
        }
    }

    private static boolean takesProfit(final ModelOrder o) {
        return o.isWaitingType() ? o.isRising() != o.isBuy() : o.comesToRest() && !o.isIceberg();
    }

    private static long level(final ModelOrder o) {
        return o.isWaitingType() ? o.stop : o.price;
    }
}
