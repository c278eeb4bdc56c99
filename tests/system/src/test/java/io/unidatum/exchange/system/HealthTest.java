package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RedisCommands;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

/** Checks that {@code /health} reports a failed process until it is running again. */
@Slow
@UsesSharedExchange
class HealthTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Exceeds the media driver's client liveness timeout of 10 s. */
    private static final Duration DRIVER_TIMEOUT = Duration.ofSeconds(12);

    private final RunningExchange exchange;

    HealthTest(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    @Test
    void shouldNameAKilledProcessAndRecoverAfterItsReturn() {
        await("healthy").atMost(TIMEOUT).until(this::isHealthy);

        final String follower = exchange.cluster().followers(TIMEOUT).get(0);
        killAndWatch(Map.of("redis", "redis", "postgres", "postgres", follower, "cluster"));
        killAndWatch(Map.of(
                "market-data", "market_data", "decoin-devnet", "decoin", "ledger", "ledger", "ledger-1", "ledger"));
        killAndWatch(Map.of(exchange.cluster().leader(TIMEOUT), "cluster"));
    }

    @Test
    void shouldRefuseOrdersWhileThereIsNoMajorityAndComeBackThoughMarketDataStalled() {
        final Kill majority = new Kill(exchange, "majority", List.of("node-0", "node-1"));
        final long marketData = exchange.processes().pid("market-data");
        final long frozenAtNs = System.nanoTime();
        exchange.processes().freeze(marketData, true);
        try {
            majority.begin();
            await("health says that orders are not accepted")
                    .atMost(TIMEOUT)
                    .until(() -> !exchange.health().path("accepting_orders").asBoolean(true));
            // At first, orders wait for a new leader and fail with 504 (in doubt). Later ones fail with 503.
            await("orders are refused with 503").atMost(TIMEOUT).until(() -> {
                final RestResponse answer = order();
                assertThat(answer.status()).as(answer.toString()).isIn(503, 504);
                return answer.status() == 503 && answer.errorCode().equals("NO_LEADER");
            });

            assertCommandsFail();
            Await.until(
                    "its media driver has lost sight of market data",
                    DRIVER_TIMEOUT,
                    () -> System.nanoTime() - frozenAtNs > DRIVER_TIMEOUT.toNanos());
        } finally {
            exchange.processes().freeze(marketData, false);
            majority.heal();
        }
        await("healthy again").atMost(TIMEOUT).until(this::isHealthy);
        assertThat(order().status()).isEqualTo(201);
    }

    private void assertCommandsFail() {
        assertThat(exchange.run(1, "status")).contains("node-0").doesNotContain("is healthy");
        assertThat(exchange.run(1, "monitor", "--once")).containsPattern("node-0 +no answer");
        assertThat(exchange.run(1, "health", "node-0")).contains("does not answer");
        assertThat(exchange.run(1, "health")).contains("\"accepting_orders\" : false");
    }

    private RestResponse order() {
        return exchange.trader(1003).place(Trader.limit("DEC/USD", "buy", "1", "1"));
    }

    /** Kills the processes together, and checks that health reports each component while it is down. */
    private void killAndWatch(final Map<String, String> componentByProcess) {
        final Set<String> processes = componentByProcess.keySet();
        final Kill kill = new Kill(exchange, "watched", List.copyOf(processes));
        kill.begin();
        try {
            await("/health names " + componentByProcess.values())
                    .atMost(TIMEOUT)
                    .until(() -> {
                        final JsonNode health = exchange.health();
                        return !"healthy".equals(health.path("status").asText("healthy"))
                                && componentByProcess.values().stream()
                                        .noneMatch(component ->
                                                isUp(health.path("components").path(component)));
                    });
        } catch (final ConditionTimeoutException ex) {
            throw new AssertionError(ex.getMessage() + ", but says " + exchange.health(), ex);
        } finally {
            kill.heal();
        }
        processes.forEach(process -> await(process + " answers").atMost(TIMEOUT).until(() -> answers(process)));
        await("/health clears after the return of " + processes).atMost(TIMEOUT).until(this::isHealthy);
    }

    private boolean answers(final String process) {
        return switch (process) {
            case "redis" -> isRedisThere();
            case "postgres" -> isPostgresThere();
            case "decoin-devnet" -> exchange.decoin().get("/health").isObject();
            case "market-data" -> isUp(exchange.marketDataHealth(0));
            // These processes respond before they are ready, so check their status.
            case "ledger" -> isUp(exchange.ledgerHealth(0));
            case "ledger-1" -> isUp(exchange.ledgerHealth(1));
            default ->
                exchange.nodeHealth(RunningExchange.NODES.indexOf(process)).isObject();
        };
    }

    private boolean isRedisThere() {
        try {
            return "PONG".equals(RedisCommands.execute(exchange, "PING"));
        } catch (final IOException ex) {
            return false;
        }
    }

    private boolean isPostgresThere() {
        try (Connection connection = exchange.database()) {
            return connection.isValid(1);
        } catch (final SQLException ex) {
            return false;
        }
    }

    private static boolean isUp(final JsonNode component) {
        return "UP".equals(component.path("status").asText());
    }

    private boolean isHealthy() {
        return "healthy".equals(exchange.health().path("status").asText());
    }
}
