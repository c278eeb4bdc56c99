package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.MarketNames;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.orders.AccountCommands;
import io.unidatum.exchange.gateway.core.orders.AmendRequest;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.orders.PlacedOrder;
import io.unidatum.exchange.gateway.core.view.Instrument;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.sbe.common.Side;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.ListID;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MsgType;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.Symbol;

/**
 * Handles cancel, replace and amend requests. Successful changes of an order are reported from the journal rather than
 * here.
 */
record OrderChanges(Core core) {
    private static final Duration VIEW_WAIT = Duration.ofSeconds(1);
    private static final ApiError STATE_UNKNOWN = new ApiError(
            504, "IN_DOUBT", "this request was executed earlier, but the order's state cannot be read now");

    void cancel(final OrderSession session, final int number, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        final String name = message.getString(ClOrdID.FIELD);
        final OrderRef target = target(session, message);
        final Changes.Change change = new Changes.Change(number, target, Execution.Kind.CANCELLED, name, null);
        final boolean isSure = !message.isSetField(Tags.CANCEL_RESTRICTIONS)
                && !(message.isSetField(OrderID.FIELD) && message.isSetField(OrigClOrdID.FIELD));
        final boolean isPlain = isSure && !namesList(message);
        final long account = session.client().caller().account();
        // Start this lookup before the request's turn, so that a burst of cancels waits for the read model only once.
        final CompletableFuture<OrderRecord> forSymbol =
                isPlain && message.isSetField(Symbol.FIELD) ? orderNow(account, target) : null;
        change(session, message, MsgType.ORDER_CANCEL_REQUEST, change, () -> {
            if (isPlain) {
                return forSymbol == null
                        ? cancel(session, message, name, target, null)
                        : session.lookUp(forSymbol, known -> cancel(session, message, name, target, known));
            }
            final CompletableFuture<OrderRecord> matched =
                    isSure ? orderNow(account, target) : requireMatch(session, message, target);
            return session.lookUp(namesList(message) ? matched.thenCompose(this::lastOfList) : matched, known -> {
                if (!namesList(message) || known == null || !known.isPersistentStop()) {
                    return cancel(session, message, name, target, matched.join());
                }
                // A persistent stop survives the cancellation of its siblings. Cancel the stop itself to end the whole
                // list.
                final OrderRef stop = OrderRef.of(known.orderId());
                final Changes.Change redirected =
                        new Changes.Change(number, stop, Execution.Kind.CANCELLED, name, null);
                session.client().execute(() -> session.changes().add(redirected));
                return cancel(session, message, name, stop, known);
            });
        });
    }

    /** Sends a cancel at once, unless the order as the read model knows it belongs to another instrument. */
    private CompletableFuture<PlacedOrder> cancel(
            final OrderSession session,
            final Message message,
            final String name,
            final OrderRef order,
            final OrderRecord known) {
        final Instrument instrument = instrument(message);
        if (instrument != null) {
            OrderEntry.requireMarket(known, instrument);
        }
        return core.entry()
                .cancel(session.origin("change", name), order)
                .exceptionallyCompose(failure -> mayBeStaleReject(message, failure)
                        ? core.entry().cancel(session.origin("resent cancel", name), order)
                        : CompletableFuture.failedFuture(failure));
    }

    /**
     * An order that was refused during a database outage is placed when the client resends it. The cluster still
     * remembers that its cancel found no order, so the resent cancel needs another request id. That reject appears as
     * UNKNOWN_ORDER, or as a failure to read the order history.
     */
    private static boolean mayBeStaleReject(final Message message, final Throwable failure) {
        return Repetition.of(message) == Repetition.POSSIBLE_DUPLICATE
                && !Failures.hasCode(failure, "ORDER_CLOSED")
                && !Failures.hasCode(failure, "IN_DOUBT");
    }

    private static boolean namesList(final Message message) {
        return !message.isSetField(OrderID.FIELD)
                && (message.isSetField(ListID.FIELD) || message.isSetField(Tags.ORIGINAL_CLIENT_LIST_ID));
    }

    private CompletableFuture<OrderRecord> lastOfList(final OrderRecord order) {
        return order == null || order.list().id() == 0
                ? CompletableFuture.completedFuture(order)
                : orderNow(
                        order.account(),
                        OrderRef.of(order.list().id() + order.list().size() - 1));
    }

    /** Returns the order from the read model, or null if it is not there. */
    private CompletableFuture<OrderRecord> orderNow(final long account, final OrderRef name) {
        return core.readModel()
                .orderNow(account, name.orderId(), name.clientOrderId())
                .exceptionally(failure -> null);
    }

    /**
     * Checks OrigClOrdID and CancelRestrictions against the order. The checks are skipped if the order is not in the
     * read model.
     */
    private CompletableFuture<OrderRecord> requireMatch(
            final OrderSession session, final Message message, final OrderRef target) {
        final String name = message.getOptionalString(OrigClOrdID.FIELD).orElse("");
        final OrderRef named = session.named(name);
        final boolean isNewName = session.changes().isNaming(name);
        final String restriction =
                message.getOptionalString(Tags.CANCEL_RESTRICTIONS).orElse("");
        final long account = session.client().caller().account();
        final CompletableFuture<OrderRecord> lookup =
                restriction.isEmpty() ? orderNow(account, target) : asOfNow(account, target);
        return lookup.thenCompose(known -> {
            final boolean isOwnName = known == null
                    || name.isEmpty()
                    || known.clientOrderId().isEmpty()
                    || isNewName
                    || name.equals(known.clientOrderId())
                    || named.orderId() == known.orderId();
            return (isOwnName
                            ? CompletableFuture.completedFuture(true)
                            : session.isGiven(known, name).exceptionally(failure -> true))
                    .thenApply(isMatch -> requireMatch(known, isMatch, restriction));
        });
    }

    private static OrderRecord requireMatch(final OrderRecord known, final boolean isMatch, final String restriction) {
        if (!isMatch) {
            throw new ApiException(404, "UNKNOWN_ORDER", "the order with this OrderID (37) has another ClOrdID");
        }
        if (known != null && !restriction.isEmpty() && restriction.equals("1") != (known.filledQuantity() == 0)) {
            throw new ApiException(
                    409,
                    "CANCEL_RESTRICTED",
                    "CancelRestrictions (25002): the order has traded " + FixValues.decimal(known.filledQuantity()));
        }
        return known;
    }

    /** Looks up an order after the read model has caught up with the cluster. */
    private CompletableFuture<OrderRecord> asOfNow(final long account, final OrderRef target) {
        return core.readModel()
                .journalEnd()
                .thenCompose(
                        end -> core.readModel().find(account, target.orderId(), target.clientOrderId(), end, VIEW_WAIT))
                .thenApply(found ->
                        found.orders().isEmpty() ? null : found.orders().get(0));
    }

    /** Amends an order, which then takes the ClOrdID of the request. */
    void amend(final OrderSession session, final int number, final Message message, final String type)
            throws FieldNotFound, IncorrectTagValue {
        final String name = message.getString(ClOrdID.FIELD);
        final OrderRef target = target(session, message);
        final AmendRequest terms = OrderReader.terms(message);
        final long renamed = session.named(name).orderId();
        if (renamed != 0 && Repetition.of(message) == Repetition.POSSIBLE_RESEND) {
            reportStatus(session, number, message, type, renamed);
            return;
        }
        change(session, message, type, new Changes.Change(number, target, Execution.Kind.REPLACED, name, terms), () -> {
            OrderParser.checkClientOrderId(name);
            // Refuse before the lookup, which would hold up the cancels behind it. A repeated request may already have
            // been executed, so refusing it could be untrue.
            if (Repetition.of(message) == Repetition.NONE) {
                session.requireReporting();
            }
            return session.lookUp(requireMatch(session, message, target), known -> {
                requireSame(message, known);
                return core.entry().amend(session.origin("change", name), target, terms);
            });
        });
    }

    void cancelMany(final OrderSession session, final int number, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        final String type = message.getString(MassCancelRequestType.FIELD);
        final boolean isAll = type.equals(String.valueOf(MassCancelRequestType.CANCEL_ALL_ORDERS));
        if (!isAll && !type.equals(String.valueOf(MassCancelRequestType.CANCEL_ORDERS_FOR_A_SECURITY))) {
            throw new IncorrectTagValue(MassCancelRequestType.FIELD, type, "must be 1, for a symbol, or 7, for all");
        }
        if (!isAll && !message.isSetField(Symbol.FIELD)) {
            throw new FieldNotFound(Symbol.FIELD);
        }
        final Side side = message.isSetField(quickfix.field.Side.FIELD) ? OrderReader.side(message) : Side.NULL_VAL;
        final String name = message.getString(ClOrdID.FIELD);
        session.submit(
                number,
                () -> core.commands()
                        .massCancel(
                                session.origin("mass cancel", name),
                                isAll ? 0 : instrument(message).instrumentId(),
                                side,
                                FixValues.isYes(message, Tags.SUB_ACCOUNTS)),
                (result, error) -> session.respond(
                        number,
                        error == null
                                ? Responses.massCancelled(message, AccountCommands.cancelledBy(result))
                                : Responses.massCancelRejected(message, error)));
    }

    private void change(
            final OrderSession session,
            final Message message,
            final String type,
            final Changes.Change change,
            final Supplier<CompletableFuture<PlacedOrder>> request) {
        final int number = change.number();
        // Register the change before sending it, because the journal event may arrive before the response.
        session.changes().add(change);
        session.submit(number, request, (placed, error) -> {
            if (error != null) {
                session.changes().remove(number);
                session.respond(number, Responses.changeRejected(message, type, error));
            } else if (placed.replayed()
                    && Repetition.of(message) != Repetition.POSSIBLE_DUPLICATE
                    && session.changes().contains(number)) {
                // A replay causes no journal event, so respond here.
                reportStatus(session, number, message, type, placed.order().orderId());
            }
        });
    }

    /** Responds with the order's current state to a change that an earlier attempt has already made. */
    private void reportStatus(
            final OrderSession session,
            final int number,
            final Message message,
            final String type,
            final long orderId) {
        final long account = session.client().caller().account();
        session.submit(number, () -> core.finder().latest(account, orderId, ""), (order, error) -> {
            session.changes().remove(number);
            if (order == null) {
                session.respond(number, Responses.changeRejected(message, type, STATE_UNKNOWN));
                return;
            }
            final Message status = session.statusOf(order);
            Responses.copy(message, status, ClOrdID.FIELD, OrigClOrdID.FIELD);
            session.respond(number, status);
        });
    }

    /** Resolves the target order from its id, its list, or its current or original ClOrdID. */
    private static OrderRef target(final OrderSession session, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        if (message.isSetField(OrderID.FIELD)) {
            return byId(message, OrderID.FIELD);
        }
        if (message.isSetField(ListID.FIELD)) {
            return byId(message, ListID.FIELD);
        }
        if (message.isSetField(Tags.ORIGINAL_CLIENT_LIST_ID)) {
            final String list = message.getString(Tags.ORIGINAL_CLIENT_LIST_ID);
            final Long first = session.lists().find(list);
            if (first == null) {
                throw new IncorrectTagValue(Tags.ORIGINAL_CLIENT_LIST_ID, list, "no open list has this id");
            }
            return OrderRef.of(first);
        }
        return session.named(message.getString(OrigClOrdID.FIELD));
    }

    private static OrderRef byId(final Message message, final int field) throws FieldNotFound, IncorrectTagValue {
        final String text = message.getString(field);
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw new IncorrectTagValue(field, text, "must be a number above 0");
        }
        return OrderRef.of(Long.parseLong(text));
    }

    private Instrument instrument(final Message message) {
        return message.getOptionalString(Symbol.FIELD)
                .map(core.instruments()::require)
                .orElse(null);
    }

    /** Rejects a replace whose symbol, side or type differs from the order's, since it may target the wrong order. */
    private void requireSame(final Message message, final OrderRecord known) {
        if (known == null) {
            return;
        }
        final Instrument instrument = instrument(message);
        if (instrument != null && !instrument.symbol().equals(known.symbol())) {
            throw other("Symbol (55)", MarketNames.joined(known.symbol()));
        }
        requireSame(message, quickfix.field.Side.FIELD, "Side (54)", FixValues.side(known.side()));
        requireSame(message, OrdType.FIELD, "OrdType (40)", FixValues.type(known.type()));
    }

    private static void requireSame(final Message message, final int field, final String name, final char expected) {
        final String text = message.getOptionalString(field).orElse(null);
        if (text != null && !text.equals(String.valueOf(expected))) {
            throw other(name, String.valueOf(expected));
        }
    }

    private static ApiException other(final String field, final String expected) {
        return new ApiException(
                400, "OTHER_ORDER", field + ": the order has " + expected + ", which cannot be changed");
    }
}
