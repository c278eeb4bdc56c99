package io.unidatum.exchange.drills.fault;

import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Flips a bit of the last term id in a stopped follower's {@code recording.log}, starts the follower, and restarts the
 * leader after more trading. If the follower trusted the corrupt file, it would win that election despite its shorter
 * log, and the other nodes would discard acknowledged orders.
 */
public final class DamagedTerm implements Fault {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    /**
     * The bits of the term id that are never flipped. They would raise it so little that the next elections could
     * overtake it.
     */
    private static final long LOW_BITS = 0b11;

    /**
     * The length of a {@code recording.log} entry in bytes. Entries for Aeron's standby snapshots are longer, but the
     * exchange does not use them.
     */
    private static final int ENTRY_LENGTH = 64;

    private final RunningExchange exchange;
    private final String follower;
    private final Path file;
    private int loggedBefore;

    /** Creates the fault; {@code folder} is the follower's data folder. */
    public DamagedTerm(final RunningExchange exchange, final String follower, final Path folder) {
        this.exchange = exchange;
        this.follower = follower;
        file = folder.resolve("cluster").resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
    }

    @Override
    public String description() {
        return "a changed bit in the last term of " + follower + " (follower), then a restart of the leader";
    }

    @Override
    public void begin() {
        final Kill kill = new Kill(exchange, "follower", List.of(follower));
        kill.begin();
        try {
            Unchecked.run(() -> raiseLastTerm(file));
            loggedBefore = exchange.log(follower).length();
        } finally {
            kill.heal();
        }
        final int member = RunningExchange.NODES.indexOf(follower);
        Await.until(follower + " answers", TIMEOUT, () -> exchange.nodeHealth(member)
                .has("status"));
    }

    /** Restarts the leader without waiting for the follower's repair, as an operator who is unaware of it would. */
    @Override
    public void heal() {
        final Stop restart = new Stop(exchange, "leader", exchange.cluster().leader(TIMEOUT));
        restart.begin();
        restart.heal();
    }

    @Override
    public void checkHealed(final Verdict verdict) {
        final String log = exchange.log(follower);
        final String news = log.substring(log.length() < loggedBefore ? 0 : loggedBefore);
        verdict.check(
                "the node names the file: " + description(),
                news.contains("a file is damaged: file=" + file),
                "its log does not");
    }

    /** Until the follower is repaired, there is no majority without the leader. */
    @Override
    public boolean endsSessions() {
        return true;
    }

    static void raiseLastTerm(final Path file) throws IOException {
        final RecordingLog.Entry last;
        try (RecordingLog terms = new RecordingLog(file.getParent().toFile(), false)) {
            last = terms.findLastTerm();
        }
        if (last == null) {
            throw new IllegalStateException(file + " has no term");
        }
        final long bit = Long.lowestOneBit(~(last.leadershipTermId | LOW_BITS));
        final int offset = last.entryIndex * ENTRY_LENGTH + RecordingLog.LEADERSHIP_TERM_ID_OFFSET;
        final byte[] bytes = Files.readAllBytes(file);
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putLong(offset, last.leadershipTermId | bit);
        Files.write(file, bytes);
    }
}
