package io.unidatum.exchange.cli.operator.admin.cluster;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Waits for a snapshot on all nodes and reports how long command processing paused on each. */
public final class SnapshotPauses {
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long WRITING_DEADLINE_NS = TimeUnit.MINUTES.toNanos(20);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final List<MemberEndpoints> members;
    private final long[] before;

    private SnapshotPauses(final List<MemberEndpoints> members) {
        this.members = members;
        before = new long[members.size()];
        for (int i = 0; i < before.length; i++) {
            // Wait for any snapshot in progress, so that it is not mistaken for the one about to be requested.
            final Health.Response health = await(i, response -> !isWriting(response));
            if (health.node().disk().lacksSnapshotRoom()) {
                throw new UserError("no snapshot can be taken: the disk of node "
                        + members.get(i).memberId() + " has no room for it. Make room there first");
            }
            before[i] = count(health);
        }
    }

    /**
     * Requests a snapshot on all nodes.
     *
     * @throws UserError if the leader refuses it.
     */
    public static SnapshotPauses request(final OperatorClient client, final List<MemberEndpoints> members) {
        final SnapshotPauses pauses = new SnapshotPauses(members);
        try {
            client.requestSnapshot().join();
        } catch (final CompletionException ex) {
            throw new UserError("the snapshot was refused: " + ex.getCause().getMessage());
        }
        return pauses;
    }

    /**
     * Waits for each node to complete a new snapshot, and reports one line per node.
     *
     * @throws UserError if a node that responds has not completed it, or a majority does not confirm it.
     */
    public void report(final Consumer<String> lines) {
        boolean isMissing = false;
        int completed = 0;
        for (int i = 0; i < before.length; i++) {
            final Health.Response health = awaitSnapshot(i);
            lines.accept("  node " + members.get(i).memberId() + ": " + text(health, before[i]));
            isMissing |= health.code() != 0 && count(health) <= before[i];
            completed += count(health) > Math.max(0, before[i]) ? 1 : 0;
        }
        if (isMissing) {
            throw new UserError("not every running node has completed the snapshot: check their logs");
        }
        if (2 * completed <= before.length) {
            throw new UserError("the snapshot was requested, but most nodes do not confirm it on their status ports");
        }
    }

    /** Waits for each node to complete a new snapshot, and returns the health of those that have. */
    List<NodeHealth> completed() {
        final List<NodeHealth> nodes = new ArrayList<>();
        for (int i = 0; i < before.length; i++) {
            final Health.Response health = awaitSnapshot(i);
            if (count(health) > Math.max(0, before[i])) {
                nodes.add(health.node());
            }
        }
        return nodes;
    }

    private Health.Response awaitSnapshot(final int index) {
        return await(index, health -> count(health) > before[index]);
    }

    /** Returns a node's health once it meets the condition, or its last response after a timeout. */
    private Health.Response await(final int index, final Predicate<Health.Response> condition) {
        final long beginNs = System.nanoTime();
        long respondedNs = beginNs;
        while (true) {
            final Health.Response health = Health.ofPatiently(members.get(index).status());
            final long nowNs = System.nanoTime();
            respondedNs = health.code() == 0 ? respondedNs : nowNs;
            final boolean isLate = health.code() == 0
                    ? nowNs - respondedNs > SILENCE_NS
                    : nowNs - beginNs > (isWriting(health) ? WRITING_DEADLINE_NS : DEADLINE_NS);
            if (condition.test(health) || isLate) {
                return health;
            }
            LockSupport.parkNanos(PARK_NS);
        }
    }

    private static boolean isWriting(final Health.Response health) {
        return health.node().snapshot().snapshotInProgress();
    }

    private static String text(final Health.Response health, final long before) {
        if (health.code() == 0) {
            return "does not answer";
        }
        return count(health) > before
                ? "commands paused for " + health.node().snapshot().snapshotPauseMs() + " ms"
                : "no snapshot yet: check its log";
    }

    private static long count(final Health.Response health) {
        return Objects.requireNonNullElse(health.node().snapshot().snapshots(), -1L);
    }
}
