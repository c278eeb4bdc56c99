package io.unidatum.exchange.node;

import io.unidatum.exchange.node.disk.HousekeepingFacts;
import io.unidatum.exchange.node.election.ElectionTrace;
import io.unidatum.exchange.node.service.RetentionFacts;
import io.unidatum.exchange.node.service.ServiceFacts;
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
    Map<String, Object> answer(final Throwable failure) {
        final Reading last = reading;
        final ServiceFacts facts = last.facts;
        final long ageNs = System.nanoTime() - last.nanoTime;
        final boolean isTakingPart = facts.electionClosed() && facts.term() >= 0 && ageNs < STALE_NS;
        final Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("status", failure != null ? "DOWN" : isTakingPart ? "UP" : "DEGRADED");
        if (failure != null) {
            answer.put("error", String.valueOf(failure.getMessage()));
        }
        answer.put("memberId", memberId);
        answer.put("version", version);
        final String waitingFor = joining;
        if (!waitingFor.isEmpty()) {
            answer.put("joining", waitingFor);
        }
        answer.put("role", facts.role().name());
        if (isTakingPart && facts.leaderId() >= 0) {
            answer.put("leaderId", facts.leaderId());
        }
        answer.put("election", !facts.electionClosed());
        answer.put("electionState", elections.state());
        answer.put("elections", elections.count());
        answer.put("lastElectionMs", elections.lastDurationMs());
        answer.put("term", facts.term());
        answer.put("commitPosition", facts.commitPosition());
        answer.put("servicePosition", facts.servicePosition());
        answer.put("lastSequence", facts.lastSequence());
        answer.put("chainHash", String.format("%016x", facts.chainHash()));
        answer.put("journalPosition", facts.journalPosition());
        answer.put("recordedPosition", facts.recordedPosition());
        answer.put("journalLive", facts.journalLive());
        answer.put("clusterTime", facts.clusterTime());
        answer.put("orders", facts.trading().orders());
        answer.put("trades", facts.trading().trades());
        answer.put("openOrders", facts.trading().openOrders());
        answer.put("sessions", facts.sessions());
        answer.put("egressDropped", facts.egressDropped());
        answer.put("journalLagBytes", Math.max(0, facts.journalPosition() - facts.recordedPosition()));
        answer.put("journalBackPressured", facts.pressure().journalBackPressured());
        answer.put("egressBackPressured", facts.pressure().egressBackPressured());
        answer.put("clockSkewMs", facts.pressure().clockSkewMs());
        answer.put("snapshots", facts.snapshots());
        answer.put("snapshotPauseMs", millis(facts.snapshotPauseNs()));
        answer.put("longestSnapshotPauseMs", millis(facts.longestPauseNs()));
        answer.put("encodingVersion", facts.encodingVersion());
        answer.put("knownEncodingVersion", EncodingVersions.LAST);
        if (facts.snapshotNanoTime() != 0) {
            answer.put(
                    "snapshotAgeSeconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - facts.snapshotNanoTime()));
        }
        putRetention(answer, facts.retention(), housekeeping);
        final Path atStart = damagedAtStart;
        final Path damaged = atStart != null ? atStart : housekeeping.damagedFile();
        if (damaged != null) {
            answer.put("damagedFile", damaged.toString());
        }
        answer.put("damaged", damaged != null);
        answer.put("factsAgeMs", TimeUnit.NANOSECONDS.toMillis(ageNs));
        return answer;
    }

    private static double millis(final long ns) {
        return TimeUnit.NANOSECONDS.toMicros(ns) / 1_000.0;
    }

    private static void putRetention(
            final Map<String, Object> answer, final RetentionFacts retention, final HousekeepingFacts disk) {
        if (disk.snapshotTime() != 0) {
            answer.put(
                    "snapshotAgeMs",
                    Math.max(0, System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(disk.snapshotTime())));
        }
        answer.put("snapshotsKept", disk.snapshots());
        answer.put("floorSequence", retention.floorSequence());
        answer.put("floorPosition", retention.floorPosition());
        answer.put("journalStart", disk.journalStart());
        answer.put("logStart", disk.logStart());
        answer.put("diskUsedBytes", disk.diskUsedBytes());
        answer.put("diskLimitBytes", disk.diskLimitBytes());
        answer.put("diskScarce", disk.scarce());
        answer.put("snapshotRoom", disk.snapshotRoom());
        answer.put("orderEntrySuspended", retention.orderEntrySuspended());
    }

    private record Reading(ServiceFacts facts, long nanoTime) {}
}
