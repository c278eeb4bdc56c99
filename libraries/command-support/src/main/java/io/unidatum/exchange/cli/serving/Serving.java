package io.unidatum.exchange.cli.serving;

import io.unidatum.exchange.cli.base.LogConfigurator;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.memory.HeapCheck;
import io.unidatum.exchange.cli.memory.HeapModel;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.HeapSettings;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.ExclusiveFile;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.heap.HeapMonitor;
import io.unidatum.exchange.runtime.site.SiteLease;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the life cycle of a component's process: launches it, waits for a shutdown signal or a failure, and closes
 * it.
 */
public final class Serving {
    private static final Logger LOG = LoggerFactory.getLogger(Serving.class);
    private static final long FINAL_LOG_TIMEOUT_MS = 100;
    private static final long NODE_WATCH_INTERVAL_NS = TimeUnit.SECONDS.toNanos(3);

    private final String component;
    private final ShutdownSignalBarrier barrier;
    private final HeapMonitor heap;
    private final AtomicReference<String> failure = new AtomicReference<>();

    private Serving(final String component, final ShutdownSignalBarrier barrier, final HeapMonitor heap) {
        this.component = component;
        this.barrier = barrier;
        this.heap = heap;
    }

    /** A factory that launches a component. */
    @FunctionalInterface
    public interface Launch {
        /**
         * Launches the component.
         *
         * @param serving the object to notify if the component fails.
         * @return the resource to close at shutdown.
         * @throws Exception if it cannot start.
         */
        AutoCloseable launch(Serving serving) throws Exception;
    }

    /** Runs a component until it fails or the process receives a shutdown signal, and returns the exit code. */
    public static int until(final String component, final DataSettings data, final Launch launch) {
        return until(component, data, Optional::empty, launch);
    }

    /**
     * Runs a component under a site lease, if one is configured. A component that acknowledges orders or moves funds
     * must halt before another site can take over.
     */
    public static int until(
            final String component,
            final DataSettings data,
            final Supplier<Optional<SiteLease>> lease,
            final Launch launch) {
        if (data.logsJson()) {
            LogConfigurator.json();
        }
        LogConfigurator.level(data.logLevel);
        lease.get().ifPresent(Serving::enforceLease);
        // The barrier is closed last, so the process exits only after the component has closed.
        try (ShutdownSignalBarrier barrier = new ShutdownSignalBarrier();
                HeapMonitor heap = HeapMonitor.install(HeapSettings.nameFor(component))) {
            final Serving serving = new Serving(component, barrier, heap);
            final AutoCloseable running = start(component, serving, launch);
            LOG.info(
                    "state=started component={} pid={}",
                    component,
                    ProcessHandle.current().pid());
            barrier.await();
            LOG.info("state=stopping component={}", component);
            running.close();
            LOG.info("state=stopped component={}", component);
            return serving.failure.get() == null ? 0 : 1;
        } catch (final UserError ex) {
            throw ex;
        } catch (final Exception ex) {
            LOG.error("state=failed component={}", component, ex);
            return 1;
        }
    }

    /** Starts to compare this process's heap with the capacity that the given nodes report. */
    public HeapCheck checkHeap(final HeapModel model, final List<MemberEndpoints> members) {
        return HeapCheck.start(heap, model, members);
    }

    /**
     * Refuses to run beside nodes that are too old. Call it before the component changes any file or table, so that the
     * previous build can still be put back.
     *
     * @throws UserError if such a node responds now. If a majority of them responds later, the process fails.
     */
    public void requireUpgradeWindow(final List<MemberEndpoints> members) {
        final OldNodeWatch watch = new OldNodeWatch(members);
        watch.reasonNotToStart().ifPresent(reason -> {
            throw new UserError(component + " cannot start: " + reason);
        });
        // The heap monitor is installed for as long as the component runs.
        Daemons.start("old-node-watch", () -> {
            while (!watch.isSettled() && HeapMonitor.ofProcess().equals(Optional.of(heap))) {
                watch.reasonToStop().ifPresent(this::failed);
                LockSupport.parkNanos(NODE_WATCH_INTERVAL_NS);
            }
        });
    }

    /** Shuts the process down with an error. May be called from any thread. */
    public void failed(final String reason) {
        if (failure.compareAndSet(null, reason)) {
            // A process that is short of heap usually fails with an unrelated timeout, so report the heap shortage as
            // the cause if there is one.
            LOG.error(
                    "state=failed reason={}",
                    heap.starvation()
                            .map(cause -> cause + ". It led to: " + reason)
                            .orElse(reason));
            barrier.signal();
        }
    }

    private static void enforceLease(final SiteLease lease) {
        Metrics.addToProcess(lease::registerMetrics);
        LOG.info("state=waiting-for-lease");
        try {
            lease.await();
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new UserError("interrupted");
        }
        lease.onEnd(() -> {
            // Halt immediately: neither a graceful shutdown nor a blocked logger may keep the process alive.
            final Thread log = Daemons.start(
                    "last-words",
                    () -> LOG.error("state=failed reason=\"neither WITNESS nor STANDBYS renew the lease\""));
            Unchecked.await(() -> log.join(FINAL_LOG_TIMEOUT_MS));
            Runtime.getRuntime().halt(1);
        });
    }

    private static AutoCloseable start(final String component, final Serving serving, final Launch launch)
            throws Exception {
        try {
            return launch.launch(serving);
        } catch (final ExclusiveFile.InUseException ex) {
            throw new UserError(component + " cannot start: " + ex.getMessage());
        } catch (final IllegalArgumentException | IllegalStateException ex) {
            LOG.error("state=failed component={} reason={}", component, ex.getMessage(), ex);
            throw new UserError(component + " cannot start: " + ex.getMessage());
        }
    }
}
