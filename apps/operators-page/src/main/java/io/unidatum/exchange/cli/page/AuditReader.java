package io.unidatum.exchange.cli.page;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the entries of an {@link AuditLog}'s file, newest first, in constant memory. Not thread safe. */
final class AuditReader implements AutoCloseable {
    /** The position after the newest entry. */
    static final long END = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(AuditReader.class);
    private static final ObjectReader JSON = new ObjectMapper().readerFor(AuditLog.Entry.class);

    /** How far an action's outcome is sought after its first line. Far less is written while an action runs. */
    private static final int OUTCOME_DISTANCE_BYTES = 1024 * 1024;

    private static final int REMEMBERED_OUTCOMES = 16 * 1024;

    /** The ids of the outcomes that have been read, each at the index of its remainder. */
    private final long[] outcomes = new long[REMEMBERED_OUTCOMES];

    private final ReverseLines lines;

    /** Opens the file at {@link #END}, or at the {@link #position} of an earlier reader. */
    AuditReader(final Path file, final long position) throws IOException {
        lines = new ReverseLines(file, Math.min(position, END - OUTCOME_DISTANCE_BYTES) + OUTCOME_DISTANCE_BYTES);
        try {
            // An action that began before the position may have ended after it, and must not be returned twice.
            while (lines.offset() > position) {
                parse(lines.previous());
            }
        } catch (final IOException ex) {
            lines.close();
            throw ex;
        }
    }

    /** Returns the number of bytes that are left to read. */
    long position() {
        return lines.offset();
    }

    /** Returns the next older entry, or null if there is none. An action is returned once, with its outcome. */
    AuditLog.Entry previous() throws IOException {
        while (lines.offset() > 0) {
            final AuditLog.Entry entry = parse(lines.previous());
            if (entry == null) {
                LOG.warn("event=audit_line_damaged offset={}", lines.offset());
            } else if (entry.result() != null || outcomes[indexOf(entry)] != entry.id()) {
                return entry;
            }
        }
        return null;
    }

    /** Returns null for a damaged line. */
    private AuditLog.Entry parse(final byte[] line) {
        try {
            final AuditLog.Entry entry = JSON.readValue(line);
            if (entry != null && entry.result() != null) {
                outcomes[indexOf(entry)] = entry.id();
            }
            return entry;
        } catch (final IOException ex) {
            return null;
        }
    }

    private static int indexOf(final AuditLog.Entry entry) {
        return Math.floorMod(entry.id(), REMEMBERED_OUTCOMES);
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
