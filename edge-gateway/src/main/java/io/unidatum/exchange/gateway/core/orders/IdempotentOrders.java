package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.history.OrderFinder;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Makes retries idempotent for orders and lists that are identified by client ids, as in FIX and the spot API.
 *
 * <p>Like every write, they get a request id that is the same for each attempt, so the cluster executes them once
 * within {@link OrderEntry#DEDUPLICATION_WINDOW}. These protocols cannot mark a response as a replay, so a repetition
 * is answered with the present state of its orders instead of the remembered outcome.
 *
 * <p>A client may also reuse an id on purpose. That is safe if the earlier request was rejected, or ended without a
 * trade. The new request id is derived from the earlier outcome, so all gateways choose the same one. Thread safe.
 */
public final class IdempotentOrders {
    /**
     * The maximum number of rejected attempts under one client id. Each adds a cluster round trip to every later
     * attempt.
     */
    private static final int MAX_REJECTS = 8;

    private final OrderEntry entry;
    private final InstrumentDirectory instruments;
    private final SaleByAmount sales;
    private final EarlierOrders earlier;

    public IdempotentOrders(
            final OrderEntry entry,
            final ReadModel readModel,
            final OrderFinder finder,
            final InstrumentDirectory instruments) {
        this.entry = entry;
        this.instruments = instruments;
        this.sales = new SaleByAmount(readModel);
        this.earlier = new EarlierOrders(entry, readModel, finder);
    }

    /** The protocol-specific details of one attempt. */
    public interface Request {
        Caller caller();

        /**
         * Whether the request was provably created after the given real time. If so, it cannot be a third party's
         * replay of a message that was executed at that time.
         */
        boolean isNewerThan(long timeNs);

        /**
         * Returns the command's origin. Its request id derives from the idempotency key, or from the request's
         * signature if the key is null.
         */
        CommandOrigin origin(String key);
    }

    /** The outcome of an accepted request. {@code isRepeated} is true if an earlier attempt placed the orders. */
    public record Outcome(boolean isRepeated, Supplier<CompletableFuture<List<OrderRecord>>> lookup) {
        public static Outcome repeated(final List<OrderRecord> orders) {
            return new Outcome(true, () -> CompletableFuture.completedFuture(orders));
        }

        /**
         * Returns the orders. For new orders this waits for the read model, so callers that follow the journal may omit
         * the call.
         */
        public CompletableFuture<List<OrderRecord>> orders() {
            return lookup.get();
        }
    }

    public EarlierOrders earlier() {
        return earlier;
    }

    public PlacementRequest placement(final OrderSpec order) {
        return placement(order, entry::submitOrder);
    }

    /**
     * Creates the placement of a single order, which is sent by {@code command}. For a sale by amount, the quantity is
     * computed before sending.
     */
    public PlacementRequest placement(
            final OrderSpec order, final BiFunction<CommandOrigin, OrderSpec, CompletableFuture<Submission>> command) {
        return new PlacementRequest(List.of(order), "", origin -> sales.sized(origin.account(), order)
                .thenCompose(sized -> command.apply(origin, sized)));
    }

    public PlacementRequest placement(final OrderListRequest list) {
        return new PlacementRequest(list.orders(), list.clientListId(), origin -> entry.submitList(origin, list));
    }

    /** Places orders under a request id that cannot be reused within the window. Fails if they are rejected. */
    public CompletableFuture<Outcome> place(final CommandOrigin origin, final PlacementRequest placement) {
        return send(
                origin,
                placement,
                replay -> !replay.receipt().accepted()
                        ? outcomeOf(replay)
                        : accepted(
                                        origin.account(),
                                        placement,
                                        OrderRef.of(replay.receipt().id()))
                                .thenApply(Outcome::repeated));
    }

    /**
     * Places orders unless the same request has orders that are open or have traded. Fails if they are rejected.
     *
     * @param key the idempotency key, which is the same for each attempt. It is null if the client gave no id, in which
     *     case the signature identifies the request.
     */
    public CompletableFuture<Outcome> place(final Request request, final String key, final PlacementRequest placement) {
        return key == null
                ? place(request.origin(null), placement)
                : attempt(new Retry(request, key, placement, false), key, 0);
    }

    /** Cancels an order and places another in one command, under the same rule as {@link #place}. */
    public CompletableFuture<Outcome> replace(
            final Request request, final String key, final Cancellation old, final OrderSpec order) {
        final PlacementRequest placement =
                placement(order, (origin, sized) -> entry.submitReplacement(origin, old, sized));
        return key == null
                ? place(request.origin(null), placement)
                : attempt(new Retry(request, key, placement, true), key, 0);
    }

    private record Retry(Request request, String firstKey, PlacementRequest placement, boolean replaces) {
        /** Returns the idempotency key for a request that reuses the client order id of the given closed order. */
        String keyAfter(final OrderRecord previous) {
            return firstKey + '#' + previous.orderId();
        }
    }

    private CompletableFuture<Outcome> attempt(final Retry retry, final String key, final int rejects) {
        final CommandOrigin origin = retry.request().origin(key);
        if (entry.recentIds().use(origin.requestId())) {
            // The cluster may replay an outcome, after which the order can need another command under a derived id.
            origin.turn().hold();
        }
        return send(
                origin,
                retry.placement(),
                replay -> replay.receipt().accepted()
                        ? afterAcceptance(retry, replay.receipt().id())
                        : isPlacedAnyway(retry, replay.receipt())
                                .thenCompose(isPlaced ->
                                        isPlaced ? outcomeOf(replay) : afterReject(retry, key, rejects, replay)));
    }

    /**
     * Whether the new order of a rejected cancel-replace was placed separately afterwards, as clients can request. If
     * so, a retry must get the original reject, because executing it would replace that order with a duplicate.
     */
    private CompletableFuture<Boolean> isPlacedAnyway(final Retry retry, final Receipt reject) {
        if (!retry.replaces()) {
            return CompletableFuture.completedFuture(false);
        }
        return earlier.recent(retry.request().caller().account(), retry.placement())
                .handle((found, failure) -> {
                    if (failure != null) {
                        throw ApiError.inDoubt(retry.placement().clientOrderId());
                    }
                    return hasEffect(found) && found.get(0).createdNs() >= reject.timeNs();
                });
    }

    private CompletableFuture<Outcome> afterAcceptance(final Retry retry, final long earlierId) {
        return accepted(retry.request().caller().account(), retry.placement(), OrderRef.of(earlierId))
                .thenCompose(orders -> hasEffect(orders)
                        ? CompletableFuture.completedFuture(Outcome.repeated(orders))
                        : afterEnd(retry));
    }

    /**
     * Continues a request whose earlier orders closed without trading. The client id may have been reused since, so the
     * newest orders with that id determine whether this is a retry or a new request.
     */
    private CompletableFuture<Outcome> afterEnd(final Retry retry) {
        final PlacementRequest placement = retry.placement();
        return accepted(retry.request().caller().account(), placement, OrderRef.of(placement.clientOrderId()))
                .thenCompose(newest -> isEffectOf(retry, newest)
                        .thenCompose(isRepeated -> isRepeated
                                ? CompletableFuture.completedFuture(Outcome.repeated(newest))
                                : reuseId(retry, newest)));
    }

    /** Whether these orders are open or have traded, and an earlier attempt of the request placed them. */
    private CompletableFuture<Boolean> isEffectOf(final Retry retry, final List<OrderRecord> orders) {
        final PlacementRequest placement = retry.placement();
        if (!hasEffect(orders)) {
            return CompletableFuture.completedFuture(false);
        }
        final boolean looksAlike = placement.mayHavePlaced(orders);
        if (looksAlike || placement.isSaleByAmount()) {
            return CompletableFuture.completedFuture(looksAlike);
        }
        // An amended order no longer matches the terms of its request, so query the cluster by idempotency key instead.
        final OrderRecord first = orders.get(0);
        return earlier.replacedBy(first, OrderRef.of(placement.clientOrderId()))
                .thenCompose(previous -> wasPlacedUnder(retry, retry.keyAfter(previous), 0, first.orderId()));
    }

    /**
     * Whether the given order was placed under an idempotency key, or under a successor key derived after a reject.
     * This only retrieves cached outcomes from the cluster, and executes nothing.
     */
    private static CompletableFuture<Boolean> wasPlacedUnder(
            final Retry retry, final String key, final int rejects, final long orderId) {
        final CommandOrigin origin = retry.request().origin(key).replayOnly();
        return retry.placement().command().apply(origin).thenCompose(sent -> {
            final Receipt receipt = sent.receipt();
            return receipt.replayed() && !receipt.accepted() && rejects < MAX_REJECTS
                    ? wasPlacedUnder(retry, keyAfterReject(key, receipt), rejects + 1, orderId)
                    : CompletableFuture.completedFuture(receipt.accepted() && receipt.id() == orderId);
        });
    }

    private CompletableFuture<Outcome> reuseId(final Retry retry, final List<OrderRecord> newest) {
        final OrderRecord first = newest.get(0);
        // An open order with the same client id may be the one being replaced, so leave that case to the engine.
        final boolean isOpen = newest.stream().anyMatch(OrderRecord::isOpen);
        if (isOpen && !retry.replaces() || !retry.request().isNewerThan(entry.realTimeNs(first.createdNs()))) {
            throw RejectTable.of(RejectReason.DUPLICATE_CLIENT_ORDER_ID).exception();
        }
        return attempt(retry, retry.keyAfter(first), 0);
    }

    private static String keyAfterReject(final String key, final Receipt reject) {
        return key + '!' + reject.timeNs();
    }

    private CompletableFuture<Outcome> afterReject(
            final Retry retry, final String key, final int rejects, final Submission replay) {
        final Receipt reject = replay.receipt();
        if (!retry.request().isNewerThan(entry.realTimeNs(reject.timeNs()))) {
            return outcomeOf(replay);
        }
        if (rejects == MAX_REJECTS) {
            final int waitSeconds = entry.secondsRemembered(retry.request().origin(key));
            final String message = "this order was refused " + MAX_REJECTS + " times under this id ("
                    + RejectTable.of(reject.rejectReason()).message() + "): change the id, or wait " + waitSeconds
                    + " s";
            throw ApiError.rateLimited(message, waitSeconds);
        }
        return attempt(retry, keyAfterReject(key, reject), rejects + 1);
    }

    /** Finds orders that the cluster is known to have accepted. */
    private CompletableFuture<List<OrderRecord>> accepted(
            final long account, final PlacementRequest placement, final OrderRef name) {
        return earlier.newest(account, placement, name).thenApply(found -> {
            if (found.isEmpty()) {
                throw ApiError.inDoubt(placement.clientOrderId());
            }
            return found;
        });
    }

    private CompletableFuture<Outcome> send(
            final CommandOrigin origin,
            final PlacementRequest placement,
            final Function<Submission, CompletableFuture<Outcome>> onReplay) {
        return Failures.attempt(() -> placement.command().apply(origin))
                .thenCompose(sent -> sent.receipt().replayed() ? onReplay.apply(sent) : outcomeOf(sent))
                .exceptionallyCompose(failure -> placement.isSaleByAmount()
                        ? soldBefore(origin.account(), placement, failure)
                        : CompletableFuture.failedFuture(failure));
    }

    private static CompletableFuture<Outcome> outcomeOf(final Submission sent) {
        final Outcome outcome = new Outcome(false, () -> sent.orders()
                .get()
                .thenApply(placed -> placed.stream().map(PlacedOrder::order).toList()));
        // For a rejected command, fetching the orders fails with the reject.
        return sent.receipt().accepted()
                ? CompletableFuture.completedFuture(outcome)
                : outcome.orders().thenApply(none -> outcome);
    }

    /**
     * Recognises the retry of a sale by amount. The first attempt moves the book, so the retry may find no bids, or
     * compute a different quantity that the cluster treats as a different order.
     */
    private CompletableFuture<Outcome> soldBefore(
            final long account, final PlacementRequest placement, final Throwable failure) {
        final boolean isRemembered = Failures.hasCode(failure, RejectReason.REQUEST_ID_REUSED.name());
        if (!isRemembered
                && !Failures.hasCode(failure, RejectReason.NO_LIQUIDITY.name())
                && !Failures.hasCode(failure, RejectReason.INVALID_QUOTE_AMOUNT.name())) {
            return CompletableFuture.failedFuture(failure);
        }
        return earlier.recent(account, placement)
                .exceptionally(lookupFailure -> {
                    throw ApiError.inDoubt(placement.clientOrderId());
                })
                .thenCompose(found -> hasEffect(found) || isRemembered && !found.isEmpty()
                        ? CompletableFuture.completedFuture(Outcome.repeated(found))
                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean hasEffect(final List<OrderRecord> orders) {
        return orders.stream().anyMatch(order -> order.isOpen() || order.filledQuantity() != 0);
    }

    /**
     * Checks the stop of an OCO pair. Unlike a cluster reject, this one is not cached, so a retry can succeed once the
     * price moves. A retry of a pair that was accepted before the market reached its stop price returns that pair.
     *
     * @return null if the pair is to be placed, else the earlier one.
     */
    public CompletableFuture<Outcome> checkStop(final Request request, final OrderListRequest list) {
        return list.type() == ListType.OCO && list.orders().stream().anyMatch(this::isReached)
                ? requireAcceptedInTime(request, placement(list))
                : CompletableFuture.completedFuture(null);
    }

    /** Returns the order, with its quantity computed if it is a sale by amount. */
    public CompletableFuture<OrderSpec> sized(final Request request, final OrderSpec order) {
        return sales.sized(request.caller().account(), order);
    }

    private boolean isReached(final OrderSpec order) {
        final long stopPrice = order.stopPrice();
        return stopPrice != 0 && OrderPreview.hasReached(order, stopPrice, instruments.lastPrice(order.instrumentId()));
    }

    private CompletableFuture<Outcome> requireAcceptedInTime(final Request request, final PlacementRequest placement) {
        return earlier.recent(request.caller().account(), placement).handle((found, failure) -> {
            if (failure != null) {
                throw ApiError.inDoubt(placement.clientOrderId());
            }
            if (!hasEffect(found)) {
                throw ApiError.badRequest("INVALID_OCO", "the last price has reached the stop price already");
            }
            return Outcome.repeated(found);
        });
    }

    /**
     * Returns a list's idempotency key. A plain pair has a format of its own, which gateways of 0.6.0 use too,
     * unless it has a list id that the format does not cover.
     */
    public String keyOf(final OrderListRequest list) {
        final OrderSpec limit = list.first();
        final OrderSpec stop = list.last();
        final String name = list.clientListId();
        if (!list.isPlainPair() || !name.isEmpty() && !name.equals(limit.clientOrderId())) {
            return list.orders().stream()
                    .map(this::keyOf)
                    .collect(Collectors.joining("\n", list.type() + " " + name + '\n', ""));
        }
        return "pair " + limit.clientOrderId() + '\n' + stop.clientOrderId() + '\n' + limit.instrumentId() + ' '
                + limit.side() + ' ' + limit.prevention() + ' ' + limit.quantity() + ' ' + limit.price() + ' '
                + stop.stopPrice() + ' ' + stop.price();
    }

    /**
     * Builds an idempotency key from an order's content. It contains characters that are invalid in an Idempotency-Key
     * header, so it cannot collide with a client's key.
     */
    public String keyOf(final OrderSpec order) {
        return "order " + order.clientOrderId() + '\n' + order.instrumentId() + ' ' + order.side() + ' '
                + order.type() + ' ' + order.timeInForce() + ' ' + order.prevention() + ' ' + order.postOnly() + ' '
                + order.price() + ' ' + order.quantity() + ' ' + order.stopPrice() + ' '
                + order.displayQuantity() + ' ' + order.quoteAmount() + ' '
                + order.trailingRate();
    }

    /** Identifies a replacement by the order that it cancels and the one that it places. */
    public String keyOf(final Cancellation old, final OrderSpec order) {
        return "replace " + old.order().orderId() + ' ' + old.requiredStatus() + ' '
                + old.order().clientOrderId() + '\n' + keyOf(order);
    }
}
