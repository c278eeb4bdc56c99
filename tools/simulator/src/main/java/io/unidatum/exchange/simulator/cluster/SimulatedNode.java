package io.unidatum.exchange.simulator.cluster;

import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.unidatum.exchange.node.ExchangeNode;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.NodeStartException;
import io.unidatum.exchange.node.service.ExchangeService;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.time.SlewedClock;
import io.unidatum.exchange.simulator.world.Host;
import io.unidatum.exchange.simulator.world.SimulatedMachine;
import io.unidatum.exchange.simulator.world.World;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.IoUtil;

/** A real node on a simulated machine, with a service manager that starts it again when it has failed. */
public final class SimulatedNode {
    private static final long RESTART_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SNAPSHOT_PERIOD_MS = 1_500;
    private static final long SNAPSHOT_HELD_MS = 1_200;
    private static final long SNAPSHOT_STAGGER_MS = 400;

    public final SimulatedMachine machine;

    private final World world;
    private final Supplier<ExchangeNodeContext> settings;
    private final ExchangeNodeContext first;
    private final UnaryOperator<ClusteredService> witness;
    private final BiConsumer<SimulatedNode, Throwable> onFailure;
    private Host host;
    private ExchangeNode node;

    /**
     * Creates a node without starting it.
     *
     * @param witness wraps the service on each start.
     * @param onFailure receives this node and the cause when its process fails.
     */
    public SimulatedNode(
            final World world,
            final Supplier<ExchangeNodeContext> settings,
            final UnaryOperator<ClusteredService> witness,
            final BiConsumer<SimulatedNode, Throwable> onFailure) {
        this.world = world;
        this.settings = settings;
        this.witness = witness;
        this.onFailure = onFailure;
        first = settings.get();
        machine = new SimulatedMachine("node" + first.memberId);
    }

    /** Starts the node after a delay, unless it is already running by then. */
    public void start(final long delayNs) {
        world.scheduler.after(delayNs, () -> {
            if (host == null || !host.isAlive()) {
                node = null;
                host = world.start(machine, this::live);
            }
        });
    }

    public void kill() {
        host.kill();
    }

    public void cutPower() {
        host.cutPower();
    }

    /** Stops the node gracefully, as SIGTERM does, and restarts it after the given downtime. */
    public void stop(final long downNs) {
        final Host stopped = host;
        final ExchangeNode running = node;
        if (isRunning()) {
            stopped.run(() -> {
                running.close();
                stopped.kill();
                start(downNs);
            });
        }
    }

    public void pause(final long durationNs) {
        host.pause(durationNs);
    }

    /** Kills the node and deletes its data. */
    public void wipe() {
        kill();
        IoUtil.delete(first.dataDir.toFile(), false);
    }

    public MemberEndpoints endpoints() {
        return first.endpoints();
    }

    public Path dataDir() {
        return first.dataDir;
    }

    public Path clusterDir() {
        return first.clusterDir();
    }

    public Path archiveDir() {
        return first.archiveDir();
    }

    public boolean isLeader() {
        return isRunning() && node.facts().role() == Cluster.Role.LEADER;
    }

    public boolean isWritingSnapshot() {
        return isRunning() && node.facts().snapshots().inProgress();
    }

    public String electionState() {
        return isRunning() ? node.electionState() : "DOWN";
    }

    public Map<String, Object> health() {
        return isRunning() ? node.health().toMap() : Map.of("status", "DOWN");
    }

    /** Whether the name of the node's election state begins with the given prefix. */
    public boolean isAt(final String prefix) {
        return electionState().startsWith(prefix);
    }

    @Override
    public String toString() {
        return machine.name;
    }

    private boolean isRunning() {
        return node != null && host.isAlive();
    }

    /**
     * A simulated state is so small that its snapshot would end before any fault could meet it. Snapshots may therefore
     * end only in a short part of each period, which differs from member to member.
     */
    private boolean isSnapshotHeld() {
        final long nowMs = TimeUnit.NANOSECONDS.toMillis(world.scheduler.nowNs());
        return (nowMs + first.memberId * SNAPSHOT_STAGGER_MS) % SNAPSHOT_PERIOD_MS < SNAPSHOT_HELD_MS;
    }

    private void live() {
        final Host self = host;
        final ExchangeNodeContext ctx = settings.get();
        // Skipped time passes on the monotonic clock too, so that it applies without slewing.
        ctx.clock = new SlewedClock(
                () -> world.wallNs() + machine.clockOffsetNs, () -> world.scheduler.nowNs() + world.skippedNs());
        ctx.isSnapshotHeld = this::isSnapshotHeld;
        ctx.service = context -> witness.apply(new ExchangeService(context));
        try (ExchangeNode launched = ExchangeNode.launch(ctx)) {
            node = launched;
            final Throwable failure = launched.awaitTermination().orElse(null);
            if (failure == null) {
                return;
            }
            onFailure.accept(this, failure);
        } catch (final NodeStartException | InterruptedException ex) {
            onFailure.accept(this, ex);
        }
        self.kill();
        start(RESTART_NS);
    }
}
