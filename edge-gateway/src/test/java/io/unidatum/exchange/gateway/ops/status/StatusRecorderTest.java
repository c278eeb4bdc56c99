package io.unidatum.exchange.gateway.ops.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micrometer.core.instrument.Timer;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.history.GatewayPostgres;
import io.unidatum.exchange.gateway.ops.health.HealthMonitor;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that PostgreSQL merges several gateways' status samples into one history. The samples cover ten minutes around
 * the midnight before last.
 */
class StatusRecorderTest {
    private static final Set<Service> ALL = EnumSet.allOf(Service.class);
    private static final Set<Service> NO_TRADING = EnumSet.of(Service.MARKET_DATA, Service.FUNDS);
    private static final Set<Service> WITHOUT_LOG_IN = EnumSet.complementOf(EnumSet.of(Service.LOG_IN));
    private static final Instant START =
            Instant.now().truncatedTo(ChronoUnit.DAYS).minus(Duration.ofDays(1).plusMinutes(5));

    private static final Set<Service> ALONE = EnumSet.of(Service.TRADING, Service.FUNDS);

    private final String url = TestPostgres.shared().url(TestPostgres.shared().createDatabase());
    private final StatusRecords records = recordsOf(TestPostgres.USER);
    private final Metrics metrics = new Metrics("gateway");
    private final Timer commands = metrics.latency("exchange_gateway_command_seconds", "Commands");
    private final StatusRecorder one = new StatusRecorder(records, metrics, WITHOUT_LOG_IN);

    @AfterEach
    void close() {
        metrics.close();
    }

    @Test
    void shouldCountTimeAsDownUnlessAGatewaySawTheServiceWork() throws SQLException {
        final StatusRecorder other = new StatusRecorder(records, metrics, WITHOUT_LOG_IN);
        see(one, 0, 70, ALL);
        see(one, 70, 130, NO_TRADING);
        see(one, 130, 600, ALL);
        // The other gateway is cut off for longer, and sees the recovery sooner.
        see(other, 0, 100, NO_TRADING);
        see(other, 100, 200, ALL);
        stop(one);
        stop(other);

        final JsonNode history = records.history();
        assertThat(incidents(history)).containsExactly(at(70) + " " + at(100) + " {\"trading\":30}");
        assertThat(history.path("uptime_percent").toString())
                .isEqualTo("{\"trading\":95,\"market_data\":100,\"funds\":100}");
        assertThat(history.path("days").findValuesAsText("measured_seconds")).containsExactly("300", "300");
        final JsonNode answer = Json.object()
                .put("time", at(600))
                .<ObjectNode>set("services", Json.object())
                .set("history", history);
        assertThat(new ApiDescription().differences("GET", PublicStatus.PATH, 200, answer))
                .isEmpty();
    }

    @Test
    void shouldCountItsOwnOutageButNeitherSetUpNorAnElectionAsAnIncident() throws SQLException {
        see(one, 0, 50, NO_TRADING);
        see(one, 50, 130, ALL);
        see(one, 130, 133, NO_TRADING);
        see(one, 133, 140, ALL);
        // The next sample is slightly late.
        see(one, 143, 250, ALL);
        see(one, 430, 590, ALL);
        stop(one);

        final JsonNode history = records.history();
        assertThat(history.path("since").asText()).isEqualTo(at(60));
        assertThat(history.path("incidents").findValuesAsText("began")).containsExactly(at(590), at(250));
        assertThat(history.path("incidents").findValuesAsText("ended")).containsExactly("null", at(430));
        assertThat(history.at("/days/0/down_seconds/trading").asInt()).isEqualTo(3 + 50);
    }

    @Test
    void shouldKeepItsMinutesWhilePostgresRefusesAndCountEachCommandOnce() throws SQLException {
        for (int i = 0; i < 100; i++) {
            commands.record(Duration.ofMillis(i < 98 ? 4 : 60_000));
        }
        see(one, 0, 121, ALL);
        execute("ALTER TABLE status_minutes RENAME TO away");
        one.write();
        execute("ALTER TABLE away RENAME TO status_minutes");
        one.write();
        // Record the same minutes again, as a retry after a lost response would.
        execute("SELECT record_status(gateways[1], m) FROM status_minutes m");

        assertThat(records.history().at("/days/0").toString())
                .endsWith("\"measured_seconds\":120,\"down_seconds\":{},\"median_ms\":5,\"p99_ms\":10000}");
        assertThat(execute("SELECT latencies::text FROM status_days")).isEqualTo("{\"5.0\": 98, \"10000.0\": 2}");
    }

    @Test
    void shouldLetTheGatewaysRoleRecordAndNoOtherReader() throws SQLException {
        execute("""
                CREATE ROLE status_gateway LOGIN; CREATE ROLE status_reader LOGIN;
                CREATE SCHEMA fix AUTHORIZATION status_gateway;
                GRANT SELECT ON ALL TABLES IN SCHEMA public TO status_gateway, status_reader""");
        final StatusRecorder gateway = new StatusRecorder(recordsOf("status_gateway"), metrics, WITHOUT_LOG_IN);
        see(gateway, 0, 60, ALL);
        stop(gateway);

        assertThat(recordsOf("status_gateway").history().path("until").asText()).isEqualTo(at(60));
        report(recordsOf("status_gateway"), 0, 0, 1);
        assertThat(execute("SELECT count(*) FROM status_leaders")).isEqualTo("1");
        final LeaderRecorder.Term term = new LeaderRecorder.Term(1, 1, START);
        assertThatThrownBy(() -> recordsOf("status_reader").writeTerms(new ArrayDeque<>(List.of(term))))
                .hasMessageContaining("only the gateways' role");
        assertThatThrownBy(() -> recordsOf("status_reader").write(1, new ArrayDeque<>(List.of("{}"))))
                .hasMessageContaining("only the gateways' role");
    }

    @Test
    void shouldMeasureLogInFromItsFirstWholeMinuteBesideAGatewayThatDoesNot() throws SQLException {
        final StatusRecorder upgraded = new StatusRecorder(records, metrics, ALL);
        see(one, 0, 360, ALL);
        one.write();
        see(upgraded, 270, 400, ALL);
        see(upgraded, 400, 430, WITHOUT_LOG_IN);
        see(upgraded, 430, 600, ALL);
        stop(upgraded);
        see(one, 360, 600, ALL);
        stop(one);

        final JsonNode history = records.history();

        assertThat(history.path("log_in_since").asText()).isEqualTo(at(300));
        assertThat(incidents(history)).containsExactly(at(400) + " " + at(430) + " {\"log_in\":30}");
        assertThat(history.at("/uptime_percent/log_in").asDouble()).isEqualTo(90);
        assertThat(history.at("/uptime_percent/trading").asDouble()).isEqualTo(100);
    }

    @Test
    void shouldLeaveMarketDataOutOfTheHistoryOfAnExchangeWithoutAPublisher() throws SQLException {
        final StatusRecorder alone = new StatusRecorder(records, metrics, ALONE);
        see(alone, 0, 120, ALONE);
        see(alone, 240, 300, ALONE);
        stop(alone);

        final JsonNode history = records.history();

        assertThat(incidents(history)).containsExactly(at(120) + " " + at(240) + " {\"trading\":120,\"funds\":120}");
        assertThat(history.path("uptime_percent").toString()).isEqualTo("{\"trading\":60,\"funds\":60}");
        assertThat(history.get("market_data_since").isNull()).isTrue();
    }

    @Test
    void shouldCountMarketDataOnlyWhileAPublisherIsConfigured() throws SQLException {
        final StatusRecorder before = new StatusRecorder(records, metrics, ALONE);
        final StatusRecorder after = new StatusRecorder(records, metrics, ALONE);
        see(before, 0, 100, ALONE);
        stop(before);
        see(one, 100, 180, ALL);
        see(one, 180, 210, ALONE);
        see(one, 210, 240, ALL);
        stop(one);
        see(after, 240, 600, ALONE);
        stop(after);

        final JsonNode history = records.history();

        assertThat(history.path("market_data_since").asText()).isEqualTo(at(120));
        assertThat(incidents(history)).containsExactly(at(180) + " " + at(210) + " {\"market_data\":30}");
        assertThat(history.at("/uptime_percent/market_data").asDouble()).isEqualTo(75);
    }

    @Test
    void shouldListEachLeaderChangeOnceWithTheTimeOfItsFirstReport() throws SQLException {
        report(records, 0, 0, 2);
        assertThat(leaderChanges()).as("the first leader replaced none").isEmpty();

        report(records, 102, 1, 0);
        report(records, 103, 2, 1);
        // A quicker gateway that writes later, a slower one, and one that starts much later.
        report(records, 100, 1, 0);
        report(records, 110, 1, 0);
        report(records, 500, 2, 1);

        assertThat(leaderChanges()).containsExactly(at(103) + " 2 1", at(100) + " 1 0");
        final JsonNode answer = Json.object()
                .put("time", at(600))
                .<ObjectNode>set("services", Json.object())
                .set("history", records.history());
        assertThat(new ApiDescription().differences("GET", PublicStatus.PATH, 200, answer))
                .isEmpty();
    }

    @Test
    void shouldListATermAgainThatRestoredNodesRepeat() throws SQLException {
        report(records, 0, 4, 0);
        report(records, 100, 5, 1);

        report(records, 400, 4, 0);
        report(records, 401, 4, 0);

        assertThat(leaderChanges()).containsExactly(at(400) + " 4 0", at(100) + " 5 1");
    }

    @Test
    void shouldKeepShortTermsWhilePostgresRefuses() throws SQLException {
        final AtomicInteger second = new AtomicInteger();
        final LeaderRecorder leaders = new LeaderRecorder(() -> START.plusSeconds(second.getAndIncrement()));
        leaders.onLeader(0, 0);
        leaders.onLeader(1, 1);
        leaders.onLeader(2, 2);
        execute("ALTER TABLE status_leaders RENAME TO away");
        leaders.write(records);
        execute("ALTER TABLE away RENAME TO status_leaders");

        leaders.write(records);

        assertThat(leaderChanges()).containsExactly(at(2) + " 2 2", at(1) + " 1 1");
    }

    @Test
    void shouldListAChangeWhosePredecessorIsOlderThanTheHistory() throws SQLException {
        final int day = 86_400;
        report(records, -200 * day, 0, 0);
        report(records, -100 * day, 1, 1);
        report(records, 0, 2, 2);

        assertThat(leaderChanges()).containsExactly(at(0) + " 2 2");
        assertThat(execute("SELECT min(term) FROM status_leaders")).isEqualTo("1");
    }

    /** Reports a term as a gateway of its own would. */
    private static void report(final StatusRecords to, final int second, final long term, final int leader) {
        final LeaderRecorder gateway = new LeaderRecorder(InstantSource.fixed(START.plusSeconds(second)));
        gateway.onLeader(term, leader);
        gateway.write(to);
    }

    private List<String> leaderChanges() throws SQLException {
        return records.history()
                .path("leader_changes")
                .valueStream()
                .map(each -> each.path("time").asText() + " " + each.get("term") + " " + each.get("leader"))
                .toList();
    }

    private StatusRecords recordsOf(final String user) {
        return new StatusRecords(GatewayPostgres.connectTo(url.split("\\?")[0], user, "", "test"));
    }

    private static void see(final StatusRecorder gateway, final int from, final int to, final Set<Service> working) {
        for (int second = from; second < to; second++) {
            gateway.note(START.getEpochSecond() + second, working, new HealthMonitor.Figures(0, -1));
        }
    }

    private static void stop(final StatusRecorder gateway) {
        gateway.endMinute();
        gateway.write();
    }

    private static String at(final int second) {
        return START.plusSeconds(second).toString();
    }

    private static List<String> incidents(final JsonNode history) {
        return history.path("incidents")
                .valueStream()
                .map(each -> each.path("began").asText() + " "
                        + each.path("ended").asText() + " " + each.get("down_seconds"))
                .toList();
    }

    private String execute(final String sql) throws SQLException {
        try (Connection connection = records.database().getConnection()) {
            if (sql.startsWith("SELECT")) {
                return Sql.find(connection, sql, row -> row.getString(1));
            }
            Sql.execute(connection, sql);
            return null;
        }
    }
}
