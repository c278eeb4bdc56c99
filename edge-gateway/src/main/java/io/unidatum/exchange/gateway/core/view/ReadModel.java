package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.share.LargeAnswers;
import io.unidatum.exchange.gateway.core.share.QueueSlots;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.Side;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * Gives any thread asynchronous access to the exchange view.
 *
 * <p>A query waits a bounded time until the view has reached both the requested sequence and the last one that this
 * gateway has acknowledged to the account, so clients read their own writes. Futures complete on the read model's
 * thread; dependent stages must be short or move to another executor.
 */
public final class ReadModel {
    private static final String CUT_OFF = "the cluster does not answer this gateway: recent changes may be missing";
    private static final String LATE = "this gateway is behind the journal: recent changes arrive late";
    private static final int MAX_QUERIES = 20_000;

    /** Copying this many orders takes about as long as passing a query to another thread. */
    private static final int MAX_SHORT_LIST = 256;

    /** Visiting this many orders takes about as long as copying one. */
    private static final int VISITS_PER_COPY = 16;

    private final ReadModelAgent agent;
    private final LargeAnswers answers;
    private final QueueSlots slots;
    private final ActiveAccounts<Long> expected;

    /** {@code firmOf} maps an account to the master whose share of the pending queries it uses. */
    public ReadModel(final ReadModelAgent agent, final LongUnaryOperator firmOf, final LargeAnswers answers) {
        this.agent = agent;
        this.answers = answers;
        this.slots = new QueueSlots(MAX_QUERIES, firmOf);
        this.expected = new ActiveAccounts<>(promised -> promised <= agent.sequence());
    }

    /**
     * The result of an order query.
     *
     * @param orders in the requested sort order, with one extra order if there is a further page.
     * @param maxMissingSequence 0 if the result is complete. Otherwise closed orders may have been evicted, and the
     *     ledger has them once it reaches this sequence.
     */
    public record Orders(List<OrderRecord> orders, long maxMissingSequence, long sequence) {
        /** Whether no order is missing. */
        public boolean isComplete() {
            return maxMissingSequence == 0;
        }
    }

    /** Returns the latest published status. */
    public ReadModelStatus status() {
        return agent.status();
    }

    /** Whether the view has caught up with the journal since it was loaded. */
    public boolean hasCaughtUp() {
        return agent.hasCaughtUp();
    }

    /**
     * Whether the API keys are up to date. This becomes true before {@link #hasCaughtUp}, which also waits for
     * PostgreSQL, and is briefly false after a long pause of the process.
     */
    public boolean hasCurrentKeys() {
        return agent.hasCurrentKeys();
    }

    /** Whether the view has ever been loaded, which proves that the cluster's encoding version is served. */
    public boolean isVersionServed() {
        return agent.encodingVersion() >= EncodingVersions.MIN_SERVED;
    }

    /** Whether the view has seen the switch to {@link EncodingVersions#SAFEGUARDS}. */
    public boolean hasSafeguards() {
        return agent.encodingVersion() >= EncodingVersions.SAFEGUARDS;
    }

    /** Returns the staleness warning for query responses, or null if the data is current. */
    public String warning() {
        return agent.isCutOff() ? CUT_OFF : null;
    }

    /**
     * Returns the staleness warning for event streams. Unlike queries, streams do not wait for the view to catch up.
     *
     * @return null if events are current; otherwise a constant string per reason.
     */
    public String lateness() {
        return switch (agent.streamState()) {
            case PRESENT -> null;
            case CUT_OFF -> CUT_OFF;
            case CATCHING_UP -> LATE;
        };
    }

    /** Makes an account's later reads wait for a sequence that was acknowledged to it. */
    public void expect(final long account, final long sequence) {
        expected.update(account, promised -> promised == null ? sequence : Math.max(promised, sequence));
    }

    /** Returns the acknowledged sequence that an account's reads must reflect, or 0 for none. */
    public long promised(final long account) {
        return Objects.requireNonNullElse(expected.get(account), 0L);
    }

    /**
     * Runs a query on the view.
     *
     * @param minSequence the sequence that the view must have reached.
     * @param wait the maximum time for the view to catch up.
     * @param query runs on the read model's thread.
     * @return the result; fails with an {@link io.unidatum.exchange.gateway.api.ApiException} SEQUENCE_NOT_REACHED or
     *     STARTING on timeout.
     */
    public <T> CompletableFuture<T> query(
            final long account, final long minSequence, final Duration wait, final Function<ExchangeView, T> query) {
        final Long promised = expected.get(account);
        if (promised != null && agent.sequence() >= promised) {
            expected.update(account, latest -> promised.equals(latest) ? null : latest);
        }
        final Runnable release = slots.tryTake(account);
        if (release == null) {
            return CompletableFuture.failedFuture(
                    ApiError.unavailable("OVERLOADED", "too many requests at once: try again in a moment"));
        }
        final CompletableFuture<T> result =
                agent.query(Math.max(minSequence, promised == null ? 0 : promised), wait, query);
        result.whenComplete((value, failure) -> release.run());
        return result;
    }

    /**
     * Runs a query as {@link #query} does, unless it would hold the read model's thread for long. It then waits for the
     * firm's turn at {@link LargeAnswers}, and its future completes there. A command must never wait for such a query.
     *
     * @param isLong runs on the read model's thread; see {@link #isLong}.
     */
    public <T> CompletableFuture<T> queryList(
            final long account,
            final long minSequence,
            final Duration wait,
            final Predicate<ExchangeView> isLong,
            final Function<ExchangeView, T> query) {
        return query(
                        account,
                        minSequence,
                        wait,
                        view -> isLong.test(view) ? null : CompletableFuture.completedFuture(query.apply(view)))
                .thenCompose(done ->
                        done != null ? done : answers.inTurn(account, () -> query(account, minSequence, wait, query)));
    }

    /** Whether a query is long that visits this many orders, and copies that many. */
    public static boolean isLong(final int visited, final int copied) {
        return visited / VISITS_PER_COPY + copied > MAX_SHORT_LIST;
    }

    /** An account's order, waiting for a sequence as {@link #query} does; null if the view does not have it. */
    public CompletableFuture<OrderRecord> order(
            final long account, final long orderId, final long minSequence, final Duration wait) {
        return query(account, minSequence, wait, view -> record(view, view.order(orderId), account));
    }

    /**
     * Reserves flow control capacity for a list of orders that a query is about to copy. Must be called on the read
     * model's thread.
     *
     * @throws ApiException OVERLOADED if too many long lists are already on their way to clients.
     */
    public void admitList(final int orders) {
        agent.admitList(orders);
    }

    /** Returns all open orders that match a filter, for protocols without paging. Fails if they exceed its limit. */
    public CompletableFuture<List<OrderRecord>> allOpen(
            final OrderFilter filter, final long minSequence, final Duration wait) {
        return listOrders(filter, minSequence, wait).thenApply(page -> {
            if (page.orders().size() > filter.limit()) {
                throw ApiError.unsupported("more than " + filter.limit()
                        + " orders are open: request one symbol at a time, or page through GET /api/v1/orders");
            }
            return page.orders();
        });
    }

    /** Finds at most one order, by its id or, if that is 0, by its client order id. */
    public CompletableFuture<Orders> find(
            final long account,
            final long orderId,
            final String clientOrderId,
            final long minSequence,
            final Duration wait) {
        return query(account, minSequence, wait, view -> {
            final OrderView order = orderId != 0 ? view.order(orderId) : view.order(account, clientOrderId);
            final AccountView owner = view.account(account);
            final boolean mayBeForgotten = order == null
                    && owner != null
                    && owner.maxMissingOrderId() > 0
                    && orderId <= owner.maxMissingOrderId();
            final OrderRecord found = record(view, order, account);
            return new Orders(
                    found == null ? List.of() : List.of(found),
                    mayBeForgotten ? owner.maxMissingSequence() : 0,
                    view.sequence());
        });
    }

    /** Finds an order without requesting a minimum sequence. Completes with null if the view does not have it. */
    public CompletableFuture<OrderRecord> orderNow(final long account, final long orderId, final String clientOrderId) {
        return find(account, orderId, clientOrderId, 0, Duration.ofSeconds(1))
                .thenApply(known ->
                        known.orders().isEmpty() ? null : known.orders().get(0));
    }

    /** Queues a task on the read model's thread. Tasks run in order, even while the view is catching up. */
    public CompletableFuture<Void> execute(final Runnable task) {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        agent.execute(() -> {
            try {
                task.run();
                done.complete(null);
            } catch (final RuntimeException ex) {
                done.completeExceptionally(ex);
            }
        });
        return done;
    }

    /** Queries the cluster for the global sequence that the journal has reached; fails as {@link #query} does. */
    public CompletableFuture<Long> journalEnd() {
        return agent.journalEnd();
    }

    /**
     * Whether the journal ends before a sequence that a client has seen, as it does after a restore. Waiting for such a
     * sequence is futile. False if the cluster does not respond.
     */
    public CompletableFuture<Boolean> isBeyondJournal(final long sequence) {
        return sequence <= Math.max(0, agent.sequence())
                ? CompletableFuture.completedFuture(false)
                : journalEnd().handle((end, failure) -> failure == null && sequence > end);
    }

    /** Returns an account's open mass-quote orders in an instrument: bids, then asks, each best first. */
    public CompletableFuture<List<OrderRecord>> quotes(
            final long account, final int instrumentId, final long minSequence, final Duration wait) {
        return query(account, minSequence, wait, view -> requireAccount(view, account).openOrders().stream()
                .filter(order -> order.massQuote() && order.instrumentId() == instrumentId)
                .sorted(Comparator.comparing(OrderView::side)
                        .thenComparingLong(order -> order.side() == Side.BUY ? -order.price() : order.price()))
                .map(order -> record(view, order, account))
                .toList());
    }

    /** Returns an account's matching open and recently closed orders, for the response to a command. */
    public CompletableFuture<Orders> orders(final OrderFilter filter, final long minSequence, final Duration wait) {
        return query(filter.account(), minSequence, wait, view -> select(view, filter));
    }

    /** As {@link #orders}, for a client that reads them; see {@link #queryList}. */
    public CompletableFuture<Orders> listOrders(final OrderFilter filter, final long minSequence, final Duration wait) {
        return queryList(
                filter.account(),
                minSequence,
                wait,
                view -> OrderSelection.isLong(requireAccount(view, filter.account()), filter),
                view -> select(view, filter));
    }

    private Orders select(final ExchangeView view, final OrderFilter filter) {
        final AccountView account = requireAccount(view, filter.account());
        final List<OrderView> found = OrderSelection.page(view, account, filter);
        admitList(found.size());
        // The result is complete if all evicted ids are below the requested range, or below a full newest-first page.
        final boolean isComplete = !filter.wantsClosed()
                || account.maxMissingOrderId() < Math.max(1, filter.span().fromId())
                || !filter.span().oldestFirst()
                        && found.size() > filter.limit()
                        && found.get(filter.limit() - 1).orderId() > account.maxMissingOrderId();
        return new Orders(
                found.stream()
                        .map(order -> record(view, order, filter.account()))
                        .toList(),
                isComplete ? 0 : account.maxMissingSequence(),
                view.sequence());
    }

    /**
     * Looks up an asset's id.
     *
     * @param name the asset's name in upper case.
     * @param wait the maximum time for the view to reflect the account's own writes.
     * @return the id; fails with an {@link io.unidatum.exchange.gateway.api.ApiException} UNKNOWN_ASSET if there is no
     *     such asset.
     */
    public CompletableFuture<Integer> asset(final long account, final String name, final Duration wait) {
        return query(account, 0, wait, view -> requireAsset(view, name).assetId());
    }

    /**
     * Looks up a required asset.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException UNKNOWN_ASSET if there is none.
     */
    public static AssetView requireAsset(final ExchangeView view, final String name) {
        final AssetView asset = view.asset(name);
        if (asset == null) {
            throw ApiError.notFound("UNKNOWN_ASSET", "there is no such asset: see /api/v1/market/assets");
        }
        return asset;
    }

    /**
     * Looks up a required account.
     *
     * @param view the view; must be accessed on its own thread.
     * @throws io.unidatum.exchange.gateway.api.ApiException UNKNOWN_ACCOUNT if there is none.
     */
    public static AccountView requireAccount(final ExchangeView view, final long account) {
        final AccountView found = view.account(account);
        if (found == null) {
            throw ApiError.notFound(
                    "UNKNOWN_ACCOUNT",
                    "account " + Long.toUnsignedString(account)
                            + " does not exist: operators create accounts with 'exchange admin "
                            + "create-account'");
        }
        return found;
    }

    /** Takes a snapshot of an order. Returns null if the order is null or belongs to another account. */
    public static OrderRecord record(final ExchangeView view, final OrderView order, final long account) {
        if (order == null || order.account() != account) {
            return null;
        }
        return OrderRecord.of(order, view.instrument(order.instrumentId()));
    }
}
