package io.unidatum.exchange.node.standby;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.HealthJson;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A replica's lag counts only after minutes, so these tests serve the health that a standby would then report. */
class CopyCheckTest {
    private final MemberEndpoints member = new MemberEndpoints(0, "127.0.0.1", FreePorts.basePort(1));

    @Test
    void shouldRefuseAReplicaThatHasStoppedFollowing() {
        assertThatThrownBy(() -> check(600_000)).hasMessageContaining("s that this site's PostgreSQL lacks");
    }

    @Test
    void shouldAcceptAReplicaThatHasOnlyWaitedForAFailover() {
        assertThatCode(() -> check(60_000)).doesNotThrowAnyException();
    }

    private void check(final long replicaLagMs) throws IOException, InterruptedException {
        final String template = """
                {"status": "UP", "role": "%s", "hasCopy": true, "following": true, "lagKnown": true, "lagMs": 5,
                 "hasAllEvents": false,
                 "hasReplica": true, "postgresLagMs": %d, "leases": "GRANTING", "lastGrantMs": %d}""";
        final String json = template.formatted(Standby.ROLE, replicaLagMs, System.currentTimeMillis());
        final StandbyHealth health = HealthJson.read(new ObjectMapper().readTree(json), StandbyHealth.class);
        final StatusServer standby = StatusServer.launch(member.host(), member.statusPort(), "node", () -> health);
        try (standby) {
            final SiteSurvey site = new SiteSurvey(List.of(member), line -> {});
            new CopyCheck(site).requireCaughtUp(new FirstSite(site, List.of(), null));
        }
    }
}
