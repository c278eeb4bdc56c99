package io.unidatum.exchange.node.threads;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.unidatum.exchange.node.election.ElectionTrace;
import io.unidatum.exchange.runtime.IdleStrategies;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.IdleStrategy;

/** How the components of a node share threads. */
public interface NodeThreads extends AutoCloseable {
    /**
     * Chooses by the idle strategy: threads that sleep until there is work are few; threads that have a core to
     * themselves are one for each component.
     *
     * @param isDiskAwaited whether the archive waits until its disk has what it writes.
     * @param electionTrace to be shown each step of an election.
     * @return the threads; close them.
     */
    static NodeThreads of(
            final IdleStrategies idleStrategy,
            final boolean isDiskAwaited,
            final NodeErrors errors,
            final ElectionTrace electionTrace) {
        return idleStrategy == IdleStrategies.ADAPTIVE
                ? new FewThreads(errors, electionTrace, !isDiskAwaited)
                : new OwnThreads(idleStrategy::create, errors, electionTrace);
    }

    /** Starts the media driver. */
    MediaDriver launch(MediaDriver.Context context);

    /** Starts the archive. */
    Archive launchArchive(Archive.Context context);

    /**
     * Starts the consensus module; the service may be started as soon as this returns.
     *
     * @return the module, once it has found its service.
     */
    CompletableFuture<ConsensusModule> launch(ConsensusModule.Context context);

    /** The idle strategy of the service's thread, which is always its own: large commands and snapshots take time. */
    IdleStrategy service();

    /** Wakes threads that sleep, and keeps their sleeps short for a moment. Any thread. */
    default void hurry() {}

    /** Closes a component on the thread that it may be closed on; null is nothing to close. */
    void close(AutoCloseable component);

    /** Ends the threads; their components must be closed. */
    @Override
    void close();
}
