package io.unidatum.exchange.node.threads;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.LogThreadContext;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.unidatum.exchange.node.archive.ReadOnlyArchiveProxy;
import io.unidatum.exchange.node.election.ElectionTrace;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;

/** Runs the media driver, archive, consensus module and service on dedicated threads. Needs a core for each. */
final class DedicatedThreads implements NodeThreads {
    private final Supplier<IdleStrategy> idle;
    private final NodeErrors errors;
    private final ElectionTrace electionTrace;
    private final boolean hasLogThread;
    private AutoCloseable archiveProxy;

    DedicatedThreads(
            final Supplier<IdleStrategy> idle,
            final NodeErrors errors,
            final ElectionTrace electionTrace,
            final boolean hasLogThread) {
        this.idle = idle;
        this.errors = errors;
        this.electionTrace = electionTrace;
        this.hasLogThread = hasLogThread;
    }

    @Override
    public MediaDriver launch(final MediaDriver.Context context) {
        return MediaDriver.launch(context.threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(idle.get())
                .sharedThreadFactory(errors.threads("media-driver")));
    }

    @Override
    public Archive launchArchive(final Archive.Context context) {
        if (hasLogThread) {
            context.logThread(new LogThreadContext(
                    ConsensusModule.Configuration.logStreamId(), idle.get(), errors.threads("archive")));
        }
        final Archive archive = Archive.launch(context.threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(idle)
                .threadFactory(errors.threads("archive")));
        archiveProxy = ReadOnlyArchiveProxy.launch(
                archive.context().aeronDirectoryName(), archive.context().controlChannel(), errors.of("archive-door"));
        return archive;
    }

    @Override
    public CompletableFuture<ConsensusModule> launch(final ConsensusModule.Context context) {
        return CompletableFuture.completedFuture(
                ConsensusModule.launch(context.idleStrategySupplier(() -> electionTrace.around(idle.get(), context))
                        .threadFactory(errors.threads("consensus-module"))));
    }

    @Override
    public IdleStrategy service() {
        return idle.get();
    }

    @Override
    public void close(final AutoCloseable component) {
        if (component instanceof Archive) {
            CloseHelper.quietClose(archiveProxy);
        }
        CloseHelper.quietClose(component);
    }

    @Override
    public void close() {
        // Each component stops its own thread.
    }
}
