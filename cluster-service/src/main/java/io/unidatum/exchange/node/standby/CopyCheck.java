package io.unidatum.exchange.node.standby;

import java.io.IOException;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** Checks that the second site's copies are good enough for a take-over. The methods are read-only and blocking. */
public record CopyCheck(SiteSurvey site) {
    /**
     * The maximum acceptable lag of a standby. It allows for a final election at the first site and for clock skew
     * between hosts.
     */
    private static final long MAX_LAG_MS = 15_000;

    /** The replica also lags during a failover of the first site's PostgreSQL, which takes far less than this. */
    private static final long MAX_REPLICA_LAG_MS = TimeUnit.MINUTES.toMillis(5);

    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long POLL_MS = 100;
    private static final String ADVICE = ". Repair them, or accept the loss with --even-if-behind";

    /** Fails unless the standbys have kept up with the first site for as long as it is known to have run. */
    public void requireCaughtUp(final FirstSite first) throws IOException, InterruptedException {
        final long ranAgoMs = System.currentTimeMillis() - first.lastGrantMs();
        final long lagMs = lagMs().orElseThrow(() -> new IOException("no standby knows how far behind it is" + ADVICE));
        if (lagMs - ranAgoMs > MAX_LAG_MS) {
            throw new IOException(
                    "the first site went on for " + (lagMs - ranAgoMs) / 1_000 + " s that the standbys lack" + ADVICE);
        }
        final long replicaLagMs = replicaLagMs() - ranAgoMs;
        if (replicaLagMs > MAX_REPLICA_LAG_MS) {
            throw new IOException("the first site went on for " + replicaLagMs / 1_000 + " s that this site's"
                    + " PostgreSQL lacks. Repair its replication, or accept the loss with --even-if-behind");
        }
        final long committed = first.commitPosition().orElse(0);
        final long deadlineNs = System.nanoTime() + CATCH_UP_NS;
        for (long copied = copiedPosition(); copied < committed; copied = copiedPosition()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("the first site has committed its log up to position " + committed
                        + ", but the standbys have it only up to " + copied + ADVICE);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    /**
     * Fails if PostgreSQL's replica could be ahead of the promoted nodes.
     *
     * @param replicaSequence the sequence of the last event in the replica.
     */
    public void requireReplicaBehind(final long replicaSequence) throws IOException {
        if (site.health(site.standbys).stream().anyMatch(CopyCheck::holdsReplicaBack)) {
            return;
        }
        // Comparing sequences is conclusive only after the first site has stopped feeding the standbys and the replica.
        if (isFollowing() || replicaSequence > greatest(StandbyHealth::lastSequence)) {
            throw new IOException("this site's PostgreSQL follows through none of the standbys that would take over,"
                    + " so it can be ahead of them. Start its standby, and have it connect to STANDBY_POSTGRES_PORT");
        }
    }

    /** Whether any standby is copying from a leader of the first site right now. */
    public boolean isFollowing() throws IOException {
        return site.health(site.standbys).stream().anyMatch(StandbyHealth::following);
    }

    private static boolean holdsReplicaBack(final StandbyHealth health) {
        return health.hasCopy() && Boolean.TRUE.equals(health.hasReplica());
    }

    /** Returns the lag of the best copy, which is the one that the site takes over with. */
    private OptionalLong lagMs() throws IOException {
        return site.health(site.standbys).stream()
                .filter(health -> health.hasCopy() && (health.lagKnown() || health.following()))
                .mapToLong(StandbyHealth::lagMs)
                .min();
    }

    /** A replica that is refused by its server still connects to the relay, so only its lag shows that it is stale. */
    private long replicaLagMs() throws IOException {
        return site.health(site.standbys).stream()
                .filter(CopyCheck::holdsReplicaBack)
                .map(StandbyHealth::postgresLagMs)
                .filter(Objects::nonNull)
                .min(Long::compare)
                .orElse(0L);
    }

    private long copiedPosition() throws IOException {
        return greatest(StandbyHealth::commitPosition);
    }

    private long greatest(final ToLongFunction<StandbyHealth> field) throws IOException {
        return site.health(site.standbys).stream().mapToLong(field).max().orElse(0);
    }
}
