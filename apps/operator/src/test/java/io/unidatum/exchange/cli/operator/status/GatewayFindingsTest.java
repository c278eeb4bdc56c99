package io.unidatum.exchange.cli.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.unidatum.exchange.cli.running.Health;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class GatewayFindingsTest {
    @Test
    void shouldNameEachUnhealthyComponentAndTheReason() throws IOException {
        final String body = """
                {"status": "degraded", "components": {
                  "cluster": {"status": "DEGRADED", "members": [
                    {"member_id": 0, "status": "UP"},
                    {"member_id": 1, "status": "DOWN", "problem": "no answer within 1500 ms"}]},
                  "gateway": {"status": "UP"},
                  "market_data": {"status": "DOWN", "problem": "the feed is silent"},
                  "ledger": {"status": "DEGRADED", "problem": "more than 3 s behind the journal"},
                  "postgres": {"status": "UP"},
                  "redis": {"status": "NOT_CONFIGURED"},
                  "decoin": {"status": "UP"}}}
                """;
        final Health.Response health = new Health.Response(200, new ObjectMapper().readTree(body));

        assertThat(GatewayFindings.of(health.components().orElseThrow()))
                .containsExactly(
                        "cluster is DEGRADED",
                        "market-data is DOWN (the feed is silent)",
                        "ledger is DEGRADED (more than 3 s behind the journal)",
                        "node-1 is DOWN (no answer within 1500 ms)");
    }

    @Test
    void shouldHaveNoFindingsIfTheGatewayDoesNotAnswer() {
        final Health.Response health = new Health.Response(0, MissingNode.getInstance());

        assertThat(health.components().map(GatewayFindings::of)).isEmpty();
    }
}
