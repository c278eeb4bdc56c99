package io.unidatum.exchange.cli.operator.journal;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.settings.BindSettings;
import io.unidatum.exchange.cli.settings.ClusterSettings;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.StallTimer;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * A picocli mixin that selects and reads a range of one member's journal, verifying each frame's sequence and chained
 * hash.
 */
final class MemberJournal {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);

    @Mixin
    private BindSettings network;

    @Mixin
    private ClusterSettings cluster;

    @Option(names = "--member", paramLabel = "N", required = true, description = "Node to read from, 0 for the first")
    private int memberId;

    @Option(
            names = "--after",
            paramLabel = "SEQUENCE",
            description = "Start after this sequence; default: at the first event that the node has")
    private Long after;

    @Option(
            names = "--until",
            paramLabel = "SEQUENCE",
            description = "End with the frame of this sequence; default: the last one now")
    private Long until;

    @Option(
            names = "--node-dir",
            paramLabel = "FOLDER",
            description = "Read the files in this folder of the node, which need not be running")
    private Path nodeDir;

    record Range(int memberId, long firstSequence, JournalPoint end, boolean hasUntil) {}

    Range read(final JournalHandler handler) {
        return nodeDir == null ? readNode(handler) : readFolder(handler);
    }

    /** Fails if {@code --until} names an event that was not read, so that the hash of another is not taken for its. */
    void requireUntil(final Range range) {
        if (until != null && until > 0 && !range.hasUntil()) {
            throw new UserError("nothing is verified at sequence " + until + ": the journal of member " + memberId
                    + " does not have it, or --after leaves it out");
        }
    }

    private Range readFolder(final JournalHandler handler) {
        final long from = after == null ? 0 : after;
        final BoundedJournalHandler last = new BoundedJournalHandler(handler, until == null ? Long.MAX_VALUE : until);
        final long first = new FolderJournal(nodeDir, from, last).read();
        return new Range(
                memberId, first, first == 0 ? JournalPoint.ofSequence(from) : last.point(), last.hasLastEvent());
    }

    private Range readNode(final JournalHandler handler) {
        final MemberEndpoints member = cluster.members().stream()
                .filter(candidate -> candidate.memberId() == memberId)
                .findFirst()
                .orElseThrow(() -> new UserError("there is no member " + memberId + ": CLUSTER_HOSTS names "
                        + cluster.members().size()));
        final NodeHealth health = Health.ofPatiently(member.status()).node();
        if (health.journal().lastSequence() == null) {
            throw new UserError("member " + memberId + " does not answer at " + member.status() + ": is it running?");
        }
        final long from = after == null ? first(health) : after;
        final long to = until == null ? health.lastSequenceOr(0) : until;
        if (to <= from) {
            return new Range(memberId, 0, JournalPoint.ofSequence(from), false);
        }
        try (ClientDriver driver = ClientDriver.launch(new ClientDriverContext())) {
            final BoundedJournalHandler last = new BoundedJournalHandler(handler, to);
            read(driver, member, from, last);
            return new Range(memberId, from + 1, last.point(), last.hasLastEvent());
        }
    }

    /** Returns the default start sequence. A trimmed journal is only guaranteed to exist from the retention floor. */
    private static long first(final NodeHealth health) {
        return health.disk().journalStart() > 0 ? health.disk().floorSequence() : 0;
    }

    private void read(
            final ClientDriver driver,
            final MemberEndpoints member,
            final long from,
            final BoundedJournalHandler last) {
        final JournalAccess journal =
                new JournalAccess(List.of(member), driver.aeronDirectoryName(), network.ownHost());
        final IdleStrategy idle = IdleStrategies.BACKOFF.create();
        try (JournalReader reader = new JournalReader(journal.readerContext(JournalPoint.ofSequence(from), last))) {
            final StallTimer timer = new StallTimer(TIMEOUT_NS, System.nanoTime());
            while (!last.isReached()) {
                if (reader.status().fault() != null || timer.isStalled(last.sequence(), System.nanoTime())) {
                    throw new UserError("the journal of member " + memberId + " cannot be read beyond sequence "
                            + Math.max(from, last.sequence()) + ": "
                            + reader.status().problem());
                }
                idle.idle(reader.doWork());
            }
        }
    }
}
