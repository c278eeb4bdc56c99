package io.unidatum.exchange.node;

import static org.awaitility.Awaitility.await;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.driver.Configuration;
import io.aeron.driver.status.StreamCounter;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.node.service.ExchangeService;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests a follower whose leader fails before the follower's service has joined its log. */
@Slow
@Isolated("it shortens a timeout of every media driver that the process starts")
class EndedLogTest {
    private static final int NOBODY = -1;

    /** The members whose service threads are paused. */
    private volatile IntPredicate held = memberId -> false;

    /** A media driver keeps a dead leader's log for twice this time, which is 10 s by default. */
    @BeforeEach
    void shortenImageLiveness() {
        System.setProperty(Configuration.IMAGE_LIVENESS_TIMEOUT_PROP_NAME, "4s");
    }

    @AfterEach
    void restoreImageLiveness() {
        System.clearProperty(Configuration.IMAGE_LIVENESS_TIMEOUT_PROP_NAME);
    }

    @Test
    @Timeout(180)
    void shouldFollowTheNextLeaderWhenTheServiceWaitsForALogThatHasEnded() throws InterruptedException {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(
                3,
                ctx -> ctx.service =
                        parts -> HoldableService.of(new ExchangeService(parts), () -> held.test(ctx.memberId)))) {
            cluster.bootstrap(1);
            final int first = cluster.awaitLeader();
            // A paused service with entries left to replay would keep its member from joining the next log.
            cluster.awaitSameJournals();
            final Set<Integer> firstLog = logs(cluster, (first + 1) % 3);
            // Pause the next leader's service too, so that the leader writes nothing to its log. The follower's log
            // image would never close if it held entries that the waiting consensus module had not read.
            held = memberId -> memberId != first;
            cluster.abort(first);
            final AtomicInteger follower = new AtomicInteger(NOBODY);
            ExchangeTestCluster.await("a follower of the next leader", () -> {
                follower.set(follower(cluster));
                return follower.get() != NOBODY && !firstLog.containsAll(logs(cluster, follower.get()));
            });
            final int waiting = follower.get();

            final int second = 3 - first - waiting;
            // Release the leader's service once it is cut off, because a paused thread would delay the shutdown by
            // seconds.
            final ExchangeNode ending = cluster.node(second);
            final CompletableFuture<Void> aborted = CompletableFuture.runAsync(() -> cluster.abort(second));
            ending.awaitTermination();
            held = memberId -> memberId == waiting;
            aborted.join();
            cluster.startAll();
            ExchangeTestCluster.await("the next leader", () -> cluster.isLeading(first) || cluster.isLeading(second));
            // A media driver lets subscribers join a dead leader's log for a few more seconds.
            await("the end of the log")
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> firstLog.containsAll(logs(cluster, waiting)));
            held = memberId -> false;

            cluster.awaitSameJournals();
        }
    }

    private static int follower(final ExchangeTestCluster cluster) {
        for (int i = 0; i < 3; i++) {
            final ExchangeNode node = cluster.node(i);
            if (node != null
                    && ElectionState.FOLLOWER_LOG_AWAIT
                            .name()
                            .equals(node.health().toMap().get("electionState"))) {
                return i;
            }
        }
        return NOBODY;
    }

    /** Returns the session ids of the log images that a member is receiving. */
    private static Set<Integer> logs(final ExchangeTestCluster cluster, final int memberId) {
        final int streamId = ConsensusModule.Configuration.logStreamId();
        final Set<Integer> sessions = new HashSet<>();
        try (Aeron aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(cluster.context(memberId).aeronDirectoryName)
                .useConductorAgentInvoker(true))) {
            aeron.countersReader().forEach((counterId, typeId, key, label) -> {
                if (typeId == AeronCounters.DRIVER_RECEIVER_HWM_TYPE_ID
                        && key.getInt(StreamCounter.STREAM_ID_OFFSET) == streamId) {
                    sessions.add(key.getInt(StreamCounter.SESSION_ID_OFFSET));
                }
            });
        }
        return sessions;
    }
}
