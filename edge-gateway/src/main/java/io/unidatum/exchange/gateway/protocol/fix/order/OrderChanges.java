package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.alias.Alias;
import io.unidatum.exchange.gateway.core.orders.AmendRequest;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.orders.PlacedOrder;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.sbe.common.Side;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.ListID;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MsgType;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.Symbol;

/**
 * Handles cancel, replace and amend requests. Successful changes of an order are reported from the journal rather than
 * here.
 */
record OrderChanges(Core core) {
    private static final long MATCH_WAIT_MS = 2_000;
    private static final Pattern ID = Pattern.compile("[1-9][0-9]{0,17}");

    /** Stands for the order of a list that has not been looked up yet. */
    private static final OrderRef NOT_YET_KNOWN = OrderRef.of(Long.MAX_VALUE);

    private static final ApiError STATE_UNKNOWN = new ApiError(
            504, "IN_DOUBT", "this request was executed earlier, but the order's state cannot be read now");

    /** The order to send a command for, and that order as the read model has it, or null. */
    private record Found(OrderRef order, OrderRecord known) {}

    void cancel(final OrderSession session, final int number, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        final String name = message.getString(ClOrdID.FIELD);
        final RequestTime time = session.times().ofCancel(message);
        if (message.isSetField(OrigClOrdID.FIELD)) {
            // In FIX 4.4, the cancel of one order also states the list that the order belongs to.
            message.removeField(ListID.FIELD);
        }
        final Target target = target(session, message);
        final Changes.Change change = new Changes.Change(number, target.now(), Execution.Kind.CANCELLED, name, null);
        final RequestAlias alias = new RequestAlias(session, Alias.Kind.CANCEL, name);
        final OrderLookups lookups = session.lookups();
        final boolean isPlain = !message.isSetField(Tags.CANCEL_RESTRICTIONS)
                && !(message.isSetField(OrderID.FIELD) && message.isSetField(OrigClOrdID.FIELD))
                && !namesList(message);
        // Start this lookup before the request's turn, so that a burst of cancels waits for the read model only once.
        final CompletableFuture<Found> found =
                target.resolved().thenCompose(order -> lookups.now(order).thenApply(known -> new Found(order, known)));
        found.thenAccept(early -> {
            // Any other cancel is likely to be rejected, so its id can wait for the outcome.
            if (early.known() != null && early.known().isOpen()) {
                alias.give(early.order(), early.known());
            }
        });
        final Target original = original(session, message);

        change(session, message, MsgType.ORDER_CANCEL_REQUEST, change, target, alias, () -> {
            if (!isPlain) {
                final CompletableFuture<Found> checked = target.resolved()
                        .thenCompose(lookups::resolve)
                        .thenCompose(order -> requireMatch(lookups, message, order, original))
                        .thenCompose(matched -> namesList(message)
                                ? endOfList(lookups, matched)
                                : CompletableFuture.completedFuture(matched));
                return session.lookUp(checked, order -> cancel(session, message, time, change, order));
            }
            return message.isSetField(Symbol.FIELD) || !target.resolved().isDone()
                    ? session.lookUp(found, order -> cancel(session, message, time, change, order))
                    : cancel(session, message, time, change, new Found(target.now(), null));
        });
    }

    /** Sends a cancel at once, unless the order as the read model knows it belongs to another instrument. */
    private CompletableFuture<PlacedOrder> cancel(
            final OrderSession session,
            final Message message,
            final RequestTime time,
            final Changes.Change change,
            final Found found) {
        final InstrumentInfo instrument = instrument(message);
        if (instrument != null) {
            OrderEntry.requireMarket(found.known(), instrument);
        }
        final boolean isRestricted = message.isSetField(Tags.CANCEL_RESTRICTIONS);
        final CommandOrigin own = session.origin("change", change.name()).at(time);
        if (found.known() != null
                && !message.isSetField(OrderID.FIELD)
                && !message.isSetField(ListID.FIELD)
                && found.order().orderId() != 0) {
            // The cluster spares no order that a cancel names by its id.
            core.entry().requireNotSpared(time, found.known());
        }
        final BiFunction<CommandOrigin, OrderRef, CompletableFuture<PlacedOrder>> send = (origin, order) -> {
            redirect(session, change, order);
            if (origin != own) {
                return instrument == null
                        ? core.entry().cancel(origin, order)
                        : core.entry().cancel(origin, order, instrument);
            }
            return core.entry()
                    .cancel(origin, order)
                    .exceptionallyCompose(failure -> mayBeStaleReject(message, failure)
                            ? core.entry()
                                    .cancel(
                                            session.origin("resent cancel", change.name())
                                                    .at(time),
                                            order)
                            : CompletableFuture.failedFuture(failure));
        };
        // A restriction was checked only for the order that has been found.
        return isRestricted
                ? send.apply(own, found.order())
                : session.lookups().aliases().cancel(own, found.order(), send);
    }

    /** Call before sending the command, so that its event cannot arrive first. */
    private static void redirect(final OrderSession session, final Changes.Change change, final OrderRef order) {
        if (!order.equals(change.order())) {
            session.client().execute(() -> session.changes().redirect(change.number(), order));
        }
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

    /** A persistent stop survives the cancellation of its siblings, so it must be cancelled itself to end its list. */
    private static CompletableFuture<Found> endOfList(final OrderLookups lookups, final Found found) {
        final OrderRecord order = found.known();
        if (order == null || order.list().id() == 0) {
            return CompletableFuture.completedFuture(found);
        }
        final OrderRef last = OrderRef.of(order.list().id() + order.list().size() - 1);
        return lookups.now(last)
                .thenApply(stop -> stop != null && stop.isPersistentStop() ? new Found(last, stop) : found);
    }

    /** Returns what this session means by a request's OrigClOrdID, or null if it has none. */
    private static Target original(final OrderSession session, final Message message) {
        return message.getOptionalString(OrigClOrdID.FIELD)
                .map(session.ids()::named)
                .orElse(null);
    }

    /**
     * Checks OrigClOrdID and CancelRestrictions against the order. The checks are skipped if the order is not in the
     * read model.
     */
    private static CompletableFuture<Found> requireMatch(
            final OrderLookups lookups, final Message message, final OrderRef order, final Target original) {
        final String name = message.getOptionalString(OrigClOrdID.FIELD).orElse("");
        final String restriction =
                message.getOptionalString(Tags.CANCEL_RESTRICTIONS).orElse("");
        return (restriction.isEmpty() ? lookups.now(order) : lookups.caughtUp(order)).thenCompose(known -> {
            final boolean isOwnName = known == null
                    || original == null
                    || !message.isSetField(OrderID.FIELD) && !namesList(message)
                    || known.clientOrderId().isEmpty()
                    || original.now().isOf(known);
            return (isOwnName
                            ? CompletableFuture.completedFuture(true)
                            : lookups.aliases()
                                    .isNameOf(known, Alias.Kind.ORDER, name)
                                    .exceptionally(failure -> true)
                                    .completeOnTimeout(true, MATCH_WAIT_MS, TimeUnit.MILLISECONDS))
                    .thenApply(isMatch -> new Found(order, requireMatch(known, isMatch, restriction)));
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

    /** Amends an order, which then takes the ClOrdID of the request. */
    void amend(final OrderSession session, final int number, final Message message, final String type)
            throws FieldNotFound, IncorrectTagValue {
        final String name = message.getString(ClOrdID.FIELD);
        final Target target = target(session, message);
        final Target original = original(session, message);
        final AmendRequest terms = OrderReader.terms(message);
        final RestatedTerms restated = new RestatedTerms(message, core.instruments());
        final CompletableFuture<?> earlier = session.earlierOutcomes();
        final RequestTime time = session.times().ofOrder(message);
        final Long renamed = session.ids().reportedAs(name);
        if (renamed != null && Repetition.of(message) == Repetition.POSSIBLE_RESEND) {
            reportStatus(session, number, message, type, renamed);
            return;
        }

        final RequestAlias alias = new RequestAlias(session, Alias.Kind.ORDER, name);
        // Start before the request's turn, so that a burst of replaces shares its commits.
        final CompletableFuture<OrderRef> named = Failures.attempt(() -> {
            OrderParser.checkClientOrderId(name);
            requireReporting(session, message);
            return target.resolved().thenCompose(order -> giveName(session.lookups(), alias, name, order));
        });
        final Runnable takeBack = session.ids()
                .onRequested(name, target.now().orderId() != 0 ? target : new Target(target.now(), alias.settled()));
        alias.settled().thenRun(() -> {
            if (alias.isUnbound()) {
                session.client().executeAlways(takeBack);
            }
        });

        final Changes.Change change = new Changes.Change(number, target.now(), Execution.Kind.REPLACED, name, terms);
        change(session, message, type, change, target, alias, () -> {
            // Refuse before the lookup, which would hold up the cancels behind it.
            requireReporting(session, message);
            final CompletableFuture<Found> checked = named.thenCompose(
                            order -> requireMatch(session.lookups(), message, order, original))
                    .thenCompose(found -> requireSame(session.lookups(), restated, found, earlier));
            return session.lookUp(checked, found -> {
                redirect(session, change, found.order());
                session.onSending();
                final AmendRequest changed = RestatedTerms.withoutFixedTrigger(terms, found.known());
                return core.entry().amend(session.origin("change", name).at(time), found.order(), changed);
            });
        });
    }

    /**
     * Compares the restated terms with the order. The read model may not have the order or its latest quantity yet, so
     * anything but an agreement is checked again once the earlier requests have taken effect.
     */
    private static CompletableFuture<Found> requireSame(
            final OrderLookups lookups,
            final RestatedTerms restated,
            final Found found,
            final CompletableFuture<?> earlier) {
        if (restated.isEmpty()
                || found.known() != null && found.known().isOpen() && restated.agreeWith(found.known())) {
            return CompletableFuture.completedFuture(found);
        }
        return earlier.thenCompose(done -> lookups.caughtUp(found.order())).thenApply(known -> {
            if (known != null) {
                restated.require(known);
            }
            return new Found(found.order(), known);
        });
    }

    /** A repeated request may already have been executed, so refusing it could be untrue. */
    private static void requireReporting(final OrderSession session, final Message message) {
        if (Repetition.of(message) == Repetition.NONE) {
            session.requireReporting();
        }
    }

    /** Stores a new ClOrdID before its request is sent, so that it outlives this gateway. Returns its order. */
    private static CompletableFuture<OrderRef> giveName(
            final OrderLookups lookups, final RequestAlias alias, final String name, final OrderRef target) {
        final CompletableFuture<OrderRecord> holder = lookups.namedNow(OrderRef.of(name));
        return lookups.resolve(target)
                .thenCombine(holder, (order, other) -> {
                    if (other != null && other.isOpen() && !order.isOf(other)) {
                        throw OrderSession.ID_IN_USE.exception();
                    }
                    return order;
                })
                .thenCompose(order -> lookups.now(order)
                        .thenCompose(known -> alias.give(order, known))
                        .thenApply(stored -> order));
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
        final RequestTime time = session.times().ofCancel(message);
        session.submit(
                number,
                () -> core.commands()
                        .massCancel(
                                massCancelOrigin(session, message, name).at(time),
                                isAll ? 0 : instrument(message).instrumentId(),
                                side,
                                FixValues.isYes(message, Tags.SUB_ACCOUNTS)),
                (result, error) -> session.respond(
                        number,
                        error == null
                                ? Responses.massCancelled(message, result)
                                : Responses.massCancelRejected(message, error)));
    }

    /**
     * An order whose refusal was never stored is placed when the client resends it. A mass cancel that is resent behind
     * it must then be executed again, rather than get its first outcome.
     */
    private static CommandOrigin massCancelOrigin(
            final OrderSession session, final Message message, final String name) {
        return Repetition.of(message) == Repetition.POSSIBLE_DUPLICATE && session.hasPlacedResentOrder()
                ? session.origin("resent mass cancel", UUID.randomUUID().toString())
                : session.origin("mass cancel", name);
    }

    private void change(
            final OrderSession session,
            final Message message,
            final String type,
            final Changes.Change change,
            final Target target,
            final RequestAlias alias,
            final Supplier<CompletableFuture<PlacedOrder>> request) {
        final int number = change.number();
        // Register the change before sending it, because the journal event may arrive before the response.
        session.changes().add(change);
        session.expect(alias.settled());
        final Supplier<CompletableFuture<PlacedOrder>> naming = () -> Failures.attempt(request)
                .whenComplete((placed, failure) -> alias.onOutcome(target.now(), placed, failure));
        session.submit(number, naming, (placed, error) -> {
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

    /** Resolves the target order from its id, its list, or any of its ClOrdIDs. */
    private static Target target(final OrderSession session, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        if (message.isSetField(OrderID.FIELD)) {
            return Target.of(byId(message, OrderID.FIELD));
        }
        if (message.isSetField(ListID.FIELD)) {
            return Target.of(byId(message, ListID.FIELD));
        }
        if (message.isSetField(Tags.ORIGINAL_CLIENT_LIST_ID)) {
            final String list = message.getString(Tags.ORIGINAL_CLIENT_LIST_ID);
            final Long first = session.lists().find(list);
            if (first != null) {
                return Target.of(OrderRef.of(first));
            }
            // The list may still be in flight, have ended, or belong to another session.
            return new Target(NOT_YET_KNOWN, session.earlierOutcomes().thenCompose(done -> session.lookups()
                    .endOfList(list)));
        }
        return session.ids().named(message.getString(OrigClOrdID.FIELD));
    }

    private static OrderRef byId(final Message message, final int field) throws FieldNotFound, IncorrectTagValue {
        final String text = message.getString(field);
        if (!ID.matcher(text).matches()) {
            throw new IncorrectTagValue(field, text, "must be a number above 0");
        }
        return OrderRef.of(Long.parseLong(text));
    }

    private InstrumentInfo instrument(final Message message) {
        return message.getOptionalString(Symbol.FIELD)
                .map(core.instruments()::require)
                .orElse(null);
    }
}
