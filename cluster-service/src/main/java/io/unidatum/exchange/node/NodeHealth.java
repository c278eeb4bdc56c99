package io.unidatum.exchange.node;

import io.unidatum.exchange.node.disk.HousekeepingFacts;
import io.unidatum.exchange.node.election.ElectionTrace;
import io.unidatum.exchange.node.service.RetentionFacts;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.node.snapshot.SnapshotFacts;
import io.unidatum.exchange.protocol.EncodingVersions;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Builds the {@code /health} response from the latest status of the node's components. Thread safe. */
public final class NodeHealth {
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(3);

    private final int memberId;
    private final String version;
    private final ElectionTrace elections;
    private volatile HousekeepingFacts housekeeping = HousekeepingFacts.NONE;
    private volatile String joining = "";
    private volatile Path damagedAtStart;
    private volatile Reading reading = new Reading(ServiceFacts.NONE, System.nanoTime());

    NodeHealth(final int memberId, final String version, final ElectionTrace elections) {
        this.memberId = memberId;
        this.version = version + (EncodingVersions.IS_NEXT_BUILD ? "+next" : "");
        this.elections = elections;
    }

    void onFacts(final ServiceFacts facts) {
        reading = new Reading(facts, System.nanoTime());
    }

    /** Sets the progress message shown while the node waits for or copies data; empty once it has joined. */
    void onJoining(final String state) {
        joining = state;
    }

    /** Sets the damaged file that prevents the node from voting; null clears it. */
    void onDamage(final Path file) {
        damagedAtStart = file;
    }

    void onHousekeeping(final HousekeepingFacts facts) {
        housekeeping = facts;
    }

    HousekeepingFacts housekeeping() {
        return housekeeping;
    }

    ServiceFacts facts() {
        return reading.facts;
    }

    /**
     * Builds the health response. The status is UP if the member is active in a term, DEGRADED if it is starting, in an
     * election or stalled, and DOWN if it has failed.
     *
     * @param failure the cause of the node's failure, or null.
     */
    Map<String, Object> response(final Throwable failure) {
        final Reading last = reading;
        final ServiceFacts facts = last.facts;
        final long ageNs = System.nanoTime() - last.nanoTime;
        final boolean isTakingPart = facts.electionClosed() && facts.term() >= 0 && ageNs < STALE_NS;
        final Map<String, Object> response = new LinkedHashMap<>();
        response.put("status", failure != null ? "DOWN" : isTakingPart ? "UP" : "DEGRADED");
        if (failure != null) {
            response.put("error", String.valueOf(failure.getMessage()));
        }
        response.put("memberId", memberId);
        response.put("version", version);
        final String waitingFor = joining;
        if (!waitingFor.isEmpty()) {
            response.put("joining", waitingFor);
        }
        response.put("role", facts.role().name());
        if (isTakingPart && facts.leaderId() >= 0) {
            response.put("leaderId", facts.leaderId());
        }
        response.put("election", !facts.electionClosed());
        response.put("electionState", elections.state());
        response.put("elections", elections.count());
        response.put("lastElectionMs", elections.lastDurationMs());
        response.put("term", facts.term());
        response.put("commitPosition", facts.commitPosition());
        response.put("servicePosition", facts.servicePosition());
        response.put("lastSequence", facts.lastSequence());
        response.put("chainHash", String.format("%016x", facts.chainHash()));
        response.put("journalPosition", facts.journalPosition());
        response.put("recordedPosition", facts.recordedPosition());
        response.put("journalLive", facts.journalLive());
        response.put("clusterTime", facts.clusterTime());
        response.put("orders", facts.trading().orders());
        response.put("trades", facts.trading().trades());
        response.put("openOrders", facts.trading().openOrders());
        if (facts.trading().capacity() != null) {
            response.put("capacity", facts.trading().capacity().toJson());
        }
        response.put("sessions", facts.sessions());
        response.put("egressDropped", facts.egressDropped());
        response.put("journalLagBytes", Math.max(0, facts.journalPosition() - facts.recordedPosition()));
        response.put("journalBackPressured", facts.pressure().journalBackPressured());
        response.put("egressBackPressured", facts.pressure().egressBackPressured());
        response.put("clockSkewMs", facts.pressure().clockSkewMs());
        putSnapshots(response, facts.snapshots());
        response.put("encodingVersion", facts.encodingVersion());
        response.put("knownEncodingVersion", EncodingVersions.LAST);
        putRetention(response, facts.retention(), housekeeping);
        final Path atStart = damagedAtStart;
        final Path damaged = atStart != null ? atStart : housekeeping.damagedFile();
        if (damaged != null) {
            response.put("damagedFile", damaged.toString());
        }
        response.put("damaged", damaged != null);
        response.put("factsAgeMs", TimeUnit.NANOSECONDS.toMillis(ageNs));
        return response;
    }

    private static double millis(final long ns) {
        return TimeUnit.NANOSECONDS.toMicros(ns) / 1_000.0;
    }

    private static void putSnapshots(final Map<String, Object> response, final SnapshotFacts snapshots) {
        response.put("snapshots", snapshots.count());
        response.put("snapshotPauseMs", millis(snapshots.pauseNs()));
        response.put("longestSnapshotPauseMs", millis(snapshots.longestPauseNs()));
        response.put("snapshotInProgress", snapshots.inProgress());
        if (snapshots.nanoTime() != 0) {
            response.put(
                    "snapshotAgeSeconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - snapshots.nanoTime()));
        }
        if (snapshots.logPosition() != 0) {
            response.put("snapshotPosition", snapshots.logPosition());
            response.put("snapshotSequence", snapshots.sequence());
            response.put("snapshotHash", String.format("%016x", snapshots.stateHash()));
        }
    }

    private static void putRetention(
            final Map<String, Object> response, final RetentionFacts retention, final HousekeepingFacts disk) {
        if (disk.snapshotTime() != 0) {
            response.put(
                    "snapshotAgeMs",
                    Math.max(0, System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(disk.snapshotTime())));
        }
        response.put("snapshotsKept", disk.snapshots());
        response.put("floorSequence", retention.floorSequence());
        response.put("floorPosition", retention.floorPosition());
        response.put("journalStart", disk.journalStart());
        response.put("logStart", disk.logStart());
        response.put("diskUsedBytes", disk.diskUsedBytes());
        response.put("diskLimitBytes", disk.diskLimitBytes());
        response.put("diskScarce", disk.scarce());
        response.put("snapshotRoom", disk.snapshotRoom());
        response.put("orderEntrySuspended", retention.orderEntrySuspended());
    }

    private record Reading(ServiceFacts facts, long nanoTime) {}
}
