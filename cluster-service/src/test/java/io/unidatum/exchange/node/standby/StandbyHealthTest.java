package io.unidatum.exchange.node.standby;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.site.GrantorHealth;
import io.unidatum.exchange.runtime.site.LeaseGrantor;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StandbyHealthTest {
    @Test
    void shouldRecogniseAStandbyThatIsTooOldToPromote() throws IOException {
        final JsonNode body = new ObjectMapper().readTree("""
                {"component":"standby","status":"UP","memberId":1,"version":"0.6.0","role":"STANDBY","hasCopy":true,
                 "following":true,"commitPosition":96,"lagMs":5,"lagKnown":true,
                 "postgresLagMs":7,"failing":0,"leases":"UNUSED"}""");
        final GrantorHealth grantor = new GrantorHealth(LeaseGrantor.State.UNUSED, Map.of(), 0, 0);

        assertThat(HealthJson.read(body, StandbyHealth.class))
                .isEqualTo(new StandbyHealth(
                        HealthStatus.UP,
                        null,
                        1,
                        "0.6.0",
                        Standby.ROLE,
                        true,
                        true,
                        96,
                        0,
                        5,
                        true,
                        null,
                        7L,
                        null,
                        null,
                        0,
                        grantor));
        assertThat(HealthJson.read(body, StandbyHealth.class).isTooOld()).isTrue();
        assertThat(HealthJson.read(body, GrantorHealth.class)).isEqualTo(grantor);
    }
}
