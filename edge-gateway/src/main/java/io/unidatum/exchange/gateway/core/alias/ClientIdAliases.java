package io.unidatum.exchange.gateway.core.alias;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.alias.Alias.Key;
import io.unidatum.exchange.gateway.core.alias.Alias.Kind;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import javax.sql.DataSource;

/**
 * Resolves the client ids that the cluster does not store, such as the new id of an amended order. An alias works at
 * once in this gateway, and in all others once PostgreSQL has it. It lasts until its order is archived, or its
 * firm has a million newer ones.
 *
 * <p>A name that was used more than once means its open order, or else the order that got it last. Thread safe.
 */
public final class ClientIdAliases implements AutoCloseable {
    /** Requests queue behind a write or a lookup, cancels among them, so neither may wait long for PostgreSQL. */
    private static final long WRITE_WAIT_MS = 1_000;

    private static final long LOOKUP_WAIT_MS = 2_000;

    private final RecentAliases recent = new RecentAliases();
    private final AtomicLong lastGivenNs = new AtomicLong();
    private final Core core;
    private final AliasStore store;

    /** An order, and the cluster time at which it got a name. */
    private record Named(OrderRecord order, long sinceNs) {
        static final Named NONE = new Named(null, 0);

        boolean isOpen() {
            return order != null && order.isOpen();
        }

        Named orBetter(final Named other) {
            if (order == null || other.order == null) {
                return order == null ? other : this;
            }
            if (isOpen() != other.isOpen()) {
                return isOpen() ? this : other;
            }
            return sinceNs >= other.sinceNs ? this : other;
        }
    }

    /** Without a database, which is then null, only this gateway's recent aliases are known. */
    public ClientIdAliases(final Core core, final DataSource database) {
        this.core = core;
        this.store = database == null ? null : new AliasStore(database);
    }

    /** Returns an alias for a new request. It names no order until it is assigned. */
    public Alias create(final long account, final Kind kind, final String name) {
        final long nowNs =
                lastGivenNs.accumulateAndGet(core.entry().clusterTimeNs(), (last, now) -> Math.max(last + 1, now));
        return new Alias(new Key(account, kind, name), nowNs, Alias.NO_ORDER);
    }

    /**
     * Makes an alias name an order, in place of the one that it named before.
     *
     * @return completes when all gateways know it, or after a short time if PostgreSQL does not commit. A command that
     *     is sent after that cannot take effect under a name that dies with this gateway.
     */
    public CompletableFuture<Void> assign(final Alias alias, final OrderRef order) {
        return remember(alias, order) && store != null
                ? store.write(alias.naming(order)).completeOnTimeout(null, WRITE_WAIT_MS, TimeUnit.MILLISECONDS)
                : CompletableFuture.completedFuture(null);
    }

    /** Like {@link #assign}, but stores nothing. Returns whether it has changed the alias. */
    public boolean remember(final Alias alias, final OrderRef order) {
        return AliasStore.fits(alias.key().name())
                && AliasStore.fits(order.clientOrderId())
                && recent.put(alias.naming(order));
    }

    /** Deletes an alias whose request was refused. Completes as {@link #assign} does. */
    public CompletableFuture<Void> withdraw(final Alias alias) {
        return assign(alias, Alias.NO_ORDER);
    }

    /** Returns the order to which this gateway last gave a name, or null. Its id is 0 while the request is pending. */
    public OrderRef lastGiven(final long account, final String name) {
        final List<Alias> aliases = recent.find(new Key(account, Kind.ORDER, name));
        return aliases.isEmpty() ? null : aliases.get(aliases.size() - 1).order();
    }

    /** Returns the name that this gateway gave to a list, or else the client order id of its first order. */
    public String nameOfList(final long account, final long listId, final String firstName) {
        return recent.nameOfList(
                account, OrderRef.of(listId), recent.nameOfList(account, OrderRef.of(firstName), firstName));
    }

    /**
     * Finds the order that a name means.
     *
     * @param own the newest order that was placed under this name, or null.
     * @return null only if it is certain that there is none; otherwise fails with HISTORY_UNAVAILABLE.
     */
    public CompletableFuture<OrderRecord> find(
            final long account, final Kind kind, final String name, final OrderRecord own) {
        final Key key = new Key(account, kind, name);
        final Named placed = own == null ? Named.NONE : new Named(own, own.createdNs());
        if (placed.isOpen()) {
            return CompletableFuture.completedFuture(own);
        }
        return best(placed, recent.find(key))
                .thenCompose(local -> {
                    if (local.isOpen()) {
                        return CompletableFuture.completedFuture(local);
                    }
                    final CompletableFuture<Named> shared = stored(key).thenCompose(aliases -> best(local, aliases));
                    return local.order() == null ? shared : shared.exceptionally(failure -> local);
                })
                .thenApply(Named::order);
    }

    /** Finds the order that a name means now, for a command. It is null if it is not known within a short time. */
    public CompletableFuture<OrderRecord> findNow(final long account, final String name) {
        return core.readModel().orderNow(account, 0, name).thenCompose(own -> find(account, Kind.ORDER, name, own)
                .exceptionally(failure -> own)
                .completeOnTimeout(own, LOOKUP_WAIT_MS, TimeUnit.MILLISECONDS));
    }

    /** Finds an order of the list that a name means, or null. A list is by default named after its first order. */
    public CompletableFuture<OrderRecord> findList(final long account, final String name, final long minSequence) {
        return core.account(account, minSequence, facts -> facts.openOrderOfList(name))
                .thenCompose(open -> open.isPresent()
                        ? core.finder().order(account, open.get(), 0)
                        : core.readModel()
                                .orderNow(account, 0, name)
                                .thenCompose(own -> find(account, Kind.LIST, name, isInList(own) ? own : null)))
                .thenApply(order -> isInList(order) ? order : null);
    }

    /** Whether an order was placed under a name, or has been given it since. */
    public CompletableFuture<Boolean> isNameOf(final OrderRecord order, final Kind kind, final String name) {
        final Key key = new Key(order.account(), kind, name);
        return name.equals(order.clientOrderId()) || isAnyOf(order, recent.find(key))
                ? CompletableFuture.completedFuture(true)
                : stored(key).thenApply(aliases -> isAnyOf(order, aliases));
    }

    /**
     * Sends a cancel at once. If the cluster has no open order of its name, and that is an alias, the cancel is sent
     * again by order id. An ordinary cancel therefore never waits for PostgreSQL.
     */
    public <T> CompletableFuture<T> cancel(
            final CommandOrigin origin,
            final OrderRef order,
            final BiFunction<CommandOrigin, OrderRef, CompletableFuture<T>> send) {
        final CompletableFuture<T> first = send.apply(origin, order);
        if (order.orderId() != 0) {
            return first;
        }
        return first.exceptionallyCompose(failure -> findAfter(failure, origin.account(), order.clientOrderId())
                .thenCompose(found -> {
                    if (found == null || order.isOf(found)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    core.entry().requireNotSpared(origin.time(), found);
                    final CommandOrigin second = CommandOrigin.ofSession(
                            origin.caller(), origin.requestId().part(1), origin.connectionId());
                    return send.apply(second.at(origin.time()), OrderRef.of(found.orderId()));
                }));
    }

    @Override
    public void close() {
        if (store != null) {
            store.close();
        }
    }

    private CompletableFuture<OrderRecord> findAfter(final Throwable failure, final long account, final String name) {
        if (Failures.hasCode(failure, "UNKNOWN_ORDER")) {
            return core.readModel().orderNow(account, 0, name).thenCompose(own -> find(account, Kind.ORDER, name, own));
        }
        return Failures.hasCode(failure, "ORDER_CLOSED") || Failures.hasCode(failure, "HISTORY_UNAVAILABLE")
                ? findNow(account, name).exceptionally(unknown -> null)
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<List<Alias>> stored(final Key key) {
        if (store == null || !AliasStore.fits(key.name())) {
            return CompletableFuture.completedFuture(List.of());
        }
        return store.find(key)
                .orTimeout(Math.max(LOOKUP_WAIT_MS, core.readWait().toMillis()), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    throw ApiError.unavailable(
                            "HISTORY_UNAVAILABLE", "this id cannot be looked up now: use the order id, or try again");
                });
    }

    private CompletableFuture<Named> best(final Named known, final List<Alias> aliases) {
        CompletableFuture<Named> best = CompletableFuture.completedFuture(known);
        for (final Alias alias : aliases) {
            best = best.thenCombine(
                    orderOf(alias), (named, order) -> named.orBetter(new Named(order, alias.givenNs())));
        }
        return best;
    }

    private CompletableFuture<OrderRecord> orderOf(final Alias alias) {
        final long account = alias.key().account();
        if (alias.order().orderId() != 0) {
            return core.finder().order(account, alias.order().orderId(), 0);
        }
        // The order was in flight when it got the alias. One that was placed later has only reused its client id.
        final long latestNs = alias.givenNs() + OrderEntry.DEDUPLICATION_WINDOW.toNanos();
        return core.finder()
                .latest(account, 0, alias.order().clientOrderId())
                .thenApply(order -> order != null && order.createdNs() <= latestNs ? order : null);
    }

    private static boolean isAnyOf(final OrderRecord order, final List<Alias> aliases) {
        return aliases.stream().anyMatch(alias -> alias.order().isOf(order));
    }

    private static boolean isInList(final OrderRecord order) {
        return order != null && order.list().id() != 0;
    }
}
