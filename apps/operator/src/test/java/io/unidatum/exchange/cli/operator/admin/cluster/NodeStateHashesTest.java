package io.unidatum.exchange.cli.operator.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.unidatum.exchange.runtime.health.HealthJson;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeStateHashesTest {
    @Test
    void shouldRequireEqualRecordedHashesFromAMajority() {
        assertThatThrownBy(() -> NodeStateHashes.ofRecorded(Map.of(0, 1L, 1, 1L, 2, 2L), 7)
                        .describe(3))
                .hasMessageContaining("node 2 has 0000000000000002");
        assertThatThrownBy(() -> NodeStateHashes.ofRecorded(Map.of(0, 1L), 7).describe(3))
                .hasMessageContaining("only 1 of 3");
    }

    @Test
    void shouldCompareOnlySnapshotsOfTheSamePosition() {
        assertThat(NodeStateHashes.ofSnapshots(List.of(node(0, 96, "aa"), node(1, 192, "bb"), node(2, 96, "aa")))
                        .describe(3))
                .startsWith("aa (sequence 7)")
                .endsWith("2 of 3 nodes");
    }

    @Test
    void shouldNameTheNodesThatDiffer() {
        assertThatThrownBy(() -> NodeStateHashes.ofSnapshots(List.of(node(0, 96, "aa"), node(1, 96, "bb")))
                        .describe(3))
                .hasMessageContaining("node 0 has aa, node 1 has bb");
    }

    @Test
    void shouldNotAcceptAMinority() {
        assertThatThrownBy(() ->
                        NodeStateHashes.ofSnapshots(List.of(node(0, 96, "aa"))).describe(3))
                .hasMessageContaining("only 1 of 3 nodes");
    }

    @Test
    void shouldFailWithoutASnapshot() {
        assertThatThrownBy(() -> NodeStateHashes.ofSnapshots(List.of()).describe(3))
                .hasMessageContaining("no node has completed");
    }

    private static NodeHealth node(final int memberId, final long position, final String hash) {
        final JsonNode body = JsonNodeFactory.instance
                .objectNode()
                .put("memberId", memberId)
                .put("snapshotPosition", position)
                .put("snapshotSequence", 7)
                .put("snapshotHash", hash);
        return HealthJson.readOrEmpty(body, NodeHealth.class);
    }
}
