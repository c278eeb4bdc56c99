package io.unidatum.exchange.drills.fault;

import io.aeron.protocol.DataHeaderFlyweight;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.JournalLayout;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Stops a node gracefully and flips a bit in the first event of its journal. A node that starts from a snapshot does
 * not read that event, so it detects the damage only while running. SIGKILL is not used, because the node would then
 * check and repair the file during start-up.
 */
public final class DamagedJournal extends Stop {
    private final Path archive;

    /** Creates the fault; {@code folder} is the node's data folder. */
    public DamagedJournal(final RunningExchange exchange, final String node, final Path folder) {
        super(exchange, "its journal is damaged", node);
        archive = folder.resolve("archive");
    }

    @Override
    public void begin() {
        super.begin();
        try (DirectoryStream<Path> firstSegments = Files.newDirectoryStream(archive, "*-0.rec")) {
            for (final Path segment : firstSegments) {
                if (flipBitIfJournal(segment)) {
                    return;
                }
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        throw new IllegalStateException(archive + " lacks the beginning of the journal");
    }

    private static boolean flipBitIfJournal(final Path segment) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            final byte[] frame = new byte[DataHeaderFlyweight.HEADER_LENGTH + 1];
            file.readFully(frame);
            final DataHeaderFlyweight header = new DataHeaderFlyweight();
            header.wrap(frame);
            if (header.streamId() != JournalLayout.STREAM_ID) {
                return false;
            }
            file.seek(DataHeaderFlyweight.HEADER_LENGTH);
            file.write(frame[DataHeaderFlyweight.HEADER_LENGTH] ^ 1);
            return true;
        }
    }
}
