package io.unidatum.exchange.cli.operator.journal;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalExtent;
import io.unidatum.exchange.client.journal.JournalFault;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.client.journal.StallTimer;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.Unchecked;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

/**
 * Reads the journal after a sequence that an outside consumer has stored. The sequence must be 0, or that of an event
 * which the journal still has. Not thread safe, except for {@link #status()}.
 */
public final class ResumingReader implements AutoCloseable {
    /** Long enough for an election. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    /** A node's report can be half a second old, and so predate an event that the consumer has already read. */
    private static final long REPORT_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long SURVEY_PAUSE_MS = 100;

    private final long after;
    private final ResumeCheck check;
    private final ClientDriver driver;
    private final JournalReader reader;
    private final StallTimer searchTimer;

    /**
     * Waits until a node has reached the sequence.
     *
     * @throws UserError if the sequence lies beyond the journal's end, or the end is unknown.
     */
    ResumingReader(
            final List<MemberEndpoints> members,
            final String replayHost,
            final long after,
            final JournalHandler handler) {
        if (after < 0) {
            throw new UserError(after + " is not a sequence: sequences are 0 or more");
        }
        // A search at a node that is cut off would never end, so begin with the one that has the most.
        final List<MemberEndpoints> preferred =
                after == 0 ? members : awaitSequence(members, after).members();
        this.after = after;
        check = new ResumeCheck(after, handler);
        driver = ClientDriver.launch(new ClientDriverContext());
        final JournalAccess journal = new JournalAccess(preferred, driver.aeronDirectoryName(), replayHost);
        reader = new JournalReader(journal.readerContext(check.startAfter(), check));
        searchTimer = new StallTimer(TIMEOUT_NS, System.nanoTime());
    }

    /**
     * Returns the journal position just after the frame that holds an event.
     *
     * @throws UserError if the journal does not have the event.
     */
    public static long positionOf(final List<MemberEndpoints> members, final String replayHost, final long sequence) {
        final IdleStrategy idle = IdleStrategies.BACKOFF.create();
        try (ResumingReader search = new ResumingReader(members, replayHost, sequence, new Discard())) {
            while (search.check.frameEnd() == null) {
                idle.idle(search.doWork());
            }
            return search.check.frameEnd().position();
        }
    }

    /**
     * Delivers the frames that have arrived, and returns the work count.
     *
     * @throws UserError if reading on would skip or contradict an event.
     */
    int doWork() {
        final JournalFault fault = status().fault();
        if (fault != null) {
            throw error(fault);
        }
        final int work = reader.doWork();
        if (check.isLost()) {
            throw new UserError("sequence " + after + " was lost in a restore or take-over: discard what you have "
                    + "stored after sequence " + check.passedSequence() + ", and continue from there");
        }
        if (check.isSearching() && searchTimer.isStalled(check.passedSequence(), System.nanoTime())) {
            throw new UserError("no node delivers sequence " + after + ": " + status().problem());
        }
        return work;
    }

    JournalReaderStatus status() {
        return reader.status();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(reader, driver);
    }

    private UserError error(final JournalFault fault) {
        if (fault.kind() == JournalFault.Kind.TRIMMED) {
            final long sequence = Math.max(after, status().point().sequence());
            return new UserError("the journal is trimmed, and no node can continue from sequence " + sequence
                    + ": read the missing trades from PostgreSQL; see 'exchange manual trade-feed'");
        }
        return new UserError("the journal cannot be read any further: " + fault.message());
    }

    private static JournalExtent awaitSequence(final List<MemberEndpoints> members, final long sequence) {
        final long startNs = System.nanoTime();
        while (true) {
            final long waitedNs = System.nanoTime() - startNs;
            final JournalExtent extent = JournalExtent.survey(members);
            if (extent.lastSequence() >= sequence) {
                return extent;
            }
            if (extent.isSettled() && waitedNs > REPORT_DELAY_NS) {
                throw new UserError("sequence " + sequence + " is beyond the journal's end, which is "
                        + extent.lastSequence() + ": is it a sequence of this exchange?");
            }
            if (waitedNs > TIMEOUT_NS) {
                throw new UserError("no node reports sequence " + sequence + ", and no leader confirms the journal's "
                        + "end: is the cluster running, and are CLUSTER_HOSTS and CLUSTER_BASE_PORT right?");
            }
            Unchecked.run(() -> Thread.sleep(SURVEY_PAUSE_MS));
        }
    }

    private static final class Discard implements JournalHandler {
        @Override
        public void onEvent(
                final long sequence,
                final long time,
                final int templateId,
                final DirectBuffer buffer,
                final int offset,
                final int blockLength,
                final int version) {}
    }
}
