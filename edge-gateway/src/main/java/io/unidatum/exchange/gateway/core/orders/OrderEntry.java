package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.history.OrderFinder;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin.Source;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Sends order requests to the cluster and completes them once committed. {@link OrderAdapter} fits a request to the
 * cluster's encoding version, and {@link OrderReadBack} turns its outcome into orders. Thread safe; never blocks.
 *
 * <p>Results fail with an {@link ApiException}. Only a {@link Submission} carries a reject as its value.
 */
public final class OrderEntry {
    /**
     * The least time for which the cluster remembers a request, and thus the lifetime of an Idempotency-Key. It
     * starts at the request's deadline, so a retry that is made within it may be delayed.
     */
    public static final Duration DEDUPLICATION_WINDOW = Duration.ofNanos(ProtocolLimits.RETRY_PERIOD_NS);

    /** How long after the first attempt a retry that was made in time can reach the cluster. */
    static final Duration RETRY_REACH = DEDUPLICATION_WINDOW.plusMillis(RequestTime.MAX_WINDOW_MS);

    static final Duration VIEW_WAIT = Duration.ofSeconds(2);

    private final OrderAdmission admission;
    private final CommandSender sender;
    private final ReadModel readModel;
    private final OrderAdapter adapter;
    private final OrderReadBack readBack;
    private final OrderDryRuns dryRuns;

    /** An election prolongs the time for which the cluster remembers a request. */
    private final RecentRequestIds recentIds = new RecentRequestIds(RETRY_REACH.multipliedBy(2), System::nanoTime);

    public OrderEntry(
            final OrderAdmission admission,
            final CommandSender sender,
            final ReadModel readModel,
            final OrderFinder orders,
            final InstrumentDirectory instruments) {
        this.admission = admission;
        this.sender = sender;
        this.readModel = readModel;
        this.adapter = new OrderAdapter(readModel);
        this.readBack = new OrderReadBack(readModel, orders, new AcceptedOrders(instruments));
        this.dryRuns = new OrderDryRuns(sender, readModel);
    }

    /** Places an order and returns its committed state. */
    public CompletableFuture<PlacedOrder> place(final CommandOrigin origin, final OrderSpec order) {
        return sendOrder(origin, order).thenCompose(result -> readBack.ofOrder(order, result));
    }

    /** Places a plain OCO pair, which gets no list id, and returns the limit order and the stop order. */
    public CompletableFuture<List<PlacedOrder>> placePair(final CommandOrigin origin, final OrderListRequest pair) {
        return sender.send(
                        EncodedCommand.oco(orderHeader(origin), adapter.pair(pair)),
                        pair.first().clientOrderId())
                .thenCompose(result -> readBack.ofPair(pair, result));
    }

    /** Places an order list, and returns the orders in list order. */
    public CompletableFuture<List<PlacedOrder>> placeList(final CommandOrigin origin, final OrderListRequest list) {
        return submitList(origin, list).thenCompose(sent -> sent.orders().get());
    }

    CompletableFuture<Submission> submitOrder(final CommandOrigin origin, final OrderSpec order) {
        return sendOrder(origin, order).thenApply(result -> submissionOf(order, result));
    }

    CompletableFuture<Submission> submitReplacement(
            final CommandOrigin origin, final Cancellation old, final OrderSpec order) {
        return sender.send(
                        EncodedCommand.replace(orderHeader(origin), old, OrderAdapter.checked(order)),
                        order.clientOrderId())
                .thenApply(result -> submissionOf(order, result));
    }

    CompletableFuture<Submission> submitList(final CommandOrigin origin, final OrderListRequest list) {
        list.orders().forEach(OrderAdapter::checked);
        return sender.send(
                        EncodedCommand.list(orderHeader(origin), list),
                        list.first().clientOrderId())
                .thenApply(result -> new Submission(Receipt.of(result), () -> readBack.ofList(list, result)));
    }

    private CompletableFuture<CommandResult> sendOrder(final CommandOrigin origin, final OrderSpec order) {
        return sender.send(
                EncodedCommand.newOrder(orderHeader(origin), OrderAdapter.checked(order)), order.clientOrderId());
    }

    private Submission submissionOf(final OrderSpec order, final CommandResult result) {
        return new Submission(
                Receipt.of(result), () -> readBack.ofOrder(order, result).thenApply(List::of));
    }

    /** Returns the header of a command that counts as one order. */
    private EncodedCommand.Header orderHeader(final CommandOrigin origin) {
        return sender.header(origin, Access.TRADE, 1);
    }

    /** Cancels an open order and returns its resulting state. */
    public CompletableFuture<PlacedOrder> cancel(final CommandOrigin origin, final OrderRef target) {
        return sender.send(EncodedCommand.cancel(sender.header(origin, Access.CANCEL, 0), target), null)
                .thenCompose(result -> readBack.ofCancel(target, result));
    }

    /**
     * Checks an order that the gateway has found by a name that clients can reuse, before it is cancelled by order id.
     *
     * @throws ApiException STALE_TIMESTAMP if the order was accepted after the cancel's cut-off.
     */
    public void requireNotSpared(final RequestTime cancel, final OrderRecord found) {
        if (found.isOpen() && sender.deadlines().spares(cancel, found.createdNs())) {
            throw RejectTable.SPARED.exception();
        }
    }

    /** Cancels an open order. Fails without effect if the order belongs to another instrument. */
    public CompletableFuture<PlacedOrder> cancel(
            final CommandOrigin origin, final OrderRef target, final InstrumentInfo instrument) {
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
            final long account, final OrderRef target, final InstrumentInfo instrument) {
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
    public static void requireMarket(final OrderRecord found, final InstrumentInfo instrument) {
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
        return sender.send(EncodedCommand.amend(orderHeader(origin), target, terms), null)
                .thenCompose(result -> readBack.ofChange(target, result));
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
        final List<BatchEntry> entries =
                requested.stream().map(adapter::batchEntry).toList();
        final int count = (int) entries.stream().filter(BatchEntry::isOrder).count();
        final EncodedCommand.Header header = sender.header(origin, count == 0 ? Access.CANCEL : Access.TRADE, count);
        final List<EncodedCommand> commands = new ArrayList<>(entries.size());
        long fingerprint = 0;
        for (int i = 0; i < entries.size(); i++) {
            final EncodedCommand.Header part = header.part(i);
            if (entries.get(i).isOrder()) {
                fingerprint += part.origin().requestId().fingerprint();
            }
            final EncodedCommand command = encode(part, entries.get(i));
            if (command != null) {
                commands.add(command);
            }
        }
        final var results = commands.isEmpty()
                ? List.<CompletableFuture<CommandResult>>of()
                : sender.sendAll(header, fingerprint, commands);
        final var responses = new ArrayList<CompletableFuture<List<PlacedOrder>>>(entries.size());
        int sent = 0;
        for (final BatchEntry entry : entries) {
            if (entry instanceof BatchEntry.Unreadable unreadable) {
                responses.add(CompletableFuture.failedFuture(unreadable.error().exception()));
            } else {
                responses.add(results.get(sent++).thenCompose(result -> readBack.ofBatchEntry(entry, result)));
            }
        }
        return responses;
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

    /** Previews an order with its exits without placing it. Returns the REST response, or fails as the order would. */
    public CompletableFuture<ObjectNode> test(final Caller caller, final OrderSpec order, final List<OrderSpec> exits) {
        return dryRuns.preview(
                caller,
                OrderAdapter.checked(order),
                exits.stream().map(OrderAdapter::checked).toList());
    }

    /**
     * Charges an order to the rate limit in advance. The later command is not charged again if its origin is marked as
     * counted.
     *
     * @throws ApiException if it cannot be placed now.
     */
    public void reserve(final Caller caller) {
        admission.require(admitInAdvance(caller, Source.ADVANCE), Access.TRADE);
    }

    /** As {@link #reserve}, but returns false if the rate limit is used up or the gateway is overloaded. */
    public boolean tryReserve(final Caller caller) {
        final AdmissionResult result = admitInAdvance(caller, Source.HTTP);
        if (result == AdmissionResult.NOT_PERMITTED || result == AdmissionResult.STARTING) {
            throw admission.errorOf(result, Access.TRADE);
        }
        return result == AdmissionResult.ADMITTED;
    }

    private AdmissionResult admitInAdvance(final Caller caller, final Source source) {
        return admission.admit(caller, Access.TRADE, source, 1, OrderAdmission.NO_FINGERPRINT, null, 0);
    }

    /** Whether this gateway remembers having sent an order under the same request id. */
    public boolean hasSent(final CommandOrigin origin) {
        return admission.hasAdmitted(origin.requestId());
    }

    /** The ids of the {@link IdempotentOrders} of all protocols. */
    RecentRequestIds recentIds() {
        return recentIds;
    }

    /** Returns the number of seconds after which the cluster has forgotten a request that it has just answered. */
    int secondsRemembered(final CommandOrigin origin) {
        return (int)
                DEDUPLICATION_WINDOW.plusMillis(origin.time().windowMs() + 999).toSeconds();
    }

    /** Converts a recent cluster time to real time, in ns, so that it can be compared with a client's. */
    long realTimeNs(final long clusterTimeNs) {
        return sender.deadlines().realTimeNs(clusterTimeNs);
    }

    /** Returns the estimated cluster time, in ns. */
    public long clusterTimeNs() {
        return sender.clusterTimeNs();
    }

    /** Whether every stop waits for liquidity, and a stop can shrink without being persistent. */
    public boolean keepsEveryStop() {
        return readModel.hasSafeguards();
    }
}
