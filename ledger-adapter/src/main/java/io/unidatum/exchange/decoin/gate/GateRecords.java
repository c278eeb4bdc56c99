package io.unidatum.exchange.decoin.gate;

import io.unidatum.exchange.decoin.node.NodeResponses;
import io.unidatum.exchange.runtime.DurableFiles;
import io.unidatum.exchange.runtime.ExclusiveFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The gate's durable state, in a line-oriented file: the highest token, and recent transfer ids with their outcomes.
 * Tokens and ids are flushed before their methods return, and concurrent callers share one flush. Thread safe.
 *
 * <p>Above the size limit the oldest ids are evicted, and the latest signing time among them is kept as a horizon. Any
 * transfer signed at or before the horizon is treated as possibly posted. The signing time is part of the id, so an old
 * transfer cannot be made to look new.
 */
final class GateRecords implements AutoCloseable {
    /** The minimum time for which a transfer id is retained, even if the size limit is exceeded. */
    private static final long MIN_AGE_MS = 60_000;

    private static final int REWRITE_AT = 4;
    private static final int MAX_RESPONSE_LENGTH = 512;

    private final Path file;
    private final int maxIds;
    private final Map<String, Posted> ids = new LinkedHashMap<>();
    private final Object syncing = new Object();
    private ExclusiveFile lock;
    private FileChannel channel;
    private long token;
    private long horizon = -1;
    private long lines;
    private long written;
    private volatile long synced;
    private String problem = "";

    /**
     * The record of a posted transfer.
     *
     * @param timestamp the signing time, in epoch seconds.
     * @param atMs when it was last sent to the node, in epoch ms.
     * @param status the HTTP status of the node's response: 200 if accepted, 4xx if refused, 0 if unknown.
     */
    record Posted(long timestamp, long atMs, int status, String response) {
        boolean isRefused() {
            return NodeResponses.isRefusal(status);
        }
    }

    private GateRecords(final Path file, final int maxIds) {
        this.file = file;
        this.maxIds = maxIds;
    }

    /**
     * Opens or creates the file.
     *
     * @throws IOException if it cannot be read or written, is damaged, or is locked by another gate.
     */
    static GateRecords open(final Path file, final int maxIds) throws IOException {
        final GateRecords records = new GateRecords(file.toAbsolutePath(), maxIds);
        Files.createDirectories(records.file.getParent());
        records.lock = ExclusiveFile.lock(records.file, "gate");
        try {
            records.read();
            records.rewrite();
        } catch (final IOException | RuntimeException ex) {
            records.close();
            throw ex;
        }
        return records;
    }

    synchronized long token() {
        return token;
    }

    synchronized int size() {
        return ids.size();
    }

    /** Returns the error that prevents writing; empty if there is none. */
    synchronized String problem() {
        return problem;
    }

    /** Returns a transfer's record; null if it has definitely not been posted. */
    synchronized Posted find(final PostedTransfer transfer) {
        final Posted posted = ids.get(transfer.id());
        return posted == null && transfer.timestamp() <= horizon ? new Posted(transfer.timestamp(), 0, 0, "") : posted;
    }

    /** Records a new highest fencing token, and returns once it has been flushed to disk. */
    void token(final long greater) throws IOException {
        final long end;
        synchronized (this) {
            end = append("T " + greater);
            token = greater;
        }
        sync(end);
    }

    /** Records that a transfer is about to be sent. Returns once it is on the disk. */
    void sending(final PostedTransfer transfer, final long nowMs) throws IOException {
        final long end;
        synchronized (this) {
            trim(nowMs);
            end = append("P " + transfer.id() + " " + transfer.timestamp() + " " + nowMs);
            ids.remove(transfer.id());
            ids.put(transfer.id(), new Posted(transfer.timestamp(), nowMs, 0, ""));
        }
        sync(end);
    }

    /** Records the node's response without flushing. If the record is lost, the transfer is looked up by id. */
    synchronized void recordResponse(final PostedTransfer transfer, final int status, final String response)
            throws IOException {
        final String kept = response.length() <= MAX_RESPONSE_LENGTH ? response : "{\"detail\":\"\"}";
        append("A " + transfer.id() + " " + status + " "
                + Base64.getEncoder().encodeToString(kept.getBytes(StandardCharsets.UTF_8)));
        ids.computeIfPresent(transfer.id(), (id, posted) -> new Posted(posted.timestamp, posted.atMs, status, kept));
    }

    /** Records that the connection failed, so the transfer was not sent. */
    synchronized void notSent(final PostedTransfer transfer) throws IOException {
        append("N " + transfer.id());
        ids.remove(transfer.id());
    }

    @Override
    public synchronized void close() throws IOException {
        try {
            if (channel != null) {
                channel.close();
            }
        } finally {
            lock.close();
        }
    }

    private void trim(final long nowMs) throws IOException {
        final Iterator<Posted> oldest = ids.values().iterator();
        while (ids.size() >= maxIds && oldest.hasNext()) {
            final Posted posted = oldest.next();
            if (nowMs - posted.atMs < MIN_AGE_MS) {
                break;
            }
            horizon = Math.max(horizon, posted.timestamp);
            oldest.remove();
        }
        if (lines > (long) REWRITE_AT * Math.max(maxIds, ids.size())) {
            rewrite();
        }
    }

    /** Appends a line, and returns its number for {@link #sync}. */
    private long append(final String line) throws IOException {
        if (!problem.isEmpty()) {
            throw new IOException(problem);
        }
        final long before = channel.position();
        try {
            DurableFiles.write(channel, line + "\n");
        } catch (final IOException ex) {
            undo(before, ex);
            throw ex;
        }
        lines++;
        written++;
        return written;
    }

    /** Truncates a partly written line, which would corrupt the next one. */
    private void undo(final long size, final IOException cause) {
        try {
            channel.truncate(size);
            channel.position(size);
        } catch (final IOException ex) {
            cause.addSuppressed(ex);
            problem = "the gate's file cannot be written (" + cause.getMessage()
                    + "): free some disk space and start the gate again";
        }
    }

    private void sync(final long end) throws IOException {
        synchronized (syncing) {
            if (synced >= end) {
                return;
            }
            final long upTo;
            final FileChannel current;
            synchronized (this) {
                upTo = written;
                current = channel;
            }
            try {
                current.force(false);
            } catch (final IOException ex) {
                synchronized (this) {
                    if (current != channel) {
                        // The file was compacted meanwhile, which flushed all earlier records.
                        synced = upTo;
                        return;
                    }
                    // After a failed fsync, the state of the file on disk is unknown.
                    problem = "the gate's file cannot be synced (" + ex.getMessage() + "): start the gate again";
                }
                throw ex;
            }
            synced = upTo;
        }
    }

    private void read() throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        final String text = Files.readString(file, StandardCharsets.US_ASCII);
        // Ignore an incomplete last line. It was interrupted by a crash and never acknowledged.
        final int end = text.lastIndexOf('\n') + 1;
        int number = 0;
        for (final String line : text.substring(0, end).split("\n")) {
            number++;
            if (!line.isEmpty() && !read(line.split(" "))) {
                throw new IOException("line " + number + " of " + file
                        + " is damaged, so the gate does not know what it has sent: see 'exchange manual settlement'");
            }
        }
    }

    private boolean read(final String[] words) {
        try {
            switch (words[0]) {
                case "T" -> token = Long.parseLong(words[1]);
                case "H" -> horizon = Long.parseLong(words[1]);
                case "N" -> ids.remove(words[1]);
                case "P" -> {
                    ids.remove(words[1]);
                    ids.put(words[1], new Posted(Long.parseLong(words[2]), Long.parseLong(words[3]), 0, ""));
                }
                case "A" -> {
                    final Posted posted = ids.get(words[1]);
                    final String response = words.length < 4
                            ? ""
                            : new String(Base64.getDecoder().decode(words[3]), StandardCharsets.UTF_8);
                    if (posted != null) {
                        ids.put(
                                words[1],
                                new Posted(posted.timestamp, posted.atMs, Integer.parseInt(words[2]), response));
                    }
                }
                default -> {
                    return false;
                }
            }
            return true;
        } catch (final IllegalArgumentException | ArrayIndexOutOfBoundsException ex) {
            return false;
        }
    }

    /** Compacts the file by writing the current state to a new one and renaming it. */
    private void rewrite() throws IOException {
        final Path next = file.resolveSibling(file.getFileName() + ".new");
        final FileChannel fresh = FileChannel.open(
                next, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        final StringBuilder text = new StringBuilder("T " + token + "\nH " + horizon + "\n");
        ids.forEach((id, posted) -> {
            text.append("P ").append(id).append(' ').append(posted.timestamp);
            text.append(' ').append(posted.atMs).append('\n');
            if (posted.status != 0) {
                text.append("A ").append(id).append(' ').append(posted.status).append(' ');
                text.append(Base64.getEncoder().encodeToString(posted.response.getBytes(StandardCharsets.UTF_8)));
                text.append('\n');
            }
        });
        try {
            DurableFiles.write(fresh, text.toString());
            fresh.force(true);
        } catch (final IOException ex) {
            // The disk may be full. Keep the old file, which is still complete.
            fresh.close();
            Files.deleteIfExists(next);
            throw ex;
        }
        DurableFiles.move(next, file);
        if (channel != null) {
            channel.close();
        }
        channel = fresh;
        lines = ids.size();
    }
}
