package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.GroupSizeEncodingDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Models the removal of overdue orders that an order or a command reaches before their scheduled removal. */
final class ModelOverdue {
    int searchLimit = 200;

    private final ModelExchange exchange;
    private final ModelState state;

    ModelOverdue(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    /** Removes the overdue orders that the checks of a command would read. */
    void before(final ModelCommand command) {
        final ModelAccount account = state.accounts.get(command.account);
        if (account == null || account.id < 1000) {
            return;
        }
        exchange.writer.begin(null);
        if (account.master.deadManCoversFirm && isDue(account.master.deadManDeadline)) {
            exchange.accounts.deadManIsDue(account.master);
        }
        if (isDue(account.deadManDeadline)) {
            exchange.accounts.deadManIsDue(account);
        }
        List.copyOf(account.connections.values()).stream()
                .filter(connection -> isDue(connection.deadline))
                .forEach(connection -> exchange.accounts.close(account, connection));
        final List<ModelOrder> own = state.orders(o -> o.account == account).toList();
        if (own.size() <= searchLimit) {
            removeAll(own.stream().filter(o -> reason(o) != null).toList());
        }
        clearReach(command, account);
        exchange.lists.catchUp();
        exchange.spending.announce();
    }

    void clearWayOf(final ModelOrder taker) {
        clearWayOf(taker, taker.timeInForce == TimeInForce.FOK ? 4_096 : Long.MAX_VALUE);
    }

    void clearWayOf(final ModelOrder taker, final long maxOrders) {
        final List<ModelOrder> met = new ArrayList<>();
        long steps = maxOrders;
        long missing = taker.leaves;
        for (final ModelOrder maker : makers(taker.instrument, taker.side, taker.price)) {
            if (missing <= 0 || steps == 0) {
                break;
            }
            if (affects(maker)) {
                met.add(maker);
            } else {
                steps--;
                missing -= mayVanish(maker, taker) ? 0 : maker.visible;
            }
        }
        removeAll(met);
    }

    void clearTopFor(final ModelOrder taker) {
        clearTop(taker.instrument, taker.account, taker.side, anyPrice(taker.side));
    }

    void clearCrossing(final ModelInstrument instrument) {
        if (state.isCrossed(instrument)) {
            final long bid = state.best(instrument, Side.BUY).price;
            final long ask = state.best(instrument, Side.SELL).price;
            removeAll(state.resting(instrument).stream()
                    .filter(o -> (o.isBuy() ? o.price >= ask : o.price <= bid) && affects(o))
                    .toList());
        }
        exchange.lists.catchUp();
    }

    boolean affects(final ModelOrder order) {
        return firstAffecting(order).isPresent();
    }

    /** Cancels the overdue orders that affect an order, and returns whether that has closed it. */
    boolean remove(final ModelOrder order) {
        while (state.orders.contains(order) && affects(order)) {
            final ModelOrder due = firstAffecting(order).orElseThrow();
            final boolean hadExit = exchange.lists.exitOf(order) != null;
            exchange.matching.cancel(due, reason(due));
            if (state.orders.contains(order) && hadExit && exchange.lists.exitOf(order) == null) {
                exchange.matching.cancel(order, CancelReason.OTO);
            }
        }
        return !state.orders.contains(order);
    }

    private void clearReach(final ModelCommand command, final ModelAccount account) {
        switch (command.templateId) {
            case NewOrderDecoder.TEMPLATE_ID -> clearFor(account, command.read(new NewOrderDecoder()));
            case NewOrderListDecoder.TEMPLATE_ID -> clearForGroup(command, account);
            case ReplaceOrderDecoder.TEMPLATE_ID -> {
                final ReplaceOrderDecoder d = command.read(new ReplaceOrderDecoder());
                Optional.ofNullable(state.findOpen(account, d.orderId(), d.clientOrderId()))
                        .ifPresent(this::remove);
                clearForGroup(command, account);
            }
            case AmendOrderDecoder.TEMPLATE_ID -> {
                final AmendOrderDecoder d = command.read(new AmendOrderDecoder());
                final ModelOrder order = state.findOpen(account, d.orderId(), d.clientOrderId());
                if (order != null && !remove(order)) {
                    clearUpTo(account, order.instrument.id, order.side, d.newPrice());
                }
            }
            case NewOcoDecoder.TEMPLATE_ID -> {
                final NewOcoDecoder d = command.read(new NewOcoDecoder());
                clearUpTo(account, d.instrumentId(), d.side(), d.limitPrice());
            }
            case MassQuoteDecoder.TEMPLATE_ID -> {
                final MassQuoteDecoder d = command.read(new MassQuoteDecoder());
                d.quotes().forEach(level -> clearUpTo(account, d.instrumentId(), level.side(), level.price()));
            }
            default -> {}
        }
    }

    private void clearForGroup(final ModelCommand command, final ModelAccount account) {
        final int start = ModelCommand.BLOCK + command.blockLength;
        final GroupSizeEncodingDecoder group = new GroupSizeEncodingDecoder().wrap(command.buffer, start);
        for (int i = 0; i < group.numInGroup(); i++) {
            final int entry = start + GroupSizeEncodingDecoder.ENCODED_LENGTH + i * group.blockLength();
            clearFor(
                    account,
                    new NewOrderDecoder()
                            .wrap(
                                    command.buffer,
                                    entry - CommandHeaderDecoder.ENCODED_LENGTH,
                                    NewOrderDecoder.BLOCK_LENGTH,
                                    1));
        }
    }

    private void clearFor(final ModelAccount account, final NewOrderDecoder d) {
        clearUpTo(
                account,
                d.instrumentId(),
                d.side(),
                d.orderType() == OrderType.MARKET ? anyPrice(d.side()) : d.price());
    }

    private void clearUpTo(final ModelAccount account, final long instrumentId, final Side side, final long limit) {
        final ModelInstrument instrument = state.instruments.get(instrumentId);
        if (instrument != null && limit > 0 && (side == Side.BUY || side == Side.SELL)) {
            clearTop(instrument, account, side, limit);
        }
    }

    private void clearTop(
            final ModelInstrument instrument, final ModelAccount account, final Side side, final long limit) {
        removeAll(makers(instrument, side, limit).stream()
                .takeWhile(maker -> affects(maker) || maker.account == account)
                .filter(this::affects)
                .toList());
    }

    private List<ModelOrder> makers(final ModelInstrument instrument, final Side side, final long limit) {
        if (!instrument.isTrading() || instrument.isClosedByPurge) {
            return List.of();
        }
        return state.book(instrument, ModelState.opposite(side)).stream()
                .filter(maker -> ModelState.isWithin(side, maker.price, limit))
                .toList();
    }

    private static boolean mayVanish(final ModelOrder maker, final ModelOrder taker) {
        return maker.isOfFirmOf(taker)
                || maker.reduceOnly
                        && maker.account
                                        .position(maker.instrument)
                                        .reducible(maker)
                                        .compareTo(Exact.of(taker.leaves))
                                < 0
                || maker.partner != null && maker.partner.rests();
    }

    private void removeAll(final List<ModelOrder> orders) {
        orders.forEach(this::remove);
    }

    private Optional<ModelOrder> firstAffecting(final ModelOrder order) {
        final ModelOrder exit = exchange.lists.exitOf(order);
        return Stream.of(order.firstLeg(), order.firstLeg().partner, exit, exit == null ? null : exit.partner)
                .filter(Objects::nonNull)
                .filter(o -> reason(o) != null)
                .findFirst();
    }

    /** Why an order is overdue; null if it is not. */
    private CancelReason reason(final ModelOrder order) {
        final ModelAccount master = order.account.master;
        final ModelConnection connection = order.account.connections.get(order.connectionId);
        if (isDue(order.expireTime)) {
            return CancelReason.EXPIRED;
        }
        if (isDue(order.account.deadManDeadline) || master.deadManCoversFirm && isDue(master.deadManDeadline)) {
            return CancelReason.DEAD_MAN;
        }
        return connection != null && isDue(connection.deadline) ? CancelReason.DISCONNECT : null;
    }

    private boolean isDue(final long deadline) {
        return deadline != 0 && deadline <= state.time;
    }

    private static long anyPrice(final Side side) {
        return side == Side.BUY ? Long.MAX_VALUE : 1;
    }
}
