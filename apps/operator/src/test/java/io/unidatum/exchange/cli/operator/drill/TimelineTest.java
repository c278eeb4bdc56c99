package io.unidatum.exchange.cli.operator.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TimelineTest {
    private final Timeline timeline = new Timeline(() -> Instant.EPOCH, line -> {});

    @BeforeEach
    void startWhole() {
        IntStream.range(0, 3).forEach(member -> node(member, 0, 4));
        gateway("degraded");
        timeline.beginFault();
    }

    @Test
    void shouldShowNoChangeWithoutAFault() {
        node(1, 0, 4);
        gateway("degraded");

        assertThat(timeline.changes()).isEmpty();
        assertThat(timeline.problems()).isEmpty();
    }

    @Test
    void shouldNameTheLeadersAndANodeThatStaysAway() {
        timeline.onNode(0, HealthJson.readOrEmpty(MissingNode.getInstance(), NodeHealth.class));
        node(1, 2, 5);
        node(2, 2, 5);

        assertThat(timeline.leaders())
                .containsExactly(
                        new Timeline.Leadership(4, 0, Instant.EPOCH), new Timeline.Leadership(5, 2, Instant.EPOCH));
        assertThat(timeline.problems()).containsExactly("node 0 does not answer");
    }

    @Test
    void shouldNotCountAReplacedLeaderOrAWorseGatewayAsRecovered() {
        node(1, 2, 5);
        node(2, 2, 5);
        gateway("unhealthy");

        assertThat(timeline.problems()).containsExactly("node 0 leads in term 4", "gateway a is unhealthy");
    }

    private void node(final int member, final int leader, final long term) {
        final JsonNode health = JsonNodeFactory.instance
                .objectNode()
                .put("version", "0.7.0")
                .put("role", member == leader ? "LEADER" : "FOLLOWER")
                .put("leaderId", leader)
                .put("term", term);
        timeline.onNode(member, HealthJson.readOrEmpty(health, NodeHealth.class));
    }

    private void gateway(final String status) {
        timeline.onGateway("a", JsonNodeFactory.instance.objectNode().put("status", status));
    }
}
