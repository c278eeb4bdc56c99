package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.testing.Repository;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The settings and the promises of {@code matching-service.md}, for a test that has started such an exchange. */
final class MatchingService {
    private static final ManualPage PAGE = ManualPage.read(Repository.file("docs/operators/matching-service.md"));
    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private MatchingService() {}

    /** Returns the settings that the page shows. */
    static Map<String, String> settings() {
        return PAGE.code().stream()
                .filter(line -> line.matches("[A-Z_]+=\\w+"))
                .map(line -> line.split("="))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    static void assertOnlyItsPartsCount(final RunningExchange exchange) {
        assertThat(exchange.processes().all().keySet())
                .isSubsetOf("run", "node-0", "node-1", "node-2", "gateway", "gateway-1", "ledger", "postgres");
        final JsonNode health = await().atMost(TIMEOUT)
                .until(exchange::health, each -> each.path("status").asText().equals("healthy"));
        for (final String part : List.of("market_data", "redis", "decoin")) {
            assertThat(health.at("/components/" + part + "/status").asText()).isEqualTo("NOT_CONFIGURED");
        }
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(status(exchange).path("services"))
                .hasToString("{\"trading\":\"up\",\"funds\":\"up\"}"));
        // The gauges follow periodic checks, and a process that responds late contributes no metrics.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(exchange.metrics().lines())
                        .filteredOn(line -> line.startsWith("exchange_gateway_component_up"))
                        .anyMatch(line -> line.endsWith("dependency=\"redis\"} NaN"))
                        .anyMatch(line -> line.endsWith("dependency=\"ledger\"} 1.0")));

        final RestDriver rest = new RestDriver(
                exchange.http(), exchange.host(), exchange.ports().rest(0), TIMEOUT);
        assertThat(rest.call(RestRequest.of("GET", "/api/v1/market/tickers", null))
                        .errorCode())
                .isEqualTo("TICKERS_OFF");
        final String login = "{\"email\":\"ann@example.com\",\"password\":\"a password\"}";
        assertThat(rest.call(RestRequest.of("POST", "/api/v1/people/session", login)
                                .withJsonType())
                        .errorCode())
                .isEqualTo("NO_PEOPLE");
    }

    /** Checks that the public history has the current term once, with its leader. Call it after an election. */
    static void assertLeaderChangeIsListed(final RunningExchange exchange) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            final JsonNode cluster = exchange.health().at("/components/cluster");
            assertThat(status(exchange).at("/history/leader_changes"))
                    .filteredOn(change -> change.path("term").equals(cluster.path("term")))
                    .extracting(change -> change.path("leader"))
                    .containsExactly(cluster.path("leader"));
        });
    }

    /** Runs the page's commands, and also {@code status} as on a host where {@code run} has started nothing. */
    static void assertCommandsSucceed(final RunningExchange exchange) {
        final List<String> commands = PAGE.code().stream()
                .filter(line -> line.startsWith("exchange ") && !line.equals("exchange run"))
                .distinct()
                .toList();
        assertThat(commands).contains("exchange status", "exchange reconcile", "exchange backups --once");
        for (final String command : commands) {
            await().atMost(TIMEOUT).until(exchange::isHealthy);
            exchange.run(0, command.substring("exchange ".length()).split(" "));
        }

        final Map<String, String> host = new HashMap<>(settings());
        host.put("DATA_DIR", exchange.dataFolder().resolveSibling("operator").toString());
        host.put("CLUSTER_BASE_PORT", Integer.toString(exchange.ports().first()));
        host.put("GATEWAY_STATUS", exchange.host() + ":" + exchange.ports().rest(0));
        host.put("LEDGER_STATUS", exchange.host() + ":" + exchange.ports().ledgerStatus(0));
        host.put("BACKUP_STATUS", "none");
        await().atMost(TIMEOUT).until(exchange::isHealthy);
        assertThat(InProcessCommand.run(SettingSource.load(host, "status"), 0, "status"))
                .contains("gateway", "ledger", "The exchange is healthy")
                .doesNotContain("market-data", "accounts");
    }

    private static JsonNode status(final RunningExchange exchange) {
        return exchange.getJson(exchange.restUrl(0) + "/api/v1/status");
    }
}
