package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.nio.file.Path;
import java.util.List;

/** Freezes the disks of some nodes, so that all writes block, including those to the Raft log and the journal. */
public final class StalledDisk implements Fault {
    private final String role;
    private final List<String> nodes;
    private final Path disks;

    /** Creates the fault; {@code disks} contains a mounted {@link DiskImage} named after each node. */
    public StalledDisk(final String role, final List<String> nodes, final Path disks) {
        this.role = role;
        this.nodes = List.copyOf(nodes);
        this.disks = disks;
    }

    @Override
    public String description() {
        return "the disk of " + String.join(", ", nodes) + " hangs (" + role + ")";
    }

    @Override
    public void begin() {
        nodes.forEach(node -> DiskImage.stop(disks.resolve(node)));
    }

    @Override
    public void heal() {
        nodes.forEach(node -> DiskImage.thaw(disks.resolve(node)));
    }

    @Override
    public boolean stopsService() {
        return nodes.size() * 2 > RunningExchange.NODES.size();
    }
}
