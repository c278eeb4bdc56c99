package io.unidatum.exchange.gateway.core.history;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.client.view.OrderBackfill;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.share.FairPool;
import io.unidatum.exchange.gateway.core.share.Lane;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs historical queries against PostgreSQL on a few threads, which the firms share fairly.
 *
 * <p>Each query names a journal sequence that the ledger must have stored. It waits a bounded time for that, unless its
 * result is already final, and fails with HISTORY_UNAVAILABLE rather than return stale data. The gateway can start
 * and run while the database is down. Thread safe.
 */
public final class History implements AutoCloseable {
    /** Stands for the account in the gateway's own queries, which have a share of the queue as a firm does. */
    public static final long GATEWAY = -1;

    /**
     * How long a lookup may wait for a thread. An older one would be too late for its command, and would make the
     * lookups of the client's retries late as well.
     */
    static final Duration MAX_LOOKUP_DELAY = Duration.ofSeconds(5);

    /** A health probe must neither rest nor wait behind the gateway's other queries. */
    private static final Reader PROBES = new Reader(GATEWAY - 1, Lane.GATEWAY);

    private static final Logger LOGGER = LoggerFactory.getLogger(History.class);
    private static final int THREADS = 3;
    private static final int MAX_WAITING = 256;
    private static final int QUERY_TIMEOUT_SECONDS = 3;
    private static final long MIN_POLL_MS = 5;
    private static final long MAX_POLL_MS = 50;
    private static final long MIN_RETRY_MS = 100;
    private static final long MAX_RETRY_MS = 1_000;
    private static final Duration BRIEF_WAIT = Duration.ofMillis(500);
    private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final String UNAVAILABLE = "HISTORY_UNAVAILABLE";
    private static final String TOO_MANY = "too many requests for old orders at once: try again";

    private final HikariDataSource dataSource;
    private final FairPool threads;
    private final OrderRows orderRows;
    private volatile BooleanSupplier isHistoryLost = () -> false;
    private volatile long nextWarningNs = System.nanoTime();
    private volatile boolean isResponding;

    /** {@code firmOf} maps an account to the master whose share of the threads and of the queue it uses. */
    public History(
            final String url,
            final String user,
            final String password,
            final InstrumentDirectory instruments,
            final LongUnaryOperator firmOf) {
        this.orderRows = new OrderRows(instruments);
        final DataSource direct = GatewayPostgres.connectTo(url, user, password, GatewayPostgres.PROBED_NAME);
        final PoolBuilder pool = new PoolBuilder("gateway-history", direct, THREADS)
                .readOnly()
                .sessionSql(PagingPlannerSettings.SETTINGS)
                // Time out before the health probe does, so that it reports the actual connection error.
                .timeouts(1_000, 750);
        if (PostgresServers.mayUseStandby(url)) {
            // Return to the primary soon after a failover, because a standby may fall behind.
            pool.maxLifetime(Duration.ofSeconds(30));
        }
        this.dataSource = pool.build();
        this.threads = new FairPool("gateway-history", THREADS, MAX_WAITING, firmOf, TOO_MANY);
    }

    /**
     * The freshness requirement of a query.
     *
     * @param sequence the ledger must have stored all events up to and including this one.
     * @param timeout the maximum time to wait for that.
     */
    public record Need(long sequence, Duration timeout) {}

    /** Refuses queries while the tables are known to hold events that the cluster does not have. */
    public void refuseWhile(final BooleanSupplier condition) {
        isHistoryLost = condition;
    }

    /** See {@link FairPool#paceWhile}. */
    public void paceWhile(final BooleanSupplier isTrading) {
        threads.paceWhile(isTrading);
    }

    /** Checks whether the database responds. Fails if no connection can be obtained. */
    public CompletableFuture<Boolean> probe() {
        return run(PROBES, connection -> connection.isValid(1))
                .whenComplete((isValid, failure) -> isResponding = failure == null && isValid);
    }

    /** Whether the latest {@link #probe} has succeeded. */
    boolean isResponding() {
        return isResponding;
    }

    /** An account's order; null if there is none. Fails with HISTORY_ARCHIVED if it may be in the archive. */
    public CompletableFuture<OrderRecord> order(final long account, final long orderId, final Need need) {
        return lookUp(account, need, connection -> {
            final Stored<List<OrderRecord>> found = Stored.read(
                    connection, account, same -> orderRows.byIds(same, List.of(orderId), owner -> owner == account));
            if (found.value().isEmpty()) {
                found.archived()
                        .requireNone(
                                TimedTable.ORDERS,
                                Span.newest(1).startingAt(orderId).before(orderId + 1));
                return null;
            }
            return found.value().get(0);
        });
    }

    /** Returns those of the given orders that belong to an account. */
    CompletableFuture<List<OrderRecord>> orders(final long account, final List<Long> orderIds, final Need need) {
        return lookUp(account, need, connection -> orderRows.byIds(connection, orderIds, owner -> owner == account));
    }

    /**
     * Returns an account's closed orders.
     *
     * @param filter the selection; open orders are excluded, because the read model has them all.
     * @param asOf orders closed after this sequence are excluded, because the read model reported them as open.
     * @return the orders in the filter's sort order, with one extra order if there is a further page.
     */
    public CompletableFuture<Stored<List<OrderRecord>>> closedOrders(
            final OrderFilter filter, final Need need, final long asOf) {
        // Wait for the ledger even if the page is already full, because an order that the tables still show as open may
        // have closed and belong on this page.
        return query(
                new Reader(filter.account(), filter.clientOrderId() == null ? Lane.READS : Lane.LOOKUPS),
                need,
                Stored.of(filter.account(), connection -> orderRows.closed(connection, filter, asOf)));
    }

    /**
     * Returns an order's stored fills, oldest first. A very long list is truncated, and the latest are missing if the
     * ledger does not reach the given sequence within a moment.
     */
    public CompletableFuture<List<Fill>> fills(final long account, final long orderId, final long sequence) {
        return querySoon(new Reader(account, Lane.LOOKUPS), sequence, connection -> {
            final List<OrderRecord> found = orderRows.byIds(connection, List.of(orderId), owner -> true);
            return found.isEmpty() ? List.of() : found.get(0).fills();
        });
    }

    /** A market's last trades up to an instrument sequence, newest first. */
    public CompletableFuture<List<FeedMessage.Trade>> trades(
            final int instrumentId, final long lastSequence, final int limit, final Need need) {
        return query(
                FairPool.PUBLIC, need, connection -> TradeRows.read(connection, instrumentId, lastSequence, limit));
    }

    /**
     * Returns the fills and timestamps that a state image omits for open orders, once the ledger has reached the image.
     */
    public CompletableFuture<List<OrderBackfill>> pasts(final List<Long> orderIds, final Need need) {
        return query(new Reader(GATEWAY, Lane.GATEWAY), need, connection -> BackfillRows.read(connection, orderIds));
    }

    @Override
    public void close() {
        threads.close();
        dataSource.close();
    }

    /**
     * Prepares a statement with a timeout of a few seconds.
     *
     * @return the statement, to be closed by the caller.
     * @throws SQLException if the query fails.
     */
    public static PreparedStatement prepare(final Connection connection, final String sql) throws SQLException {
        final PreparedStatement statement = connection.prepareStatement(sql);
        statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
        return statement;
    }

    /** Retries a query with exponential backoff until it succeeds or this instance is closed. */
    public <T> CompletableFuture<T> retryUntilSuccess(final Supplier<CompletableFuture<T>> query) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        attempt(query, MIN_RETRY_MS, result);
        return result;
    }

    private <T> void attempt(
            final Supplier<CompletableFuture<T>> query, final long retryMs, final CompletableFuture<T> result) {
        query.get().whenComplete((value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else if (!threads.isClosed()) {
                CompletableFuture.delayedExecutor(retryMs, TimeUnit.MILLISECONDS)
                        .execute(() -> attempt(query, Math.min(2 * retryMs, MAX_RETRY_MS), result));
            }
        });
    }

    /**
     * Runs a query once the ledger has caught up, and asks it to commit what it is holding back. Fails with an
     * {@link ApiException} HISTORY_UNAVAILABLE on error or timeout.
     *
     * @param account whose firm's share of the threads the query uses.
     */
    public <T> CompletableFuture<T> query(final long account, final Need need, final SqlQuery<T> query) {
        return query(new Reader(account, Lane.READS), need, query);
    }

    /** Like {@link #query}, for what a command or a stream of events waits for. It passes the firm's other queries. */
    public <T> CompletableFuture<T> lookUp(final long account, final Need need, final SqlQuery<T> query) {
        return query(new Reader(account, Lane.LOOKUPS), need, query);
    }

    private <T> CompletableFuture<T> query(final Reader reader, final Need need, final SqlQuery<T> query) {
        return queryWhen(
                reader,
                connection -> LedgerProgress.request(connection, need.sequence()) >= need.sequence(),
                need.timeout(),
                query);
    }

    /**
     * Like {@link #query}, but waits for a regular commit during the first half of the timeout. This suits public data,
     * which anybody may poll all the time: every early commit makes a busy ledger write more.
     */
    <T> CompletableFuture<T> queryPatiently(final Need need, final SqlQuery<T> query) {
        final long hurryNs = System.nanoTime() + need.timeout().toNanos() / 2;
        return queryWhen(
                new Reader(FairPool.PUBLIC, Lane.READS),
                connection ->
                        LedgerProgress.request(connection, hasPassed(hurryNs) ? need.sequence() : 0) >= need.sequence(),
                need.timeout(),
                query);
    }

    /** Like {@link #query}, but reads what is stored if the ledger does not catch up within a moment. */
    <T> CompletableFuture<T> querySoon(final long account, final long sequence, final SqlQuery<T> query) {
        return querySoon(new Reader(account, Lane.READS), sequence, query);
    }

    private <T> CompletableFuture<T> querySoon(final Reader reader, final long sequence, final SqlQuery<T> query) {
        final long readNs = System.nanoTime() + BRIEF_WAIT.toNanos();
        return queryWhen(
                reader,
                connection -> LedgerProgress.request(connection, sequence) >= sequence || hasPassed(readNs),
                BRIEF_WAIT.plusSeconds(QUERY_TIMEOUT_SECONDS),
                query);
    }

    private static boolean hasPassed(final long deadlineNs) {
        return System.nanoTime() - deadlineNs >= 0;
    }

    private <T> CompletableFuture<T> queryWhen(
            final Reader reader, final SqlQuery<Boolean> isWritten, final Duration timeout, final SqlQuery<T> query) {
        if (isHistoryLost.getAsBoolean()) {
            return CompletableFuture.failedFuture(ApiError.historyLost());
        }
        // Read the ledger's progress first, so that the rows read next are at least as recent.
        final SqlQuery<Found<T>> onceWritten =
                connection -> isWritten.run(connection) ? new Found<>(query.run(connection)) : null;
        final SqlQuery<Found<T>> atOnce = connection -> {
            final Found<T> found = onceWritten.run(connection);
            final T early = found == null ? query.runEarly(connection) : null;
            return early == null ? found : new Found<>(early);
        };
        final CompletableFuture<T> result = new CompletableFuture<>();
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        attempt(reader, atOnce, onceWritten, deadlineNs, MIN_POLL_MS, result);
        return result;
    }

    /** The queue in which a query waits for a thread. */
    private record Reader(long account, Lane lane) {}

    /** Wraps a result, to distinguish a null result from a ledger that has not caught up. */
    private record Found<T>(T value) {}

    /** Polls until there is a result, releasing the connection between attempts. */
    private <T> void attempt(
            final Reader reader,
            final SqlQuery<Found<T>> now,
            final SqlQuery<Found<T>> later,
            final long deadlineNs,
            final long pollMs,
            final CompletableFuture<T> result) {
        run(reader, now).whenComplete((found, failure) -> {
            if (failure != null) {
                warn(failure);
                result.completeExceptionally(unavailable(failure));
            } else if (found != null) {
                result.complete(found.value());
            } else if (hasPassed(deadlineNs)) {
                result.completeExceptionally(ApiError.unavailable(
                        UNAVAILABLE, "the ledger has not stored the latest closed orders yet: try again later"));
            } else {
                final long nextPollMs = Math.min(2 * pollMs, MAX_POLL_MS);
                CompletableFuture.delayedExecutor(pollMs, TimeUnit.MILLISECONDS)
                        .execute(() -> attempt(reader, later, later, deadlineNs, nextPollMs, result));
            }
        });
    }

    private static ApiException unavailable(final Throwable failure) {
        return failure instanceof ApiException overloaded
                ? overloaded
                : ApiError.unavailable(UNAVAILABLE, "old orders cannot be read now: try again later");
    }

    private <T> CompletableFuture<T> run(final Reader reader, final SqlQuery<T> query) {
        final long staleNs = System.nanoTime() + MAX_LOOKUP_DELAY.toNanos();
        return threads.submit(reader.account(), reader.lane(), () -> {
            if (reader.lane() == Lane.LOOKUPS && hasPassed(staleNs)) {
                throw ApiError.unavailable(UNAVAILABLE, TOO_MANY);
            }
            try (Connection connection = dataSource.getConnection()) {
                return query.run(connection);
            }
        });
    }

    /** Logs the cause of a failure at a limited rate. Clients only receive a generic error. */
    private void warn(final Throwable failure) {
        final long nowNs = System.nanoTime();
        if (!(failure instanceof ApiException) && !threads.isClosed() && nowNs - nextWarningNs >= 0) {
            nextWarningNs = nowNs + WARNING_INTERVAL_NS;
            // The pool's exception is generic; the actual reason is in its cause.
            final String reason = failure + (failure.getCause() == null ? "" : ": " + failure.getCause());
            LOGGER.warn("event=history_failed reason=\"{}\"", reason.replaceAll("[\\p{Cntrl}\"]", " "));
        }
    }

    /** A database query that runs on the history thread pool. */
    public interface SqlQuery<T> {
        /**
         * Runs the query.
         *
         * @param connection a read-only connection.
         * @throws SQLException if the query fails.
         */
        T run(Connection connection) throws SQLException;

        /**
         * Attempts the query before the ledger has caught up.
         *
         * @param connection a read-only connection.
         * @return the result if no later write can change it, otherwise null.
         * @throws SQLException if the query fails.
         */
        default T runEarly(final Connection connection) throws SQLException {
            return null;
        }
    }
}
