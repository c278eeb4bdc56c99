package io.unidatum.exchange.gateway.core.webhook;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.history.GatewayPostgres;
import io.unidatum.exchange.gateway.settings.Neighbours;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Migrations;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs queries against the {@code webhooks} schema on a small dedicated thread pool. The schema is migrated on first
 * use. Thread safe.
 */
public final class WebhookDatabase implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(WebhookDatabase.class);
    private static final int THREADS = 3;
    private static final int MAX_WAITING = 128;

    private final DataSource direct;
    private final HikariDataSource pool;
    private final ThreadPoolExecutor threads;
    private final BooleanSupplier isVersionServed;
    private final BooleanSupplier isHistoryLost;
    private volatile boolean isMigrated;
    private volatile boolean isFailing;

    /** Work on one connection, in auto-commit mode by default. */
    @FunctionalInterface
    interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    /**
     * Creates the pool.
     *
     * @param name the name given to the pool's threads and connections.
     * @param isVersionServed whether the exchange is known to need no upgrade. No table is migrated before that.
     * @param isHistoryLost whether the ledger's tables hold events that the cluster does not have.
     */
    public WebhookDatabase(
            final Neighbours where,
            final String name,
            final BooleanSupplier isVersionServed,
            final BooleanSupplier isHistoryLost) {
        this.isVersionServed = isVersionServed;
        this.isHistoryLost = isHistoryLost;
        direct = GatewayPostgres.connectTo(
                PostgresServers.primaryOnly(where.postgresUrl), where.postgresUser, where.postgresPassword, name);
        pool = new PoolBuilder(name, direct, THREADS)
                .sessionSql("SET plan_cache_mode = force_custom_plan; SET statement_timeout = '3s'")
                .build();
        threads = Daemons.pool(name, THREADS, MAX_WAITING);
        threads.setRejectedExecutionHandler((task, full) -> {
            throw ApiError.unavailable("OVERLOADED", "too many requests about webhooks at once: try again");
        });
    }

    <T> CompletableFuture<T> run(final Work<T> work) {
        if (!isVersionServed.getAsBoolean()) {
            return CompletableFuture.failedFuture(
                    ApiError.unavailable("STARTING", "this gateway is still starting: try again"));
        }
        if (isHistoryLost.getAsBoolean()) {
            return CompletableFuture.failedFuture(ApiError.historyLost());
        }
        return CompletableFuture.supplyAsync(() -> runNow(work), threads);
    }

    private <T> T runNow(final Work<T> work) {
        try (Connection connection = pool.getConnection()) {
            if (!isMigrated) {
                migrate(direct);
                isMigrated = true;
            }
            final T result = work.run(connection);
            isFailing = false;
            return result;
        } catch (final SQLException | FlywayException ex) {
            throw unavailable(ex);
        }
    }

    /** Synchronised within the process, because Flyway can lock only once the schema exists. */
    private static synchronized void migrate(final DataSource direct) {
        Migrations.apply(direct, "webhooks");
    }

    private ApiException unavailable(final Exception cause) {
        if (!isFailing) {
            LOGGER.warn("event=webhooks_database_failed reason=\"{}\"", cause.toString());
            isFailing = true;
        }
        return ApiError.unavailable("WEBHOOKS_UNAVAILABLE", "the webhook database is unavailable: try again");
    }

    @Override
    public void close() {
        threads.shutdownNow();
        pool.close();
    }
}
