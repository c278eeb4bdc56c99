package io.unidatum.exchange.node;

import io.unidatum.exchange.node.clock.ClockVerdict;
import io.unidatum.exchange.node.disk.HousekeepingFacts;
import io.unidatum.exchange.node.election.ElectionTrace;
import io.unidatum.exchange.node.service.RetentionFacts;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.node.service.TradingFacts;
import io.unidatum.exchange.node.snapshot.SnapshotFacts;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Builds the {@code /health} response from the latest status of the node's components. Thread safe. */
final class NodeHealthReporter {
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(3);
    private static final String WRONG_CLOCK =
            "its clock disagrees with the other nodes', so it cannot lead: repair the host's time service";

    private final int memberId;
    private final String version;
    private final ElectionTrace elections;
    private final Supplier<ClockVerdict> clock;
    private volatile HousekeepingFacts housekeeping = HousekeepingFacts.NONE;
    private volatile String joining = "";
    private volatile Path damagedAtStart;
    private volatile Reading reading = new Reading(ServiceFacts.NONE, System.nanoTime());

    NodeHealthReporter(
            final int memberId,
            final String version,
            final ElectionTrace elections,
            final Supplier<ClockVerdict> clock) {
        this.memberId = memberId;
        this.version = version + (EncodingVersions.IS_NEXT_BUILD ? "+next" : "");
        this.elections = elections;
        this.clock = clock;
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
     * @param restoredSequence null unless the node has been restored from a backup.
     * @param watchdog may override the diagnosis.
     */
    NodeHealth report(final Throwable failure, final Long restoredSequence, final UnaryOperator<Diagnosis> watchdog) {
        final Reading last = reading;
        final ServiceFacts facts = last.facts;
        final long ageNs = System.nanoTime() - last.nanoTime;
        final boolean isTakingPart = facts.electionClosed() && facts.term() >= 0 && ageNs < STALE_NS;
        final HealthStatus status = failure != null ? HealthStatus.DOWN : HealthStatus.upOrDegraded(isTakingPart);
        final String waitingFor = joining;
        final ClockVerdict verdict = clock.get();
        return new NodeHealth(
                watchdog.apply(Diagnosis.of(status, verdict == ClockVerdict.WRONG ? WRONG_CLOCK : null)),
                failure == null ? null : String.valueOf(failure.getMessage()),
                memberId,
                version,
                waitingFor.isEmpty() ? null : waitingFor,
                facts.role().name(),
                consensus(facts, isTakingPart),
                journal(facts),
                trading(facts.trading()),
                flow(facts, verdict),
                snapshot(facts.snapshots()),
                facts.encodingVersion(),
                EncodingVersions.LAST,
                disk(facts.retention(), facts.clusterTime()),
                TimeUnit.NANOSECONDS.toMillis(ageNs),
                restoredSequence);
    }

    private NodeHealth.Consensus consensus(final ServiceFacts facts, final boolean isTakingPart) {
        return new NodeHealth.Consensus(
                isTakingPart && facts.leaderId() >= 0 ? facts.leaderId() : null,
                !facts.electionClosed(),
                elections.state(),
                elections.count(),
                elections.lastDurationMs(),
                facts.term(),
                facts.commitPosition(),
                facts.servicePosition());
    }

    private static NodeHealth.Journal journal(final ServiceFacts facts) {
        return new NodeHealth.Journal(
                facts.lastSequence(),
                String.format("%016x", facts.chainHash()),
                facts.journalPosition(),
                facts.recordedPosition(),
                facts.journalLive(),
                facts.clusterTime());
    }

    private static NodeHealth.Trading trading(final TradingFacts trading) {
        return new NodeHealth.Trading(
                trading.orders(),
                trading.trades(),
                trading.openOrders(),
                trading.capacity() == null ? null : trading.capacity().toHealth());
    }

    private static NodeHealth.Flow flow(final ServiceFacts facts, final ClockVerdict verdict) {
        return new NodeHealth.Flow(
                facts.sessions(),
                facts.egressDropped(),
                Math.max(0, facts.journalPosition() - facts.recordedPosition()),
                facts.pressure().journalBackPressured(),
                facts.pressure().egressBackPressured(),
                facts.pressure().clockSkewMs(),
                verdict.name());
    }

    private static double millis(final long ns) {
        return TimeUnit.NANOSECONDS.toMicros(ns) / 1_000.0;
    }

    private static NodeHealth.Snapshot snapshot(final SnapshotFacts snapshots) {
        final boolean hasSnapshot = snapshots.logPosition() != 0;
        return new NodeHealth.Snapshot(
                snapshots.count(),
                millis(snapshots.pauseNs()),
                millis(snapshots.longestPauseNs()),
                snapshots.inProgress(),
                snapshots.nanoTime() == 0
                        ? null
                        : TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - snapshots.nanoTime()),
                hasSnapshot ? snapshots.logPosition() : null,
                hasSnapshot ? snapshots.sequence() : null,
                hasSnapshot ? String.format("%016x", snapshots.stateHash()) : null,
                hasSnapshot ? snapshots.encodingVersion() : null);
    }

    private NodeHealth.Disk disk(final RetentionFacts retention, final long clusterTimeNs) {
        final long nowMs = Math.max(System.currentTimeMillis(), TimeUnit.NANOSECONDS.toMillis(clusterTimeNs));
        final HousekeepingFacts disk = housekeeping;
        final Path atStart = damagedAtStart;
        final Path damaged = atStart != null ? atStart : disk.damagedFile();
        return new NodeHealth.Disk(
                disk.snapshotTime() == 0
                        ? null
                        : Math.max(0, nowMs - TimeUnit.NANOSECONDS.toMillis(disk.snapshotTime())),
                disk.snapshots(),
                retention.floorSequence(),
                retention.floorPosition(),
                retention.heldBytes(),
                disk.journalStart(),
                disk.logStart(),
                disk.diskUsedBytes(),
                disk.diskLimitBytes(),
                disk.scarce(),
                disk.snapshotRoom(),
                retention.orderEntrySuspended(),
                Objects.toString(damaged, null),
                damaged != null,
                disk.snapshotMismatches());
    }

    private record Reading(ServiceFacts facts, long nanoTime) {}
}
