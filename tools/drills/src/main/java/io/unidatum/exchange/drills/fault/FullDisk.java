package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Fills one node's disk completely. The node must promptly stop serving and exit rather than continue without its
 * archive. Healing frees the space, and the node must then catch up.
 */
public final class FullDisk implements Fault {
    private static final int BLOCK = 1 << 16;
    /**
     * The time within which the node must stop serving. It is shorter than the 10 s timeout after which Aeron's
     * components detect a silent failure.
     */
    private static final Duration AT_ONCE = Duration.ofSeconds(5);
    /** The time within which the process must exit. It first waits for Aeron's components to time out. */
    private static final Duration ENDED = Duration.ofSeconds(30);

    private final RunningExchange exchange;
    private final String node;
    private final Path filler;
    private final List<String> wrong = new ArrayList<>();
    private long pid;

    public FullDisk(final RunningExchange exchange, final String node, final Path folder) {
        this.exchange = exchange;
        this.node = node;
        this.filler = folder.resolve("filler");
    }

    @Override
    public String description() {
        return "the disk of " + node + " is full";
    }

    @Override
    public void begin() {
        pid = exchange.processes().pid(node);
        fill(filler);
        wrong.addAll(Await.problems(node + " stops serving", AT_ONCE, () -> !isServing()));
    }

    @Override
    public void check(final Verdict verdict) {
        wrong.addAll(Await.problems("the process of " + node + " has ended", ENDED, () -> ProcessHandle.of(pid)
                .isEmpty()));
        verdict.check(
                "a node whose disk is full stops serving within " + AT_ONCE.toSeconds() + " s, and its process ends",
                wrong);
    }

    @Override
    public void heal() {
        Unchecked.run(() -> Files.deleteIfExists(filler));
    }

    private boolean isServing() {
        final String status = exchange.nodeHealth(RunningExchange.NODES.indexOf(node))
                .path("status")
                .asText();
        return !status.isEmpty() && !"DOWN".equals(status);
    }

    /**
     * Writes to a file until the disk is full.
     *
     * @throws IllegalStateException if writing fails for another reason.
     */
    static void fill(final Path file) {
        final byte[] block = new byte[BLOCK];
        try (OutputStream out = Files.newOutputStream(file)) {
            while (true) {
                out.write(block);
            }
        } catch (final IOException ex) {
            final long room = room(file.getParent());
            if (room >= BLOCK) {
                throw new IllegalStateException("the disk is not full, " + room + " bytes are left: " + ex, ex);
            }
        }
    }

    private static long room(final Path folder) {
        return Unchecked.get(() -> Files.getFileStore(folder).getUsableSpace());
    }
}
