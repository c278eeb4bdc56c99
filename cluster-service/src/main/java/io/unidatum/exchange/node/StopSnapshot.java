package io.unidatum.exchange.node;

import io.aeron.cluster.service.Cluster;
import io.unidatum.exchange.node.membership.LocalMember;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.node.snapshot.SnapshotFacts;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.JsonEndpoint;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Obtains the snapshot from which a stopping node will restart. The node asks the leader, which may be the node itself,
 * and takes part in the cluster until it has written the snapshot. Members that stop together therefore keep their
 * quorum for as long as they need it. Thread safe.
 *
 * <p>A request needs no key, because the leader decides by its own state whether a snapshot is worth taking.
 */
final class StopSnapshot implements JsonEndpoint {
    static final String PATH = "/internal/restart-position";

    private static final Logger LOGGER = LoggerFactory.getLogger(StopSnapshot.class);

    /** A snapshot that has not begun by then lacks a leader, a quorum or a working disk. */
    private static final Duration BEGIN_TIMEOUT = Duration.ofSeconds(3);

    private static final long POLL_MS = 10;

    private final LocalMember self;
    private final Supplier<Future<Long>> housekeeping;
    private final Supplier<SnapshotFacts> snapshots;

    /**
     * The leader's response.
     *
     * @param logPosition the lowest position of a snapshot that is recent enough; 0 if none is needed.
     */
    record RestartPosition(long logPosition) {}

    /**
     * Creates the procedure for one node.
     *
     * @param housekeeping asks this node's housekeeping for the {@link RestartPosition}.
     */
    StopSnapshot(
            final LocalMember self,
            final Supplier<Future<Long>> housekeeping,
            final Supplier<SnapshotFacts> snapshots) {
        this.self = self;
        this.housekeeping = housekeeping;
        this.snapshots = snapshots;
    }

    @Override
    public JsonResponse respond(final JsonRequest request) throws InterruptedException {
        return JsonResponse.ok(new RestartPosition(askHousekeeping(BEGIN_TIMEOUT.toNanos())));
    }

    /**
     * Blocks until this node has a recent snapshot or cannot get one, and for no longer than the timeout.
     *
     * @param ended is released if the node fails meanwhile.
     */
    void await(final ServiceFacts facts, final long timeoutNs, final CountDownLatch ended) throws InterruptedException {
        final long startNs = System.nanoTime();
        final long beginTimeoutNs = Math.min(timeoutNs, BEGIN_TIMEOUT.toNanos());
        final long position = facts.electionClosed() ? askLeader(facts, beginTimeoutNs) : 0;
        SnapshotFacts own = snapshots.get();
        while (own.inProgress() || own.logPosition() < position) {
            final long waitedNs = System.nanoTime() - startNs;
            if (waitedNs > (own.inProgress() ? timeoutNs : beginTimeoutNs)
                    || ended.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                LOGGER.warn(
                        "stopping without a new snapshot, so the next start replays the log: inProgress={} waitedMs={}",
                        own.inProgress(),
                        TimeUnit.NANOSECONDS.toMillis(waitedNs));
                return;
            }
            own = snapshots.get();
        }
    }

    private long askLeader(final ServiceFacts facts, final long timeoutNs) throws InterruptedException {
        if (facts.role() == Cluster.Role.LEADER) {
            return askHousekeeping(timeoutNs);
        }
        // A member that has started from a snapshot of the current term does not know the leader's id.
        final List<MemberEndpoints> candidates = self.members().stream()
                .filter(member -> member.memberId() != self.memberId())
                .filter(member -> facts.leaderId() < 0 || member.memberId() == facts.leaderId())
                .toList();
        return candidates.stream()
                .mapToLong(member -> ask(member, Duration.ofNanos(timeoutNs / candidates.size())))
                .filter(position -> position > 0)
                .findFirst()
                .orElse(0);
    }

    private static long ask(final MemberEndpoints member, final Duration timeout) {
        try {
            return new JsonClient(timeout)
                    .get(member.status(), PATH, RestartPosition.class)
                    .logPosition();
        } catch (final IOException ex) {
            LOGGER.info("no snapshot requested: member={} reason=\"{}\"", member.memberId(), ex.getMessage());
            return 0;
        }
    }

    private long askHousekeeping(final long timeoutNs) throws InterruptedException {
        try {
            return housekeeping.get().get(timeoutNs, TimeUnit.NANOSECONDS);
        } catch (final ExecutionException | TimeoutException ex) {
            LOGGER.warn("no snapshot requested: reason=\"{}\"", ex.toString());
            return 0;
        }
    }
}
