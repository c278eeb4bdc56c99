package io.unidatum.exchange.cli.operator.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.memory.CapacityProfile;
import io.unidatum.exchange.cli.memory.HeapModels;
import io.unidatum.exchange.cli.memory.ProcessReport;
import io.unidatum.exchange.cli.operator.admin.action.ClusterCapacity;
import io.unidatum.exchange.node.service.CapacityFacts;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.runtime.health.HeapHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestLimitUpgradeTest {
    private final List<Capacity> sent = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"SMALL, 1280, 400000, 4000000", "SMALL, 1280, 2097152, 4000000", "SERVER, 4096, 2097152, 11000000"})
    void shouldRaiseAnEarlierDefault(
            final CapacityProfile profile, final long heapMb, final long before, final long after) {
        assertThat(upgrade(profile, heapMb, before)).hasValue("The limit on remembered requests is raised to " + after);
        assertThat(sent).containsExactly(Capacity.NONE.with(Resource.REQUESTS, after));
    }

    @Test
    void shouldKeepALimitThatAnOperatorHasChosen() {
        assertThat(upgrade(CapacityProfile.SMALL, 1280, 500_000)).isEmpty();
        assertThat(sent).isEmpty();
    }

    @Test
    void shouldNameTheHeapThatANodeLacks() {
        assertThat(upgrade(CapacityProfile.SMALL, 512, 400_000).orElseThrow())
                .contains("stays at 400000", "node-0 needs NODE_HEAP_MB=", "admin capacity --requests 4000000");
        assertThat(sent).isEmpty();
    }

    private Optional<String> upgrade(final CapacityProfile profile, final long heapMb, final long requests) {
        final HeapHealth heap =
                new HeapHealth(heapMb << 20, 0, 0, false, "NODE_HEAP_MB", null, profile.name(), HeapModels.node());
        final CapacityFacts facts =
                new CapacityFacts(profile.limits().with(Resource.REQUESTS, requests), Capacity.NONE, 4, false);
        final ProcessReport node = new ProcessReport("node-0", "host:1", null, heap);
        return RequestLimitUpgrade.run(new ClusterCapacity(facts, List.of(node)), sent::add);
    }
}
