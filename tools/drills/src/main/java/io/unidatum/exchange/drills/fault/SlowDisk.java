package io.unidatum.exchange.drills.fault;

import java.time.Duration;
import java.util.List;

/** Slows down disk writes on some nodes. */
public final class SlowDisk implements Fault {
    private static final long SECOND_NS = Duration.ofSeconds(1).toNanos();
    private static final int KILOBYTE = 1_000;

    private final SlowDisks disks;
    private final List<String> nodes;
    private final String how;
    private final Duration eachWrite;
    private final Duration eachByte;

    private SlowDisk(
            final SlowDisks disks,
            final List<String> nodes,
            final String how,
            final Duration eachWrite,
            final Duration eachByte) {
        this.disks = disks;
        this.nodes = List.copyOf(nodes);
        this.how = how;
        this.eachWrite = eachWrite;
        this.eachByte = eachByte;
    }

    /** Creates a fault that adds a fixed latency to each write, regardless of its size. */
    public static SlowDisk late(final SlowDisks disks, final List<String> nodes, final Duration eachWrite) {
        return new SlowDisk(disks, nodes, eachWrite.toMillis() + " ms a write", eachWrite, Duration.ZERO);
    }

    /** Creates a fault that limits each disk's write bandwidth to {@code kilobytes} per second. */
    public static SlowDisk narrow(final SlowDisks disks, final List<String> nodes, final int kilobytes) {
        return new SlowDisk(
                disks,
                nodes,
                kilobytes + " kB a second",
                Duration.ZERO,
                Duration.ofNanos(SECOND_NS / kilobytes / KILOBYTE));
    }

    @Override
    public String description() {
        return "the disk of " + String.join(", ", nodes) + " is slow: " + how;
    }

    @Override
    public void begin() {
        nodes.forEach(node -> disks.set(node, eachWrite, eachByte));
    }

    @Override
    public void heal() {
        nodes.forEach(node -> disks.set(node, Duration.ZERO, Duration.ZERO));
    }
}
