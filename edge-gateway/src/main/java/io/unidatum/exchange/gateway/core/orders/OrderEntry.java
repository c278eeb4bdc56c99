package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.history.OrderFinder;
import io.unidatum.exchange.gateway.core.view.Instrument;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Submits order requests to the cluster and completes them once committed. The outcome comes from egress, and the
 * order's terms and fills from the read model once it has reached the outcome's last event. Thread safe; never blocks.
 *
 * <p>Results fail with an {@link ApiException}.
 */
public final class OrderEntry {
    /**
     * The least time for which the cluster remembers a request, and thus the lifetime of an Idempotency-Key. From
     * encoding version 12 on, it starts at the request's deadline, so a retry that is made within it may be delayed.
     */
    public static final Duration DEDUPLICATION_WINDOW = Duration.ofNanos(ProtocolLimits.RETRY_PERIOD_NS);

    /** How long after the first attempt a retry that was made in time can reach the cluster. */
    static final Duration RETRY_REACH = DEDUPLICATION_WINDOW.plusMillis(RequestTime.MAX_WINDOW_MS);

    static final Duration VIEW_WAIT = Duration.ofSeconds(2);

    private final OrderAdmission admission;
    private final CommandSender sender;
    private final ReadModel readModel;
    private final OrderFinder orders;
    private final OrderDryRuns trials;
    private final AcceptedOrders accepted;
    private final InstrumentDirectory instruments;

    public OrderEntry(
            final OrderAdmission admission,
            final CommandSender sender,
            final ReadModel readModel,
            final OrderFinder orders,
            final InstrumentDirectory instruments) {
        this.admission = admission;
        this.sender = sender;
        this.readModel = readModel;
        this.orders = orders;
        this.trials = new OrderDryRuns(sender, readModel);
        this.accepted = new AcceptedOrders(instruments);
        this.instruments = instruments;
    }

    /** Places an order and returns its committed state. */
    public CompletableFuture<PlacedOrder> place(final CommandOrigin origin, final OrderSpec order) {
        return send(origin, order).thenCompose(result -> placed(order, result));
    }

    /** Sends an order. The future completes normally even if the cluster rejects the order. */
    CompletableFuture<Submission> submit(final CommandOrigin origin, final OrderSpec order) {
        return send(origin, order)
                .thenApply(result -> new Submission(
                        Receipt.of(result), () -> placed(order, result).thenApply(List::of)));
    }

    /** Converts a recent cluster time to real time, in ns, so that it can be compared with a client's. */
    long realTimeNs(final long clusterTimeNs) {
        return sender.realTimeNs(clusterTimeNs);
    }

    /** Returns the estimated cluster time, in ns. */
    public long clusterTimeNs() {
        return sender.clusterTimeNs();
    }

    /** Returns the number of seconds after which the cluster has forgotten a request that it has just answered. */
    int secondsRemembered(final CommandOrigin origin) {
        return (int) DEDUPLICATION_WINDOW
                .plusMillis(sender.extraMemoryMs(origin) + 999)
                .toSeconds();
    }

    /** Whether this gateway remembers having sent an order under the same request id. */
    public boolean hasSent(final CommandOrigin origin) {
        return admission.hasAdmitted(origin.requestId());
    }

    /** As {@link #reserve}, but returns false if the rate limit is used up. */
    public boolean tryReserve(final Caller caller) {
        return admission.tryCount(caller);
    }

    private CompletableFuture<CommandResult> send(final CommandOrigin origin, final OrderSpec order) {
        return sender.send(
                EncodedCommand.newOrder(sender.header(origin, Access.TRADE, 1), sendable(order)),
                order.clientOrderId());
    }

    /** Whether the cluster itself rejects stops that would trigger at once. */
    boolean clusterChecksTriggers() {
        return sender.supportsLists();
    }

    /**
     * Adapts an order to the cluster's version. For older clusters, reject-if-triggered is checked here against the
     * last known price.
     */
    private OrderSpec sendable(final OrderSpec order) {
        checkExitOptions(order);
        if (!order.rejectIfTriggered() || clusterChecksTriggers()) {
            return order;
        }
        final long stopPrice = order.stopPrice();
        if (stopPrice != 0 && OrderPreview.hasReached(order, stopPrice, instruments.lastPrice(order.instrumentId()))) {
            throw RejectTable.of(RejectReason.WOULD_TRIGGER).exception();
        }
        return order.rejectingIfTriggered(false);
    }

    private void checkExitOptions(final OrderSpec order) {
        if (order.persistent() && !OrderTypes.stopsLoss(order.type())) {
            throw ApiError.unsupported("only a stop can be persistent: with exits, set it on the stop-loss");
        }
        if ((order.persistent() || order.keepOnDisconnect()) && !sender.supportsLastingStops()) {
            throw ApiError.unsupported(
                    "this exchange has not switched persistent and keep_on_disconnect on yet: leave them out");
        }
    }

    private OrderListRequest sendablePair(final OrderListRequest pair) {
        return OrderListRequest.pair(pair.first(), sendable(pair.last()));
    }

    /** Previews an order with its exits without placing it. Returns the REST response, or fails as the order would. */
    public CompletableFuture<ObjectNode> test(final Caller caller, final OrderSpec order, final List<OrderSpec> exits) {
        admission.admitTest(caller);
        return trials.preview(
                caller, sendable(order), exits.stream().map(this::sendable).toList());
    }

    /**
     * Charges an order to the rate limit in advance. The later command is not charged again if its origin is marked as
     * counted.
     *
     * @throws ApiException if it cannot be placed now.
     */
    public void reserve(final Caller caller) {
        admission.admit(caller, Access.TRADE, 1);
    }

    /** Validates a replacement without executing it, treating the old order's hold as released. */
    public CompletableFuture<Void> checkReplacement(
            final Caller caller, final OrderRef replaced, final OrderSpec order) {
        return trials.checkReplacement(caller, replaced, sendable(order));
    }

    /** Whether the cluster cancels and replaces an order in one command. */
    public boolean replacesAtomically() {
        return sender.supportsReplace();
    }

    /** Sends a replacement. The future completes normally even if the cluster rejects it. */
    CompletableFuture<Submission> submit(final CommandOrigin origin, final Cancellation old, final OrderSpec order) {
        return sender.send(
                        EncodedCommand.replace(sender.header(origin, Access.TRADE, 1), old, sendable(order)),
                        order.clientOrderId())
                .thenApply(result -> new Submission(
                        Receipt.of(result), () -> placed(order, result).thenApply(List::of)));
    }

    /** Places a plain OCO pair, which gets no list id, and returns the limit order and the stop order. */
    public CompletableFuture<List<PlacedOrder>> placePair(final CommandOrigin origin, final OrderListRequest pair) {
        return submitPair(origin, pair).thenCompose(sent -> sent.orders().get());
    }

    private CompletableFuture<Submission> submitPair(final CommandOrigin origin, final OrderListRequest pair) {
        return sender.send(
                        EncodedCommand.oco(sender.header(origin, Access.TRADE, 1), sendablePair(pair)),
                        pair.first().clientOrderId())
                .thenApply(result -> new Submission(Receipt.of(result), () -> placedPair(pair, result)));
    }

    /** Places an order list, and returns the orders in list order. */
    public CompletableFuture<List<PlacedOrder>> place(final CommandOrigin origin, final OrderListRequest list) {
        return submit(origin, list).thenCompose(sent -> sent.orders().get());
    }

    /** Sends an order list. The future completes normally even if the cluster rejects the list. */
    CompletableFuture<Submission> submit(final CommandOrigin origin, final OrderListRequest list) {
        list.orders().forEach(this::checkExitOptions);
        if (!sender.supportsLists()) {
            if (!list.isPlainPair()) {
                throw ApiError.unsupported(
                        "this exchange has not switched order lists on yet: it takes only pairs of a limit order and a "
                                + "stop with the same terms");
            }
            return submitPair(origin, list);
        }
        return sender.send(
                        EncodedCommand.list(sender.header(origin, Access.TRADE, 1), list),
                        list.first().clientOrderId())
                .thenApply(result -> new Submission(Receipt.of(result), () -> placed(list, result)));
    }

    private CompletableFuture<List<PlacedOrder>> placed(final OrderListRequest list, final CommandResult result) {
        if (!result.accepted()) {
            return rejected(result);
        }
        final List<CompletableFuture<PlacedOrder>> each = new ArrayList<>();
        each.add(firstOfList(() -> accepted.ofList(list, 0, result), result));
        for (int i = 1; i < list.orders().size(); i++) {
            each.add(further(accepted.ofList(list, i, result), result));
        }
        return CompletableFuture.allOf(each.toArray(CompletableFuture[]::new))
                .thenApply(done -> each.stream().map(CompletableFuture::join).toList());
    }

    /** Cancels an open order and returns its resulting state. */
    public CompletableFuture<PlacedOrder> cancel(final CommandOrigin origin, final OrderRef target) {
        return sender.send(EncodedCommand.cancel(sender.header(origin, Access.CANCEL, 0), target), null)
                .thenCompose(result -> changed(target, result));
    }

    /**
     * Checks an order that the gateway has found by a name that clients can reuse, before it is cancelled by order id.
     *
     * @throws ApiException UNKNOWN_ORDER if the cancel is late, and the order was placed after the client's time.
     */
    public void requireNotSpared(final CommandOrigin cancel, final OrderRecord found) {
        if (sender.spares(cancel, found.createdNs())) {
            throw RejectTable.of(RejectReason.UNKNOWN_ORDER).exception();
        }
    }

    /** Cancels an open order. Fails without effect if the order belongs to another instrument. */
    public CompletableFuture<PlacedOrder> cancel(
            final CommandOrigin origin, final OrderRef target, final Instrument instrument) {
        final Supplier<CompletableFuture<Void>> check = () -> checkMarket(origin.account(), target, instrument);
        return check.get()
                // Earlier requests that are still in flight may have given the client order id to another order.
                .exceptionallyCompose(failure -> target.orderId() == 0
                        ? origin.turn().afterEarlier(check)
                        : CompletableFuture.failedFuture(failure))
                .thenCompose(checked -> cancel(origin, target));
    }

    /** Looks up an order that is to be cancelled, and fails if it belongs to another instrument. */
    private CompletableFuture<Void> checkMarket(
            final long account, final OrderRef target, final Instrument instrument) {
        return readModel
                .orderNow(account, target.orderId(), target.clientOrderId())
                .exceptionally(failure -> null)
                .thenAccept(found -> requireMarket(found, instrument));
    }

    /**
     * Checks that an order that is to be cancelled belongs to an instrument.
     *
     * @param found null if the read model does not have the order yet, which is then cancelled without this check.
     */
    public static void requireMarket(final OrderRecord found, final Instrument instrument) {
        if (found != null && found.isOpen() && !found.symbol().equals(instrument.symbol())) {
            throw ApiError.notFound(
                    RejectReason.UNKNOWN_ORDER.name(),
                    "this order is in " + found.symbol() + ", not in " + instrument.symbol()
                            + ": it was not cancelled");
        }
    }

    /** Amends an open order and returns its resulting state. */
    public CompletableFuture<PlacedOrder> amend(
            final CommandOrigin origin, final OrderRef target, final AmendRequest terms) {
        return sender.send(EncodedCommand.amend(sender.header(origin, Access.TRADE, 1), target, terms), null)
                .thenCompose(result -> changed(target, result));
    }

    /**
     * Executes the entries of a batch in order, in one message to the cluster. Their request ids derive from the
     * batch's, so a retry is idempotent.
     *
     * @return one future per entry, with its order or OCO pair; each can fail independently with an
     *     {@link ApiException}.
     */
    public List<CompletableFuture<List<PlacedOrder>>> batch(
            final CommandOrigin origin, final List<BatchEntry> requested) {
        final List<BatchEntry> entries = requested.stream().map(this::sendable).toList();
        final int count = (int) entries.stream().filter(BatchEntry::isOrder).count();
        final long fingerprint = IntStream.range(0, entries.size())
                .filter(i -> entries.get(i).isOrder())
                .mapToLong(i -> origin.requestId().part(i).fingerprint())
                .sum();
        final EncodedCommand.Header header =
                sender.header(origin, count == 0 ? Access.CANCEL : Access.TRADE, count, fingerprint);
        final List<EncodedCommand> commands = new ArrayList<>(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            final EncodedCommand command = encode(header.part(i), entries.get(i));
            if (command != null) {
                commands.add(command);
            }
        }
        final var results = commands.isEmpty() ? List.<CompletableFuture<CommandResult>>of() : sender.sendAll(commands);
        final var responses = new ArrayList<CompletableFuture<List<PlacedOrder>>>(entries.size());
        int sent = 0;
        for (final BatchEntry entry : entries) {
            if (entry instanceof BatchEntry.Unreadable unreadable) {
                responses.add(CompletableFuture.failedFuture(unreadable.error().exception()));
            } else {
                responses.add(results.get(sent++).thenCompose(result -> response(entry, result)));
            }
        }
        return responses;
    }

    private BatchEntry sendable(final BatchEntry entry) {
        try {
            if (entry instanceof BatchEntry.Place place) {
                return new BatchEntry.Place(sendable(place.order()));
            }
            return entry instanceof BatchEntry.PlaceOco oco
                    ? new BatchEntry.PlaceOco(sendablePair(oco.orders()))
                    : entry;
        } catch (final ApiException ex) {
            return new BatchEntry.Unreadable(ex.error());
        }
    }

    private static EncodedCommand encode(final EncodedCommand.Header header, final BatchEntry entry) {
        if (entry instanceof BatchEntry.Place place) {
            return EncodedCommand.newOrder(header, place.order());
        }
        if (entry instanceof BatchEntry.PlaceOco oco) {
            return EncodedCommand.oco(header, oco.orders());
        }
        if (entry instanceof BatchEntry.Cancel cancel) {
            return EncodedCommand.cancel(header, cancel.target());
        }
        if (entry instanceof BatchEntry.Amend amend) {
            return EncodedCommand.amend(header, amend.target(), amend.terms());
        }
        return null;
    }

    private CompletableFuture<List<PlacedOrder>> response(final BatchEntry entry, final CommandResult result) {
        if (entry instanceof BatchEntry.Place place) {
            return placed(place.order(), result).thenApply(List::of);
        }
        if (entry instanceof BatchEntry.PlaceOco oco) {
            return placedPair(oco.orders(), result);
        }
        final OrderRef target =
                entry instanceof BatchEntry.Cancel cancel ? cancel.target() : ((BatchEntry.Amend) entry).target();
        return changed(target, result).thenApply(List::of);
    }

    private CompletableFuture<PlacedOrder> placed(final OrderSpec order, final CommandResult result) {
        return result.accepted() ? committed(() -> accepted.ofRequest(order, result), result) : rejected(result);
    }

    private CompletableFuture<List<PlacedOrder>> placedPair(final OrderListRequest pair, final CommandResult result) {
        if (!result.accepted()) {
            return rejected(result);
        }
        return firstOfList(() -> accepted.ofPair(pair, 0, result), result)
                .thenCombine(further(accepted.ofPair(pair, 1, result), result), List::of);
    }

    private CompletableFuture<PlacedOrder> changed(final OrderRef target, final CommandResult result) {
        if (result.rejectReason() == RejectReason.UNSUPPORTED && sender.supportsLists()) {
            return CompletableFuture.failedFuture(ApiError.unsupported(
                    sender.supportsLastingStops()
                            ? "this order is linked: only the prices of exits and persistent pairs can be amended"
                            : "this order is linked to another and cannot be amended"));
        }
        if (result.rejectReason() == RejectReason.UNKNOWN_ORDER) {
            return orders.closedOrder(result.account(), target.orderId(), target.clientOrderId())
                    .thenApply(closed -> {
                        throw unknown(closed);
                    });
        }
        return result.accepted() ? committed(() -> AcceptedOrders.ofChange(result), result) : rejected(result);
    }

    /** Reads the committed order from the read model, falling back to {@code known} if that lags. */
    private CompletableFuture<PlacedOrder> committed(final Supplier<OrderRecord> known, final CommandResult result) {
        return lookUp(result.orderId(), result).handle((found, failure) -> {
            if (failure != null) {
                // The command is committed regardless. This account's reads wait until the read model has
                // caught up.
                readModel.expect(result.account(), result.lastSequence());
            }
            final OrderRecord order = found == null ? known.get() : AcceptedOrders.asOf(found, result);
            return new PlacedOrder(order, result.replayed(), found != null);
        });
    }

    /**
     * Returns the first order of a list. For a retry, it returns the order's current state, as for the other orders,
     * because the cached outcome could make a closed list look open.
     */
    private CompletableFuture<PlacedOrder> firstOfList(final Supplier<OrderRecord> known, final CommandResult result) {
        if (!result.replayed()) {
            return committed(known, result);
        }
        return further(known.get(), result)
                .thenApply(
                        first -> new PlacedOrder(first.order().until(result.lastSequence()), true, first.complete()));
    }

    /** Reads an order of a list from the read model, since the outcome describes only the first. */
    private CompletableFuture<PlacedOrder> further(final OrderRecord known, final CommandResult result) {
        return lookUp(known.orderId(), result)
                .handle((found, failure) ->
                        new PlacedOrder(found == null ? known : found, result.replayed(), found != null));
    }

    /** Reads an order of an accepted command. By the time of a retry, the order or its fills may have been evicted. */
    private CompletableFuture<OrderRecord> lookUp(final long orderId, final CommandResult result) {
        return readModel
                .order(result.account(), orderId, result.lastSequence(), VIEW_WAIT)
                .thenCompose(found -> found == null || result.replayed() && found.lacksFills()
                        ? orders.order(result.account(), orderId, result.lastSequence())
                        : CompletableFuture.completedFuture(found));
    }

    private static <T> CompletableFuture<T> rejected(final CommandResult result) {
        return CompletableFuture.failedFuture(
                RejectTable.of(result.rejectReason()).exception());
    }

    private static ApiException unknown(final OrderRecord closed) {
        if (closed != null) {
            return ApiError.conflict(
                    "ORDER_CLOSED",
                    "the order is already " + OrderRecord.name(closed.status()) + " and cannot be changed");
        }
        return RejectTable.of(RejectReason.UNKNOWN_ORDER).exception();
    }
}
