package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.unidatum.exchange.cli.memory.CapacityProfile;
import io.unidatum.exchange.cli.memory.HeapModels;
import io.unidatum.exchange.cli.memory.ProcessReport;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.Capacity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CapacityWarningsTest {
    private static final Capacity LIMITS = CapacityProfile.SMALL.limits();
    private static final List<ProcessReport> SILENT = List.of(report("ledger", MissingNode.getInstance()));

    @Test
    void shouldNameTheSizeOfAHeapThatIsTooSmall() {
        assertThat(CapacityWarnings.of(node(128, LIMITS), SILENT))
                .singleElement()
                .asString()
                .containsPattern("node-0 has a heap of 128 MiB, but needs NODE_HEAP_MB=\\d+");
    }

    @Test
    void shouldPrintNothingWithoutAKnownShortfall() {
        assertThat(CapacityWarnings.of(node(1280, LIMITS), SILENT)).isEmpty();
        assertThat(CapacityWarnings.of(SILENT, SILENT)).isEmpty();
    }

    private static List<ProcessReport> node(final long heapMb, final Capacity limits) {
        final Map<String, Object> health = Map.of(
                "capacity", new CapacityFacts(limits, Capacity.NONE, 4, false).toHealth(),
                "heap", Map.of("maxBytes", heapMb << 20, "setting", "NODE_HEAP_MB", "model", HeapModels.node()));
        return List.of(report("node-0", new ObjectMapper().valueToTree(health)));
    }

    private static ProcessReport report(final String name, final JsonNode body) {
        final Health.Response response = new Health.Response(body.isMissingNode() ? 0 : 200, body);
        return new ProcessReport(
                name, "host:1", response.node(), response.summary().heap());
    }
}
