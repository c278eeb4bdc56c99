package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.fault.SlowDisks.Delays;
import java.time.Duration;
import java.util.List;

/** Slows down disk writes or flushes on some nodes. */
public final class SlowDisk implements Fault {
    private static final long SECOND_NS = Duration.ofSeconds(1).toNanos();
    private static final int KILOBYTE = 1_000;

    private final SlowDisks disks;
    private final List<String> nodes;
    private final String how;
    private final Delays delays;

    private SlowDisk(final SlowDisks disks, final List<String> nodes, final String how, final Delays delays) {
        this.disks = disks;
        this.nodes = List.copyOf(nodes);
        this.how = how;
        this.delays = delays;
    }

    /** Creates a fault that adds a fixed latency to each write, regardless of its size. */
    public static SlowDisk late(final SlowDisks disks, final List<String> nodes, final Duration eachWrite) {
        final Delays delays = new Delays(eachWrite, Duration.ZERO, Duration.ZERO);
        return new SlowDisk(disks, nodes, eachWrite.toMillis() + " ms a write", delays);
    }

    /** Creates a fault that adds a fixed latency to each flush. The nodes need a FILE_SYNC_LEVEL above 0. */
    public static SlowDisk flushing(final SlowDisks disks, final List<String> nodes, final Duration eachFlush) {
        final Delays delays = new Delays(Duration.ZERO, Duration.ZERO, eachFlush);
        return new SlowDisk(disks, nodes, eachFlush.toMillis() + " ms a flush", delays);
    }

    /** Creates a fault that limits each disk's write bandwidth to {@code kilobytes} per second. */
    public static SlowDisk narrow(final SlowDisks disks, final List<String> nodes, final int kilobytes) {
        final Duration eachByte = Duration.ofNanos(SECOND_NS / kilobytes / KILOBYTE);
        final Delays delays = new Delays(Duration.ZERO, eachByte, Duration.ZERO);
        return new SlowDisk(disks, nodes, kilobytes + " kB a second", delays);
    }

    @Override
    public String description() {
        return "the disk of " + String.join(", ", nodes) + " is slow: " + how;
    }

    @Override
    public void begin() {
        nodes.forEach(node -> disks.set(node, delays));
    }

    @Override
    public void heal() {
        nodes.forEach(node -> disks.set(node, Delays.NONE));
    }
}
