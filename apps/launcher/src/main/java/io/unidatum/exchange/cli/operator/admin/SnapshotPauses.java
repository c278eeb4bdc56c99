package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits for a snapshot on all nodes and reports how long command processing paused on each. */
final class SnapshotPauses {
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final List<MemberEndpoints> members;
    private final long[] before;

    private SnapshotPauses(final List<MemberEndpoints> members) {
        this.members = members;
        before = new long[members.size()];
        for (int i = 0; i < before.length; i++) {
            final Health.Answer health = Health.of(members.get(i).status());
            if (!health.body().path("snapshotRoom").asBoolean(true)) {
                throw new UserError("no snapshot can be taken: the disk of node "
                        + members.get(i).memberId() + " has no room for it. Make room there first");
            }
            before[i] = count(health);
        }
    }

    /** Records each node's snapshot count. Call {@link #print} after requesting the next snapshot. */
    static SnapshotPauses before(final List<MemberEndpoints> members) {
        return new SnapshotPauses(members);
    }

    /** Waits for each node to complete a new snapshot, and prints one line per node. */
    void print(final PrintWriter out) {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        for (int i = 0; i < before.length; i++) {
            Health.Answer health = Health.of(members.get(i).status());
            final long silentUntilNs = System.nanoTime() + SILENCE_NS;
            while (count(health) <= before[i]
                    && System.nanoTime() - (health.code() == 0 ? silentUntilNs : deadlineNs) < 0) {
                LockSupport.parkNanos(PARK_NS);
                health = Health.of(members.get(i).status());
            }
            out.println("  node " + members.get(i).memberId() + ": " + text(health, before[i]));
            out.flush();
        }
    }

    private static String text(final Health.Answer health, final long before) {
        if (health.code() == 0) {
            return "does not answer";
        }
        return count(health) > before
                ? "commands paused for " + health.text("snapshotPauseMs") + " ms"
                : "no snapshot yet: check its log";
    }

    private static long count(final Health.Answer health) {
        return health.body().path("snapshots").asLong(-1);
    }
}
