package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.DiskImage;
import io.unidatum.exchange.drills.fault.NodeNetwork;
import io.unidatum.exchange.drills.fault.SlowDisks;
import io.unidatum.exchange.drills.fault.SmallDisk;
import io.unidatum.exchange.drills.fault.SteppedClocks;
import io.unidatum.exchange.drills.fault.VolatileDisk;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a drill has the nodes run on, beside this machine: a network, disks and clocks of their own. What it only wishes
 * for is left out where the machine does not let it. Used by one thread.
 */
final class Equipment implements AutoCloseable {
    /** What there is to have. */
    enum Part {
        /** A network in which each node has a machine's place. */
        NETWORK,
        /** Small disks, in memory. */
        SMALL_DISKS,
        /** Disks that can stand still. */
        DISK_IMAGES,
        /** Disks that can also lose their power, for all that keeps state. The nodes flush what they write. */
        POWER,
        /** Clocks that can be set. */
        CLOCKS,
        /** Disks that can be slow, whichever they are. */
        SLOW_DISKS
    }

    private final Set<Part> needed = EnumSet.noneOf(Part.class);
    private final Set<Part> used = EnumSet.noneOf(Part.class);
    private NodeNetwork network;
    private Disks disks;
    private SteppedClocks clocks;
    private SlowDisks slowDisks;

    /** The drill cannot do without it. */
    void need(final Part part) {
        needed.add(part);
        used.add(part);
    }

    /** The drill does more with it. */
    void wish(final Part part) {
        used.add(part);
    }

    /** Why the drill cannot run here; empty if everything that it needs is there. */
    Optional<String> whyNot(final Console console) {
        for (final Part part : Part.values()) {
            final Optional<String> reason = used.contains(part) ? whyNot(part) : Optional.empty();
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

    /** Makes the network, and returns the settings of an exchange that runs on all this. */
    Map<String, String> connect() {
        final Map<String, String> settings = new HashMap<>();
        if (used.contains(Part.NETWORK)) {
            network = NodeNetwork.create();
            settings.putAll(network.settings());
        }
        if (used.contains(Part.POWER)) {
            settings.put("FILE_SYNC_LEVEL", Long.toString(DrillSettings.number("FILE_SYNC_LEVEL", 1, 0)));
        }
        return settings;
    }

    /** Gives the rest to the nodes of an exchange that does not run yet. */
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

    /** Gives the other servers their disk: the first start makes their folders anew. */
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

    private static Optional<String> whyNot(final Part part) {
        return switch (part) {
            case NETWORK -> NodeNetwork.whyNot();
            case SMALL_DISKS -> SmallDisk.whyNot();
            case DISK_IMAGES -> DiskImage.whyNot();
            case POWER -> VolatileDisk.whyNot();
            case CLOCKS -> SteppedClocks.whyNot();
            case SLOW_DISKS -> SlowDisks.whyNot();
        };
    }
}
