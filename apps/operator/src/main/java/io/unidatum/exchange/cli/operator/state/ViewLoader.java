package io.unidatum.exchange.cli.operator.state;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.client.journal.FaultPolicy;
import io.unidatum.exchange.client.journal.JournalAccess;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.client.journal.JournalPoint;
import io.unidatum.exchange.client.journal.JournalReader;
import io.unidatum.exchange.client.journal.JournalReaderStatus;
import io.unidatum.exchange.client.journal.StallTimer;
import io.unidatum.exchange.client.journal.StateFollower;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.IdleStrategies;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Loads state from the nodes' archives for a CLI command. The timeout restarts whenever loading makes progress. Thread
 * safe.
 */
public final class ViewLoader {
    private static final long STALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final List<MemberEndpoints> members;
    private final String replayHost;

    public ViewLoader(final List<MemberEndpoints> members, final String replayHost) {
        this.members = members;
        this.replayHost = replayHost;
    }

    /**
     * Replays the journal after the given sequence, at least up to the target sequence.
     *
     * @throws UserError if the journal cannot be read.
     */
    public void replayRange(final long after, final long target, final JournalHandler handler) {
        try (ClientDriver driver = ClientDriver.launch(new ClientDriverContext());
                JournalReader reader =
                        new JournalReader(access(driver).readerContext(JournalPoint.ofSequence(after), handler))) {
            readUntil(() -> reader.status().point().sequence() >= target, reader::doWork, reader::status);
        }
    }

    /**
     * Builds a view from the latest snapshot and the journal, at least up to the target sequence.
     *
     * @throws UserError if the archives cannot be read, or the view does not fit into the heap.
     */
    ExchangeView load(final long target) {
        final GuardedView state = new GuardedView();
        try (ClientDriver driver = ClientDriver.launch(new ClientDriverContext());
                StateFollower follower = new StateFollower(access(driver), 1, FaultPolicy.STOP, state)) {
            follower.doWork();
            if (!follower.isLoaded()) {
                throw new UserError(follower.status().problem());
            }
            readUntil(() -> state.hasReached(target), follower::doWork, follower::status);
            return state.view();
        }
    }

    private JournalAccess access(final ClientDriver driver) {
        return new JournalAccess(members, driver.aeronDirectoryName(), replayHost);
    }

    private static void readUntil(
            final BooleanSupplier isDone, final IntSupplier dutyCycle, final Supplier<JournalReaderStatus> status) {
        final StallTimer timer = new StallTimer(STALL_TIMEOUT_NS, System.nanoTime());
        final IdleStrategy idle = IdleStrategies.BACKOFF.create();
        while (!isDone.getAsBoolean()) {
            idle.idle(dutyCycle.getAsInt());
            final JournalReaderStatus now = status.get();
            if (now.fault() != null || timer.isStalled(now.point().sequence(), System.nanoTime())) {
                throw new UserError("the journal cannot be read: " + now.problem());
            }
        }
    }
}
