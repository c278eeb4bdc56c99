package io.unidatum.exchange.gateway.history;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.client.view.OrderPast;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.market.FeedMessage;
import io.unidatum.exchange.gateway.view.Fill;
import io.unidatum.exchange.gateway.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.view.OrderFilter;
import io.unidatum.exchange.gateway.view.OrderRecord;
import io.unidatum.exchange.gateway.view.Span;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.sbe.common.OrderStatus;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the past from PostgreSQL on a few threads of its own. Each question says which event the tables must have. It
 * waits for a bounded time until the ledger adapter has written it, unless its answer is final before, and fails with
 * 503 HISTORY_UNAVAILABLE rather than answer from before. Starts and goes on without the database. Thread safe.
 */
public final class History implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(History.class);
    private static final int THREADS = 3;
    private static final int MAX_WAITING = 256;
    private static final int QUERY_TIMEOUT_SECONDS = 3;
    private static final long MIN_POLL_MS = 5;
    private static final long MAX_POLL_MS = 50;
    private static final long MIN_RETRY_MS = 100;
    private static final long MAX_RETRY_MS = 1_000;
    private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final String UNAVAILABLE = "HISTORY_UNAVAILABLE";

    private final HikariDataSource dataSource;
    private final ThreadPoolExecutor executor;
    private final OrderRows orderRows;
    private volatile BooleanSupplier isHistoryLost = () -> false;
    private volatile long nextWarningNs = System.nanoTime();

    public History(final String url, final String user, final String password, final InstrumentDirectory instruments) {
        this.orderRows = new OrderRows(instruments);
        final HikariConfig config = GatewayPostgres.pool(
                "gateway-history", GatewayPostgres.connectTo(url, user, password, "edge-gateway"), THREADS);
        config.setReadOnly(true);
        // A plan for any market and time is right for none: it reads a whole table for who traded little.
        config.setConnectionInitSql("SET plan_cache_mode = force_custom_plan");
        // Shorter than a health probe waits, so that the probe learns why there is no connection, and at once.
        config.setConnectionTimeout(1_000);
        config.setValidationTimeout(750);
        this.dataSource = new HikariDataSource(config);
        this.executor = Daemons.pool("gateway-history", THREADS, MAX_WAITING);
    }

    /**
     * What the tables must have before they are asked.
     *
     * @param sequence of an event; it and all before it are written.
     * @param timeout how long that may take.
     */
    public record Need(long sequence, Duration timeout) {}

    /** Refuses queries while the tables are known to hold events that the cluster does not have. */
    public void refuseWhile(final BooleanSupplier condition) {
        isHistoryLost = condition;
    }

    /** Whether the database answers. Fails if it cannot be asked. */
    public CompletableFuture<Boolean> probe() {
        return run(connection -> connection.isValid(1));
    }

    /** An account's order; null if there is none. */
    public CompletableFuture<OrderRecord> order(final long account, final long orderId, final Need need) {
        return ask(need, connection -> {
            final String sql = OrderRows.ORDERS + " WHERE order_id = ? AND account_id = ?";
            final List<OrderRecord> found =
                    orderRows.read(connection, new Query(connection, sql).with(orderId, account));
            return found.isEmpty() ? null : found.get(0);
        });
    }

    /**
     * An account's closed orders.
     *
     * @param filter which; open orders are left out, because the read model knows them all.
     * @param asOf sequence of the answer: what closed later is left out, because the read model has it as open.
     * @return in the order that the filter asks for, one more than the limit if there are more.
     */
    public CompletableFuture<List<OrderRecord>> closedOrders(
            final OrderFilter filter, final Need need, final long asOf) {
        // A full page has to wait, too: what is open in the tables yet may belong between its orders.
        return ask(need, connection -> {
            final Span span = TimedTable.ORDERS.bounded(connection, filter.span());
            final String sql = OrderRows.ORDERS + " WHERE account_id = ? AND order_id >= ? AND order_id < ?"
                    + " AND last_sequence <= ? AND status = ANY (?)"
                    + TimeBounds.condition("created_at", span)
                    + (filter.instrumentId() == 0 ? "" : " AND instrument_id = ?")
                    + (filter.clientOrderId() == null ? "" : " AND client_order_id = ?")
                    + (span.oldestFirst() ? " ORDER BY order_id LIMIT ?" : " ORDER BY order_id DESC LIMIT ?");
            final Object[] statuses = filter.statuses().stream()
                    .filter(OrderFilter.CLOSED::contains)
                    .map(OrderStatus::value)
                    .toArray();
            final Query query = new Query(connection, sql)
                    .with(filter.account(), span.fromId(), span.beforeId(), asOf)
                    .with(connection.createArrayOf("smallint", statuses))
                    .withTimes(span)
                    .withIf(filter.instrumentId() != 0, Integer.toUnsignedLong(filter.instrumentId()))
                    .withIf(filter.clientOrderId() != null, filter.clientOrderId())
                    .with(span.limit() + 1);
            return orderRows.read(connection, query);
        });
    }

    /** An order's fills as far as they are written, oldest first; of very many the oldest. */
    public CompletableFuture<List<Fill>> fills(final long orderId) {
        return run(connection -> {
            final List<Fill> fills = new ArrayList<>();
            OrderRows.readFills(connection, List.of(orderId), Map.of(orderId, fills));
            return fills;
        });
    }

    /** A market's last trades up to an instrument sequence, newest first. */
    public CompletableFuture<List<FeedMessage.Trade>> trades(
            final int instrumentId, final long lastSequence, final int limit, final Need need) {
        return ask(need, connection -> TradeRows.read(connection, instrumentId, lastSequence, limit));
    }

    /** What a state image does not tell of each open order, once the tables have all events up to the image. */
    public CompletableFuture<List<OrderPast>> pasts(final List<Long> orderIds, final Need need) {
        return ask(need, connection -> PastRows.read(connection, orderIds));
    }

    @Override
    public void close() {
        executor.shutdownNow();
        dataSource.close();
    }

    /**
     * Prepares a question that is given up after a few seconds.
     *
     * @return the statement, to be closed by the caller.
     * @throws SQLException if PostgreSQL does not answer.
     */
    public static PreparedStatement prepare(final Connection connection, final String sql) throws SQLException {
        final PreparedStatement statement = connection.prepareStatement(sql);
        statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
        return statement;
    }

    /** Asks again, after longer and longer pauses, until there is an answer that is no failure, or this is closed. */
    public <T> CompletableFuture<T> untilAnswered(final Supplier<CompletableFuture<T>> question) {
        final CompletableFuture<T> answer = new CompletableFuture<>();
        attempt(question, MIN_RETRY_MS, answer);
        return answer;
    }

    private <T> void attempt(
            final Supplier<CompletableFuture<T>> question, final long retryMs, final CompletableFuture<T> answer) {
        question.get().whenComplete((value, failure) -> {
            if (failure == null) {
                answer.complete(value);
            } else if (!executor.isShutdown()) {
                CompletableFuture.delayedExecutor(retryMs, TimeUnit.MILLISECONDS)
                        .execute(() -> attempt(question, Math.min(2 * retryMs, MAX_RETRY_MS), answer));
            }
        });
    }

    /** Asks anything of the tables; fails with an {@link ApiException} 503 if there is no answer. */
    public <T> CompletableFuture<T> ask(final Need need, final Question<T> question) {
        if (isHistoryLost.getAsBoolean()) {
            return CompletableFuture.failedFuture(ApiError.historyLost());
        }
        // How far the tables are is read first: the rows that follow are as new at least.
        final Question<Found<T>> onceWritten =
                connection -> LedgerProgress.request(connection, need.sequence()) >= need.sequence()
                        ? new Found<>(question.ask(connection))
                        : null;
        final Question<Found<T>> atOnce = connection -> {
            final Found<T> found = onceWritten.ask(connection);
            final T early = found == null ? question.askEarly(connection) : null;
            return early == null ? found : new Found<>(early);
        };
        final CompletableFuture<T> answer = new CompletableFuture<>();
        final long deadlineNs = System.nanoTime() + need.timeout().toNanos();
        attempt(atOnce, onceWritten, deadlineNs, MIN_POLL_MS, answer);
        return answer;
    }

    /** An answer, which may be null itself. */
    private record Found<T>(T value) {}

    /** Asks now, and again later until something is found. While it waits, others have the connection. */
    private <T> void attempt(
            final Question<Found<T>> now,
            final Question<Found<T>> later,
            final long deadlineNs,
            final long pollMs,
            final CompletableFuture<T> answer) {
        run(now).whenComplete((found, failure) -> {
            if (failure != null) {
                warn(failure);
                answer.completeExceptionally(unavailable(failure));
            } else if (found != null) {
                answer.complete(found.value());
            } else if (System.nanoTime() - deadlineNs >= 0) {
                answer.completeExceptionally(ApiError.unavailable(
                        UNAVAILABLE, "the ledger has not stored the latest closed orders yet: try again later"));
            } else {
                final long nextPollMs = Math.min(2 * pollMs, MAX_POLL_MS);
                CompletableFuture.delayedExecutor(pollMs, TimeUnit.MILLISECONDS)
                        .execute(() -> attempt(later, later, deadlineNs, nextPollMs, answer));
            }
        });
    }

    private static ApiException unavailable(final Throwable failure) {
        return failure instanceof ApiException overloaded
                ? overloaded
                : ApiError.unavailable(UNAVAILABLE, "old orders cannot be read now: try again later");
    }

    private <T> CompletableFuture<T> run(final Question<T> question) {
        final CompletableFuture<T> answer = new CompletableFuture<>();
        try {
            executor.execute(() -> {
                try (Connection connection = dataSource.getConnection()) {
                    answer.complete(question.ask(connection));
                } catch (final SQLException | RuntimeException ex) {
                    answer.completeExceptionally(ex);
                }
            });
        } catch (final RejectedExecutionException ex) {
            answer.completeExceptionally(
                    ApiError.unavailable("OVERLOADED", "too many requests for old orders at once: try again"));
        }
        return answer;
    }

    /** Clients learn only that there is no answer: the cause is for the operator, and must not fill the log. */
    private void warn(final Throwable failure) {
        final long nowNs = System.nanoTime();
        if (!(failure instanceof ApiException) && !executor.isShutdown() && nowNs - nextWarningNs >= 0) {
            nextWarningNs = nowNs + WARNING_INTERVAL_NS;
            // The pool only says that it has no connection; its cause says why.
            final String reason = failure + (failure.getCause() == null ? "" : ": " + failure.getCause());
            LOGGER.warn("event=history_failed reason=\"{}\"", reason.replaceAll("[\\p{Cntrl}\"]", " "));
        }
    }

    /** What is asked of the tables, on a thread of this history's. */
    public interface Question<T> {
        /**
         * Asks.
         *
         * @param connection that only reads.
         * @throws SQLException if PostgreSQL does not answer.
         */
        T ask(Connection connection) throws SQLException;

        /**
         * Asks tables that do not have yet what they must have.
         *
         * @param connection that only reads.
         * @return an answer that nothing still to be written can change; null if there is none.
         * @throws SQLException if PostgreSQL does not answer.
         */
        default T askEarly(final Connection connection) throws SQLException {
            return null;
        }
    }
}
