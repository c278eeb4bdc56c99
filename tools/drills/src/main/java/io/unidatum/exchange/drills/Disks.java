package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.Processes;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.DiskImage;
import io.unidatum.exchange.drills.fault.SmallDisk;
import io.unidatum.exchange.drills.fault.VolatileDisk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Dedicated file systems for the data folders of the nodes and other servers. Not thread safe. */
final class Disks implements AutoCloseable {
    private static final int SMALL_MEGABYTES = 1_024;
    private static final int IMAGE_MEGABYTES = 8 * 1_024;
    private static final Duration RESTARTED = Duration.ofSeconds(120);
    /** The other stateful processes. Each keeps its state in a folder named after it. */
    private static final List<String> SERVERS = List.of("postgres", "redis", "vault", "decoin-gate");

    private final Path folder;
    private final List<Runnable> unmounts = new ArrayList<>();
    private final Map<String, VolatileDisk> volatileOf = new LinkedHashMap<>();
    private final Random random;

    private Disks(final Path folder, final long seed) {
        random = new Random(seed);
        this.folder = folder.toAbsolutePath();
    }

    /**
     * Mounts a disk for each node. Call before the exchange starts.
     *
     * @param folder the parent of the mount points, which are named after the nodes.
     * @param kind the type of disk.
     */
    static Disks mount(
            final Path folder, final RunningExchange exchange, final FaultInjectors.Part kind, final long seed) {
        final Disks disks = new Disks(folder, seed);
        try {
            for (final String node : RunningExchange.NODES) {
                disks.mount(node, kind);
                exchange.processes()
                        .addSettings(
                                node, Map.of("CLUSTER_DIR", disks.dataOf(node).toString()));
            }
        } catch (final RuntimeException ex) {
            disks.close();
            throw ex;
        }
        return disks;
    }

    private void mount(final String node, final FaultInjectors.Part kind) {
        switch (kind) {
            case POWER -> mountVolatile(node, List.of(node));
            case DISK_IMAGES -> unmounts.add(DiskImage.mount(folder.resolve(node), IMAGE_MEGABYTES)::close);
            default -> unmounts.add(SmallDisk.mount(folder.resolve(node), SMALL_MEGABYTES)::close);
        }
    }

    /** Moves the other servers of a running exchange to a disk that supports power cuts. */
    void moveServers(final RunningExchange exchange) {
        final Processes processes = exchange.processes();
        final Map<String, Long> pids = processes.all();
        final List<String> servers = SERVERS.stream().filter(pids::containsKey).toList();
        final VolatileDisk disk = mountVolatile("servers", servers);
        servers.forEach(processes::hold);
        processes.killWithChildren(servers, () -> {});
        servers.forEach(server -> disk.takeOver(exchange.dataFolder().resolve(server)));
        servers.forEach(processes::release);
        servers.forEach(server -> processes.awaitRestart(server, pids.get(server), RESTARTED));
        Await.until("the exchange is healthy again", RESTARTED, exchange::isHealthy);
    }

    /** Returns the disks that support power cuts, by process name. */
    Map<String, VolatileDisk> volatileOf() {
        return volatileOf;
    }

    private VolatileDisk mountVolatile(final String name, final List<String> users) {
        final VolatileDisk disk = VolatileDisk.mount(folder.resolve(name), IMAGE_MEGABYTES, random.nextLong());
        unmounts.add(disk::close);
        users.forEach(user -> volatileOf.put(user, disk));
        return disk;
    }

    /** The folder in which the disks are mounted. */
    Path folder() {
        return folder;
    }

    /** The folder on a node's disk that the node writes to. */
    Path dataOf(final String node) {
        return folder.resolve(node).resolve("data");
    }

    @Override
    public void close() {
        unmounts.forEach(Runnable::run);
    }
}
