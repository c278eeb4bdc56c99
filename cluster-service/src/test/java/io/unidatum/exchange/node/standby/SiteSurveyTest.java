package io.unidatum.exchange.node.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.StallingServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SiteSurveyTest {
    private record Copy(HealthStatus status, String role, boolean hasCopy, Boolean hasAllEvents)
            implements ComponentHealth {}

    @Test
    @Slow
    void shouldNotLeaveOutAStandbyThatStallsForLongerThanAProbeWaits() throws IOException {
        final JsonClient probe = new JsonClient(Duration.ofSeconds(2));
        try (StallingServer silent = new StallingServer(StallingServer.Mode.SILENT);
                StatusServer standby = StatusServer.launch("127.0.0.1", 0, "standby", () -> {
                    catchThrowable(() -> probe.get(silent.url().getAuthority(), "/health"));
                    return new Copy(HealthStatus.UP, Standby.ROLE, true, true);
                })) {
            final MemberEndpoints member = memberAt(standby);

            assertThat(new SiteSurvey(List.of(member), line -> {}).standbys).containsExactly(member);
        }
    }

    @Test
    void shouldRefuseAStandbyThatIsTooOldToBeChecked() throws IOException {
        try (StatusServer standby = StatusServer.launch(
                "127.0.0.1", 0, "standby", () -> new Copy(HealthStatus.UP, Standby.ROLE, true, null))) {
            assertThatThrownBy(() -> new SiteSurvey(List.of(memberAt(standby)), line -> {}))
                    .hasMessageContainingAll("members [0]", "before 0.7.0");
        }
    }

    private static MemberEndpoints memberAt(final StatusServer server) {
        final int statusOffset = new MemberEndpoints(0, "127.0.0.1", 0).statusPort();
        return new MemberEndpoints(0, "127.0.0.1", server.port() - statusOffset);
    }
}
