package io.unidatum.exchange.gateway.view;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.sbe.common.Side;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Questions to the exchange's view, from any thread. Each waits, for a bounded time, until the view has reached the
 * sequence that is asked for, and never less than what this gateway has told the account of: so a client reads its own
 * writes. Futures complete on the view's thread: what follows them must be short, or go elsewhere.
 */
public final class ReadModel {
    private static final String CUT_OFF = "the cluster does not answer this gateway: recent changes may be missing";
    private static final String LATE = "this gateway is behind the journal: recent changes arrive late";

    private final ReadModelAgent agent;
    private final ConcurrentHashMap<Long, Long> expected = new ConcurrentHashMap<>();

    public ReadModel(final ReadModelAgent agent) {
        this.agent = agent;
    }

    /**
     * Orders, and what the view cannot say.
     *
     * @param orders in the order that was asked for, one more than the limit if there are more.
     * @param forgottenSequence 0 if these are all that were asked for; else closed ones may be missing, which whoever
     *     has all events up to there has.
     */
    public record Orders(List<OrderRecord> orders, long forgottenSequence, long sequence) {
        /** Whether no order is missing. */
        public boolean isComplete() {
            return forgottenSequence == 0;
        }
    }

    /** A snapshot of how the view stands. */
    public ReadModelStatus status() {
        return agent.status();
    }

    /** Whether the view has caught up with the present since it was loaded. */
    public boolean hasCaughtUp() {
        return agent.hasCaughtUp();
    }

    /**
     * Whether all that has happened to API keys is known. Earlier than {@link #hasCaughtUp}, which waits for PostgreSQL
     * too; and not for a moment after the process was suspended for long.
     */
    public boolean hasPresentKeys() {
        return agent.hasPresentKeys();
    }

    /** The warning to give with each answer; null if the answers are the present. */
    public String warning() {
        return agent.isCutOff() ? CUT_OFF : null;
    }

    /**
     * What to say to those who are told of each change. Unlike questions, which wait for the present, they hear what
     * the view hears when it does.
     *
     * @return null if they hear it at once; the same object for the same reason.
     */
    public String lateness() {
        return switch (agent.heard()) {
            case PRESENT -> null;
            case CUT_OFF -> CUT_OFF;
            case CATCHING_UP -> LATE;
        };
    }

    /** Makes an account's reads wait for the last event that it has been told of. */
    public void expect(final long account, final long sequence) {
        expected.merge(account, sequence, Math::max);
    }

    /** The sequence that an account's reads must have reached, because it has been told of it; 0 for none. */
    public long promised(final long account) {
        return expected.getOrDefault(account, 0L);
    }

    /**
     * Asks anything of the view.
     *
     * @param minSequence that the view must have reached.
     * @param wait how long it may take to get there.
     * @param question run on the view's thread.
     * @return the answer; fails with an {@link io.unidatum.exchange.gateway.api.ApiException} 503 if the view does not
     *     get there in time.
     */
    public <T> CompletableFuture<T> ask(
            final long account, final long minSequence, final Duration wait, final Function<ExchangeView, T> question) {
        final Long promised = expected.get(account);
        if (promised != null && agent.sequence() >= promised) {
            expected.remove(account, promised);
        }
        return agent.ask(Math.max(minSequence, promised == null ? 0 : promised), wait, question);
    }

    /** An account's order, waiting for a sequence as {@link #ask} does; null if the view does not have it. */
    public CompletableFuture<OrderRecord> order(
            final long account, final long orderId, final long minSequence, final Duration wait) {
        return ask(account, minSequence, wait, view -> record(view, view.order(orderId), account));
    }

    /** The same orders of an account at a later moment, without those that the view has forgotten by then. */
    public CompletableFuture<List<OrderRecord>> later(
            final long account, final List<OrderRecord> orders, final long minSequence, final Duration wait) {
        return ask(account, minSequence, wait, view -> orders.stream()
                .map(order -> record(view, view.order(order.orderId()), account))
                .filter(Objects::nonNull)
                .toList());
    }

    /** The same by its id, or if that is 0 by the client's: the order, or none. */
    public CompletableFuture<Orders> find(
            final long account,
            final long orderId,
            final String clientOrderId,
            final long minSequence,
            final Duration wait) {
        return ask(account, minSequence, wait, view -> {
            final OrderView order = orderId != 0 ? view.order(orderId) : view.order(account, clientOrderId);
            final AccountView owner = view.account(account);
            final boolean mayBeForgotten = order == null
                    && owner != null
                    && owner.forgottenOrderId() > 0
                    && orderId <= owner.forgottenOrderId();
            final OrderRecord found = record(view, order, account);
            return new Orders(
                    found == null ? List.of() : List.of(found),
                    mayBeForgotten ? owner.forgottenSequence() : 0,
                    view.sequence());
        });
    }

    /** The same without waiting for anything; null if the view does not have it. */
    public CompletableFuture<OrderRecord> orderNow(final long account, final long orderId, final String clientOrderId) {
        return find(account, orderId, clientOrderId, 0, Duration.ofSeconds(1))
                .thenApply(known ->
                        known.orders().isEmpty() ? null : known.orders().get(0));
    }

    /** Runs a task on the view's thread, behind those before it, whether or not the view can be asked. */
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

    /** Asks the cluster for the global sequence that the journal has reached; fails as {@link #ask} does. */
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

    /** What an account's mass quotes have open in an instrument: bids and asks, each best first. */
    public CompletableFuture<List<OrderRecord>> quotes(
            final long account, final int instrumentId, final long minSequence, final Duration wait) {
        return ask(account, minSequence, wait, view -> requireAccount(view, account).openOrders().stream()
                .filter(order -> order.massQuote() && order.instrumentId() == instrumentId)
                .sorted(Comparator.comparing(OrderView::side)
                        .thenComparingLong(order -> order.side() == Side.BUY ? -order.price() : order.price()))
                .map(order -> record(view, order, account))
                .toList());
    }

    /** An account's orders that the view knows, open and recently closed. */
    public CompletableFuture<Orders> orders(final OrderFilter filter, final long minSequence, final Duration wait) {
        return ask(filter.account(), minSequence, wait, view -> {
            final AccountView account = requireAccount(view, filter.account());
            final List<OrderView> found = new ArrayList<>();
            select(account.openOrders(), filter, found);
            select(account.closedOrders(), filter, found);
            final Comparator<OrderView> oldestFirst = Comparator.comparingLong(OrderView::orderId);
            found.sort(filter.span().oldestFirst() ? oldestFirst : oldestFirst.reversed());
            // What was forgotten has lower ids than those that are wanted, or than the page if that is full.
            final boolean isComplete = !filter.wantsClosed()
                    || account.forgottenOrderId() < Math.max(1, filter.span().fromId())
                    || !filter.span().oldestFirst()
                            && found.size() > filter.limit()
                            && found.get(filter.limit() - 1).orderId() > account.forgottenOrderId();
            return new Orders(
                    found.stream()
                            .limit(filter.limit() + 1L)
                            .map(order -> record(view, order, filter.account()))
                            .toList(),
                    isComplete ? 0 : account.forgottenSequence(),
                    view.sequence());
        });
    }

    /**
     * An asset's id.
     *
     * @param name in upper case.
     * @param wait how long it may take to have what the account was told.
     * @return fails with an {@link io.unidatum.exchange.gateway.api.ApiException} 404 if there is no such asset.
     */
    public CompletableFuture<Integer> asset(final long account, final String name, final Duration wait) {
        return ask(account, 0, wait, view -> requireAsset(view, name).assetId());
    }

    /**
     * Finds an asset that must be there.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException 404 if there is none.
     */
    public static AssetView requireAsset(final ExchangeView view, final String name) {
        final AssetView asset = view.asset(name);
        if (asset == null) {
            throw new ApiException(404, "UNKNOWN_ASSET", "there is no such asset: see /api/v1/market/assets");
        }
        return asset;
    }

    /**
     * Finds an account that must be there.
     *
     * @param view to look in, on its thread.
     * @throws io.unidatum.exchange.gateway.api.ApiException 404 if there is none.
     */
    public static AccountView requireAccount(final ExchangeView view, final long account) {
        final AccountView found = view.account(account);
        if (found == null) {
            throw new ApiException(
                    404,
                    "UNKNOWN_ACCOUNT",
                    "account " + Long.toUnsignedString(account)
                            + " does not exist: operators create accounts with 'exchange admin "
                            + "create-account'");
        }
        return found;
    }

    static OrderRecord record(final ExchangeView view, final OrderView order, final long account) {
        if (order == null || order.account() != account) {
            return null;
        }
        final InstrumentView instrument = view.instrument(order.instrumentId());
        return OrderRecord.of(order, instrument.symbol());
    }

    private static void select(
            final Collection<OrderView> orders, final OrderFilter filter, final List<OrderView> found) {
        for (final OrderView order : orders) {
            if (filter.span().contains(order.orderId(), order.acceptedTime())
                    && filter.statuses().contains(order.status())
                    && (filter.instrumentId() == 0 || filter.instrumentId() == order.instrumentId())
                    && (filter.clientOrderId() == null || filter.clientOrderId().equals(order.clientOrderId()))) {
                found.add(order);
            }
        }
    }
}
