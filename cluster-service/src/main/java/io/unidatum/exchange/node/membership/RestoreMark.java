package io.unidatum.exchange.node.membership;

import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks a node whose log comes from a backup or from another site, and so may lack commands that were acknowledged.
 * The mark is a file that holds the end of that log, and whether the log is known to be complete. It lasts until the
 * node has executed anything beyond that end.
 *
 * <p>A marked node that becomes leader announces the restore in its term's first log entry. A marked node that only
 * rejoins a running cluster loses the mark without effect. Updated on the service's thread; any thread may read it.
 */
public final class RestoreMark {
    private static final Logger LOGGER = LoggerFactory.getLogger(RestoreMark.class);
    private static final String FILE = "restored";
    private static final long NONE = -1;

    /** Earlier builds would keep the open orders. They cannot parse either word, and so refuse to start. */
    private static final String COMPLETE = " complete";

    private static final String INCOMPLETE = " incomplete";

    private final Path file;
    private final boolean isComplete;
    private volatile long logPosition;
    private volatile long sequence = NONE;

    /** Reads the mark in a node's folder, if there is one. */
    public RestoreMark(final Path dataDir) throws IOException {
        file = dataDir.resolve(FILE);
        final String text = Files.exists(file) ? Files.readString(file).strip() : Long.toString(NONE);
        isComplete = text.endsWith(COMPLETE);
        try {
            logPosition = Long.parseLong(text.replace(isComplete ? COMPLETE : INCOMPLETE, ""));
        } catch (final NumberFormatException ex) {
            throw new IOException(file + " is damaged: restore this node again, or start it with an empty folder", ex);
        }
    }

    /** Writes the mark into a node's folder. {@code logPosition} is the end of the restored log. */
    public static void write(final Path dataDir, final long logPosition, final boolean isComplete) throws IOException {
        final String text = logPosition + (isComplete ? COMPLETE : INCOMPLETE) + "\n";
        DurableFiles.replace(dataDir.resolve(FILE), text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Whether the log provably has every command that has produced an event. */
    public boolean isComplete() {
        return isComplete;
    }

    public boolean isSet() {
        return logPosition != NONE;
    }

    /** The last sequence of the restored log, if the cluster has continued from there since this process started. */
    public OptionalLong sequence() {
        return sequence == NONE ? OptionalLong.empty() : OptionalLong.of(sequence);
    }

    /** Notes the last sequence if a term begins at the end of the restored log. */
    public void onNewTerm(final long termBaseLogPosition, final long lastSequence) {
        if (termBaseLogPosition == logPosition) {
            sequence = lastSequence;
            LOGGER.info("continuing a restored log: restoredSequence={}", lastSequence);
        }
    }

    /** Removes the mark once the node has executed more than the restored log, and returns whether it did so now. */
    public boolean removeIfPassed(final long executedPosition) {
        if (!isSet() || executedPosition <= logPosition) {
            return false;
        }
        try {
            Files.deleteIfExists(file);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        logPosition = NONE;
        return true;
    }
}
