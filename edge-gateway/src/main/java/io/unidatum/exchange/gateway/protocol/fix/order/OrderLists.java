package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.alias.Alias;
import io.unidatum.exchange.gateway.core.alias.ClientIdAliases;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.OrderListRequest;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.orders.PlacementRequest;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.NoOrders;
import quickfix.field.OrderQty;
import quickfix.field.TotNoOrders;

/**
 * Places order lists. A list is either a one-cancels-the-other pair, or an entry order that triggers another order or
 * such a pair.
 */
final class OrderLists {
    private static final String KEY = "list";
    private static final int OPO = 25046;
    private static final String FILLED = "3";
    private static final String RELEASE = "1";
    private static final String CANCEL = "2";

    private final Core core;
    private final IdempotentOrders once;
    private final OrderReader reader;

    OrderLists(final Core core, final IdempotentOrders once) {
        this.core = core;
        this.once = once;
        this.reader = new OrderReader(core.instruments());
    }

    void place(final OrderSession session, final int number, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        final List<Group> entries = message.getGroups(NoOrders.FIELD);
        final String name = message.getString(Tags.CLIENT_LIST_ID);
        final RequestTime time = session.times().ofOrder(message);
        final PlacementRequest placement;
        try {
            placement = once.placement(read(message, entries, name));
            session.claimIds(message, placement);
        } catch (final ApiException ex) {
            session.respond(number, ListReports.rejected(session, message, ex.error()));
            return;
        }
        session.lists().begin();
        final ClientIdAliases aliases = session.lookups().aliases();
        final Alias alias = aliases.create(session.client().caller().account(), Alias.Kind.LIST, name);
        aliases.assign(alias, OrderRef.of(placement.orders().get(0).clientOrderId()));
        final NewList handler = new NewList(core.entry(), once, session, number, message, time, name, alias, placement);
        new PendingPlacement(session, message, time, placement, handler).start(number);
    }

    private record NewList(
            OrderEntry entry,
            IdempotentOrders once,
            OrderSession session,
            int number,
            Message message,
            RequestTime time,
            String name,
            Alias alias,
            PlacementRequest placement)
            implements PendingPlacement.Handler, IdempotentOrders.Request {
        @Override
        public Caller caller() {
            return session.client().caller();
        }

        /** Always returns true, because FIX sequence numbers already prevent a third party from replaying a message. */
        @Override
        public boolean isNewerThan(final long timeNs) {
            return true;
        }

        /**
         * Passes the key separately from the list id, so that a key derived for a reused id cannot collide with an id
         * that the client chooses.
         */
        @Override
        public CommandOrigin origin(final String key) {
            return session.origin(key, name).at(time);
        }

        @Override
        public CompletableFuture<IdempotentOrders.Outcome> send() {
            return once.place(this, KEY, placement);
        }

        @Override
        public boolean mayBeDelayed() {
            return entry.hasSent(origin(KEY));
        }

        @Override
        public void onAccepted(final IdempotentOrders.Outcome outcome) {
            session.withOrders(outcome, outcome.isRepeated() ? this::onResolved : this::onStarted);
        }

        private void onStarted(final List<OrderRecord> orders) {
            session.lookups().aliases().assign(alias, OrderRef.of(orders.get(0).orderId()));
            final boolean hasEnded = session.lists().placed(orders.get(0).list(), name);
            session.respond(number, ListReports.accepted(message, name, orders, false));
            if (hasEnded) {
                session.client().send(ListReports.ended(name, orders.get(0)), 0);
            }
        }

        @Override
        public void onResolved(final List<OrderRecord> orders) {
            session.lookups().aliases().assign(alias, OrderRef.of(orders.get(0).orderId()));
            final boolean hasEnded = session.lists().found(orders, name);
            session.respond(number, ListReports.accepted(message, name, orders, hasEnded));
        }

        @Override
        public void onRejected(final ApiError error) {
            session.lookups().aliases().withdraw(alias);
            session.lists().answered();
            session.respond(number, ListReports.rejected(session, message, error));
        }
    }

    /**
     * Parses a list. Exits without a quantity are activated by each fill of the entry; exits with one, only when it is
     * fully filled.
     */
    private OrderListRequest read(final Message message, final List<Group> entries, final String name)
            throws FieldNotFound, IncorrectTagValue {
        final boolean isPair = message.getString(Tags.CONTINGENCY_TYPE).equals(ListReports.ONE_CANCELS_THE_OTHER);
        if (FixValues.isYes(message, OPO) || entries.size() != 2 && (isPair || entries.size() != 3)) {
            throw ApiError.unsupported(
                    "ContingencyType (1385): a list is 2 orders of which one cancels the other (1), or an order that "
                            + "triggers 1 or 2 more (2)");
        }
        if (message.isSetField(TotNoOrders.FIELD) && message.getInt(TotNoOrders.FIELD) != entries.size()) {
            throw ApiError.unsupported("TotNoOrders (68): a list must come in one message");
        }
        final boolean isBracket =
                !isPair && entries.stream().skip(1).noneMatch(exit -> exit.isSetField(OrderQty.FIELD));
        final List<OrderSpec> orders = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            requireInstructions(entries, i, isPair);
            orders.add(reader.read(entries.get(i), i == 0 || !isBracket));
        }
        // A list id that does not fit the cluster's field is only an alias.
        final boolean fits = name.matches("[ -~]{1,36}");
        final OrderListRequest list = new OrderListRequest(
                isPair ? ListType.OCO : isBracket ? ListType.BRACKET : ListType.OTO, fits ? name : "", orders);
        if (isPair || orders.size() == 3) {
            requirePair(list.orders().get(orders.size() - 2), list.last());
        }
        return list;
    }

    /** Triggering instructions are optional, but must match the list's fixed behaviour if present. */
    private static void requireInstructions(final List<Group> entries, final int index, final boolean isPair)
            throws FieldNotFound {
        final boolean isLeg = isPair || entries.size() == 3 && index > 0;
        final String otherLeg = String.valueOf((isPair ? 1 : 3) - index);
        for (final Group instruction : entries.get(index).getGroups(Tags.LIST_INSTRUCTIONS)) {
            final String cause = instruction.getString(Tags.LIST_TRIGGER_INDEX);
            final String action = instruction.getString(Tags.LIST_ACTION);
            final boolean isRight = instruction.getString(Tags.LIST_TRIGGER).equals(FILLED)
                    ? !isPair && index > 0 && cause.equals("0") && action.equals(RELEASE)
                    : isLeg && cause.equals(otherLeg) && action.equals(CANCEL);
            if (!isRight) {
                throw ApiError.unsupported("NoListTriggeringInstructions (25010): an order of a pair is cancelled (2) "
                        + "when the other is activated (1) or partially filled (2); a pending order is released (1) "
                        + "when the first is filled (3)");
            }
        }
    }

    private static void requirePair(final OrderSpec first, final OrderSpec stop) {
        if (first.type() != OrderType.LIMIT && !OrderTypes.takesProfit(first.type())
                || !OrderTypes.stopsLoss(stop.type())) {
            throw refused("OrdType (40): a pair is a limit or take-profit order, and a stop order");
        }
        if (first.side() != stop.side()
                || first.quantity() != stop.quantity()
                || first.instrumentId() != stop.instrumentId()) {
            throw refused("both orders of a pair must have the same Symbol (55), Side (54) and OrderQty (38)");
        }
        if (first.displayQuantity() != 0) {
            throw refused("an order of a pair cannot have MaxFloor (111)");
        }
    }

    private static ApiException refused(final String message) {
        return ApiError.badRequest("INVALID_LIST", message);
    }
}
