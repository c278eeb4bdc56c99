package io.unidatum.exchange.gateway.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.MarketNames;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.fix.message.Tags;
import io.unidatum.exchange.gateway.fix.message.Words;
import io.unidatum.exchange.gateway.orders.NewOrderRequest;
import io.unidatum.exchange.gateway.orders.OcoRequest;
import io.unidatum.exchange.gateway.orders.PlacedOrder;
import io.unidatum.exchange.gateway.view.OrderRecord;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderType;
import java.util.List;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.ListID;
import quickfix.field.ListOrderStatus;
import quickfix.field.ListStatusType;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;
import quickfix.field.OrdRejReason;
import quickfix.field.OrderID;
import quickfix.field.Symbol;
import quickfix.field.Text;

/** Places two orders of which one cancels the other. */
final class OrderLists {
    private static final String ONE_CANCELS_THE_OTHER = "1";
    private static final int ALL_DONE_BY_REJECT = 7;
    private static final int EXECUTION_STARTED = 4;
    private static final int RESPONSE = 2;
    private static final int ALL_DONE = 5;
    private static final int OPO = 25046;
    private static final String FILLED = "3";
    private static final String CANCEL = "2";
    private static final int OTHER = 99;

    /** As the dictionaries have them. */
    private static final int[] ENTRY = {
        ClOrdID.FIELD, Symbol.FIELD, OrderID.FIELD, OrdRejReason.FIELD, Tags.ERROR_CODE, Text.FIELD, 0
    };

    private final Core core;
    private final OrderReader reader;

    OrderLists(final Core core) {
        this.core = core;
        this.reader = new OrderReader(core.instruments());
    }

    void place(final OrderSession session, final int number, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        final List<Group> entries = message.getGroups(NoOrders.FIELD);
        final String name = message.getString(Tags.CLIENT_LIST_ID);
        final OcoRequest pair;
        try {
            requirePair(message, entries);
            pair = pair(reader.read(entries.get(0)), reader.read(entries.get(1)));
        } catch (final ApiException ex) {
            session.answer(number, rejected(session, message, ex.error()));
            return;
        }
        session.lists().begin();
        session.carryOut(number, () -> core.entry().place(session.origin("list", name), pair), (placed, error) -> {
            if (error != null) {
                session.lists().refused();
                session.answer(number, rejected(session, message, error));
                return;
            }
            final OrderRecord first = placed.get(0).order();
            final boolean hasEnded = session.lists().placed(first.orderId(), name);
            session.answer(number, started(message, name, placed));
            if (hasEnded) {
                session.client().send(ended(name, first.orderId(), first), 0);
            }
        });
    }

    /** Refuses all lists but those of two orders where anything that happens to one cancels the other. */
    private static void requirePair(final Message message, final List<Group> entries) throws FieldNotFound {
        if (!message.getString(Tags.CONTINGENCY_TYPE).equals(ONE_CANCELS_THE_OTHER)
                || Words.isYes(message, OPO)
                || entries.size() != 2) {
            throw ApiError.unsupported(
                    "ContingencyType (1385): only lists of 2 orders are supported, of which one cancels the other (1)");
        }
        for (int i = 0; i < entries.size(); i++) {
            for (final Group instruction : entries.get(i).getGroups(Tags.LIST_INSTRUCTIONS)) {
                if (instruction.getString(Tags.LIST_TRIGGER).equals(FILLED)
                        || !instruction.getString(Tags.LIST_TRIGGER_INDEX).equals(String.valueOf(1 - i))
                        || !instruction.getString(Tags.LIST_ACTION).equals(CANCEL)) {
                    throw ApiError.unsupported("NoListTriggeringInstructions (25010): each order must be cancelled (2) "
                            + "when the other one is activated (1) or partially filled (2)");
                }
            }
        }
    }

    private static OcoRequest pair(final NewOrderRequest one, final NewOrderRequest other) {
        final NewOrderRequest limit = one.type() == OrderType.LIMIT ? one : other;
        final NewOrderRequest stop = limit == one ? other : one;
        final boolean isPair = limit.type() == OrderType.LIMIT
                && (stop.type() == OrderType.STOP || stop.type() == OrderType.STOP_LIMIT);
        if (!isPair) {
            throw refused("OrdType (40): a list is a limit order and a stop order");
        }
        if (limit.side() != stop.side()
                || limit.quantity() != stop.quantity()
                || limit.timeInForce() != stop.timeInForce()
                || limit.prevention() != stop.prevention()
                || limit.reduceOnly() != stop.reduceOnly()
                || limit.terms().expireTime() != stop.terms().expireTime()
                || limit.instrument().instrumentId() != stop.instrument().instrumentId()) {
            throw refused("both orders of a list must have the same Symbol (55), Side (54), OrderQty (38), "
                    + "TimeInForce (59) and SelfTradePreventionMode (25001)");
        }
        if (limit.terms().displayQuantity() != 0 || stop.postOnly()) {
            throw refused("an order of a list cannot have MaxFloor (111), and its stop order no ExecInst (18) = 6");
        }
        return new OcoRequest(
                limit.instrument(),
                limit.side(),
                limit.timeInForce(),
                limit.prevention(),
                limit.postOnly(),
                limit.reduceOnly(),
                limit.quantity(),
                limit.price(),
                stop.terms().stopPrice(),
                OrderTypes.hasLimitPrice(stop.type()) ? stop.price() : 0,
                limit.terms().expireTime(),
                limit.clientOrderId(),
                stop.clientOrderId());
    }

    private static ApiException refused(final String message) {
        return ApiError.badRequest("INVALID_LIST", message);
    }

    /** The most common dictionary has the reason with each order, older copies of this exchange's beside them. */
    private static Message rejected(final OrderSession session, final Message request, final ApiError error) {
        final Message status = status(request, RESPONSE, ALL_DONE_BY_REJECT);
        if (!session.client().logon().isSetField(Tags.MESSAGE_HANDLING)) {
            return Answers.explained(status, error);
        }
        for (final Group order : request.getGroups(NoOrders.FIELD)) {
            final Group group = new Group(NoOrders.FIELD, ClOrdID.FIELD, ENTRY);
            Answers.copy(order, group, ClOrdID.FIELD, Symbol.FIELD);
            group.setInt(OrdRejReason.FIELD, OTHER);
            status.addGroup(Answers.explained(group, error));
        }
        return status;
    }

    /** Both orders of a list are closed. */
    static Message ended(final String name, final long firstOrderId, final OrderRecord order) {
        final Message status = status(name, ALL_DONE, ListOrderStatus.ALL_DONE);
        status.setString(ListID.FIELD, Long.toUnsignedString(firstOrderId));
        status.setString(Symbol.FIELD, MarketNames.joined(order.symbol()));
        return status;
    }

    private static Message started(final Message request, final String name, final List<PlacedOrder> placed) {
        final Message status = status(request, EXECUTION_STARTED, ListOrderStatus.EXECUTING);
        status.setString(
                ListID.FIELD, Long.toUnsignedString(placed.get(0).order().orderId()));
        status.setString(Tags.ORIGINAL_CLIENT_LIST_ID, name);
        for (final PlacedOrder leg : placed) {
            final OrderRecord order = leg.order();
            final Group group = new Group(NoOrders.FIELD, ClOrdID.FIELD);
            group.setString(ClOrdID.FIELD, order.clientOrderId());
            group.setString(Symbol.FIELD, MarketNames.joined(order.symbol()));
            group.setString(OrderID.FIELD, Long.toUnsignedString(order.orderId()));
            status.addGroup(group);
        }
        status.setString(Symbol.FIELD, MarketNames.joined(placed.get(0).order().symbol()));
        return status;
    }

    private static Message status(final Message request, final int type, final int listStatus) {
        return status(request.getOptionalString(Tags.CLIENT_LIST_ID).orElse(""), type, listStatus);
    }

    private static Message status(final String name, final int type, final int listStatus) {
        final Message status = Words.message(MsgType.LIST_STATUS);
        status.setString(Tags.CLIENT_LIST_ID, name);
        status.setString(Tags.CONTINGENCY_TYPE, ONE_CANCELS_THE_OTHER);
        status.setInt(ListStatusType.FIELD, type);
        status.setInt(ListOrderStatus.FIELD, listStatus);
        return status;
    }
}
