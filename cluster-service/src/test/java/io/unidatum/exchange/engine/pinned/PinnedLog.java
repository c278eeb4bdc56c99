package io.unidatum.exchange.engine.pinned;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A release's input and output, stored as bytes so that changes to the encoders cannot affect them. A release's file
 * has several logs, each of a new exchange.
 *
 * @param snapshotAfter the number of entries that the release had executed when it took the snapshot.
 * @param hashes what the release computed, by the number of entries that it had executed.
 */
record PinnedLog(int snapshotAfter, List<LogEntry> entries, List<byte[]> snapshot, SortedMap<Integer, Hashes> hashes) {
    static List<PinnedLog> readAll(final InputStream file) {
        try (DataInputStream in = new DataInputStream(new GZIPInputStream(file))) {
            final List<PinnedLog> logs = new ArrayList<>();
            for (int i = in.readInt(); i > 0; i--) {
                logs.add(read(in));
            }
            return logs;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void writeAll(final List<PinnedLog> logs, final Path file) throws IOException {
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
            out.writeInt(logs.size());
            for (final PinnedLog log : logs) {
                log.write(out);
            }
        }
    }

    private static PinnedLog read(final DataInputStream in) throws IOException {
        final PinnedLog log = new PinnedLog(in.readInt(), new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
        for (int i = in.readInt(); i > 0; i--) {
            log.entries.add(LogEntry.read(in));
        }
        for (int i = in.readInt(); i > 0; i--) {
            log.snapshot.add(in.readNBytes(in.readUnsignedShort()));
        }
        for (int i = in.readInt(); i > 0; i--) {
            log.hashes.put(in.readInt(), Hashes.read(in));
        }
        return log;
    }

    private void write(final DataOutputStream out) throws IOException {
        out.writeInt(snapshotAfter);
        out.writeInt(entries.size());
        for (final LogEntry entry : entries) {
            entry.write(out);
        }
        out.writeInt(snapshot.size());
        for (final byte[] message : snapshot) {
            out.writeShort(message.length);
            out.write(message);
        }
        out.writeInt(hashes.size());
        for (final Map.Entry<Integer, Hashes> after : hashes.entrySet()) {
            out.writeInt(after.getKey());
            after.getValue().write(out);
        }
    }
}
