package io.unidatum.exchange.node.threads;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Counter;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveCounters;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.LogThreadContext;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ConsensusTimes;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.FailoverControl;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.driver.MediaDriver;
import io.unidatum.exchange.node.archive.ReadOnlyArchiveProxy;
import io.unidatum.exchange.node.election.ElectionTrace;
import io.unidatum.exchange.runtime.duty.DriverLoop;
import io.unidatum.exchange.runtime.time.ProcessClock;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;

/**
 * Runs the media driver, archive and consensus module on one thread, and the service on another. Both sleep when idle,
 * and {@link CommandPath} decides when they are woken. An archive that syncs to disk gets its own
 * thread, so that a slow disk does not delay the node's heartbeats and votes. It records the Raft log on a further
 * thread, so that the log's flush does not wait for the journal, a snapshot or a replay.
 */
final class SharedThreads implements NodeThreads {
    private final NodeErrors errors;
    private final ElectionTrace electionTrace;
    private final boolean isArchiveInLoop;
    private final DriverLoop loop;
    private final CommandPath path;
    private String aeronDirectoryName;
    private AgentInvoker archiveProxy;
    private boolean isElecting;

    SharedThreads(final NodeErrors errors, final ElectionTrace electionTrace, final boolean isArchiveInLoop) {
        this.errors = errors;
        this.electionTrace = electionTrace;
        this.isArchiveInLoop = isArchiveInLoop;
        loop = DriverLoop.start("node", errors.threads("node"));
        path = new CommandPath(loop);
    }

    @Override
    public MediaDriver launch(final MediaDriver.Context context) {
        final MediaDriver driver = loop.launch(context);
        aeronDirectoryName = driver.aeronDirectoryName();
        return driver;
    }

    @Override
    public Archive launchArchive(final Archive.Context context) {
        final Archive archive = launchArchiveAlone(context);
        loop.call(() -> {
            final ErrorHandler errorHandler = errors.of("archive-door");
            archiveProxy = new AgentInvoker(
                    errorHandler,
                    null,
                    new ReadOnlyArchiveProxy(
                            client("archive-door", errorHandler),
                            archive.context().controlChannel()));
            archiveProxy.start();
            loop.add(archiveProxy::invoke);
            return archiveProxy;
        });
        return archive;
    }

    private Archive launchArchiveAlone(final Archive.Context context) {
        if (!isArchiveInLoop) {
            context.logThread(new LogThreadContext(
                    ConsensusModule.Configuration.logStreamId(), path.logIdle(), errors.threads("archive")));
            return Archive.launch(context.threadingMode(ArchiveThreadingMode.SHARED)
                    .idleStrategySupplier(path::archiveIdle)
                    .threadFactory(errors.threads("archive")));
        }
        return loop.call(() -> {
            final Archive archive = Archive.launch(inLoop(context));
            loop.add(archive.invoker()::invoke);
            return archive;
        });
    }

    @Override
    public CompletableFuture<ConsensusModule> launch(final ConsensusModule.Context context) {
        // The module's launch waits for the service, which must not start until the module's context is concluded.
        final CompletableFuture<Void> isConcluded = new CompletableFuture<>();
        context.idleStrategySupplier(() -> {
            isConcluded.complete(null);
            return loop.waitInPlace();
        });
        final CompletableFuture<ConsensusModule> module = loop.submit(() -> inLoop(context));
        module.whenComplete((started, failure) -> {
            if (failure != null) {
                isConcluded.completeExceptionally(failure);
            }
        });
        DriverLoop.resultOf(isConcluded);
        return module;
    }

    @Override
    public IdleStrategy service() {
        return path.serviceIdle();
    }

    @Override
    public IdleStrategy serviceClient() {
        return loop.group().newMember(waker -> false);
    }

    @Override
    public void onLogReceived(final int bytes) {
        if (!isArchiveInLoop) {
            path.onLogReceived(bytes);
        }
    }

    @Override
    public void hurry() {
        loop.group().hurry();
    }

    @Override
    public void close(final AutoCloseable component) {
        if (component instanceof Archive) {
            CloseHelper.quietClose(() -> loop.close(archiveProxy));
        }
        CloseHelper.quietClose(() -> loop.close(component));
    }

    @Override
    public void close() {
        loop.close();
    }

    private Archive.Context inLoop(final Archive.Context context) {
        final Aeron aeron = client("archive", errors.of("archive"));
        return context.threadingMode(ArchiveThreadingMode.INVOKER)
                .aeron(aeron)
                .ownsAeronClient(true)
                .archiveId(aeron.clientId())
                .errorCounter(ArchiveCounters.allocate(
                        aeron,
                        new ExpandableArrayBuffer(),
                        AeronCounters.ARCHIVE_ERROR_COUNT_TYPE_ID,
                        "Archive Errors",
                        aeron.clientId()));
    }

    private ConsensusModule inLoop(final ConsensusModule.Context context) {
        final Aeron aeron = client("consensus-module", errors.of("consensus-module"));
        final ConsensusDeadlines deadlines =
                new ConsensusDeadlines(context.leaderHeartbeatIntervalNs(), context.leaderHeartbeatTimeoutNs());
        final ConsensusModule module = ConsensusModule.launch(context.aeron(aeron)
                .leaderHeartbeatIntervalNs(deadlines.earliestHeartbeatNs())
                .ownsAeronClient(true)
                .archiveContext(archiveClient(context.clusterId()))
                .errorCounter(ClusterCounters.allocate(
                        aeron,
                        new ExpandableArrayBuffer(),
                        "Cluster Errors",
                        AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID,
                        context.clusterId()))
                .useAgentInvoker(true));
        final FailoverControl control = module.failoverControl();
        final ConsensusTimes times = module.commitControl().times();
        path.onStarted(module.commitControl());
        loop.add(() -> {
            electionTrace.sample(context.electionStateCounter());
            watchElection(context.electionStateCounter());
            final int work = module.conductorAgentInvoker().invoke();
            // The counters' memory is released when the consensus module closes.
            if (!context.commitPositionCounter().isClosed()) {
                path.onConsensusCycle(
                        control.publishedPosition(),
                        context.commitPositionCounter().get());
                loop.wakeAfter(deadlines.delayNs(times));
            }
            return work;
        });
        return module;
    }

    /** The steps of an election wait for timers and for polled messages, so no thread may rest during one. */
    private void watchElection(final Counter state) {
        final boolean wasElecting = isElecting;
        isElecting = !state.isClosed() && state.get() != ElectionState.CLOSED.code();
        if (isElecting && !wasElecting) {
            loop.group().hurry();
        } else if (isElecting) {
            loop.group().alert();
        }
    }

    /** The consensus module's default archive client context, with a different idle strategy. */
    private AeronArchive.Context archiveClient(final int clusterId) {
        return new AeronArchive.Context()
                .controlRequestChannel(AeronArchive.Configuration.localControlChannel())
                .controlResponseChannel(AeronArchive.Configuration.localControlChannel())
                .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                .controlResponseStreamId(clusterId * 100 + 100 + AeronArchive.Configuration.controlResponseStreamId())
                .idleStrategy(loop.waitInPlace());
    }

    /** Connects a client that runs the driver's duty cycle while it waits for the driver. */
    private Aeron client(final String name, final ErrorHandler errorHandler) {
        return Aeron.connect(new Aeron.Context()
                .epochClock(ProcessClock.INSTANCE)
                .aeronDirectoryName(aeronDirectoryName)
                .clientName(name)
                .errorHandler(errorHandler)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .useConductorAgentInvoker(true)
                .awaitingIdleStrategy(loop.waitInPlace())
                .clientLock(NoOpLock.INSTANCE));
    }
}
