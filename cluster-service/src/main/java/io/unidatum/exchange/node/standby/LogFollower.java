package io.unidatum.exchange.node.standby;

import io.aeron.cluster.RecordingLog;
import io.aeron.exceptions.AeronException;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.membership.JoinDecision;
import io.unidatum.exchange.node.membership.LocalMember;
import io.unidatum.exchange.node.membership.MemberCopy;
import io.unidatum.exchange.node.membership.MemberState;
import io.unidatum.exchange.node.membership.PeerStates;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the first site's Raft log like a non-voting member. It copies entries as soon as its source has them, and
 * truncates those that a later term has replaced. Blocks; confined to one thread, except for {@link #source()}.
 */
final class LogFollower {
    private static final Logger LOGGER = LoggerFactory.getLogger(LogFollower.class);
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(3);

    private final List<MemberEndpoints> members;
    private final LocalMember self;
    private final StandbyFolder folder;
    private final BooleanSupplier isStopped;
    private final Runnable onProgress;
    private final PeerStates peers;
    private final JsonClient client = new JsonClient(Duration.ofSeconds(1));
    private boolean prefersLeader;
    private volatile Source source;

    /**
     * The member that is being followed.
     *
     * @param floorPosition the position below which no consumer needs the journal.
     */
    record Source(MemberEndpoints member, long floorPosition) {}

    /** An upper bound on what the leader had committed at the given time. */
    private record Commit(long position, long sequence, long momentNs) {}

    LogFollower(
            final List<MemberEndpoints> members,
            final LocalMember self,
            final StandbyFolder folder,
            final BooleanSupplier isStopped,
            final Runnable onProgress) {
        this.onProgress = onProgress;
        this.members = members;
        this.self = self;
        this.folder = folder;
        this.isStopped = isStopped;
        peers = new PeerStates(members);
    }

    /** Returns the member being followed, or null if there is none. */
    Source source() {
        return source;
    }

    /**
     * Follows one member until the term ends or the standby is stopped. After any exception, the next call starts over.
     *
     * @throws IOException if a request or a file operation fails.
     */
    void follow() throws IOException {
        JoinDecision decision = decide();
        try (RecordingCopy recordings = new RecordingCopy(self.aeronDirectoryName(), isStopped)) {
            if (!folder.hasCopy()) {
                copyAll(recordings);
                decision = decide();
            }
            final MemberEndpoints member = members.get(decision.source().memberId());
            final long logId = folder.lastTerm().recordingId;
            try {
                final long sourceId = copyEarlierTerms(recordings, decision, logId);
                recordings.follow(member.archiveControl(), sourceId, logId);
                LOGGER.info(
                        "following: member={} term={}",
                        member.memberId(),
                        decision.leader().term());
                watch(recordings, decision.leader(), member);
            } finally {
                source = null;
                recordings.stop(logId);
            }
        } catch (final IllegalStateException | AeronException ex) {
            // Alternate between the leader and a follower after a failure. A follower takes load off the leader, but
            // either source may be faulty.
            prefersLeader = !prefersLeader;
            throw ex;
        }
    }

    private JoinDecision decide() {
        final JoinDecision decision = JoinDecision.of(peers.query(), members.size());
        if (decision.action() != JoinDecision.Action.COPY) {
            throw new IllegalStateException("no leader with a majority answers at "
                    + members.stream().map(MemberEndpoints::status).toList());
        }
        return prefersLeader ? decision.fromLeader() : decision;
    }

    private void copyAll(final RecordingCopy recordings) throws IOException {
        recordings.discardAll();
        IoUtil.delete(folder.clusterDir().toFile(), false);
        Files.createDirectories(folder.clusterDir());
        final MemberCopy copy =
                new MemberCopy(recordings, members, self.endpoints().host());
        copy.copyJournalAndSnapshot(() -> decide().source(), false);
        final JoinDecision decision = decide();
        copy.copyLog(decision.source(), decision.leader().commitPosition());
        copy.complete(folder.clusterDir(), decision.source(), decision.leader().term());
    }

    /**
     * Brings the copy to the leader's term. A term is added to the recording log only when the copy ends at its base
     * position, so that a node can start on the folder at any moment.
     *
     * @return the id of the log's recording at the source.
     */
    private long copyEarlierTerms(final RecordingCopy recordings, final JoinDecision decision, final long logId)
            throws IOException {
        final MemberEndpoints member = members.get(decision.source().memberId());
        final RecordingLog.Entry own = folder.lastTerm();
        final List<RecordingLog.Entry> terms = decision.source().entries().stream()
                .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_TERM)
                .filter(entry -> entry.leadershipTermId >= own.leadershipTermId)
                .toList();
        if (terms.isEmpty()
                || terms.get(0).termBaseLogPosition != own.termBaseLogPosition
                || terms.size() > 1 && terms.get(1).termBaseLogPosition < folder.committed()) {
            throw new IllegalStateException("the first site lacks what it had committed, as after a restore: keep this"
                    + " folder for data recovery, and start the standby with an empty one");
        }
        final RecordingLog.Entry current = terms.get(terms.size() - 1);
        if (current.leadershipTermId != decision.leader().term()
                || current.termBaseLogPosition >= decision.leader().commitPosition()) {
            throw new IllegalStateException("the first site has not finished an election");
        }
        if (client.health(member.status(), NodeHealth.class).logStartOr(0)
                > recordings.local().getStopPosition(logId)) {
            throw new IllegalStateException(
                    "the first site has trimmed the log that this standby lacks: start it with an empty folder");
        }
        for (final RecordingLog.Entry term : terms.subList(1, terms.size())) {
            if (recordings.local().getStopPosition(logId) > term.termBaseLogPosition) {
                recordings.local().truncateRecording(logId, term.termBaseLogPosition);
            }
            recordings.copy(member.archiveControl(), current.recordingId, logId, term.termBaseLogPosition);
            folder.enter(log -> log.appendTerm(logId, term.leadershipTermId, term.termBaseLogPosition, term.timestamp));
        }
        return current.recordingId;
    }

    /** Compares the copy with what the leader has committed, for as long as its term lasts. */
    private void watch(final RecordingCopy recordings, final MemberState leader, final MemberEndpoints member)
            throws IOException {
        Commit awaited = null;
        long position = 0;
        long movedNs = System.nanoTime();
        while (!isStopped.getAsBoolean()) {
            final long requestNs = System.nanoTime();
            final NodeHealth health =
                    client.health(members.get(leader.memberId()).status(), NodeHealth.class);
            if (!health.isLeader() || health.termOr(0) != leader.term()) {
                prefersLeader = false;
                return;
            }
            final Commit newest = new Commit(
                    health.consensus().commitPosition(),
                    health.lastSequenceOr(0),
                    requestNs - TimeUnit.MILLISECONDS.toNanos(health.factsAgeMs() + 1));
            final long before = position;
            position = recordings.recordedPosition();
            awaited = awaited == null || position >= newest.position ? newest : awaited;
            if (position >= awaited.position) {
                folder.complete(awaited.position, awaited.sequence, awaited.momentNs);
                onProgress.run();
                awaited = newest;
                movedNs = requestNs;
                source = new Source(member, health.disk().floorPosition());
            } else if (position != before) {
                movedNs = requestNs;
            } else if (requestNs - movedNs > STALL_NS || !recordings.isFollowing()) {
                throw new IllegalStateException("member " + member.memberId() + " does not send its log");
            }
            LockSupport.parkNanos(ROUND_NS);
        }
    }
}
