package io.unidatum.exchange.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.node.service.ExchangeService;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a service that never joins the new leader's log. Its thread is paused, which the consensus module cannot
 * distinguish from a failure.
 */
@Slow
class StuckElectionTest {
    private volatile boolean isHeld;

    @Test
    @Timeout(60)
    void shouldEndANodeWhoseServiceDoesNotJoinAndTakeItBackAfterItsRestart() throws Exception {
        final int[] held = {-1};
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(3, ctx -> {
            ctx.serviceJoinTimeoutNs = TimeUnit.SECONDS.toNanos(2);
            ctx.service =
                    parts -> HoldableService.of(new ExchangeService(parts), () -> isHeld && ctx.memberId == held[0]);
        })) {
            cluster.bootstrap(1);
            final int first = cluster.awaitLeader();
            held[0] = (first + 1) % 3;
            isHeld = true;
            cluster.abort(first);

            assertThat(cluster.node(held[0]).awaitTermination())
                    .hasValueSatisfying(cause -> assertThat(cause).hasMessageContaining("cannot join"));

            isHeld = false;
            cluster.stop(held[0]);
            cluster.startAll();
            cluster.awaitSameJournals();
        }
    }
}
