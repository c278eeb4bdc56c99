package io.unidatum.exchange.cli.operator.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.ledger.migration.UpgradeReport;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.StallingServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the check before a new encoding version, against status servers that stand in for the processes. */
class UpgradeCheckTest {
    private static final int VERSION = 11;
    private static final Map<String, Object> CURRENT = Map.of("knownEncodingVersion", VERSION);
    private static final UpgradeReport READY = new UpgradeReport(List.of(new UpgradeReport.Gateway(7, null, VERSION)));

    private final List<AutoCloseable> servers = new ArrayList<>();

    @AfterEach
    void close() {
        CloseHelper.closeAll(servers);
    }

    @Test
    void shouldPassIfEveryRunningProcessKnowsTheVersion() throws IOException {
        final UpgradeCheck check = new UpgradeCheck(
                List.of(gateway(Map.of("known_encoding_version", VERSION)), stopped()),
                List.of(process(CURRENT)),
                List.of(stopped(), ledger(READY)));

        assertThat(check.require(VERSION, false)).isEmpty();
    }

    @Test
    void shouldNameEveryOlderProcessEvenIfForced() throws IOException {
        final String gateway = gateway(Map.of("status", "UP"));
        final String publisher = process(Map.of());
        final String standby = process(Map.of("knownEncodingVersion", VERSION - 1));
        final String active = ledger(new UpgradeReport(List.of(new UpgradeReport.Gateway(7, "10.77.0.3", 0))));
        final UpgradeCheck check = new UpgradeCheck(List.of(gateway), List.of(publisher), List.of(standby, active));

        assertThatThrownBy(() -> check.require(VERSION, true))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(
                        "gateway at " + gateway,
                        "market-data at " + publisher,
                        "ledger at " + standby,
                        "session 7, from 10.77.0.3")
                .hasMessageNotContaining(active);
    }

    @Test
    void shouldNeedForceIfNoLedgerAdapterCanRuleOutOlderGateways() throws IOException {
        assertNeedsForce(new UpgradeCheck(List.of(), List.of(), List.of(stopped())), "no ledger adapter");
    }

    @Test
    @Slow
    void shouldWaitForAProcessThatStallsForLongerThanStatusWaits() throws IOException {
        try (StallingServer silent = new StallingServer(StallingServer.Mode.SILENT);
                StatusServer stalling = StatusServer.launch("127.0.0.1", 0, "stand-in", () -> {
                    Health.of(silent.url().getAuthority());
                    return new Fields(HealthStatus.UP, CURRENT);
                })) {
            final UpgradeCheck check =
                    new UpgradeCheck(List.of(), List.of("127.0.0.1:" + stalling.port()), List.of(ledger(READY)));

            assertThat(check.require(VERSION, false)).isEmpty();
        }
    }

    @Test
    @Slow
    void shouldNotMistakeASilentProcessForAStoppedOne() throws IOException {
        final ServerSocket hung = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        servers.add(hung);
        final String endpoint = "127.0.0.1:" + hung.getLocalPort();
        final UpgradeCheck check = new UpgradeCheck(List.of(endpoint), List.of(), List.of(ledger(READY)));

        assertThat(check.require(VERSION, true)).containsExactly("gateway at " + endpoint + " does not respond");
    }

    @Test
    void shouldAdviseAStopForAnOlderBuildOrOneAtAVersionThatIsNotServed() throws IOException {
        final int limit = UpgradeWindow.MIN_KNOWN_VERSION;

        for (final int known : List.of(limit - 1, limit)) {
            final List<MemberEndpoints> old = node(Map.of("encodingVersion", limit - 1, "knownEncodingVersion", known));
            assertThatThrownBy(() -> KnownVersions.require(old, limit))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining(UpgradeWindow.ADVICE);
        }
        assertThat(KnownVersions.require(node(Map.of("encodingVersion", limit, "knownEncodingVersion", limit)), limit))
                .isEqualTo(limit);
        assertThat(KnownVersions.require(node(Map.of("encodingVersion", 5, "knownEncodingVersion", limit + 1)), limit))
                .isEqualTo(5);
    }

    private static void assertNeedsForce(final UpgradeCheck check, final String doubt) {
        assertThatThrownBy(() -> check.require(VERSION, false))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(doubt, "--force");
        assertThat(check.require(VERSION, true)).singleElement().asString().contains(doubt);
    }

    private String gateway(final Map<String, Object> fields) throws IOException {
        return process(Map.of("components", Map.of("gateway", fields)));
    }

    private List<MemberEndpoints> node(final Map<String, Object> fields) throws IOException {
        final int statusOffset = new MemberEndpoints(0, "127.0.0.1", 0).statusPort();
        return List.of(new MemberEndpoints(0, "127.0.0.1", launch(fields).port() - statusOffset));
    }

    private String process(final Map<String, Object> fields) throws IOException {
        return "127.0.0.1:" + launch(fields).port();
    }

    private String ledger(final UpgradeReport report) throws IOException {
        final StatusServer server = launch(CURRENT).serve(UpgradeReport.PATH, request -> JsonResponse.ok(report));
        return "127.0.0.1:" + server.port();
    }

    /** Returns an address that refuses connections. The socket keeps other tests from listening there. */
    private String stopped() throws IOException {
        final Socket bound = new Socket();
        servers.add(bound);
        bound.bind(new InetSocketAddress("127.0.0.1", 0));
        return "127.0.0.1:" + bound.getLocalPort();
    }

    private StatusServer launch(final Map<String, Object> fields) throws IOException {
        final StatusServer server =
                StatusServer.launch("127.0.0.1", 0, "stand-in", () -> new Fields(HealthStatus.UP, fields));
        servers.add(server);
        return server;
    }

    private record Fields(
            HealthStatus status, @JsonAnyGetter Map<String, Object> fields) implements ComponentHealth {}
}
