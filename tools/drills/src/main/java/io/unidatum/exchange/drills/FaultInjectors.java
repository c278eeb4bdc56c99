package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.DiskImage;
import io.unidatum.exchange.drills.fault.NodeNetwork;
import io.unidatum.exchange.drills.fault.SlowDisks;
import io.unidatum.exchange.drills.fault.SmallDisk;
import io.unidatum.exchange.drills.fault.SteppedClocks;
import io.unidatum.exchange.drills.fault.VolatileDisk;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fault injection facilities of a drill: a private network, dedicated disks and adjustable clocks. Optional parts
 * are omitted if the machine does not support them. Not thread safe.
 */
final class FaultInjectors implements AutoCloseable {
    /** The available facilities. */
    enum Part {
        /** A separate network namespace for each node. */
        NETWORK,
        /** Small disks, in memory. */
        SMALL_DISKS,
        /** Disks that can be frozen. */
        DISK_IMAGES,
        /** Disks that also support power cuts, for all stateful processes. The nodes flush their writes. */
        POWER,
        /** Clocks that can be set. */
        CLOCKS,
        /** Adjustable write delays, which work with any type of disk. */
        SLOW_DISKS
    }

    private final Set<Part> needed = EnumSet.noneOf(Part.class);
    private final Set<Part> used = EnumSet.noneOf(Part.class);
    private NodeNetwork network;
    private Disks disks;
    private SteppedClocks clocks;
    private SlowDisks slowDisks;

    /** Marks a part as required. */
    void need(final Part part) {
        needed.add(part);
        used.add(part);
    }

    /** Marks a part as optional. */
    void useIfAvailable(final Part part) {
        used.add(part);
    }

    /** Drops unsupported optional parts. Returns the reason if a required part is unsupported. */
    Optional<String> unavailableReason(final DrillConsole console) {
        for (final Part part : Part.values()) {
            final Optional<String> reason = used.contains(part) ? unavailableReason(part) : Optional.empty();
            if (reason.isPresent() && needed.contains(part)) {
                return reason;
            }
            reason.ifPresent(text -> {
                console.line("without some faults: " + text);
                used.remove(part);
            });
        }
        return Optional.empty();
    }

    /** Creates the network if it is used, and returns the exchange settings that the injectors require. */
    Map<String, String> connect() {
        final Map<String, String> settings = new HashMap<>();
        if (used.contains(Part.NETWORK)) {
            network = NodeNetwork.create();
            settings.putAll(network.settings());
        }
        return settings;
    }

    /** Attaches the injectors to the nodes. Call before the exchange starts. */
    void place(final RunningExchange exchange, final Path folder, final long seed) {
        if (network != null) {
            network.place(exchange);
        }
        Stream.of(Part.POWER, Part.DISK_IMAGES, Part.SMALL_DISKS)
                .filter(used::contains)
                .findFirst()
                .ifPresent(kind -> disks = Disks.mount(folder.resolve("disks"), exchange, kind, seed));
        if (used.contains(Part.CLOCKS)) {
            clocks = SteppedClocks.create(folder.resolve("clocks").toAbsolutePath());
            clocks.place(exchange);
        }
        if (used.contains(Part.SLOW_DISKS)) {
            slowDisks = SlowDisks.create(folder.resolve("slow-disks").toAbsolutePath());
            slowDisks.place(exchange);
        }
    }

    /** Moves the other servers to their disk. This must follow the first start, which recreates their folders. */
    void onStarted(final RunningExchange exchange) {
        if (used.contains(Part.POWER)) {
            disks.moveServers(exchange);
        }
    }

    DrillTargets targets(final RunningExchange exchange, final long seed) {
        return new DrillTargets(exchange, network, disks, clocks, slowDisks, seed, new Random(seed));
    }

    @Override
    public void close() {
        try {
            if (disks != null) {
                disks.close();
            }
        } finally {
            if (network != null) {
                network.close();
            }
        }
    }

    private static Optional<String> unavailableReason(final Part part) {
        return switch (part) {
            case NETWORK -> NodeNetwork.unavailableReason();
            case SMALL_DISKS -> SmallDisk.unavailableReason();
            case DISK_IMAGES -> DiskImage.unavailableReason();
            case POWER -> VolatileDisk.unavailableReason();
            case CLOCKS -> SteppedClocks.unavailableReason();
            case SLOW_DISKS -> SlowDisks.unavailableReason();
        };
    }
}
